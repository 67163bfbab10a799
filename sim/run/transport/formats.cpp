// Formats: what a message is written in, who understands it, and the node that translates.

#include "sim/run/transport/formats.hpp"

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/run/transport/tamper.hpp"
#include "sim/run/transport/transport.hpp"

namespace netsplit {
namespace {

constexpr std::uint64_t kMisreadHash = hash_name("misread");
constexpr std::uint64_t kTranslatedHash = hash_name("translated");

}  // namespace

std::vector<Format> formats_of(const Scenario& scenario) {
  std::vector<Format> formats;
  const bool any = std::any_of(scenario.groups.begin(), scenario.groups.end(),
                               [](const Group& g) { return g.format.has_value(); });
  if (!any) return formats;
  for (const Group& group : scenario.groups)
    formats.insert(formats.end(), group.count, group.format.value_or(Format{}));
  return formats;
}

bool looks_at_messages(const Verb& verb) {
  const auto* set = std::get_if<verbs::Set>(&verb);
  return std::holds_alternative<verbs::Intrude>(verb) || (set != nullptr && set->format.has_value());
}

bool looks_at_messages(const Scenario& scenario) {
  return std::any_of(scenario.groups.begin(), scenario.groups.end(),
                     [](const Group& g) { return g.format.has_value(); }) ||
         std::any_of(scenario.timeline.begin(), scenario.timeline.end(),
                     [](const Step& s) { return looks_at_messages(s.verb); });
}

/// Writes a packet's envelope as it leaves.
void Transport::seal(RunState& run, BodyId body, NodeId from) {
  if (body != kNoBody && !formats_.empty())
    run.bodies.packet(body).format = formats_.of_nodes[from.index()].speaks;
}

/// Whether a packet must go to the gateway first.
bool Transport::needs_gateway(const RunState& run, BodyId body, NodeId to) const {
  if (body == kNoBody || formats_.empty() || !run.blueprint->scenario.network.gateway) return false;
  return !formats_.of_nodes[to.index()].understands(run.bodies.packet(body).format);
}

const MessageInfo* Transport::message_carried(const RunState& run, const Tag& tag) const {
  return message_of({.kind = RecordKind::delivered, .index = tag.index, .layer = tag.layer}, *run.blueprint)
      .message;
}

/// The body of a packet has become another.
void Transport::tell_altered(RunState& run, const Tag& tag, BodyId body, EventId id, FaultId fault) {
  const Packet& packet = run.bodies.packet(body);
  if (run.is_watched())
    run.tell({.kind = RecordKind::altered,
              .index = tag.index,
              .layer = tag.layer,
              .event = id,
              .node = packet.to,
              .other = packet.from,
              .fault = fault,
              .body = run.bodies.body(body)});
}

/// The packet's target opens it. False: it has been dropped.
bool Transport::opens(RunState& run, const Event& event, const Tag& tag) {
  if (tag.kind != EventKind::message) return true;
  if (!believes(run, event, tag)) return false;
  if (formats_.empty()) return true;
  const BodyId body{event.data};
  Packet& packet = run.bodies.packet(body);
  // A packet without an envelope is from the node itself, or was sent before anybody spoke of formats.
  if (packet.format == 0 || formats_.of_nodes[event.node.index()].understands(packet.format)) return true;
  const NodeId from = packet.from;
  const std::uint64_t what = run.layer(tag.layer).message_hashes[tag.index];
  if (run.blueprint->scenario.network.unknown_format == UnknownFormat::misread) {
    const MessageInfo* message = message_carried(run, tag);
    Draws draws =
        packet_draws(run.blueprint->seed ^ kMisreadHash, from, event.node, what, packet.sent, packet.format);
    if (message != nullptr && change_some_field(*message, body, draws, run.blueprint->seed, run.bodies)) {
      run.bodies.packet(body).marks |= packet_mark::kMisread;
      ++run.counters.misread;
      run.hash(what ^ kMisreadHash, event.node);
      tell_altered(run, tag, body, event.id(), kNoFault);
      return true;
    }
  }
  drop_packet(run, event, tag, Drop::unknown_format, kNoFault);
  return false;
}

/// A node speaks and reads other versions from now on.
void Transport::speak(RunState& run, NodeId node, FaultId fault, const Format& format) {
  if (formats_.empty()) formats_.of_nodes.resize(run.nodes.size());
  formats_.of_nodes[node.index()] = format;
  run.touch(fault, node);
  if (run.is_watched())
    run.tell({.kind = RecordKind::configured,
              .event = run.current,
              .node = node,
              .fault = fault,
              .a = format.speaks});
}

/// A packet comes to the gateway, and waits there until those before it are translated.
void Transport::enter_gateway(RunState& run, std::uint32_t packet) {
  Transit& t = transits_[packet];
  const NodeId node = t.via;
  const Tag tag = unpack(t.tag);
  t.at = node;
  if (run.nodes.status(node) == NodeStatus::down) return lose(run, packet, Drop::node_down, kNoFault);
  if (run.nodes.status(node) == NodeStatus::absent) return lose(run, packet, Drop::node_absent, kNoFault);
  const SimTime now = run.scheduler.now();
  if (run.nodes.is_paused(node))
    return run.park(Event::make(now, t.message, pack(EventKind::hop, tag.index, tag.layer), node, packet),
                    node);
  if (formats_.gateway_incarnation != run.nodes.incarnation(node)) {
    formats_.gateway_incarnation = run.nodes.incarnation(node);
    formats_.gateway_free_at = now;
  }
  Draws draws(combine(combine(run.blueprint->seed, kTranslatedHash), t.key));
  const Duration takes = draw(run.blueprint->scenario.network.gateway->takes, draws.unit());
  formats_.gateway_free_at = std::max(now, formats_.gateway_free_at) + takes;
  t.incarnation = run.nodes.incarnation(node);
  run.scheduler.schedule(formats_.gateway_free_at, pack(EventKind::translated, tag.index, tag.layer), node,
                         packet);
}

/// A packet has been translated and goes on to its target; without a translation it ends here.
void Transport::leave_gateway(RunState& run, Above above, const Event& event) {
  const std::uint32_t packet = event.data;
  Transit& t = transits_[packet];
  run.current = t.message;
  if (run.nodes.incarnation(event.node) != t.incarnation) return lose(run, packet, Drop::crashed, kNoFault);
  if (run.nodes.is_paused(event.node)) return run.park(event, event.node);
  Packet& envelope = run.bodies.packet(t.body);
  const auto& translates = run.blueprint->scenario.network.gateway->translates;
  const auto known = std::find_if(translates.begin(), translates.end(), [&](const auto& translation) {
    return translation.first == envelope.format &&
           formats_.of_nodes[t.to.index()].understands(translation.second);
  });
  if (known == translates.end()) return lose(run, packet, Drop::unknown_format, kNoFault);
  envelope.format = known->second;
  t.via = kNobody;
  ++run.counters.translated;
  run.hash(kTranslatedHash, event.node);
  if (t.to == event.node) hand_over(run, above, packet);
  else forward(run, packet);
}

}  // namespace netsplit
