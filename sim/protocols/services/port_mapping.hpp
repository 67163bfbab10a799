#pragma once
// The messages between Erlang nodes and the port mapper of a host. Source: the EPMD protocol, in the ERTS
// User's Guide.

#include <string>
#include <string_view>

#include "sim/node/protocol.hpp"

namespace netsplit::port_mapping {

/// A registration lasts as long as the connection on this lane.
inline constexpr Lane kRegistrationLane{"epmd"};

/// Each lookup has a connection of its own, named after the node that it asks for.
inline Lane lookup_lane(NodeId wanted) {
  std::string digits;
  for (std::uint32_t rest = wanted.value; digits.empty() || rest != 0; rest /= 10)
    digits.insert(digits.begin(), static_cast<char>('0' + rest % 10));
  return Lane("epmd-" + digits);
}

/// ALIVE2_REQ
struct Register {
  static constexpr std::string_view name = "register";
  static constexpr std::string_view spanish = "un registro|registros";
  std::string short_name;
  std::uint32_t wire_bytes() const { return 15 + static_cast<std::uint32_t>(short_name.size()); }
};
struct Registered {
  static constexpr std::string_view name = "registered";
  static constexpr std::string_view spanish = "una respuesta al registro|respuestas al registro";
  static constexpr std::string_view answers = "register";
  /// The other node that has the name. kNobody: the registration has succeeded.
  NodeId holder = kNobody;
};
/// PORT_PLEASE2_REQ
struct Lookup {
  static constexpr std::string_view name = "port-please";
  static constexpr std::string_view spanish = "una consulta de puerto|consultas de puerto";
  NodeId wanted;
};
struct Found {
  static constexpr std::string_view name = "port";
  static constexpr std::string_view spanish = "un puerto|puertos";
  static constexpr std::string_view answers = "port-please";
  NodeId wanted;
  /// 0 or 1.
  std::uint32_t is_registered = 0;
};

struct Port {
  static constexpr std::string_view name = "epmd";
  using Messages = List<Register, Lookup>;
};
struct Replies {
  static constexpr std::string_view name = "epmd-replies";
  using Messages = List<Registered, Found>;
};

}  // namespace netsplit::port_mapping
