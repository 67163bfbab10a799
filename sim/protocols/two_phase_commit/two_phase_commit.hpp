#pragma once
// Two-phase commit with presumed abort, for one transaction. Source: Mohan, Lindsay and Obermarck,
// Transaction Management in the R* Distributed Database Management System, ACM TODS 11(4), 1986.

#include <cstdint>
#include <string_view>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/two_phase_commit/messages.hpp"

namespace netsplit::two_phase_commit {

enum class Bug : std::uint8_t { none, timeout_commits, timeout_aborts, forgets_vote, forgets_decision };

struct TwoPhaseCommit {
  static constexpr std::string_view name = "two-phase-commit";
  static constexpr std::string_view synonyms = "2pc, atomic commit, transaction, confirmación en dos fases";
  static constexpr Text about{
      "two-phase commit: all participants commit a transaction, or none does",
      "confirmación en dos fases: una transacción se confirma en todos los participantes o en ninguno"};
  static constexpr Appearance appearance{NodeRole::service};

  struct Config {
    /// kNobody: the first node with this protocol. All others are participants.
    NodeId coordinator = kNobody;
    NodeSet refusers;
    Duration vote_timeout = std::chrono::seconds{3}, ask_every = std::chrono::seconds{4};
    /// Handlers are atomic, so only this delay lets a crash fall between storing a decision and sending it.
    Duration send_delay = std::chrono::milliseconds{500};
    /// Of local bookings at each participant, which need its lock. 0: there are none.
    Duration book_every{0};
    bool asks_peers = true;
    Bug bug = Bug::none;
    static void fields(Fields<Config>& f);
  };

  struct Durable {
    /// Of the coordinator. It stands for the rule that no transaction gets the number of an earlier one.
    bool has_begun = false;
    /// Of a participant, which has held its lock since `voted`.
    bool has_voted_yes = false;
    LocalTime voted{};
    /// The coordinator stores only a commit.
    Decision outcome = Decision::none;
    /// The coordinator's end record: all participants have acknowledged the commit.
    bool has_ended = false;
  };
  Durable durable;

  using Serves = List<Port>;
  using Commands = List<Begin>;
  using Marks = List<Asks, Votes, Decides, Blocked, Finishes>;
  enum class Timer : std::uint8_t { votes, announce, ask, booking };
  static constexpr std::string_view timer_names[] = {"votes", "announce", "ask", "booking"};
  enum : std::uint8_t { kDelayedBookings, kCommits };
  enum : std::uint8_t { kOneTransaction };
  static constexpr Text model_limits[] = {
      {"A command begin did nothing. Only the coordinator takes it, and only once.",
       "Una orden begin no tuvo efecto. Solo la acepta el coordinador, y solo una vez."}};

  void on_start(Context<TwoPhaseCommit>& ctx);
  void on_command(Context<TwoPhaseCommit>& ctx, const Begin&);
  void on_message(Context<TwoPhaseCommit>& ctx, NodeId from, const Prepare&);
  void on_message(Context<TwoPhaseCommit>& ctx, NodeId from, const Vote& vote);
  void on_message(Context<TwoPhaseCommit>& ctx, NodeId from, const Announce& announce);
  void on_message(Context<TwoPhaseCommit>& ctx, NodeId from, const Ack&);
  void on_message(Context<TwoPhaseCommit>& ctx, NodeId from, const Ask&);
  void on_message(Context<TwoPhaseCommit>&, NodeId, const Unknown&) {}
  void on_timer(Context<TwoPhaseCommit>& ctx, Timer timer);

  bool is_coordinator() const { return is_coordinator_; }
  /// A participant in doubt has voted yes, and does not know the outcome. It holds its lock.
  bool is_in_doubt() const { return durable.has_voted_yes && durable.outcome == Decision::none; }
  Decision outcome() const { return phase_ == Phase::aborted ? Decision::abort : durable.outcome; }

  // declarations.cpp
  static const Guarantee guarantees[2];
  static const Property properties[1];
  static const PairProperty<TwoPhaseCommit> pair_properties[2];
  static const Invariant invariants[2];
  static const Total totals[2];
  static constexpr MainResult main_result{
      .kind = MainResult::Kind::total,
      .of = "participants.committed",
      .says = {"{} {0:participant commits|participants commit}",
               "{} {0:participante confirma|participantes confirman}"},
      .otherwise = {"no participant commits", "ningún participante confirma"},
      .better = Better::neutral,
      .beside = "in-doubt.seconds"};
  static constexpr Need needs[] = {
      Need::peers(),
      {.protocol = name,
       .kind = Need::Kind::same,
       .parameter = "coordinator",
       .remedy = {
           "without \"coordinator\", a group has the default. Give all groups one value",
           "sin \"coordinator\", un grupo tiene el valor por defecto. Indique el mismo en todos los grupos"}}};
  std::uint64_t stamp() const;
  static void observe(Observed<TwoPhaseCommit>& o);
  static void badge(const TwoPhaseCommit& self, Badge& b);

 private:
  void take_roles(const Context<TwoPhaseCommit>& ctx);
  void decide(Context<TwoPhaseCommit>& ctx, Decision outcome, const Text& why);
  void announce(Context<TwoPhaseCommit>& ctx);
  void ask(Context<TwoPhaseCommit>& ctx);
  void finish(Context<TwoPhaseCommit>& ctx, Decision outcome);
  void book(Context<TwoPhaseCommit>& ctx);
  void coordinator_badge(Badge& b) const;
  void participant_badge(Badge& b) const;

  NodeId coordinator_ = kNobody;
  NodeSet participants_;
  bool is_coordinator_ = false;

  /// The coordinator's volatile state. Without a stored commit, `idle` after a restart means an abort.
  enum class Phase : std::uint8_t { idle, voting, aborted } phase_ = Phase::idle;
  NodeSet yes_, acknowledged_;

  /// A participant's volatile state.
  std::uint32_t rounds_of_asking_ = 0, waiting_bookings_ = 0;
};

}  // namespace netsplit::two_phase_commit
