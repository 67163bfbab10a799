#pragma once
// Messages between members of SWIM, the news that travels with it, and the moments that they mark.

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/node/appearance.hpp"
#include "sim/node/protocol.hpp"

namespace netsplit::swim {

/// The state that a member is believed to be in, in the order in which news of one incarnation override each
/// other.
enum class State : std::uint8_t { alive, suspect, faulty };

/// A word about a member, the paper's Alive, Suspect and Confirm. Only the member itself raises its
/// incarnation.
struct Update {
  NodeId member;
  std::uint32_t incarnation = 0;
  State state = State::alive;
  /// Who said so first: the member itself if it is alive.
  NodeId by;
  /// The mark with which this news began. Only reports read it; it has no bytes on the wire.
  MarkId origin{};

  /// The member has announced its own end.
  bool is_farewell() const { return state == State::faulty && by == member; }

  friend bool operator==(const Update& a, const Update& b) {
    return a.member == b.member && a.incarnation == b.incarnation && a.state == b.state && a.by == b.by;
  }
};

/// Section 4.2 of the paper as one order: a higher incarnation overrides, and within one suspect overrides
/// alive and faulty overrides both. In the paper Confirm overrides whatever the incarnation; here a member
/// that was declared faulty may come back with a higher one.
constexpr bool overrides(const Update& news, const Update& known) {
  if (news.incarnation != known.incarnation) return news.incarnation > known.incarnation;
  return news.state > known.state;
}

/// Bytes of an update on the wire: two node numbers, an incarnation, a state.
inline constexpr std::size_t kUpdateBytes = 13;

/// "Are you alive?", to the subject of `initiator`'s round `sequence`; from it, or from a member that it
/// asked.
struct Ping {
  static constexpr std::string_view name = "ping";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "un ping|pings";
  NodeId initiator;
  std::uint64_t sequence = 0;
  std::vector<Update> updates;
  std::size_t wire_bytes() const { return 12 + updates.size() * kUpdateBytes; }
};

/// "Ping `target` for me, and pass its ack on."
struct PingReq {
  static constexpr std::string_view name = "ping-req";
  static constexpr std::string_view spanish = "una petición de ping|peticiones de ping";
  NodeId target;
  std::uint64_t sequence = 0;
  std::vector<Update> updates;
  std::size_t wire_bytes() const { return 12 + updates.size() * kUpdateBytes; }
};

/// "`target` is alive", for `initiator`: from the target, or passed on.
struct Ack {
  static constexpr std::string_view name = "ack";
  static constexpr std::string_view spanish = "una respuesta al ping|respuestas a pings";
  static constexpr std::string_view answers = "ping, ping-req";
  NodeId target;
  NodeId initiator;
  std::uint64_t sequence = 0;
  std::vector<Update> updates;
  std::size_t wire_bytes() const { return 16 + updates.size() * kUpdateBytes; }
};

/// "I got your ping-req, but no ack from its target." It shows the initiator that its own links work.
struct Nack {
  static constexpr std::string_view name = "nack";
  static constexpr std::string_view spanish = "una respuesta negativa|respuestas negativas";
  std::uint64_t sequence = 0;
  std::vector<Update> updates;
  std::size_t wire_bytes() const { return 8 + updates.size() * kUpdateBytes; }
};

/// Updates without a ping.
struct Gossip {
  static constexpr std::string_view name = "gossip";
  static constexpr std::string_view spanish = "un rumor|rumores";
  std::vector<Update> updates;
  std::size_t wire_bytes() const { return updates.size() * kUpdateBytes; }
};

/// A ping or its answer on a TCP connection.
struct TcpPing {
  static constexpr std::string_view name = "tcp-ping";
  static constexpr std::string_view spanish = "un ping por TCP|pings por TCP";
  std::uint64_t sequence = 0;
  bool is_answer = false;
};

/// The sender's whole list, on a TCP connection. The receiver answers with its own.
struct PushPull {
  static constexpr std::string_view name = "push-pull";
  static constexpr MessageLook look = kRoutineMessage;
  static constexpr std::string_view spanish = "una lista de miembros|listas de miembros";
  /// Ascending. All other members are alive in their first incarnation, or forgotten.
  std::vector<Update> differing;
  NodeSet forgotten;
  /// The length of the whole list.
  std::uint32_t members = 0;
  bool is_answer = false;
  std::size_t wire_bytes() const { return members * kUpdateBytes; }
};

struct SwimPort {
  static constexpr std::string_view name = "swim";
  using Messages = List<Ping, PingReq, Ack, Nack, Gossip, TcpPing, PushPull>;
};

/// Mark: a round ended, one period after its ping, and no ack had come by any path.
struct NoAck {
  static constexpr std::string_view name = "no-ack";
  static constexpr std::string_view spanish = "sin respuesta";
  static constexpr std::string_view settings = "timeout, indirect, period";
  static constexpr Text says{"{node} gets no ack from {peer} within a round",
                             "{node} no recibe respuesta de {peer} en su ronda"};
  static constexpr bool names_missing_messages = true;
  static constexpr Text because{
      "{asked:an indirect ping through another member failed too|indirect pings through other members "
      "failed too|there was no other member for an indirect ping}",
      "{asked:también falló un ping indirecto a través de otro miembro|también fallaron los pings "
      "indirectos a través de otros miembros|no había otro miembro para un ping indirecto}"};
  NodeId peer;
  std::uint32_t asked = 0;
  static void fields(Fields<NoAck>& f) {
    f("peer", &NoAck::peer, {"the pinged member", "el miembro al que se hizo ping"});
    f("asked", &NoAck::asked, {"members asked to ping it", "miembros a los que se pidió ayuda"});
  }
};

/// Mark: a node begins to hold a member for suspect.
struct Suspected {
  static constexpr std::string_view name = "suspect";
  static constexpr std::string_view spanish = "sospecha";
  static constexpr Text says{"{node} suspects {peer}", "{node} sospecha de {peer}"};
  static constexpr Text because{"{by} got no ack from {peer}", "{by} no recibió respuesta de {peer}"};
  NodeId peer;
  NodeId by;
  std::uint32_t incarnation = 0;
  static void fields(Fields<Suspected>& f) {
    f("peer", &Suspected::peer, {"the suspected node", "el nodo sospechoso"});
    f("by", &Suspected::by, {"the member whose round failed", "el miembro cuya ronda falló"});
    f("incarnation", &Suspected::incarnation, {"the member's incarnation", "la encarnación del miembro"});
  }
};

/// Mark: a node takes a member off its list.
struct Faulty {
  static constexpr std::string_view name = "faulty";
  static constexpr std::string_view spanish = "quita";
  static constexpr std::string_view settings = "suspicion, suspicion-timeout, suspicion-mult, reconnect";
  static constexpr Text says{"{node} removes {peer} from the member list",
                             "{node} quita a {peer} de la lista de miembros"};
  static constexpr Text because{"{by} declared {peer} faulty", "{by} dio a {peer} por caído"};
  NodeId peer;
  NodeId by;
  std::uint32_t incarnation = 0;
  static void fields(Fields<Faulty>& f) {
    f("peer", &Faulty::peer, {"the member declared faulty", "el miembro dado por caído"});
    f("by", &Faulty::by, {"the member that declared it", "el miembro que lo declaró"});
    f("incarnation", &Faulty::incarnation, {"the member's incarnation", "la encarnación del miembro"});
  }
};

/// Mark: a suspicion ends well, or a member comes back.
struct Alive {
  static constexpr std::string_view name = "alive";
  static constexpr std::string_view spanish = "confía";
  static constexpr std::string_view ends = "suspect, faulty";
  static constexpr Text says{"{node} considers {peer} alive again", "{node} vuelve a dar a {peer} por vivo"};
  static constexpr Text because{
      "a sign of life came from {peer}, with incarnation number {incarnation}",
      "llegó una señal de vida de {peer}, con el número de encarnación {incarnation}"};
  NodeId peer;
  std::uint32_t incarnation = 0;
  static void fields(Fields<Alive>& f) {
    f("peer", &Alive::peer, {"the member that is alive", "el miembro que está vivo"});
    f("incarnation", &Alive::incarnation, {"the member's incarnation", "la encarnación del miembro"});
  }
};

/// Mark: a member hears that it is suspected or declared faulty, and says that it is not.
struct Refute {
  static constexpr std::string_view name = "refute";
  static constexpr std::string_view spanish = "desmiente";
  static constexpr Text says{"{node} refutes the suspicion", "{node} desmiente la sospecha"};
  static constexpr Text because{"{by} suspects it; its incarnation number is now {incarnation}",
                                "{by} sospecha de él; su número de encarnación pasa a ser {incarnation}"};
  std::uint32_t incarnation = 0;
  NodeId by;
  static void fields(Fields<Refute>& f) {
    f("incarnation", &Refute::incarnation, {"its new incarnation", "su nueva encarnación"});
    f("by", &Refute::by, {"the member that first suspected it", "el primer miembro que sospechó de él"});
  }
};

/// Mark: a member's own system refuses its pings, and rounds count for nothing from now on.
struct CannotSend {
  static constexpr std::string_view name = "cannot-send";
  static constexpr std::string_view spanish = "no puede enviar";
  static constexpr Text says{
      "{node} cannot send, and {nodes:keeps its member list|keep their member lists} unchanged",
      "{node} no puede enviar, y no {nodes:cambia su lista|cambian sus listas} de miembros"};
  static constexpr Text because{
      "all its outgoing links are cut, and a ping that cannot be sent does not count as failed",
      "todos sus enlaces de salida están cortados, y un ping que no puede salir no cuenta como fallido"};
};

}  // namespace netsplit::swim
