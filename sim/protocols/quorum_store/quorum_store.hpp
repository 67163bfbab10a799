#pragma once
// A store without a leader: whoever is asked coordinates, W of a key's N replicas must have a write, and a
// read asks R of them. Sources: DeCandia et al., Dynamo, SOSP 2007; Bailis et al., Probabilistically Bounded
// Staleness for Practical Partial Quorums, PVLDB 5(8), 2012.

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/quorum_store/leg.hpp"
#include "sim/protocols/quorum_store/messages.hpp"

namespace netsplit {

struct QuorumStore {
  static constexpr std::string_view name = "quorum-store";
  static constexpr std::string_view real_programs = "Cassandra, Riak";
  static constexpr Appearance appearance{NodeRole::member};
  static constexpr std::string_view synonyms = "Cassandra, Dynamo, Riak, quorum, key-value store, KV store";
  static constexpr Text about{"key-value store without a leader: N replicas, W for a write, R for a read",
                              "almacén de claves sin líder: N réplicas, W para escribir, R para leer"};
  static constexpr Guarantee guarantees[] = {
      {"quorums meet",
       {"With R + W > N, no sloppy quorums and clocks that agree, a read begun after a write was acknowledged sees "
        "it or a later one.",
        "Con R + W > N, sin quórums flexibles y con relojes que coinciden, una lectura que empieza tras confirmarse "
        "una escritura la ve, o ve una posterior."}},
      {"last writer wins",
       {"Replicas that have received the same writes hold the same value: the one with the latest "
        "wall-clock timestamp.",
        "Las réplicas que han recibido las mismas escrituras tienen el mismo valor: el de la marca de "
        "tiempo más reciente."}}};

  /// Whom an operation is sent to.
  enum class Asks : std::uint8_t {
    all,     ///< all replicas; the first answers count
    quorum,  ///< as many as must answer, drawn at random; the others learn of a write by repair only
  };
  static constexpr std::string_view asks_words[] = {"all", "quorum"};
  /// Whom a read is sent to.
  enum class ReadsAsk : std::uint8_t { same, all, quorum };
  static constexpr std::string_view reads_ask_words[] = {"same", "all", "quorum"};
  /// Whose wall clock gives a write its time.
  enum class StampedBy : std::uint8_t { coordinator, client };
  static constexpr std::string_view stamped_by_words[] = {"coordinator", "client"};

  struct EachWrite {
    static constexpr std::string_view name = "each-write";
    static constexpr Text help{"a replica acknowledges a write when it is on the disk",
                               "una réplica confirma una escritura cuando está en el disco"};
  };
  /// Source of the default: apache/cassandra, conf/cassandra.yaml, commitlog_sync_period.
  struct Periodic {
    static constexpr std::string_view name = "periodic";
    static constexpr Text help{
        "a replica acknowledges a write at once, and syncs it with others later",
        "una réplica confirma una escritura enseguida, y la sincroniza más tarde con otras"};
    Duration interval = std::chrono::seconds{10};
    static void fields(Fields<Periodic>& f);
  };

  struct Config {
    /// 0: all nodes.
    std::uint32_t replicas = 3;
    std::uint32_t write_quorum = 2;
    std::uint32_t read_quorum = 2;
    Asks asks = Asks::all;
    ReadsAsk reads_ask = ReadsAsk::same;
    /// 0: never.
    Duration speculative_retry{0};
    StampedBy stamped_by = StampedBy::coordinator;
    Duration timeout = std::chrono::milliseconds{300};
    bool read_repair = true;
    bool blocking_repair = false;
    bool hints = true;
    /// 0: without end.
    Duration max_hint_window{0};
    bool sloppy = false;
    Duration hand_over_every = std::chrono::seconds{10};
    std::variant<EachWrite, Periodic> sync;
    quorum_store::Leg write_leg, ack_leg, read_leg, response_leg;
    static void fields(Fields<Config>& f);
  };
  using Serves = List<quorum_store::Port, RegisterPort>;
  using Calls = List<RegisterReplies>;
  using Marks = List<quorum_store::FallsShort, quorum_store::HandsOver, quorum_store::Forgets,
                     quorum_store::WriteOutdated, quorum_store::HintsStop>;
  enum class Timer : std::uint8_t { late, leg, hand_over, speculate, sync };
  static constexpr std::string_view timer_names[] = {"late", "leg", "hand-over", "speculate", "sync"};
  enum Remembered : std::uint8_t { kValue };
  static constexpr causes::Stored stored[] = {
      {.name = "value", .says = {"the key {key}", "la clave {key}"}, .is_replicated = true}};
  static constexpr causes::Deadline deadlines[] = {{Timer::late, "timeout"}};
  static constexpr Measure measures[] = {
      {"write",
       Unit::duration,
       {"time from the arrival of a write at its coordinator to the W-th replica's answer",
        "tiempo desde que una escritura llega a su coordinador hasta que responde la W-ésima réplica"},
       "tiempo de escritura"},
      {"read",
       Unit::duration,
       {"time from the arrival of a read at its coordinator to the R-th replica's answer",
        "tiempo desde que una lectura llega a su coordinador hasta que responde la R-ésima réplica"},
       "tiempo de lectura"}};
  static constexpr Total totals[] = {
      {"quorums.missed",
       Unit::none,
       {"operations for which too few nodes answered in time",
        "operaciones a las que no respondieron a tiempo suficientes nodos"},
       Better::less,
       "quórums no alcanzados"},
      {"replicas.repaired",
       Unit::none,
       {"stale values on replicas that read repair replaced",
        "valores antiguos de las réplicas que sustituyó la reparación al leer"},
       Better::less,
       "réplicas reparadas"}};

  static constexpr MainResult main_result{
      .kind = MainResult::Kind::total,
      .of = "quorums.missed",
      .says = {"{} {0:operation finds|operations find} no quorum",
               "{} {0:operación no alcanza|operaciones no alcanzan} el quórum"}};

  struct Durable {
    std::map<std::int64_t, quorum_store::Entry> entries;
    /// Writes kept for replicas that did not answer, by replica and key.
    std::map<std::pair<NodeId, std::int64_t>, quorum_store::Entry> hints;
    /// When the first of the writes that are kept for a replica was made.
    std::map<NodeId, WallTime> hinted_since;
    /// Of each key written since the last sync, what the disk has.
    std::map<std::int64_t, quorum_store::Entry> unsynced;
    /// The writes that have arrived since the last sync.
    std::vector<OperationId> unsynced_writes;
    /// Operations that it has coordinated: an answer to an earlier life is none to this one.
    std::uint64_t requests = 0;
  };
  Durable durable;

  void on_start(Context<QuorumStore>& ctx);
  void on_timer(Context<QuorumStore>& ctx, Timer timer, About subject);
  void on_message(Context<QuorumStore>& ctx, NodeId client, const Put& put);
  void on_message(Context<QuorumStore>& ctx, NodeId client, const Get& get);
  void on_message(Context<QuorumStore>& ctx, NodeId from, const quorum_store::Store& store);
  void on_message(Context<QuorumStore>& ctx, NodeId from, const quorum_store::Stored& stored);
  void on_message(Context<QuorumStore>& ctx, NodeId from, const quorum_store::Fetch& fetch);
  void on_message(Context<QuorumStore>& ctx, NodeId from, const quorum_store::Fetched& fetched);
  void on_message(Context<QuorumStore>& ctx, NodeId from, const quorum_store::Repair& repair);
  void on_message(Context<QuorumStore>& ctx, NodeId from, const quorum_store::HandOver& over);
  void on_message(Context<QuorumStore>& ctx, NodeId from, const quorum_store::HandedOver& over);

  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);
  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  static void observe(Observed<QuorumStore>& o);
  HeldValues held_values() const {
    HeldValues held;
    for (const auto& [key, entry] : durable.entries) held.emplace_back(key, entry.value);
    for (const auto& [target, entry] : durable.hints) held.emplace_back(target.second, entry.value);
    return held;
  }
  static void badge(const QuorumStore& self, Badge& b);
  static void views(Views<QuorumStore>& v);

 private:
  using Ctx = Context<QuorumStore>;
  struct Asked {
    NodeId node;
    /// The replica in whose place it was asked, or kNobody.
    NodeId instead_of = kNobody;
    bool has_answered = false;
    /// Somebody else was asked in its place.
    bool is_replaced = false;
    quorum_store::Entry read;
  };
  /// An operation that this node coordinates, until all have answered or time is up.
  struct Operation {
    RegisterCall kind = RegisterCall::put;
    NodeId client;
    OperationId id;
    std::int64_t key = 0;
    /// What is written, or the newest that was read.
    quorum_store::Entry entry;
    LocalTime since;
    std::uint32_t needed = 0, answers = 0;
    std::vector<Asked> asked;
    /// Replicas that were not asked.
    std::vector<NodeId> spare;
    /// The newest value of the first `needed` answers: what a read returns.
    std::int64_t value = kUnwritten;
    /// Who must confirm that value before the client hears it.
    std::vector<NodeId> repairs;
    /// Of the answers that the client waits for, those that have come.
    std::uint32_t counted() const {
      return std::min(answers, needed) - static_cast<std::uint32_t>(repairs.size());
    }
  };
  using Letter =
      std::variant<quorum_store::Store, quorum_store::Stored, quorum_store::Fetch, quorum_store::Fetched>;

  /// The key's own node and those after it, in the order of the file.
  static std::vector<NodeId> replicas_of(Ctx& ctx, std::int64_t key);
  static void keep_newer(quorum_store::Entry& held, const quorum_store::Entry& other) {
    if (held.is_older_than(other)) held = other;
  }
  void note_if_outdated(Ctx& ctx, const Put& put, quorum_store::Version version, NodeId clock);
  void begin(Ctx& ctx, Operation operation);
  void ask(Ctx& ctx, std::uint64_t request, const Operation& operation, const Asked& asked);
  bool ask_others(Ctx& ctx, std::uint64_t request, Operation& operation);
  void hear(Ctx& ctx, NodeId from, std::uint64_t request, const quorum_store::Entry* read);
  bool repair_first(Ctx& ctx, std::uint64_t request, Operation& operation);
  void answer(Ctx& ctx, const Operation& operation);
  void note_tally(const Operation& operation);
  void pass_over(Ctx& ctx, std::uint64_t request);
  void speculate(Ctx& ctx, std::uint64_t request);
  void finish(Ctx& ctx, std::uint64_t request);
  /// As a replica: takes a write in, if it is newer than what it has.
  void keep(Ctx& ctx, std::int64_t key, const quorum_store::Entry& entry);
  void sync();
  void forget_unsynced(Ctx& ctx);
  bool is_hint_window_over(Ctx& ctx, NodeId replica) const;
  void keep_hint(Ctx& ctx, NodeId replica, std::int64_t key, const quorum_store::Entry& entry);
  void hand_over(Ctx& ctx);
  void post(Ctx& ctx, const quorum_store::Leg& leg, NodeId to, const Letter& letter);

  std::map<std::uint64_t, Operation> operations_;
  /// Messages whose leg takes longer than the network.
  std::map<std::uint64_t, std::pair<NodeId, Letter>> letters_;
  std::uint64_t letters_posted_ = 0;
  /// Who did not answer the last time. Another one is asked beside them at once where quorums are sloppy.
  NodeSet silent_;
  /// The silent replicas for which HintsStop is marked.
  std::set<NodeId> unhinted_;
  /// Keys whose last operation fell short: that is told once, until one succeeds.
  std::set<std::int64_t> short_keys_;
  /// Operations that fell short, for the badge.
  std::uint64_t missed_ = 0;
  /// For the badge: the answers to the operation that has ended last.
  std::optional<BadgeTally> last_tally_;
  /// The time of its last write: its own never get an earlier one, though its clock may step.
  std::int64_t stamped_ = 0;
  /// Until this time, a write with an outdated timestamp belongs to the last WriteOutdated.
  LocalTime outdated_until_ = LocalTime::min();
};

}  // namespace netsplit
