#pragma once
// The service of an Erlang node to an application above it: messages to other nodes, and news of their
// connections.

#include "sim/node/protocol.hpp"

namespace netsplit::erlang_node {

/// Request: send to the same application on a node, which may be this one. It connects if necessary.
struct Send {
  static constexpr std::string_view name = "erlang-send";
  NodeId to;
  Parcel parcel;
  /// The attempt to connect ignores dist-auto-connect.
  bool connects_explicitly = false;
};

struct Received {
  static constexpr std::string_view name = "erlang-received";
  NodeId from;
  Parcel parcel;
};

struct Up {
  static constexpr std::string_view name = "erlang-up";
  NodeId peer;
};

/// A connection has ended, or an attempt has failed. Messages to that peer may be lost.
struct Down {
  static constexpr std::string_view name = "erlang-down";
  NodeId peer;
  MarkId mark{};
};

class Service {
 public:
  static constexpr std::string_view name = "erlang-node";
  using Requests = List<Send>;
  using Indications = List<Received, Up, Down>;
};

}  // namespace netsplit::erlang_node
