#pragma once
// The marks of Raft.

#include "sim/protocols/raft/messages.hpp"

namespace netsplit::raft {

inline constexpr std::string_view kSilentLeader = "silence after deposed, lost-quorum, resigned, slow-sync";

struct PreVote {
  static constexpr std::string_view name = "pre-vote";
  static constexpr std::string_view spanish = "sondea";
  static constexpr std::string_view comes_of = kSilentLeader;
  static constexpr std::string_view settings = "election-timeout";
  static constexpr Text says{"{node} asks for pre-votes", "{node} inicia una votación previa"};
  Term term = 0;
  static void fields(Fields<PreVote>& f) { f("term", &PreVote::term, kTermHelp); }
};

struct Campaign {
  static constexpr std::string_view name = "campaign";
  static constexpr std::string_view spanish = "se presenta";
  static constexpr std::string_view comes_of = kSilentLeader;
  static constexpr std::string_view settings = "pre-vote, election-timeout";
  static constexpr Text says{"{node} stands for election in term {term}",
                             "{node} se presenta a líder del mandato {term}"};
  Term term = 0;
  bool follows_pre_vote = false;
  static void fields(Fields<Campaign>& f) { f("term", &Campaign::term, kTermHelp); }
};

struct Voted {
  static constexpr std::string_view name = "voted";
  static constexpr std::string_view spanish = "vota";
  static constexpr Text says{"{node} votes for {candidate} in term {term}",
                             "{node} vota por {candidate} en el mandato {term}"};
  static constexpr bool says_what_it_heard = true;
  Term term = 0;
  NodeId candidate;
  static void fields(Fields<Voted>& f) {
    f("term", &Voted::term, kTermHelp);
    f("candidate", &Voted::candidate, {"the candidate", "el candidato"});
  }
};

struct Elected {
  static constexpr std::string_view name = "elected";
  static constexpr std::string_view spanish = "elegido";
  static constexpr std::string_view withholds = "others.leader";
  static constexpr Text says{"{node} becomes leader of term {term}",
                             "{node} pasa a ser líder del mandato {term}"};
  static constexpr Text because{"the votes of {voters} are a majority", "los votos de {voters} son mayoría"};
  Term term = 0;
  NodeSet voters;
  static void fields(Fields<Elected>& f) {
    f("term", &Elected::term, kTermHelp);
    f("voters", &Elected::voters, {"the nodes that voted for it", "los nodos que lo votaron"});
  }
};

struct FirstCommit {
  static constexpr std::string_view name = "first-commit";
  static constexpr std::string_view spanish = "confirma";
  static constexpr Text says{
      "{node} commits its log up to entry {index}, which is from term {term}",
      "{node} confirma su registro hasta la entrada {index}, que es del mandato {term}"};
  static constexpr Text because{"a majority has stored it", "la ha guardado una mayoría"};
  Term term = 0;
  Index index = 0;
  static void fields(Fields<FirstCommit>& f) {
    f("term", &FirstCommit::term, kTermHelp);
    f("index", &FirstCommit::index, {"the commit index", "el índice de confirmación"});
  }
};

struct Deposed {
  static constexpr std::string_view name = "deposed";
  static constexpr std::string_view spanish = "depuesto";
  static constexpr Text says{"{node} steps down", "{node} deja de ser líder"};
  static constexpr Text because{"{by} is already in term {term}", "{by} ya está en el mandato {term}"};
  Term term = 0;
  NodeId by;
  static void fields(Fields<Deposed>& f) {
    f("term", &Deposed::term, kTermHelp);
    f("by", &Deposed::by, {"the node with the newer term", "el nodo con el mandato más reciente"});
  }
};

template <class M>
void shortage_fields(Fields<M>& f) {
  f("heard", &M::heard, {"the voters on its side", "los votantes de su lado"});
  f("voters", &M::voters, {"all voters", "todos los votantes"});
  f("silent", &M::silent, {"the voters that did not answer", "los votantes que no respondieron"});
}

/// Counts the voters. Of a joint configuration, it counts the half that lacks its majority.
template <class M>
M shortage(const Configuration& members, const NodeSet& silent) {
  const auto heard_of = [&](const NodeSet& all) { return set_difference(all, silent).size(); };
  const NodeSet& voters =
      2 * heard_of(members.voters) > members.voters.size() ? members.old_voters : members.voters;
  return {silent, heard_of(voters), voters.size()};
}

struct LostQuorum {
  static constexpr std::string_view name = "lost-quorum";
  static constexpr std::string_view spanish = "sin quórum";
  static constexpr std::string_view withholds = "node.leader, node.state, node.committed, node.replies";
  static constexpr std::string_view settings = "election-timeout";
  static constexpr Text says{
      "{node} steps down with only {heard} of {voters} voters (without {silent})",
      "{node} deja de ser líder al contar solo con {heard} de {voters} votantes (sin {silent})"};
  static constexpr Text because{"a leader needs more than half of all {voters}",
                                "un líder necesita más de la mitad de los {voters}"};
  NodeSet silent;
  std::uint64_t heard = 0, voters = 0;
  static void fields(Fields<LostQuorum>& f) { shortage_fields(f); }
};

/// Marked once, until the server knows a leader again.
struct Unanswered {
  static constexpr std::string_view name = "no-majority";
  static constexpr std::string_view spanish = "sin mayoría";
  static constexpr std::string_view withholds =
      "node.leader, node.state, node.follows, node.committed, node.replies";
  static constexpr Text says{"{node} can count on only {heard} of {voters} voters (without {silent})",
                             "{node} solo cuenta con {heard} de {voters} votantes (sin {silent})"};
  static constexpr Text because = LostQuorum::because;
  NodeSet silent;
  std::uint64_t heard = 0, voters = 0;
  static void fields(Fields<Unanswered>& f) { shortage_fields(f); }
};

struct Transfer {
  static constexpr std::string_view name = "transfer";
  static constexpr std::string_view spanish = "traspasa";
  static constexpr Text says{"{node} begins to hand the leadership over to {target}",
                             "{node} empieza a traspasar el liderazgo a {target}"};
  NodeId target;
  static void fields(Fields<Transfer>& f) {
    f("target", &Transfer::target, {"the next leader", "el próximo líder"});
  }
};

struct TransferFailed {
  static constexpr std::string_view name = "transfer-failed";
  static constexpr std::string_view spanish = "traspaso fallido";
  static constexpr std::string_view withholds = "target.leader, target.state";
  static constexpr std::string_view settings = "election-timeout";
  static constexpr Text says{"{node} abandons the transfer to {target} and stays leader",
                             "{node} abandona el traspaso a {target} y sigue siendo líder"};
  static constexpr Text because{"{target} did not take over in time", "{target} no tomó el relevo a tiempo"};
  NodeId target;
  static void fields(Fields<TransferFailed>& f) {
    f("target", &TransferFailed::target, {"the intended leader", "el líder previsto"});
  }
};

struct Resigned {
  static constexpr std::string_view name = "resigned";
  static constexpr std::string_view spanish = "dimite";
  static constexpr Text says{"{node} steps down after its removal", "{node} deja de ser líder tras su baja"};
};

struct SlowSync {
  static constexpr std::string_view name = "slow-sync";
  static constexpr std::string_view spanish = "disco lento";
  static constexpr Text says{"{node} waits {takes} for its disk, and sends no heartbeat",
                             "{node} espera {takes} a su disco y no envía latidos"};
  Duration takes{};
  static void fields(Fields<SlowSync>& f) {
    f("takes", &SlowSync::takes, {"the time of the sync", "la duración de la escritura"});
  }
};

struct Truncate {
  static constexpr std::string_view name = "truncate";
  static constexpr std::string_view spanish = "descarta";
  static constexpr Text says{"{node} drops {count} {count:entry|entries} after entry {index}",
                             "{node} descarta {count} {count:entrada|entradas} tras la entrada {index}"};
  static constexpr Text because{"{count:it conflicts|they conflict} with the log of {leader}",
                                "no {count:coincide|coinciden} con el registro de {leader}"};
  Index index = 0;
  std::uint64_t count = 0;
  NodeId leader;
  static void fields(Fields<Truncate>& f) {
    f("index", &Truncate::index, {"the last entry that stays", "la última entrada que se conserva"});
    f("count", &Truncate::count, {"the dropped entries", "las entradas descartadas"});
    f("leader", &Truncate::leader, {"the leader", "el líder"});
  }
};

struct Installed {
  static constexpr std::string_view name = "snapshot-installed";
  static constexpr std::string_view spanish = "instantánea";
  static constexpr std::string_view settings = "snapshot-catchup-entries";
  static constexpr Text says{"{node} installs a snapshot up to entry {index}",
                             "{node} instala una instantánea hasta la entrada {index}"};
  static constexpr Text because{"the leader has dropped the entries that {nodes:it lacks|they lack}",
                                "el líder ya ha descartado las entradas que {nodes:le|les} faltan"};
  Index index = 0;
  static void fields(Fields<Installed>& f) {
    f("index", &Installed::index, {"its last entry", "su última entrada"});
  }
};

struct ChangeBegun {
  static constexpr std::string_view name = "change-begun";
  static constexpr std::string_view spanish = "inicia un cambio";
  static constexpr Text says{"{node} begins a change of members, with the voters {voters}",
                             "{node} inicia un cambio de miembros, con los votantes {voters}"};
  NodeSet voters;
  static void fields(Fields<ChangeBegun>& f) {
    f("voters", &ChangeBegun::voters, {"the new voters", "los nuevos votantes"});
  }
};

struct MembersChanged {
  static constexpr std::string_view name = "members-changed";
  static constexpr std::string_view spanish = "cambia miembros";
  static constexpr Text because{"a majority has stored it", "lo ha guardado una mayoría"};
  static constexpr Text says{
      "{node} commits a change of members: the voters are {voters}{learners:, with 1 learner|, with {learners} learners|}",
      "{node} confirma un cambio de miembros: los votantes son {voters}{learners:, con 1 aprendiz|, con {learners} aprendices|}"};
  NodeSet voters;
  std::uint64_t learners = 0;
  static void fields(Fields<MembersChanged>& f) {
    f("learners", &MembersChanged::learners, {"the number of learners", "el número de aprendices"});
    f("voters", &MembersChanged::voters, {"the new voters", "los nuevos votantes"});
  }
};

struct LogLost {
  static constexpr std::string_view name = "log-lost";
  static constexpr std::string_view spanish = "registro perdido";
  static constexpr Text says{"{node} exits", "{node} termina"};
  static constexpr Text because{"it has lost its disk, with entries that it had acknowledged",
                                "ha perdido su disco, con entradas que ya había aceptado"};
  static constexpr Text warning{
      "a Raft server had lost its disk and exited, as etcd does. Remove it with raft.remove and add it again, or write \"disk\": \"kept\" in its step.",
      "un servidor Raft había perdido su disco y terminó, como hace etcd. Quítelo con raft.remove y vuelva a añadirlo, o escriba \"disk\": \"kept\" en su paso."};
};

/// Marked once for each candidate, until the server knows another leader.
struct VoteRefused {
  static constexpr std::string_view name = "vote-refused";
  static constexpr std::string_view spanish = "niega el voto";
  static constexpr std::string_view withholds = "candidate.leader, candidate.state";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} refuses to vote for {candidate}",
                             "{node} le niega el voto a {candidate}"};
  static constexpr Text because{"the log of {candidate} is less up to date",
                                "el registro de {candidate} está menos al día"};
  NodeId candidate;
  static void fields(Fields<VoteRefused>& f) {
    f("candidate", &VoteRefused::candidate, {"the candidate", "el candidato"});
  }
};

/// Thesis 4.2.3. It covers votes and pre-votes.
struct VoteIgnored {
  static constexpr std::string_view name = "vote-ignored";
  static constexpr std::string_view spanish = "ignora el voto";
  static constexpr std::string_view withholds = "peers.leader, candidate.state";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} ignores the candidate {candidate}",
                             "{node} ignora al candidato {candidate}"};
  static constexpr Text because{
      "{leader=node:it is the leader itself|it still hears the leader {leader}}, and check-quorum is on",
      "{leader=node:él mismo es el líder|aún oye al líder {leader}} y check-quorum está activado"};
  NodeId candidate = kNobody;
  NodeId leader = kNobody;
  static void fields(Fields<VoteIgnored>& f) {
    f("candidate", &VoteIgnored::candidate,
      {"the server that asks for a vote or a pre-vote", "el servidor que pide un voto o un prevoto"});
    f("leader", &VoteIgnored::leader, {"the leader", "el líder"});
  }
};

struct LastVoter {
  static constexpr std::string_view name = "last-voter";
  static constexpr std::string_view spanish = "último votante";
  static constexpr std::string_view withholds = "not peers.voters";
  static constexpr Text says{"{node} refuses to remove the last voter",
                             "{node} se niega a quitar al último votante"};
  static constexpr Text warning{
      "Raft refused to remove its last voter. Add another voter first with raft.add, or use raft.replace.",
      "Raft se negó a quitar a su último votante. Añada antes otro con raft.add, o use raft.replace."};
};

struct Refused {
  static constexpr std::string_view name = "command-refused";
  static constexpr std::string_view spanish = "rechaza una orden";
  static constexpr std::string_view withholds =
      "peers.voters, not peers.voters, peers.learners, not peers.learners, target.leader, target.state";
  static constexpr Text says{"{node} refuses the command", "{node} rechaza la orden"};
  static constexpr Text because{"{reason}", "{reason}"};
  static constexpr Text kBehind{"the learner has less than 90 % of the log",
                                "el aprendiz tiene menos del 90 % del registro"};
  enum class Reason : std::uint8_t { no_leader, new_leader, busy, no_change, behind, no_voter };
  Reason reason = Reason::no_leader;
  /// The learner that is behind.
  NodeId learner = kNobody;
  /// The target of a refused transfer.
  NodeId target = kNobody;
  static void fields(Fields<Refused>& f) {
    static constexpr std::string_view kWords[] = {"no-leader", "new-leader", "busy",
                                                  "no-change", "behind",     "no-voter"};
    static constexpr Text kSaid[] = {{"it knows no leader", "no conoce a ningún líder"},
                                     {"it has not yet committed an entry of its term",
                                      "aún no ha confirmado ninguna entrada de su mandato"},
                                     {"another change is in progress", "hay otro cambio en curso"},
                                     {"it would change nothing (the parameter voters names the first voters)",
                                      "no cambiaría nada (el parámetro voters indica los primeros votantes)"},
                                     kBehind,
                                     {"only a voter can lead", "solo un votante puede ser líder"}};
    f.word("reason", &Refused::reason, kWords, {"the reason", "el motivo"}).said(kSaid);
    f("target", &Refused::target, {"the intended leader", "el líder previsto"});
  }
};

/// Marked once for each leader that a learner loses.
struct LearnerWaits {
  static constexpr std::string_view name = "learner-waits";
  static constexpr std::string_view spanish = "aprendiz sin líder";
  static constexpr std::string_view withholds = "node.leader";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} does not stand for election", "{node} no se presenta a la elección"};
  static constexpr Text because{"a learner can neither vote nor lead",
                                "un aprendiz no puede votar ni ser líder"};
};

template <template <class...> class Of>
using AllMarks = Of<PreVote, Campaign, Voted, Elected, FirstCommit, Deposed, LostQuorum, Unanswered, Transfer,
                    TransferFailed, Resigned, SlowSync, Truncate, Installed, ChangeBegun, MembersChanged,
                    LogLost, LastVoter, Refused, VoteRefused, VoteIgnored, LearnerWaits>;
using Mark = AllMarks<std::variant>;

}  // namespace netsplit::raft
