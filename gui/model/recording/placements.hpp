#pragma once
// Lists the items that each node claims to hold, for the map: shards with their entities, or keys of a store.

#include <string>
#include <vector>

#include "gui/model/recording/moment.hpp"

namespace netsplit::gui {

struct PlacedItem {
  std::string name;
  /// Another node claims the item too.
  bool is_twice = false;
};

/// By node: the items of the topmost protocol that places more than one item. Omits singletons, which the map
/// shows as a crown.
std::vector<std::vector<PlacedItem>> placed_items(const Moment& moment);

}  // namespace netsplit::gui
