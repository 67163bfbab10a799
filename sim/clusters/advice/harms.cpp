// The sentences about split brains, outages and limits. They may count faults, but they leave none out.

#include <fmt/ranges.h>

#include <algorithm>
#include <array>

#include "sim/clusters/advice/comparison.hpp"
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
constexpr Text kOutageLasts{"{1}, the outage lasts up to {0}", "{1}, la parada dura hasta {0}"},
    kOutageUntilRepair{"The outage lasts until a repair in {0} {0:fault|faults} ({1}).",
                       "La parada dura hasta una reparación en {0} {0:fallo|fallos} ({1})."},
    kLongestThatEnds{"The longest outage that ends by itself lasts {} {}.",
                     "La parada más larga que termina por sí sola dura {} {}."};
constexpr Text kHasMargin{"All stated times and limits have a margin.",
                          "Todos los tiempos y los límites indicados llevan un margen."};
constexpr Text kCommitWaits{
    "Each commit waits for a replica: one more round trip, and one more write to a disk.",
    "Cada confirmación espera a una réplica: un viaje de ida y vuelta más, y otra escritura en disco."};
/// By Place, for a fault without a title for that place.
constexpr Text kAtPlace[] = {{"{} (at the primary)", "{} (en el primario)"},
                             {"{} (at a replica)", "{} (en una réplica)"},
                             {"{} (away from the servers)", "{} (fuera de los servidores)"}};
constexpr Text kAtMember[] = {{"{} (tested at the oldest member)", "{} (probado en el miembro más antiguo)"},
                              {"{} (tested at a younger member)", "{} (probado en un miembro más reciente)"}};
constexpr Text kLosesAside{
    "One rare fault does not count in the verdict: confirmed writes can be lost {}.",
    "Hay un fallo poco frecuente que no cuenta en el veredicto: pueden perderse escrituras confirmadas {}."};
constexpr Text kInRolloutOnly{"During a rollout", "Durante un despliegue"};
constexpr Text kAlsoLoses{"{}, and {} of lost writes", "{}, y {} de escrituras perdidas"},
    kOnlyShown{"Not counted in the verdict: {}", "No cuenta en el veredicto: {}"};

}  // namespace

std::string Wording::title(const Case& one) const {
  if (one.place == Place::anywhere) return title(one.fault);
  const auto place = static_cast<std::size_t>(one.place);
  if (!rules_of(advice_.study).has_primary) return format(language_, kAtMember[place], title(one.fault));
  const UserText& own = advice_.study.faults[one.fault].placed_titles[place];
  return own.empty() ? format(language_, kAtPlace[place], title(one.fault)) : printable(own.in(language_));
}

std::string Wording::condition(FaultIndex fault) const { return condition(Case{fault}); }

std::string Wording::condition(const Case& one) const {
  const Fault& own = advice_.study.faults[one.fault];
  if (!own.is_clause) return format(language_, kInNamedFault, title(one));
  const bool assumes_pods = own.needs == Needs::kubernetes && advice_.study.restarts.is_workload_assumed;
  return format(language_, assumes_pods ? kIfKubernetes : kIfFault, title(one));
}

std::string Wording::consequence(const Cell& cell) const {
  Outcome worst = cell.worst.value();
  const bool is_certain = cell.like_worst == cell.runs && worst.has_two_writers == cell.has_two_writers;
  worst.has_two_writers = cell.has_two_writers;
  return subject_of(advice_.study.system).consequence(worst, is_certain, advice_.study).in(language_);
}

std::pair<std::string, std::string> Wording::risk_parts(RowIndex row, FaultIndex fault) const {
  const Study& study = advice_.study;
  const Assessment& own = advice_.rows[row];
  Cell cell = own.cells[fault];
  if (study.faults[fault].kind == FaultKind::pause && cell.has_split_brain() && own.pause_doubling) {
    // The limit stands for all pauses.
    for (const FaultIndex f : study.faults.ids())
      if (const auto& worst = own.cells[f].worst;
          study.faults[f].kind == FaultKind::pause && worst && worst->ending == cell.ending())
        cell.worst->split = std::max(cell.worst->split, worst->split);
    return {format(language_, kIfPauseOver, safe_limit(own)),
            subject_of(study.system).consequence(*cell.worst, false, study).in(language_)};
  }
  const Case one = worst_case(own, fault, study);
  cell.runs = result_of(own, one, study).value().runs;
  return {condition(one), consequence(cell)};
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
         ", " +
         subject_of(advice_.study.system).consequence(evidence.outcome, false, advice_.study).in(language_);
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
  for (const HuntedCuts& cuts : advice_.hunted)
    if (cuts.row == row) add(SplitKind::lasting, cuts.title.in(language_));
  for (const Risk& risk : risks_of(advice_, row)) {
    if (!concerns(advice_.study.faults[risk.fault], own, advice_.study)) continue;
    const Cell& cell = own.cells[risk.fault];
    const bool is_named = std::ranges::contains(named, risk.fault);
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

std::string Wording::loss_aside(RowIndex row) const {
  const Assessment& own = advice_.rows[row];
  for (const FaultIndex f : own.cells.ids())
    if (advice_.study.faults[f].is_aside && own.cells[f].worst && own.cells[f].worst->lost)
      return format(language_, kLosesAside, condition(f));
  return "";
}

std::string Wording::lost_writes(RowIndex row) const {
  const Assessment& own = advice_.rows[row];
  const Terms& terms = terms_of(advice_.study);
  if (own.lost || terms.loses_none.empty())
    return format(language_, terms.loses, loss(own.lost, advice_.study));
  const std::string aside = loss_aside(row);
  return aside.empty() ? format(language_, terms.loses_none) : aside;
}

std::vector<std::string> Wording::limit_clauses(RowIndex row) const {
  const Assessment& own = advice_.rows[row];
  if (own.candidate.availability == Availability::needs_operator) return {};
  const Terms& terms = terms_of(advice_.study);
  std::vector<std::string> clauses;
  const auto add = [&](const Text& keeps, const Limit& limit) {
    if (limit.stated == 0) return;
    const std::string kept = format(language_, keeps, at_least(limit.stated));
    clauses.push_back(limit.outage > 0 ? format(language_, terms.interrupts, kept, promised(limit.outage))
                                       : kept);
  };
  const auto [pause, cut] = limits(row);
  add(terms.keeps_in_pause, pause);
  add(terms.keeps_in_cut, cut);
  if (!own.candidate.caveat.empty())
    clauses.push_back(fmt::format("{}, {}",
                                  advice_.study.names.noted(say(kInRolloutOnly), Field::surge).in(language_),
                                  own.candidate.caveat.in(language_)));
  return clauses;
}

std::string Wording::main_times(RowIndex row) const {
  const Assessment& own = advice_.rows[row];
  if (own.candidate.availability == Availability::needs_operator) return "";
  // The time of a database covers each loss of a host, so it has none if one loss lasts until the repair.
  std::vector<std::string> sentences{
      own.single_point && rules_of(advice_.study).has_primary ? "" : as_sentences({failover_clause(row)})};
  if (subject_of(advice_.study.system).commit_path(own.candidate) == CommitPath::replicated)
    sentences.push_back(format(language_, kCommitWaits));
  if (const auto& longest = own.longest_outage;
      longest && !rules_of(advice_.study).has_endless_faults &&
      is_clearly_longer(longest->outcome.outage, own.failover.value_or(0)))
    sentences.push_back(as_sentences(
        {format(language_, kOutageLasts, promised(longest->outcome.outage), condition(longest->fault))}));
  sentences.push_back(as_sentences(limit_clauses(row)));
  return as_paragraph(sentences);
}

std::string Wording::further_times(RowIndex row) const {
  const Assessment& own = advice_.rows[row];
  if (own.candidate.availability == Availability::needs_operator) return "";
  std::vector<std::string> endless, sentences;
  if (rules_of(advice_.study).has_resolver) sentences.push_back(format(language_, kHasMargin));
  for (const FaultIndex f : own.cells.ids())
    if (own.cells[f].awaits_repair && concerns(advice_.study.faults[f], own, advice_.study))
      endless.push_back(title(f));
  if (!endless.empty())
    sentences.push_back(format(language_, kOutageUntilRepair, endless.size(), some_of(endless)));
  if (const auto& longest = own.longest_outage; longest && rules_of(advice_.study).has_endless_faults)
    sentences.push_back(
        format(language_, kLongestThatEnds, promised(longest->outcome.outage), condition(longest->fault)));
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
        endings.push_back(
            row.candidate.label + ": " +
            (hides_loss ? format(language_, kAlsoLoses, ending(*worst), loss(worst->lost, advice_.study))
                        : ending(*worst)));
      }
    all.emplace_back(format(language_, kOnlyShown, title(f)), std::move(endings));
  }
  return all;
}

}  // namespace netsplit::advice
