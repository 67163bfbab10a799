// Enters each role, and states what must hold there.

#include <utility>

#include "sim/base/check.hpp"
#include "sim/protocols/primary_replica/primary_replica.hpp"

namespace netsplit::primary_replica {

using admin::State;

Standbys* PrimaryReplica::own_standbys() {
  if (auto* const stopping = std::get_if<Stopping>(&role_)) return &stopping->standbys;
  return primary() != nullptr ? &primary()->standbys : nullptr;
}

const Standbys& PrimaryReplica::standbys() const {
  static const Standbys none;
  if (const auto* const stopping = std::get_if<Stopping>(&role_)) return stopping->standbys;
  return primary() != nullptr ? primary()->standbys : none;
}

void PrimaryReplica::become_replica(Ctx& ctx, bool was_away) {
  CHECK(is_running() || state() == State::starting, "a stopped server follows nobody");
  CHECK(standbys().empty() && !is_connected(), "the connections of the former role are closed");
  CHECK(durable.unflushed == 0, "a replica's log is on its disk");
  role_ = Replica{.was_away = was_away, .lost_primary = ctx.now()};
}

void PrimaryReplica::become_promoting() {
  CHECK(state() == State::replica && !is_connected(), "only a replica without a stream is promoted");
  role_ = Promoting{};
}

void PrimaryReplica::become_primary(Ctx& ctx, bool is_fenced) {
  CHECK(state() < State::primary || state() == State::starting, "a primary was promoted or has just started");
  CHECK(durable.follows == ctx.self() && !is_detached_, "a primary follows itself");
  CHECK(durable.log.committed() == durable.log.last(), "a new primary shows its whole log");
  role_ = Primary{.since = ctx.cause(), .is_fenced = is_fenced};
}

void PrimaryReplica::become_stopping(const admin::Halt& order) {
  CHECK(state() != State::stopped, "a server stops once");
  CHECK(primary() == nullptr || primary()->waiting.empty(), "the sessions of a stopping server have ended");
  Standbys* const connected = own_standbys();
  role_ = Stopping{order, connected != nullptr ? std::move(*connected) : Standbys{}};
}

void PrimaryReplica::become_halted() {
  CHECK(primary() == nullptr && standbys().empty() && !is_connected(), "a stopped server has no connections");
  role_ = Halted{};
}

void PrimaryReplica::become_starting() {
  CHECK(state() == State::stopped, "only a stopped server starts");
  role_ = Starting{};
}

}  // namespace netsplit::primary_replica
