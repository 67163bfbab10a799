#include "sim/run/shared_start.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/run/simulation.hpp"
#include "sim/run/transport/formats.hpp"

namespace netsplit {

bool can_share_start(const Blueprint& a, const Blueprint& b, std::size_t shared) {
  // A run without steps measures from its start, and a step that reads messages changes how all are sent.
  if (std::min(a.steps.size(), b.steps.size()) < std::max<std::size_t>(shared, 1) ||
      looks_at_messages(a.scenario) != looks_at_messages(b.scenario))
    return false;
  // A step's name selects its random numbers.
  for (std::size_t s = 0; s < shared; ++s)
    if (a.scenario.timeline[s].name != b.scenario.timeline[s].name) return false;
  return true;
}

SimTime end_of_shared_start(const Blueprint& blueprint, std::size_t shared) {
  SimTime end = blueprint.end();
  for (std::size_t s = shared; s < blueprint.steps.size(); ++s) {
    const Moment& moment = blueprint.scenario.timeline[s].moment;
    if (moment.kind == Moment::Kind::at) end = std::min(end, blueprint.steps[s].at);
    else if (moment.kind == Moment::Kind::after_mark || moment.fault.index() < shared) return kStart;
  }
  return end;
}

void Simulation::continue_as(std::shared_ptr<const Blueprint> other, std::size_t shared) {
  const Blueprint& own = blueprint();
  INVARIANT(own.seed == other->seed && own.scenario.node_names == other->scenario.node_names &&
                own.protocols == other->protocols && can_share_start(own, *other, shared),
            "runs that share a start have the same seed, nodes and first steps");
  const SimTime end = std::min(end_of_shared_start(own, shared), end_of_shared_start(*other, shared));
  INVARIANT(run_.added.empty() && (now() < end || (now() == kStart && counters().events == 0)),
            "a run changes its blueprint only within the shared start");
  run_.replace_blueprint(std::move(other), shared);
  faults_.plan_steps(run_, shared);
}

}  // namespace netsplit
