#include "sim/clusters/incident/runner.hpp"

#include <algorithm>
#include <map>

#include "sim/report/measures/run_ending.hpp"
#include "sim/run/library.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::incident {
namespace {

constexpr std::pair<std::string_view, Kind> kLoggedMarks[] = {
    {"suspect", Kind::unreachable},   {"restore", Kind::reachable}, {"decision", Kind::decision},
    {"auto-downs", Kind::auto_downs}, {"removed", Kind::removes},   {"shut-down", Kind::shuts_down},
    {"exited", Kind::exits},          {"nodedown", Kind::closed},   {"nodeup", Kind::node_up},
    {"expel", Kind::expels}};

class LogRecorder final : public Observer {
 public:
  LogRecorder(const std::shared_ptr<const Blueprint>& blueprint, double zero, Run& run)
      : names_(blueprint), zero_(zero), run_(run) {
    for (std::uint32_t n = 0; n < names_.node_count(); ++n) numbers_[names_.node(NodeId{n})] = NodeId{n};
  }

  void on(const Record& record) override {
    switch (record.kind) {
      case RecordKind::mark: return on_mark(record);
      case RecordKind::sigterm: return insert(leavers_, record.node);
      case RecordKind::resumed: return run_.events.push_back(observation(Kind::delayed, record));
      case RecordKind::restarted:
      case RecordKind::joined:
        erase(leavers_, record.node);
        return run_.events.push_back(observation(Kind::starts, record));
      default: return;
    }
  }

 private:
  Observation observation(Kind kind, const Record& record) const {
    return {kind, zero_ + std::chrono::duration<double>(record.time - kStart).count(), record.node};
  }

  void on_mark(const Record& record) {
    const auto* const known =
        std::ranges::find(kLoggedMarks, names_.subject(record), [](const auto& mark) { return mark.first; });
    if (known == std::end(kLoggedMarks)) return;
    Observation event = observation(known->second, record);
    for (const TraceField& field : names_.fields(record)) {
      const std::string& word = field.value.word;
      if (field.name == "peer" || field.name == "member") event.peer = numbers_.at(word);
      if (field.name == "down") event.down = field.value.nodes;
      if (field.name == "decision")
        event.decision = static_cast<Decision>(std::ranges::find(kDecisions, word) - std::begin(kDecisions));
      if (field.name == "reason" && word != "connection_closed")
        event.kind = word == "net_tick_timeout" ? Kind::timeout : Kind::node_down;
    }
    for (const NodeId node : event.down) erase(leavers_, node);
    if (event.kind == Kind::removes && contains(leavers_, event.peer)) event.kind = Kind::removes_leaver;
    if (event.kind != Kind::auto_downs) return run_.events.push_back(event);
    for (const NodeId peer : event.down) run_.events.push_back({event.kind, event.time, event.node, peer});
  }

  BlueprintNames names_;
  std::map<std::string, NodeId> numbers_;
  NodeSet leavers_;
  double zero_;
  Run& run_;
};

}  // namespace

std::optional<Run> Runner::run(const Json& scenario, double zero, RunEnding* ending) {
  constexpr RunLimits kLimits{10'000'000};
  constexpr std::uint64_t kWorkOfReading = 2000;
  ++runs_;
  work_ += kWorkOfReading;
  if (progress_) progress_(runs_);
  Problems problems;
  const auto blueprint = blueprint_of(scenario, "incident", registry_, {}, kLimits, problems);

  if (!blueprint) return {};
  Run run;
  LogRecorder recorder(blueprint, zero, run);
  Simulation simulation(blueprint);
  simulation.observe(&recorder);
  const bool is_finished = simulation.run() == Simulation::State::finished;
  work_ += simulation.counters().events;
  if (!is_finished) return {};
  for (const Judgement& judgement : simulation.judge().judgements())
    run.failed.push_back(judgement.verdict == Verdict::failed);
  if (ending != nullptr) *ending = ending_of(simulation);
  return run;
}

}  // namespace netsplit::incident
