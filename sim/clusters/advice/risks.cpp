#include "sim/clusters/advice/risks.hpp"

#include <algorithm>
#include <tuple>

#include "sim/clusters/advice/subject.hpp"
#include "sim/run/replay_line.hpp"

namespace netsplit::advice {

Rank rank_of(Ending ending) {
  if (ending >= Ending::unsafe_for_a_while) return Rank::unsafe;
  if (ending == Ending::stopped) return Rank::stopped;
  if (ending >= Ending::degraded) return Rank::degraded;
  return ending == Ending::recovered ? Rank::recovered : Rank::unharmed;
}

std::vector<Risk> risks_of(const Advice& advice, RowIndex row) {
  const IdVector<FaultIndex, Cell>& cells = advice.rows[row].cells;
  const IdVector<FaultIndex, Fault>& faults = advice.study.faults;
  std::vector<Risk> risks;
  for (const FaultIndex f : cells.ids()) {
    if (cells[f].ending() < Ending::degraded || faults[f].is_aside) continue;
    risks.push_back({f, faults[f].per_year * cells[f].share});
    for (const Remedy& remedy : advice.remedies)
      if (remedy.of == row && remedy.fault == f) risks.back().remedy = remedy.by;
  }
  std::ranges::stable_sort(risks, std::greater{}, [&](const Risk& risk) {
    const Outcome& worst = *cells[risk.fault].worst;
    return std::tuple(worst.ending, worst.lost, faults[risk.fault].must_survive,
                      !faults[risk.fault].role.empty(), worst.is_in_pods,
                      worst.ending > Ending::impaired ? 0 : worst.left, risk.per_year);
  });
  return risks;
}

bool is_usual(const Advice& advice, RowIndex row, FaultIndex fault) {
  return advice.usual &&
         advice.rows[*advice.usual].cells[fault].ending() == advice.rows[row].cells[fault].ending();
}

bool counts_as_unsafe(const Advice& advice, RowIndex row, FaultIndex fault) {
  const bool is_required =
      !rules_of(advice.study).excuses_defaults ||
      (advice.study.faults[fault].kind == FaultKind::pause && advice.study.goal.contains(Demand::pause));
  return advice.rows[row].cells[fault].is_unsafe &&
         (is_required || !is_usual(advice, row, fault) || !advice.rows[*advice.usual].cells[fault].is_unsafe);
}

bool concerns(const Fault& fault, const Assessment& row, const Study& study) {
  return fault.needs != Needs::lease || study.has_lease ||
         row.candidate.availability == Availability::needs_lease;
}

bool is_common(const Advice& advice, FaultIndex fault) {
  const Fault& own = advice.study.faults[fault];
  const Rules& rules = rules_of(advice.study);
  const bool is_asked_for = own.must_survive || own.demand || !own.role.empty() || !own.is_clause;
  return rules.excuses_defaults && rules.has_resolver && !is_asked_for &&
         !advice.rows[advice.focus].cells[fault].has_split_brain() &&
         (!advice.is_review() || is_usual(advice, advice.focus, fault));
}

NoRemedy why_no_remedy(const Advice& advice, RowIndex row, FaultIndex fault) {
  const Ending harm = advice.rows[row].cells[fault].ending();
  std::vector<RowIndex> others = advice.rows.ids();
  std::erase_if(others, [&](RowIndex r) {
    return !advice.rows[r].cells[fault].worst || advice.rows[r].cells[fault].ending() == harm;
  });
  if (others.empty()) return NoRemedy::all_have_it;
  return others.size() == 1 && others.front() == present_row(advice) ? NoRemedy::all_changes_have_it
                                                                     : NoRemedy::none_confirmed;
}

FurtherRun source_of(const Outcome& outcome, const Advice& advice, const batch::Prepared& prepared) {
  if (outcome.run >= prepared.rows())
    return advice.further[static_cast<std::size_t>(outcome.run - prepared.rows())];
  return {TrialIndex{prepared.configuration_of(outcome.run).scenario}, prepared.overrides_of(outcome.run)};
}

std::string command_for(const std::string& command, const std::string& scenario, const Overrides& overrides) {
  return command + replay_line("", scenario, overrides, overrides.seed.value_or(1))
                       .substr(std::string_view(" run").size());
}

std::string command_for(const std::string& command, const Outcome& outcome, const Advice& advice,
                        const batch::Prepared& prepared) {
  const FurtherRun source = source_of(outcome, advice, prepared);
  return command_for(command, prepared.plan.scenarios[source.trial.index()].path, source.overrides);
}

}  // namespace netsplit::advice
