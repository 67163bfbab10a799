#pragma once
// The context: all that a protocol can see and do while one of its handlers runs.

#include <algorithm>
#include <cstdint>
#include <span>
#include <type_traits>

#include "sim/base/because.hpp"
#include "sim/base/display.hpp"
#include "sim/base/lane.hpp"
#include "sim/base/operation_value.hpp"
#include "sim/base/random.hpp"
#include "sim/base/units.hpp"
#include "sim/node/cause_context.hpp"
#include "sim/node/parcel.hpp"
#include "sim/node/peers.hpp"
#include "sim/node/population.hpp"
#include "sim/node/stack.hpp"
#include "sim/node/traffic.hpp"
#include "sim/node/traits.hpp"
#include "sim/node/vicinity.hpp"

namespace netsplit {

template <class P>
class PopulationOf;

/// A service of the stack below, valid in this handler only. It may be read and changed at once, but
/// a service call never sends, arms or marks: what needs those is a request.
template <class S>
class Use {
 public:
  explicit Use(S* service) : service_(service) {}
  Use(const Use&) = delete;
  Use& operator=(const Use&) = delete;
  S* operator->() const { return service_; }
  S& operator*() const { return *service_; }
  /// False only for a service that the protocol lists in MayUse and that its stack does not have.
  explicit operator bool() const { return service_ != nullptr; }

 private:
  S* service_;
};

template <class P>
class Context : public causes::CauseContext {
 public:
  using Config = traits::Config<P>;
  using Timer = traits::Timer<P>;

  Context(PopulationOf<P>& population, const Frame& frame)
      : CauseContext(frame.listener == nullptr ? nullptr : frame.effects),
        population_(&population),
        frame_(&frame) {}
  Context(const Context&) = delete;
  Context& operator=(const Context&) = delete;

  NodeId self() const { return frame_->self; }
  /// The node's monotonic clock: it drifts, it never steps. Timers run on it.
  LocalTime now() const { return frame_->now; }
  /// A clock that stands still while the node is paused. Work advances on it.
  LocalTime running_time() const {
    return frame_->slowness == nullptr ? now() : frame_->slowness->running_time(self(), now());
  }
  /// The node's wall clock: it may be off, and may step.
  WallTime wall() const { return frame_->wall; }
  /// The parameters in force at this node.
  const Config& config() const;
  /// A number that stands for this life of the node: another one after each restart, the same in all layers.
  std::int64_t uid() const;
  /// False in the first life of the node. It tells a lost disk from the first start.
  bool has_restarted() const { return frame_->incarnation > 0; }
  /// This protocol's own random stream at this node.
  Stream& random();

  /// All nodes of this system that serve this protocol's first port, this node among them, ascending.
  Peers peers() const { return Peers(frame_->stacks->peers(frame_->layer, 0)); }
  /// All nodes that serve the port `Port`, one of Serves or Calls.
  template <class Port>
  Peers peers() const {
    static_assert(is_in<Port, traits::Ports<P>>, "netsplit: list this port in Serves or Calls");
    return Peers(frame_->stacks->peers(frame_->layer, index_in<Port, traits::Ports<P>>));
  }

  /// The name of a node in the scenario. For a system that orders nodes by name, or registers names.
  std::string_view name_of(NodeId node) const {
    return frame_->names == nullptr ? std::string_view() : (*frame_->names)[node.index()];
  }
  /// The node's `host` in the scenario. Empty if it has none.
  std::string_view host_of(NodeId node) const {
    return frame_->hosts == nullptr || frame_->hosts->empty() ? std::string_view()
                                                              : (*frame_->hosts)[node.index()];
  }
  /// The node's `zone` in the scenario. Empty if it has none.
  std::string_view zone_of(NodeId node) const { return frame_->vicinity->zone_of(node); }
  /// Starts a random stream that is the same for all nodes of this node's host, and in all their lives. It
  /// takes no draw from random().
  Stream stream_of_host() const;

  /// The node that this one stands near (`near` in the scenario), or kNobody: where a client goes first.
  NodeId near() const { return frame_->stacks->wiring(frame_->layer).near; }

  /// Sends a message to the port that its type belongs to, at node `to`: as a datagram, or on a lane,
  /// reliably and in the order of what was sent on it before. A lane whose buffer is full takes it, and keeps
  /// this protocol from hearing anything more until there is room. If the lane breaks, `on_broken(ctx, to)`
  /// is called, if there is one, and what had not arrived is lost; the next message opens it anew.
  template <class M>
  void send(NodeId to, const M& message, Lane lane = {}) {
    constexpr std::size_t port = traits::port_of<P, M>;
    static_assert(port < traits::Ports<P>::size, "netsplit: this message is of no port in Serves or Calls");
    if constexpr (port < traits::Ports<P>::size) {
      using Port = typename traits::At<port, traits::Ports<P>>::type;
      Effect e{.kind = Effect::Kind::send,
               .index = static_cast<std::uint8_t>(index_in<M, traits::Messages<Port>>),
               .slot = static_cast<std::uint16_t>(port),
               .node = to,
               .a = static_cast<std::int64_t>(wire_bytes(message)),
               .b = static_cast<std::int64_t>(lane.second_word()),
               .about = lane.none() ? About{} : About{lane.first_word()}};
      if constexpr (!std::is_empty_v<M>) e.body = frame_->effects->store(message);
      frame_->effects->add(e);
    }
  }

  /// Opens a connection with `peer`: a lane that both ends share, and of which both hear. This protocol hears
  /// `on_connected(ctx, peer, lane)` or `on_ended(ctx, peer, lane, why)`, and so does the one that serves
  /// `Port` there; from then on either sends on that lane. What is sent before waits; what is sent when it
  /// has ended is lost, until it is opened again. Where another protocol has opened it, `on_connected` comes
  /// at once.
  template <class Port>
  void open(NodeId peer, Lane lane, const ConnectionSettings& settings = {}) {
    static_assert(is_in<Port, traits::Ports<P>>, "netsplit: list this port in Serves or Calls");
    add_wish(peer, {ConnectionWish::Kind::open, lane, settings}, index_in<Port, traits::Ports<P>>);
  }
  /// The same with who serves this protocol's first port.
  void open(NodeId peer, Lane lane, const ConnectionSettings& settings = {}) {
    static_assert(traits::Ports<P>::size != 0, "netsplit: a connection needs a port in Serves or Calls");
    add_wish(peer, {ConnectionWish::Kind::open, lane, settings}, 0);
  }
  /// Ends it at both ends: the peer still gets what was sent before. Nothing if there is none.
  void close(NodeId peer, Lane lane) { add_wish(peer, {ConnectionWish::Kind::close, lane, {}}, 0); }
  /// From now on this life of the peer is not connected with, on no lane: its connections end, and others are
  /// refused until it has restarted. Requires that they were connected.
  void quarantine(NodeId peer) { add_wish(peer, {ConnectionWish::Kind::quarantine, {}, {}}, 0); }
  /// How its connection with `peer` stands. With remoting, the empty lane `{}` means this layer's stream.
  ConnectionState connection(NodeId peer, Lane lane) const {
    return frame_->vicinity->connection(self(), frame_->layer, peer, lane);
  }

  /// Whether this node and `peer` both have remoting (sim/node/remoting.hpp).
  bool shares_remoting(NodeId peer) const {
    return frame_->vicinity != nullptr && frame_->vicinity->has_remoting(self()) &&
           frame_->vicinity->has_remoting(peer);
  }
  /// Remoting aborts its streams to `peer` as soon as they are idle. Does nothing if it talks to an
  /// incarnation with another uid.
  void quarantine_streams(NodeId peer, std::int64_t uid) {
    if (shares_remoting(peer))
      frame_->effects->add({.kind = Effect::Kind::quarantine, .node = peer, .a = uid});
  }

  /// From now on heard() knows of that peer.
  void listen(NodeId peer) { frame_->effects->add({.kind = Effect::Kind::listen, .node = peer}); }
  /// When the last packet of any kind came from `peer`, a fragment or an acknowledgement among them. Requires
  /// listen(peer) in an earlier handler.
  LocalTime heard(NodeId peer) const { return frame_->traffic->heard(frame_->self, peer); }

  /// Fires once, `delay` from now on the local clock. The same (timer, about) armed again replaces it.
  void arm(Timer timer, Duration delay, About about = {}) { arm_effect(timer, delay, Duration{0}, about); }
  /// Fires each `period`, first one period from now. A pause makes it fire once, then on its old beat.
  void arm_every(Timer timer, Duration period, About about = {}) { arm_effect(timer, period, period, about); }
  /// The same, with another delay before the first time.
  void arm_every(Timer timer, Duration first, Duration period, About about) {
    arm_effect(timer, first, period, about);
  }
  void disarm(Timer timer, About about = {}) {
    check_named(timer);
    frame_->effects->add(
        {.kind = Effect::Kind::disarm, .index = static_cast<std::uint8_t>(timer), .about = about});
  }

  /// Records a moment that people and claims should know of.
  template <class M>
  void mark(const M& m) {
    static_assert(is_in<M, traits::Marks<P>>, "netsplit: list this mark in Marks");
    frame_->effects->add({.kind = Effect::Kind::mark,
                          .index = static_cast<std::uint8_t>(index_in<M, traits::Marks<P>>),
                          .body = frame_->effects->store(m),
                          .about = About{frame_->effects->new_mark().value}});
  }
  /// The same with a reason of its own, which is told instead of the one that M declares.
  template <class M>
  void mark(const M& m, const Because& because) {
    static_assert(is_in<M, traits::Marks<P>>, "netsplit: list this mark in Marks");
    frame_->effects->add({.kind = Effect::Kind::mark,
                          .index = static_cast<std::uint8_t>(index_in<M, traits::Marks<P>>),
                          .slot = 1,
                          .body = frame_->effects->store(m),
                          .a = std::int64_t{frame_->effects->store(because).value},
                          .about = About{frame_->effects->new_mark().value}});
  }
  /// The mark that this handler made last: a later mark may name it among its Because::marks. MarkId{} if it
  /// has made none.
  MarkId last_mark() const { return frame_->effects->last_mark(); }
  /// What this handler sends, arms and marks from here on follows from that mark, not from what it heard: for
  /// work that had to wait its turn. MarkId{} ends it.
  void follow(MarkId mark) {
    frame_->effects->add({.kind = Effect::Kind::follow, .about = About{mark.value}});
  }
  /// What is being handled now: a later mark may name it among its causes.
  EventId cause() const { return frame_->event; }
  /// Tells every protocol above that hears it, bottom first, after this handler has returned.
  template <class I>
  void indicate(const I& i) {
    static_assert(is_in<I, traits::Given<P>>,
                  "netsplit: an indication of a provided service, or of Indications");
    NodeId accused = kNobody;
    if constexpr (requires { accused = i.accused(); }) accused = i.accused();
    add_body(Effect::Kind::indicate, index_in<I, traits::Given<P>>, 0, i, accused);
  }
  /// Asks the provider below, after this handler has returned.
  template <class R>
  void request(const R& r) {
    static_assert(is_in<R, traits::Asked<P>>, "netsplit: a request of a service in Uses");
    add_body(Effect::Kind::request, index_in<R, traits::Asked<P>>, 0, r);
  }
  /// The nearest provider of S strictly below. use<const S>() only reads, and spares a new check of the
  /// provider's fields.
  template <class S>
  Use<S> use() {
    using Service = std::remove_const_t<S>;
    static_assert(is_in<Service, traits::Uses<P>>, "netsplit: list this service in Uses or MayUse");
    std::conditional_t<std::is_const_v<S>, const Stacks, Stacks>& stacks = *frame_->stacks;
    return Use<S>(
        static_cast<S*>(stacks.service(frame_->layer, index_in<Service, traits::Uses<P>>, frame_->local)));
  }

  /// A client's operation begins: `operation` is a position in P::operations. Returns its identity.
  OperationId invoke(std::size_t operation, std::int64_t key, std::int64_t value) {
    const OperationId id = frame_->effects->new_operation();
    history(id, Outcome::invoke, operation, key, value);
    return id;
  }
  /// How an operation ended (`ok`, `fail`: it did not happen, `info`: nobody knows), or that a server
  /// has lost its effect (`discard`). `value` is what was read or written.
  void history(OperationId id, Outcome outcome, std::size_t operation, std::int64_t key, std::int64_t value) {
    frame_->effects->add({.kind = Effect::Kind::history,
                          .index = static_cast<std::uint8_t>(outcome),
                          .slot = static_cast<std::uint16_t>(operation),
                          .a = key,
                          .b = value,
                          .about = About{id}});
  }
  /// The same with a value that is more than a whole number.
  OperationId invoke(std::size_t operation, std::int64_t key, const OperationValue& value) {
    const OperationId id = frame_->effects->new_operation();
    history(id, Outcome::invoke, operation, key, value);
    return id;
  }
  void history(OperationId id, Outcome outcome, std::size_t operation, std::int64_t key,
               const OperationValue& value) {
    frame_->effects->add({.kind = Effect::Kind::history,
                          .index = static_cast<std::uint8_t>(outcome),
                          .slot = static_cast<std::uint16_t>(operation),
                          .body = frame_->effects->store(value),
                          .a = key,
                          .b = value.number(),
                          .about = About{id}});
  }

  /// A store in which the last writer wins has given a client's write its place. A write that ranks below
  /// another one, acknowledged before it began, is lost: `writes.acknowledged-lost` counts it.
  void rank(OperationId write, const WriteRank& rank) {
    frame_->effects->add({.kind = Effect::Kind::rank, .a = rank.time, .b = rank.tie, .about = About{write}});
  }

  /// The primary acknowledges a client's write. `term` must change each time this node becomes primary.
  /// `writes.missing` and `writes.second-primary` need this call.
  void acknowledge(OperationId write, std::int64_t term) {
    frame_->effects->add({.kind = Effect::Kind::acknowledge, .a = term, .about = About{write}});
  }

  /// A replica has stored (+1) or lost (-1) a copy of a client's write. The write is discarded with its last
  /// copy.
  void count_copies(OperationId write, std::int32_t change) {
    frame_->effects->add({.kind = Effect::Kind::copies, .a = change, .about = About{write}});
  }

  /// A value of the measure at that position in P::measures, in the base unit of its unit.
  void measure(std::size_t measure, std::int64_t value) {
    INVARIANT(measure < traits::measure_count<P>(), Text{"this measure is not in the list `measures`",
                                                         "esta medida no está en la lista `measures`"});
    frame_->effects->add(
        {.kind = Effect::Kind::measure, .index = static_cast<std::uint8_t>(measure), .a = value});
  }
  void measure(std::size_t measure, Duration value) { this->measure(measure, value.count()); }
  /// A request has failed. It ranks above all values of that measure, which must be a client's response time.
  void measure_failure(std::size_t measure) { this->measure(measure, kNoAnswer); }

  /// Adds to the total at that position in P::totals, in the base unit of its unit; less than 0 takes away.
  void add(std::size_t total, std::int64_t amount) {
    INVARIANT(total < traits::total_count<P>(),
              Text{"this total is not in the list `totals`", "este total no está en la lista `totals`"});
    frame_->effects->add(
        {.kind = Effect::Kind::total, .index = static_cast<std::uint8_t>(total), .a = amount});
  }
  void add(std::size_t total, Money amount) { add(total, amount.micro_usd); }
  void add(std::size_t total, Duration amount) { add(total, amount.count()); }

  /// The real system would now do something that the model leaves out. The report prints the text at that
  /// position in P::model_limits, once. The run and its fingerprint do not change.
  void meet_limit(std::size_t limit) {
    INVARIANT(limit < std::size(P::model_limits), Text{"this limit is not in the list `model_limits`",
                                                       "este límite no está en la lista `model_limits`"});
    frame_->effects->add({.kind = Effect::Kind::limit, .index = static_cast<std::uint8_t>(limit)});
  }

  /// This node holds, from now on, the thing with that key of the holding at that position in P::holdings;
  /// until it lets it go, goes down, or this protocol is stopped. A pause does not end it.
  void hold(std::size_t holding, std::int64_t key) { add_holding(Effect::Kind::hold, holding, key); }
  /// Requires that it holds it.
  void let_go(std::size_t holding, std::int64_t key) { add_holding(Effect::Kind::let_go, holding, key); }

  /// How long work takes at this node now that usually takes so long on one core: less if the node has a size
  /// with several cores, more while a `slow` step acts. Ask once, when the work begins. List the
  /// timer that ends the work in P::work_timers, so that a pause delays it.
  Duration work(Duration usual) {
    if (frame_->machines != nullptr && frame_->machines->any())
      usual = frame_->machines->scaled(frame_->self, usual);
    if (frame_->slowness == nullptr || !frame_->slowness->any()) return usual;
    const Duration takes = frame_->slowness->scaled(frame_->self, usual);
    if (takes != usual) frame_->effects->add({.kind = Effect::Kind::work});
    return takes;
  }

  /// Says that what follows in this event happens because nothing came from `from` on this protocol's first
  /// port since `since`. The reports look up what became of it.
  void missing(NodeId from, LocalTime since) {
    frame_->effects->add({.kind = Effect::Kind::missing, .node = from, .a = ns(since)});
  }

  /// The node ends, as by a crash, once what this handler did before is carried out; it stays down.
  void exit() { frame_->effects->add({.kind = Effect::Kind::exit, .a = -1}); }
  /// The same, and it restarts after a delay.
  void exit_and_restart(Duration after) {
    frame_->effects->add({.kind = Effect::Kind::exit, .a = ns(after)});
  }
  /// Stops all that lies above this protocol at this node: its volatile state goes, its messages are refused.
  /// Before that each one may have a last word, top first: `on_stop(ctx)`.
  void stop_above() { frame_->effects->add({.kind = Effect::Kind::stop_above}); }
  /// Starts it again, as after a restart, if it was this protocol that stopped it.
  void start_above() { frame_->effects->add({.kind = Effect::Kind::start_above}); }
  /// The same, but the layers also lose their durable state.
  void start_above_with_empty_disk() { frame_->effects->add({.kind = Effect::Kind::start_above, .a = 1}); }
  /// The same with an empty disk, and the node gets a new name and address, as a new pod does.
  void start_above_with_new_name() {
    frame_->effects->add({.kind = Effect::Kind::start_above, .a = 1, .b = 1});
  }

  /// In on_leave: the shutdown waits at this layer until allow_exit(). Requires P::may_delay_exit.
  void delay_exit() {
    static_assert(
        requires { P::may_delay_exit; }, "netsplit: declare static constexpr bool may_delay_exit = true");
    frame_->effects->add({.kind = Effect::Kind::delay_exit});
  }
  /// The shutdown continues with the layer below. Does nothing unless it waits at this layer.
  void allow_exit() { frame_->effects->add({.kind = Effect::Kind::allow_exit}); }
  /// For a supervisor: sends SIGTERM to the layers above. `on_process_ended(ctx)` follows when they have
  /// ended.
  void terminate_above() { frame_->effects->add({.kind = Effect::Kind::terminate_above}); }
  /// For a supervisor: sends SIGKILL to the layers above. `on_process_ended(ctx)` follows at once.
  void kill_above() { frame_->effects->add({.kind = Effect::Kind::kill_above}); }
  /// True after a restart of the process alone. The operating system then still has all unsynced writes.
  bool has_host_survived() const { return frame_->vicinity->has_host_survived(self(), frame_->incarnation); }

  /// The nodes of peers() that are linked to this one, ascending, without itself. O(peers): keep them, as
  /// links that are cut stay among them.
  NodeSet neighbours() const {
    const Peers all = peers();
    NodeSet near(all.begin(), all.end());
    std::erase(near, self());
    if (const auto linked = frame_->vicinity->neighbours(self()))
      std::erase_if(near, [&](NodeId n) { return !std::binary_search(linked->begin(), linked->end(), n); });
    return near;
  }
  /// The mean of the time that a datagram takes to that node, without queues, as the network is now: what a
  /// node would learn by measuring.
  Duration distance(NodeId to) const { return frame_->vicinity->distance(self(), to); }

  /// Whether every way out of this node is cut, as when its cable is pulled: then its own system says at once
  /// that a message cannot leave. A cut further on says nothing.
  bool is_cut_off() const { return frame_->vicinity->is_cut_off(self()); }

  /// Where this node can be reached now. Addresses are numbers that say nothing but whether they are the
  /// same.
  Address address() const { return frame_->addresses->own(self()); }
  /// Tells this node's names apart: 0 at first, and another number after each step with "identity": "new".
  std::uint32_t name_number() const {
    static_assert(
        requires { P::depends_on_name; }, "netsplit: declare static constexpr bool depends_on_name = true");
    return frame_->addresses->of_name(self());
  }
  /// From now on this node sends what is for `node` to that address. A restart forgets it.
  void learn(NodeId node, Address address) {
    frame_->effects->add({.kind = Effect::Kind::learn, .node = node, .a = address});
  }

 private:
  static void check_named(Timer timer) {
    INVARIANT(
        static_cast<std::size_t>(timer) < traits::timer_count<P>(),
        Text{"this value of Timer has no name in `timer_names`: it needs one for each, in their order",
             "este valor de Timer no tiene nombre en `timer_names`: hace falta uno por valor, en su orden"});
  }
  void add_holding(Effect::Kind kind, std::size_t holding, std::int64_t key) {
    INVARIANT(holding < traits::holding_count<P>(),
              Text{"this holding is not in the list `holdings`", "esto no está en la lista `holdings`"});
    frame_->effects->add({.kind = kind, .index = static_cast<std::uint8_t>(holding), .a = key});
  }
  void add_wish(NodeId peer, const ConnectionWish& wish, std::size_t port) {
    frame_->effects->add({.kind = Effect::Kind::connection,
                          .slot = static_cast<std::uint16_t>(port),
                          .body = frame_->effects->store(wish),
                          .node = peer});
  }
  void arm_effect(Timer timer, Duration delay, Duration period, About about) {
    check_named(timer);
    frame_->effects->add({.kind = Effect::Kind::arm,
                          .index = static_cast<std::uint8_t>(timer),
                          .a = ns(delay),
                          .b = ns(period),
                          .about = about});
  }
  template <class T>
  void add_body(Effect::Kind kind, std::size_t index, std::uint16_t slot, const T& body,
                NodeId node = kNobody) {
    frame_->effects->add({.kind = kind,
                          .index = static_cast<std::uint8_t>(index),
                          .slot = slot,
                          .body = frame_->effects->store(body),
                          .node = node});
  }

  PopulationOf<P>* population_;
  const Frame* frame_;
};

}  // namespace netsplit
