// The scenarios of an idle mesh of Erlang nodes, and their outcomes.

#include <fmt/format.h>

#include "sim/clusters/advice/erlang/erlang.hpp"

namespace netsplit::advice {
namespace {

constexpr const char *kLostConnections = "count(nodedown)", *kExpulsions = "count(expel)",
                     *kLastLoss = "last(nodedown)", *kLastConnection = "last(nodeup)";

/// What the nodes must do in a fault.
enum class Duty : std::uint8_t { notice, stay_connected, keep_other_links, reconnect };
/// By Duty.
constexpr std::string_view kDutyExpectations[] = {
    R"({"eventually": "n1 in n2.lost", "after": "fault"})", R"({"never": "count(nodedown) > 0"})",
    R"({"never": "count(expel) > 0"})", R"({"finally": "n2 in n1.connected"})"};

/// `is_plain`: the fault is one pause or one cut, and it ends.
Duty duty_in(const Fault& fault, bool is_plain, bool ends) {
  if (fault.kind == FaultKind::crash) return Duty::notice;
  if (is_plain) return Duty::stay_connected;
  return ends ? Duty::reconnect : Duty::keep_other_links;
}

}  // namespace

/// All nodes are alike, so the fault always hits the first one.
std::vector<Placement> Erlang::placements(const CatalogueEntry&, const Cluster& cluster) const {
  Placement first{"", 1, NodeId{0}, {}, {"n1", "n2"}};
  first.sets.front() = {NodeId{0}};
  first.sets.back() = {NodeId{static_cast<std::uint32_t>(cluster.size())}};
  return {first};
}

HealthyCluster Erlang::healthy(const CatalogueEntry& entry, const Cluster& cluster, const Placement&) const {
  const bool ends = entry.steps.front().find("for") != nullptr;
  const Duty duty = duty_in(entry.fault, ends && entry.steps.size() == 1, ends);
  const Json beam{{"beam", {{"sync-nodes-optional", "vm"}}}};
  return {
      .params = Json::object(),
      .nodes = {{"vm", {{"names", fmt::format("n1..n{}", cluster.size())}, {"stack", Json::array({beam})}}}},
      .timeline = Json::array(),
      .expectations = Json::array({json_or_text(kDutyExpectations[static_cast<std::size_t>(duty)])}),
      .formed = std::chrono::minutes{2},
      .start_window = Duration{0},
      .delay = "1ms",
      .least_length = std::chrono::minutes{15}};
}

/// Each fault has one scenario, so only the seeds vary the phases of the ticks.
void Erlang::add_axes(const Cluster& cluster, Study&, batch::Plan& plan) const {
  plan.seeds = {1, cluster.size() <= 12 ? 20U : 3U};
}

std::vector<std::string> Erlang::measures(const Study& study) const {
  const auto [began, ended] = fault_measures(study.trials.front());
  return {kLostConnections, kExpulsions, kLastLoss, kLastConnection, began, ended};
}

Outcome Erlang::outcome(const MeasuredRun& run, const Trial& trial, const Study& study) const {
  const auto since_fault = [&](std::string_view measure) {
    return in_seconds(run.time(measure) - run.fault_start(trial));
  };
  const Fault& fault = study.faults[trial.fault];
  const bool has_lost = run.value(kLostConnections) > 0;
  Outcome outcome{.left = trial.members, .members = trial.members};
  outcome.lasted = run.fault_length(trial).transform(in_seconds);
  switch (duty_in(fault, fault.longest > Duration{0}, outcome.lasted.has_value())) {
    case Duty::notice:
      outcome.ending = has_lost ? Ending::recovered : Ending::stalled;
      outcome.left = trial.members - trial.hit;
      if (has_lost) outcome.failover = since_fault(kLastLoss);
      break;
    case Duty::stay_connected: outcome.ending = has_lost ? kLostConnection : Ending::unharmed; break;
    case Duty::keep_other_links:
      outcome.ending = run.value(kExpulsions) > 0 ? Ending::impaired : Ending::unharmed;
      break;
    case Duty::reconnect:
      if (has_lost)
        outcome.ending = since_fault(kLastConnection) > outcome.lasted ? Ending::recovered : Ending::stalled;
  }
  return outcome;
}

}  // namespace netsplit::advice
