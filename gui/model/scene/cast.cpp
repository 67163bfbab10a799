#include "gui/model/scene/cast.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "gui/model/map/cuts.hpp"
#include "gui/model/map/layout.hpp"
#include "gui/model/scene/short_names.hpp"
#include "gui/model/scene/tray.hpp"
#include "sim/base/say.hpp"
#include "sim/scenario/title.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {

NodeSet silent_nodes(const Recording& recording) {
  const Blueprint& blueprint = *recording.blueprint;
  if (!recording.is_over || recording.is_cut_short) return {};
  std::vector<bool> takes_part(blueprint.scenario.groups.size());
  for (const Flight& flight : recording.flights)
    for (const NodeId node : {flight.from, flight.to})
      if (node.index() < blueprint.group_of.size())
        takes_part[blueprint.group_of[node.index()].index()] = true;
  NodeSet idle;
  for (std::uint32_t n = 0; n < blueprint.scenario.node_count(); ++n)
    if (!takes_part[blueprint.group_of[n].index()]) idle.push_back(NodeId{n});
  return idle;
}

NodeSet idle_nodes(const Recording& recording) {
  return recording.flights.empty() ? NodeSet{} : silent_nodes(recording);
}

namespace scenes {
namespace {

constexpr std::uint32_t kMostSingleClients = 4;
constexpr std::size_t kCurvePoints = 48;

/// Whether all faults treat the nodes of a group alike.
bool share_their_fate(const Group& group, const Cast& cast) {
  const auto is_own = [&](const Band& band) { return band.node.value - group.first.value < group.count; };
  if (std::ranges::any_of(cast.bands, is_own)) return false;
  for (const auto& moment : cast.samples)
    for (std::uint32_t other = 0; !moment->reaches.empty() && other < moment->nodes.size(); ++other)
      for (std::uint32_t i = 1; i < group.count; ++i)
        if (moment->can_reach(group.first, NodeId{other}) !=
            moment->can_reach(NodeId{group.first.value + i}, NodeId{other}))
          return false;
  return true;
}

/// A client may run the protocol of a store, as its library. Other nodes then are the store.
NodeRole role_in(const Scenario& scenario, const Group& group) {
  const auto has_client = [](const Group& one) {
    return std::ranges::any_of(one.stack, [](const StackEntry& layer) {
      return layer.protocol->appearance.role == NodeRole::client;
    });
  };
  const auto is_plain_store = [&](const Group& one) {
    return role_of(one) == NodeRole::store && !has_client(one);
  };
  const NodeRole role = role_of(group);
  return role == NodeRole::store && has_client(group) && std::ranges::any_of(scenario.groups, is_plain_store)
             ? NodeRole::client
             : role;
}

/// The bytes of the words with which all names of a group begin, if the names are too long for a card.
std::size_t common_start(const Group& group, const Blueprint& blueprint) {
  constexpr std::size_t kLongestName = 18;
  std::string common = blueprint.node_name(group.first);
  if (group.count < 2 || common.size() <= kLongestName) return 0;
  common.pop_back();
  for (const NodeId node : nodes_of({group.nodes()}))
    while (!blueprint.node_name(node).starts_with(common)) common.pop_back();
  return common.find_last_of("-_") + 1;
}

/// A pod may live between two samples, but it then has a mark.
bool stays_vacant(NodeId node, const Recording& recording) {
  return recording.is_over && node != NodeId{0} &&
         std::ranges::all_of(recording.samples,
                             [&](const auto& moment) { return moment->is_vacant(node); }) &&
         std::ranges::none_of(recording.entries, [&](const Entry& entry) {
           return entry.record.kind == RecordKind::mark && entry.record.node == node;
         });
}

bool has_machine_cards(const Cast& cast) {
  std::map<std::string, std::set<NodeRole>> roles;
  for (const Card& card : cast.cards)
    if (!card.host.empty()) roles[card.host].insert(card.role);
  return !cast.has_peers() && std::ranges::count_if(roles, [](const auto& host) {
                                return host.second.size() > 1 && host.second.contains(NodeRole::registry);
                              }) > 1;
}

void add_cards(const Recording& recording, Cast& cast) {
  const Blueprint& blueprint = *cast.blueprint;
  const bool has_links = topology_of(blueprint) != nullptr;
  const NodeSet idle = has_links ? NodeSet{} : idle_nodes(recording);
  cast.card_of.assign(blueprint.scenario.node_count(), kNone);
  for (const Group& group : blueprint.scenario.groups) {
    const NodeRole role = role_in(blueprint.scenario, group);
    // An idle node usually serves another variant or strategy. Otherwise it may be a mistake, which must
    // show.
    const bool may_be_spare =
        role == NodeRole::registry || (role != NodeRole::member && !blueprint.scenario.variants.empty());
    if (may_be_spare && contains(idle, group.first)) continue;
    const bool folds = role == NodeRole::client && group.count > kMostSingleClients && !has_links &&
                       group.hosts.size() < 2 && share_their_fate(group, cast);
    const std::size_t skipped = common_start(group, blueprint);
    for (std::uint32_t i = 0; i < group.count; ++i) {
      const NodeId node{group.first.value + i};
      if (!has_links && stays_vacant(node, recording)) continue;
      const std::string name = folds ? fmt::format("{} × {}", group.count, group.name)
                                     : (skipped == 0 ? "" : "…") + blueprint.node_name(node).substr(skipped);
      if (!folds || cast.cards.empty() || cast.cards.back().group != blueprint.group_of[node.index()])
        cast.cards.push_back({{},
                              blueprint.group_of[node.index()],
                              role,
                              cast.shown(both(name)),
                              group.zone,
                              group.hosts.empty() ? "" : group.hosts[i % group.hosts.size()]});
      cast.cards.back().nodes.push_back(node);
      cast.card_of[node.index()] = static_cast<std::uint32_t>(cast.cards.size() - 1);
    }
  }
}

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
                                std::ranges::count(scenario.shown_protocols, name) >
                            0);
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

std::uint16_t line_number(const Flight& flight, const Recording& recording, Cast& cast) {
  const bool is_declared =
      flight.message != nullptr && flight.message->look && !flight.message->look->line.empty();
  const UserText name =
      cast.shown(is_declared ? say(flight.message->look->line)
                             : UserText{recording.message_name(flight.name, Language::english),
                                        recording.message_name(flight.name, Language::spanish)});
  auto found = std::ranges::find_if(cast.line_names, [&](const UserText& other) { return other == name; });
  if (found == cast.line_names.end()) found = cast.line_names.insert(found, name);
  return static_cast<std::uint16_t>(found - cast.line_names.begin());
}

void add_calls(const Recording& recording, Cast& cast) {
  const std::size_t count = cast.cards.size();
  std::map<std::size_t, std::uint32_t> call_of;
  std::map<std::uint16_t, std::uint16_t> line_of;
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
    if (cast.use_of(flight) < MessageUse::shown) continue;
    const bool is_lost = flight.fate == Flight::Fate::dropped;
    cast.has_losses = cast.has_losses || is_lost;
    const auto [line, is_new] = line_of.try_emplace(flight.name);
    if (is_new) line->second = line_number(flight, recording, cast);
    Call& call = cast.calls[number];
    (call.caller == from ? call.forth : call.back)
        .push_back({flight.sent, std::min(flight.ended, flight.waits_from), line->second, is_lost});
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
    if ((caller.role == callee.role && rank_of(caller.role) != 1) ||
        std::ranges::count(callees[from], to) > 0)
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
    card.tier = card.role == NodeRole::store ? of_stores : tiers[card.group.index()];
}

double share_of_run(SimTime t, const Cast& cast) {
  return static_cast<double>((t - kStart).count()) /
         static_cast<double>((cast.blueprint->end() - kStart).count());
}

void add_sample(const Moment& moment, Cast& cast) {
  for (Card& card : cast.cards) {
    const NodeLook& look = moment.nodes[card.node().index()];
    cast.has_gaps = cast.has_gaps || !moment.exists(card.node());
    if (look.shows_view && !look.together.empty() && !cast.is_in_background[card.group.index()]) {
      card.has_view = true;
      cast.seen = set_union(cast.seen, set_union(look.together, look.failed));
    }
    for (const NodeTitle& title : look.titles)
      if (title.is_unique && std::ranges::none_of(cast.duties, [&](const Cast::Duty& duty) {
            return duty.is(title, *cast.blueprint);
          }))
        cast.duties.push_back(
            {title.word, cast.blueprint->wiring->layers[title.layer.index()].name, moment.time});
    card.has_log = card.has_log || (card.is_peer() && moment.logs.has(card.node()));
    if (moment.state_badges.empty()) continue;
    const StateBadge& badge = moment.state_badges[card.node().index()];
    const auto add_part = [&](const std::string& name) {
      const auto is_it = [&](const auto& part) { return part.first == name; };
      if (card.parts.size() < Badge::kMostParts && std::ranges::none_of(card.parts, is_it))
        card.parts.emplace_back(name, moment.time);
    };
    for (const BadgePart& part : badge.parts)
      if (card.nodes.size() == 1) add_part(part.name);
    if (card.is_peer() || card.role == NodeRole::client || (!badge.shape.has_bar && card.curve.empty()))
      continue;
    card.curve.push_back({share_of_run(moment.time, cast),
                          badge.bar() == nullptr ? 0 : static_cast<double>(badge.bar()->count)});
  }
}

void add_client_curves(const Recording& recording, Cast& cast) {
  struct Ended {
    double ok = 0, failed = 0, time = 0;
  };
  std::map<std::size_t, std::array<Ended, kCurvePoints + 1>> by_card;
  std::map<std::uint64_t, SimTime> open;
  for (const Entry& entry : recording.entries) {
    const Record& r = entry.record;
    const std::uint32_t card = r.kind == RecordKind::operation ? cast.card_of[r.node.index()] : kNone;
    if (card == kNone) continue;
    const auto outcome = static_cast<netsplit::Outcome>(r.index);
    if (outcome == netsplit::Outcome::fail || outcome == netsplit::Outcome::info)
      cast.failures.push_back(r.time);
    if (cast.cards[card].role != NodeRole::client) continue;
    if (outcome == netsplit::Outcome::invoke) {
      open.emplace(r.about, r.time);
    } else if (const auto began = open.extract(r.about)) {
      Ended& ended = by_card[card][static_cast<std::size_t>(share_of_run(r.time, cast) * kCurvePoints)];
      ++(outcome == netsplit::Outcome::ok ? ended.ok : ended.failed);
      if (outcome == netsplit::Outcome::ok)
        ended.time += static_cast<double>((r.time - began.mapped()).count());
    }
  }
  for (const auto& [card, periods] : by_card)
    for (std::size_t i = 0; i < kCurvePoints; ++i) {
      const Ended& ended = periods[i];
      const double x = static_cast<double>(i + 1) / kCurvePoints;
      if (ended.ok + ended.failed > 0)
        cast.cards[card].curve.push_back({x, ended.time / std::max(1.0, ended.ok)});
      cast.cards[card].failures.push_back({x, ended.failed / std::max(1.0, ended.ok + ended.failed)});
    }
}

void add_short_names(Cast& cast) {
  if (cast.cards.size() > Moment::kMostBelievers) return;
  NodeSet nodes = cast.seen;
  for (const Card& card : cast.cards)
    if (cast.seen.empty()) nodes.push_back(card.node());
  for (const Language language : {Language::english, Language::spanish}) {
    std::vector<std::string> names;
    for (const NodeId node : nodes)
      names.push_back(cast.shown(both(cast.blueprint->node_name(node))).in(language));
    names = short_names(std::move(names));
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      UserText& name = cast.short_names[nodes[i]];
      (language == Language::english ? name.en : name.es) = names[i];
    }
  }
}

/// One scale for each role.
void scale_curves(Cast& cast) {
  std::map<NodeRole, double> highest;
  for (const Card& card : cast.cards)
    for (const Point& p : card.curve) highest[card.role] = std::max({highest[card.role], p.y, 1.0});
  for (Card& card : cast.cards)
    for (Point& p : card.curve) p.y /= highest[card.role];
}

}  // namespace

NodeRole role_of(const Group& group) {
  NodeRole found = NodeRole::none;
  for (const StackEntry& layer : group.stack) {
    const NodeRole role = layer.protocol->appearance.role;
    if (role != NodeRole::none && (role != NodeRole::client || found == NodeRole::none)) found = role;
  }
  return found == NodeRole::none ? NodeRole::member : found;
}

UserText Cast::shown(const UserText& text) const {
  const DisplayWords& words = blueprint->scenario.words;
  if (!has_display_names || words.empty() || text.empty()) return text;
  return {with_display_words(text.in(Language::english), words, Language::english),
          with_display_words(text.in(Language::spanish), words, Language::spanish)};
}

Cast cast_of(const Recording& recording, bool has_display_names) {
  Cast cast{recording.blueprint, recording.samples, recording.bands, has_display_names};
  cast.quoting = cast.blueprint->scenario.node_count() <= Moment::kMostBelievers
                     ? with_quoted_names(*cast.blueprint)
                     : cast.blueprint;
  add_cards(recording, cast);
  cast.has_machines = has_machine_cards(cast);
  add_message_uses(recording, cast);
  add_calls(recording, cast);
  add_tiers(cast);
  for (const auto& moment : cast.samples) add_sample(*moment, cast);
  cast.has_tray = std::ranges::any_of(
      cast.samples, [&](const auto& moment) { return !tray_at(*moment, cast).residents.empty(); });
  add_client_curves(recording, cast);
  scale_curves(cast);
  add_short_names(cast);
  return cast;
}

bool Call::is_in_use(SimTime now, Duration window) const {
  const auto next = std::ranges::upper_bound(forth, now - window, {}, &Sending::sent);
  return next != forth.end() && next->sent <= now;
}

MessageUse Cast::use_of(const Flight& flight) const {
  if (std::max(flight.from.index(), flight.to.index()) >= card_of.size() || is_hidden[flight.name])
    return MessageUse::hidden;
  const std::uint32_t from = card_of[flight.from.index()], to = card_of[flight.to.index()];
  if (from == to || std::max(from, to) == kNone) return MessageUse::hidden;
  const MessageInfo* const message = flight.message;
  const MessageUse shown = has_plain_links ? MessageUse::shown : MessageUse::on_line;
  if (is_named[flight.name] || message == nullptr) return shown;
  if (!hides_routine) return message->answers.empty() ? shown : MessageUse::routine;
  const bool is_routine = is_in_background[cards[from].group.index()] ||
                          (cards[from].role != NodeRole::client && is_of_other_layer[flight.name]) ||
                          (message->look ? message->look->is_routine : !message->answers.empty());
  return is_routine ? MessageUse::routine : shown;
}

std::size_t Cast::members_for(const NodeLook& look, const Moment& moment) const {
  const auto counts = [&](NodeId node) { return moment.exists(node) || contains(look.together, node); };
  return std::max(look.together.size(),
                  has_gaps ? static_cast<std::size_t>(std::ranges::count_if(seen, counts)) : seen.size());
}

bool Cast::has_peers() const { return std::ranges::count_if(cards, &Card::is_peer) >= 2; }

Division division_at(const Moment& moment, const Cast& cast) {
  constexpr std::size_t kMostSides = 24;
  const CutPicture cuts = cuts_of(moment);
  if (!cuts.is_divided() || topology_of(*cast.blueprint) != nullptr) return {};
  const bool has_peers = cast.has_peers() || cast.has_machines;
  std::map<std::uint32_t, std::uint32_t> numbers;
  Division division;
  for (const Card& card : cast.cards) {
    const std::uint32_t side = cuts.side[card.node().index()];
    // A flow has no place for a node between the sides. Its cut lines get crosses instead.
    if (side == CutPicture::kNoSide && !has_peers) return {};
    division.push_back(
        side == CutPicture::kNoSide
            ? kNone
            : numbers.try_emplace(side, static_cast<std::uint32_t>(numbers.size())).first->second);
  }
  // A split between the tiers of a flow gets crosses too.
  std::map<std::size_t, std::uint32_t> side_of_tier;
  bool has_bands = has_peers;
  for (std::size_t c = 0; c < division.size(); ++c)
    has_bands =
        has_bands || side_of_tier.try_emplace(cast.cards[c].tier, division[c]).first->second != division[c];
  return numbers.size() > 1 && numbers.size() <= kMostSides && has_bands ? division : Division{};
}

}  // namespace scenes
}  // namespace netsplit::gui
