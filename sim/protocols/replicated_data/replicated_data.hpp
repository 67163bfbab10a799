#pragma once
// Distributed data as in Akka and Pekko: each member of a cluster has a replica of all values, changes its
// own and merges what others send. Source: apache/pekko, ddata/Replicator.scala.

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/protocols/replicated_data/level.hpp"
#include "sim/protocols/replicated_data/messages.hpp"
#include "sim/protocols/replicated_data/replicator.hpp"
#include "sim/protocols/services/distributed_data.hpp"
#include "sim/protocols/services/register.hpp"

namespace netsplit::replicated_data {

struct ReplicatedData : DistributedData {
  static constexpr std::string_view name = "replicated-data";
  static constexpr std::string_view real_programs = "Pekko, Akka";
  static constexpr std::string_view synonyms = "CRDT, distributed data, ddata, ORSet, GCounter, PNCounter";
  static constexpr Text about{
      "replicated data types of Akka and Pekko: every member stores all values and merges their copies",
      "tipos de datos replicados de Akka y Pekko: cada miembro guarda todos los valores y fusiona sus copias"};
  static constexpr Property properties[] = {
      {.name = "replicas-differ",
       .claim = "distinct(replica-digest of all) > 2 or "
                "(distinct(replica-digest of all) == 2 and none of all: replica-digest < 0)",
       .says = {"two running replicas have different values",
                "dos réplicas en marcha tienen valores distintos"},
       .spanish = "réplicas distintas",
       .role = MetricRole::routine}};
  static constexpr MainResult main_result{.kind = MainResult::Kind::time_in,
                                          .of = "replicas-differ",
                                          .says = {"replicas differ for {}", "réplicas distintas durante {}"},
                                          .beside = "quorums.missed"};
  static constexpr Guarantee guarantees[] = {
      {"one value in the end",
       {"Once changes stop and all members reach each other, directly or through other members, all hold "
        "the same values.",
        "Cuando cesan los cambios y todos los miembros se alcanzan, directamente o a través de otros, "
        "todos tienen los mismos valores."}},
      {"majorities meet",
       {"A majority read sees every change that a majority had when it was acknowledged, unless members "
        "joined or left in between.",
        "Una lectura por mayoría ve todo cambio que estaba en una mayoría al confirmarse, si entretanto "
        "no entraron ni salieron miembros."}}};

  /// Named as under pekko.cluster.distributed-data, whose reference.conf has the same defaults; the levels
  /// and their timeout are given with each operation there.
  struct Config {
    WriteLevel write_level;
    ReadLevel read_level;
    Duration timeout = std::chrono::seconds{3};
    Duration gossip_interval = std::chrono::seconds{2};
    std::uint32_t max_delta_elements = 500;
    bool delta_crdt = true;
    std::uint32_t max_delta_size = 50;
    Duration pruning_interval = std::chrono::seconds{120};
    Duration max_pruning_dissemination = std::chrono::seconds{300};
    Duration pruning_marker_time_to_live{0};
    bool prefer_oldest = false;
    NodeSet role;
    bool durable = false;
    static void fields(Fields<Config>& f);
  };

  using Serves = List<Port, RegisterPort>;
  using GivesWay = List<RegisterPort>;
  using Calls = List<RegisterReplies>;
  using Uses = List<Membership>;
  using Provides = List<DistributedData>;
  using Marks = List<FallsShort, Refuses, TakesOver>;
  using Commands = List<SwitchOn, Increment, Add, Remove, Assign, Delete, Look>;
  enum class Timer : std::uint8_t { gossip, deltas, ask_others, late, prune };
  static constexpr std::string_view timer_names[] = {"gossip", "deltas", "ask-others", "late", "prune"};
  enum Remembered : std::uint8_t { kValue, kRemoval, kAssignment };
  static constexpr causes::Stored stored[] = {
      {.name = "value", .says = {"the key {label}", "la clave {label}"}, .is_replicated = true},
      {.name = "value",
       .says = {"the key {label}", "la clave {label}"},
       .is_replicated = true,
       .conflict = {"an add wins over a concurrent remove",
                    "una inserción prevalece sobre un borrado concurrente"}},
      {.name = "value",
       .says = {"the key {label}", "la clave {label}"},
       .is_replicated = true,
       .conflict = {"the write with the later timestamp wins",
                    "prevalece la escritura con la marca de tiempo posterior"}}};
  static constexpr causes::Deadline deadlines[] = {{Timer::late}, {Timer::ask_others}};
  static constexpr Measure measures[] = {
      {"write",
       Unit::duration,
       {"time from a change to the answer of the last replica that its level requires",
        "tiempo desde un cambio hasta que responde la última réplica que exige su nivel"},
       "tiempo de escritura"},
      {"read",
       Unit::duration,
       {"time from a read to the answer of the last replica that its level requires",
        "tiempo desde una lectura hasta que responde la última réplica que exige su nivel"},
       "tiempo de lectura"}};
  static constexpr Total totals[] = {{"quorums.missed",
                                      Unit::none,
                                      {"operations for which too few replicas answered in time",
                                       "operaciones a las que no respondieron a tiempo suficientes réplicas"},
                                      Better::less,
                                      "quórums no alcanzados"}};
  using Ctx = Context<ReplicatedData>;

  /// A value, with its digests.
  struct Held {
    Shared<Envelope> envelope;
    std::uint64_t digest = 0;
    /// Its part of the digest of all values, for which it does not count how far a pruning has come.
    std::uint64_t part = 0;
    Tally tally;
    /// By position.
    std::uint8_t replicator = 0;
    /// Survives a crash, though the application's values may not.
    bool is_durable = false;
  };
  struct Durable {
    std::map<Label, Held> values;
    /// Operations so far: an answer to an earlier life is none to this one.
    Request requests = 0;
  };
  Durable durable;

  void on_start(Ctx& ctx);
  void on_configured(Ctx& ctx);
  void keep_apart(const KeysApart& keys) override;
  void on_timer(Ctx& ctx, Timer timer, About subject);
  void on_indication(Ctx& ctx, const MemberEvent& event);

  // Operations: operations.cpp.
  void on_message(Ctx& ctx, NodeId client, const Put& put);
  void on_message(Ctx& ctx, NodeId client, const Get& get);
  void on_command(Ctx& ctx, const SwitchOn& command);
  void on_command(Ctx& ctx, const Increment& command);
  void on_command(Ctx& ctx, const Add& command);
  void on_command(Ctx& ctx, const Remove& command);
  void on_command(Ctx& ctx, const Assign& command);
  void on_command(Ctx& ctx, const Delete& command);
  void on_command(Ctx& ctx, const Look& command);
  void on_request(Ctx& ctx, const WriteData& request);
  void on_request(Ctx& ctx, const ChangeDataSet& request);
  void on_request(Ctx& ctx, const ReadData& request);
  void on_message(Ctx& ctx, NodeId from, const WriteAck& ack);
  void on_message(Ctx& ctx, NodeId from, const DeltaNack& nack);
  void on_message(Ctx& ctx, NodeId from, const ReadResult& result);

  // As a replica: spreading.cpp.
  void on_message(Ctx& ctx, NodeId from, const Write& write);
  void on_message(Ctx& ctx, NodeId from, const Read& read);
  void on_message(Ctx& ctx, NodeId from, const Deltas& deltas);
  void on_message(Ctx& ctx, NodeId from, const Status& status);
  void on_message(Ctx& ctx, NodeId from, const Gossip& gossip);

  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  /// The registers that clients have written.
  HeldValues held_values() const;
  static void observe(Observed<ReplicatedData>& o);
  static void badge(const ReplicatedData& self, Badge& b);
  static void views(Views<ReplicatedData>& v);

 private:
  bool keeps_values_ = false;
  /// Who hears of an operation's end; nobody of a command's.
  struct Caller {
    NodeId client = kNobody;
    OperationId id;
    /// A layer above, by its own number of the operation.
    std::optional<std::uint64_t> above = std::nullopt;
  };
  /// How many replicas it takes, and for how long it waits for them.
  template <class Level>
  struct Terms {
    Level level;
    Duration timeout{0};
  };
  struct Operation {
    Label key;
    Caller caller;
    Duration timeout{0};
    LocalTime since;
    Answers answers;
    /// Nothing in a read.
    std::optional<Write> write;
    /// Sent first in the place of `write`.
    std::optional<Deltas> delta;
    /// What has been read so far.
    std::optional<Shared<Envelope>> found;
  };

  void arm_timers(Ctx& ctx);
  /// Of those that run on this node, by position, one after the other.
  template <class F>
  void for_each_replicator(Ctx& ctx, F&& act) {
    for (std::size_t place = 0; place < replicators_.size(); ++place)
      if (replicators_[place].is_on(ctx.self())) act(static_cast<std::uint8_t>(place));
  }

  Terms<WriteLevel> usual_write(Ctx& ctx) const { return {ctx.config().write_level, ctx.config().timeout}; }
  /// All at once: each replica has all of them or none.
  void change(Ctx& ctx, const Label& key, std::span<const Change> changes, Type if_new, const Caller& caller,
              const Terms<WriteLevel>& terms);
  void change(Ctx& ctx, const Label& key, const Change& what, Type if_new, const Caller& caller) {
    change(ctx, key, {&what, 1}, if_new, caller, usual_write(ctx));
  }
  void change(Ctx& ctx, const Label& key, const Change& what) {
    change(ctx, key, what, usual_type(what), {});
  }
  void refuse(Ctx& ctx, const Label& key, const Caller& caller, const UserText& why);
  void replicate(Ctx& ctx, const Label& key, std::optional<Delta> delta, const Caller& caller,
                 const Terms<WriteLevel>& terms);
  void read(Ctx& ctx, const Label& key, const Caller& caller, const Terms<ReadLevel>& terms);
  void read(Ctx& ctx, const Label& key, const Caller& caller) {
    read(ctx, key, caller, {ctx.config().read_level, ctx.config().timeout});
  }
  /// Whom it may ask, in which order, and how many must answer.
  template <class Level>
  Answers answers(Ctx& ctx, const Replicator& replicator, const Level& level, bool in_order);
  void begin(Ctx& ctx, Operation operation);
  void ask(Ctx& ctx, const Operation& operation, NodeId replica, Request request) const;
  void ask_others(Ctx& ctx, Request request);
  void look_at_answers(Ctx& ctx, Request request);
  void succeed(Ctx& ctx, const Operation& operation);
  void fall_short(Ctx& ctx, const Operation& operation);
  /// Tells the layer above how its operation ended.
  void tell_above(Ctx& ctx, const Operation& operation, bool is_enough) const;
  Operation take_out(Ctx& ctx, Request request);

  /// Null for a key of the application.
  const Apart* apart_of(const Label& key) const;
  /// By position: 0 is the application's.
  std::uint8_t place_of(const Label& key) const {
    const Apart* const apart = apart_of(key);
    return apart == nullptr ? std::uint8_t{0} : apart->replicator;
  }
  auto& replicator_of(this auto& self, const Label& key) { return self.replicators_[self.place_of(key)]; }
  /// This node is not one of those that have replicas of that key.
  bool lacks_replica(Ctx& ctx, const Label& key) const { return !replicator_of(key).is_on(ctx.self()); }

  /// Who was removed is told so.
  bool listens_to(Ctx& ctx, const UniqueAddress& from, const Label& key) const;
  /// Null if it has no such key.
  const Envelope* find(const Label& key) const;
  /// Makes a place for it, and says whether there was none.
  std::pair<Held&, bool> place(const Label& key);
  /// Notes whose value it is.
  void sort_in(const Label& key, Held& held) const;
  void put(const Label& key, Shared<Envelope> envelope);
  /// To be called when the value under a key is another one.
  void note_change(const Label& key, Held& held);
  /// False if another type lies under the key.
  bool take_in(Ctx& ctx, const Label& key, const Shared<Envelope>& theirs);
  bool take_in(Ctx& ctx, const Label& key, const DeltaEnvelope& delta);
  void take_in(Ctx& ctx, NodeId from, const Deltas& deltas, const KeyedDelta& one);
  void gossip(Ctx& ctx, std::uint8_t place);
  void send_deltas(Ctx& ctx, Replicator& replicator);

  // What removed members leave behind: leftovers.cpp.
  void prune(Ctx& ctx, std::uint8_t place);
  void find_removed(Ctx& ctx, std::uint8_t place);
  void begin_pruning(Ctx& ctx, std::uint8_t place);
  void finish_pruning(Ctx& ctx, std::uint8_t place);
  void forget_old_marks(Ctx& ctx, std::uint8_t place);
  static Duration marker_time(Ctx& ctx, const Held& held);

  static std::int64_t wall_ms(Ctx& ctx) { return ns(ctx.wall()) / 1'000'000; }

  UniqueAddress self_;
  crdt::VersionCounter versions_;
  /// The application's first.
  std::vector<Replicator> replicators_;
  std::vector<Apart> apart_;
  std::map<Request, Operation> operations_;
  /// Whose last operation found too few replicas.
  std::set<Label> short_keys_;
  /// Of all values: the sum of their digests.
  std::uint64_t digest_ = 0;
  Tally tally_;
};

}  // namespace netsplit::replicated_data

namespace netsplit {
using replicated_data::ReplicatedData;
}  // namespace netsplit
