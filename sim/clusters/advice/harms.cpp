// The sentences about split brains, outages and limits. They may count faults, but they leave none out.

#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

constexpr std::size_t kMostNamedFaults = 3;

constexpr Text kMoreFaults{"{0} more {0:fault|faults}", "{0} {0:fallo|fallos} más"},
    kBothKinds{"{}, and {}", "{}, y {}"};
constexpr Text kLongestOutageIs{"The longest outage is {}: {}.", "La parada más larga es de {}: {}."},
    kOutageUntilRepair{"The outage lasts until a repair in {0} {0:fault|faults} ({1}).",
                       "La parada dura hasta una reparación en {0} {0:fallo|fallos} ({1})."},
    kLongestOtherwise{" In the other runs, the longest is {}: {}.",
                      " En las demás ejecuciones, la más larga es de {}: {}."};
constexpr Text kHasMargin{"These limits have a margin.", "Estos límites llevan un margen."};
constexpr Text kAlsoLoses{"{}, and {} of lost writes", "{}, y {} de escrituras perdidas"},
    kOnlyShown{"Not counted in the verdict: {}", "No cuenta en el veredicto: {}"};

}  // namespace

std::string Wording::some_of(std::vector<std::string> titles) const {
  if (titles.size() > kMostNamedFaults) {
    const std::size_t more = titles.size() - (kMostNamedFaults - 1);
    titles.resize(kMostNamedFaults - 1);
    titles.push_back(format(language_, kMoreFaults, more));
  }
  return fmt::to_string(fmt::join(titles, "; "));
}

std::string Wording::split_brains(std::size_t row, const std::vector<std::size_t>& named) const {
  const Assessment& own = advice_.rows[row];
  std::array<std::vector<std::string>, 3> titles;
  const auto add = [&](SplitKind kind, const std::string& text) {
    titles[static_cast<std::size_t>(kind)].push_back(text);
  };
  for (const UserText& cuts : advice_.hunted)
    if (row == 0) add(SplitKind::lasting, cuts.in(language_));
  for (const Risk& risk : risks_of(advice_, row)) {
    const Cell& cell = own.cells[risk.fault];
    const bool is_named = std::ranges::count(named, risk.fault) > 0;
    const bool has_limit = advice_.study.faults[risk.fault].kind == FaultKind::pause && own.pause_doubling;
    if (cell.ending() == Ending::unsafe_at_end && !is_named) add(SplitKind::lasting, title(risk.fault));
    if (cell.has_lesser_split && !has_limit && (!is_named || cell.ending() == Ending::unsafe_at_end))
      add(SplitKind::passing, title(risk.fault));
  }
  std::vector<std::size_t> doubled;
  for (std::size_t f = 0; f < own.cells.size(); ++f)
    if (own.cells[f].has_two_writers && !own.cells[f].has_split_brain() && !advice_.study.faults[f].is_aside)
      doubled.push_back(f);
  std::ranges::stable_sort(doubled, std::greater{}, [&](std::size_t f) { return own.cells[f].worst->lost; });
  for (const std::size_t f : doubled) add(SplitKind::two_writers, title(f));
  std::string text;
  for (std::size_t kind = titles.size(); kind-- > 0;) {
    if (titles[kind].empty()) continue;
    const std::string part = fmt::format("{} ({})", terms_of(advice_.study).split_kinds[kind].in(language_),
                                         some_of(titles[kind]));
    text = text.empty() ? part : format(language_, kBothKinds, text, part);
  }
  return text;
}

std::string Wording::added_splits(std::size_t from, std::size_t to) const {
  constexpr Text kAddsSplit{"The change adds a risk: {}.", "El cambio añade un riesgo: {}."};
  const Assessment &before = advice_.rows[from], &after = advice_.rows[to];
  std::vector<std::string> added;
  for (const std::size_t f : worse_faults(before, after, advice_.study))
    if (after.cells[f].has_split_brain() && !before.cells[f].has_split_brain())
      added.push_back(fmt::format("{} ({})", ending(*after.cells[f].worst), title(f)));
  return added.empty() ? "" : format(language_, kAddsSplit, some_of(added));
}

std::string Wording::outages(std::size_t row) const {
  const Assessment& own = advice_.rows[row];
  std::vector<std::string> endless;
  for (std::size_t f = 0; f < own.cells.size(); ++f)
    if (own.cells[f].awaits_repair) endless.push_back(title(f));
  std::string text =
      endless.empty() ? "" : format(language_, kOutageUntilRepair, endless.size(), some_of(endless));
  if (const auto& longest = own.longest_outage)
    text += format(language_, endless.empty() ? kLongestOutageIs : kLongestOtherwise,
                   at_most(longest->outcome.outage), title(longest->fault));
  return text;
}

std::string Wording::limits(std::size_t row) const {
  const Assessment& own = advice_.rows[row];
  const Terms& terms = terms_of(advice_.study);
  if (!rules_of(advice_.study).has_one_timeout && own.single_point) return "";
  const auto measured = [](const std::optional<Limit>& limit) {
    return limit && limit->failure ? *limit : Limit{};
  };
  const Limit cut = measured(own.limits.cut);
  Limit pause = measured(own.limits.pause);
  // Without a search, only the catalogue's pauses are known.
  if (!pause.failure) pause.stated = with_margin(own.pause_survived.value_or(0));
  if (pause.stated == 0 && cut.stated == 0) return "";
  std::string text = format(language_,
                            cut.stated == 0    ? terms.keeps_in_pause
                            : pause.stated > 0 ? terms.keeps_in_both
                                               : terms.keeps_in_cut,
                            at_least(pause.stated), at_least(cut.stated));
  if (const double outage = std::max(pause.outage, cut.outage); outage > 0)
    text += " " + format(language_, terms.interrupts, at_most(outage));
  return text + " " + format(language_, kHasMargin);
}

std::vector<std::pair<std::string, std::vector<std::string>>> Wording::shown_faults() const {
  std::vector<std::pair<std::string, std::vector<std::string>>> all;
  for (std::size_t f = 0; f < advice_.study.faults.size(); ++f) {
    if (const Fault& fault = advice_.study.faults[f]; !fault.is_aside || fault.kind == FaultKind::restart)
      continue;
    std::vector<std::string> endings;
    for (const Assessment& row : advice_.rows)
      if (const auto& worst = row.cells[f].worst) {
        const bool hides_loss =
            worst->lost && (worst->ending == Ending::unsafe_at_end ||
                            (worst->ending > Ending::degraded && worst->ending < Ending::unsafe_for_a_while));
        endings.push_back(row.candidate.label + ": " +
                          (hides_loss ? format(language_, kAlsoLoses, ending(*worst), at_most(worst->lost))
                                      : ending(*worst)));
      }
    all.emplace_back(format(language_, kOnlyShown, title(f)), std::move(endings));
  }
  return all;
}

}  // namespace netsplit::advice
