#include "sim/run/simulation.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/base/random.hpp"
#include "sim/run/formation.hpp"
#include "sim/run/run_briefly.hpp"
#include "sim/run/untested.hpp"

namespace netsplit {
namespace {

/// Up to so many nodes, what events touch is in the cache anyway.
constexpr std::uint32_t kCached = 10'000;
/// Far enough for memory to answer, near enough that the answer is still in the cache.
constexpr std::uint32_t kFetchAhead = 20;
/// Fetching resumes when only so many fetched events are left. The searches for their pages then overlap.
constexpr std::uint32_t kFetchAgain = 6;
/// So many events lie between two looks whether time goes on, and where the things are that events touch.
constexpr std::uint64_t kLook = std::uint64_t{1} << 16U;
/// Events of one instant may be as many as there are pairs of nodes, but they do not bring about each other
/// again and again: so many looks are some 30 million events, each caused by one of the same instant.
constexpr std::uint32_t kMostLooksAtOneInstant = 512;

/// Apart from its caller, which is called after each event and seldom needs it: a Value takes room and care.
[[gnu::noinline]] std::int64_t number_within(const ObservationInfo& info, const void* object) {
  return info.read(object).number;
}

}  // namespace

Simulation::Simulation(std::shared_ptr<const Blueprint> blueprint)
    : run_(std::move(blueprint)), transport_(*run_.blueprint), calls_(*run_.blueprint->wiring) {
  run_.awaits_start.resize(run_.nodes.size());
  for (const Group& group : run_.blueprint->scenario.groups) {
    for (std::uint32_t i = 0; i < group.count; ++i) {
      const NodeId node{group.first.value + i};
      if (group.drift != 0 || group.offset != Duration{0})
        run_.nodes.own_clock(node) = Clock(group.drift, group.offset);
      if (group.absent) {
        run_.set_status(node, NodeStatus::absent);
        continue;
      }
      run_.awaits_start[node.index()] = true;
      run_.scheduler.schedule(kStart, pack(EventKind::start, 0, kNoLayer), node, 0);
    }
  }
  processors_.equip(run_);
  transport_.avoid_absent(run_.nodes);
  faults_.begin(run_);
}

/// Asks each layer once, as two calls for each event would cost more than they save.
void Simulation::find_touched() {
  touched_.resize(run_.stacks.size());
  for (std::size_t l = 0; l < touched_.size(); ++l) {
    const LayerId layer{static_cast<std::uint16_t>(l)};
    const Population& population = run_.stacks.population(layer);
    const auto* const first = static_cast<const std::byte*>(population.address(0));
    const bool several = run_.wiring().groups[run_.layer(layer).group.index()].count > 1;
    const auto* const second = several ? static_cast<const std::byte*>(population.address(1)) : first;
    const Places state{.first = first, .by_node = second - first};
    touched_[l] = {state, state, {state, state, state, state}};
    if (const void* const stream = population.stream_address(0))
      touched_[l].stream = {.first = static_cast<const std::byte*>(stream), .by_node = sizeof(Stream)};
    const auto before = [&](EventKind kind) -> Places& {
      return touched_[l].before[static_cast<std::size_t>(kind)];
    };
    if (run_.bodies.live() != 0)
      before(EventKind::message) = {
          .first = reinterpret_cast<const std::byte*>(&run_.bodies.packet(BodyId{0})),
          .by_data = sizeof(Packet)};
    if (const void* const timers = calls_.timers().address(run_.wiring(), layer, 0, 0))
      before(EventKind::timer) = {
          .first = static_cast<const std::byte*>(timers),
          .by_node = std::ptrdiff_t{run_.layer(layer).timers} * std::ptrdiff_t{sizeof(TimerSlot)},
          .by_index = sizeof(TimerSlot)};
  }
}

/// Asks the cache for what the next events will touch: with many nodes, waiting for memory is most of the
/// work of an event, and these waits can overlap. Inlined into the loop, the only place that calls it.
[[gnu::always_inline]] inline void Simulation::fetch_ahead() {
  if (fetched_ > 0 && --fetched_ > kFetchAgain) return;
  for (; fetched_ < kFetchAhead; ++fetched_) {
    const Event* event = run_.scheduler.upcoming(fetched_);
    if (event == nullptr) break;
    const Tag tag = unpack(event->tag());
    if (tag.layer == kNoLayer || tag.kind > EventKind::timer_about) continue;
    const Touched& touched = touched_[tag.layer.index()];
    const std::ptrdiff_t place = run_.local(tag.layer, event->node);
    __builtin_prefetch(run_.nodes.address(event->node));
    const auto* const state = static_cast<const std::byte*>(touched.state.of(place, *event, tag));
    __builtin_prefetch(state);
    // A message mostly looks at how the state begins, and draws nothing. Which of the two comes is a coin
    // toss that no predictor learns, so it is a factor and not a branch.
    const bool is_timer = tag.kind >= EventKind::timer;
    __builtin_prefetch(state + (touched.state.by_node - 1) * is_timer);
    __builtin_prefetch(touched.stream.first + touched.stream.by_node * place * is_timer);
    const auto* const before = static_cast<const std::byte*>(
        touched.before[static_cast<std::size_t>(tag.kind)].of(place, *event, tag));
    __builtin_prefetch(before);
    // A timer's slot can span two cache lines.
    __builtin_prefetch(before + (sizeof(TimerSlot) - 1) * is_timer);
  }
}

Simulation::State Simulation::run(std::uint64_t events, SimTime until) {
  const RunningHere here(*this);
  try {
    return run_loop(events, until);
  } catch (...) {
    // What an observer throws, a full disk say, stays what it is.
    if (run_.busy == kReadingFields) fail_by_exception();
    throw;
  }
}

Simulation::State Simulation::run_loop(std::uint64_t events, SimTime until) {
  const SimTime limit = std::min(until, run_.blueprint->end());
  const std::uint64_t most_events = run_.blueprint->limits.max_events;
  const bool shuffled = run_.blueprint->scenario.shuffled_ties;
  const Parts parts = this->parts();
  const bool fetches = run_.nodes.size() > kCached;
  const std::atomic<bool>& has_to_return = brief_run_is_over();
  if (fetches) find_touched();
  while (state_ == State::running && events-- != 0) {
    if (run_.counters.events >= most_events) {
      state_ = State::out_of_events;
      break;
    }
    // Steps precede the other events of their instant.
    const SimTime step_at = faults_.next_time();
    const SimTime before = step_at <= limit ? step_at - Duration{1} : limit;
    Event event;
    if (shuffled ? next_shuffled(before, event) : run_.scheduler.next(before, event)) {
      if (fetches) fetch_ahead();
      run_.busy = kReadingFields;
      run_.judge.advance(*this, run_.scheduler.now());
      if (++run_.counters.events % kLook == 0) [[unlikely]] {
        check_time_goes_on(event);
        if (fetches) find_touched();
      }
      handle(parts, event);
    } else if (step_at <= limit) {
      run_.scheduler.advance_to(step_at);
      run_.busy = kReadingFields;
      run_.judge.advance(*this, step_at);
      if (run_.oddities.formed_by == kForever) note_formation();
      run_.busy = {};
      ++run_.counters.events;
      run_.stacks.touch_all();
      faults_.run_step(parts);
    } else {
      run_.scheduler.advance_to(limit);
      if (limit == run_.blueprint->end()) {
        state_ = State::finished;
        finish();
      }
      break;
    }
    if (has_to_return.load(std::memory_order_relaxed)) [[unlikely]]
      break;
  }
  return state_;
}

/// Fails where events bring about each other for ever at one instant: a timer that is armed for 0 s each time
/// it ends, say.
void Simulation::check_time_goes_on(const Event& event) {
  const SimTime now = run_.scheduler.now();
  if (now != standstill_.at) {
    standstill_ = {now, run_.scheduler.next_id(), 0};
    return;
  }
  if (event.id() < standstill_.planned_from) return;
  standstill_.planned_from = run_.scheduler.next_id();
  if (++standstill_.looks < kMostLooksAtOneInstant) return;
  const Tag tag = unpack(event.tag());
  const bool is_timer = tag.kind == EventKind::timer || tag.kind == EventKind::timer_about;
  const bool is_handled = tag.layer != kNoLayer && (is_timer || carries_message(tag.kind));
  run_.busy = is_handled
                  ? Busy{event.node, tag.layer, is_timer ? Call::Kind::timer : Call::Kind::message, tag.index}
                  : Busy{event.node};
  throw CheckFailed(UserText{
      "time does not advance: this instant has a chain of tens of millions of events. "
      "Is a timer armed for 0 s, again and again?",
      "el tiempo no avanza: decenas de millones de eventos en este instante, cada uno causado por otro anterior. "
      "¿Se arma un temporizador para 0 s, una y otra vez?"});
}

void Simulation::note_formation() {
  if (Formation(*run_.blueprint).is_complete_in(*this)) run_.oddities.formed_by = now();
}

bool Simulation::step() {
  run(1, run_.blueprint->end());
  return state_ == State::running;
}

void Simulation::finish() {
  if (judged_) return;
  judged_ = true;
  const RunningHere here(*this);
  run_.busy = kReadingFields;
  try {
    run_.judge.finish(*this, run_.scheduler.now());
    if (state_ == State::finished)
      for (const Untested& one : untested_passes(*this))
        run_.judge.withdraw(one.expectation, std::to_underlying(one.mistake), one.fault);
  } catch (...) {
    fail_by_exception();
  }
}

/// The next event where the events of one instant come in a drawn order.
bool Simulation::next_shuffled(SimTime limit, Event& event) {
  if (next_in_batch_ == batch_.size()) {
    next_in_batch_ = 0;
    run_.scheduler.next_batch(limit, batch_);
    shuffle_batch();
  }
  // A step may have been planned for this very instant meanwhile: then it comes first.
  if (batch_.empty() || batch_[next_in_batch_].time > limit) return false;
  event = batch_[next_in_batch_++];
  return true;
}

/// Another order among the events of one instant, drawn by the seed; events of one origin keep theirs.
void Simulation::shuffle_batch() {
  if (batch_.size() < 2) return;
  const auto origin = [this](const Event& e) {
    const Tag tag = unpack(e.tag());
    return carries_message(tag.kind) ? run_.sender(e, tag) : e.node;
  };
  std::vector<NodeId> turns;
  std::map<NodeId, std::vector<Event>> by_origin;
  for (const Event& e : batch_) {
    turns.push_back(origin(e));
    by_origin[turns.back()].push_back(e);
  }
  Stream stream(combine(combine(run_.blueprint->seed, hash_name("ties")),
                        static_cast<std::uint64_t>(ns(batch_[0].time)) ^ batch_[0].id().value << 40));
  shuffle(stream, std::span<NodeId>(turns));
  std::map<NodeId, std::size_t> taken;
  for (std::size_t i = 0; i < batch_.size(); ++i) batch_[i] = by_origin[turns[i]][taken[turns[i]]++];
}

void Simulation::handle(const Parts& parts, const Event& event) {
  const Tag tag = unpack(event.tag());
  run_.current = event.id();
  run_.ordinal = 0;
  run_.stacks.clear_touched();
  run_.busy = {};
  switch (tag.kind) {
    case EventKind::bare_message:
    case EventKind::message:
      if (transport_.lets_pass(run_, event, tag)) [[likely]]
        calls_.let_in(parts, event, tag, Duration{0});
      else transport_.arrive(run_, parts.above, event, tag);
      break;
    case EventKind::timer:
    case EventKind::timer_about:
      if (!calls_.end_timer(parts, event, tag)) run_.no_event();
      break;
    case EventKind::start:
      if (!run_.nodes.is_up(event.node) || run_.nodes.incarnation(event.node) != 0 ||
          !run_.awaits_start[event.node.index()])
        break;
      run_.nodes.is_paused(event.node) ? run_.park(event, event.node) : calls_.start_node(parts, event.node);
      break;
    case EventKind::restart: faults_.on_lifecycle_event(parts, event); break;
    case EventKind::hop: transport_.arrive_hop(run_, parts.above, event, tag); break;
    case EventKind::converge: transport_.converge(run_); break;
    case EventKind::segment:
      if (tag.index == kQuietSegment) transport_.remoting().arrive_quietly(run_, parts.above, event);
      else if (tag.index == kFirewallSegment) transport_.lanes().segment_at_door(run_, parts.above, event);
      else transport_.lanes().arrive_segment(run_, parts.above, event);
      break;
    case EventKind::stream_timer:
      is_awaited(event, tag) ? transport_.lanes().stream_timer(run_, parts.above, event) : run_.no_event();
      break;
    case EventKind::stream_wake:
      is_awaited(event, tag) ? transport_.lanes().stream_wake(run_, event) : run_.no_event();
      break;
    case EventKind::translated: transport_.leave_gateway(run_, parts.above, event); break;
    case EventKind::injected: transport_.inject(run_, event); break;
    case EventKind::work_done: processors_.work_done(run_, transport_, parts.above, event); break;
    case EventKind::churn: faults_.turn_churn(parts, event); break;
    case EventKind::weather: faults_.turn_weather(parts, event); break;
  }
}

/// Whether something still waits for the event: its timer was not disarmed or replaced, its connection is not
/// over.
bool Simulation::is_awaited(const Event& event, const Tag& tag) {
  switch (tag.kind) {
    case EventKind::timer:
    case EventKind::timer_about: return calls_.is_awaited(event, tag);
    case EventKind::stream_timer:
    case EventKind::stream_wake: return transport_.lanes().is_awaited(event, tag);
    default: return true;
  }
}

/// An event that came while its node was paused.
void Simulation::handle_parked(const Event& event) {
  const Tag tag = unpack(event.tag());
  if (!is_awaited(event, tag)) return;
  switch (tag.kind) {
    case EventKind::bare_message:
    case EventKind::message: return transport_.deliver(run_, Above(*this), event, tag);
    case EventKind::timer:
    case EventKind::timer_about: return calls_.fire(parts(), event, tag);
    case EventKind::start: return calls_.start_node(parts(), event.node);
    case EventKind::hop: return transport_.enter_gateway(run_, event.data);
    case EventKind::translated: return transport_.leave_gateway(run_, Above(*this), event);
    case EventKind::segment: return transport_.lanes().segment_at_door(run_, Above(*this), event);
    case EventKind::stream_timer: return transport_.lanes().stream_timer(run_, Above(*this), event);
    case EventKind::stream_wake: return transport_.lanes().stream_wake(run_, event);
    case EventKind::restart:
    case EventKind::converge:
    case EventKind::injected:
    case EventKind::work_done:
    case EventKind::churn:
    case EventKind::weather: INVARIANT(false, "an event that waits for no node was parked");
  }
}

std::size_t Simulation::parked(NodeId node) const {
  const auto paused = run_.paused.find(node);
  const std::size_t events = paused == run_.paused.end() ? 0 : paused->second.events.size();
  return events + calls_.kept(node) + processors_.waiting(node);
}

void Simulation::after_event(EventId event, NodeId node) {
  run_.busy = kReadingFields;
  run_.judge.after_event(*this, run_.scheduler.now(), event, node, run_.stacks.touched());
  run_.busy = {};
}

/// The object that the fields of a layer are read from; null while it does not run on that node.
const void* Simulation::observed(NodeId node, LayerId layer) const {
  const bool runs = run_.nodes.is_plain(node) ||
                    (run_.nodes.is_up(node) && run_.layer(layer).height < run_.nodes.stopped_from(node));
  return runs ? run_.stacks.population(layer).observed(run_.local(layer, node)) : nullptr;
}

const ObservationInfo& Simulation::observation(FieldRef field) const {
  return run_.blueprint->protocols[field.layer.index()]->observations[field.index];
}

Value Simulation::read(NodeId node, FieldRef field) const {
  const ObservationInfo& info = observation(field);
  const void* const object = observed(node, field.layer);
  return object == nullptr ? Value{info.type, info.unit, 0, {}, {}} : info.read(object);
}

std::int64_t Simulation::number(NodeId node, FieldRef field) const {
  const void* const object = observed(node, field.layer);
  if (object == nullptr) return 0;
  const ObservationInfo& info = observation(field);
  return info.number ? info.number(object) : number_within(info, object);
}

const NodeSet* Simulation::nodes(NodeId node, FieldRef field) const {
  const void* const object = observed(node, field.layer);
  const ObservationInfo& info = observation(field);
  return object != nullptr && info.nodes ? info.nodes(object) : nullptr;
}

const void* Simulation::object(NodeId node, LayerId layer) const {
  return run_.nodes.is_paused(node) ? nullptr : observed(node, layer);
}

const void* Simulation::last_object(NodeId node, LayerId layer) const {
  return run_.stacks.population(layer).observed(run_.local(layer, node));
}

bool Simulation::reaches(NodeId from, NodeId to) const { return transport_.reaches(run_, from, to); }

std::int64_t Simulation::counter(std::size_t index) const {
  const auto dropped = [this](Drop why) { return run_.counters.dropped[static_cast<std::size_t>(why)]; };
  constexpr double kWhole = 1e12;
  const auto value = [&]() -> std::uint64_t {
    switch (static_cast<MessageCounter>(index)) {
      case MessageCounter::sent: return run_.counters.sent;
      case MessageCounter::duplicated: return run_.counters.duplicated;
      case MessageCounter::delivered: return run_.counters.delivered;
      case MessageCounter::dropped: return run_.counters.dropped_total();
      case MessageCounter::cut: return dropped(Drop::cut);
      case MessageCounter::lost: return dropped(Drop::loss) + dropped(Drop::degraded);
      case MessageCounter::queue_full: return dropped(Drop::queue_full);
      case MessageCounter::corrupted: return dropped(Drop::corrupted);
      case MessageCounter::too_big: return dropped(Drop::too_big);
      case MessageCounter::unknown_format: return dropped(Drop::unknown_format);
      case MessageCounter::misread: return run_.counters.misread;
      case MessageCounter::translated: return run_.counters.translated;
      case MessageCounter::rejected: return dropped(Drop::rejected);
      case MessageCounter::forged: return run_.counters.forgeries;
      case MessageCounter::overheard: return run_.counters.overheard;
      case MessageCounter::disagreement: return static_cast<std::uint64_t>(disagreement().count());
      case MessageCounter::moved: return dropped(Drop::moved);
      case MessageCounter::bytes: return static_cast<std::uint64_t>(transport_.network().bytes_taken());
      case MessageCounter::bytes_between_zones: return static_cast<std::uint64_t>(bill().between_zones.count);
      case MessageCounter::cost_traffic: return static_cast<std::uint64_t>(bill().traffic.micro_usd);
      case MessageCounter::cost_nodes: return static_cast<std::uint64_t>(bill().nodes.micro_usd);
      case MessageCounter::cost_links: return static_cast<std::uint64_t>(bill().links.micro_usd);
      case MessageCounter::cost_total: return static_cast<std::uint64_t>(bill().total().micro_usd);
      case MessageCounter::cost_hourly: return static_cast<std::uint64_t>(bill().nodes_an_hour.micro_usd);
      case MessageCounter::false_suspicions: return run_.counters.false_suspicions;
      case MessageCounter::congestion_window:
        return static_cast<std::uint64_t>(transport_.congestion_window().count);
      case MessageCounter::in_flight: return run_.counters.in_flight();
      case MessageCounter::busiest:
        return static_cast<std::uint64_t>(transport_.network().busiest(run_.scheduler.now()) * kWhole + 0.5);
      case MessageCounter::cpu_busiest:
        return static_cast<std::uint64_t>(processors_.busiest_node(run_) * kWhole + 0.5);
    }
    return 0;
  };
  return static_cast<std::int64_t>(value());
}

std::size_t Simulation::node_memory_bytes() const {
  std::size_t bytes = run_.nodes.memory_bytes() + transport_.network().memory_bytes() +
                      calls_.timers().memory_bytes() + run_.blueprint->group_of.capacity() * sizeof(GroupId);
  for (std::size_t l = 0; l < run_.stacks.size(); ++l)
    bytes += run_.stacks.population(LayerId{static_cast<std::uint16_t>(l)}).memory_bytes();
  return bytes;
}

FaultId Simulation::act(Step step, ResolvedStep where) {
  run_.stacks.touch_all();
  return faults_.act(parts(), std::move(step), std::move(where));
}

Simulation::Simulation(const Simulation&) = default;
// The default would compile the copy assignment of every container in the state.
Simulation& Simulation::operator=(const Simulation& other) { return *this = Simulation(other); }
Simulation& Simulation::operator=(Simulation&&) noexcept = default;
Simulation::~Simulation() = default;

}  // namespace netsplit
