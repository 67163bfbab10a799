#pragma once
// The connections that nodes believe they have, as the window and pages draw them.

#include <cstddef>

#include "sim/base/ids.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {

/// One node's view of a connection. Each end draws its own half of the line, so a difference is visible.
struct ConnectionLook {
  NodeId node, peer;
  /// False: the node has lost this connection.
  bool is_open = true;
  friend bool operator==(const ConnectionLook&, const ConnectionLook&) = default;
};

/// Larger runs show no connections.
inline constexpr std::size_t kMostConnectedNodes = 40;

inline constexpr Text kConnectionLegend{"connection", "conexión"};
inline constexpr Text kLostConnectionLegend{"lost connection", "conexión perdida"};

}  // namespace netsplit::gui
