// The singleton's lease. Source: ClusterSingletonManager.scala, state AcquiringLease, and LeaseActor.scala of
// the Kubernetes lease.

#include <utility>

#include "sim/base/say.hpp"
#include "sim/protocols/singleton/singleton.hpp"

namespace netsplit {
namespace {

/// The real request uses TCP, so one lost packet does not fail it.
constexpr Duration kLeaseResend = std::chrono::seconds{1};

constexpr Text kHasOwnLease{"{{node}} is the oldest member, and has got the lease",
                            "{{node}} es el miembro más antiguo y ha obtenido la concesión"};
constexpr Text kLeaseIsTaken{"another node still holds it", "otro nodo aún la tiene"};
constexpr Text kLeaseIsSilent{
    "the lease service has not answered within lease-operation-timeout",
    "el servicio de concesiones no ha respondido dentro de lease-operation-timeout"};
constexpr Text kLostOwnLease{"{{node}} could not renew its lease",
                             "{{node}} no ha podido renovar su concesión"};

}  // namespace

void Singleton::ask_for_lease(Ctx& ctx) {
  if (ctx.peers<leasing::SingletonRequests>().empty()) return;
  send_lease_request(ctx);
  ctx.arm(Timer::lease_silent, ctx.config().lease_operation_timeout);
}

void Singleton::send_lease_request(Ctx& ctx) const {
  ctx.send(ctx.peers<leasing::SingletonRequests>().front(),
           leasing::AcquireForSingleton{lease_request_, ctx.config().lease_heartbeat_timeout});
  ctx.arm(Timer::resend_lease, kLeaseResend);
}

void Singleton::on_message(Ctx& ctx, NodeId, const leasing::AnswerForSingleton& answer) {
  if (answer.number == lease_request_) lease_answered(ctx, answer.granted);
}

void Singleton::lease_answered(Ctx& ctx, std::optional<bool> answer) {
  end_lease_request(ctx);
  if (state_ != State::oldest) return;
  const bool is_granted = answer.value_or(false);
  if (!is_granted && std::exchange(runs_, false)) {
    ctx.mark(InstanceStopped{}, {say(kLostOwnLease)});
    ctx.indicate(InstanceChanged{false});
    return ask_for_lease(ctx);
  }
  if (!std::exchange(waits_for_lease_, !is_granted) && !is_granted) {
    if (!answer)
      ctx.missing(ctx.peers<leasing::SingletonRequests>().front(),
                  ctx.now() - ctx.config().lease_operation_timeout);
    ctx.mark(WaitsForLease{}, {say(answer ? kLeaseIsTaken : kLeaseIsSilent)});
  }
  ctx.arm(Timer::ask_lease,
          is_granted ? ctx.config().lease_heartbeat_interval : ctx.config().lease_retry_interval);
  if (is_granted && !runs_) start_instance(ctx, say(kHasOwnLease));
}

void Singleton::end_lease_request(Ctx& ctx) {
  ++lease_request_;
  for (const Timer timer : {Timer::ask_lease, Timer::resend_lease, Timer::lease_silent}) ctx.disarm(timer);
}

void Singleton::release_lease(Ctx& ctx) {
  end_lease_request(ctx);
  if (const auto services = ctx.peers<leasing::SingletonRequests>(); !services.empty())
    ctx.send(services.front(), leasing::ReleaseForSingleton{});
}

}  // namespace netsplit
