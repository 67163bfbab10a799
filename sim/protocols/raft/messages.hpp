#pragma once
// The messages between Raft servers: those of figure 2 of the paper, and those that etcd adds.

#include "sim/node/appearance.hpp"
#include "sim/node/fields.hpp"
#include "sim/protocols/raft/log.hpp"

#include <variant>

namespace netsplit::raft {

/// A term and a command on the wire.
inline constexpr std::size_t kEntryBytes = 48;
inline constexpr Text kTermHelp{"the term", "el mandato"};

/// A pre-vote asks for the next term, and changes nothing at the voter.
struct RequestVote {
  static constexpr std::string_view name = "request-vote";
  static constexpr MessageLook look{{"vote requests", "petición de voto"}};
  static constexpr std::string_view spanish = "una petición de voto|peticiones de voto";
  Term term = 0;
  Position last{};
  bool is_pre_vote = false;
  /// The leader has asked for this election.
  bool is_transfer = false;
  static void fields(Fields<RequestVote>& f) {
    f("term", &RequestVote::term, kTermHelp);
    f("pre-vote", &RequestVote::is_pre_vote, {"it belongs to a pre-vote", "pertenece a una votación previa"});
  }
};

/// A granted pre-vote has the term of the request. Every other answer has the voter's term.
struct Vote {
  static constexpr std::string_view name = "vote";
  static constexpr MessageLook look{{"vote", "voto"}};
  static constexpr std::string_view spanish =
      "una respuesta a la petición de voto|respuestas a peticiones de voto";
  static constexpr std::string_view answers = "request-vote";
  Term term = 0;
  bool is_granted = false, is_pre_vote = false;
  static void fields(Fields<Vote>& f) {
    f("term", &Vote::term, kTermHelp);
    f("granted", &Vote::is_granted, {"the answer is yes", "la respuesta es sí"});
    f("pre-vote", &Vote::is_pre_vote, {"it belongs to a pre-vote", "pertenece a una votación previa"});
  }
};

/// AppendEntries of the paper.
struct Append {
  static constexpr std::string_view name = "append";
  static constexpr MessageLook look{{"entries", "entradas"}};
  static constexpr std::string_view spanish = "un envío de entradas|envíos de entradas";
  Term term = 0;
  Position previous{};
  Index commit = 0;
  std::vector<Entry> entries{};
  std::size_t wire_bytes() const { return 32 + kEntryBytes * entries.size(); }
  static void fields(Fields<Append>& f) {
    f("term", &Append::term, kTermHelp);
    f("commit", &Append::commit, {"the commit index", "el índice de confirmación"});
  }
};

struct Appended {
  static constexpr std::string_view name = "appended";
  static constexpr std::string_view spanish = "un acuse de entradas|acuses de entradas";
  static constexpr std::string_view answers = "append, snapshot";
  Term term = 0;
  bool is_accepted = false;
  /// The last entry that agrees, or the previous index of the refused message.
  Index index = 0;
  /// In a refusal: the last position at which the logs may agree.
  Position hint{};
  static void fields(Fields<Appended>& f) {
    f("term", &Appended::term, kTermHelp);
    f("accepted", &Appended::is_accepted, {"the logs agree", "los registros coinciden"});
    f("index", &Appended::index, {"the index of the entry", "el índice de la entrada"});
  }
};

struct Heartbeat {
  static constexpr std::string_view name = "heartbeat";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un latido|latidos";
  Term term = 0;
  Index commit = 0;
  /// The number of reads that the leader has begun to confirm.
  std::uint64_t round = 0;
  static void fields(Fields<Heartbeat>& f) {
    f("term", &Heartbeat::term, kTermHelp);
    f("commit", &Heartbeat::commit, {"the commit index", "el índice de confirmación"});
  }
};

struct HeartbeatReply {
  static constexpr std::string_view name = "heartbeat-reply";
  static constexpr std::string_view spanish = "una respuesta a un latido|respuestas a latidos";
  static constexpr std::string_view answers = "heartbeat";
  Term term = 0;
  std::uint64_t round = 0;
  static void fields(Fields<HeartbeatReply>& f) { f("term", &HeartbeatReply::term, kTermHelp); }
};

struct InstallSnapshot {
  static constexpr std::string_view name = "snapshot";
  static constexpr std::string_view spanish = "una instantánea|instantáneas";
  Term term = 0;
  Snapshot snapshot{};
  std::size_t wire_bytes() const { return 64 + 8 * snapshot.image->size(); }
  static void fields(Fields<InstallSnapshot>& f) { f("term", &InstallSnapshot::term, kTermHelp); }
};

/// Tells the target of a transfer to start its election.
struct TimeoutNow {
  static constexpr std::string_view name = "timeout-now";
  static constexpr std::string_view spanish = "una orden de presentarse|órdenes de presentarse";
  Term term = 0;
  static void fields(Fields<TimeoutNow>& f) { f("term", &TimeoutNow::term, kTermHelp); }
};

struct ReadRequest {
  static constexpr std::string_view name = "read-request";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish =
      "una consulta del índice de lectura|consultas del índice de lectura";
  OperationId read;
};

struct ReadAnswer {
  static constexpr std::string_view name = "read-answer";
  static constexpr std::string_view spanish = "un índice de lectura|índices de lectura";
  static constexpr std::string_view answers = "read-request";
  OperationId read;
  Index index = 0;
};

/// A client's write, on its way from a follower to the leader.
struct Proposal {
  static constexpr std::string_view name = "proposal";
  static constexpr std::string_view spanish = "una escritura reenviada|escrituras reenviadas";
  consensus::Command command;
};

struct ChangeRequest {
  static constexpr std::string_view name = "change-request";
  static constexpr std::string_view spanish =
      "una petición de cambio de miembros|peticiones de cambio de miembros";
  std::vector<MemberChange> changes;
  std::size_t wire_bytes() const { return 8 * changes.size(); }
};

struct TransferRequest {
  static constexpr std::string_view name = "transfer-request";
  static constexpr std::string_view spanish = "una petición de traspaso|peticiones de traspaso";
  NodeId target;
};

/// Keeps an idle connection open.
struct KeepAlive {
  static constexpr std::string_view name = "keep-alive";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una señal de vida|señales de vida";
};

template <template <class...> class Of>
using AllMessages =
    Of<RequestVote, Vote, Append, Appended, Heartbeat, HeartbeatReply, InstallSnapshot, TimeoutNow,
       ReadRequest, ReadAnswer, Proposal, ChangeRequest, TransferRequest, KeepAlive>;
using Message = AllMessages<std::variant>;

struct Port {
  static constexpr std::string_view name = "raft";
  using Messages = AllMessages<List>;
};

}  // namespace netsplit::raft
