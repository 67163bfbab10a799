#include "sim/protocols/autoscaler/autoscaler.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "sim/base/say.hpp"

namespace netsplit::autoscaling {

static_assert(Protocol<Autoscaler>);

using pods::State;

namespace {

constexpr Text kBusy{"its pods use {0}% of their processors, and {1}% is the target",
                     "sus pods usan el {0} % de sus procesadores, y el objetivo es el {1} %"};
constexpr Text kFull{"its pods have {0} {0:request|requests} each on average, and {1} is the target",
                     "sus pods tienen de media {0} {0:petición|peticiones} cada uno, y el objetivo es {1}"};
constexpr Text kBounds{"there may be {0} to {1} pods", "puede haber entre {0} y {1} pods"};

/// A shorter or briefer queue also occurs by chance in a healthy pod.
constexpr std::uint32_t kStalledRequests = 3, kStalledReadings = 3;

Target target_of(const Autoscaler::Config& config) {
  if (const auto* cpu = std::get_if<CpuMetric>(&config.metric))
    return {true, std::llround(cpu->average_utilization.value * 100)};
  return {false, std::int64_t{std::get<RequestsMetric>(config.metric).average_value} * 1000};
}

Behavior behavior_of(const Autoscaler::Config& c) {
  return {.up = {c.scale_up_percent, c.scale_up_pods, c.scale_up_period, c.scale_up_stabilization_window,
                 c.scale_up_select_policy},
          .down = {c.scale_down_percent, c.scale_down_pods, c.scale_down_period,
                   c.scale_down_stabilization_window, c.scale_down_select_policy},
          .min_replicas = c.min_replicas,
          .max_replicas = c.max_replicas};
}

/// All nodes that can have one of its pods.
NodeSet candidates(Context<Autoscaler>& ctx) {
  if (!ctx.config().pods.empty()) return ctx.config().pods;
  const auto all = ctx.peers<pods::Port>();
  return {all.begin(), all.end()};
}

}  // namespace

void Autoscaler::on_start(Ctx& ctx) {
  const Config& config = ctx.config();
  const bool is_first = durable.replicas == 0;
  if (const auto deployment = ctx.use<k8s::Scalable>()) {
    durable.replicas = deployment->replicas();
  } else if (is_first) {
    durable.replicas = std::clamp(config.replicas, config.min_replicas, config.max_replicas);
    for (const NodeId node : candidates(ctx)) {
      if (durable.placed.size() == durable.replicas) break;
      durable.placed.push_back(node);
      ctx.send(node, pods::Create{true});
    }
  }
  history_.begin(ctx.now(), durable.replicas);
  arm_rhythms(ctx);
}

void Autoscaler::on_configured(Ctx& ctx) { arm_rhythms(ctx); }

/// The metrics server and the autoscaler do not know of each other's rhythm.
void Autoscaler::arm_rhythms(Ctx& ctx) {
  const Duration resolution = ctx.config().metric_resolution;
  const auto phase = ctx.random().below(static_cast<std::uint64_t>(resolution.count()));
  ctx.arm_every(Timer::scrape, Duration{static_cast<std::int64_t>(phase) + 1}, resolution, {});
  ctx.arm_every(Timer::sync, ctx.config().sync_period);
}

void Autoscaler::on_timer(Ctx& ctx, Timer timer) {
  if (const auto deployment = ctx.use<k8s::Scalable>()) {
    durable.replicas = deployment->replicas();
    durable.placed = deployment->active_pods();
  }
  if (timer == Timer::scrape) scrape(ctx);
  else sync(ctx);
}

void Autoscaler::scrape(Ctx& ctx) {
  for (auto& [node, pod] : pods_) {
    if (!pod.answered) pod.value.reset();
    pod.answered = false;
  }
  for (const NodeId node : durable.placed) ctx.send(node, pods::AskUse{});
}

/// As the metrics server does, it makes a value of two readings of a counter.
void Autoscaler::on_message(Ctx& ctx, NodeId from, const pods::UseIs& use) {
  Known& pod = pods_[from];
  pod.answered = true;
  if (std::holds_alternative<RequestsMetric>(ctx.config().metric)) {
    pod.value = std::int64_t{use.requests} * 1000;
  } else if (pod.counters && use.available > pod.counters->available) {
    pod.value = (use.used - pod.counters->used) * 1000 / (use.available - pod.counters->available);
  }
  pod.counters = use;
  pod.stalled_readings = use.stalled >= kStalledRequests ? pod.stalled_readings + 1 : 0;
  if (pod.value) pod.was_measured = true;
}

void Autoscaler::on_message(Ctx& ctx, NodeId from, const pods::PodIs& pod) {
  const auto [found, is_new] = pods_.try_emplace(from);
  Known& known = found->second;
  if (is_new || known.state != pod.state) {
    if (pod.state == State::starting) known = {.started = ctx.now()};
    known.state = pod.state;
    known.since = ctx.now();
  }
  if (ctx.use<k8s::Scalable>()) return;
  const bool is_placed = contains(durable.placed, from);
  if (is_placed && pod.state == State::off) ctx.send(from, pods::Create{});
  if (!is_placed && (pod.state != State::off && pod.state != State::ending)) ctx.send(from, pods::Delete{});
  if (!is_placed && pod.state == State::off) place(ctx);
}

void Autoscaler::sync(Ctx& ctx) {
  const Config& config = ctx.config();
  const std::uint32_t current = durable.replicas;
  const std::uint32_t within = std::clamp(current, config.min_replicas, config.max_replicas);
  if (within != current) {
    history_.add(ctx.now(), {current, within});
    ctx.mark(Scales{current, within}, {.says = say(kBounds, config.min_replicas, config.max_replicas)});
    durable.replicas = within;
    return place(ctx);
  }
  const PodMetrics known = metrics(ctx);
  const Target target = target_of(config);
  const auto recommended = replicas_for(known, target, config.tolerance.value, current);
  if (std::exchange(had_metrics_, recommended.has_value()) && !recommended) ctx.mark(MetricsMissing{});
  if (!recommended) return;
  average_ = average(known.values, target);
  const bool is_at_most = current == config.max_replicas && *recommended > current;
  if (!std::exchange(is_at_most_, is_at_most) && is_at_most) ctx.mark(AtMaxReplicas{*recommended, current});
  const std::uint32_t next = history_.next(ctx.now(), {current, *recommended}, behavior_of(config));
  const bool is_held_back = *recommended > current && next == current && !is_at_most;
  if (!std::exchange(is_held_back_, is_held_back) && is_held_back)
    ctx.mark(ScaleUpWaits{*recommended, current});
  const bool ignores_queues = target.is_utilization && average_ < target.value && are_pods_stalled();
  if (!std::exchange(ignores_queues_, ignores_queues) && ignores_queues) {
    ctx.mark(CpuBelowTarget{average_, target.value});
    ctx.follow({});
  }
  scale(ctx, next);
}

bool Autoscaler::are_pods_stalled() const {
  bool has_ready_pod = false;
  for (const NodeId node : durable.placed) {
    const auto found = pods_.find(node);
    if (found == pods_.end() || found->second.state != State::ready || !found->second.value) continue;
    if (found->second.stalled_readings < kStalledReadings) return false;
    has_ready_pod = true;
  }
  return has_ready_pod;
}

void Autoscaler::scale(Ctx& ctx, std::uint32_t replicas) {
  const std::uint32_t current = durable.replicas;
  if (replicas == current) return;
  history_.add(ctx.now(), {current, replicas});
  const Target target = target_of(ctx.config());
  const std::int64_t unit = target.is_utilization ? 1 : 1000;
  ctx.mark(Scales{current, replicas},
           {.says = say(target.is_utilization ? kBusy : kFull, average_ / unit, target.value / unit)});
  durable.replicas = replicas;
  place(ctx);
}

/// Source: groupPods in replica_calculator.go. Of a pod that has just started, the processor's use counts
/// only while it is ready.
PodMetrics Autoscaler::metrics(Ctx& ctx) const {
  const bool is_cpu = std::holds_alternative<CpuMetric>(ctx.config().metric);
  PodMetrics metrics;
  metrics.unready =
      durable.replicas - std::min(durable.replicas, static_cast<std::uint32_t>(durable.placed.size()));
  for (const NodeId node : durable.placed) {
    const auto found = pods_.find(node);
    const Known pod = found == pods_.end() ? Known{} : found->second;
    const bool runs = pod.state == State::ready || pod.state == State::unready;
    const bool is_new =
        is_cpu && pod.started && ctx.now() - *pod.started < ctx.config().cpu_initialization_period;
    if (!runs || (is_new && (pod.state == State::unready || !pod.was_measured))) ++metrics.unready;
    else if (pod.value) metrics.values.push_back(*pod.value);
    else ++metrics.missing;
  }
  return metrics;
}

void Autoscaler::place(Ctx& ctx) {
  if (ctx.use<k8s::Scalable>()) return ctx.request(k8s::ScaleTo{durable.replicas});
  while (durable.placed.size() > durable.replicas) {
    const NodeId node = next_to_end();
    std::erase(durable.placed, node);
    ctx.send(node, pods::Delete{});
  }
  for (const NodeId node : candidates(ctx)) {
    if (durable.placed.size() == durable.replicas) break;
    const auto found = pods_.find(node);
    if (found == pods_.end() || found->second.state != State::off || contains(durable.placed, node)) continue;
    durable.placed.insert(std::lower_bound(durable.placed.begin(), durable.placed.end(), node), node);
    ctx.send(node, pods::Create{});
  }
  const std::uint32_t unscheduled = durable.replicas - static_cast<std::uint32_t>(durable.placed.size());
  if (unscheduled > unscheduled_) ctx.mark(FailedScheduling{unscheduled});
  unscheduled_ = unscheduled;
}

/// Source: ActivePodsWithRanks in Kubernetes, pkg/controller/controller_utils.go.
NodeId Autoscaler::next_to_end() const {
  const auto rank = [&](NodeId node) {
    const auto found = pods_.find(node);
    if (found == pods_.end()) return std::tuple(false, LocalTime{}, node);
    return std::tuple(found->second.state != State::ready, found->second.since, node);
  };
  return *std::max_element(durable.placed.begin(), durable.placed.end(),
                           [&](NodeId a, NodeId b) { return rank(a) < rank(b); });
}

}  // namespace netsplit::autoscaling

namespace netsplit::protocols {
ProtocolInfo autoscaler() { return describe<Autoscaler>(); }
}  // namespace netsplit::protocols
