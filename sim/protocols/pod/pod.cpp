#include "sim/protocols/pod/pod.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/law.hpp"
#include "sim/base/say.hpp"

namespace netsplit {

static_assert(Protocol<Pod>);

using pods::State;

namespace {
/// Kubernetes, pkg/kubelet/status/status_manager.go: syncPeriod.
constexpr Duration kStatusSync = std::chrono::seconds{10};
/// An autoscaler has no list of endpoints. Its pods get SIGTERM so long after they have told the balancers.
constexpr Duration kDrain = std::chrono::seconds{1};
/// Kubernetes, "Pod Lifecycle": the back-off between restarts, and the running time that resets it.
constexpr Duration kFirstRestartWait = std::chrono::seconds{10},
                   kLongestRestartWait = std::chrono::seconds{300},
                   kRestartWaitReset = std::chrono::minutes{10};
/// The least time from the end of the preStop hook to SIGKILL. Kubelet: minimumGracePeriodInSeconds.
constexpr Duration kLeastGrace = std::chrono::seconds{2};
constexpr Text kWellAgain{"its readiness probe succeeds again", "su readiness-probe vuelve a ir bien"};
constexpr Text kNoReadinessProbe{"it has no readiness probe, although its process is still starting",
                                 "no tiene readiness-probe, aunque su proceso todavía está arrancando"};
constexpr Text kRequestsCut{
    "termination-grace-period is over, with {0} unfinished {0:request|requests}",
    "se acabó termination-grace-period, con {0} {0:petición|peticiones} sin terminar"};
}  // namespace

void Pod::Config::fields(Fields<Config>& f) {
  f("start-up", &Config::start_up,
    {"time that the process needs to start; probes fail meanwhile",
     "tiempo que tarda en arrancar el proceso; mientras tanto, las comprobaciones fallan"});
  f("termination-grace-period", &Config::termination_grace_period,
    {"time from the deletion of a pod until SIGKILL", "tiempo desde que se elimina un pod hasta SIGKILL"})
      .may_raise();
  f("liveness-probe", &Config::liveness_probe,
    {"a container that fails this probe is restarted",
     "el contenedor que no supera esta comprobación se reinicia"})
      .may_become("http-get");
  f("readiness-probe", &Config::readiness_probe,
    {"a container that fails this probe gets no requests",
     "el contenedor que no supera esta comprobación no recibe peticiones"})
      .may_become("http-get");
  f("startup-probe", &Config::startup_probe,
    {"the other probes wait until this one succeeds; a container that fails it is restarted",
     "las demás comprobaciones esperan a que esta vaya bien; el contenedor que no la supera se reinicia"})
      .may_become("http-get");
  f("image-pull", &Config::image_pull,
    {"time from the order to create the pod until its container starts",
     "tiempo desde la orden de crear el pod hasta que arranca su contenedor"});
  f("pre-stop", &Config::pre_stop,
    {"time that the preStop hook waits before SIGTERM; a part of the grace period",
     "tiempo que espera el preStop antes de SIGTERM; forma parte del periodo de gracia"})
      .may_raise()
      .may_become("5s");
  f.word("phase", &Config::phase, kPeriodPhases, kPeriodPhaseHelp);
}

void Pod::on_start(Ctx& ctx) {
  time_counted_ = ctx.now();
  Stream of_host = ctx.stream_of_host();
  const bool has_phase = !ctx.peers<k8s::Api>().empty();
  ctx.arm_every(Timer::tell, has_phase ? draw_phase(of_host, kStatusSync) : kStatusSync, kStatusSync, {});
  ctx.stop_above();
  const bool has_controller = !ctx.peers<pods::Metrics>().empty() || !ctx.peers<k8s::Api>().empty();
  if (!has_controller && !std::exchange(durable.wanted, true)) durable.assigned.pod.runs_already = true;
  if (durable.wanted) create(ctx);
  else tell(ctx);
}

void Pod::on_message(Ctx& ctx, NodeId, const pods::Create& order) {
  durable.wanted = true;
  if (stage_ != Stage::none) return;
  durable.assigned.pod.runs_already = order.runs_already;
  create(ctx);
}

void Pod::on_message(Ctx& ctx, NodeId, const pods::Delete&) {
  durable.wanted = false;
  remove(ctx, kDrain);
}

void Pod::on_message(Ctx& ctx, NodeId from, const k8s::Assignment& assignment) {
  if (assignment.generation <= durable.assigned.generation) return;
  durable.assigned = assignment;
  durable.api_server = from;
  durable.wanted = assignment.pod.id != 0;
  if (stage_ == Stage::none && durable.wanted) create(ctx);
  else if (assignment.pod.id != spec_.id) remove(ctx);
  ctx.arm(Timer::report, Duration{0});
}

void Pod::on_request(Ctx& ctx, const k8s::SetDeletionCost& request) {
  if (std::exchange(deletion_cost_, request.cost) != request.cost) ctx.arm(Timer::report, Duration{0});
}

/// The step has already sent SIGTERM to the process, and the node ends with it.
void Pod::on_leave(Ctx& ctx) {
  leaves_ = true;
  disarm_probes(ctx);
  if (stage_ != Stage::none) {
    stage_ = Stage::stopping;
    become(ctx, State::ending);
  }
  report(ctx);
}

void Pod::on_message(Ctx& ctx, NodeId from, const pods::AskUse&) {
  if (!is_measured_) return;
  count_work(ctx.running_time());
  ctx.send(from, pods::UseIs{used_, ctx.now() - runs_since_, work_.requests,
                             work_.working < work_.workers ? work_.waiting : 0});
}

void Pod::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::ready: return run(ctx);
    case Timer::probe: return probe(ctx, static_cast<ProbeKind>(subject.value % kProbeKinds.size()));
    case Timer::probe_timeout: return judge(ctx, static_cast<ProbeKind>(subject.value), false);
    case Timer::tell: count_time(ctx); return tell(ctx);
    case Timer::report: return report(ctx);
    case Timer::start: return start_container(ctx);
    case Timer::sigterm: return has_process_ ? ctx.terminate_above() : on_process_ended(ctx);
    case Timer::kill:
      if (work_.requests == 0) ctx.mark(PodKilled{});
      else ctx.mark(PodKilled{work_.requests}, {say(kRequestsCut, work_.requests)});
      return ctx.kill_above();
  }
}

void Pod::create(Ctx& ctx) {
  spec_ = durable.assigned.pod;
  durable.assigned.pod.runs_already = false;
  ordered_ = created_ = container_started_ = ctx.now();
  is_deleted_ = false;
  restarts_ = deletion_cost_ = 0;
  back_off_ = Duration{0};
  const bool has_phase = spec_.runs_already && ctx.config().phase == PeriodPhase::random;
  earlier_life_ = has_phase ? draw_phase(ctx.random(), std::chrono::hours{1}) : Duration{0};
  // The first pods of a deployment must pass their probes. Others count as ready from the start.
  if (!spec_.runs_already || (spec_.id != 0 && settings(ctx, ProbeKind::readiness) != nullptr))
    become(ctx, State::starting);
  if (std::exchange(spec_.runs_already, false)) {
    arm_probes(ctx);
    return run(ctx);
  }
  stage_ = Stage::pulling;
  ctx.arm(Timer::start, draw(ctx.config().image_pull, ctx.random().unit()));
}

void Pod::start_container(Ctx& ctx) {
  stage_ = Stage::starting_up;
  container_started_ = ctx.now();
  arm_probes(ctx);
  report(ctx);
  if (spec_.id != 0 && settings(ctx, ProbeKind::readiness) == nullptr && !awaits_startup_probe_)
    become_ready(ctx, &kNoReadinessProbe);
  if (!spec_.never_starts) ctx.arm(Timer::ready, ctx.work(draw(ctx.config().start_up, ctx.random().unit())));
}

void Pod::run(Ctx& ctx) {
  used_ = Duration{0};
  runs_since_ = ctx.now();
  work_counted_ = ctx.running_time();
  // A start-up may end during the preStop hook.
  if (stage_ != Stage::stopping) stage_ = Stage::running;
  is_process_ready_ = has_process_ = true;
  const auto former_pod = std::exchange(durable.disk_of, spec_.id);
  if (former_pod == spec_.id || spec_.keeps_disk) ctx.start_above();
  else if (former_pod == 0) ctx.start_above_with_empty_disk();
  else ctx.start_above_with_new_name();
  if (state_ == State::ending) return;
  if (state_ == State::off || (settings(ctx, ProbeKind::readiness) == nullptr && !awaits_startup_probe_))
    become_ready(ctx);
}

void Pod::become_ready(Ctx& ctx, const Text* why) {
  if (state_ == State::unready) ctx.mark(PodReady{ctx.now() - ordered_}, {.says = say(kWellAgain)});
  else if (state_ == State::starting && why != nullptr) ctx.mark(PodReady{ctx.now() - ordered_}, {say(*why)});
  else if (state_ == State::starting) ctx.mark(PodReady{ctx.now() - ordered_});
  become(ctx, State::ready);
}

/// The kubelet runs the preStop hook also while the process starts.
bool Pod::ends_slowly(const Ctx& ctx) const {
  return stage_ >= Stage::running || (stage_ == Stage::starting_up && ctx.config().pre_stop > Duration{0});
}

void Pod::remove(Ctx& ctx, Duration least_wait) {
  is_deleted_ = true;
  if (ends_slowly(ctx) && state_ != State::ending) {
    disarm_probes(ctx);
    become(ctx, State::ending);
  }
  if (stage_ != Stage::none) stop_container(ctx, least_wait);
}

void Pod::stop_container(Ctx& ctx, Duration least_wait) {
  if (stage_ == Stage::stopping) return;
  if (!ends_slowly(ctx)) return on_process_ended(ctx);
  stage_ = Stage::stopping;
  // A container that is restarted stays ready until it ends or fails its readiness probe.
  disarm_probe(ctx, ProbeKind::liveness);
  disarm_probe(ctx, ProbeKind::startup);
  const Duration grace = ctx.config().termination_grace_period, hook = ctx.config().pre_stop;
  const Duration wait = std::min(std::max(hook, least_wait), grace);
  ctx.arm(Timer::kill, std::max(grace, std::min(hook, grace) + kLeastGrace));
  if (wait > Duration{0}) ctx.arm(Timer::sigterm, wait);
  else ctx.terminate_above();
}

void Pod::on_process_ended(Ctx& ctx) {
  for (const Timer timer : {Timer::start, Timer::ready, Timer::sigterm, Timer::kill}) ctx.disarm(timer);
  disarm_probes(ctx);
  is_measured_ = has_process_ = false;
  work_ = {};
  if (!is_deleted_) return restart_container(ctx);
  stage_ = Stage::none;
  failed_probe_.reset();
  spec_ = {};
  become(ctx, State::off);
  if (durable.wanted) create(ctx);
}

void Pod::restart_container(Ctx& ctx) {
  if (ctx.now() - container_started_ >= kRestartWaitReset) back_off_ = Duration{0};
  ++restarts_;
  ordered_ = ctx.now() + back_off_;
  stage_ = Stage::backing_off;
  Because because{.says = {}};
  if (const auto probe = std::exchange(failed_probe_, {})) because.marks.push_back(*probe);
  ctx.mark(ContainerEnded{back_off_}, because);
  become(ctx, State::starting);
  ctx.arm(Timer::start, back_off_);
  back_off_ = std::clamp(2 * back_off_, kFirstRestartWait, kLongestRestartWait);
}

void Pod::become(Ctx& ctx, State state) {
  count_time(ctx);
  state_ = state;
  tell(ctx);
}

void Pod::tell(Ctx& ctx) const {
  for (const NodeId watcher : ctx.peers<pods::Watch>()) ctx.send(watcher, pods::PodIs{state_});
  // One report covers all changes of this instant.
  if (!ctx.peers<k8s::Api>().empty()) ctx.arm(Timer::report, Duration{0});
}

void Pod::report(Ctx& ctx) const {
  for (const NodeId api : ctx.peers<k8s::Api>())
    ctx.send(api, k8s::NodeStatus{ctx.now(), durable.assigned.generation, spec_.id, restarts_, deletion_cost_,
                                  state_, stage_ > Stage::pulling, leaves_});
}

void Pod::count_time(Ctx& ctx) {
  if (state_ != State::off) ctx.add(0, ctx.now() - time_counted_);
  time_counted_ = ctx.now();
}

void Pod::work_is(LocalTime now, const ContainerWork& work) {
  count_work(now);
  is_measured_ = true;
  work_ = work;
}

void Pod::count_work(LocalTime now) {
  const Duration time = now - work_counted_;
  // In this order no product is too large, however many workers there are.
  used_ += time / work_.workers * work_.working + time % work_.workers * work_.working / work_.workers;
  work_counted_ = now;
}

void Pod::badge(const Pod& self, Badge& b) {
  if (self.stage_ == Stage::none) return;
  b.row({.name = Value::text(""),
         .entries = {{.text = fmt::format("v{}", self.spec_.version), .colour = self.spec_.version}}});
  b.value({"pod", "pod"}, pods::kStatesSaid[static_cast<std::size_t>(self.state_)]);
}

void Pod::observe(Observed<Pod>& o) {
  o.word("pod", [](const Pod& p) { return pods::kStates[static_cast<std::size_t>(p.state_)]; }, pods::kStates,
         {"state of its pod", "estado de su pod"});
  o.number("pod-restart-count", [](const Pod& p) { return p.restarts_; },
           {"restarts of its container", "reinicios de su contenedor"});
  o.number("pod-version", [](const Pod& p) { return p.stage_ == Stage::none ? 0 : p.spec_.version; },
           {"version of its pod; 0 without a pod", "versión de su pod; 0 si no tiene"});
}

}  // namespace netsplit

namespace netsplit::protocols {
ProtocolInfo pod() { return describe<Pod>(); }
}  // namespace netsplit::protocols
