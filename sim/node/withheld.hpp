#pragma once
// The states that a mark declares as withheld. `why` starts at such a mark if the state is missing.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/node/registry.hpp"

namespace netsplit {

/// One entry of MarkInfo::withholds, such as "server.primary" or "not peers.members".
struct Withheld {
  enum class At : std::uint8_t {
    any,     ///< "primary": at all nodes
    node,    ///< "node.primary": at the node that made the mark
    peers,   ///< "peers.primary": at the nodes that run the mark's protocol
    others,  ///< "others.primary": the mark's node has taken a role that only one node should have
    field,   ///< "server.primary": at the node in that field of the mark
  };
  At at = At::any;
  /// For At::field: its position in MarkInfo::fields.
  std::size_t field = 0;
  /// The name of an observed field, or kReplies.
  std::string state{};
  /// After "not": the mark keeps the state from ending.
  bool is_end = false;
};

/// Stands for the answers that other nodes wait for.
inline constexpr std::string_view kReplies = "replies";

/// Returns nothing if an entry begins with an unknown word, or with a field that is no node.
std::optional<std::vector<Withheld>> read_withheld(const MarkInfo& mark);

/// Whether a mark of the protocol declares that only one node should have this state.
bool is_exclusive_role(const ProtocolInfo& protocol, std::string_view state);

}  // namespace netsplit
