#include "sim/story/fault_phases.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include "sim/run/setup/blueprint.hpp"
#include "sim/story/story.hpp"

namespace netsplit::numbers {

void FaultPhases::on(const Step& step, bool begins, SimTime now) {
  constexpr std::size_t kMostSpans = 20'000;
  const VerbTraits& traits = traits_of(step.verb);
  if (is_closed_ || traits.role == VerbRole::repair || effect_of(step.verb) == VerbEffect::gives_commands)
    return;
  if (spans_.size() >= kMostSpans) return close(now);
  if (traits.undo == Undo::nothing || (traits.role != VerbRole::fault && !step.lasts)) {
    if (begins && active_.empty()) begin({Phase::Kind::after, {step.id}}, now);
    return;
  }
  const std::size_t before = active_.size();
  if (begins) add_fault(active_, step.id);
  else std::erase(active_, step.id);
  if (active_.size() != before)
    begin({active_.empty() ? Phase::Kind::after : Phase::Kind::during, active_}, now);
}

void FaultPhases::close(SimTime now) {
  if (!std::exchange(is_closed_, true)) begin({Phase::Kind::rest}, now);
}

void FaultPhases::begin(Phase phase, SimTime now) {
  constexpr std::size_t kMostNamedPhases = 24;
  if (spans_.back().from != now) spans_.push_back({now});
  std::size_t position = spans_.size() - 1;
  if (position >= kOwnPhases) {
    if (phases_.size() >= kMostNamedPhases) phase.faults.clear();
    position = kOwnPhases;
    while (position < phases_.size() && phases_[position] != phase) ++position;
  }
  if (position == phases_.size()) phases_.emplace_back();
  phases_[position] = std::move(phase);
  spans_.back().phase = position;
}

std::size_t FaultPhases::phase_at(SimTime time) const {
  const auto is_before = [](SimTime wanted, const Span& span) { return wanted < span.from; };
  return (std::upper_bound(spans_.begin(), spans_.end(), time, is_before) - 1)->phase;
}

}  // namespace netsplit::numbers
