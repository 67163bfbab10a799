#pragma once
// A client that asks how eventual a store is: it writes, waits until the store has said ok and some time
// more, reads, and compares. Source: Bailis et al., Probabilistically Bounded Staleness for Practical Partial
// Quorums, PVLDB 5(8), 2012.

#include <cstdint>
#include <string_view>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/register.hpp"

namespace netsplit {

struct ReadBack {
  static constexpr std::string_view name = "read-back";
  static constexpr Appearance appearance{NodeRole::client};
  static constexpr Text about{
      "client that writes a value and reads it back later to check that it is visible",
      "cliente que escribe un valor y lo lee después para comprobar si ya es visible"};
  static constexpr Guarantee guarantees[] = {
      {"one at a time",
       {"The client runs one operation at a time and is the only writer of its key. A stale read is "
        "therefore caused by the store.",
        "El cliente hace las operaciones de una en una y es el único que escribe su clave. Por tanto, "
        "una lectura antigua se debe al almacén."}}};

  struct Config {
    Duration after{0};
    std::uint32_t versions = 1;
    Duration pause = std::chrono::seconds{1};
    Duration patience = std::chrono::seconds{5};
    static void fields(Fields<Config>& f);
  };
  struct Durable {
    /// Writes begun so far.
    std::int64_t writes = 0;
  };
  Durable durable;

  static constexpr Need needs[] = {Need::server_of(RegisterPort::name)};
  using Serves = List<RegisterReplies>;
  using Calls = List<RegisterPort>;
  enum class Timer : std::uint8_t { write, read, patience };
  static constexpr std::string_view timer_names[] = {"write", "read", "patience"};
  static constexpr causes::Deadline deadlines[] = {{Timer::patience, "patience"}};
  static constexpr Measure measures[] = {
      {"fresh",
       Unit::proportion,
       {"whether a read saw the last write, or one of the last few; the mean is the share of fresh reads",
        "si una lectura vio la última escritura, o una de las últimas; la media es la proporción de "
        "lecturas al día"},
       "lecturas al día"},
      {"behind",
       Unit::none,
       {"writes that a read did not see", "escrituras que una lectura no vio"},
       "escrituras no vistas"}};
  static constexpr const auto& operations = kRegisterOperations;
  static constexpr std::string_view history = kRegisterHistory;
  static constexpr std::string_view spanish_history = kSpanishRegisterHistory;
  static constexpr const auto& spanish_operations = kSpanishRegisterOperations;

  void on_start(Context<ReadBack>& ctx);
  void on_timer(Context<ReadBack>& ctx, Timer timer);
  void on_message(Context<ReadBack>& ctx, NodeId from, const PutOk& reply);
  void on_message(Context<ReadBack>& ctx, NodeId from, const GetOk& reply);
  void on_message(Context<ReadBack>& ctx, NodeId from, const NotPrimary& reply);

  static void observe(Observed<ReadBack>& o);
  static void badge(const ReadBack& self, Badge& b);

 private:
  void write(Context<ReadBack>& ctx);
  void read(Context<ReadBack>& ctx);
  void end(Context<ReadBack>& ctx, Outcome outcome, std::int64_t value);

  /// Its own node if that is a server, else the one that it is near, else one by its place among the clients.
  NodeId server_ = kNobody;
  /// Its place among the clients, which is its key too.
  std::int64_t place_ = 0, clients_ = 1;
  /// What it waits for, or none.
  OperationId waits_for_;
  RegisterCall call_ = RegisterCall::put;
  std::int64_t value_ = kUnwritten;
  std::int64_t stale_ = 0;
};

}  // namespace netsplit
