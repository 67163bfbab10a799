// A pod's probes: when they are sent, and what their answers lead to.

#include "sim/protocols/pod/probes.hpp"

#include "sim/base/say.hpp"
#include "sim/protocols/pod/pod.hpp"
#include "sim/protocols/services/serving.hpp"

namespace netsplit {

using pods::State;

namespace {

/// Names the operation in the reason, if the probe runs one.
void mark_failed_probes(Context<Pod>& ctx, const auto& mark, const HttpGetProbe& probe) {
  constexpr Text kProbedOperation{
      "the operation \"{1}\" failed or was late in {0} {0:probe|probes in a row}",
      "la operación \"{1}\" falló o tardó demasiado en {0} {0:comprobación|comprobaciones seguidas}"};
  if (probe.operation.empty()) ctx.mark(mark);
  else ctx.mark(mark, {.says = say(kProbedOperation, probe.failure_threshold, probe.operation.text())});
}

}  // namespace

void HttpGetProbe::fields(Fields<HttpGetProbe>& f) {
  f("initial-delay", &HttpGetProbe::initial_delay,
    {"time after the container's start in which probes are skipped",
     "tiempo sin comprobaciones tras el arranque del contenedor"})
      .may_raise()
      .may_become("30s");
  f("period", &HttpGetProbe::period, {"time between two probes", "tiempo entre dos comprobaciones"})
      .at_least(std::chrono::microseconds{1})
      .tunable();
  f("timeout", &HttpGetProbe::timeout,
    {"a probe fails if it gets no answer within this time",
     "una comprobación falla si no recibe respuesta en este tiempo"})
      .at_least(std::chrono::microseconds{1})
      .may_raise();
  f("success-threshold", &HttpGetProbe::success_threshold,
    {"consecutive successes after which the container is healthy again",
     "éxitos seguidos tras los que el contenedor vuelve a considerarse sano"})
      .at_least(1);
  f("failure-threshold", &HttpGetProbe::failure_threshold,
    {"consecutive failures after which the container is unhealthy",
     "fallos seguidos tras los que el contenedor deja de considerarse sano"})
      .at_least(1)
      .may_raise();
  f("operation", &HttpGetProbe::operation,
    {"the operation of a service that each probe runs, with its calls and queries",
     "la operación de un servicio que ejecuta cada comprobación, con sus llamadas y consultas"})
      .synonyms("path");
}

const HttpGetProbe* Pod::settings(Ctx& ctx, ProbeKind kind) {
  const Config& config = ctx.config();
  if (kind == ProbeKind::startup) return std::get_if<HttpGetProbe>(&config.startup_probe);
  return std::get_if<HttpGetProbe>(kind == ProbeKind::liveness ? &config.liveness_probe
                                                               : &config.readiness_probe);
}

void Pod::arm_probes(Ctx& ctx) {
  probes_ = {Probing{ProbeResult(true)}, Probing{ProbeResult(state_ == State::off)},
             Probing{ProbeResult(true)}};
  awaits_startup_probe_ = settings(ctx, ProbeKind::startup) != nullptr;
  for (const ProbeKind kind : kProbeKinds)
    if ((kind == ProbeKind::startup) == awaits_startup_probe_) arm_probe(ctx, kind);
}

/// Source: pkg/kubelet/prober/worker.go. A probe's ticker starts with the pod, just before its first
/// container. Ticks within the container's initial delay are skipped. The kubelet restarts the ticker of a
/// readiness probe as soon as the container has started.
void Pod::arm_probe(Ctx& ctx, ProbeKind kind) const {
  const HttpGetProbe* const probe = settings(ctx, kind);
  if (probe == nullptr) return;
  // The pods of time 0 have been running for some time.
  const bool ticks_now = kind == ProbeKind::readiness || stage_ == Stage::none;
  const LocalTime origin = ticks_now ? ctx.now() : created_ - earlier_life_;
  const Duration skipped = std::max(ctx.now(), container_started_ + probe->initial_delay) - origin;
  const std::int64_t tick = (skipped + probe->period - Duration{ticks_now ? 1 : 0}) / probe->period;
  Duration first = origin + tick * probe->period - ctx.now() + Duration{1};
  if (ticks_now && restarts_ == 0 && earlier_life_ > Duration{0}) {
    // The first probe does not wait for the phase, because the pod is not ready without it.
    ctx.arm(Timer::probe, first, extra_key(kind));
    first += probe->period - earlier_life_ % probe->period;
  }
  ctx.arm_every(Timer::probe, first, probe->period, key(kind));
}

void Pod::disarm_probe(Ctx& ctx, ProbeKind kind) {
  probes_[static_cast<std::size_t>(kind)].asked = 0;
  ctx.disarm(Timer::probe, key(kind));
  ctx.disarm(Timer::probe, extra_key(kind));
  ctx.disarm(Timer::probe_timeout, key(kind));
}

void Pod::disarm_probes(Ctx& ctx) {
  for (const ProbeKind kind : kProbeKinds) disarm_probe(ctx, kind);
}

/// One that has no answer yet is not followed by another one.
void Pod::probe(Ctx& ctx, ProbeKind kind) {
  Probing& probing = probes_[static_cast<std::size_t>(kind)];
  const HttpGetProbe* probe = settings(ctx, kind);
  if (probe == nullptr || probing.asked != 0) return;
  if (!has_process_) return judge(ctx, kind, false);
  probing.asked = ++next_probe_;
  ctx.arm(Timer::probe_timeout, probe->timeout, key(kind));
  ctx.indicate(Probe{probing.asked, serving::operation_code(probe->operation)});
  if (!is_measured_) ctx.indicate(k8s::HealthProbe{probing.asked});
}

void Pod::on_request(Ctx& ctx, const ProbeAnswer& answer) {
  for (const ProbeKind kind : kProbeKinds) {
    if (probes_[static_cast<std::size_t>(kind)].asked != answer.number) continue;
    ctx.disarm(Timer::probe_timeout, key(kind));
    return judge(ctx, kind, answer.is_well && (kind != ProbeKind::readiness || is_process_ready_));
  }
}

void Pod::judge(Ctx& ctx, ProbeKind kind, bool went_well) {
  constexpr Text kProbeSucceeds{"the probe succeeds", "la comprobación va bien"};
  Probing& probing = probes_[static_cast<std::size_t>(kind)];
  const HttpGetProbe* probe = settings(ctx, kind);
  probing.asked = 0;
  if (kind == ProbeKind::startup && went_well) {
    awaits_startup_probe_ = false;
    ctx.disarm(Timer::probe, key(kind));
    arm_probe(ctx, ProbeKind::liveness);
    arm_probe(ctx, ProbeKind::readiness);
    if (settings(ctx, ProbeKind::readiness) == nullptr) become_ready(ctx, &kProbeSucceeds);
    return;
  }
  if (probe == nullptr || !probing.result.add(went_well, *probe)) return;
  if (kind == ProbeKind::readiness) {
    if (!went_well) mark_failed_probes(ctx, PodUnready{probe->failure_threshold}, *probe);
    return went_well ? become_ready(ctx, &kProbeSucceeds) : become(ctx, State::unready);
  }
  constexpr Text kStillStarting{"its start-up takes longer than its {} allows",
                                "su arranque dura más de lo que permite su {}"};
  const PodRestarts restarts{probe->failure_threshold};
  if (kind == ProbeKind::liveness && stage_ == Stage::running) mark_failed_probes(ctx, restarts, *probe);
  else
    ctx.mark(restarts,
             {.says = say(kStillStarting, kind == ProbeKind::startup ? "startup-probe" : "liveness-probe")});
  failed_probe_ = ctx.last_mark();
  stop_container(ctx);
}

}  // namespace netsplit
