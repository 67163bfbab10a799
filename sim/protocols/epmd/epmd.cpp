#include "sim/protocols/epmd/epmd.hpp"

#include <algorithm>

#include "sim/base/say.hpp"

namespace netsplit::port_mapping {
namespace {

constexpr Text kNoHost{"it has no host; give it and its beam nodes the same one: \"host\": \"h1\"",
                       "no tiene máquina; póngale la misma que a sus nodos beam: \"host\": \"h1\""};
constexpr Text kBesideBeam{"it is a process of its own; move it to another node on the same host",
                           "es un proceso aparte; póngalo en otro nodo de la misma máquina"};
constexpr Text kSharesHost{
    "a host can run only one; give each its own host: \"host\": \"h1, h2\"",
    "cada máquina solo puede ejecutar uno; dé a cada uno su máquina: \"host\": \"h1, h2\""};

}  // namespace

static_assert(Protocol<Epmd>);

void Epmd::on_message(Context<Epmd>& ctx, NodeId from, const Register& request) {
  NodeId holder = kNobody;
  for (const auto& [node, short_name] : names_)
    if (node != from && short_name == request.short_name) holder = node;
  if (holder == kNobody) names_[from] = request.short_name;
  ctx.send(from, Registered{holder}, kRegistrationLane);
}

void Epmd::on_message(Context<Epmd>& ctx, NodeId from, const Lookup& request) const {
  ctx.send(from, Found{request.wanted, names_.contains(request.wanted) ? 1U : 0U},
           lookup_lane(request.wanted));
}

void Epmd::on_ended(Context<Epmd>&, NodeId peer, Lane lane, ConnectionEnd) {
  if (lane == kRegistrationLane) names_.erase(peer);
}

std::vector<UserText> Epmd::refuse(const Config&, const Surroundings& around) {
  if (around.deployment == nullptr) return {};
  const Deployment& all = *around.deployment;
  const std::vector<std::string>& hosts = all.hosts(around.first);
  if (hosts.empty()) return {say(kNoHost)};
  if (all.serves(around.first, Replies::name)) return {say(kBesideBeam)};
  bool shares_host = around.count > hosts.size();
  for (const NodeId other : all.groups())
    if (other < around.first && all.serves(other, Port::name))
      for (const std::string& host : all.hosts(other))
        shares_host = shares_host || std::ranges::contains(hosts, host);
  if (shares_host) return {say(kSharesHost)};
  return {};
}

NodeSet Epmd::registered() const {
  NodeSet nodes;
  for (const auto& entry : names_) nodes.push_back(entry.first);
  return nodes;
}

void Epmd::observe(Observed<Epmd>& o) {
  o.nodes("registered", [](const Epmd& e) { return e.registered(); },
          {"the registered nodes, as `epmd -names` lists them",
           "los nodos registrados, como los lista `epmd -names`"});
}

void Epmd::badge(const Epmd& self, Badge& b) { b.value({"names", "nombres"}, self.names_.size()); }

}  // namespace netsplit::port_mapping

namespace netsplit::protocols {
ProtocolInfo epmd() { return describe<port_mapping::Epmd>(); }
}  // namespace netsplit::protocols
