#pragma once
// How scenes draw the nodes that run a protocol.
//
//   static constexpr Appearance appearance{NodeRole::store};

#include <cstdint>
#include <string_view>

#include "sim/base/text.hpp"

namespace netsplit {

/// Selects the icon and the tier of a node. The highest layer with a role decides, but `client` counts only
/// if no other layer has a role. A node without any role is a member.
enum class NodeRole : std::uint8_t { none, client, balancer, service, member, runtime, store, registry };

struct Appearance {
  NodeRole role = NodeRole::none;
  /// An observed word, which appears below the node's name. May be empty.
  std::string_view state{};
  /// The title of the one node that may have the protocol's exclusive flag. Default: the name of that flag.
  Text title{};
};

/// How scenes draw a message. A message declares it as `look`. A port's `look` serves those that have none.
struct MessageLook {
  /// The name of its line: "replication". Default: the name of the message.
  Text line{};
  /// It is sent all the time, as a heartbeat is. Scenes hide it unless the user asks for it.
  bool is_routine = false;
};
inline constexpr MessageLook kRoutineMessage{.is_routine = true};

}  // namespace netsplit
