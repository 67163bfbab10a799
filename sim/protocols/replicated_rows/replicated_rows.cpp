#include "sim/protocols/replicated_rows/replicated_rows.hpp"

#include <utility>

#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"

namespace netsplit::sql {

static_assert(Protocol<ReplicatedRows>);

namespace {

constexpr Text kNoReplicationBelow{
    "its node does not run primary-replica. Write the stack [\"primary-replica\", \"replicated-rows\", {{\"database\": …}}]",
    "su nodo no ejecuta primary-replica. Escriba la pila [\"primary-replica\", \"replicated-rows\", {{\"database\": …}}]"};

constexpr int kHalfBits = 32;

/// The register of a row: a hash of the table in the upper half, and the key in the lower one.
std::int64_t register_of(const Row& row) {
  return static_cast<std::int64_t>(hash_name(row.table.text()) >> (kHalfBits + 1) << kHalfBits) |
         static_cast<std::uint32_t>(row.key);
}

/// The version in the upper half makes each write of a register unique, as its history requires.
std::int64_t packed_cell(const Cell& cell) {
  return cell.version << kHalfBits | static_cast<std::uint32_t>(cell.value);
}
Cell unpacked_cell(std::int64_t value) { return {static_cast<std::int32_t>(value), value >> kHalfBits}; }

}  // namespace

std::vector<UserText> ReplicatedRows::advise(const NoConfig&, const Surroundings& around) {
  constexpr Text kNoFailover{"the database does not follow the failovers of {}",
                             "la base de datos no sigue las conmutaciones de «{}»"};
  constexpr Text kUseClient{
      "remove orchestrator, or study failovers with primary-replica and register-client",
      "quite orchestrator, o estudie las conmutaciones con primary-replica y register-client"};
  const Deployment& deployment = *around.deployment;
  for (const NodeId node : deployment.groups())
    if (deployment.runs(node, "orchestrator"))
      return {with_remedy(say(kNoFailover, deployment.name(node)), say(kUseClient))};
  return {};
}

std::vector<UserText> ReplicatedRows::refuse(const NoConfig&, const Surroundings& around) {
  if (around.deployment == nullptr || around.deployment->serves(around.first, RegisterPort::name)) return {};
  return {say(kNoReplicationBelow)};
}

void ReplicatedRows::on_start(Context<ReplicatedRows>& ctx) {
  is_replica_ = ctx.peers<RegisterPort>().front() != ctx.self();
}

void ReplicatedRows::on_request(Context<ReplicatedRows>& ctx, const ShipRows& request) {
  unacknowledged_[request.transaction] = request.writes.size();
  for (const auto& [row, cell] : request.writes) {
    if (!std::in_range<std::int32_t>(cell.value)) ctx.meet_limit(kWideValue);
    const Pending put{request.transaction, RegisterCall::put, register_of(row), packed_cell(cell)};
    const OperationId operation = ctx.invoke(static_cast<std::size_t>(put.call), put.key, put.value);
    pending_[operation] = put;
    ctx.send(ctx.self(), Put{operation, pending_.begin()->first, put.key, put.value, ctx.wall()});
  }
}

void ReplicatedRows::on_request(Context<ReplicatedRows>& ctx, const FetchRow& request) {
  const Pending get{request.transaction, RegisterCall::get, register_of(request.row)};
  const OperationId operation = ctx.invoke(static_cast<std::size_t>(get.call), get.key, 0);
  pending_[operation] = get;
  ctx.send(ctx.self(), Get{operation, get.key});
}

void ReplicatedRows::on_message(Context<ReplicatedRows>& ctx, NodeId, const PutOk& ok) {
  end(ctx, ok.operation, Outcome::ok, 0);
}
void ReplicatedRows::on_message(Context<ReplicatedRows>& ctx, NodeId, const GetOk& ok) {
  end(ctx, ok.operation, Outcome::ok, ok.value);
}
void ReplicatedRows::on_message(Context<ReplicatedRows>& ctx, NodeId, const NotPrimary& refusal) {
  if (!is_replica_) ctx.meet_limit(kFailover);
  end(ctx, refusal.operation, Outcome::fail, 0);
}

void ReplicatedRows::end(Context<ReplicatedRows>& ctx, OperationId operation, Outcome outcome,
                         std::int64_t value) {
  const auto taken = pending_.extract(operation);
  if (taken.empty()) return;
  const Pending& ended = taken.mapped();
  const bool is_read = ended.call == RegisterCall::get;
  ctx.history(operation, outcome, static_cast<std::size_t>(ended.call), ended.key,
              is_read ? value : ended.value);
  if (is_read)
    return ctx.indicate(RowFetched{ended.transaction, outcome == Outcome::ok,
                                   value == kUnwritten ? std::nullopt : std::optional(unpacked_cell(value))});
  if (--unacknowledged_.at(ended.transaction) > 0) return;
  unacknowledged_.erase(ended.transaction);
  ctx.indicate(RowsShipped{ended.transaction});
}

}  // namespace netsplit::sql

namespace netsplit::protocols {
ProtocolInfo replicated_rows() { return describe<sql::ReplicatedRows>(); }
}  // namespace netsplit::protocols
