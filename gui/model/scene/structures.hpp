#pragma once
// The structures in which cards can stand: tiers, sides, a ring, a column of logs, or a topology.

#include <functional>
#include <vector>

#include "gui/model/scene/arrangement.hpp"

namespace netsplit::gui::scenes {

/// One way to stack the cards.
struct Structure {
  Block block;
  /// How well it shows the system. Range (0, 1].
  double clarity = 1;
};

Arrangement::Kind kind_of_structure(const Cast& cast, const Division& division);
/// Visits each way to stack cards of these sizes, the preferred ones first.
void for_each_structure(const Cast& cast, const Division& division, std::vector<Point> sizes,
                        bool has_log_column, const std::function<void(Structure)>& visit);

}  // namespace netsplit::gui::scenes
