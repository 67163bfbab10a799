#pragma once
// Messages of a cluster's nodes, and the moments that they mark. Source: apache/pekko,
// cluster/ClusterDaemon.scala and cluster/SeedNodeProcess.scala.

#include <cstdint>
#include <string_view>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/membership/gossip.hpp"
#include "sim/protocols/services/life_watch.hpp"

namespace netsplit::membership {

/// "Are you in a cluster that I could join?"
struct InitJoin {
  static constexpr std::string_view name = "init-join";
  static constexpr std::string_view spanish = "una pregunta por el clúster|preguntas por el clúster";
};
struct InitJoinAck {
  static constexpr std::string_view name = "init-join-ack";
  static constexpr std::string_view spanish = "una invitación al clúster|invitaciones al clúster";
  static constexpr std::string_view answers = "init-join";
};
struct InitJoinNack {
  static constexpr std::string_view name = "init-join-nack";
  static constexpr std::string_view spanish = "una negativa del clúster|negativas del clúster";
  static constexpr std::string_view answers = "init-join";
};

/// "Let me in."
struct Join {
  static constexpr std::string_view name = "join";
  static constexpr std::string_view spanish = "una petición de entrada|peticiones de entrada";
  UniqueAddress node;
  std::uint32_t app_version = 0;
  static constexpr std::size_t wire_bytes() { return sizeof(UniqueAddress); }
};

/// About what Pekko's protobuf takes for each part of a gossip, before compression. Unit: bytes.
inline constexpr std::size_t kMemberBytes = 24, kRecordBytes = 12, kCountBytes = 12, kTombstoneBytes = 16,
                             kHeaderBytes = 48;
inline std::size_t wire_bytes_of(const Gossip& gossip) {
  return kHeaderBytes + gossip.members().size() * kMemberBytes +
         gossip.reachability().record_count() * kRecordBytes + gossip.version().size() * kCountBytes +
         gossip.tombstones().size() * kTombstoneBytes + gossip.members().size() / 8;
}

/// "You are in; this is what I know."
struct Welcome {
  static constexpr std::string_view name = "welcome";
  static constexpr std::string_view spanish = "una bienvenida|bienvenidas";
  static constexpr std::string_view answers = "join";
  UniqueAddress from;
  Gossip gossip;
  std::size_t wire_bytes() const { return wire_bytes_of(gossip); }
};

/// All that the sender knows, for that life of the receiver and no other.
struct GossipEnvelope {
  static constexpr std::string_view name = "gossip";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un rumor|rumores";
  UniqueAddress from, to;
  Gossip gossip;
  std::size_t wire_bytes() const { return wire_bytes_of(gossip); }
};

/// Which version the sender has, and a digest of who has seen it.
struct GossipStatus {
  static constexpr std::string_view name = "gossip-status";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un resumen de rumores|resúmenes de rumores";
  UniqueAddress from;
  Shared<VectorClock> version;
  std::uint64_t seen_digest = 0;
  std::size_t wire_bytes() const { return kHeaderBytes + version->size() * kCountBytes; }
};

/// The sender's last word: it has done what there was to do, and goes.
struct ExitingConfirmed {
  static constexpr std::string_view name = "exiting-confirmed";
  static constexpr std::string_view spanish = "una despedida|despedidas";
  UniqueAddress node;
};

/// "You were removed from this cluster; I do not listen to that life of yours any more." What remoting says
/// in Pekko.
struct Quarantine {
  static constexpr std::string_view name = "quarantine";
  static constexpr RemoteStream remote_stream = RemoteStream::control;
  static constexpr std::string_view spanish = "una cuarentena|cuarentenas";
  UniqueAddress node;
  /// In which event the sender came to remove it: for who asks why.
  EventId cause = kNoEvent;
};

struct Port {
  static constexpr std::string_view name = "membership";
  static constexpr RemoteStream remote_stream = RemoteStream::ordinary;
  using Messages = List<InitJoin, InitJoinAck, InitJoinNack, Join, Welcome, GossipEnvelope, GossipStatus,
                        ExitingConfirmed, Quarantine>;
};

/// Mark: a node is in a cluster, though not up yet.
struct Joined {
  static constexpr std::string_view name = "joined";
  static constexpr std::string_view spanish = "entra";
  static constexpr std::string_view settings = "seed-node-timeout";
  static constexpr Text says{
      "{node} {by=node:{nodes:founds|each found} a cluster|{nodes:joins|join} the cluster}",
      "{node} {by=node:{nodes:funda|fundan} un clúster|{nodes:entra|entran} en el clúster}"};
  static constexpr Text because{"{by} let {nodes:it|them} in", "{nodes:lo|los} admitió {by}"};
  NodeId by;
  static void fields(Fields<Joined>& f) {
    f("by", &Joined::by,
      {"the admitting node; the node itself if it founds a cluster",
       "el nodo que lo admitió; él mismo si funda un clúster"});
  }
};

/// Mark: a leader changes a member's status.
struct Promoted {
  static constexpr std::string_view name = "up";
  static constexpr std::string_view spanish = "da de alta";
  static constexpr std::string_view comes_of = "joined";
  static constexpr Text says{"{node} marks {member=node:itself|{member}} as Up",
                             "{node} {member=node:se da de alta|da de alta a {member}}"};
  static constexpr Text because{"{nodes:it is the leader|they are leaders} and all members agree",
                                "{nodes:es el líder|son líderes} y todos los miembros están de acuerdo"};
  NodeId member;
  static void fields(Fields<Promoted>& f) {
    f("member", &Promoted::member, {"the promoted member", "el miembro dado de alta"});
  }
};

/// Mark: a leader lets a member take part before all agree.
struct WeaklyPromoted {
  static constexpr std::string_view name = "weakly-up";
  static constexpr std::string_view spanish = "alta provisional";
  static constexpr std::string_view comes_of = "joined";
  static constexpr std::string_view settings = "allow-weakly-up-members";
  static constexpr Text says{"{node} marks {member} as WeaklyUp", "{node} da un alta provisional a {member}"};
  static constexpr Text because{
      "{nodes:it is the leader|they are leaders} and not all members agree yet",
      "{nodes:es el líder|son líderes} y aún no están de acuerdo todos los miembros"};
  NodeId member;
  static void fields(Fields<WeaklyPromoted>& f) {
    f("member", &WeaklyPromoted::member, {"the promoted member", "el miembro dado de alta"});
  }
};

/// Mark: somebody puts a member's status to down.
struct Downed {
  static constexpr std::string_view name = "downed";
  static constexpr std::string_view spanish = "da de baja";
  static constexpr Text says{
      "{node} downs {former:the previous instance of |}{member=node:itself|{member}}",
      "{node} {member=node:se da de baja|da de baja a {former:la instancia anterior de |}{member}}"};
  NodeId member;
  std::uint32_t former = 0;
  static void fields(Fields<Downed>& f) {
    f("member", &Downed::member, {"the downed member", "el miembro dado de baja"});
    f("former", &Downed::former, kFormerLifeHelp);
  }
};

/// Mark: a leader takes a member out of the cluster.
struct Removed {
  static constexpr std::string_view name = "removed";
  static constexpr std::string_view spanish = "elimina";
  static constexpr std::string_view comes_of = "downed";
  static constexpr Text says{"{node} removes {former:the previous instance of |}{member}",
                             "{node} expulsa del clúster a {former:la instancia anterior de |}{member}"};
  static constexpr Text because{
      "{nodes:it is the leader|they are leaders} and the remaining members agree{former:|; to return, a member must restart}",
      "{nodes:es el líder|son líderes} y los miembros que quedan están de acuerdo{former:|; para volver, un miembro debe reiniciarse}"};
  NodeId member;
  std::uint32_t former = 0;
  static void fields(Fields<Removed>& f) {
    f("member", &Removed::member, {"the removed member", "el miembro eliminado"});
    f("former", &Removed::former, kFormerLifeHelp);
  }
};

/// Mark: a node that was downed stops.
struct ShutDown {
  static constexpr std::string_view name = "shut-down";
  static constexpr std::string_view spanish = "se apaga";
  static constexpr std::string_view comes_of = "downed";
  static constexpr Text says{"{node} shuts down", "{node} se apaga"};
  static constexpr Text because{"{nodes:it was|they were} downed", "{nodes:lo|los} dieron de baja"};
};

/// Mark: a node that left in good order stops.
struct Exited {
  static constexpr std::string_view name = "exited";
  static constexpr std::string_view spanish = "sale";
  static constexpr Text says{"{node} exits", "{node} sale"};
  static constexpr Text because{"{nodes:it|they} had asked to leave", "{nodes:había|habían} pedido salir"};
};

/// Mark: a node gives up joining, and its process ends.
struct JoinFailed {
  static constexpr std::string_view name = "join-failed";
  static constexpr std::string_view spanish = "no logra entrar";
  static constexpr std::string_view withholds = "peers.members, peers.up-members";
  static constexpr std::string_view settings = "shutdown-after-unsuccessful-join-seed-nodes";
  static constexpr Text says{"{node} exits without joining", "{node} termina sin haber entrado"};
  static constexpr Text because{
      "no seed node admitted {nodes:it|them} within shutdown-after-unsuccessful-join-seed-nodes",
      "ningún nodo semilla {nodes:lo|los} admitió dentro del plazo shutdown-after-unsuccessful-join-seed-nodes"};
};

/// Mark: a node that may not found a cluster has asked its seed nodes several times in vain.
struct SeedsSilent {
  static constexpr std::string_view name = "seeds-silent";
  static constexpr std::string_view spanish = "sin semillas";
  static constexpr std::string_view withholds =
      "node.status, node.serves, node.instance, node.coordinates, peers.members, peers.up-members, node.pod, "
      "updated-replicas, rolled-out";
  static constexpr bool in_fingerprint = false;
  static constexpr std::string_view settings = "discovery";
  static constexpr Text says{"{node} cannot join a cluster",
                             "{node} no {nodes:puede|pueden} entrar en un clúster"};
  static constexpr Text because{
      "no seed node answers as a member, and only the first seed node, {first}, may found a cluster",
      "ningún nodo semilla responde como miembro, y solo el primero, {first}, puede fundar un clúster"};
  NodeId first;
  static void fields(Fields<SeedsSilent>& f) {
    f("first", &SeedsSilent::first, {"the first seed node", "el primer nodo semilla"});
  }
};

/// Mark: a seed node answers after SeedsSilent. The node may still have to wait for its welcome.
struct SeedAnswers {
  static constexpr std::string_view name = "seed-answers";
  static constexpr std::string_view spanish = "pide entrar";
  static constexpr std::string_view ends = "seeds-silent";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} {nodes:asks|ask} to join", "{node} {nodes:pide|piden} entrar"};
  static constexpr Text because{"a seed node has answered as a member",
                                "un nodo semilla ha respondido como miembro"};
};

/// Mark: a leader has kept joining members waiting for a while.
struct TooFewMembers {
  static constexpr std::string_view name = "too-few-members";
  static constexpr std::string_view spanish = "faltan miembros";
  static constexpr std::string_view withholds =
      "peers.status, peers.serves, peers.up-members, peers.oldest, peers.instance, peers.coordinates, "
      "peers.primary";
  static constexpr bool in_fingerprint = false;
  static constexpr Text says{"{node} marks no member as Up", "{node} no marca a ningún miembro como Up"};
  static constexpr Text because{
      "the cluster has {members} {members:member|members}, and min-nr-of-members is {needed}",
      "el clúster tiene {members} {members:miembro|miembros}, y min-nr-of-members vale {needed}"};
  std::uint64_t members = 0, needed = 0;
  static void fields(Fields<TooFewMembers>& f) {
    f("members", &TooFewMembers::members, {"the members so far", "los miembros hasta ahora"});
    f("needed", &TooFewMembers::needed, {"the required number", "el número necesario"});
  }
};

/// Mark: a leader has waited for a while for a member that is unreachable.
struct Stuck {
  static constexpr std::string_view name = "stuck";
  static constexpr std::string_view spanish = "atascado";
  static constexpr std::string_view withholds =
      "peers.status, peers.up-members, not peers.members, not peers.unreachable, peers.converged, "
      "peers.oldest, peers.instance, peers.coordinates, peers.primary";
  static constexpr bool in_fingerprint = false;
  static constexpr std::string_view settings = "allow-weakly-up-members";
  static constexpr Text says{
      "{node} cannot add or remove members, and {nodes:waits|wait} for {former:the previous instance of |}{member}",
      "{node} no puede admitir ni eliminar miembros, y {nodes:espera|esperan} a {former:la instancia anterior "
      "de |}{member}"};
  NodeId member;
  std::uint32_t former = 0;
  static void fields(Fields<Stuck>& f) {
    f("member", &Stuck::member, {"the unreachable member", "el miembro inalcanzable"});
    f("former", &Stuck::former, kFormerLifeHelp);
  }
};

}  // namespace netsplit::membership
