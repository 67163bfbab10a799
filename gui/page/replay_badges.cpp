#include "gui/page/replay_badges.hpp"

#include <algorithm>

#include "gui/model/map/badge_layout.hpp"
#include "gui/model/map/layout.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

std::string json_of(const BadgeLine& line, const DisplayWords& words) {
  ReplayJson out(words);
  out.open('[').number(static_cast<std::int64_t>(line.kind)).text(line.label).text(line.value).open('[');
  for (const BadgeItem& item : line.entries)
    out.open('[').text(both(item.text)).number(static_cast<std::int64_t>(item.change)).close(']');
  out.close(']');
  for (const std::uint64_t number : {std::uint64_t{line.earlier}, line.count, line.places})
    out.number(static_cast<std::int64_t>(number));
  return out.number(line.is_new ? 1 : 0).text(line.was).close(']').take();
}

}  // namespace

std::uint32_t ReplayBadges::Pieces::number_of(std::string json) {
  return numbers.try_emplace(std::move(json), static_cast<std::uint32_t>(numbers.size())).first->second;
}

void ReplayBadges::Pieces::write(ReplayJson& out) const {
  std::vector<std::string_view> in_order(numbers.size());
  for (const auto& [json, number] : numbers) in_order[number] = json;
  out.open('[');
  for (const std::string_view json : in_order) out.value(json);
  out.close(']');
}

void ReplayBadges::take(SimTime t, const Moment& moment) {
  const std::vector<StateBadge>& badges = moment.state_badges;
  if (badges.empty()) return;
  const DisplayWords& words = moment.blueprint->scenario.words;
  reserve_room(shapes_, badges, *moment.blueprint);
  if (moment.has_lasting_marks) lasting_from_ = std::min(lasting_from_, t);
  if (UserText line = scene_line(badges, *moment.blueprint);
      scene_lines_.empty() || scene_lines_.back().second != line)
    scene_lines_.emplace_back(t, std::move(line));
  changes_.resize(badges.size());
  for (std::size_t n = 0; n < badges.size(); ++n) {
    ReplayJson json(words);
    json.open('[').text(badge_sentence(badges[n], moment.has_lasting_marks));
    for (const BadgeLine& line : badges[n].lines) json.number(lines_.number_of(json_of(line, words)));
    const std::uint32_t content = contents_.number_of(json.close(']').take());
    if (changes_[n].empty() || changes_[n].back().second != content) changes_[n].emplace_back(t, content);
  }
}

void ReplayBadges::write(const Blueprint& blueprint, const NodeSet& idle, ReplayJson& out) const {
  std::vector<BadgeShape> shapes = shapes_;
  for (const NodeId node : idle)
    if (node.index() < shapes.size()) shapes[node.index()] = {};
  out.key("marksFrom").time(lasting_from_).key("sceneLines").open('[');
  for (const auto& [t, line] : scene_lines_) out.open('[').time(t).text(line).close(']');
  out.close(']');
  lines_.write(out.key("badgeLines"));
  contents_.write(out.key("badgeContents"));
  out.key("badgeChanges").open('[');
  for (const auto& changes : changes_) {
    out.open('[');
    for (const auto& [t, content] : changes) out.time(t).number(content);
    out.close(']');
  }
  out.close(']').key("badgeShapes").open('[');
  for (const BadgeShape& shape : shapes)
    out.open('[')
        .number(static_cast<std::int64_t>(shape.lines))
        .number(shape.is_table ? 1 : 0)
        .number(shape.has_bar ? 1 : 0)
        .close(']');
  out.close(']').key("badgeBands").open('[');
  // The nodes of a topology stay on the circle, in their order.
  const bool has_grid = !shapes.empty() && topology_of(blueprint) == nullptr;
  for (const NodeSet& band : has_grid ? badge_bands(blueprint, shapes, idle) : std::vector<NodeSet>()) {
    out.open('[');
    for (const NodeId node : band) out.number(node.value);
    out.close(']');
  }
  out.close(']');
}

}  // namespace netsplit::gui
