#include "sim/clusters/advice/outcomes.hpp"

#include <tuple>

#include "sim/batch/stored_runs.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {

bool is_worse(const Outcome& one, const Outcome& other) {
  return std::tuple(one.ending, one.lost, other.left, one.outage) >
         std::tuple(other.ending, other.lost, one.left, other.outage);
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
    outcomes[run.id / prepared.plan.seeds.count()].push_back(outcome);
  }
  return outcomes;
}

}  // namespace netsplit::advice
