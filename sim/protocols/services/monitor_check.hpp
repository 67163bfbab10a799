#pragma once
// For protocols that need their failure detector to watch every other node.

#include <vector>

#include "sim/base/say.hpp"
#include "sim/protocols/heartbeat/heartbeat.hpp"
#include "sim/protocols/net_ticks/net_ticks.hpp"
#include "sim/protocols/nfd_s/nfd_s.hpp"
#include "sim/protocols/phi_accrual/phi_accrual.hpp"

namespace netsplit {

/// A mismatch if the detector watches only a part of a ring, and no layer spreads its suspicions.
inline std::vector<UserText> partial_monitoring(const Surroundings& around) {
  constexpr Text kPartial{
      "its failure detector watches only some nodes, so it never notices the failure of the others",
      "su detector de fallos solo vigila algunos nodos, así que nunca advierte el fallo de los demás"};
  constexpr Text kWatchAll{"set \"monitor\": \"all\" in the detector",
                           "ponga \"monitor\": \"all\" en el detector"};
  const Deployment& deployment = *around.deployment;
  const NodeId node = around.first;
  const auto is_partial = [&](const auto* detector) {
    const auto* ring = detector == nullptr ? nullptr : std::get_if<MonitorRing>(&detector->monitor);
    return ring != nullptr && ring->k < around.nodes - 1;
  };
  if (deployment.runs(node, "status-news") || deployment.runs(node, "membership")) return {};
  if (is_partial(deployment.config<Heartbeat>(node)) || is_partial(deployment.config<PhiAccrual>(node)) ||
      is_partial(deployment.config<NfdS>(node)) || is_partial(deployment.config<NetTicks>(node)))
    return {with_remedy(say(kPartial), say(kWatchAll))};
  return {};
}

}  // namespace netsplit
