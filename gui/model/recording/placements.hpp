#pragma once
// What nodes hold by their own word, for a map: shards with their entities, keys of a store.

#include <string>
#include <vector>

#include "gui/model/recording/moment.hpp"

namespace netsplit::gui {

struct PlacedItem {
  std::string name;
  /// Something lives in it, where its protocol counts that.
  bool is_inhabited = true;
  /// Another node says that it has it too.
  bool is_twice = false;
};

/// By node, of the topmost protocol that places more than one thing; none of what there is only one of: a
/// crown shows that.
std::vector<std::vector<PlacedItem>> placed_items(const Moment& moment);

}  // namespace netsplit::gui
