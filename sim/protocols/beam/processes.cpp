#include "sim/protocols/beam/processes.hpp"

#include <algorithm>

#include "sim/protocols/beam/beam.hpp"

namespace netsplit::erlang {
namespace {

constexpr Text kNoSuchName{"no process is registered under that name",
                           "no hay ningún proceso registrado con ese nombre"};
constexpr Text kNoGlobalName{"no process has that global name", "ningún proceso tiene ese nombre global"};
constexpr Text kStalePid{"the pid belongs to an earlier start of the node",
                         "el pid es de un arranque anterior del nodo"};
constexpr Text kEndedProcess{"the process with that pid has ended", "el proceso con ese pid ha terminado"};
constexpr Text kNoPid{"it has no pid of that process", "no tiene ningún pid de ese proceso"};
constexpr Text kNoCarriedPid{"it has no pid of the process in `carries`",
                             "no tiene ningún pid del proceso de `carries`"};
constexpr Text kKilledByCommand{"the timeline kills it", "lo mata la línea de tiempo"};
constexpr Text kKilledByLink{"a linked process is gone, and this one does not trap exits",
                             "ha desaparecido un proceso enlazado, y este no captura las señales de salida"};
constexpr Text kKilledByConflict{"global has given its name to another process, and kills it",
                                 "global ha dado su nombre a otro proceso, y lo mata"};
constexpr Text kNotifiedOfConflict{"global has sent it global_name_conflict",
                                   "global le ha enviado global_name_conflict"};
/// In the order of ExitReason.
constexpr Text kExitCauses[] = {{"there is no connection to {peer}; the process may still run",
                                 "no hay conexión con {peer}; puede que el proceso siga vivo"},
                                {"{peer} has no such process", "{peer} no tiene ese proceso"},
                                {"the process has ended", "el proceso ha terminado"}};

Message message_of(const Target& target, Bytes size) {
  return {.target = target, .bytes = static_cast<std::uint32_t>(size.count)};
}

}  // namespace

Pid Processes::spawn(const Ctx& ctx, Label label) {
  creation_ = creation_of(ctx);
  processes_[++last_number_] = {label};
  if (label == kMain && registered_.try_emplace(label, last_number_).second)
    processes_[last_number_].is_registered = true;
  return pids_[{ctx.self(), label}] = {ctx.self(), creation_, last_number_};
}

Pid Processes::find_or_spawn(const Ctx& ctx, Label label) {
  const Target known = target_of(ctx.self(), label);
  return known.pid.node != kNobody && find(known) != 0 ? known.pid : spawn(ctx, label);
}

std::uint32_t Processes::find(const Target& target) const {
  if (target.pid.node != kNobody)
    return target.pid.creation == creation_ && processes_.contains(target.pid.number) ? target.pid.number : 0;
  const auto found = registered_.find(target.process);
  return found == registered_.end() ? 0 : found->second;
}

Target Processes::target_of(NodeId node, Label label) const {
  const auto found = pids_.find({node, label});
  return {label, found == pids_.end() ? Pid{} : found->second};
}

void Processes::register_locally(const Ctx& ctx, Label label) {
  const std::uint32_t process = find_or_spawn(ctx, label).number;
  if (registered_.try_emplace(label, process).second) processes_.at(process).is_registered = true;
}

void Processes::run(Runtime node, const DoSpawn& command) {
  if (command.to == kNobody || command.to == node.ctx.self()) spawn(node.ctx, command.process);
  else node.distribution.send(node.ctx, command.to, SpawnRequest{command.process});
}

void Processes::on(Runtime node, NodeId from, const SpawnRequest& request) {
  node.ctx.mark(RemoteSpawn{from, request.process});
  node.distribution.send(node.ctx, from, SpawnReply{{request.process, spawn(node.ctx, request.process)}});
}

void Processes::on(Runtime, NodeId from, const SpawnReply& reply) {
  pids_[{from, reply.spawned.process}] = reply.spawned.pid;
}

// Messages.

void Processes::run(Runtime node, const DoSend& send) {
  Message message =
      message_of(send.by == By::pid ? target_of(send.to, send.process) : Target{send.process}, send.size);
  if (send.by == By::pid && message.target.pid.node == kNobody)
    return discard(node.ctx, send.process, kNoPid);
  const Pid sender = find_or_spawn(node.ctx, send.from);
  // A process of this node comes before those of other nodes.
  for (const auto& [key, pid] : pids_)
    if (key.second == send.carries && message.carried.pid.node != node.ctx.self())
      message.carried = {send.carries, pid};
  if (!send.carries.empty() && message.carried.process.empty())
    return discard(node.ctx, send.process, kNoCarriedPid);
  node.distribution.post(node.ctx, sender.number, send.to, message);
}

void Processes::send_global(Runtime node, const DoSendGlobal& send, const Pid* owner) {
  if (owner == nullptr) return discard(node.ctx, send.process, kNoGlobalName);
  node.distribution.post(node.ctx, find_or_spawn(node.ctx, send.from).number, owner->node,
                         message_of({send.process, *owner}, send.size));
}

void Processes::on(Runtime node, NodeId, const Message& message) {
  const Target& target = message.target;
  if (find(target) == 0)
    return discard(node.ctx, target.process,
                   target.pid.node == kNobody         ? kNoSuchName
                   : target.pid.creation != creation_ ? kStalePid
                                                      : kEndedProcess);
  ++received_;
  erase(discarding_, target.process);
  node.ctx.measure(Beam::kDelay, std::max(node.ctx.wall() - message.sent, Duration{0}));
  const auto& [process, pid] = message.carried;
  if (pid.node == kNobody || pid.node == node.ctx.self()) return;
  if (std::exchange(pids_[{pid.node, process}], pid) != pid) node.ctx.mark(GetsPid{pid.node, process});
}

void Processes::discard(Ctx& ctx, Label process, const Text& why) {
  ++discarded_;
  if (!contains(discarding_, process)) ctx.mark(Discards{process}, {with_gaps(why), {ctx.cause()}});
  insert(discarding_, process);
}

// Operations that wait for an answer.

OperationId Processes::await(Ctx& ctx, NodeId peer, Operation operation) {
  const OperationId id = ctx.invoke(static_cast<std::size_t>(operation), peer.value, 0);
  awaited_[id] = {peer, operation, ctx.now()};
  return id;
}

void Processes::complete(Ctx& ctx, OperationId id, Outcome outcome) {
  const auto entry = awaited_.extract(id);
  if (!entry) return;
  const Awaited& awaited = entry.mapped();
  if (awaited.operation == Operation::call) ctx.disarm(Beam::Timer::call, id);
  ctx.history(id, outcome, static_cast<std::size_t>(awaited.operation), awaited.peer.value, 0);
}

void Processes::run(Runtime node, const DoPing& ping) {
  node.distribution.send(node.ctx, ping.to, Request{await(node.ctx, ping.to, Operation::ping).value});
}

void Processes::run(Runtime node, const DoConnect& connect) {
  const OperationId id = await(node.ctx, connect.to, Operation::connect);
  if (connect.to == node.ctx.self() || contains(node.distribution.connected(), connect.to))
    complete(node.ctx, id, Outcome::ok);
  else node.distribution.connect(node.ctx, connect.to, true);
}

void Processes::run(Runtime node, const DoCall& call) {
  const OperationId id = await(node.ctx, call.to, Operation::call);
  node.ctx.arm(Beam::Timer::call, call.timeout, id);
  node.distribution.send(node.ctx, call.to, Request{id.value, call.process});
}

void Processes::on(Runtime node, NodeId from, const Request& request) {
  node.distribution.send(node.ctx, from,
                         Reply{request.operation, request.process.empty() || find({request.process}) != 0});
}

void Processes::on(Runtime node, NodeId, const Reply& reply) {
  complete(node.ctx, OperationId{reply.operation}, reply.has_process ? Outcome::ok : Outcome::fail);
}

void Processes::on_call_timeout(Ctx& ctx, OperationId call) {
  const Awaited& awaited = awaited_.at(call);
  if (awaited.peer != ctx.self()) ctx.missing(awaited.peer, awaited.since);
  ctx.mark(CallTimesOut{awaited.peer});
  complete(ctx, call, Outcome::info);
}

void Processes::on_up(Ctx& ctx, NodeId peer) {
  std::vector<OperationId> connected;
  for (const auto& [id, awaited] : awaited_)
    if (awaited.peer == peer && awaited.operation == Operation::connect) connected.push_back(id);
  for (const OperationId id : connected) complete(ctx, id, Outcome::ok);
}

void Processes::on_down(Runtime node, NodeId peer, MarkId mark) {
  std::vector<OperationId> failed;
  for (const auto& [id, awaited] : awaited_)
    if (awaited.peer == peer) failed.push_back(id);
  for (const OperationId id : failed) complete(node.ctx, id, Outcome::fail);
  std::vector<Tie> broken;
  for (const Tie& tie : ties_)
    if (tie.peer == peer) broken.push_back(tie);
  std::erase_if(ties_, [&](const Tie& tie) { return tie.peer == peer; });
  for (const Tie& tie : broken) fire(node, tie, ExitReason::noconnection, mark);
}

// Monitors and links.

void Processes::watch(Runtime node, const Tie& tie) {
  ties_.push_back(tie);
  const Label origin = tie.is_link ? processes_.at(tie.process).label : kMain;
  node.distribution.send(node.ctx, tie.peer,
                         Watch{target_of(tie.peer, tie.other), tie.reference, tie.is_link, origin});
}

void Processes::show(Badge& b) const {
  constexpr Text kLinkTie{"link", "enlace"}, kMonitorTie{"monitor", "monitor"};
  for (const auto& [number, process] : processes_) b.part({process.label.text(), {"runs", "en marcha"}});
  for (const Tie& tie : ties_) {
    const auto own = processes_.find(tie.process);
    b.tie({(own == processes_.end() ? kMain : own->second.label).text(), tie.peer, tie.other.text(),
           tie.is_link ? kLinkTie : kMonitorTie});
  }
}

void Processes::run(Runtime node, const DoMonitor& monitor) {
  watch(node, {.peer = monitor.to, .other = monitor.process, .reference = ++last_number_, .is_origin = true});
}

void Processes::run(Runtime node, const DoLink& link) {
  const std::uint32_t process = find_or_spawn(node.ctx, link.from).number;
  const auto is_same = [&](const Tie& tie) {
    return tie.is_link && tie.is_origin && tie.process == process && tie.peer == link.to &&
           tie.other == link.process;
  };
  // Two processes have at most one link.
  if (std::any_of(ties_.begin(), ties_.end(), is_same)) return;
  watch(node, {process, link.to, link.process, ++last_number_, true, true});
}

void Processes::on(Runtime node, NodeId from, const Watch& watch) {
  if (const std::uint32_t process = find(watch.target); process != 0)
    ties_.push_back({process, from, watch.origin, watch.reference, watch.is_link, false});
  else node.distribution.send(node.ctx, from, ProcessDown{watch.target.pid, watch.reference});
}

void Processes::on(Runtime node, NodeId from, const ProcessDown& down) {
  const auto found = std::find_if(ties_.begin(), ties_.end(), [&](const Tie& tie) {
    return tie.peer == from && tie.reference == down.reference && tie.is_origin == down.is_for_origin;
  });
  if (found == ties_.end()) return;
  const Tie tie = *found;
  ties_.erase(found);
  fire(node, tie, down.reason, down.mark);
}

void Processes::fire(Runtime node, const Tie& tie, ExitReason reason, MarkId mark) {
  const Because because = because_of(kExitCauses[static_cast<std::size_t>(reason)], mark);
  if (!tie.is_link && tie.is_origin) node.ctx.mark(MonitorDown{tie.peer, reason, tie.other}, because);
  const auto process = processes_.find(tie.process);
  if (!tie.is_link || process == processes_.end()) return;
  node.ctx.mark(LinkExit{tie.peer, reason, tie.other}, because);
  if (process->second.label != kMain)
    end_process(node, tie.process, reason, because_of(kKilledByLink, node.ctx.last_mark()));
}

void Processes::end_process(Runtime node, std::uint32_t process, ExitReason reason, const Because& because) {
  const Process ended = processes_.extract(process).mapped();
  if (ended.is_registered) registered_.erase(ended.label);
  node.distribution.forget_sender(process);
  node.ctx.mark(ProcessEnds{ended.label}, because);
  const Pid pid{node.ctx.self(), creation_, process};
  for (const Tie& tie : ties_)
    if (tie.process == process)
      node.distribution.send(node.ctx, tie.peer,
                             ProcessDown{pid, tie.reference, !tie.is_origin, reason, node.ctx.last_mark()});
  std::erase_if(ties_, [&](const Tie& tie) { return tie.process == process; });
}

void Processes::run(Runtime node, const DoKill& kill) {
  if (const std::uint32_t process = find(target_of(node.ctx.self(), kill.process)); process != 0)
    end_process(node, process, ExitReason::killed, {with_gaps(kKilledByCommand), {node.ctx.cause()}});
}

void Processes::on(Runtime node, NodeId, const Conflict& conflict) {
  const std::uint32_t process = find({.pid = conflict.pid});
  if (process == 0) return;
  if (conflict.kills)
    end_process(node, process, ExitReason::killed, because_of(kKilledByConflict, conflict.mark));
  else node.ctx.mark(LosesName{processes_.at(process).label}, because_of(kNotifiedOfConflict, conflict.mark));
}

}  // namespace netsplit::erlang
