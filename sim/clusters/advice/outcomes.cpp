#include "sim/clusters/advice/outcomes.hpp"

#include <tuple>

#include "sim/batch/stored_runs.hpp"
#include "sim/clusters/advice/rule.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {

bool is_worse(const Outcome& one, const Outcome& other) {
  return std::tuple(one.ending, one.lost, one.split, other.left, one.outage) >
         std::tuple(other.ending, other.lost, other.split, one.left, other.outage);
}

std::vector<std::string> measures_of(const Study& study) { return subject_of(study.system).measures(study); }

std::vector<std::vector<Outcome>> read_outcomes(const Study& study, const batch::Prepared& prepared,
                                                const batch::Store& store) {
  std::vector<std::vector<Outcome>> outcomes(prepared.configurations.size());
  batch::StoredRuns stored(prepared, store);
  for (const batch::RunFacts& run : store.runs()) {
    if (run.ending != batch::Row::Ending::finished) continue;
    const MeasuredRun measured{stored.ending(run.id),
                               [&](std::string_view name) { return stored.value(run.id, name); }};
    const TrialIndex trial{prepared.configuration_of(run.id).scenario};
    Outcome outcome = subject_of(study.system).outcome(measured, study.trials[trial], study);
    outcome.run = run.id;
    outcome.seed = static_cast<std::size_t>(run.id % prepared.plan.seeds.count());
    outcomes[run.id / prepared.plan.seeds.count()].push_back(outcome);
  }
  return outcomes;
}

void store_outcomes(const batch::Prepared& prepared, batch::Store& store) {
  std::optional<Study> study = study_of(prepared.plan);
  if (!study) return;
  const GridRuns grid = stored_grid(*study, prepared, store);
  const std::vector<Candidate> candidates = candidates_of(*study, prepared);
  std::vector<batch::StoredOutcome> all;
  for (const RowIndex r : grid.ids())
    for (const TrialIndex t : grid[r].ids())
      for (const Outcome& run : grid[r][t])
        all.push_back({.run = run.run,
                       .fault = study->fault_of(t).name,
                       .setting = candidates[r.index()].label,
                       .ending = std::string(subject_of(study->system).ending_key(run)),
                       .per_year = study->fault_of(t).per_year * study->trials[t].share,
                       .outage = run.outage,
                       .lost = run.lost.value_or(0),
                       .split_brain = run.split.seconds});
  store.write_outcomes(all);
}

}  // namespace netsplit::advice
