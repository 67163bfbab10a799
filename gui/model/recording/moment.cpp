#include "gui/model/recording/moment.hpp"

#include <algorithm>
#include <map>

#include "gui/model/recording/group_look.hpp"
#include "gui/model/recording/placements.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shown_name.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kLeaderTitle{"leader", "líder"};
constexpr Text kHeldTwice{"on two nodes", "en dos nodos"};

/// Where the stacks of a group say what their nodes believe; kNoLayer where they do not.
struct Sources {
  FieldRef together, failed, watched, leader, connected, disconnected, doubted;
  /// Flags, top of the stack first.
  std::vector<FieldRef> flags;
  /// The topmost flag of which a protocol says that two at once are wrong.
  FieldRef authority;
  /// How many of them belong to the topmost protocol that has one.
  std::size_t telling = 0;
  /// In the layers that the scene shows: all flags like `authority`, and the declared state.
  std::vector<FieldRef> titles;
  FieldRef state;
  bool shows_view = true, shows_leader = true;
};

class Looker {
 public:
  Looker(const Simulation& simulation, NodeId selected)
      : simulation_(simulation), blueprint_(simulation.blueprint()), selected_(selected) {
    for (const GroupWiring& group : blueprint_.wiring->groups) sources_.push_back(find_sources(group));
  }

  Moment look() {
    moment_.blueprint = simulation_.shared_blueprint();
    moment_.time = simulation_.now();
    moment_.counters = simulation_.counters();
    moment_.event = moment_.counters.events;
    moment_.fingerprint = simulation_.fingerprint();
    moment_.is_over = simulation_.state() != Simulation::State::running;
    for (const Receipt& receipt : simulation_.receipts())
      moment_.acting.push_back(receipt.begun != 0 && receipt.last_end == kForever);
    for (std::size_t c = 0; c < kMessageCounters; ++c) moment_.totals.push_back(simulation_.counter(c));
    for (std::uint32_t n = 0; n < blueprint_.scenario.node_count(); ++n)
      moment_.nodes.push_back(node(NodeId{n}));
    for (const Sources& s : sources_) {
      moment_.has_beliefs = moment_.has_beliefs || s.together.layer != kNoLayer || s.failed.layer != kNoLayer;
      moment_.has_authorities = moment_.has_authorities || s.authority.layer != kNoLayer;
    }
    moment_.state_badges = state_badges(simulation_);
    moment_.logs = log_table(simulation_);
    number_views();
    fill_by_flag();
    links();
    connections();
    moment_.longest_wait = longest(NetworkMeasure::wait);
    moment_.head_of_line = longest(NetworkMeasure::head_of_line);
    moment_.held = simulation_.transport().held_messages();
    moment_.queues = simulation_.network().queues(simulation_.now());
    if (moment_.queues.size() > Moment::kMostLinks) moment_.queues.resize(Moment::kMostLinks);
    placements();
    show_items_held_twice();
    if (selected_ != kNobody && selected_.index() < moment_.nodes.size())
      moment_.selected = inspect(simulation_, selected_);
    return std::move(moment_);
  }

 private:
  Sources find_sources(const GroupWiring& group) const {
    Sources found;
    for (std::uint16_t h = group.height; h-- > 0;) {
      const LayerId layer{static_cast<std::uint16_t>(group.bottom.value + h)};
      const bool is_shown = is_subject(layer, blueprint_);
      const auto& observations = blueprint_.protocols[layer.index()]->observations;
      for (std::size_t i = 0; i < observations.size(); ++i) {
        const FieldRef field{layer, static_cast<std::uint16_t>(i)};
        const auto take = [&](FieldRef& into) {
          if (into.layer == kNoLayer) into = field;
        };
        switch (observations[i].belief) {
          case Belief::together: take(found.together); break;
          case Belief::failed: take(found.failed); break;
          case Belief::watched: take(found.watched); break;
          case Belief::leader: take(found.leader); break;
          case Belief::connected: take(found.connected); break;
          case Belief::disconnected: take(found.disconnected); break;
          case Belief::doubted: take(found.doubted); break;
          case Belief::none: break;
        }
        if (is_shown && observations[i].name == blueprint_.protocols[layer.index()]->appearance.state)
          take(found.state);
        if (observations[i].type != ValueType::flag) continue;
        found.flags.push_back(field);
        if (!is_for_one(*blueprint_.protocols[layer.index()], observations[i].name)) continue;
        take(found.authority);
        if (is_shown) found.titles.push_back(field);
      }
      if (found.telling == 0) found.telling = found.flags.size();
    }
    const LayerId of_view = found.together.layer != kNoLayer ? found.together.layer : found.failed.layer;
    found.shows_view = of_view != kNoLayer && is_subject(of_view, blueprint_);
    found.shows_leader = found.leader.layer != kNoLayer && is_subject(found.leader.layer, blueprint_) &&
                         std::ranges::count(found.titles, found.leader.layer, &FieldRef::layer) == 0;
    return found;
  }

  /// Whether the protocol declares it as bad that two nodes have this flag.
  bool is_for_one(const ProtocolInfo& protocol, const std::string& flag) const {
    const Expectations& plan = simulation_.judge().plan();
    for (std::size_t w = 0; w < plan.property_of_watch.size(); ++w) {
      const PropertyInfo& property = plan.vocabulary->properties()[plan.property_of_watch[w]];
      const auto* const two = std::get_if<facts::Quantified>(&plan.watches[w].claim.fact);
      if (property.home != &protocol || property.better != Better::less || two == nullptr) continue;
      const auto* const asked = std::get_if<facts::IsTrue>(&inner(*two).fact);
      if (two->count == facts::Quantified::Count::at_least && two->number == 2 && asked != nullptr &&
          asked->flag.text == flag)
        return true;
    }
    return false;
  }

  void connections() {
    if (moment_.nodes.size() > kMostConnectedNodes) return;
    for (std::uint32_t n = 0; n < moment_.nodes.size(); ++n) {
      const Sources& from = sources_[blueprint_.group_of[n].index()];
      moment_.has_connections = moment_.has_connections || from.connected.layer != kNoLayer;
      for (const bool is_open : {true, false}) {
        const FieldRef field = is_open ? from.connected : from.disconnected;
        if (field.layer == kNoLayer || !moment_.nodes[n].runs()) continue;
        const Value peers = simulation_.read(NodeId{n}, field);
        for (const NodeId peer : peers.nodes) moment_.connections.push_back({NodeId{n}, peer, is_open});
      }
    }
  }

  void placements() {
    for (std::uint16_t l = 0; l < blueprint_.protocols.size(); ++l)
      for (const ViewInfo& view : blueprint_.protocols[l]->views)
        if (view.kind == ViewKind::placement) placements(LayerId{l}, view);
  }

  void placements(LayerId layer, const ViewInfo& view) {
    const LayerWiring& wiring = blueprint_.wiring->layers[layer.index()];
    const std::uint32_t count = blueprint_.scenario.groups[wiring.group.index()].count;
    for (std::uint32_t n = 0; n < count; ++n) {
      if (moment_.placements.size() == Moment::kMostPlacements) return;
      const NodeId node{wiring.first.value + n};
      const void* object = simulation_.object(node, layer);
      if (object == nullptr) continue;
      moment_.placements.push_back({layer, &view, node, ViewRows(view.columns, Moment::kMostPlaced)});
      view.read(object, moment_.placements.back().rows);
    }
  }

  void show_items_held_twice() {
    if (moment_.state_badges.empty() || moment_.placements.empty()) return;
    const std::vector<std::vector<PlacedItem>> placed = placed_items(moment_);
    for (std::size_t n = 0; n < placed.size(); ++n) {
      StateBadge& badge = moment_.state_badges[n];
      const auto twice = std::ranges::count(placed[n], true, &PlacedItem::is_twice);
      if (twice == 0 || badge.lines.empty() || !badge.residents_noun.empty()) continue;
      badge.lines.push_back({BadgeLine::Kind::harm, say(kHeldTwice), both(count_text(twice))});
    }
  }

  std::optional<Duration> longest(NetworkMeasure measure) const {
    const auto& values = simulation_.judge().measured().measure(static_cast<std::size_t>(measure));
    const auto most = values.statistic(Statistic::max);
    return most ? std::optional(Duration{*most}) : std::nullopt;
  }

  bool runs(NodeId node, FieldRef field) const {
    return field.layer != kNoLayer && simulation_.object(node, field.layer) != nullptr;
  }

  /// A paused node keeps its flags. Those of a layer that does not run read as off.
  bool is_on(NodeId node, FieldRef flag) const {
    return flag.layer != kNoLayer && simulation_.read(node, flag).is_true();
  }

  NodeLook node(NodeId id) const {
    const NodeTable& table = simulation_.nodes();
    NodeLook look;
    look.status = table.status(id);
    look.is_paused = table.is_up(id) && table.is_paused(id);
    look.incarnation = table.incarnation(id);
    look.parked = simulation_.parked(id);
    if (!table.is_up(id)) return look;
    const Sources& from = sources_[blueprint_.group_of[id.index()].index()];
    for (std::size_t i = 0; i < from.flags.size(); ++i) {
      const FieldRef field = from.flags[i];
      if (!is_on(id, field)) continue;
      const ObservationInfo& flag = blueprint_.protocols[field.layer.index()]->observations[field.index];
      look.flags.push_back(pictured_name(flag.name, flag.spanish));
      if (look.badge.empty() && i < from.telling) look.badge = look.flags.back();
    }
    if (blueprint_.scenario.node_count() <= Moment::kMostBelievers || id == selected_)
      believe(id, from, look);
    if (blueprint_.scenario.node_count() <= Moment::kMostBelievers) add_appearance(id, from, look);
    return look;
  }

  void add_appearance(NodeId id, const Sources& from, NodeLook& look) const {
    const GroupWiring& group = blueprint_.wiring->groups[blueprint_.group_of[id.index()].index()];
    look.is_stopped =
        simulation_.nodes().stopped_from(id) == 1 && blueprint_.protocols[group.bottom.index()]->supervises;
    look.shows_flag = !from.flags.empty() && is_subject(from.flags.front().layer, blueprint_);
    look.shows_view = from.shows_view;
    const bool is_in_front = !is_background(blueprint_.group_of[id.index()], blueprint_);
    if (from.shows_leader && look.leader == id) {
      // The leader of a group's own view leads only that view.
      const Appearance& own = blueprint_.protocols[from.leader.layer.index()]->appearance;
      const bool is_unique =
          !own.title.empty() || (own.role == NodeRole::none && from.together.layer != from.leader.layer);
      look.titles.push_back({say(kLeaderTitle), is_unique && is_in_front, from.leader.layer});
    }
    for (const FieldRef field : from.titles) {
      const Text& title = blueprint_.protocols[field.layer.index()]->appearance.title;
      if (is_on(id, field))
        look.titles.push_back(
            {title.empty() ? pictured_name(info(field).name, info(field).spanish) : say(title), is_in_front,
             field.layer});
    }
    if (!runs(id, from.state)) return;
    const Value state = simulation_.read(id, from.state);
    look.state = {words_of(state, blueprint_, Language::english),
                  words_of(state, blueprint_, Language::spanish)};
    // A group's own word for a node outside of it may not tell whether it has left or has yet to join.
    if (from.shows_view && from.together.layer == from.state.layer && look.together.empty())
      look.state = say(Text{"no member", "no es miembro"});
  }

  void believe(NodeId id, const Sources& from, NodeLook& look) const {
    if (runs(id, from.failed)) look.failed = simulation_.read(id, from.failed).nodes;
    if (runs(id, from.doubted)) look.doubted = simulation_.read(id, from.doubted).nodes;
    if (runs(id, from.leader)) {
      const NodeSet leader = simulation_.read(id, from.leader).nodes;
      if (!leader.empty()) look.leader = leader.front();
    }
    if (runs(id, from.together)) {
      look.together = simulation_.read(id, from.together).nodes;
    } else if (runs(id, from.failed)) {
      // Without a list of members the group is everybody who is like it or watched, and not suspected.
      look.together = nodes_of({blueprint_.scenario.groups[blueprint_.group_of[id.index()].index()].nodes()});
      if (runs(id, from.watched)) {
        look.watched = simulation_.read(id, from.watched).nodes;
        look.together = set_union(look.together, *look.watched);
      }
    }
    if (!look.together.empty()) look.together = set_union(set_difference(look.together, look.failed), {id});
  }

  /// By the group alone, so that it looks the same at any moment; groups that would look alike get others.
  void number_views() {
    std::map<NodeSet, std::uint32_t> numbers;
    for (const NodeLook& look : moment_.nodes)
      if (!look.together.empty()) numbers[look.together] = 0;
    if (numbers.empty()) return;
    const NodeSet believers = believers_of(blueprint_);
    std::vector<bool> taken(kGroupLooks);
    for (auto& [group, number] : numbers) {
      const std::uint32_t look = look_of_group(group, believers);
      std::uint32_t tries = 0;
      while (tries < kGroupLooks && taken[(look + tries) % kGroupLooks]) ++tries;
      // With more groups than looks a number tells that there are.
      number = tries < kGroupLooks ? (look + tries) % kGroupLooks : look + tries;
      taken[number % kGroupLooks] = true;
    }
    for (NodeLook& look : moment_.nodes)
      if (!look.together.empty()) look.view = numbers.at(look.together);
  }

  const ObservationInfo& info(FieldRef field) const {
    return blueprint_.protocols[field.layer.index()]->observations[field.index];
  }

  /// By the topmost flag of the largest group that has one, and of all others that begin with the same.
  void fill_by_flag() {
    if (moment_.has_beliefs) return;
    const auto& groups = blueprint_.scenario.groups;
    std::size_t largest = sources_.size();
    for (std::size_t g = 0; g < sources_.size(); ++g)
      if (!sources_[g].flags.empty() && groups[g].count > 1 &&
          (largest == sources_.size() || groups[g].count > groups[largest].count))
        largest = g;
    if (largest == sources_.size()) return;
    const ObservationInfo& flag = info(sources_[largest].flags.front());
    moment_.filled_by = say(flag.help);
    const UserText word = pictured_name(flag.name, flag.spanish);
    for (std::uint32_t n = 0; n < moment_.nodes.size(); ++n) {
      const NodeId id{n};
      const Sources& from = sources_[blueprint_.group_of[n].index()];
      if (moment_.nodes[n].status != NodeStatus::up || from.flags.empty()) continue;
      const FieldRef field = from.flags.front();
      if (info(field).name != flag.name || !is_on(id, field)) continue;
      moment_.nodes[n].view = 0;
      // A word at each of them would say less than the colour's meaning does. Who is the only one is called
      // so.
      if (!moment_.has_authorities && moment_.nodes[n].badge.en == word.en) moment_.nodes[n].badge = {};
    }
  }

  void links() {
    const auto& conditions = simulation_.network().conditions();
    const bool any_cut = std::any_of(conditions.begin(), conditions.end(),
                                     [](const Condition& c) { return c.kind == Condition::Kind::cut; });
    const std::size_t n = moment_.nodes.size();
    if (any_cut && n <= Moment::kMostBelievers) {
      moment_.reaches.resize(n * n, true);
      for (std::uint32_t a = 0; a < n; ++a)
        for (std::uint32_t b = 0; b < n; ++b)
          moment_.reaches[a * n + b] = a == b || simulation_.network().reaches(NodeId{a}, NodeId{b});
      if (blueprint_.routes.topology() != nullptr) {
        moment_.arrives.resize(n * n, true);
        for (std::uint32_t a = 0; a < n; ++a)
          for (std::uint32_t b = 0; b < n; ++b)
            moment_.arrives[a * n + b] = simulation_.reaches(NodeId{a}, NodeId{b});
      }
    }
    for (const Condition& condition : conditions)
      for (const PairRule& rule : condition.pairs) {
        add_pairs(rule.from, rule.to, condition);
        if (rule.both_ways) add_pairs(rule.to, rule.from, condition);
      }
  }

  void add_pairs(const NodeSet& from, const NodeSet& to, const Condition& condition) {
    const auto kind = condition.kind == Condition::Kind::cut    ? LinkLook::Kind::cut
                      : condition.kind == Condition::Kind::hold ? LinkLook::Kind::held
                                                                : LinkLook::Kind::degraded;
    for (const NodeId a : from)
      for (const NodeId b : to)
        if (a != b && moment_.links.size() < Moment::kMostLinks)
          moment_.links.push_back({a, b, kind, condition.fault});
  }

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  NodeId selected_;
  std::vector<Sources> sources_;
  Moment moment_;
};

}  // namespace

UserText held_counter(const Moment& moment) {
  constexpr Text kCounter{"{0} {0:message|messages} held", "{0} {0:mensaje retenido|mensajes retenidos}"};
  return moment.held == 0 ? UserText{} : say(kCounter, moment.held);
}

Moment look(const Simulation& simulation, NodeId selected) { return Looker(simulation, selected).look(); }

}  // namespace netsplit::gui
