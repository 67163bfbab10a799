#include "sim/protocols/services/server_admin.hpp"

#include "sim/base/say.hpp"

namespace netsplit::admin {

std::vector<UserText> misplaced(const Surroundings& around, bool needs_own) {
  constexpr Text kOwnNode{
      "a manager is a process of its own. Put it into another group than primary-replica, and give both groups the same \"host\"",
      "un gestor es un proceso aparte. Póngalo en un grupo distinto del de primary-replica, y dé a los dos grupos el mismo \"host\""},
      kNoServer{
          "{} has no server. Give it the \"host\" of a node with primary-replica, as in \"host\": \"h1..h3\" for both groups",
          "«{}» no tiene servidor. Dele el \"host\" de un nodo con primary-replica; por ejemplo, \"host\": \"h1..h3\" en los dos grupos"},
      kSharedHost{
          "{} shares its host with another manager. Give each manager and its server a \"host\" of their own",
          "«{}» comparte máquina con otro gestor. Dé a cada gestor y a su servidor un \"host\" propio"};
  const Deployment& deployment = *around.deployment;
  if (deployment.serves(around.first, Port::name)) return {say(kOwnNode)};
  if (!needs_own) return {};
  std::vector<std::string> served;
  const std::vector<NodeId> groups = deployment.groups();
  for (std::size_t g = 0, left = deployment.nodes_serving(Port::name); g < groups.size(); ++g) {
    if (!deployment.serves(groups[g], Port::name)) continue;
    const std::size_t count = g + 1 < groups.size() ? groups[g + 1].value - groups[g].value : left;
    const std::vector<std::string>& hosts = deployment.hosts(groups[g]);
    std::copy_n(hosts.begin(), std::min(count, hosts.size()), std::back_inserter(served));
    left -= count;
  }
  const std::vector<std::string>& own = deployment.hosts(around.first);
  for (std::uint32_t n = 0; n < around.count; ++n)
    if (n >= own.size() || !std::ranges::contains(served, own[n]))
      return {say(n > 0 && n >= own.size() ? kSharedHost : kNoServer,
                  deployment.name(NodeId{around.first.value + n}))};
  return {};
}

}  // namespace netsplit::admin
