#include "gui/model/state_badge.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/node/badge.hpp"
#include "sim/run/field_text.hpp"
#include "sim/story/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kBadgeMoreRows{"and {} more", "y {} más"};
constexpr Text kBadgeOfPlaces{"{0} of {1}", "{0} de {1}"};
constexpr Text kBadgeEarlier{"{0} earlier {0:entry|entries}", "{0} {0:entrada anterior|entradas anteriores}"};
constexpr Text kBadgeGaps{"{} missing", "{0:falta|faltan} {0}"};
constexpr Text kBadgeEmpty{"empty", "vacío"};

/// The bar of a queue without a limit has at least this many places.
constexpr std::uint64_t kLeastPlaces = 16;

/// The layer whose badge a group shows; kNoLayer if there is none. A protocol that places things has its
/// tiles beside the node, and the layers below it only serve it.
LayerId badge_layer(const GroupWiring& group, const Blueprint& blueprint) {
  for (std::uint16_t h = group.height; h-- > 0;) {
    const LayerId layer{static_cast<std::uint16_t>(group.bottom.value + h)};
    const ProtocolInfo& protocol = *blueprint.protocols[layer.index()];
    if (protocol.badge != nullptr) return layer;
    if (std::ranges::any_of(protocol.views, [](const ViewInfo& v) { return v.kind == ViewKind::placement; }))
      break;
  }
  return kNoLayer;
}

/// Turns the badges of all nodes into lines. Gaps and the scale of bars depend on the other nodes.
class BadgeWriter {
 public:
  BadgeWriter(const std::vector<std::optional<Badge>>& badges, const Blueprint& blueprint)
      : blueprint_(blueprint) {
    for (const std::optional<Badge>& badge : badges) {
      if (!badge) continue;
      if (badge->bar() && badge->bar()->capacity == 0)
        unlimited_places_ = std::max(unlimited_places_, std::bit_ceil(badge->bar()->count));
      for (const BadgeRow& row : badge->rows())
        for (const BadgeEntry& entry : row.entries)
          if (row.received_up_to) orders_[words(row.name).en].push_back(entry.order);
    }
    for (auto& [name, orders] : orders_) {
      std::ranges::sort(orders);
      orders.erase(std::unique(orders.begin(), orders.end()), orders.end());
      if (orders.size() > Badge::kMostEntries)
        orders.erase(orders.begin(), orders.end() - Badge::kMostEntries);
    }
  }

  StateBadge write(const Badge& badge) const {
    StateBadge made;
    if (badge.bar()) add_bar(*badge.bar(), made);
    else if (!badge.rows().empty() || badge.values().empty()) add_table(badge, made);
    for (const Badge::Labelled& value : badge.values()) {
      ++made.shape.lines;
      if (value.is_harm && value.value.number == 0) continue;
      made.lines.push_back({value.is_harm ? BadgeLine::Kind::harm : BadgeLine::Kind::value, say(value.label),
                            words(value.value)});
      add_to_sentence(made, made.lines.back().label, made.lines.back().value);
    }
    return made;
  }

 private:
  UserText words(const Value& value) const {
    if (value.type == ValueType::number && value.unit == Unit::duration)
      return both(to_three_digits(Duration{value.number}));
    if (value.type == ValueType::nodes) return both(short_nodes(value.nodes, blueprint_));
    return {words_of(value, blueprint_, Language::english), words_of(value, blueprint_, Language::spanish)};
  }

  static void add_to_sentence(StateBadge& made, const UserText& label, const UserText& content) {
    made.sentence = joined(made.sentence, "; ", joined(label, ": ", content));
  }

  void add_bar(const Badge::Bar& bar, StateBadge& made) const {
    made.shape = {.lines = 2, .has_bar = true};
    const UserText count = words(Value::count(static_cast<std::int64_t>(bar.count)));
    const UserText taken = bar.capacity == 0 ? count : say(kBadgeOfPlaces, count, bar.capacity);
    made.lines.push_back({BadgeLine::Kind::value, say(bar.label), taken});
    made.lines.push_back({.kind = BadgeLine::Kind::bar,
                          .value = count,
                          .count = bar.count,
                          .places = bar.capacity == 0 ? unlimited_places_ : bar.capacity});
    add_to_sentence(made, say(bar.label), taken);
  }

  void add_table(const Badge& badge, StateBadge& made) const {
    made.shape = {.lines = Badge::kMostRows, .is_table = true};
    if (!badge.entries_heading().empty() || !badge.values_heading().empty()) {
      ++made.shape.lines;
      made.lines.push_back(
          {BadgeLine::Kind::heading, say(badge.entries_heading()), say(badge.values_heading())});
    }
    for (const BadgeRow& row : badge.rows()) {
      made.lines.push_back(line_of(row));
      add_to_sentence(made, made.lines.back().label, content_of(made.lines.back(), badge));
    }
    if (badge.rows_left_out() == 0) return;
    ++made.shape.lines;
    made.lines.push_back({BadgeLine::Kind::heading, say(kBadgeMoreRows, badge.rows_left_out())});
    add_to_sentence(made, made.lines.back().label, {});
  }

  BadgeLine line_of(const BadgeRow& row) const {
    BadgeLine line{.kind = row.received_up_to                 ? BadgeLine::Kind::log
                           : row.entries.empty() && row.value ? BadgeLine::Kind::value
                                                              : BadgeLine::Kind::set,
                   .label = words(row.name),
                   .value = row.value ? words(*row.value) : UserText{},
                   .earlier = row.earlier};
    if (!row.received_up_to) {
      for (const BadgeEntry& entry : row.entries) line.entries.push_back(entry.text);
      return line;
    }
    line.earlier += row.entries.size();
    const auto latest = orders_.find(line.label.en);
    if (latest == orders_.end()) return line;
    // An entry that the node has received and no longer has was purged. It is no gap.
    for (const std::int64_t order : latest->second) {
      const auto own = std::ranges::find(row.entries, order, &BadgeEntry::order);
      if (own != row.entries.end()) {
        line.entries.push_back(own->text.empty() ? " " : own->text);
        --line.earlier;
      } else if (order > *row.received_up_to) {
        line.entries.emplace_back();
      }
    }
    return line;
  }

  static UserText content_of(const BadgeLine& line, const Badge& badge) {
    UserText content = line.earlier == 0 ? UserText{} : say(kBadgeEarlier, line.earlier);
    for (const std::string& entry : line.entries) content = joined(content, ", ", both(entry));
    if (const auto gaps = std::ranges::count(line.entries, std::string()); gaps > 0)
      content = joined(content, ", ", say(kBadgeGaps, gaps));
    if (content.empty() && line.kind != BadgeLine::Kind::value) content = say(kBadgeEmpty);
    return line.value.empty() ? content
                              : joined(content, ", ", joined(say(badge.values_heading()), " ", line.value));
  }

  const Blueprint& blueprint_;
  std::uint64_t unlimited_places_ = kLeastPlaces;
  /// By the name of a log's row: the last entries that any node has, ascending.
  std::map<std::string, std::vector<std::int64_t>> orders_;
};

}  // namespace

std::vector<StateBadge> state_badges(const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  const std::uint32_t count = blueprint.scenario.node_count();
  if (count > kMostBadgeNodes) return {};
  std::vector<std::optional<Badge>> read(count);
  bool is_declared = false;
  for (std::uint32_t n = 0; n < count; ++n) {
    const LayerId layer = badge_layer(blueprint.wiring->groups[blueprint.group_of[n].index()], blueprint);
    if (layer == kNoLayer) continue;
    is_declared = true;
    const void* const object =
        simulation.nodes().is_up(NodeId{n}) ? simulation.object(NodeId{n}, layer) : nullptr;
    if (object != nullptr) blueprint.protocols[layer.index()]->badge(object, read[n].emplace());
  }
  if (!is_declared) return {};
  const BadgeWriter writer(read, blueprint);
  std::vector<StateBadge> badges;
  badges.reserve(count);
  for (const std::optional<Badge>& badge : read)
    badges.push_back(badge ? writer.write(*badge) : StateBadge{});
  return badges;
}

void reserve_room(std::vector<BadgeShape>& shapes, const std::vector<StateBadge>& badges,
                  const Blueprint& blueprint) {
  shapes.resize(blueprint.scenario.node_count());
  std::vector<BadgeShape> of_group(blueprint.scenario.groups.size());
  for (std::size_t n = 0; n < badges.size(); ++n) {
    BadgeShape& most = of_group[blueprint.group_of[n].index()];
    for (const BadgeShape& shape : {shapes[n], badges[n].shape})
      most = {std::max(most.lines, shape.lines), most.is_table || shape.is_table,
              most.has_bar || shape.has_bar};
  }
  for (std::size_t n = 0; n < badges.size(); ++n) shapes[n] = of_group[blueprint.group_of[n].index()];
}

}  // namespace netsplit::gui
