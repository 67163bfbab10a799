#include "sim/protocols/beam/beam.hpp"

#include <utility>

#include "sim/protocols/services/period_phase.hpp"

namespace netsplit::erlang {
namespace {

constexpr Text kNameInUse{"{peer} has the same name on this host",
                          "{peer} tiene el mismo nombre en esta máquina"};
constexpr Text kEpmdUnreachable{"it cannot register with {peer}, the EPMD of its host",
                                "no puede registrarse en {peer}, el EPMD de su máquina"};
constexpr Text kCompletesMesh{"global completes the mesh", "global completa la malla"};
constexpr Text kOpenedHere{"the handshake has succeeded", "el saludo ha salido bien"};
constexpr Text kOpenedThere{"{peer} has opened the connection", "{peer} ha abierto la conexión"};
constexpr Text kCalledDisconnect{"it has called disconnect_node (disconnect)",
                                 "ha llamado a disconnect_node (disconnect)"};
constexpr Text kClosedOnRequest{"the other node has disconnected, as it was asked to (connection_closed)",
                                "el otro nodo se ha desconectado, como se le pidió (connection_closed)"};

/// Source: erl_epmd.erl.
constexpr Duration kEpmdRetry = std::chrono::seconds{2};
/// On a host without `epmd`, the time in which another node can object to the name. A real node took 0.32 s.
constexpr Duration kNameClaim = std::chrono::milliseconds{300};

}  // namespace

std::uint32_t creation_of(const Ctx& ctx) { return static_cast<std::uint32_t>(ctx.uid()); }

UserText with_gaps(const Text& text) { return {std::string(text.en), std::string(text.es)}; }

Because because_of(const Text& says, MarkId mark) {
  Because because{with_gaps(says)};
  if (mark != MarkId{}) because.marks.push_back(mark);
  return because;
}

// The start.

void Beam::on_start(Ctx& ctx) {
  self_ = ctx.self();
  short_name_ = ctx.config().name.empty() ? std::string(ctx.name_of(self_)) : ctx.config().name.text();
  processes_.find_or_spawn(ctx, kMain);
  on_configured(ctx);
  epmd_ = epmd_of(ctx, self_);
  if (epmd_ != kNobody) return register_with_epmd(ctx);
  bool has_neighbours = false;
  if (!ctx.host_of(self_).empty())
    for (const NodeId other : ctx.peers()) {
      if (other == self_ || ctx.host_of(other) != ctx.host_of(self_)) continue;
      ctx.send(other, ClaimName{short_name_});
      has_neighbours = true;
    }
  if (has_neighbours) ctx.arm(Timer::started, kNameClaim);
  else finish_start(ctx);
}

void Beam::on_configured(Ctx& ctx) {
  intensity_ = ctx.config().net_tickintensity;
  if (std::exchange(tick_, ctx.config().tick()) != ctx.config().tick())
    ctx.arm_every(Timer::tick, draw_phase(ctx.random(), tick_), tick_, {});
}

void Beam::register_with_epmd(Ctx& ctx) const {
  ctx.open<port_mapping::Port>(epmd_, port_mapping::kRegistrationLane,
                               {.set_up = ctx.config().net_setuptime});
  ctx.send(epmd_, port_mapping::Register{short_name_}, port_mapping::kRegistrationLane);
}

void Beam::on_message(Ctx& ctx, NodeId from, const port_mapping::Registered& answer) {
  if (answer.holder == kNobody) finish_start(ctx);
  else if (has_started_) ctx.close(from, port_mapping::kRegistrationLane);
  else refuse_to_start(ctx, answer.holder, kNameInUse);
}

void Beam::on_message(Ctx& ctx, NodeId from, const ClaimName& claim) const {
  if (claim.short_name == short_name_ && (has_started_ || self_ < from)) ctx.send(from, NameTaken{});
}

void Beam::on_message(Ctx& ctx, NodeId from, const NameTaken&) const {
  if (!has_started_) refuse_to_start(ctx, from, kNameInUse);
}

void Beam::refuse_to_start(Ctx& ctx, NodeId peer, const Text& why) {
  ctx.mark(StartFails{peer}, {with_gaps(why), {ctx.cause()}});
  ctx.exit();
}

void Beam::finish_start(Ctx& ctx) {
  if (std::exchange(has_started_, true)) return;
  for (const NodeId peer : ctx.config().sync_nodes_optional)
    if (peer != self_) distribution_.connect(ctx, peer, true);
  discovery_.poll(ctx, distribution_);
}

void Beam::on_message(Ctx& ctx, NodeId, const k8s::PodList& list) {
  discovery_.take_list(ctx, distribution_, list.pods);
  finish(ctx);
}

void Beam::on_indication(Ctx& ctx, const k8s::HealthProbe& probe) { ctx.request(k8s::Alive{probe.number}); }

// Events.

void Beam::on_timer(Ctx& ctx, Timer timer, About subject) {
  switch (timer) {
    case Timer::tick: distribution_.tick(ctx); break;
    case Timer::connect: distribution_.begin_attempt(ctx, subject.node()); break;
    case Timer::setup: distribution_.give_up_attempt(ctx, subject.node()); break;
    case Timer::call: processes_.on_call_timeout(ctx, subject.operation()); break;
    case Timer::registrar: global_.wake_registrar(); break;
    case Timer::locker: global_.wake_locker(ctx); break;
    case Timer::epmd: register_with_epmd(ctx); break;
    case Timer::started: finish_start(ctx); break;
    case Timer::poll: discovery_.poll(ctx, distribution_); break;
    case Timer::look_up: discovery_.fail_look_up(ctx, distribution_); break;
  }
  finish(ctx);
}

void Beam::on_connected(Ctx& ctx, NodeId peer, Lane lane) { distribution_.on_connected(ctx, peer, lane); }

void Beam::on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
  if (lane != port_mapping::kRegistrationLane) distribution_.on_ended(ctx, peer, lane, why);
  else if (has_started_) ctx.arm(Timer::epmd, kEpmdRetry);
  else return refuse_to_start(ctx, peer, kEpmdUnreachable);
  finish(ctx);
}

void Beam::on_room(Ctx& ctx, NodeId peer, Lane) {
  distribution_.on_room(peer);
  finish(ctx);
}

bool Beam::accepts(const Ctx& ctx, NodeId from) { return from == self_ || distribution_.hear(ctx, from); }

void Beam::on_message(Ctx& ctx, NodeId from, const ProcessDown& down) {
  if (!accepts(ctx, from)) return;
  if (down.reference == Watch::kGlobal) global_.forget_process(down.pid);
  else processes_.on({ctx, distribution_}, from, down);
  finish(ctx);
}

void Beam::on_message(Ctx& ctx, NodeId from, const Carried& carried) {
  if (accepts(ctx, from)) ctx.indicate(erlang_node::Received{from, carried.parcel});
}

void Beam::on_request(Ctx& ctx, const erlang_node::Send& request) {
  if (request.connects_explicitly && request.to != self_) distribution_.connect(ctx, request.to, true);
  distribution_.send(ctx, request.to, Carried{request.parcel});
  finish(ctx);
}

void Beam::on_command(Ctx& ctx, const DoDisconnect& command) {
  distribution_.disconnect(ctx, command.to, {with_gaps(kCalledDisconnect), {ctx.cause()}});
  finish(ctx);
}

void Beam::on_command(Ctx& ctx, const DoSendGlobal& command) {
  const auto found = global_.names().find(command.process);
  processes_.send_global({ctx, distribution_}, command,
                         found == global_.names().end() ? nullptr : &found->second.pid);
  finish(ctx);
}

void Beam::on_command(Ctx& ctx, const DoRegister& command) {
  if (command.scope == Scope::local) return processes_.register_locally(ctx, command.process);
  global_.register_name(ctx,
                        {command.process, processes_.find_or_spawn(ctx, command.process), command.resolve});
  finish(ctx);
}

void Beam::finish(Ctx& ctx) {
  for (LinkEvent& event : distribution_.take_events()) report(ctx, std::move(event));
  global_.advance({ctx, distribution_});
  global_.report_own_names(ctx);
  discovery_.advance(ctx, distribution_);
  distribution_.flush(ctx);
}

void Beam::report(Ctx& ctx, LinkEvent event) {
  const Runtime node{ctx, distribution_};
  const NodeId peer = event.peer;
  if (event.kind == LinkEvent::Kind::up) {
    failures_.erase(peer);
    processes_.on_up(ctx, peer);
    if (event.is_hidden) return ctx.mark(HiddenUp{peer});
    const Text& why = contains(global_.known(), peer) ? kCompletesMesh
                      : event.was_wanted              ? kOpenedHere
                                                      : kOpenedThere;
    ctx.mark(NodeUp{peer}, {with_gaps(why), {ctx.cause()}});
    ctx.indicate(erlang_node::Up{peer});
    return global_.on_nodeup(node, peer);
  }
  if (event.silent != kNobody) ctx.missing(event.silent, event.silent_since);
  MarkId mark{};
  if (event.kind == LinkEvent::Kind::attempt_failed) {
    if (!failures_.contains(peer)) {
      ctx.mark(ConnectFails{peer}, event.because);
      failures_[peer] = ctx.last_mark();
    }
    mark = failures_[peer];
  } else if (event.is_hidden) {
    ctx.mark(HiddenDown{peer}, event.because);
    mark = ctx.last_mark();
  } else {
    if (const auto expulsion = global_.expulsion_of(peer);
        expulsion && event.reason == DownReason::connection_closed)
      event.because = because_of(kClosedOnRequest, *expulsion);
    down_reason_ = event.reason;
    ctx.mark(NodeDown{peer, event.reason}, event.because);
    mark = ctx.last_mark();
  }
  ctx.indicate(erlang_node::Down{peer, mark});
  processes_.on_down(node, peer, mark);
  global_.on_down(node, event, mark);
}

}  // namespace netsplit::erlang
