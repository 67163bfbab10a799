#pragma once
// The messages between sentinels, and their marks. The marks have the names of Sentinel's events.

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/services/server_admin.hpp"

namespace netsplit::sentinel {

struct Hello {
  static constexpr std::string_view name = "hello";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un saludo|saludos";
  NodeId primary;
  std::uint32_t config_epoch = 0, current_epoch = 0;
};
struct IsDown {
  static constexpr std::string_view name = "is-down";
  static constexpr std::string_view spanish = "una consulta de caída|consultas de caída";
  NodeId primary;
  /// Above 0, it also asks for a vote in that epoch.
  std::uint32_t epoch = 0;
};
struct Vote {
  NodeId leader = kNobody;
  std::uint32_t epoch = 0;
};
struct Opinion {
  static constexpr std::string_view name = "opinion";
  static constexpr std::string_view spanish = "una opinión|opiniones";
  static constexpr std::string_view answers = "is-down";
  NodeId primary;
  bool is_down = false;
  Vote vote{};
};

struct Port {
  static constexpr std::string_view name = "sentinel";
  using Messages = List<Hello, IsDown, Opinion>;
};

struct SubjectivelyDown {
  static constexpr std::string_view name = "sdown";
  static constexpr std::string_view spanish = "sospecha";
  static constexpr std::string_view settings = "down-after-milliseconds";
  static constexpr Text says{"{node} suspects {primary}", "{node} sospecha de {primary}"};
  NodeId primary;
  static void fields(Fields<SubjectivelyDown>& f) {
    f("primary", &SubjectivelyDown::primary, {"the primary", "el primario"});
  }
};

struct UpAgain {
  static constexpr std::string_view name = "sdown-ends";
  static constexpr std::string_view spanish = "confía";
  static constexpr std::string_view ends = "sdown";
  static constexpr Text says{"{node} hears {primary} again", "{node} vuelve a oír a {primary}"};
  NodeId primary;
  static void fields(Fields<UpAgain>& f) { f("primary", &UpAgain::primary, {"the primary", "el primario"}); }
};

struct ObjectivelyDown {
  static constexpr std::string_view name = "odown";
  static constexpr std::string_view spanish = "da por caído";
  static constexpr std::string_view settings = "quorum";
  static constexpr Text says{"{node} declares {primary} down", "{node} da por caído a {primary}"};
  static constexpr Text because{"a quorum of sentinels suspects it",
                                "un cuórum de centinelas sospecha de él"};
  NodeId primary;
  static void fields(Fields<ObjectivelyDown>& f) {
    f("primary", &ObjectivelyDown::primary, {"the primary", "el primario"});
  }
};

/// Marked once for each suspicion, when the others have had time to agree.
struct QuorumMissed {
  static constexpr std::string_view name = "quorum-missed";
  static constexpr std::string_view spanish = "sin cuórum";
  static constexpr std::string_view withholds = "primary, node.master";
  static constexpr bool in_fingerprint = false;
  static constexpr std::string_view settings = "quorum";
  static constexpr Text says{"{node} begins no failover of {primary}",
                             "{node} no inicia el relevo de {primary}"};
  static constexpr Text because{
      "only {agreeing} {agreeing:sentinel suspects|sentinels suspect} it, and quorum is {quorum}",
      "solo {agreeing} {agreeing:centinela sospecha|centinelas sospechan} de él, y quorum vale {quorum}"};
  NodeId primary;
  std::int64_t agreeing = 0, quorum = 0;
  static void fields(Fields<QuorumMissed>& f) {
    f("primary", &QuorumMissed::primary, {"the primary", "el primario"});
    f("agreeing", &QuorumMissed::agreeing,
      {"the sentinels that suspect it", "los centinelas que sospechan de él"});
    f("quorum", &QuorumMissed::quorum, {"the required number", "el número necesario"});
  }
};

/// A sentinel decides for all servers, and has none of its own.
struct Abstains {
  static constexpr std::string_view name = admin::Abstains::name, spanish = admin::Abstains::spanish;
  static constexpr std::string_view withholds = "primary, node.master";
  static constexpr std::string_view settings = "quorum, down-after-milliseconds";
  static constexpr Text says = admin::Abstains::says;
};

struct TriesFailover {
  static constexpr std::string_view name = "try-failover";
  static constexpr std::string_view spanish = "se presenta";
  static constexpr Text says{"{node} asks for votes in epoch {epoch}",
                             "{node} pide votos en la época {epoch}"};
  static constexpr Text because{"the primary is down, and no recent election blocks a new one",
                                "el primario está caído, y ninguna elección reciente impide otra"};
  std::uint32_t epoch = 0;
  static void fields(Fields<TriesFailover>& f) {
    f("epoch", &TriesFailover::epoch, {"the epoch", "la época"});
  }
};

struct Promotes {
  static constexpr std::string_view name = "promotes";
  static constexpr std::string_view spanish = "promueve";
  static constexpr Text says{"{node} promotes {server}", "{node} promueve a {server}"};
  static constexpr Text because{"a majority of all sentinels has voted for it",
                                "lo ha votado la mayoría de todos los centinelas"};
  NodeId server;
  static void fields(Fields<Promotes>& f) {
    f("server", &Promotes::server, {"the best replica that it reaches", "la mejor réplica que alcanza"});
  }
};

struct Switches {
  static constexpr std::string_view name = "switch-master";
  static constexpr std::string_view spanish = "cambia";
  static constexpr Text says{"{node} names {primary} as the primary",
                             "{node} señala a {primary} como primario"};
  NodeId primary;
  static void fields(Fields<Switches>& f) {
    f("primary", &Switches::primary, {"the primary", "el primario"});
  }
};

struct Converts {
  static constexpr std::string_view name = "convert-to-slave";
  static constexpr std::string_view spanish = "degrada";
  static constexpr Text says{"{node} makes {server} a replica", "{node} convierte a {server} en réplica"};
  static constexpr Text because{"it has answered as a second primary for 8 s",
                                "lleva 8 s respondiendo como segundo primario"};
  NodeId server;
  static void fields(Fields<Converts>& f) {
    f("server", &Converts::server, {"the former primary", "el antiguo primario"});
  }
};

struct SplitVote {
  static constexpr std::string_view name = "split-vote";
  static constexpr std::string_view spanish = "voto dividido";
  static constexpr Text says{"{node} loses the election", "{node} pierde la elección"};
  static constexpr Text because{"other sentinels have stood too",
                                "también se han presentado otros centinelas"};
};

/// Marked once for each wait that outlasts an election, unless votes or a fit replica are missing too.
struct DelaysElection {
  static constexpr std::string_view name = "election-delayed";
  static constexpr std::string_view spanish = "aplaza la elección";
  static constexpr std::string_view withholds = "primary, node.master";
  static constexpr std::string_view settings = "failover-timeout";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} begins no election for another {rest}",
                             "{node} no inicia ninguna elección hasta dentro de {rest}"};
  static constexpr Text because{"a sentinel waits twice failover-timeout after it has stood or voted",
                                "tras presentarse o votar, un centinela espera el doble de failover-timeout"};
  Duration rest{};
  static void fields(Fields<DelaysElection>& f) {
    f("rest", &DelaysElection::rest, {"the rest of the wait", "lo que queda de la espera"});
  }
};

struct TiltEnds {
  static constexpr std::string_view name = "tilt-ends";
  static constexpr std::string_view spanish = "fin del tilt";
  static constexpr std::string_view ends = "tilt";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} makes decisions again", "{node} vuelve a tomar decisiones"};
  static constexpr Text because{"30 s have passed", "han pasado 30 s"};
};

struct Tilts {
  static constexpr std::string_view name = "tilt";
  static constexpr std::string_view spanish = "tilt";
  static constexpr std::string_view withholds = "primary, node.master";
  static constexpr Text says{"{node} suspends {nodes:its|their} decisions for 30 s",
                             "{node} suspende sus decisiones durante 30 s"};
  static constexpr Text because{"{nodes:its process has|their processes have} stood still",
                                "{nodes:su proceso ha estado detenido|sus procesos han estado detenidos}"};
};

/// Marked when the primary answers with a new run id, and was not suspected meanwhile (+reboot).
struct RestartUnsuspected {
  static constexpr std::string_view name = "restart-unsuspected";
  static constexpr std::string_view spanish = "reinicio rápido";
  static constexpr std::string_view withholds = "primary, node.master";
  static constexpr std::string_view settings = "down-after-milliseconds";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} keeps {primary} as the primary after its restart",
                             "{node} mantiene a {primary} como primario tras su reinicio"};
  static constexpr Text because{"it answered again within down-after-milliseconds",
                                "volvió a responder antes de que pasara down-after-milliseconds"};
  NodeId primary;
  static void fields(Fields<RestartUnsuspected>& f) {
    f("primary", &RestartUnsuspected::primary, {"the primary", "el primario"});
  }
};

/// Marked once in a failover, when silent replicas have all places of parallel-syncs and others must wait.
struct AwaitsReplicas {
  static constexpr std::string_view name = "repointing-blocked";
  static constexpr std::string_view spanish = "redirección parada";
  static constexpr std::string_view settings = "parallel-syncs, failover-timeout";
  static constexpr Text says{"{node} does not point {waiting} to the new primary",
                             "{node} no dirige a {waiting} al nuevo primario"};
  static constexpr Text because{
      "it waits for {silent} until failover-timeout, and parallel-syncs allows no further replica",
      "espera a {silent} hasta que venza failover-timeout, y parallel-syncs no admite más réplicas"};
  NodeSet silent, waiting;
  static void fields(Fields<AwaitsReplicas>& f) {
    f("silent", &AwaitsReplicas::silent,
      {"the replicas that have not obeyed", "las réplicas que no han obedecido"});
    f("waiting", &AwaitsReplicas::waiting,
      {"the replicas that wait for their turn", "las réplicas que esperan su turno"});
  }
};

}  // namespace netsplit::sentinel
