#include "sim/protocols/beam/discovery.hpp"

#include <utility>

#include "sim/protocols/beam/beam.hpp"

namespace netsplit::erlang {
namespace {

/// The timeout of libcluster's request to the API server, and the three tries of inet_res together.
constexpr Duration kApiTimeout = std::chrono::seconds{15}, kDnsTimeout = std::chrono::milliseconds{4667};
constexpr Text kNotListed{"its discovery no longer lists that node (disconnect)",
                          "su descubrimiento ya no enumera ese nodo (disconnect)"};

}  // namespace

void Discovery::poll(Ctx& ctx, Distribution& distribution) {
  const DiscoveryMethod method = ctx.config().discovery;
  if (method == DiscoveryMethod::none) return;
  phase_ = Phase::looking_up;
  const auto pod = ctx.use<k8s::OwnPod>();
  if (method == DiscoveryMethod::epmd || !pod || pod->api_server() == kNobody)
    return take_list(ctx, distribution, {ctx.peers().begin(), ctx.peers().end()});
  ctx.send(pod->api_server(),
           k8s::ListPods{.is_ready_only = true, .includes_all = method == DiscoveryMethod::kubernetes_pods});
  ctx.arm(Beam::Timer::look_up, method == DiscoveryMethod::dns ? kDnsTimeout : kApiTimeout);
}

void Discovery::take_list(Ctx& ctx, Distribution& distribution, const NodeSet& listed) {
  last_answer_ = listed;
  follow_list(ctx, distribution, listed);
}

void Discovery::follow_list(Ctx& ctx, Distribution& distribution, const NodeSet& listed) {
  if (phase_ != Phase::looking_up) return;
  ctx.disarm(Beam::Timer::look_up);
  for (const NodeId gone : set_difference(listed_, listed))
    distribution.disconnect(ctx, gone, {with_gaps(kNotListed), {ctx.cause()}});
  listed_ = set_difference(listed, {ctx.self()});
  tried_ = 0;
  phase_ = Phase::connecting;
  advance(ctx, distribution);
}

/// CoreDNS answers from its own copy of the endpoints while the API server is silent. A node that is cut off
/// reaches no DNS server, and libcluster takes that failure as an empty list.
void Discovery::fail_look_up(Ctx& ctx, Distribution& distribution) {
  if (ctx.config().discovery != DiscoveryMethod::dns) return follow_list(ctx, distribution, listed_);
  follow_list(ctx, distribution, ctx.is_cut_off() ? NodeSet{} : last_answer_);
}

void Discovery::advance(Ctx& ctx, Distribution& distribution) {
  if (phase_ != Phase::connecting || (tried_ > 0 && distribution.is_pending(listed_[tried_ - 1]))) return;
  // libcluster drops a peer from its list after one failed attempt.
  if (tried_ > 0 && !contains(distribution.connected(), listed_[tried_ - 1]))
    listed_.erase(listed_.begin() + static_cast<std::ptrdiff_t>(--tried_));
  while (tried_ < listed_.size())
    if (const NodeId peer = listed_[tried_++]; !contains(distribution.connected(), peer))
      return distribution.connect(ctx, peer, true);
  phase_ = Phase::idle;
  if (ctx.config().discovery == DiscoveryMethod::epmd) return;
  const Duration interval = ctx.config().polling_interval;
  // Real nodes do not start in the same instant, so their polls are out of phase.
  ctx.arm(Beam::Timer::poll, std::exchange(has_polled_, true)
                                 ? interval
                                 : interval - Duration{static_cast<std::int64_t>(ctx.random().below(
                                                  static_cast<std::uint64_t>(interval.count())))});
}

}  // namespace netsplit::erlang
