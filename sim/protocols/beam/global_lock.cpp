// The lock of `global`, and the two processes that take it. The registrar registers names. The locker locks
// the partition before it merges with another one.

#include <algorithm>
#include <utility>

#include "sim/protocols/beam/beam.hpp"

namespace netsplit::erlang {
namespace {

using std::chrono::milliseconds;
using CallKind = GlobalCall::Kind;

constexpr Text kNameIsFree{"no process in its partition has that name",
                           "ningún proceso de su partición tiene ese nombre"};

/// The node with the greatest name. It is locked first and unlocked last. Requires a node.
NodeId boss_of(const Ctx& ctx, const NodeSet& nodes) {
  return *std::max_element(nodes.begin(), nodes.end(),
                           [&](NodeId a, NodeId b) { return ctx.name_of(a) < ctx.name_of(b); });
}

/// Source: loop_the_locker() of global.erl.
Duration locker_wait(std::size_t known) {
  return known == 0
             ? milliseconds{200}
             : milliseconds{std::min<std::int64_t>(1000 + 100 * static_cast<std::int64_t>(known), 3000)};
}

/// Source: random_sleep() of global.erl.
Duration registrar_sleep(Stream& random, std::uint32_t retries) {
  const std::uint64_t longest = retries > 5 ? 8000 : (1000U << retries) / 8;
  return milliseconds{1 + static_cast<std::int64_t>(random.below(longest))};
}

}  // namespace

// The name server's side.

bool Global::serve(Runtime node, NodeId from, const GlobalCall& call) {
  const std::pair holder{from, call.agent};
  if (call.kind == CallKind::register_name) apply(node, {call.registration});
  if (call.kind == CallKind::del_lock && lock_ == call.lock) erase(lock_holders_, holder);
  if (call.kind != CallKind::set_lock) return true;
  if (!lock_holders_.empty() && lock_ != call.lock) return false;
  lock_ = call.lock;
  insert(lock_holders_, holder);
  return true;
}

void Global::on(Runtime node, NodeId from, const GlobalCall& call) {
  node.distribution.send(node.ctx, from, GlobalReply{call.agent, serve(node, from, call)});
}

void Global::release_lock_of(NodeId peer) {
  std::erase_if(lock_holders_, [&](const auto& holder) { return holder.first == peer; });
}

// The callers' side.

void Global::on(Runtime, NodeId from, const GlobalReply& reply) {
  Rounds& rounds = rounds_of(reply.agent);
  erase(rounds.awaited, from);
  if (rounds.call.kind != CallKind::set_lock) return;
  if (reply.is_granted) insert(rounds.granted, from);
  else rounds.is_refused = true;
}

void Global::plan_unlock(const Ctx& ctx, Rounds& rounds, const NodeSet& nodes) {
  if (nodes.empty()) return;
  const NodeSet boss{boss_of(ctx, nodes)};
  rounds.next.push_back({CallKind::del_lock, set_difference(nodes, boss)});
  rounds.next.push_back({CallKind::del_lock, boss});
}

/// A call connects to a node that is lost, and waits until that attempt fails.
bool Global::run_rounds(Runtime node, Rounds& rounds) {
  while (rounds.awaited.empty()) {
    if (rounds.is_refused && rounds.call.kind == CallKind::set_lock) {
      rounds.next.clear();
      plan_unlock(node.ctx, rounds, rounds.granted);
    }
    if (rounds.next.empty()) return true;
    const Rounds::Round round = std::move(rounds.next.front());
    rounds.next.pop_front();
    rounds.call.kind = round.kind;
    rounds.awaited = round.nodes;
    if (round.kind == CallKind::set_lock) rounds.asked = set_union(rounds.asked, round.nodes);
    for (const NodeId callee : round.nodes) {
      if (callee != node.ctx.self()) node.distribution.send(node.ctx, callee, rounds.call);
      else on(node, callee, GlobalReply{rounds.call.agent, serve(node, callee, rounds.call)});
    }
  }
  return false;
}

void Global::advance(Runtime node) {
  for (bool has_moved = true; has_moved;) {
    has_moved = !registrations_.empty() && step_registrar(node);
    has_moved = step_locker(node) || has_moved;
  }
}

// The registrar. Source: trans_all_known() of global.erl.

void Global::register_name(Ctx& ctx, const Registration& registration) {
  registrations_.emplace_back(ctx.invoke(static_cast<std::size_t>(Operation::register_name), 0, 0),
                              registration);
}

bool Global::step_registrar(Runtime node) {
  Ctx& ctx = node.ctx;
  if (registrar_state_ == RegistrarState::sleeping || !run_rounds(node, registrar_)) return false;
  const auto [operation, wanted] = registrations_.front();
  if (registrar_state_ == RegistrarState::idle) {
    const NodeSet all = set_union(known_, {ctx.self()});
    registrar_ = {.call = {.agent = Agent::registrar, .lock = {ctx.self()}, .registration = wanted},
                  .next = {{CallKind::set_lock, {boss_of(ctx, all)}}, {CallKind::set_lock, all}}};
    registrar_state_ = RegistrarState::locking;
  } else if (registrar_state_ == RegistrarState::backing_off || registrar_.is_refused) {
    ctx.arm(Beam::Timer::registrar, registrar_sleep(ctx.random(), retries_++));
    registrar_ = {};
    registrar_state_ = RegistrarState::sleeping;
  } else if (registrar_state_ == RegistrarState::locking) {
    // A node that has become known meanwhile is not locked.
    const bool has_all = set_difference(known_, registrar_.asked).empty();
    is_name_granted_ = has_all && !names_.contains(wanted.name);
    if (is_name_granted_) registrar_.next.push_back({CallKind::register_name, registrar_.asked});
    plan_unlock(ctx, registrar_, registrar_.asked);
    registrar_state_ = has_all ? RegistrarState::finishing : RegistrarState::backing_off;
  } else {
    if (is_name_granted_) ctx.mark(TakesName{wanted.name}, {with_gaps(kNameIsFree), {ctx.cause()}});
    ctx.history(operation, is_name_granted_ ? Outcome::ok : Outcome::fail,
                static_cast<std::size_t>(Operation::register_name), 0, 0);
    registrations_.pop_front();
    retries_ = 0;
    registrar_state_ = RegistrarState::idle;
  }
  return true;
}

// The locker. Source: loop_the_locker(), select_node() and lock_nodes_safely() of global.erl.

void Global::on(Runtime, NodeId from, const LockSet& lock) {
  mailbox_.emplace_back(from, lock);
  restarts_wait_ = true;
}

NodeSet Global::candidates() const {
  NodeSet nodes;
  for (const auto& [peer, session] : sessions_)
    if (session.is_pending && !contains(known_, peer)) nodes.push_back(peer);
  return nodes;
}

void Global::wake_locker(Ctx& ctx) {
  restarts_wait_ = true;
  const NodeSet nodes = candidates();
  if (locker_state_ == LockerState::idle && lock_holders_.empty() && !nodes.empty())
    lock_partition(ctx, nodes[ctx.random().below(nodes.size())], LockerState::offering);
}

/// The locker that makes the offer also locks its partner. So no two offers wait for each other.
void Global::lock_partition(const Ctx& ctx, NodeId partner, LockerState state) {
  const NodeId self = ctx.self();
  const NodeSet boss{boss_of(ctx, set_union(known_, {self}))};
  NodeSet pair{self};
  if (state == LockerState::offering) insert(pair, partner);
  locker_ = {.call = {.agent = Agent::locker, .lock = {std::min(self, partner), std::max(self, partner)}},
             .next = {{CallKind::set_lock, boss},
                      {CallKind::set_lock, set_difference(pair, boss)},
                      {CallKind::set_lock, set_difference(known_, boss)}}};
  locker_.is_refused = !lock_holders_.empty() && lock_ != locker_.call.lock;
  locker_state_ = state;
  partner_ = partner;
  partner_session_ = sessions_.at(partner).number;
}

bool Global::step_idle_locker(Runtime node) {
  if (!mailbox_.empty()) {
    const auto [from, lock] = mailbox_.front();
    mailbox_.pop_front();
    const auto session = sessions_.find(from);
    if (lock.is_set && session != sessions_.end() && session->second.is_pending)
      lock_partition(node.ctx, from, LockerState::answering);
    else if (lock.is_set) node.distribution.send(node.ctx, from, LockSet{false});
    return true;
  }
  if (!std::exchange(restarts_wait_, false)) return false;
  const Duration wait = std::exchange(has_just_synced_, false) ? Duration{0} : locker_wait(known_.size());
  if (!candidates().empty()) node.ctx.arm(Beam::Timer::locker, wait);
  return false;
}

bool Global::step_locker(Runtime node) {
  if (locker_state_ == LockerState::idle) return step_idle_locker(node);
  if (!run_rounds(node, locker_)) return false;
  const auto session = sessions_.find(partner_);
  const bool has_session = session != sessions_.end() && session->second.number == partner_session_;
  const auto exchange_names = [&] {
    locker_state_ = LockerState::exchanging;
    session->second.is_locked = true;
    Exchange exchange;
    for (const auto& entry : names_) exchange.names.push_back(entry.second);
    node.distribution.send(node.ctx, partner_, std::move(exchange));
    continue_session(node, partner_);
  };
  if (locker_state_ == LockerState::answering)
    node.distribution.send_if_connected(node.ctx, partner_, LockSet{has_session && !locker_.is_refused});
  if (locker_state_ == LockerState::unlocking || locker_.is_refused) {
    locker_state_ = LockerState::idle;
    restarts_wait_ = true;
    return true;
  }
  if (has_session && locker_state_ == LockerState::answering) return exchange_names(), true;
  if (has_session && locker_state_ == LockerState::offering) {
    node.distribution.send(node.ctx, partner_, LockSet{true});
    locker_state_ = LockerState::awaiting_partner;
    return true;
  }
  if (has_session) {
    const auto letter = std::find_if(mailbox_.begin(), mailbox_.end(),
                                     [&](const auto& one) { return one.first == partner_; });
    if (letter == mailbox_.end()) return false;
    const bool is_set = letter->second.is_set;
    mailbox_.erase(letter);
    if (is_set && locker_state_ == LockerState::awaiting_partner) exchange_names();
    if (is_set) return true;
    session->second = {.number = partner_session_, .is_pending = true};
  }
  plan_unlock(node.ctx, locker_, locker_.asked);
  locker_state_ = LockerState::unlocking;
  return true;
}

}  // namespace netsplit::erlang
