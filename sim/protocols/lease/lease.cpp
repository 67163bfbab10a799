#include "sim/protocols/lease/lease.hpp"

#include <fmt/format.h>

#include "sim/base/say.hpp"

namespace netsplit {

static_assert(Protocol<Lease>);

namespace {
constexpr Text kLeaseExpired{"the last holder did not renew it in time",
                             "el último titular no la renovó a tiempo"};
}  // namespace

void Lease::Config::fields(Fields<Config>& f) {
  f("heartbeat-timeout", &Config::heartbeat_timeout,
    {"the holder loses the lease if it does not renew it within this time",
     "el titular pierde la concesión si no la renueva en este tiempo"})
      .at_least(std::chrono::milliseconds{1})
      .may_raise();
  f("work", &Config::work, {"time that an answer takes", "tiempo que tarda una respuesta"});
}

void Lease::badge(const Lease& self, Badge& b) {
  const Durable& lease = self.durable;
  const LocalTime ends = lease.heard + b.config<Config>().heartbeat_timeout;
  if (lease.owner == kNobody || ends <= b.now())
    b.value({"lease", "concesión"},
            lease.singleton_owner == kNobody ? Text{"free", "libre"} : Text{"singleton", "singleton"});
  else
    b.timer({.label = {"the lease of {}", "la concesión de {}"},
             .start = lease.heard,
             .deadline = ends,
             .about = lease.owner});
}

void Lease::observe(Observed<Lease>& o) {
  o.nodes("owner",
          [](const Lease& l) { return l.durable.owner == kNobody ? NodeSet{} : NodeSet{l.durable.owner}; },
          {"the lease holder", "el titular de la concesión"});
  o.number("fence", [](const Lease& l) { return l.durable.fence; },
           {"the last fencing number", "el último número de fencing"});
}

void Lease::views(Views<Lease>& v) {
  v.placement("holder", {"the lease holder and the nodes that wait for an answer",
                         "el titular de la concesión y los nodos que esperan respuesta"})
      .rows([](const Lease& l, ViewRows& rows) {
        rows.add("lease", l.durable.owner, l.durable.owner == kNobody ? "free" : "held");
        std::int64_t place = 0;
        for (const Question& question : l.waiting_)
          rows.add(fmt::format("question {}", ++place), question.asker, "waits");
      });
}

void Lease::on_message(Context<Lease>& ctx, NodeId from, const leasing::Acquire& acquire) {
  const Question question{from, acquire.number, acquire.is_repeated};
  const Duration work = ctx.work(ctx.config().work);
  if (work == Duration{0} && waiting_.empty()) return answer(ctx, question);
  waiting_.push_back(question);
  if (waiting_.size() == 1) ctx.arm(Timer::answer, work);
}

void Lease::on_timer(Context<Lease>& ctx, Timer) {
  answer(ctx, waiting_.front());
  waiting_.pop_front();
  if (!waiting_.empty()) ctx.arm(Timer::answer, ctx.work(ctx.config().work));
}

void Lease::answer(Context<Lease>& ctx, const Question& question) {
  const bool is_free =
      durable.owner == kNobody || ctx.now() - durable.heard >= ctx.config().heartbeat_timeout;
  const bool granted = is_free || durable.owner == question.asker;
  if (granted && durable.owner == kNobody) ctx.mark(LeaseGranted{question.asker});
  else if (granted && durable.owner != question.asker)
    ctx.mark(LeaseGranted{question.asker}, {.says = say(kLeaseExpired), .causes = {ctx.cause()}});
  if (granted)
    durable = {question.asker, ctx.now(), durable.fence + 1, durable.singleton_owner,
               durable.singleton_heard};
  else if (!question.is_repeated) ctx.mark(LeaseRefused{question.asker, durable.owner});
  if (granted) ctx.wrote(kOwner, {.peer = durable.owner});
  else ctx.decide(kOwner, {.peer = durable.owner});
  ctx.send(question.asker, leasing::Answer{question.number, granted, granted ? durable.fence : 0});
}

void Lease::on_message(Context<Lease>&, NodeId from, const leasing::Release& release) {
  if (durable.owner == from && (release.fence == 0 || release.fence == durable.fence))
    durable.owner = kNobody;
}

void Lease::on_message(Context<Lease>& ctx, NodeId from, const leasing::AcquireForSingleton& acquire) {
  if (durable.singleton_owner == kNobody || ctx.now() - durable.singleton_heard >= acquire.heartbeat_timeout)
    durable.singleton_owner = from;
  if (durable.singleton_owner == from) durable.singleton_heard = ctx.now();
  ctx.send(from, leasing::AnswerForSingleton{acquire.number, durable.singleton_owner == from});
}

void Lease::on_message(Context<Lease>&, NodeId from, const leasing::ReleaseForSingleton&) {
  if (durable.singleton_owner == from) durable.singleton_owner = kNobody;
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo lease() { return describe<Lease>(); }
}  // namespace netsplit::protocols
