#include "gui/model/scene/cast_calls.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "gui/model/map/layout.hpp"
#include "sim/base/say.hpp"

namespace netsplit::gui::scenes {
namespace {

/// A balancer may stand between two services, so the two have one rank.
int rank_of(NodeRole role) {
  return role == NodeRole::client ? 0 : role == NodeRole::store ? 2 : role == NodeRole::registry ? 3 : 1;
}

bool calls_first(const Card& sender, const Card& receiver, const Flight& flight) {
  if (rank_of(sender.role) != rank_of(receiver.role)) return rank_of(sender.role) < rank_of(receiver.role);
  // A message at the very start announces its sender, and is no request.
  return flight.sent > kStart || sender.role <= receiver.role;
}

/// The names of the messages that only layers outside the scenario's subject receive.
std::set<std::string> messages_of_other_layers(const Blueprint& blueprint) {
  std::set<std::string> shown, others;
  for (std::size_t l = 0; l < blueprint.protocols.size(); ++l) {
    std::set<std::string>& names =
        is_subject(LayerId{static_cast<std::uint16_t>(l)}, blueprint) ? shown : others;
    for (const PortInfo& port : blueprint.protocols[l]->serves)
      for (const MessageInfo& message : port.messages) names.emplace(message.name);
  }
  std::erase_if(others, [&](const std::string& name) { return shown.contains(name); });
  return others;
}

void add_message_uses(const Recording& recording, Cast& cast) {
  const Scenario& scenario = cast.blueprint->scenario;
  const std::set<std::string> others = messages_of_other_layers(*cast.blueprint);
  for (const std::string& name : recording.message_names) {
    cast.is_named.push_back(std::ranges::count(scenario.shown_messages, name) +
                            std::ranges::contains(scenario.shown_protocols, name));
    cast.is_hidden.push_back(!scenario.shown_messages.empty() && !cast.is_named.back());
  }
  // A message that carries a parcel has the parcel's name.
  cast.is_of_other_layer.resize(recording.message_names.size());
  for (std::size_t f = 0; !others.empty() && f < recording.flights.size(); ++f)
    if (const Flight& flight = recording.flights[f]; flight.message != nullptr)
      cast.is_of_other_layer[flight.name] = others.contains(flight.message->name);
  cast.has_plain_links = topology_of(*cast.blueprint) != nullptr || cast.samples.front()->has_connections;
  for (const Group& group : scenario.groups)
    cast.is_in_background.push_back(
        group.count > 0 && is_background(cast.blueprint->group_of[group.first.index()], *cast.blueprint));
  cast.hides_routine = std::ranges::any_of(
      recording.flights, [&](const Flight& flight) { return cast.use_of(flight) >= MessageUse::shown; });
}

bool names_its_line(const Flight& flight) {
  return flight.message != nullptr && flight.message->look && !flight.message->look->line.empty();
}

std::uint16_t line_number(const Flight& flight, const Recording& recording, Cast& cast) {
  const UserText name =
      cast.shown(names_its_line(flight) ? say(flight.message->look->line)
                                        : UserText{recording.message_name(flight.name, Language::english),
                                                   recording.message_name(flight.name, Language::spanish)});
  auto found = std::ranges::find_if(cast.line_names, [&](const UserText& other) { return other == name; });
  if (found == cast.line_names.end()) found = cast.line_names.insert(found, name);
  return static_cast<std::uint16_t>(found - cast.line_names.begin());
}

/// A large message without a label has the name of its line.
void add_labelled(const Flight& flight, const Sending& sending, const Recording& recording, Cast& cast) {
  std::uint32_t label = flight.label;
  if (label == kNone) {
    const UserText& name = cast.line_names[sending.line];
    auto found = std::ranges::find_if(cast.labels, [&](const UserText& other) { return other == name; });
    if (found == cast.labels.end()) found = cast.labels.insert(found, name);
    label = static_cast<std::uint32_t>(found - cast.labels.begin());
  }
  const SimTime ended = std::min(sending.ended, recording.end() + Duration{1});
  cast.labelled.push_back(
      {flight.sent, ended, flight.from, flight.to, label, recording.bytes_of(flight), sending.is_lost});
  cast.longest_labelled = std::max(cast.longest_labelled, ended - flight.sent);
}

void add_calls(const Recording& recording, Cast& cast) {
  for (const UserText& label : recording.labels) cast.labels.push_back(cast.shown(label));
  const std::size_t count = cast.cards.size();
  std::map<std::size_t, std::uint32_t> call_of;
  std::map<std::uint16_t, std::uint16_t> line_of;
  std::set<std::uint32_t> with_named_routine;
  for (const Flight& flight : recording.flights) {
    if (std::max(flight.from.index(), flight.to.index()) >= cast.card_of.size()) continue;
    const std::size_t from = cast.card_of[flight.from.index()], to = cast.card_of[flight.to.index()];
    if (from == to || std::max(from, to) == kNone ||
        (count > kMostBadgeNodes && cast.cards[from].role == cast.cards[to].role))
      continue;
    std::uint32_t& number =
        call_of.try_emplace(std::min(from, to) * count + std::max(from, to), kNone).first->second;
    if (number == kNone) {
      number = static_cast<std::uint32_t>(cast.calls.size());
      cast.calls.push_back(calls_first(cast.cards[from], cast.cards[to], flight) ? Call{from, to}
                                                                                 : Call{to, from});
    }
    const MessageUse use = cast.use_of(flight);
    const bool is_lost = flight.fate == Flight::Fate::dropped;
    const bool is_lost_routine =
        use == MessageUse::routine && flight.drop == Drop::cut && cast.has_only_replicas;
    if (use < MessageUse::shown && !is_lost_routine) continue;
    const auto [line, is_new] = line_of.try_emplace(flight.name);
    if (is_new) line->second = line_number(flight, recording, cast);
    Call& call = cast.calls[number];
    Sending sending{flight.sent, std::min(flight.ended, flight.waits_from), line->second, is_lost};
    if (is_lost_routine) {
      // Messages with a declared name, such as heartbeats, displace the others.
      if (names_its_line(flight) && with_named_routine.insert(number).second) call.lost_routine.clear();
      if (names_its_line(flight) || !with_named_routine.contains(number))
        call.lost_routine.push_back(sending);
      continue;
    }
    cast.has_losses = cast.has_losses || is_lost;
    if (flight.label != kNone || recording.bytes_of(flight) >= kLargeMessage) {
      add_labelled(flight, sending, recording, cast);
      sending.line = kLabelledLine;
    }
    (call.caller == from ? call.forth : call.back).push_back(sending);
  }
}

/// The nodes of a group are replicas, and share a tier. So do stores that copy from each other. A call that
/// would close a cycle does not count.
void add_tiers(Cast& cast) {
  const std::size_t groups = cast.blueprint->scenario.groups.size();
  std::vector<std::vector<std::size_t>> callees(groups);
  std::vector<std::size_t> tiers(groups);
  for (const Card& card : cast.cards) tiers[card.group.index()] = card.role == NodeRole::client ? 0 : 1;
  for (const Call& call : cast.calls) {
    const Card &caller = cast.cards[call.caller], &callee = cast.cards[call.callee];
    const std::size_t from = caller.group.index(), to = callee.group.index();
    if ((caller.role == callee.role && rank_of(caller.role) != 1) || std::ranges::contains(callees[from], to))
      continue;
    std::vector<std::size_t> raised = tiers;
    std::vector<std::pair<std::size_t, std::size_t>> open{{from, to}};
    while (!open.empty() && raised[from] == tiers[from]) {
      const auto [above, below] = open.back();
      open.pop_back();
      if (raised[below] > raised[above]) continue;
      raised[below] = raised[above] + 1;
      for (const std::size_t next : callees[below]) open.emplace_back(below, next);
    }
    if (raised[from] != tiers[from]) continue;
    tiers = raised;
    callees[from].push_back(to);
  }
  std::size_t of_stores = 0;
  for (const Card& card : cast.cards)
    if (card.role == NodeRole::store) of_stores = std::max(of_stores, tiers[card.group.index()]);
  for (Card& card : cast.cards)
    card.tier =
        (card.role == NodeRole::store ? of_stores : tiers[card.group.index()]) + (card.is_receiver ? 1 : 0);
}

}  // namespace

void add_calls_and_tiers(const Recording& recording, Cast& cast) {
  add_message_uses(recording, cast);
  add_calls(recording, cast);
  cast.has_only_labels =
      !cast.labelled.empty() && std::ranges::none_of(recording.flights, [&](const Flight& flight) {
        return flight.label == kNone && cast.use_of(flight) >= MessageUse::shown;
      });
  add_tiers(cast);
}

}  // namespace netsplit::gui::scenes
