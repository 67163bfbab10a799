#include "sim/protocols/beam/global.hpp"

#include <algorithm>

#include "sim/base/random.hpp"
#include "sim/protocols/beam/beam.hpp"

namespace netsplit::erlang {
namespace {

constexpr Text kReportedLoss{
    "{reporter} has reported the loss of {peer}, and global prevents overlapping partitions",
    "{reporter} ha avisado de que perdió a {peer}, y global evita las particiones solapadas"};
constexpr Text kAskedToDisconnect{"the other node has asked for it (disconnect)",
                                  "lo ha pedido el otro nodo (disconnect)"};
constexpr Text kSmallerNameWins{
    "{first} and {second} have registered it; {first} keeps it, because its node name is smaller",
    "lo han registrado {first} y {second}; se lo queda {first}, porque su nombre de nodo es menor"};
constexpr Text kNobodyWins{"{first} and {second} have registered it; neither keeps it",
                           "lo han registrado {first} y {second}; no se lo queda ninguno"};

bool prevents_overlaps(const Ctx& ctx) {
  return ctx.config().connect_all && ctx.config().prevent_overlapping_partitions;
}

}  // namespace

// Two partitions become one.

void Global::on_nodeup(Runtime node, NodeId peer) {
  erase(syncing_, peer);
  if (node.ctx.config().connect_all && !contains(known_, peer) && !sessions_.contains(peer))
    begin_session(node, peer);
}

void Global::begin_session(Runtime node, NodeId peer) {
  sessions_[peer] = {.number = ++last_number_, .is_pending = contains(early_, peer)};
  erase(early_, peer);
  restarts_wait_ = true;
  node.distribution.send(node.ctx, peer, InitConnect{});
}

void Global::end_session(NodeId peer) {
  erase(early_, peer);
  restarts_wait_ = restarts_wait_ || sessions_.contains(peer);
  sessions_.erase(peer);
}

void Global::on(Runtime, NodeId from, const InitConnect&) {
  const auto session = sessions_.find(from);
  if (session == sessions_.end()) return insert(early_, from);
  session->second.is_pending = true;
  restarts_wait_ = true;
}

void Global::on(Runtime node, NodeId from, const Exchange& exchange) {
  if (!sessions_.contains(from)) return;
  sessions_.at(from).his_names = exchange.names;
  continue_session(node, from);
}

void Global::on(Runtime node, NodeId from, const Resolved& resolved) {
  if (!sessions_.contains(from)) return;
  sessions_.at(from).his_result = resolved;
  continue_session(node, from);
}

void Global::continue_session(Runtime node, NodeId peer) {
  Session& session = sessions_.at(peer);
  if (session.is_locked && session.his_names && !session.own_changes) {
    auto [own, his] = compare_names(node, peer, *session.his_names);
    session.own_changes = std::move(own);
    node.distribution.send(node.ctx, peer, Resolved{std::move(his), known_});
  }
  if (!session.own_changes || !session.his_result) return;
  NewNodes news{std::move(*session.own_changes), session.his_result->known};
  news.changes.append_range(session.his_result->changes);
  insert(news.nodes, peer);
  for (const NodeId member : known_) node.distribution.send(node.ctx, member, news);
  for (const NodeId other : news.nodes) end_session(other);
  has_just_synced_ = true;
  insert(known_, peer);
  on(node, peer, news);
}

/// The node with the smaller name resolves all conflicts, with the function of its own partition's entry.
std::pair<NameChanges, NameChanges> Global::compare_names(Runtime node, NodeId peer,
                                                          const std::vector<Registration>& his) {
  Ctx& ctx = node.ctx;
  NameChanges here, there;
  for (const Registration& theirs : his) {
    const auto found = names_.find(theirs.name);
    if (found == names_.end()) here.push_back(theirs);
    if (found == names_.end() || found->second.pid == theirs.pid ||
        ctx.name_of(ctx.self()) > ctx.name_of(peer))
      continue;
    const Registration& ours = found->second;
    const bool is_ours_first = ctx.name_of(ours.pid.node) <= ctx.name_of(theirs.pid.node);
    const Pid first = is_ours_first ? ours.pid : theirs.pid, second = is_ours_first ? theirs.pid : ours.pid;
    const bool drops_both = ours.resolve == Resolve::notify_all_name;
    ctx.mark(NameConflict{ours.name, first.node, second.node},
             {with_gaps(drops_both ? kNobodyWins : kSmallerNameWins), {ctx.cause()}});
    node.distribution.send(ctx, second.node,
                           Conflict{second, ours.resolve == Resolve::random_exit_name, ctx.last_mark()});
    if (drops_both) {
      node.distribution.send(ctx, first.node, Conflict{first, false, ctx.last_mark()});
      here.push_back({ours.name});
      there.push_back({ours.name});
    } else if (is_ours_first) {
      there.push_back(ours);
    } else {
      here.push_back(theirs);
    }
  }
  return {std::move(here), std::move(there)};
}

void Global::on(Runtime node, NodeId, const NewNodes& news) {
  learn(node, news.nodes);
  apply(node, news.changes);
}

/// Connects to each node that is new. This completes the mesh.
void Global::learn(Runtime node, const NodeSet& nodes) {
  for (const NodeId other : set_difference(nodes, known_)) {
    if (other == node.ctx.self()) continue;
    insert(known_, other);
    if (!contains(node.distribution.connected(), other)) insert(syncing_, other);
    node.distribution.send(node.ctx, other, InSync{});
  }
  restarts_wait_ = true;
}

void Global::on(Runtime, NodeId from, const InSync&) { end_session(from); }

void Global::apply(Runtime node, const NameChanges& changes) {
  have_names_changed_ = have_names_changed_ || !changes.empty();
  for (const Registration& change : changes) {
    if (change.pid.node == kNobody) {
      names_.erase(change.name);
      continue;
    }
    // The monitor deletes the name when its process ends.
    if (std::exchange(names_[change.name], change).pid != change.pid)
      node.distribution.send(node.ctx, change.pid.node, Watch{{change.name, change.pid}});
  }
}

void Global::forget_process(const Pid& pid) {
  if (std::erase_if(names_, [&](const auto& entry) { return entry.second.pid == pid; }) > 0)
    have_names_changed_ = true;
}

void Global::report_own_names(Ctx& ctx) {
  if (!std::exchange(have_names_changed_, false)) return;
  std::vector<std::int64_t> own;
  for (const auto& [name, registration] : names_)
    if (registration.pid.node == ctx.self())
      insert(own, static_cast<std::int64_t>(combine(name.first_word(), name.second_word())));
  for (const std::int64_t name : set_difference(held_names_, own)) ctx.let_go(0, name);
  for (const std::int64_t name : set_difference(own, held_names_)) ctx.hold(0, name);
  held_names_ = std::move(own);
}

// Lost connections.

void Global::on_down(Runtime node, const LinkEvent& event, MarkId mark) {
  const NodeId peer = event.peer;
  std::erase_if(names_, [&](const auto& entry) { return entry.second.pid.node == peer; });
  std::erase_if(mailbox_, [&](const auto& letter) { return letter.first == peer; });
  release_lock_of(peer);
  for (Rounds* rounds : {&registrar_, &locker_}) erase(rounds->awaited, peer);
  const bool is_nodedown = event.kind == LinkEvent::Kind::down ? !event.is_hidden : contains(syncing_, peer);
  erase(syncing_, peer);
  if (!is_nodedown) return;
  if (removing_.erase(peer) == 0) report_loss(node, peer, mark);
  forget(peer);
}

void Global::forget(NodeId peer) {
  end_session(peer);
  erase(known_, peer);
  restarts_wait_ = true;
}

bool Global::is_potentially_known(NodeId peer) const {
  const auto session = sessions_.find(peer);
  return contains(known_, peer) || (session != sessions_.end() && session->second.is_pending);
}

void Global::report_loss(Runtime node, NodeId peer, MarkId mark) {
  if (prevents_overlaps(node.ctx))
    broadcast(node, {node.ctx.self(), peer, creation_of(node.ctx), ++last_number_, mark}, peer);
}

void Global::broadcast(Runtime node, const LostConnection& report, NodeId except) {
  for (const NodeId member : node.distribution.visible())
    if (member != except && is_potentially_known(member)) node.distribution.send(node.ctx, member, report);
}

void Global::on(Runtime node, NodeId, const LostConnection& report) {
  if (!prevents_overlaps(node.ctx)) return;
  auto& last = reports_[{report.reporter, report.lost}];
  if (last.first == report.creation && report.number <= last.second) return;
  last = {report.creation, report.number};
  broadcast(node, report, report.reporter);
  const NodeId removed = report.lost == node.ctx.self() ? report.reporter : report.lost;
  if (!is_potentially_known(removed)) return;
  MarkId cause = report.mark;
  // The reporter has no connection left on which the request of the lost node could arrive.
  if (removed == report.lost) {
    node.ctx.mark(Expels{removed, report.reporter}, because_of(kReportedLoss, report.mark));
    cause = node.ctx.last_mark();
  }
  node.distribution.send_if_connected(node.ctx, removed, RemoveConnection{cause});
  removing_[removed] = cause;
  forget(removed);
}

void Global::on(Runtime node, NodeId from, const RemoveConnection& request) {
  if (!is_potentially_known(from)) return;
  node.distribution.disconnect(node.ctx, from, because_of(kAskedToDisconnect, request.mark));
  removing_.try_emplace(from, request.mark);
  forget(from);
}

std::optional<MarkId> Global::expulsion_of(NodeId peer) const {
  const auto found = removing_.find(peer);
  return found == removing_.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace netsplit::erlang
