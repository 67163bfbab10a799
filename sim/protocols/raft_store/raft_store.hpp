#pragma once
// Registers as the state machine of a replicated log. Every voter serves clients, as in etcd.

#include "sim/node/protocol.hpp"
#include "sim/protocols/services/consensus.hpp"
#include "sim/protocols/services/register.hpp"

#include <deque>
#include <map>

namespace netsplit::raft_store {

struct RaftStore {
  static constexpr std::string_view name = "raft-store";
  static constexpr std::string_view real_programs = "etcd";
  static constexpr std::string_view usual_provider = "raft";
  static constexpr Text about{"linearizable registers on a Raft log",
                              "registros linealizables sobre el log de Raft"};
  static constexpr Guarantee guarantees[] = {
      {"exactly once",
       {"A write that a client sends again is applied at most once.",
        "Una escritura que el cliente reenvía se aplica como mucho una vez."}},
      {"linearizable",
       {"With the default `consistency`, the registers behave like a single copy.",
        "Con el valor por defecto de `consistency`, los registros se comportan como una sola copia."},
       "register.linearizable"}};

  enum class Consistency : std::uint8_t { linearizable, serializable };
  struct Config {
    Consistency consistency = Consistency::linearizable;
    /// etcd: 5 s and two election timeouts.
    Duration request_timeout = std::chrono::seconds{7};
    static void fields(Fields<Config>& f);
  };

  using Serves = List<RegisterPort>;
  using Calls = List<RegisterReplies, RegisterErrors>;
  using Uses = List<consensus::Service>;
  enum class Timer : std::uint8_t { request };
  static constexpr std::string_view timer_names[] = {"request"};
  static constexpr causes::Deadline deadlines[] = {{Timer::request, "request-timeout"}};
  enum Awaited : std::uint8_t { kMajority };
  static constexpr causes::Resource resources[] = {
      {.name = "majority", .says = {"consensus", "el consenso"}, .kind = causes::Resource::Kind::condition}};
  enum Remembered : std::uint8_t { kVoter };
  static constexpr causes::Stored stored[] = {{.name = "voter",
                                               .says = {"{node} is not a voter, and refuses the request",
                                                        "{node} no es votante y rechaza la petición"}},
                                              {.name = "value",
                                               .says = {"the key {key}", "la clave {key}"},
                                               .setting = "consistency",
                                               .is_replicated = true}};
  static constexpr const auto& operations = kRegisterOperations;
  static constexpr std::string_view history = kRegisterHistory;
  static constexpr std::string_view spanish_history = kSpanishRegisterHistory;
  static constexpr const auto& spanish_operations = kSpanishRegisterOperations;

  using Ctx = Context<RaftStore>;
  void on_message(Ctx& ctx, NodeId client, const Put& put);
  void on_message(Ctx& ctx, NodeId client, const Get& get);
  void on_timer(Ctx& ctx, Timer timer);
  void on_indication(Ctx& ctx, const consensus::Apply& apply);
  void on_indication(Ctx& ctx, const consensus::Readable& readable);
  void on_indication(Ctx& ctx, const consensus::WantImage& wanted) const;
  void on_indication(Ctx& ctx, const consensus::LoadImage& load);
  static void on_indication(Ctx& ctx, const consensus::Overwritten& lost);

  /// It has applied them from its log, which is on the disk.
  HeldValues held_values() const {
    HeldValues held;
    for (const auto& [key, value] : values_) held.emplace_back(key, value);
    return held;
  }
  static void observe(Observed<RaftStore>& o);
  static void views(Views<RaftStore>& v);

 private:
  struct Request {
    NodeId client;
    std::int64_t key = 0;
    bool may_be_stale = false;
    LocalTime deadline{};
  };
  /// The applied writes that one client may still send again (thesis 6.3).
  struct Session {
    OperationId oldest;
    /// Ascending, from `oldest` on.
    std::deque<OperationId> applied;
  };

  /// Returns the deadline of the request, or nothing if it is refused.
  std::optional<LocalTime> admit(Ctx& ctx, OperationId operation, Request request);

  void set(std::int64_t key, std::int64_t value);

  std::map<std::int64_t, std::int64_t> values_;
  std::map<NodeId, Session> sessions_;
  std::uint64_t digest_ = 0;
  std::map<OperationId, Request> waiting_;
  /// The requests in the order of their arrival. Some of them are answered.
  std::deque<OperationId> arrivals_;
};

}  // namespace netsplit::raft_store
