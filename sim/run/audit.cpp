#include "sim/run/audit.hpp"

#include <fmt/format.h>

#include "sim/run/library.hpp"
#include "sim/run/same_state.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {
namespace {

/// Remembers the first thing that happened in the event at hand, and at which nodes something did.
class FirstRecord final : public Observer {
 public:
  void on(const Record& record) override {
    if (record.node != kNobody && (touched_.empty() || touched_.back() != record.node))
      touched_.push_back(record.node);
    if (record_) return;
    record_ = record;
    record_->body = nullptr;
  }
  void forget() {
    record_.reset();
    touched_.clear();
  }
  const std::vector<NodeId>& touched() const { return touched_; }

  std::string says(const Blueprint& blueprint) const {
    if (!record_) return {};
    const BlueprintNames names(
        std::shared_ptr<const Blueprint>(std::shared_ptr<const Blueprint>{}, &blueprint));
    std::string text = name_of(record_->kind);
    const std::string layer = record_->layer == kNoLayer ? "" : names.layer(record_->layer);
    const std::string subject = names.subject(*record_);
    if (!layer.empty()) text += " " + layer;
    if (!subject.empty()) text += (layer.empty() ? " " : ".") + subject;
    if (record_->fault != kNoFault) text += fmt::format(" «{}»", names.fault(record_->fault));
    if (record_->node != kNobody) text += " at " + names.node(record_->node);
    if (record_->other != kNobody) text += ", other node " + names.node(record_->other);
    return text + fmt::format(", {} ns", ns(record_->time));
  }

 private:
  std::optional<Record> record_;
  std::vector<NodeId> touched_;
};

/// One of the runs.
struct Audited {
  explicit Audited(Simulation s) : simulation(std::move(s)) { simulation.observe(&record); }
  Audited(const Audited&) = delete;
  Audited& operator=(const Audited&) = delete;

  /// Throws RunFailed.
  void step() {
    record.forget();
    try {
      simulation.step();
    } catch (const CheckFailed& error) {
      throw RunFailed(locate_failure(simulation, error));
    }
  }
  bool same_as(const Audited& other) const {
    return simulation.fingerprint() == other.simulation.fingerprint() &&
           simulation.now() == other.simulation.now() && simulation.state() == other.simulation.state() &&
           simulation.pending() == other.simulation.pending() &&
           simulation.counters().events == other.simulation.counters().events;
  }

  Simulation simulation;
  FirstRecord record;
};

/// What the two did not do alike in the event at hand, or do not show alike after it.
std::optional<Difference> difference_of(Difference::Which which, const Audited& first, const Audited& other) {
  Difference difference{which, first.simulation.counters().events, first.simulation.now(), {}, {}};
  if (!first.same_as(other)) {
    difference.first = first.record.says(first.simulation.blueprint());
    difference.other = other.record.says(other.simulation.blueprint());
    return difference;
  }
  const bool is_over = first.simulation.state() != Simulation::State::running;
  const auto state = is_over ? different_state(first.simulation, other.simulation)
                             : different_fields(first.simulation, other.simulation, first.record.touched());
  if (!state) return {};
  difference.first = state->first;
  difference.other = state->other;
  return difference;
}

}  // namespace

Audit audit(std::shared_ptr<const Blueprint> first_blueprint,
            std::shared_ptr<const Blueprint> second_blueprint) {
  const SimTime midway{first_blueprint->end().time_since_epoch() / 2};
  Audited first{Simulation(std::move(first_blueprint))};
  Audited second{Simulation(std::move(second_blueprint))};
  std::unique_ptr<Audited> copy;
  Audit result;
  while (first.simulation.state() == Simulation::State::running) {
    if (!copy && first.simulation.now() >= midway) copy = std::make_unique<Audited>(first.simulation);
    first.step();
    second.step();
    if (copy) copy->step();
    result.difference = difference_of(Difference::Which::second_run, first, second);
    if (!result.difference && copy) result.difference = difference_of(Difference::Which::copy, first, *copy);
    if (result.difference) break;
  }
  result.events = first.simulation.counters().events;
  result.fingerprint = first.simulation.fingerprint();
  return result;
}

}  // namespace netsplit
