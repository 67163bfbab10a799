#pragma once
// The layout of replicas that have a log as a bar. Each side of a split is a column: its clients stand above,
// the holders of the unique role in the middle, and their followers below.

#include <optional>

#include "gui/model/scene/arrangement.hpp"

namespace netsplit::gui::scenes {

/// The heights of a client, of a holder of the role, and of a follower.
inline constexpr double kClientHeight = 48, kHolderHeight = 104, kFollowerHeight = 54;

/// Nothing if the cast has other cards than clients and such replicas, or if they do not fit.
std::optional<Arrangement> arrange_replicas(const Cast& cast, const Division& division, const Room& room,
                                            double head);

/// A path with right angles between two cards of that layout. It may pass through a card of a third column.
Path replica_route(const Cast& cast, const Placed& placed, std::size_t from, std::size_t to);
/// Whether the card is the highest of its column.
bool heads_column(const Placed& placed, std::size_t card);

}  // namespace netsplit::gui::scenes
