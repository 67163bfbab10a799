#include "gui/model/badges/state_badge.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "gui/model/badges/badge_parts.hpp"
#include "gui/model/badges/counted_parts.hpp"
#include "gui/model/badges/slots.hpp"
#include "gui/model/badges/state_badge_facts.hpp"
#include "sim/base/say.hpp"
#include "sim/node/badge.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kBadgeMoreRows{"and {} more", "y {} más"};
constexpr Text kBadgePercent{"{} %", "{} %"};

constexpr std::size_t kMostTimedNodes = 48;

bool has_body(const Badge& badge) {
  return !badge.values().empty() || badge.bar() || !badge.rows().empty() ||
         !badge.entries_heading().empty() || badge.digest() || badge.queue() || badge.writes() ||
         badge.tally() || badge.vector() || badge.clock() || !badge.slots().empty() ||
         !badge.residents_noun().empty() || !badge.parts().empty();
}

Badge read_badge(const Simulation& simulation, NodeId node, LayerId layer) {
  const Blueprint& blueprint = simulation.blueprint();
  const LayerWiring& wiring = blueprint.wiring->layers[layer.index()];
  const Population& population = simulation.stacks().population(layer);
  const std::uint32_t local = node.value - wiring.first.value;
  BadgeNode facts{node, simulation.nodes().local(node, simulation.now()), population.config(local)};
  facts.wall = simulation.nodes().wall(node, simulation.now());
  // This takes a pass over the timers of all nodes, and tiles show no timers.
  if (blueprint.scenario.node_count() <= kMostTimedNodes)
    simulation.timers().for_each(
        *blueprint.wiring, blueprint.wiring->groups[wiring.group.index()], node,
        [&](LayerId owner, std::uint8_t timer, const ArmedTimer& armed, std::uint32_t) {
          if (owner == layer) facts.timers.emplace_back(timer, armed.deadline);
        });
  Badge badge(std::move(facts));
  blueprint.protocols[layer.index()]->badge(population.observed(local), badge);
  return badge;
}

bool is_vacant(NodeId node, const std::vector<LayerBadge>& layers, const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  return simulation.nodes().stopped_from(node) == 1 && layers.size() == 1 &&
         !has_body(layers.front().badge) &&
         blueprint.scenario.groups[blueprint.group_of[node.index()].index()]
             .stack.front()
             .protocol->supervises;
}

void append_badge(StateBadge& badge, const StateBadge& part) {
  badge.lines.append_range(part.lines);
  badge.parts.append_range(part.parts);
  badge.ties.append_range(part.ties);
  const BadgeShape &a = badge.shape, &b = part.shape;
  badge.shape = {a.lines + b.lines, a.is_table || b.is_table, a.has_bar || b.has_bar,
                 a.has_scene_line || b.has_scene_line};
  if (part.digest) badge.digest = part.digest;
  badge.is_stock = badge.is_stock || part.is_stock;
}

BadgeLine::Kind line_kind(Badge::Labelled::Kind kind) {
  switch (kind) {
    case Badge::Labelled::Kind::state: return BadgeLine::Kind::value;
    case Badge::Labelled::Kind::harm: return BadgeLine::Kind::harm;
    case Badge::Labelled::Kind::count:
    case Badge::Labelled::Kind::stored: break;
  }
  return BadgeLine::Kind::count;
}

/// Turns the badges of all nodes into lines. Gaps and the scale of bars depend on the other nodes.
class BadgeWriter {
 public:
  BadgeWriter(const std::vector<std::vector<LayerBadge>>& badges, const Blueprint& blueprint)
      : blueprint_(blueprint) {
    for (const std::vector<LayerBadge>& of_node : badges)
      for (const LayerBadge& layer : of_node)
        if (layer.is_shown) take_scales(layer.badge);
    for (auto& [name, orders] : orders_) {
      std::ranges::sort(orders);
      orders.erase(std::unique(orders.begin(), orders.end()), orders.end());
      if (orders.size() > Badge::kMostEntries)
        orders.erase(orders.begin(), orders.end() - Badge::kMostEntries);
    }
  }

  StateBadge write(const Badge& badge) const {
    StateBadge made{
        .lines = {}, .shape = {}, .digest = badge.digest(), .parts = badge.parts(), .ties = badge.ties()};
    const bool has_headings = !badge.entries_heading().empty() || !badge.values_heading().empty();
    if (badge.bar()) add_bar(*badge.bar(), made);
    else if (!badge.rows().empty() || has_headings || (badge.values().empty() && badge.digest()))
      add_table(badge, has_headings, made);
    for (const Badge::Labelled& value : badge.values()) {
      using Kind = Badge::Labelled::Kind;
      ++made.shape.lines;
      if (value.kind == Kind::harm && value.value.number == 0) continue;
      made.lines.push_back({line_kind(value.kind), say(value.label),
                            value.word.empty() ? words(value.value) : say(value.word)});
      made.lines.back().is_stored = value.kind == Kind::stored;
      made.lines.back().is_number = value.kind != Kind::state && value.value.type == ValueType::number &&
                                    value.value.unit == Unit::none;
      if (made.lines.back().is_number)
        made.lines.back().count = static_cast<std::uint64_t>(value.value.number);
    }
    made.shape.has_scene_line = made.digest || (made.is_stock && badge.residents_noun().empty());
    return made;
  }

 private:
  void take_scales(const Badge& badge) {
    if (const auto& bar = badge.bar(); bar && bar->capacity == 0)
      unlimited_places_ = std::max(unlimited_places_, std::bit_ceil(bar->count));
    for (const BadgeRow& row : badge.rows())
      for (const BadgeEntry& entry : row.entries) {
        if (!row.received_up_to) continue;
        orders_[words(row.name).en].push_back(entry.order);
        if (entry.text.size() > widest_.size()) widest_ = entry.text;
      }
  }

  UserText words(const Value& value) const { return badge_words(value, blueprint_); }

  void add_bar(const Badge::Bar& bar, StateBadge& made) const {
    made.shape = {.lines = 2, .has_bar = true};
    const UserText number = words(Value::count(static_cast<std::int64_t>(bar.count)));
    const UserText count = bar.is_percent ? say(kBadgePercent, number) : number;
    const UserText taken = bar.capacity == 0 || bar.is_percent ? count : say(kOfPlaces, count, bar.capacity);
    made.is_stock = bar.is_stock;
    made.lines.push_back({BadgeLine::Kind::count, say(bar.label), taken});
    made.lines.push_back({.kind = BadgeLine::Kind::bar,
                          .label = say(bar.label),
                          .value = count,
                          .count = bar.count,
                          .places = bar.capacity == 0 ? unlimited_places_ : bar.capacity,
                          .is_full = bar.capacity != 0 && bar.count >= bar.capacity});
  }

  void add_table(const Badge& badge, bool has_headings, StateBadge& made) const {
    made.shape = {.lines = Badge::kMostRows,
                  .is_table = badge.digest() || std::ranges::any_of(badge.rows(), [](const BadgeRow& row) {
                                return !row.entries.empty() && row.name != Value::text("");
                              })};
    if (has_headings) {
      ++made.shape.lines;
      made.lines.push_back(
          {BadgeLine::Kind::heading, say(badge.entries_heading()), say(badge.values_heading())});
    }
    for (const BadgeRow& row : badge.rows()) made.lines.push_back(line_of(row));
    if (badge.rows_left_out() == 0) return;
    made.lines.push_back({BadgeLine::Kind::heading, say(kBadgeMoreRows, badge.rows_left_out())});
  }

  static BadgeItem item_of(const BadgeEntry& entry, std::optional<std::int64_t> colour) {
    using Look = BadgeItem::Look;
    return {.text = entry.text.empty() ? " " : entry.text,
            .version = entry.order,
            .shown = both(entry.text),
            .look = !entry.is_settled ? Look::unsettled
                    : colour          ? Look::settled
                                      : Look::plain,
            .colour = colour.value_or(0)};
  }

  BadgeLine line_of(const BadgeRow& row) const {
    BadgeLine line{.kind = row.received_up_to                 ? BadgeLine::Kind::log
                           : row.entries.empty() && row.value ? BadgeLine::Kind::value
                                                              : BadgeLine::Kind::set,
                   .label = row.name == Value::text("") ? UserText{} : words(row.name),
                   .value = row.value ? words(*row.value) : UserText{},
                   .earlier = row.earlier};
    if (!row.received_up_to) {
      for (const BadgeEntry& entry : row.entries) line.entries.push_back(item_of(entry, entry.colour));
      return line;
    }
    line.earlier += row.entries.size();
    line.widest = widest_;
    line.keeps_colours = row.name.nodes.empty();
    const auto latest = orders_.find(line.label.en);
    if (latest == orders_.end()) return line;
    // An entry that the node has received and no longer has was purged. It is no gap.
    for (const std::int64_t order : latest->second) {
      const auto own = std::ranges::find(row.entries, order, &BadgeEntry::order);
      if (own != row.entries.end()) {
        line.entries.push_back(item_of(
            *own, own->colour.value_or(row.name.nodes.empty() ? 0 : row.name.nodes.front().value + 1)));
        --line.earlier;
      } else if (order > *row.received_up_to) {
        line.entries.push_back({.look = BadgeItem::Look::missing});
      }
    }
    return line;
  }

  const Blueprint& blueprint_;
  std::uint64_t unlimited_places_ = kLeastPlaces;
  std::string widest_;
  /// By the name of a log's row: the last entries that any node has, ascending.
  std::map<std::string, std::vector<std::int64_t>> orders_;
};

}  // namespace

std::uint64_t ItemsLook::received() const {
  std::uint64_t sum = 0;
  for (const auto& [owner, count] : arrived) sum += count;
  return sum;
}

const BadgeLine* StateBadge::bar() const {
  const auto found = std::ranges::find_if(lines, &BadgeLine::is_bar);
  return found == lines.end() ? nullptr : &*found;
}

std::vector<BadgeLine> main_lines(const std::vector<BadgeLine>& lines, std::size_t count) {
  using Kind = BadgeLine::Kind;
  std::vector<BadgeLine> values = with_slots_as_values(lines);
  std::erase_if(values, [](const BadgeLine& line) {
    const bool is_chip = line.kind == Kind::set && line.label.empty() && line.look == BadgeItem::Look::plain;
    return !is_chip && line.kind != Kind::value && line.kind != Kind::count && line.kind != Kind::harm;
  });
  // The first value labels a bar. Without a bar, a single line goes to a harm.
  const auto harm = std::ranges::find(values, Kind::harm, &BadgeLine::kind);
  if (count == 1 && harm != values.end() && !std::ranges::any_of(lines, &BadgeLine::is_bar)) return {*harm};
  for (std::size_t i = values.size(); values.size() > count && i-- > 1;)
    if (values[i].kind != Kind::harm) values.erase(values.begin() + static_cast<std::ptrdiff_t>(i));
  if (values.size() > count) values.resize(count);
  return values;
}

bool has_badges(const Blueprint& blueprint) {
  return blueprint.scenario.node_count() <= kMostBadgeNodes &&
         std::ranges::any_of(blueprint.protocols,
                             [](const auto& protocol) { return protocol->badge != nullptr; });
}

bool is_background(GroupId group, const Blueprint& blueprint) {
  bool supports = false;
  for (const StackEntry& entry : blueprint.scenario.groups[group.index()].stack) {
    if (std::ranges::contains(blueprint.scenario.shown_protocols, entry.protocol->name)) return false;
    supports = supports || entry.protocol->is_supporting;
  }
  return supports;
}

std::vector<LayerBadge> read_badges(const Simulation& simulation, NodeId node) {
  const Blueprint& blueprint = simulation.blueprint();
  std::vector<LayerBadge> layers;
  if (simulation.nodes().status(node) == NodeStatus::absent) return layers;
  const GroupId id = blueprint.group_of[node.index()];
  const GroupWiring& group = blueprint.wiring->groups[id.index()];
  const bool is_member = std::ranges::any_of(
      blueprint.scenario.groups[id.index()].stack,
      [](const StackEntry& entry) { return entry.protocol->appearance.role == NodeRole::member; });
  bool is_hidden = false;
  for (auto h = std::min<std::size_t>(group.height, simulation.nodes().stopped_from(node)); h-- > 0;) {
    const LayerId layer{static_cast<std::uint16_t>(group.bottom.value + h)};
    const ProtocolInfo& protocol = *blueprint.protocols[layer.index()];
    const bool is_named = std::ranges::contains(blueprint.scenario.shown_protocols, protocol.name);
    if (is_member && !is_named && protocol.appearance.role == NodeRole::client) continue;
    const bool is_shown = is_subject(layer, blueprint) && (!is_hidden || protocol.supervises);
    if (protocol.badge != nullptr)
      layers.insert(layers.begin(), {read_badge(simulation, node, layer), is_shown});
    if (!is_shown || is_named) continue;
    const bool has_content =
        protocol.badge != nullptr && (has_body(layers.front().badge) || protocol.is_supporting);
    is_hidden = (has_content && !protocol.uses.empty()) ||
                std::ranges::contains(protocol.views, ViewKind::placement, &ViewInfo::kind);
  }
  return layers;
}

std::vector<StateBadge> state_badges(const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  if (!has_badges(blueprint)) return {};
  const std::uint32_t count = blueprint.scenario.node_count();
  std::vector<std::vector<LayerBadge>> read(count);
  for (std::uint32_t n = 0; n < count; ++n) read[n] = read_badges(simulation, NodeId{n});
  const BadgeWriter writer(read, blueprint);
  const std::vector<std::vector<BadgeLine>> facts = node_facts(simulation);
  std::vector<StateBadge> badges(count);
  for (std::uint32_t n = 0; n < count; ++n) {
    StateBadge& badge = badges[n];
    badge.is_vacant = is_vacant(NodeId{n}, read[n], simulation);
    const auto first = std::ranges::find_if(read[n], &LayerBadge::is_shown);
    if (first == read[n].end()) continue;
    // A table begins with its headings.
    if (first->badge.entries_heading().empty()) append_badge(badge, {facts[n], {.lines = facts[n].size()}});
    for (const LayerBadge& layer : read[n])
      if (layer.is_shown) append_badge(badge, writer.write(layer.badge));
    if (const auto cores = cores_line(simulation, NodeId{n})) append_badge(badge, {{*cores}, {.lines = 1}});
    if (simulation.nodes().is_up(NodeId{n})) continue;
    badge.digest.reset();
    badge.parts.clear();
    badge.ties.clear();
    // A node that is down has no queue and no load.
    std::erase_if(badge.lines, [](const BadgeLine& line) {
      return line.is_bar() || (line.kind == BadgeLine::Kind::count && !line.is_stored);
    });
    // Other nodes take over a stock, so mark_changes() shows it only until the next stop.
    if (badge.is_stock) badge = {};
    if (simulation.nodes().has_lost_disk(NodeId{n})) badge.lines.clear();
  }
  add_counted_parts(read, simulation, badges);
  add_slots_and_clocks(read, simulation, badges);
  add_parts(read, simulation, badges);
  return badges;
}

bool is_subject(LayerId layer, const Blueprint& blueprint) {
  const auto is_named = [&](const std::string& name) {
    return std::ranges::contains(blueprint.scenario.shown_protocols, name);
  };
  const Group& group = blueprint.scenario.groups[blueprint.wiring->layers[layer.index()].group.index()];
  return is_named(blueprint.protocols[layer.index()]->name) ||
         std::ranges::none_of(group.stack,
                              [&](const StackEntry& entry) { return is_named(entry.protocol->name); });
}

}  // namespace netsplit::gui
