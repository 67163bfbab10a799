// How the story explains that nothing came from a node: which messages count, and which faults stopped them.

#include <algorithm>
#include <optional>
#include <utility>
#include <variant>

#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"

namespace netsplit {
namespace {

void add_takers(std::vector<FaultId>& faults, const Absence& absence) {
  for (const Absence::Share& share : absence.shares) add_fault(faults, share.fault);
  for (const Absence& other : absence.also) add_takers(faults, other);
  if (absence.disturbance) add_fault(faults, absence.disturbance->by);
}

/// Whether such a step can keep a node in that trouble.
bool keeps_in(Trouble::Kind kind, const Verb& verb) {
  switch (kind) {
    case Trouble::Kind::crashed:
    case Trouble::Kind::exited:
      return std::holds_alternative<verbs::Crash>(verb) || std::holds_alternative<verbs::Churn>(verb);
    case Trouble::Kind::paused: return std::holds_alternative<verbs::Pause>(verb);
    case Trouble::Kind::absent: return std::holds_alternative<verbs::Leave>(verb);
  }
  return false;
}

/// What becomes of messages to and from a node that is down, paused or not there.
bool is_met_by_trouble(const Absence::Share& share) {
  using Fate = SentMessage::Fate;
  if (share.fate != Fate::dropped) return share.fate != Fate::held && share.fate != Fate::delivered;
  switch (share.drop) {
    case Drop::node_down:
    case Drop::node_absent:
    case Drop::crashed:
    case Drop::stopped:
    case Drop::stream_reset: return true;
    default: return false;
  }
}

}  // namespace

const Disturbance* Story::last_disturbance(NodeId node,
                                           const std::function<bool(const Disturbance&)>& counts) const {
  const auto found = disturbances_.find(node);
  if (found == disturbances_.end()) return nullptr;
  const auto last = std::find_if(found->second.rbegin(), found->second.rend(), counts);
  return last == found->second.rend() ? nullptr : &*last;
}

std::vector<Exchange> Story::exchanges_of(LayerId layer) const {
  const Blueprint& blueprint = simulation_.blueprint();
  const ProtocolInfo& protocol = *blueprint.protocols[layer.index()];
  struct Kind {
    PortId port;
    std::uint8_t index;
    const MessageInfo* info;
  };
  std::vector<Kind> kinds;
  for (const PortId id : simulation_.stacks().wiring(layer).ports)
    for (const auto* ports : {&protocol.serves, &protocol.calls})
      for (const PortInfo& port : *ports)
        for (std::size_t i = 0; port.name == blueprint.wiring->ports[id.index()] && i < port.messages.size();
             ++i)
          kinds.push_back({id, static_cast<std::uint8_t>(i), &port.messages[i]});
  std::vector<Exchange> exchanges;
  for (const Kind& answer : kinds)
    for (const std::string& asked : answer.info->answers)
      for (const Kind& question : kinds)
        if (question.info->name == asked)
          exchanges.push_back({question.port, answer.port, question.index, answer.index});
  return exchanges;
}

Absence Story::look_up(const Missing& missing) const {
  const auto& ports = simulation_.stacks().wiring(missing.layer).ports;
  Absence absence{.from = missing.from, .to = missing.node, .silent = missing.from, .noticed = missing.time};
  if (ports.empty()) return absence;
  if (auto found = unanswered(messages_, missing.node, missing.from, ports, exchanges_.at(missing.layer),
                              missing.time, missing.since)) {
    absence = std::move(*found);
  } else {
    absence = absence_of(messages_, missing.from, missing.node, ports.front(), missing.time, missing.since);
    for (std::size_t i = 1; absence.count == 0 && i < ports.size(); ++i) {
      Absence other =
          absence_of(messages_, missing.from, missing.node, ports[i], missing.time, missing.since);
      if (other.count != 0) absence = std::move(other);
    }
    // Who was down or paused has sent nothing, whatever it was asked.
    const bool was_away = trouble_of(missing.from, missing.since, missing.time) != nullptr;
    for (std::size_t i = 0; absence.count == 0 && !was_away && i < ports.size(); ++i) {
      Absence asked =
          absence_of(messages_, missing.node, missing.from, ports[i], missing.time, missing.since);
      const auto waits = [](const Absence::Share& s) { return s.fate == SentMessage::Fate::queued; };
      if (std::any_of(asked.shares.begin(), asked.shares.end(), waits)) {
        absence.disturbance = Disturbance{Disturbance::Kind::busy, missing.from, kNoFault, missing.time};
        break;
      }
      // Who never sent anything may never have been asked; who has heard nothing since it last did has
      // nothing to answer.
      const bool heard_nothing = !asked.is_only_under_way() && asked.since <= absence.since;
      if (asked.count == 0 || (absence.since != kStart && !heard_nothing)) continue;
      asked.silent = missing.from;
      absence = std::move(asked);
    }
  }
  absence.something_came = absence.since > missing.since && !simulation_.nodes().has_clocks();
  absence.since = std::max(absence.since, missing.since);
  if (absence.is_only_under_way() && !absence.disturbance) absence.disturbance = disturbance_of(absence);
  return absence;
}

/// What befell either of the two since the last message came. Of one who sends nothing, though it is well, a
/// parameter tells that was changed earlier: it still has that value.
std::optional<Disturbance> Story::disturbance_of(const Absence& absence) const {
  const auto last = [&](auto counts) -> std::optional<Disturbance> {
    for (const NodeId node : {absence.silent, absence.silent == absence.from ? absence.to : absence.from})
      if (const Disturbance* const found = last_disturbance(
              node, [&](const Disturbance& d) { return d.time <= absence.noticed && counts(d); }))
        return *found;
    return {};
  };
  const auto was_configured = [](const Disturbance& d) { return d.kind == Disturbance::Kind::configured; };
  auto since = last([&](const Disturbance& d) { return d.time >= absence.last_sent; });
  // A parameter of the silent node explains more than one of the node that noticed.
  if (since && since->node != absence.silent && was_configured(*since))
    if (auto configured = last(was_configured)) return configured;
  if (since) return since;
  if (absence.count != 0 || absence.something_came) return {};
  return last(was_configured);
}

/// The pause of the one who noticed, if that is most of the time for which it heard nothing, and the other
/// one lived when it began: what the other one sent by then, or did later, changes nothing.
const Trouble* Story::own_pause_behind(const Absence& absence) const {
  const NodeId noticer = absence.silent == absence.from ? absence.to : absence.from;
  // It may have ended in the same instant.
  const Trouble* const own = trouble_of(noticer, absence.since, absence.noticed, Trouble::Kind::paused);
  if (own == nullptr) return nullptr;
  const Duration stood = std::min(own->end, absence.noticed) - std::max(own->begin, absence.since);
  if (2 * stood <= absence.noticed - absence.since) return nullptr;
  const Trouble* theirs = trouble_of(absence.silent, absence.since, own->begin);
  std::uint64_t lost = 0;
  for (const Absence::Share& share : absence.shares)
    if (share.fault != kNoFault && share.fault != own->by) lost += share.count;
  return theirs != nullptr || 2 * lost > absence.count ? nullptr : own;
}

const Trouble* Story::trouble_behind(const Absence& absence) const {
  if (const Trouble* own = own_pause_behind(absence)) return own;
  std::uint64_t met = 0, by_chance = 0, all = 0;
  const auto look = [&](const Absence& a) {
    for (const Absence::Share& share : a.shares) {
      all += share.count;
      if (is_met_by_trouble(share)) met += share.count;
      else if (share.drop == Drop::loss) by_chance += share.count;
    }
  };
  look(absence);
  for (const Absence& other : absence.also) look(other);
  // One that the line lost beside them changes nothing.
  const NodeId other = absence.silent == absence.from ? absence.to : absence.from;
  const Trouble* trouble = trouble_of(absence.silent, absence.since, absence.noticed);
  // It was away for most of the time: what else happened to its messages changes little.
  if (trouble != nullptr && absence.silent == absence.from) {
    const Duration away = std::min(trouble->end, absence.noticed) - std::max(trouble->begin, absence.since);
    if (2 * away > absence.noticed - absence.since) return trouble;
  }
  // What the line lost would have met it all the same, if it lasted the whole time.
  const bool lasted =
      trouble != nullptr && trouble->begin <= absence.first_sent && trouble->end >= absence.noticed;
  if (2 * (lasted ? met + by_chance : met) < all) trouble = nullptr;
  // Who was paused has heard nothing, and asked nothing.
  return trouble == nullptr && absence.is_only_under_way() ? trouble_of(other, absence.since, absence.noticed)
                                                           : trouble;
}

std::vector<FaultId> Story::others_behind(const Trouble& trouble, SimTime until) const {
  std::vector<FaultId> others;
  auto moment = std::lower_bound(moments_.begin(), moments_.end(), trouble.begin,
                                 [](const FaultMoment& m, SimTime wanted) { return m.time < wanted; });
  for (; moment != moments_.end() && moment->time <= std::min(until, trouble.end); ++moment)
    if (moment->begins && moment->fault != trouble.by &&
        keeps_in(trouble.kind, simulation_.step_of(moment->fault).verb) &&
        contains(simulation_.receipts()[moment->fault.index()].nodes, trouble.node))
      add_fault(others, moment->fault);
  return others;
}

std::vector<FaultId> Story::faults_of(const Absence& absence) const {
  std::vector<FaultId> faults;
  const Trouble* const trouble = trouble_behind(absence);
  if (trouble != nullptr) {
    add_fault(faults, trouble->by);
    add_faults(faults, others_behind(*trouble, absence.noticed));
  }
  // If it was away all the time, nothing else mattered.
  const bool was_away = trouble != nullptr && absence.count != 0 && trouble->begin <= absence.first_sent &&
                        trouble->end >= absence.noticed;
  if (!was_away) add_takers(faults, absence);
  return faults;
}

}  // namespace netsplit
