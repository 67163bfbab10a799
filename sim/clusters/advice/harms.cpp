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
constexpr Text kIfFault{"if {}", "si {}"}, kInNamedFault{"in the fault “{}”", "con el fallo «{}»"},
    kIfKubernetes{"if you use Kubernetes and {}", "si usa Kubernetes y {}"},
    kIfPauseOf{"if a member pauses for {}", "si un miembro se queda en pausa {}"},
    kIfPauseOver{"if a member pauses for more than {}", "si un miembro se queda en pausa más de {}"};
constexpr Text kOutlastsFailover{"{1}, the outage lasts up to {0}, which is longer than a failover",
                                 "{1}, la parada dura hasta {0}, más que un relevo"},
    kOutageLasts{"{1}, the outage lasts up to {0}", "{1}, la parada dura hasta {0}"},
    kOutageUntilRepair{"The outage lasts until a repair in {0} {0:fault|faults} ({1}).",
                       "La parada dura hasta una reparación en {0} {0:fallo|fallos} ({1})."},
    kLongestThatEnds{"The longest outage that ends by itself lasts {} {}.",
                     "La parada más larga que termina por sí sola dura {} {}."};
constexpr Text kHasMargin{"The limits of pauses and cuts have a margin.",
                          "Los límites de las pausas y de los cortes llevan un margen."};
constexpr Text kWriteAgainstBest{"a write takes {}, and {} with the fastest tested settings",
                                 "una escritura tarda {}, y {} con los ajustes probados más rápidos"};
constexpr Text kLosesAside{
    "The verdict leaves out one rare case: confirmed writes can be lost {}.",
    "El veredicto deja fuera un caso poco frecuente: pueden perderse escrituras confirmadas {}."};
constexpr Text kInRolloutOnly{"During a rollout", "Durante un despliegue"};
constexpr Text kAlsoLoses{"{}, and {} of lost writes", "{}, y {} de escrituras perdidas"},
    kOnlyShown{"Not counted in the verdict: {}", "No cuenta en el veredicto: {}"};

}  // namespace

std::string Wording::condition(FaultIndex fault) const {
  const Fault& own = advice_.study.faults[fault];
  const bool assumes_pods = own.needs == Needs::kubernetes && advice_.study.restarts.is_workload_assumed;
  return format(language_,
                !own.is_clause ? kInNamedFault
                : assumes_pods ? kIfKubernetes
                               : kIfFault,
                title(fault));
}

std::string Wording::consequence(const Cell& cell) const {
  Outcome worst = cell.worst.value();
  const bool is_certain = cell.like_worst == cell.runs && worst.has_two_writers == cell.has_two_writers;
  worst.has_two_writers = cell.has_two_writers;
  return subject_of(advice_.study.system).consequence(worst, is_certain).in(language_);
}

std::pair<std::string, std::string> Wording::risk_parts(RowIndex row, FaultIndex fault) const {
  const Assessment& own = advice_.rows[row];
  const Cell& cell = own.cells[fault];
  if (advice_.study.faults[fault].kind != FaultKind::pause || !cell.has_split_brain() || !own.pause_doubling)
    return {condition(fault), consequence(cell)};
  return {format(language_, kIfPauseOver, safe_limit(own)),
          subject_of(advice_.study.system).consequence(*cell.worst, false).in(language_)};
}

std::string Wording::risk(RowIndex row, FaultIndex fault) const {
  const auto [when, what] = risk_parts(row, fault);
  return when + ", " + what;
}

std::string Wording::shown_by(const Evidence& evidence) const {
  const bool is_pause =
      advice_.study.faults[evidence.fault].kind == FaultKind::pause && evidence.outcome.lasted;
  return (is_pause ? format(language_, kIfPauseOf, at_most(evidence.outcome.lasted))
                   : condition(evidence.fault)) +
         ", " + subject_of(advice_.study.system).consequence(evidence.outcome, false).in(language_);
}

std::string Wording::some_of(std::vector<std::string> titles) const {
  if (titles.size() > kMostNamedFaults) {
    const std::size_t more = titles.size() - (kMostNamedFaults - 1);
    titles.resize(kMostNamedFaults - 1);
    titles.push_back(format(language_, kMoreFaults, more));
  }
  return fmt::to_string(fmt::join(titles, "; "));
}

std::string Wording::split_brains(RowIndex row, const std::vector<FaultIndex>& named) const {
  const Assessment& own = advice_.rows[row];
  std::array<std::vector<std::string>, 3> titles;
  const auto add = [&](SplitKind kind, const std::string& text) {
    titles[static_cast<std::size_t>(kind)].push_back(text);
  };
  for (const UserText& cuts : advice_.hunted)
    if (row == kOwnRow) add(SplitKind::lasting, cuts.in(language_));
  for (const Risk& risk : risks_of(advice_, row)) {
    if (!concerns(advice_.study.faults[risk.fault], own, advice_.study)) continue;
    const Cell& cell = own.cells[risk.fault];
    const bool is_named = std::ranges::count(named, risk.fault) > 0;
    const bool has_limit = advice_.study.faults[risk.fault].kind == FaultKind::pause && own.pause_doubling;
    if (cell.ending() == Ending::unsafe_at_end && !is_named) add(SplitKind::lasting, title(risk.fault));
    if (cell.has_lesser_split && !has_limit && (!is_named || cell.ending() == Ending::unsafe_at_end))
      add(SplitKind::passing, title(risk.fault));
  }
  std::vector<FaultIndex> doubled;
  for (const FaultIndex f : own.cells.ids())
    if (own.cells[f].has_two_writers && !own.cells[f].has_split_brain() && !advice_.study.faults[f].is_aside)
      doubled.push_back(f);
  std::ranges::stable_sort(doubled, std::greater{}, [&](FaultIndex f) { return own.cells[f].worst->lost; });
  for (const FaultIndex f : doubled) add(SplitKind::two_writers, title(f));
  std::string text;
  for (std::size_t kind = titles.size(); kind-- > 0;) {
    if (titles[kind].empty()) continue;
    const std::string part = fmt::format("{} ({})", terms_of(advice_.study).split_kinds[kind].in(language_),
                                         some_of(titles[kind]));
    text = text.empty() ? part : format(language_, kBothKinds, text, part);
  }
  return text;
}

std::pair<Limit, Limit> Wording::limits(RowIndex row) const {
  const Assessment& own = advice_.rows[row];
  const auto measured = [](const std::optional<Limit>& limit) {
    return limit && limit->failure ? *limit : Limit{};
  };
  Limit pause = measured(own.limits.pause);
  // Without a search, only the catalogue's pauses are known.
  if (!pause.failure && !own.single_point) pause.stated = with_margin(own.pause_survived.value_or(0));
  return {pause, measured(own.limits.cut)};
}

std::string Wording::lost_writes(RowIndex row) const {
  const Assessment& own = advice_.rows[row];
  const Terms& terms = terms_of(advice_.study);
  if (own.lost || terms.loses_none.empty()) return format(language_, terms.loses, at_most(own.lost));
  for (const FaultIndex f : own.cells.ids())
    if (advice_.study.faults[f].is_aside && own.cells[f].worst && own.cells[f].worst->lost)
      return format(language_, kLosesAside, condition(f));
  return format(language_, terms.loses_none);
}

std::string Wording::main_times(RowIndex row, std::optional<RowIndex> before) const {
  const Assessment& own = advice_.rows[row];
  if (own.candidate.availability == Availability::needs_operator) return "";
  const Terms& terms = terms_of(advice_.study);
  std::vector<std::string> clauses{failover_clause(row, before)};
  // Without earlier settings, a write is compared with the fastest one.
  const Assessment& faster = before
                                 ? advice_.rows[*before]
                                 : *std::ranges::min_element(advice_.rows, {}, [](const Assessment& other) {
                                     return std::pair(!other.latency, other.latency);
                                   });
  if (own.writes_slower_than(faster))
    clauses.push_back(before ? write_clause(own, faster)
                             : format(language_, kWriteAgainstBest, latency(own), latency(faster)));
  std::vector<std::string> sentences{as_sentences(clauses)};
  if (const auto& longest = own.longest_outage;
      longest && !rules_of(advice_.study).has_endless_faults &&
      longest->outcome.outage > own.failover.value_or(0) + kLeastDelay)
    sentences.push_back(as_sentences({format(language_, own.failover ? kOutlastsFailover : kOutageLasts,
                                             at_most(longest->outcome.outage), condition(longest->fault))}));
  if (const auto [pause, cut] = limits(row); pause.stated > 0 || cut.stated > 0)
    sentences.push_back(format(language_,
                               cut.stated == 0    ? terms.keeps_in_pause
                               : pause.stated > 0 ? terms.keeps_in_both
                                                  : terms.keeps_in_cut,
                               at_least(pause.stated), at_least(cut.stated)));
  if (!own.candidate.caveat.empty())
    sentences.push_back(
        fmt::format("{}, {}.", advice_.study.names.noted(say(kInRolloutOnly), Field::surge).in(language_),
                    own.candidate.caveat.in(language_)));
  return as_paragraph(sentences);
}

std::string Wording::further_times(RowIndex row) const {
  const Assessment& own = advice_.rows[row];
  if (own.candidate.availability == Availability::needs_operator) return "";
  std::vector<std::string> endless, sentences;
  const auto [pause, cut] = limits(row);
  if (const double outage = std::max(pause.outage, cut.outage); outage > 0)
    sentences.push_back(format(language_, terms_of(advice_.study).interrupts, at_most(outage)));
  if (pause.stated > 0 || cut.stated > 0) sentences.push_back(format(language_, kHasMargin));
  for (const FaultIndex f : own.cells.ids())
    if (own.cells[f].awaits_repair && concerns(advice_.study.faults[f], own, advice_.study))
      endless.push_back(title(f));
  if (!endless.empty())
    sentences.push_back(format(language_, kOutageUntilRepair, endless.size(), some_of(endless)));
  if (const auto& longest = own.longest_outage; longest && rules_of(advice_.study).has_endless_faults)
    sentences.push_back(
        format(language_, kLongestThatEnds, at_most(longest->outcome.outage), condition(longest->fault)));
  return as_paragraph(sentences);
}

std::string Wording::times(RowIndex row) const {
  return as_paragraph({lost_writes(row), main_times(row), further_times(row)});
}

std::vector<std::pair<std::string, std::vector<std::string>>> Wording::shown_faults() const {
  std::vector<std::pair<std::string, std::vector<std::string>>> all;
  for (const FaultIndex f : advice_.study.faults.ids()) {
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
