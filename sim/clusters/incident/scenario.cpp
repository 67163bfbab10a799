#include "sim/clusters/incident/scenario.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "sim/base/node_names.hpp"
#include "sim/clusters/incident/system.hpp"
#include "sim/scenario/overrides.hpp"

namespace netsplit::incident {
namespace {

std::string length_text(double seconds) {
  return config::time_value(std::chrono::milliseconds{100 * std::max(1LL, std::llround(seconds * 10))});
}

bool is_usable_name(const std::string& name) {
  return is_name(name) && !is_reserved(name) && name.size() <= 16 && !name.starts_with("member") &&
         !name.starts_with("lease");
}

/// A member that joins during a split is on the side that admits it.
Fault with_newcomers(Fault fault, const Incident& incident) {
  if (!fault.is_cut() || fault.kind == FaultKind::link) return fault;
  for (const logs::Event& event : incident.events) {
    if (event.node == kNobody || (event.kind != Kind::joining && event.kind != Kind::welcomed)) continue;
    NodeId host = event.node, guest = event.peers.front();
    if (event.kind == Kind::welcomed) std::swap(host, guest);
    if (!incident.members[guest.index()].joins || contains(set_union(fault.these, fault.those), guest))
      continue;
    for (NodeSet* side : {&fault.these, &fault.those})
      if (contains(*side, host)) insert(*side, guest);
  }
  return fault;
}

}  // namespace

std::vector<double> restarts_of(NodeId node, const Incident& incident) {
  // Several lines report one start.
  constexpr double kSameStart = 45;
  std::vector<double> times;
  double last = incident.members[node.index()].joins.value_or(incident.period.from - kSameStart);
  for (const logs::Event& event : incident.events) {
    const bool is_own = event.kind == Kind::starts && event.node == node;
    if (!is_own && !((event.kind == Kind::new_incarnation || event.kind == Kind::joining) &&
                     contains(event.peers, node)))
      continue;
    if (event.time >= last + (is_own ? 3 : kSameStart)) times.push_back(event.time);
    last = event.time;
  }
  return times;
}

ScenarioWriter::ScenarioWriter(const Incident& incident, const Model& model, const Faults& faults)
    : incident_(incident),
      model_(model),
      faults_(faults),
      names_(incident.names),
      zero_(incident.period.from) {
  if (!std::ranges::all_of(names_, is_usable_name))
    for (std::size_t n = 0; n < names_.size(); ++n) names_[n] = fmt::format("n{}", n + 1);
  for (const Fault& fault : faults) zero_ = std::min(zero_, fault.spans.front().start);
  // The cluster forms, and the failure detector learns the interval of the heartbeats.
  zero_ = std::floor(zero_ - std::max(30.0, 25 * model.parameters.seconds("phi-accrual.heartbeat-interval")));
}

std::string ScenarioWriter::moment(double time) const { return length_text(time - zero_); }

std::string ScenarioWriter::set(const NodeSet& nodes) const {
  if (contains(nodes, kNobody)) return text_of_names(names_);
  std::vector<std::string> names;
  names.reserve(nodes.size());
  for (const NodeId node : nodes) names.push_back(names_[node.index()]);
  return text_of_names(names);
}

Json ScenarioWriter::with_parameters(Json layers) const {
  for (const std::string& setting : model_.parameters.sets(set({model_.referee.value_or(model_.oldest)}))) {
    const std::size_t dot = setting.find('.'), equals = setting.find('=');
    // The cluster has formed, even if the logs name only some of its members.
    if (Json* layer = layers.find(setting.substr(0, dot));
        layer != nullptr && !setting.starts_with("membership.min-nr"))
      layer->add(setting.substr(dot + 1, equals - dot - 1), value_of_setting(setting.substr(equals + 1)));
  }
  return layers;
}

Json ScenarioWriter::stack() const {
  const Json layers = incident_.system->layers(*this, incident_, model_);
  Json stack = Json::array();
  for (const JsonMember& layer : layers.members()) stack.push(Json{{layer.key, layer.value}});
  return stack;
}

Json ScenarioWriter::groups() const {
  Json groups = Json::object();
  NodeSet alike;
  for (std::uint32_t n = 0; n < names_.size(); ++n) {
    alike.push_back(NodeId{n});
    const bool is_absent = incident_.members[n].joins.has_value();
    if (n + 1 < names_.size() && incident_.members[n + 1].joins.has_value() == is_absent) continue;
    Json group{{"names", set(alike)}, {"stack", stack()}};
    if (is_absent) group.add("absent", true);
    groups.add(
        alike.size() == names_.size() ? "member" : fmt::format("members-{}", groups.members().size() + 1),
        std::move(group));
    alike.clear();
  }
  if (model_.parameters.strategy == "lease-majority") {
    const Json lease{
        {"lease",
         {{"heartbeat-timeout", length_text(model_.parameters.seconds("lease.heartbeat-timeout"))}}}};
    groups.add("lease", {{"names", "lease1"}, {"stack", Json::array({lease})}});
  }
  return groups;
}

Json ScenarioWriter::step_of(const Fault& fault, const Span& span) const {
  Json step{{"at", moment(span.start)}};
  const std::string these = set(span.node == kNobody ? fault.these : NodeSet{span.node}),
                    those = set(fault.those);
  switch (fault.kind) {
    case FaultKind::crash: step.add("crash", these); break;
    case FaultKind::kill: step.add("crash", these).add("how", "process"); break;
    case FaultKind::split: step.add("split", these + " | " + those); break;
    case FaultKind::link: step.add("cut", these + " - " + those); break;
    case FaultKind::one_way: step.add("cut", these + " -> " + those); break;
    case FaultKind::pause:
    case FaultKind::overload: step.add("pause", these); break;
    case FaultKind::loss:
      step.add("degrade", these == those ? these : these + " - " + those)
          .add("loss", fmt::format("{}%", fault.loss_percent));
      break;
    case FaultKind::leave: step.add("leave", these); break;
    case FaultKind::reset: return step.add("reset", these + " - " + those);
  }
  if (fault.rejects) step.add("how", "reject");
  // add_starts() restarts a member whose start a line shows.
  if (span.end && (!incident_.system->logs.shows_starts || !fault.is_crash()))
    step.add("for", length_text(*span.end - span.start));
  return step;
}

void ScenarioWriter::add_starts(Json& timeline) const {
  const std::size_t before = timeline.items().size();
  for (std::uint32_t n = 0; n < names_.size(); ++n) {
    if (const auto joins = incident_.members[n].joins)
      timeline.push({{"at", moment(*joins)}, {"join", names_[n]}});
    double since = zero_;
    for (const double time : restarts_of(NodeId{n}, incident_)) {
      const bool has_left = std::ranges::any_of(faults_, [&](const Fault& fault) {
        return fault.kind == FaultKind::leave && std::ranges::any_of(fault.spans, [&](const Span& s) {
                 return s.node.value == n && s.start > since && s.start < time;
               });
      });
      timeline.push({{"at", moment(time)}, {has_left ? "join" : "restart", names_[n]}});
      since = time;
    }
  }
  // The oldest member was the only seed node, so that it founded the cluster.
  if (timeline.items().size() > before)
    timeline.push({{"name", "seeds"},
                   {"at", "15s"},
                   {"set", "membership.seed-nodes"},
                   {"on", set({kNobody})},
                   {"to", set({kNobody})}});
}

/// Repeats what an operator, another downing provider or the application did.
void ScenarioWriter::add_commands(Json& timeline) const {
  for (const logs::Event& event : incident_.events) {
    if (event.node == kNobody || event.peers.empty()) continue;
    const bool is_automatic =
        event.kind == Kind::downs && std::ranges::any_of(incident_.events, [&](const logs::Event& cause) {
          return (cause.kind == Kind::decision || cause.kind == Kind::auto_downs ||
                  cause.kind == Kind::new_incarnation) &&
                 std::abs(cause.time - event.time) < 3;
        });
    Json step{{"at", moment(event.time)},
              {"do", event.kind == Kind::downs ? "membership.down" : "beam.connect"},
              {"on", set({event.node})}};
    if (event.kind == Kind::downs && !is_automatic) timeline.push(step.add("member", set(event.peers)));
    if (event.kind == Kind::node_up) timeline.push(step.add("to", set(event.peers)));
  }
}

Json ScenarioWriter::scenario(std::uint64_t seed, double extra) const {
  Json timeline = Json::array();
  for (const Fault& fault : faults_)
    for (const Span& span : fault.spans) timeline.push(step_of(with_newcomers(fault, incident_), span));
  add_starts(timeline);
  add_commands(timeline);
  std::ranges::stable_sort(timeline.items(), {},
                           [](const Json& step) { return config::hocon_duration(step.find("at")->text()); });
  const Json delay{{"lognormal", {{"median", "2ms"}, {"p99", "20ms"}}}};
  Json scenario{{"name", "incident"},
                {"about", "An incident"},
                {"seed", seed},
                {"length", moment(std::ceil(incident_.period.until + 2 * model_.slack() + 20 + extra))},
                {"nodes", groups()},
                {"network", {{"delay", delay}}},
                {"timeline", timeline}};
  for (std::size_t n = 0; names_ != incident_.names && n < names_.size(); ++n)
    scenario["words"][names_[n]] = printable(incident_.names[n]);
  return scenario;
}

}  // namespace netsplit::incident
