#pragma once
// Raft as a protocol. It gives a Server its timers, its disk and its connections, and it holds and forwards
// requests as the etcd server does.

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/raft/commands.hpp"
#include "sim/protocols/raft/safety.hpp"

#include <deque>
#include <map>

namespace netsplit::raft {

enum class Transport : std::uint8_t { tcp, datagrams };

/// The part of a server's persistent state that a sync has covered.
struct Synced {
  Term term = 0;
  NodeId vote = kNobody;
  Index commit = 0, last = 0;
};

struct Raft final : consensus::Service {
  static constexpr std::string_view name = "raft";
  static constexpr std::string_view real_programs = "etcd";
  static constexpr Appearance appearance{NodeRole::member, "state", {"leader", "líder"}};
  static constexpr std::string_view synonyms =
      "etcd, consensus, leader election, Consul, KRaft, consenso, elección de líder";
  static constexpr Text about{"a replicated log with a leader that a majority elects, as in etcd",
                              "un registro replicado con un líder elegido por mayoría, como en etcd"};
  static constexpr MainResult main_result{.kind = MainResult::Kind::time_in,
                                          .of = "no-leader",
                                          .says = {"no leader for {}", "sin líder durante {}"}};
  static constexpr Guarantee guarantees[] = {
      {"progress",
       {"Writes are committed while a majority of the voters runs and is connected.",
        "Las escrituras se confirman mientras una mayoría de los votantes esté en marcha y conectada."}}};
  // NOLINTBEGIN(readability-identifier-naming): the protocol interface prescribes these names.
  static const Property properties[3];
  static const PairProperty<Raft> pair_properties[4];
  static const Invariant invariants[5];
  // NOLINTEND(readability-identifier-naming)

  /// The defaults are those of etcd 3.6.
  struct Config {
    Duration heartbeat = std::chrono::milliseconds{100};
    Duration election_timeout = std::chrono::seconds{1};
    /// 0: one heartbeat less than twice the election timeout.
    Duration longest_timeout{0};
    bool has_pre_vote = true, checks_quorum = true, advances_ticks = true;
    Reads reads = Reads::index;
    Duration sync = std::chrono::milliseconds{1};
    Transport transport = Transport::tcp;
    NodeSet voters, learners;
    NodeId first_candidate = kNobody;
    std::uint32_t batch = 64, snapshot_count = 10'000, kept_entries = 5'000;
    Bug bug = Bug::none;
    bool has_few_heartbeats = false;
    bool term_restarts_timer = true;

    /// The time between two heartbeats, and between two looks at the clock.
    Duration tick() const {
      return has_few_heartbeats ? std::max(heartbeat, election_timeout / 2) : heartbeat;
    }
    Duration longest_election_timeout() const {
      return std::max(election_timeout,
                      longest_timeout > Duration{0} ? longest_timeout : 2 * election_timeout - heartbeat);
    }
    Rules rules() const {
      return {tick(), election_timeout,   has_pre_vote, checks_quorum, reads, batch, bug,
              true,   term_restarts_timer};
    }
    static void fields(Fields<Config>& f);
  };

  /// on_start() keeps only the server's persistent state, and after a crash of the host only its synced part.
  struct Durable {
    Server server;
    Synced synced;
    Evidence evidence;
    /// Serves only `why`: the event in which the server got its present voters.
    EventId changed_voters = kNoEvent;
    /// Serves only the invariants: the parameter `voters`, which tells separate clusters apart.
    NodeSet first_voters;
  };
  Durable durable;

  using Serves = List<Port>;
  using Provides = List<consensus::Service>;
  using Commands = List<AddVoters, PromoteLearners, AddLearners, RemoveMembers, ReplaceVoters,
                        TransferLeadership, StartElection>;
  using Marks = AllMarks<List>;
  enum class Timer : std::uint8_t { election, heartbeat, sync, proposals, reads, link, hand_over };
  static constexpr std::string_view timer_names[] = {"election", "heartbeat", "sync",     "proposals",
                                                     "reads",    "link",      "hand-over"};
  static constexpr bool may_exit = true, may_delay_exit = true;

  enum Awaited : std::uint8_t { kDisk };
  static constexpr causes::Resource resources[] = {
      {.name = "disk", .says = {"the disk", "el disco"}, .freed_by = "sync"}};
  enum Remembered : std::uint8_t { kLeader, kTransfer, kEntry, kTail };
  static constexpr causes::Stored stored[] = {
      {.name = "leader", .says = {"{node} knows no leader", "{node} no conoce a ningún líder"}},
      {.name = "transfer",
       .says = {"{node} hands its leadership over, and takes no writes",
                "{node} está traspasando el liderazgo y no acepta escrituras"}},
      {.name = "value",
       .says = {"the key {key}", "la clave {key}"},
       .setting = "reads",
       .is_replicated = true},
      {.name = "tail",
       .says = {"{node} has dropped the entry from its log before it was committed",
                "{node} ha eliminado la entrada de su registro antes de que se confirmara"}}};

  using Ctx = Context<Raft>;
  void on_start(Ctx& ctx);
  void on_configured(Ctx& ctx);
  void on_leave(Ctx& ctx);
  void on_timer(Ctx& ctx, Timer timer, About subject);
  void on_ended(Ctx& ctx, NodeId peer, Lane lane, ConnectionEnd why);
  void on_connected(Ctx& ctx, NodeId peer, Lane lane);
  void on_request(Ctx& ctx, const consensus::Propose& request);
  void on_request(Ctx& ctx, const consensus::AskToRead& request);
  void on_request(Ctx& ctx, const consensus::SaveImage& request);
  void on_message(Ctx& ctx, NodeId from, const Proposal& proposal);
  template <class M>
  void on_message(Ctx& ctx, NodeId from, const M& message) {
    hear(ctx, from);
    // The answer to an old message follows from the election that outdated it.
    if constexpr (requires { message.term; })
      if (message.term < server().persistent().term && marked_term_ == server().persistent().term)
        ctx.follow(last_mark_);
    step(ctx, [&](Host& host) { durable.server.receive(host, from, message); });
  }
  template <class Command>
  void on_command(Ctx& ctx, const Command& command) {
    step(ctx, [&](Host& host) { command.give(host, durable.server); });
  }

  const Server& server() const { return durable.server; }
  bool is_voter() const override { return server().log().configuration().is_voter(server().self()); }
  /// Changes with each commit and each election that it wins.
  std::uint64_t stamp() const {
    return server().persistent().commit + (std::uint64_t{durable.evidence.terms_led.size()} << 40U);
  }

  static std::vector<UserText> refuse(const Config& config, const Surroundings& around);
  static std::vector<Mismatch> mismatches(const Config& config, const Surroundings& around);
  static std::vector<UserText> advise(const Config& config, const Surroundings& around);
  static Reaction reaction(const Config& config);
  /// The commands in its log. After a restart, the store above may not have applied them yet.
  HeldValues held_values() const;
  static void observe(Observed<Raft>& o);
  static void badge(const Raft& self, Badge& b);
  static void views(Views<Raft>& v);

 private:
  /// The Host for one handler.
  class Runtime final : public Host {
   public:
    Runtime(Raft& raft, Ctx& ctx) : raft_(raft), ctx_(ctx) {}
    LocalTime now() const override { return ctx_.now(); }
    Duration draw_election_timeout() override;
    void send(NodeId to, Message message) override { raft_.send(ctx_, to, std::move(message)); }
    void mark(const Mark& mark) override { raft_.mark(ctx_, mark); }
    void allow_read(const ReadAnswer& answer) override;

   private:
    Raft& raft_;
    Ctx& ctx_;
  };

  struct Outgoing {
    NodeId to;
    Message message;
    std::uint64_t job = 0;
  };
  struct Link {
    enum class State : std::uint8_t { closed, dialling, open };
    State state = State::closed;
    LocalTime dialled{}, heard{};
  };
  struct Read {
    consensus::AskToRead request;
    LocalTime asked{};
    Index index = 0;
  };

  // raft.cpp
  template <class Action>
  void step(Ctx& ctx, Action action) {
    Runtime host(*this, ctx);
    notice_pause(ctx);
    action(host);
    finish_step(ctx, host);
  }
  void finish_step(Ctx& ctx, Host& host);
  void notice_pause(Ctx& ctx);
  void advance_ticks(Ctx& ctx, std::int64_t left);
  void wake(Ctx& ctx, Host& host);
  void explain_timeout(Ctx& ctx);
  void note_change(Ctx& ctx);
  std::optional<Because> explain(Ctx& ctx, const Mark& mark);
  EventId note_silences(Ctx& ctx, const Mark& mark);
  void mark(Ctx& ctx, const Mark& mark);
  void note_ignored(Ctx& ctx, const VoteIgnored& ignored);
  void apply(Ctx& ctx);
  void hold(Ctx& ctx, const consensus::Propose& request);
  void propose(Ctx& ctx, Host& host, const consensus::Propose& request);
  void propose_held(Ctx& ctx, Host& host);
  void repeat_reads(Ctx& ctx, Host& host, Duration older_than);

  // disk.cpp
  Persistent recover(Ctx& ctx) const;
  Synced written() const;
  bool has_unsynced_writes() const;
  bool needs_sync(Ctx& ctx, NodeId to, const Message& message) const;
  void send(Ctx& ctx, NodeId to, Message message);
  void begin_sync(Ctx& ctx);
  void end_sync(Ctx& ctx, Host& host);
  void drop_entries(Ctx& ctx, Index kept);

  // links.cpp
  void transmit(Ctx& ctx, NodeId to, const Message& message);
  void hear(Ctx& ctx, NodeId peer);
  void dial(Ctx& ctx, NodeId peer);
  void check_link(Ctx& ctx, NodeId peer);

  /// The time of the armed election or heartbeat timer.
  LocalTime wakes_at_ = LocalTime::max();
  /// After a pause, forwarded proposals wait until this time.
  LocalTime proposes_from_{};
  /// Until this time after its start, a second connection shortens the election timeout.
  LocalTime advances_until_ = LocalTime::min();
  NodeId known_leader_ = kNobody;
  bool is_leaving_ = false;

  /// These serve only `why`: the server's start, its last mark, and the term of that mark.
  EventId started_ = kNoEvent;
  MarkId last_mark_{};
  Term marked_term_ = 0;
  /// Its last mark other than a repeated attempt to be elected.
  MarkId attempts_after_{};
  EventId began_transfer_ = kNoEvent;
  Index known_change_ = 0;
  /// When it last asked for votes.
  LocalTime asked_voters_{};
  bool has_marked_unanswered_ = false;
  /// The candidates of the marks VoteRefused since the leader changed.
  NodeSet refused_candidates_;
  /// The last ignored request of each candidate since the leader changed.
  std::map<NodeId, LocalTime> ignored_candidates_;
  LocalTime knows_leader_since_{};
  /// The reason of the election that the running handler may begin. Null if netsplit finds the reason.
  const Text* election_reason_ = nullptr;

  Index applied_ = 0, image_wanted_ = 0;
  std::deque<consensus::Propose> held_;
  /// Reads that wait for their index, and reads that wait until that index is applied.
  std::map<OperationId, Read> reads_;
  std::vector<Read> allowed_reads_;
  bool is_read_timer_armed_ = false;

  /// What the running sync covers.
  std::optional<Synced> syncing_;
  /// Messages in the order of sending. The running sync covers the first `covered_` of them.
  std::vector<Outgoing> outbox_;
  std::size_t covered_ = 0;
  std::uint64_t last_job_ = 0;

  std::map<NodeId, Link> links_;
};

}  // namespace netsplit::raft
