// What Raft declares: parameters and their checks, invariants, fields, the badge and the view of the log.
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/protocols/raft/raft.hpp"

namespace netsplit::raft {
namespace {

using Seen = Sight<Raft>;

/// Servers whose first voters have no node in common form separate clusters.
bool share_cluster(const Seen& a, const Seen& b) {
  const NodeSet &of_a = a.of.durable.first_voters, &of_b = b.of.durable.first_voters;
  return of_a.empty() || of_b.empty() || std::ranges::find_first_of(of_a, of_b) != of_a.end();
}

/// Applies a test in both directions.
template <bool (*violates)(const Server&, const Evidence&)>
bool either_violates(const Seen& a, const Seen& b, bool) {
  return share_cluster(a, b) &&
         (violates(a.of.server(), b.of.durable.evidence) || violates(b.of.server(), a.of.durable.evidence));
}

constexpr std::string_view kStates[] = {kRoles[0], kRoles[1], kRoles[2], kRoles[3], "learner", "non-member"};

std::string_view state_word(const Server& server) {
  const Configuration& members = server.log().configuration();
  if (server.role().index() != 0 || server.self() == kNobody || members.is_voter(server.self()))
    return kRoles[server.role().index()];
  return members.is_member(server.self()) ? "learner" : "non-member";
}

NodeSet set_of(NodeId node) { return node == kNobody ? NodeSet{} : NodeSet{node}; }

}  // namespace

const Property Raft::properties[] = {
    {"no-leader",
     "none of all: leader",
     {"no server is leader", "ningún servidor es líder"},
     Better::less,
     "sin líder",
     Harm::none,
     MetricRole::no_holder},
    {"stale-leader",
     "at least 2 of all: leader",
     {"a former leader has not yet heard of its successor", "un antiguo líder aún no sabe que tiene sucesor"},
     Better::less,
     "líder desfasado",
     Harm::none},
    {"leader-rewrites-log",
     "some of all: rewrote-log",
     {"a leader has changed an entry of its log", "un líder ha cambiado una entrada de su registro"},
     Better::less,
     "un líder reescribe su registro",
     Harm::violation}};

constexpr PairProperty<Raft> Raft::pair_properties[] = {
    {"two-leaders-in-a-term",
     [](const Seen& a, const Seen& b, bool) {
       return share_cluster(a, b) && led_the_same_term(a.of.durable.evidence, b.of.durable.evidence);
     },
     {"two servers were elected in the same term", "dos servidores fueron elegidos en el mismo mandato"},
     Better::less,
     "dos líderes en un mandato",
     Harm::violation,
     [](const Raft& raft) -> std::uint64_t { return raft.durable.evidence.terms_led.size(); },
     true},
    {"logs-mismatch",
     [](const Seen& a, const Seen& b, bool) {
       return share_cluster(a, b) && differ_before_common_entry(a.of.server().log(), b.of.server().log());
     },
     {"two logs share an entry, but differ before it",
      "dos registros comparten una entrada, pero difieren antes de ella"},
     Better::less,
     "registros incoherentes",
     Harm::violation,
     [](const Raft& raft) { return raft.server().log().at(raft.server().log().last().index).digest >> 1U; },
     true},
    {"leader-lacks-entry",
     either_violates<leads_without>,
     {"a leader lacks an entry that was committed in an earlier term",
      "a un líder le falta una entrada confirmada en un mandato anterior"},
     Better::less,
     "líder incompleto",
     Harm::violation,
     nullptr,
     true},
    {"commits-differ",
     either_violates<committed_otherwise>,
     {"two servers have committed different entries at one index",
      "dos servidores han confirmado entradas distintas en un mismo índice"},
     Better::less,
     "confirmaciones distintas",
     Harm::violation,
     nullptr,
     true}};

const Invariant Raft::invariants[] = {
    {"election-safety",
     "two-leaders-in-a-term",
     {"a term has at most one leader", "cada mandato tiene como mucho un líder"},
     "",
     "elected"},
    {"leader-append-only",
     "leader-rewrites-log",
     {"a leader only appends to its log", "un líder solo añade entradas a su registro"},
     "",
     "elected"},
    {"log-matching",
     "logs-mismatch",
     {"logs that share an entry agree up to it", "los registros con una entrada común coinciden hasta ella"},
     "",
     "elected"},
    {"leader-completeness",
     "leader-lacks-entry",
     {"a new leader has all committed entries", "un líder nuevo tiene todas las entradas confirmadas"},
     "",
     "first-commit"},
    {"state-machine-safety",
     "commits-differ",
     {"all servers commit the same entries", "todos los servidores confirman las mismas entradas"},
     "",
     "first-commit"}};

void Raft::Config::fields(Fields<Config>& f) {
  static constexpr std::string_view kReads[] = {"index", "lease"}, kTransports[] = {"tcp", "datagrams"};
  static constexpr std::string_view kBugs[] = {"none",
                                               "forgets-vote",
                                               "counts-late-votes",
                                               "longer-log-wins",
                                               "commits-by-count",
                                               "answers-before-sync",
                                               "skips-log-check",
                                               "always-truncates",
                                               "trusts-commit-index",
                                               "reads-at-once",
                                               "changes-at-once"};
  constexpr Duration kShortest = std::chrono::milliseconds{1}, kLongest = std::chrono::hours{24};
  f("heartbeat-interval", &Config::heartbeat,
    {"time between two heartbeats of the leader", "tiempo entre dos latidos del líder"})
      .at_least(kShortest)
      .at_most(kLongest)
      .synonyms("heartbeat, interval")
      .may_lower();
  f("election-timeout", &Config::election_timeout,
    {"shortest silence of the leader that starts an election",
     "silencio mínimo del líder que provoca una elección"})
      .at_least(kShortest)
      .at_most(kLongest)
      .awaits_answer()
      .synonyms("timeout")
      .tunable();
  f("longest-election-timeout", &Config::longest_timeout,
    {"each wait is drawn up to this time; 0s: twice election-timeout, less one heartbeat",
     "cada espera se sortea hasta este tiempo; 0s: el doble de election-timeout, menos un latido"})
      .at_most(kLongest);
  f("pre-vote", &Config::has_pre_vote,
    {"a server raises its term only if a majority would vote for it",
     "un servidor solo aumenta su mandato si una mayoría lo votaría"})
      .compared()
      .may_become("true");
  f("check-quorum", &Config::checks_quorum,
    {"a leader without a majority steps down, and a server that hears a leader ignores candidates",
     "un líder sin mayoría deja de serlo, y un servidor que oye a un líder ignora a los candidatos"})
      .may_become("true");
  f.word("reads", &Config::reads, kReads,
         {"index: a majority confirms each read; lease: the leader answers at once",
          "index: una mayoría confirma cada lectura; lease: el líder responde de inmediato"})
      .may_become("index");
  f("sync", &Config::sync, {"time of one write to disk", "duración de una escritura en disco"})
      .at_most(kLongest)
      .synonyms("fsync, disk")
      .assumed();
  f.word(
      "transport", &Config::transport, kTransports,
      {"tcp: a lost packet delays messages; datagrams: messages can be lost and reordered",
       "tcp: un paquete perdido retrasa los mensajes; datagrams: los mensajes pueden perderse y desordenarse"});
  f("voters", &Config::voters,
    {"the first voters; default: all servers but the learners",
     "los primeros votantes; por defecto, todos los servidores salvo los aprendices"})
      .names_peers()
      .tells_systems_apart()
      .synonyms("members, initial-cluster");
  f("learners", &Config::learners, {"the first members without a vote", "los primeros miembros sin voto"})
      .names_peers();
  f("first-candidate", &Config::first_candidate,
    {"the server that starts the first election at once",
     "el servidor que convoca de inmediato la primera elección"})
      .names_peers()
      .synonyms("leader");
  f("initial-election-tick-advance", &Config::advances_ticks,
    {"a server that starts and reaches two peers skips most of its first election timeout",
     "un servidor que arranca y alcanza a otros dos se salta casi todo su primer plazo de elección"});
  f("batch", &Config::batch, {"most entries in one message", "máximo de entradas por mensaje"})
      .at_least(1)
      .at_most(1'000'000)
      .may_raise();
  f("snapshot-count", &Config::snapshot_count,
    {"entries between two snapshots", "entradas entre dos instantáneas"})
      .at_least(1);
  f("snapshot-catchup-entries", &Config::kept_entries,
    {"entries before a snapshot that stay in the log",
     "entradas anteriores a una instantánea que se conservan en el registro"})
      .may_raise();
  f.word("bug", &Config::bug, kBugs,
         {"a known mistake to build in", "un error conocido que se introduce a propósito"});
  f("few-heartbeats", &Config::has_few_heartbeats,
    {"a faster simulation with two heartbeats in each election-timeout. etcd has no such setting",
     "una simulación más rápida, con dos latidos por cada election-timeout. etcd no tiene este ajuste"});
  f("term-restarts-timer", &Config::term_restarts_timer,
    {"each newer term restarts the election timer, as in etcd; otherwise only a vote or a leader does, as in the paper",
     "cada mandato nuevo reinicia el plazo de elección, como en etcd; si no, solo lo reinician un voto o un líder, como en el artículo"});
}

std::vector<UserText> Raft::refuse(const Config& config, const Surroundings& around) {
  constexpr Text kTimeoutTooShort{
      "election-timeout ({0}) must be longer than heartbeat-interval ({1}), or no leader lasts. Write {2}, or shorten the interval",
      "election-timeout ({0}) debe ser mayor que heartbeat-interval ({1}), o ningún líder durará. Escriba {2} o acorte el intervalo"};
  constexpr Text kEmptyRange{
      "longest-election-timeout must be at least election-timeout ({}). Raise it or leave it out",
      "longest-election-timeout debe ser al menos election-timeout ({}). Auméntelo u omítalo"};
  constexpr Text kNoVoters{"all servers are learners. Remove at least one from learners",
                           "todos los servidores son aprendices. Quite al menos uno de learners"};
  if (config.election_timeout <= config.heartbeat)
    return {say(kTimeoutTooShort, duration_text(config.election_timeout), duration_text(config.heartbeat),
                duration_text(10 * config.heartbeat))};
  if (config.longest_timeout > Duration{0} && config.longest_timeout < config.election_timeout)
    return {say(kEmptyRange, duration_text(config.election_timeout))};
  if (!config.learners.empty() &&
      (config.voters.empty() ? config.learners.size() >= around.nodes
                             : set_difference(config.voters, config.learners).empty()))
    return {say(kNoVoters)};
  return {};
}

std::vector<Mismatch> Raft::mismatches(const Config& config, const Surroundings&) {
  constexpr Text kBothKinds{"a server is in both voters and learners, and has no vote",
                            "un servidor figura en voters y en learners, y no tiene voto"};
  constexpr Text kOneKind{"remove it from one of them", "quítelo de una de las dos listas"};
  if (set_intersection(config.voters, config.learners).empty()) return {};
  return {{say(kBothKinds), say(kOneKind)}};
}

std::vector<UserText> Raft::advise(const Config& config, const Surroundings& around) {
  constexpr Text kOtherVoters{"{} starts with other voters, so two majorities may not overlap",
                              "{} arranca con otros votantes, así que dos mayorías podrían no solaparse"};
  constexpr Text kSameVoters{"give all groups of a cluster the same \"voters\" and \"learners\"",
                             "dé los mismos \"voters\" y \"learners\" a todos los grupos de un clúster"};
  constexpr Text kAbsentVoters{"the absent servers count as voters from the start",
                               "los servidores ausentes cuentan como votantes desde el principio"};
  constexpr Text kNameVoters{"name the first voters in \"voters\"",
                             "indique los primeros votantes en \"voters\""};
  constexpr Text kEndlessLease{"without check-quorum, the lease of a leader never ends",
                               "sin check-quorum, la concesión de un líder no acaba nunca"};
  constexpr Text kCheckQuorum{"set \"check-quorum\": true, or \"reads\": \"index\"",
                              "ponga \"check-quorum\": true, o \"reads\": \"index\""};
  constexpr Text kRareHeartbeats{"a single lost heartbeat can start an election",
                                 "un solo latido perdido puede provocar una elección"};
  constexpr Text kFiveHeartbeats{"make election-timeout five to ten times heartbeat-interval",
                                 "ponga un election-timeout de cinco a diez veces heartbeat-interval"};
  if (config.election_timeout > config.heartbeat && config.election_timeout < 2 * config.heartbeat)
    return {with_remedy(say(kRareHeartbeats), say(kFiveHeartbeats))};
  if (config.reads == Reads::lease && !config.checks_quorum)
    return {with_remedy(say(kEndlessLease), say(kCheckQuorum))};
  for (const NodeId node : around.deployment->groups()) {
    const Config* const other = around.deployment->config<Raft>(node);
    if (other == nullptr || node >= around.first ||
        (other->voters == config.voters && other->learners == config.learners))
      continue;
    if (config.voters.empty() || other->voters.empty() ||
        !set_intersection(config.voters, other->voters).empty())
      return {with_remedy(say(kOtherVoters, around.deployment->name(node)), say(kSameVoters))};
  }
  if (config.voters.empty() && around.at_start + config.learners.size() < around.nodes)
    return {with_remedy(say(kAbsentVoters), say(kNameVoters))};
  return {};
}

HeldValues Raft::held_values() const {
  HeldValues held;
  const Log& log = durable.server.log();
  for (Index index = log.base() + 1; index <= log.last().index; ++index)
    if (const Entry& entry = log.at(index); entry.has_command())
      held.emplace_back(entry.command.key, entry.command.value);
  return held;
}

Reaction Raft::reaction(const Config& config) { return {config.longest_election_timeout(), {}}; }

void Raft::observe(Observed<Raft>& o) {
  o.flag("leader", [](const Raft& r) { return r.server().is_leader(); },
         {"believes that it is the leader", "cree ser el líder"})
      .spanish("líder");
  o.word("state", [](const Raft& r) { return state_word(r.server()); }, kStates, {"its role", "su papel"});
  o.number("term", [](const Raft& r) { return r.server().persistent().term; },
           {"its current term", "su mandato actual"});
  o.nodes(
      "follows", [](const Raft& r) { return set_of(r.server().leader()); },
      {"the leader that it knows", "el líder que conoce"}, Belief::leader);
  o.nodes("voted-for", [](const Raft& r) { return set_of(r.server().persistent().vote); },
          {"its vote in this term", "su voto en este mandato"});
  o.number("entries", [](const Raft& r) { return r.server().log().last().index; },
           {"the index of its last entry", "el índice de su última entrada"});
  o.number("committed", [](const Raft& r) { return r.server().persistent().commit; },
           {"its commit index", "su índice de confirmación"});
  o.number("snapshot", [](const Raft& r) { return r.server().log().snapshot().last.index; },
           {"the last index of its snapshot", "el último índice de su instantánea"});
  o.nodes("voters", [](const Raft& r) { return r.server().log().configuration().voters; },
          {"the voters of its newest configuration", "los votantes de su configuración más reciente"});
  o.nodes("learners", [](const Raft& r) { return r.server().log().configuration().learners; },
          {"the members without a vote", "los miembros sin voto"});
  o.flag("rewrote-log", [](const Raft& r) { return r.durable.evidence.has_rewritten_as_leader; },
         {"has changed an entry of its log as leader", "ha cambiado una entrada de su registro siendo líder"})
      .spanish("registro reescrito");
}

void Raft::badge(const Raft& self, Badge& b) {
  const auto& server = self.server();
  const Persistent& state = server.persistent();
  const std::size_t voters = state.log.configuration().voters.size();
  const auto number = [](auto value) { return Value::count(static_cast<std::int64_t>(value)); };
  const auto show_votes = [&](Text label, std::size_t votes) {
    const std::size_t majority = voters / 2 + 1;
    b.tally({label, votes, majority, std::max(voters, votes)});
    // Each candidate has votes of its own, so its name keeps two equal sentences apart.
    if (votes < majority)
      b.caption(CaptionRank::activity,
                {"{1} asks for votes, and has {2} of the {3} that it needs.",
                 "{1} pide votos y tiene {2} de los {3} que necesita."},
                {Value::set({b.self()}), number(votes), number(majority)});
  };
  // By Role.
  constexpr Text kRolesSaid[] = {{"follower", "seguidor"},
                                 {"pre-candidate", "precandidato"},
                                 {"candidate", "candidato"},
                                 {"leader", "líder"}};
  const bool votes_itself = contains(state.log.configuration().voters, b.self());
  if (votes_itself) b.state(kRolesSaid[server.role().index()]);
  b.value({"term", "mandato"}, state.term);
  b.stored({"log", "registro"}, state.log.last().index);
  if (const auto* candidate = std::get_if<Candidate>(&server.role()))
    show_votes({"votes", "votos"}, candidate->granted.size());
  else if (const auto* asking = std::get_if<PreCandidate>(&server.role()))
    show_votes({"pre-votes", "prevotos"}, asking->granted.size());
  if (votes_itself && !server.is_leader())
    b.timer({{"the election timeout", "el plazo de elección"},
             server.election_began(),
             server.next_wake(),
             BadgeTimer::Kind::ring});
}

void Raft::views(Views<Raft>& v) {
  v.log("log", {"its entries", "sus entradas"})
      .column("term", ValueType::number, kTermHelp)
      .column("content", ValueType::word,
              {"a write, a change of members, or nothing", "una escritura, un cambio de miembros o nada"})
      .rows([](const Raft& raft, ViewRows& rows) {
        const Log& log = raft.server().log();
        const Index first =
            log.base() + 1 + rows.last_of(static_cast<std::size_t>(log.last().index - log.base()));
        for (Index index = first; index <= log.last().index; ++index) {
          const Entry& entry = log.at(index);
          const std::string content = entry.has_command()
                                          ? fmt::format("k{}={}", entry.command.key, entry.command.value)
                                      : entry.configuration ? "members"
                                                            : "";
          rows.add(index, entry.term, std::string_view(content));
        }
        rows.upto({"committed", "confirmado"}, static_cast<std::int64_t>(raft.server().persistent().commit));
      });
}

}  // namespace netsplit::raft
