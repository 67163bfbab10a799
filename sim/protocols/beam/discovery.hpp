#pragma once
// Finds peers by polling, as libcluster 3.5 does. Source: bitwalker/libcluster, lib/strategy.

#include <cstdint>

#include "sim/protocols/beam/distribution.hpp"

namespace netsplit::erlang {

enum class DiscoveryMethod : std::uint8_t { none, epmd, kubernetes, kubernetes_pods, dns };

class Discovery {
 public:
  /// Asks for the list of peers. Without a deployment, the list has all Erlang nodes.
  void poll(Ctx& ctx, Distribution& distribution);
  /// Disconnects the peers that are no longer listed, and begins to connect to the others.
  void take_list(Ctx& ctx, Distribution& distribution, const NodeSet& listed);
  void fail_look_up(Ctx& ctx, Distribution& distribution);
  /// Connects to the next peer when the last attempt has ended. Call it after each event.
  void advance(Ctx& ctx, Distribution& distribution);

 private:
  void follow_list(Ctx& ctx, Distribution& distribution, const NodeSet& listed);

  enum class Phase : std::uint8_t { idle, looking_up, connecting };
  Phase phase_ = Phase::idle;
  /// libcluster's own list, and the last one from the API server.
  NodeSet listed_, last_answer_;
  /// The number of listed peers that this poll has tried.
  std::size_t tried_ = 0;
  bool has_polled_ = false;
};

}  // namespace netsplit::erlang
