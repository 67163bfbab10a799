#pragma once
// Places the nodes of a thumbnail. Without a run, only parameters show who calls whom.

#include "gui/model/catalogue/thumbnail.hpp"

namespace netsplit::gui {

/// Adds places, lines and walls to a sketch whose nodes have their roles and sides. Sides become columns,
/// callers stand left of their targets, and peers form a ring. Large networks keep the map's layout.
Sketch arranged_sketch(Sketch sketch, const Blueprint& blueprint);

}  // namespace netsplit::gui
