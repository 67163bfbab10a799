#pragma once
// Connects a database to primary-replica on the same node: committed rows go to the replicas, which answer
// reads.

#include <cstdint>
#include <map>
#include <string_view>

#include "sim/node/protocol.hpp"
#include "sim/protocols/services/register.hpp"
#include "sim/protocols/services/sql.hpp"

namespace netsplit::sql {

struct ReplicatedRows : RowReplication {
  static constexpr std::string_view name = "replicated-rows";
  static constexpr Text about{
      "copies the rows of a database to read replicas, through primary-replica",
      "copia las filas de una base de datos a réplicas de lectura, mediante primary-replica"};
  static constexpr Guarantee guarantees[] = {
      {"as the replication",
       {"A commit is confirmed when primary-replica has acknowledged all of its rows. A replica may return old values.",
        "Una transacción se confirma cuando primary-replica ha confirmado todas sus filas. Una réplica puede devolver valores antiguos."}}};

  static constexpr Need needs[] = {Need::user_above()};
  enum Limit : std::uint8_t { kWideValue, kFailover };
  static constexpr Text model_limits[] = {
      {"Replicas store only the lower 32 bits of a value. Use smaller values.",
       "Las réplicas solo guardan los 32 bits inferiores de un valor. Use valores menores."},
      {"The database does not follow a failover. To study one, use primary-replica with register-client.",
       "La base de datos no sigue una conmutación del primario. Para estudiarla, use primary-replica con register-client."}};
  using Serves = List<RegisterReplies>;
  using Calls = List<RegisterPort>;
  using Provides = List<RowReplication>;
  static constexpr std::string_view history = kRegisterHistory;
  static constexpr const auto& operations = kRegisterOperations;
  static constexpr std::string_view spanish_history = kSpanishRegisterHistory;
  static constexpr const auto& spanish_operations = kSpanishRegisterOperations;

  static std::vector<UserText> advise(const NoConfig&, const Surroundings& around);

  void on_start(Context<ReplicatedRows>& ctx);
  void on_request(Context<ReplicatedRows>& ctx, const ShipRows& request);
  void on_request(Context<ReplicatedRows>& ctx, const FetchRow& request);
  void on_message(Context<ReplicatedRows>& ctx, NodeId, const PutOk& ok);
  void on_message(Context<ReplicatedRows>& ctx, NodeId, const GetOk& ok);
  void on_message(Context<ReplicatedRows>& ctx, NodeId, const NotPrimary& refusal);
  bool is_replica() const override { return is_replica_; }

  static std::vector<UserText> refuse(const NoConfig&, const Surroundings& around);

 private:
  struct Pending {
    std::uint64_t transaction = 0;
    RegisterCall call = RegisterCall::put;
    std::int64_t key = 0, value = 0;
  };
  /// `value` is what a read returned.
  void end(Context<ReplicatedRows>& ctx, OperationId operation, Outcome outcome, std::int64_t value);

  bool is_replica_ = false;
  std::map<OperationId, Pending> pending_;
  /// By transaction: its rows that are not acknowledged yet.
  std::map<std::uint64_t, std::size_t> unacknowledged_;
};

}  // namespace netsplit::sql
