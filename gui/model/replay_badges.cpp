#include "gui/model/replay_badges.hpp"

#include "gui/model/badge_layout.hpp"

namespace netsplit::gui {
namespace {

std::string json_of(const BadgeLine& line) {
  ReplayJson out;
  out.open('[').number(static_cast<std::int64_t>(line.kind)).text(line.label).text(line.value).open('[');
  for (const std::string& entry : line.entries) out.text(entry);
  out.close(']');
  for (const std::uint64_t number : {std::uint64_t{line.earlier}, line.count, line.places})
    out.number(static_cast<std::int64_t>(number));
  return out.close(']').take();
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

void ReplayBadges::take(SimTime t, const std::vector<StateBadge>& badges, const Blueprint& blueprint) {
  if (badges.empty()) return;
  reserve_room(shapes_, badges, blueprint);
  changes_.resize(badges.size());
  for (std::size_t n = 0; n < badges.size(); ++n) {
    ReplayJson json;
    json.open('[').text(badges[n].sentence);
    for (const BadgeLine& line : badges[n].lines) json.number(lines_.number_of(json_of(line)));
    const std::uint32_t content = contents_.number_of(json.close(']').take());
    if (changes_[n].empty() || changes_[n].back().second != content) changes_[n].emplace_back(t, content);
  }
}

void ReplayBadges::write(const Blueprint& blueprint, ReplayJson& out) const {
  lines_.write(out.key("badgeLines"));
  contents_.write(out.key("badgeContents"));
  out.key("badgeChanges").open('[');
  for (const auto& changes : changes_) {
    out.open('[');
    for (const auto& [t, content] : changes) out.time(t).number(content);
    out.close(']');
  }
  out.close(']').key("badgeShapes").open('[');
  for (const BadgeShape& shape : shapes_)
    out.open('[')
        .number(static_cast<std::int64_t>(shape.lines))
        .number(shape.is_table ? 1 : 0)
        .number(shape.has_bar ? 1 : 0)
        .close(']');
  out.close(']').key("badgeBands").open('[');
  for (const NodeSet& band : shapes_.empty() ? std::vector<NodeSet>() : badge_bands(blueprint)) {
    out.open('[');
    for (const NodeId node : band) out.number(node.value);
    out.close(']');
  }
  out.close(']');
}

}  // namespace netsplit::gui
