// The build makes this function from the folders below sim/protocols: here it also has those of the users'
// checkout.

#include "sim/node/registry.hpp"

namespace netsplit::protocols {
ProtocolInfo heartbeat();
ProtocolInfo membership();
ProtocolInfo phi_accrual();
ProtocolInfo ferry();
ProtocolInfo harbour_master();
ProtocolInfo tide_log();
}  // namespace netsplit::protocols

namespace netsplit {
Registry make_registry() {
  Registry registry;
  registry.add(protocols::ferry());
  registry.add(protocols::harbour_master());
  registry.add(protocols::heartbeat());
  registry.add(protocols::membership());
  registry.add(protocols::phi_accrual());
  registry.add(protocols::tide_log());
  return registry;
}
}  // namespace netsplit
