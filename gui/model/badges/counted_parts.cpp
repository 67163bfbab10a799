#include "gui/model/badges/counted_parts.hpp"

#include <algorithm>
#include <map>

#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

/// A longer vector shows only its first counts above 0.
constexpr std::size_t kMostVectorCells = 7;

/// The declaration of a node's highest shown layer that has one. May be null.
template <class Part>
const Part* shown_part(const std::vector<LayerBadge>& layers,
                       const std::optional<Part>& (Badge::*part)() const) {
  for (auto layer = layers.rbegin(); layer != layers.rend(); ++layer)
    if (const std::optional<Part>& declared = (layer->badge.*part)(); declared && layer->is_shown)
      return &*declared;
  return nullptr;
}

void add_items(const std::vector<std::vector<LayerBadge>>& read, const Simulation& simulation,
               std::vector<StateBadge>& badges) {
  std::uint64_t most = 0;
  for (const std::vector<LayerBadge>& layers : read)
    if (const BadgeItems* const items = shown_part(layers, &Badge::items))
      most = std::max(most, items->held() + items->left + items->awaited);
  for (std::uint32_t n = 0; n < read.size(); ++n) {
    const BadgeItems* const items = shown_part(read[n], &Badge::items);
    const bool is_up = simulation.is_up(NodeId{n});
    if (items == nullptr || !(is_up || (items->is_durable && !simulation.nodes().has_lost_disk(NodeId{n}))))
      continue;
    StateBadge& badge = badges[n];
    const ItemsLook& look = badge.items.emplace(
        ItemsLook{noun_for(1, items->noun), noun_for(2, items->noun), NodeId{n}, items->staying,
                  items->leaving, items->left, items->arrived, items->awaited, most, is_up});
    // The dots replace the bar and its number.
    const auto bar = std::ranges::find_if(badge.lines, &BadgeLine::is_bar);
    const auto place = bar == badge.lines.end() ? badge.lines.begin() : bar + 1;
    if (bar != badge.lines.end()) bar->is_summary = (bar - 1)->is_summary = true;
    badge.lines.insert(place, {.kind = BadgeLine::Kind::items, .items = look});
  }
}

void add_tally(const BadgeTally& tally, StateBadge& badge) {
  const bool has_failed = tally.is_closed && tally.count < tally.needed;
  const UserText words = say(kOfNeeded, tally.count, tally.needed);
  // A table keeps its rows together. A small card keeps the first value, which a running vote must not
  // displace.
  const bool is_table = !badge.lines.empty() && badge.lines.front().kind == BadgeLine::Kind::heading;
  const std::ptrdiff_t after_first = tally.is_closed || badge.lines.empty() ? 0 : 1;
  badge.lines.insert(is_table ? badge.lines.end() : badge.lines.begin() + after_first,
                     {{has_failed ? BadgeLine::Kind::harm : BadgeLine::Kind::count, say(tally.label), words},
                      {.kind = BadgeLine::Kind::bar,
                       .label = say(tally.label),
                       .value = words,
                       .count = tally.count,
                       .places = tally.possible,
                       .is_full = has_failed,
                       .needed = tally.needed}});
}

/// A cell is dashed while another node has a higher count.
void add_vectors(const std::vector<std::vector<LayerBadge>>& read, const Simulation& simulation,
                 std::vector<StateBadge>& badges) {
  std::map<NodeId, const BadgeVector*> vectors;
  std::map<NodeId, std::uint64_t> highest;
  for (std::uint32_t n = 0; n < read.size(); ++n)
    for (const LayerBadge& layer : read[n])
      if (const auto& vector = layer.badge.vector()) {
        vectors[NodeId{n}] = &*vector;
        highest.try_emplace(NodeId{n});
        for (const auto& [node, count] : vector->counts) highest[node] = std::max(highest[node], count);
      }
  if (highest.size() > kMostVectorCells)
    std::erase_if(highest, [](const auto& cell) { return cell.second == 0; });
  for (const auto& [owner, vector] : vectors) {
    if (!simulation.is_up(owner)) continue;
    const std::map<NodeId, std::uint64_t> own(vector->counts.begin(), vector->counts.end());
    BadgeLine line{.kind = BadgeLine::Kind::vector, .label = say(vector->label)};
    for (const auto& [node, most] : highest) {
      const std::uint64_t count = own.contains(node) ? own.at(node) : 0;
      if (line.entries.size() == kMostVectorCells) ++line.earlier;
      else
        line.entries.push_back({.text = simulation.blueprint().node_name(node),
                                .version = static_cast<std::int64_t>(count),
                                .look = count < most ? BadgeItem::Look::missing : BadgeItem::Look::plain});
    }
    if (!line.entries.empty()) badges[owner.index()].lines.push_back(std::move(line));
  }
}

}  // namespace

void add_counted_parts(const std::vector<std::vector<LayerBadge>>& read, const Simulation& simulation,
                       std::vector<StateBadge>& badges) {
  add_items(read, simulation, badges);
  add_vectors(read, simulation, badges);
  for (std::uint32_t n = 0; n < read.size(); ++n)
    if (const BadgeTally* const tally = shown_part(read[n], &Badge::tally);
        tally != nullptr && simulation.is_up(NodeId{n}))
      add_tally(*tally, badges[n]);
}

}  // namespace netsplit::gui
