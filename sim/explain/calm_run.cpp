#include "sim/explain/calm_run.hpp"

#include <algorithm>
#include <exception>

#include "sim/explain/rerun_text.hpp"

namespace netsplit {

std::vector<FaultId> disturbing_steps(const Simulation& simulation, const std::vector<FaultId>& needed) {
  std::vector<FaultId> steps = faults_at_work(simulation);
  std::erase_if(steps, [&](FaultId step) {
    return sets_the_scene(step, simulation.blueprint()) && !std::ranges::contains(needed, step);
  });
  return steps;
}

CalmRun::CalmRun(const Simulation& simulation, const std::vector<FaultId>& left_out)
    : run_(without_all(simulation, left_out), false) {
  for (const FaultId step : left_out)
    from_ = std::min(from_, simulation.receipts()[step.index()].first_begin);
  run_.observe(*this);
}

bool CalmRun::play(const std::function<bool()>& keep_going) {
  try {
    return has_failed_ || run_.play(keep_going);
  } catch (const std::exception&) {
    has_failed_ = true;
    return true;
  }
}

bool CalmRun::is_finished() const {
  return run_.is_over() && run_.simulation().state() == Simulation::State::finished;
}

Verdict CalmRun::verdict(std::size_t expectation) const {
  return run_.simulation().judge().judgements()[expectation].verdict;
}

void CalmRun::on(const Record& record) {
  if (record.kind == RecordKind::mark && record.time >= from_)
    kinds_.emplace(record.node, record.layer, record.index);
}

}  // namespace netsplit
