#include "gui/model/recording/placements.hpp"

#include <map>
#include <utility>

namespace netsplit::gui {
namespace {

/// The columns that every placement begins with, and the first that may follow.
constexpr std::size_t kItemColumn = 0, kNodeColumn = 1;

/// The rows of a view in which a node says that it has something itself.
template <class Each>
void each_own(const Moment& moment, const ViewInfo* view, Each each) {
  for (const PlacementLook& look : moment.placements)
    if (look.view == view)
      for (const ViewRows::Row& row : look.rows.rows())
        if (row[kNodeColumn].nodes == NodeSet{look.node}) each(look.node, row);
}

/// By item, how many have it.
std::map<std::string, std::size_t> holders_of(const Moment& moment, const ViewInfo* view) {
  std::map<std::string, std::size_t> holders;
  each_own(moment, view, [&](NodeId, const ViewRows::Row& row) { ++holders[row[kItemColumn].word]; });
  return holders;
}

}  // namespace

std::vector<std::vector<PlacedItem>> placed_items(const Moment& moment) {
  std::vector<std::vector<PlacedItem>> placed(moment.nodes.size());
  std::map<std::string, std::size_t> holders;
  const ViewInfo *view = nullptr, *shown = nullptr;
  // Those of one view stand behind each other, protocols from the bottom up.
  for (const PlacementLook& look : moment.placements) {
    if (std::exchange(view, look.view) == look.view) continue;
    auto found = holders_of(moment, view);
    if (found.size() < 2) continue;
    shown = view;
    holders = std::move(found);
  }
  if (shown == nullptr) return placed;
  each_own(moment, shown, [&](NodeId node, const ViewRows::Row& row) {
    placed[node.index()].push_back({row[kItemColumn].word, holders.at(row[kItemColumn].word) > 1});
  });
  return placed;
}

}  // namespace netsplit::gui
