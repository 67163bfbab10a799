#pragma once
// A client of any replicated register: reads and writes at a rate, retries at the next server when nothing
// comes, and keeps the history that checkers judge.

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "sim/base/shared.hpp"
#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/partitioner/zipf.hpp"
#include "sim/protocols/services/pending_requests.hpp"
#include "sim/protocols/services/register.hpp"
#include "sim/protocols/services/wrong_target.hpp"

namespace netsplit {

/// Command: write a value under a key.
struct ClientPut {
  static constexpr std::string_view name = "put";
  static constexpr Text help{"write a value under a key", "escribe un valor en una clave"};
  std::int64_t key = 0;
  std::int64_t value = 0;
  static void fields(Fields<ClientPut>& f) {
    f("key", &ClientPut::key, {"the register", "el registro"}).at_least(0).required();
    f("value", &ClientPut::value,
      {"the value to write; 0 is the initial value", "el valor que se escribe; 0 es el valor inicial"})
        .at_least(1)
        .required();
  }
};

/// Command: read the value under a key.
struct ClientGet {
  static constexpr std::string_view name = "get";
  static constexpr Text help{"read the value under a key", "lee el valor de una clave"};
  std::int64_t key = 0;
  static void fields(Fields<ClientGet>& f) {
    f("key", &ClientGet::key, {"the register", "el registro"}).at_least(0).required();
  }
};

/// Mark: the client sends another operation to a server that has been silent for a while.
struct ClientKeepsWaiting {
  static constexpr std::string_view name = "keeps-waiting";
  static constexpr std::string_view spanish = "sigue esperando";
  static constexpr std::string_view withholds = "node.pending, not node.pending, node.done";
  static constexpr std::string_view settings = "patience";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} keeps waiting for {server}", "{node} sigue esperando a {server}"};
  static constexpr Text because{
      "{nodes:it tries|they try} another server only after {nodes:its|their} patience of {patience}",
      "solo {nodes:prueba|prueban} otro servidor tras agotar su paciencia de {patience}"};
  NodeId server = kNobody;
  Duration patience{};
  static void fields(Fields<ClientKeepsWaiting>& f) {
    f("server", &ClientKeepsWaiting::server, {"the silent server", "el servidor que no responde"});
    f("patience", &ClientKeepsWaiting::patience, {"the wait for each answer", "la espera de cada respuesta"});
  }
};

struct RegisterClient {
  static constexpr std::string_view name = "register-client";
  static constexpr Appearance appearance{NodeRole::client};
  static constexpr std::string_view synonyms =
      "KV client, client, workload, linearizability, stale read, linealizabilidad, lectura antigua";
  static constexpr Text about{
      "client of a replicated register: reads and writes, retries, keeps the history",
      "cliente de un registro replicado: lee y escribe, reintenta, lleva el historial"};
  static constexpr Guarantee guarantees[] = {
      {"honest history",
       {"An operation ends as ok if a server confirmed it, as fail if no server can have executed it, "
        "and otherwise as info.",
        "Una operación acaba en ok si un servidor la confirmó, en fail si ninguno pudo haberla ejecutado "
        "y, si no, en info."}}};

  struct Config {
    Rate rate{std::chrono::milliseconds{200}};
    Duration patience = std::chrono::seconds{1};
    std::uint32_t retries = 3;
    std::uint32_t keys = 16;
    /// Empty: all.
    NodeSet servers;
    NodeId first = kNobody;
    Probability skew{0};
    Probability write_share{0.5};
    bool probe = false;
    /// 0: the rate always applies.
    Duration calm_interval{0};
    static void fields(Fields<Config>& f);
  };

  struct Durable {
    /// Values written so far: no two writes of a run, restarts included, have the same value.
    std::int64_t writes = 0;
  };
  Durable durable;

  static constexpr Need needs[] = {Need::server_of(RegisterPort::name)};
  using Serves = List<RegisterReplies, RegisterErrors>;
  using Calls = List<RegisterPort>;
  using Commands = List<ClientPut, ClientGet>;
  using Marks = List<targets::WrongTarget, ClientKeepsWaiting>;
  enum class Timer : std::uint8_t { next, patience };
  static constexpr std::string_view timer_names[] = {"next", "patience"};
  static constexpr causes::Deadline deadlines[] = {{Timer::patience, "patience"}};
  static constexpr Total totals[] = {
      {"probe.outage",
       Unit::duration,
       {"time in which the operations of a client with `probe` failed and none succeeded",
        "tiempo en que fallaron las operaciones de un cliente con `probe` sin que ninguna tuviera éxito"},
       Better::neutral,
       "tiempo sin servicio"}};
  static constexpr const auto& operations = kRegisterOperations;
  static constexpr std::string_view history = kRegisterHistory;
  static constexpr std::string_view spanish_history = kSpanishRegisterHistory;
  static constexpr const auto& spanish_operations = kSpanishRegisterOperations;

  static std::vector<UserText> advise(const Config& config, const Surroundings& around);

  void on_start(Context<RegisterClient>& ctx);
  void on_configured(Context<RegisterClient>& ctx);
  void on_timer(Context<RegisterClient>& ctx, Timer timer, About subject);
  void on_command(Context<RegisterClient>& ctx, const ClientPut& command);
  void on_command(Context<RegisterClient>& ctx, const ClientGet& command);
  void on_message(Context<RegisterClient>& ctx, NodeId from, const PutOk& reply);
  void on_message(Context<RegisterClient>& ctx, NodeId from, const GetOk& reply);
  void on_message(Context<RegisterClient>& ctx, NodeId from, const NotPrimary& reply);
  void on_message(Context<RegisterClient>& ctx, NodeId from, const RegisterUnavailable& reply);

  static void badge(const RegisterClient& self, Badge& b);
  static void observe(Observed<RegisterClient>& o);

 private:
  using Ctx = Context<RegisterClient>;
  /// An operation that waits for its answer.
  struct Pending {
    RegisterCall kind = RegisterCall::put;
    std::int64_t key = 0;
    std::int64_t value = 0;
    WallTime written{};
    /// Whom it was last sent to, by place among the servers.
    std::size_t server = 0;
    std::uint32_t retries = 0;
    /// It has followed a hint since the last retry; it follows one only.
    bool redirected = false;
    /// Who was asked and has not said no: each may have done it.
    std::vector<NodeId> asked{};
    /// When it was last sent.
    LocalTime sent{};
    /// With `redirected`: the place of the server that gave the hint.
    std::size_t hinter = 0;
  };

  /// Whom it may ask.
  static Peers servers_of(Ctx& ctx);
  static std::size_t first_server(Ctx& ctx);
  /// The next operation goes to who has answered.
  void stay_with(Ctx& ctx, NodeId server);
  void learn_wishes(Ctx& ctx);
  void arm_next(Ctx& ctx);
  void begin(Ctx& ctx, RegisterCall kind, std::int64_t key, std::int64_t value);
  void ask(Ctx& ctx, OperationId id);
  void note_long_wait(Ctx& ctx);
  void retry(Ctx& ctx, OperationId id);
  void end(Ctx& ctx, OperationId id, Outcome outcome, std::int64_t value);

  void count_outage(Ctx& ctx, WallTime began, bool is_ok);

  PendingRequests<OperationId, Pending, Timer::patience> pending_;
  /// The time of its last write: two writes never have the same.
  WallTime written_{};
  /// The server that answered last, by place among the servers: the next operation goes there.
  std::size_t server_ = 0;
  /// Which keys are hot; not asked while they are not.
  Shared<partitioner::Zipf> wishes_;
  /// The last success, or the end of the time that `probe.outage` has.
  WallTime probed_{};
  bool is_out_ = false;
  /// The last success. Empty before the first one, and after the mark ClientKeepsWaiting.
  std::optional<LocalTime> served_;
  std::uint64_t done_ = 0;
  std::uint64_t failed_ = 0;
  std::uint64_t unknown_ = 0;
};

}  // namespace netsplit
