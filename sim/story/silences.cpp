// How the story explains that nothing came from a node: which messages count, and which faults stopped them.

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <variant>

#include "sim/base/because.hpp"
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
  switch (effect_of(verb)) {
    case VerbEffect::stops_nodes:
    case VerbEffect::churns_nodes: return kind != Trouble::Kind::paused;
    case VerbEffect::pauses_nodes: return kind == Trouble::Kind::paused;
    case VerbEffect::removes_nodes: return kind == Trouble::Kind::absent;
    case VerbEffect::cuts_links:
    case VerbEffect::holds_messages:
    case VerbEffect::impairs_links:
    case VerbEffect::varies_links:
    case VerbEffect::resets_connections:
    case VerbEffect::taps_links:
    case VerbEffect::restores_links:
    case VerbEffect::reboots_nodes:
    case VerbEffect::slows_nodes:
    case VerbEffect::skews_clocks:
    case VerbEffect::restarts_nodes:
    case VerbEffect::adds_nodes:
    case VerbEffect::resumes_nodes:
    case VerbEffect::sets_parameters:
    case VerbEffect::gives_commands: break;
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
    case Drop::unsent:
    case Drop::stream_reset: return true;
    default: return false;
  }
}

bool is_mark_without_node(const Record& r, const Blueprint& blueprint) {
  return r.kind == RecordKind::mark &&
         !std::ranges::contains(blueprint.protocols[r.layer.index()]->marks[r.index].fields, FieldType::node,
                                &FieldInfo::type);
}

/// A time during which a fault kept one node from hearing another.
struct Obstacle {
  FaultId fault;
  SimTime begin, end;
};

/// Leaves out each obstacle whose time others cover. Of two with the same time, the first one stays.
std::vector<FaultId> fewest_that_cover(std::vector<Obstacle> obstacles) {
  std::stable_sort(obstacles.begin(), obstacles.end(),
                   [](const Obstacle& a, const Obstacle& b) { return a.begin < b.begin; });
  std::vector<FaultId> faults;
  SimTime covered = kStart;
  for (auto next = obstacles.begin(); next != obstacles.end();) {
    const SimTime from = std::max(covered, next->begin);
    auto longest = next;
    for (; next != obstacles.end() && next->begin <= from; ++next)
      if (next->end > longest->end) longest = next;
    if (longest->end <= covered) continue;
    faults.push_back(longest->fault);
    covered = longest->end;
  }
  return faults;
}

}  // namespace

void Story::add_backoffs(const Record& r) {
  // Shorter waits are the everyday work of TCP.
  constexpr Duration kShortestWait = std::chrono::milliseconds{500};
  const Network& network = simulation_.network();
  const bool is_routed = simulation_.transport().is_routed();
  // Routes return some time after their links.
  const auto is_still_cut = [&](NodeId from, const BackedOffConnection& c) {
    return is_routed ? c.stall.why == Drop::cut && network.acts(c.stall.fault)
                     : !network.reaches(from, c.to) || !network.reaches(c.to, from);
  };
  const auto add = [&](NodeId from, const auto& counts) {
    for (const BackedOffConnection& c : simulation_.transport().backed_off(from)) {
      if (backoffs_.size() == limits_.moments || c.until - r.time < kShortestWait || !counts(c) ||
          !simulation_.is_up(c.to) || is_still_cut(from, c))
        continue;
      std::set<PortId> ports;
      for (const EventId id : c.messages)
        if (const SentMessage* const message = messages_.find(id)) ports.insert(message->port);
      backoffs_.push_back({from, c.to, r.fault, r.time, c.until, {ports.begin(), ports.end()}});
    }
  };
  if (r.kind == RecordKind::missing) {
    add(r.node, [&](const BackedOffConnection& c) { return c.to == r.other; });
    add(r.other, [&](const BackedOffConnection& c) { return c.to == r.node; });
    return;
  }
  const auto was_stopped_by_it = [&](const BackedOffConnection& c) {
    // Packets that meet a dead node or no route name no fault.
    if (c.stall.why == Drop::node_down || c.stall.why == Drop::no_route) {
      const Trouble* const crash =
          is_routed ? trouble_by(r.fault, c.stall.time) : trouble_of(c.to, c.stall.time, c.stall.time);
      if (crash != nullptr && crash->by == r.fault) return true;
    }
    const SentMessage* const first = c.messages.empty() ? nullptr : messages_.find(c.messages.front());
    if (c.stall.why == Drop::no_route && first != nullptr && first->fault == r.fault) return true;
    const SentMessage* const last = c.messages.empty() ? nullptr : messages_.find(c.messages.back());
    return c.stall.fault == r.fault || (last != nullptr && last->fault == r.fault);
  };
  for (std::uint32_t node = 0; node < simulation_.nodes().size(); ++node)
    add(NodeId{node}, was_stopped_by_it);
}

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
    // The last exchange is complete, and a large message has held the connection since.
    if (absence.count == 0 && messages_.in_front_of(missing.from, missing.node, missing.time) != nullptr)
      absence = absence_of(messages_, missing.from, missing.node, absence.port, missing.time, missing.since);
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
    // A fault that is over explains neither the time of the mark nor the rest of the silence.
    if (share.fault != kNoFault && share.fault != own->by &&
        span_of(share.fault, absence.noticed).second >= absence.noticed)
      lost += share.count;
  return theirs != nullptr || 2 * lost > absence.count ? nullptr : own;
}

const Trouble* Story::trouble_behind(const Absence& absence) const {
  if (const Trouble* own = own_pause_behind(absence)) return own;
  std::uint64_t met = 0, on_the_line = 0, all = 0;
  const auto look = [&](const Absence& a) {
    for (const Absence::Share& share : a.shares) {
      all += share.count;
      if (is_met_by_trouble(share)) met += share.count;
      else if (share.drop == Drop::loss || share.fate == SentMessage::Fate::held) on_the_line += share.count;
    }
  };
  look(absence);
  for (const Absence& other : absence.also) look(other);
  // One that the line lost beside them changes nothing.
  const NodeId other = absence.silent == absence.from ? absence.to : absence.from;
  const Trouble* trouble = trouble_of(absence.silent, absence.since, absence.noticed);
  // A fault that blocked the link before, and still does, explains the whole silence.
  const auto blocks_throughout = [&](const Absence::Share& share) {
    if (share.fault == kNoFault || is_met_by_trouble(share)) return false;
    const auto [begin, end] = span_of(share.fault, absence.noticed);
    return begin < trouble->begin && end >= absence.noticed && share.drop != Drop::degraded;
  };
  if (trouble != nullptr && trouble->begin > absence.since &&
      std::any_of(absence.shares.begin(), absence.shares.end(), blocks_throughout))
    return nullptr;
  // It was away for most of the time: what else happened to its messages changes little.
  if (trouble != nullptr) {
    const Duration away = std::min(trouble->end, absence.noticed) - std::max(trouble->begin, absence.since);
    const Duration silence = absence.noticed - absence.since;
    if (absence.silent == absence.from ? 2 * away > silence : away == silence) return trouble;
  }
  // What the line lost or held would have met it all the same, if it lasted the whole time.
  const bool lasted =
      trouble != nullptr && trouble->begin <= absence.first_sent && trouble->end >= absence.noticed;
  if (2 * (lasted ? met + on_the_line : met) < all) trouble = nullptr;
  // Who was paused has heard nothing, and asked nothing.
  return trouble == nullptr && absence.is_only_under_way() ? trouble_of(other, absence.since, absence.noticed)
                                                           : trouble;
}

std::vector<FaultId> Story::others_behind(const Trouble& trouble, SimTime until) const {
  until = std::min(until, trouble.end);
  if (trouble.by == kNoFault) return {};
  // A churn is active all the time, but nothing records how long it held the node.
  const bool is_churn = effect_of(simulation_.step_of(trouble.by).verb) == VerbEffect::churns_nodes;
  std::vector<Obstacle> holding{{trouble.by, trouble.begin, is_churn ? trouble.begin : until}};
  std::map<FaultId, std::size_t> active{{trouble.by, 0}};
  auto moment = std::lower_bound(moments_.begin(), moments_.end(), trouble.begin,
                                 [](const FaultMoment& m, SimTime wanted) { return m.time < wanted; });
  for (; moment != moments_.end() && moment->time <= until; ++moment) {
    if (!moment->begins) {
      if (const auto ended = active.extract(moment->fault))
        holding[ended.mapped()].end = std::min(holding[ended.mapped()].end, moment->time);
    } else if (keeps_in(trouble.kind, simulation_.step_of(moment->fault).verb) &&
               contains(simulation_.receipts()[moment->fault.index()].nodes, trouble.node) &&
               active.emplace(moment->fault, holding.size()).second) {
      holding.push_back({moment->fault, moment->time, until});
    }
  }
  std::vector<FaultId> others = fewest_that_cover(std::move(holding));
  std::erase(others, trouble.by);
  return others;
}

std::uint32_t Story::exit_behind(const Absence& absence) const {
  const Trouble* const trouble = trouble_behind(absence);
  if (trouble == nullptr || trouble->kind != Trouble::Kind::exited) return SentMessage::kNoMark;
  return mark_in(trouble->event, trouble->node, kNoLayer);
}

Reason Story::reason_of_silence(const Record& r) const {
  const Missing& last = missing_.back();
  Reason reason{.kind = Reason::Kind::absence, .layer = last.layer, .absence = look_up(last)};
  // The node that it waits for has restarted, and only its new instance sends.
  if (reason.absence->something_came && reason.absence->is_only_under_way())
    if (const Trouble* crash = trouble_of(last.from, last.since, last.time, Trouble::Kind::crashed);
        crash != nullptr && crash->by != kNoFault && crash->end <= reason.absence->since)
      return {.kind = Reason::Kind::fault, .fault = crash->by};
  reason.mark = exit_behind(*reason.absence);
  // No other route leads to a node that is down or paused.
  if (trouble_behind(*reason.absence) != nullptr) return reason;
  if (r.because != nullptr && r.because->says.empty()) reason.others = faults_of_causes(r);
  std::vector<FaultId> direct;
  add_takers(direct, *reason.absence);
  const auto has_direct = [&](const std::vector<FaultId>& faults) {
    return std::ranges::find_first_of(faults, direct) != faults.end();
  };
  // If the mark is about no single node, the other silent nodes are no routes. Each of them counts by itself.
  const bool are_routes = !is_mark_without_node(r, simulation_.blueprint());
  std::vector<FaultId> independent;
  for (std::size_t i = 0; i + 1 < missing_.size(); ++i) {
    if (missing_[i].layer != last.layer) continue;
    std::vector<FaultId> takers;
    add_takers(takers, look_up(missing_[i]));
    add_faults(reason.others, takers);
    if (!are_routes && !has_direct(takers)) add_faults(independent, takers);
  }
  // The other routes ended at a node that had stopped in the meantime.
  if (reason.others.empty() && missing_.size() > 1)
    if (const Trouble* stopped = trouble_of(last.from, last.since, last.time))
      add_fault(reason.others, stopped->by);
  // A fault that blocks other routes too, as a split does, needs no help.
  if (has_direct(reason.others)) reason.others = std::move(independent);
  return reason;
}

void Story::add_further_reasons(const Record& r, ToldMark& mark) const {
  std::vector<FaultId> known = faults_of(*mark.reason.absence);
  const auto add = [&](Reason reason) {
    const std::size_t before = known.size();
    add_faults(known, faults_of(reason));
    if (known.size() == before) return;
    // A peer that chose not to answer explains less than one that a fault silenced.
    if (before == 0 && reason.absence) mark.reason = std::move(reason);
    else mark.further.push_back(std::move(reason));
  };
  for (const Missing& missing : missing_) {
    const auto lists_it = [&](const TraceField& field) { return contains(field.value.nodes, missing.from); };
    if (missing.layer != r.layer || std::ranges::none_of(mark.fields, lists_it)) continue;
    mark.misses_a_set = true;
    // The mark's own reason is the last silence.
    if (&missing == &missing_.back() && mark.reason.absence->silent == missing.from) continue;
    const Absence absence = look_up(missing);
    add({.kind = Reason::Kind::absence, .mark = exit_behind(absence), .layer = r.layer, .absence = absence});
  }
  // Because::marks only stand for other routes here.
  if (r.because != nullptr && !r.because->causes.empty())
    if (const Reason given = reason_among(r, {}); given.mark != SentMessage::kNoMark) add(given);
  add_faults(mark.faults, known);
}

std::vector<FaultId> Story::obstacles(const Silence& silence) const {
  std::vector<Obstacle> found;
  const auto add = [&](FaultId fault, SimTime begin, SimTime end) {
    if (fault != kNoFault)
      found.push_back({fault, std::max(begin, silence.since), std::min(end, silence.until)});
  };
  for (const Trouble* trouble = trouble_of(silence.silent, silence.since, silence.until); trouble != nullptr;
       trouble = trouble_of(silence.silent, silence.since, trouble->begin - Duration{1})) {
    SimTime begin = trouble->begin;
    FaultId holder = trouble->by;
    for (const FaultId next : others_behind(*trouble, silence.until)) {
      const SimTime end = std::min(span_of(holder, begin).second, trouble->end);
      add(std::exchange(holder, next), std::exchange(begin, end), end);
    }
    add(holder, begin, trouble->end);
  }
  const auto look = [&](const SentMessage& m) {
    const auto covers = [&](const Obstacle& o) { return o.fault == m.fault && o.begin <= m.sent; };
    const bool is_stopped = m.fault != kNoFault && m.fate != SentMessage::Fate::delivered;
    if (is_stopped && m.sent >= silence.since && m.sent < silence.until &&
        std::none_of(found.begin(), found.end(), covers)) {
      const auto [begin, end] = span_of(m.fault, std::min(m.ended, now_));
      add(m.fault, std::min(begin, m.sent), end);
    }
    return m.sent >= silence.since;
  };
  for (const PortId port : silence.ports) {
    messages_.look_back(silence.silent, silence.waiting, port, look);
    if (silence.needs_both_directions) messages_.look_back(silence.waiting, silence.silent, port, look);
  }
  return fewest_that_cover(std::move(found));
}

std::vector<FaultId> Story::faults_through(std::uint32_t position) const {
  const ToldMark& mark = marks_[position];
  std::vector<FaultId> faults = mark.faults;
  if (!mark.reason.absence || mark.time == now_) return faults;
  const std::vector<MarkInfo>& kinds = simulation_.blueprint().protocols[mark.layer.index()]->marks;
  const auto ends_it = [&](const MarkInfo& later) { return ends_state(later, kinds[mark.index]); };
  if (std::none_of(kinds.begin(), kinds.end(), ends_it)) return faults;
  const Absence& absence = *mark.reason.absence;
  add_faults(faults,
             obstacles({absence.silent, mark.node, simulation_.stacks().wiring(mark.layer).ports,
                        !exchanges_.at(mark.layer).empty(), absence.since, std::min(mark.ended, now_)}));
  return faults;
}

std::vector<FaultId> Story::faults_of(const Absence& absence) const {
  std::vector<FaultId> faults;
  const Trouble* const trouble = trouble_behind(absence);
  if (trouble != nullptr) {
    add_fault(faults, trouble->by);
    add_faults(faults, others_behind(*trouble, absence.noticed));
  }
  // If it was away all the time, nothing else mattered.
  const bool was_away = trouble != nullptr && trouble->node == absence.silent && absence.count != 0 &&
                        trouble->begin <= absence.first_sent && trouble->end >= absence.noticed;
  if (!was_away) add_takers(faults, absence);
  return faults;
}

}  // namespace netsplit
