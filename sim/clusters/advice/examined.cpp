#include "sim/clusters/advice/examined.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {
namespace {

struct FaultMeasure {
  std::string_view key;
  Text heading;
  Unit unit;
  batch::Gravity gravity;
  double (*value)(const Outcome&);
};

using batch::Gravity;

constexpr FaultMeasure kFaultMeasures[] = {
    {"split-brain",
     {"split brain", "cerebro dividido"},
     Unit::proportion,
     Gravity::violation,
     [](const Outcome& run) {
       return run.has_two_writers || (run.ending >= Ending::unsafe_for_a_while && !run.lost) ? 1.0 : 0.0;
     }},
    {"split-brain-seconds",
     {"time in a split brain", "tiempo dividido"},
     Unit::duration,
     Gravity::violation,
     [](const Outcome& run) { return run.split.seconds; }},
    {"lost",
     {"writes lost", "escrituras perdidas"},
     Unit::duration,
     Gravity::lost_data,
     [](const Outcome& run) { return run.lost.value_or(0); }},
    {"full-stop",
     {"full stop", "parada total"},
     Unit::proportion,
     Gravity::stop,
     [](const Outcome& run) { return run.has_stopped ? 1.0 : 0.0; }},
    {"members-lost",
     {"members lost", "miembros perdidos"},
     Unit::none,
     Gravity::none,
     [](const Outcome& run) { return static_cast<double>(run.members - std::min(run.left, run.members)); }},
    {"outage", {"outage", "parada"}, Unit::duration, Gravity::none, [](const Outcome& run) {
       return run.outage;
     }}};

batch::Series series_of(const FaultMeasure& measure, FaultIndex fault, const Advice& advice,
                        const batch::Prepared& prepared) {
  struct Sum {
    double weighted = 0, weights = 0;
    const Outcome* worst = nullptr;
  };
  std::map<std::uint64_t, Sum> sums;
  const RunsByTrial& runs = advice.rows[advice.focus].runs;
  for (const TrialIndex t : runs.ids()) {
    const Trial& trial = advice.study.trials[t];
    if (trial.fault != fault) continue;
    for (const Outcome& run : runs[t]) {
      Sum& sum = sums[prepared.seed_of(run.run)];
      sum.weighted += trial.share * measure.value(run);
      sum.weights += trial.share;
      if (sum.worst == nullptr || measure.value(run) > measure.value(*sum.worst)) sum.worst = &run;
    }
  }
  batch::Series series{{.key = std::string(measure.key),
                        .heading = say(measure.heading),
                        .unit = measure.unit,
                        .better = Better::less},
                       measure.gravity};
  for (const auto& [seed, sum] : sums) series.by_seed[seed] = {sum.weighted / sum.weights, sum.worst->run};
  return series;
}

}  // namespace

std::vector<batch::Examined> examined_faults(const Advice& advice, const batch::Prepared& prepared,
                                             Language language) {
  std::vector<batch::Examined> subjects;
  for (const FaultIndex f : advice.study.faults.ids()) {
    if (!advice.rows[advice.focus].cells[f].worst) continue;
    const Fault& fault = advice.study.faults[f];
    batch::Examined& subject = subjects.emplace_back(fault.name, fault.title.in(language));
    for (const FaultMeasure& measure : kFaultMeasures)
      subject.series.push_back(series_of(measure, f, advice, prepared));
  }
  return subjects;
}

}  // namespace netsplit::advice
