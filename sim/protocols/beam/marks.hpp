#pragma once
// The marks of an Erlang node.

#include <cstdint>
#include <string_view>

#include "sim/protocols/beam/signals.hpp"

namespace netsplit::erlang {

enum class DownReason : std::uint8_t { none, net_tick_timeout, connection_closed, disconnect };
inline constexpr std::string_view kDownReasons[] = {"none", "net_tick_timeout", "connection_closed",
                                                    "disconnect"};
inline constexpr std::string_view kExitReasons[] = {"noconnection", "noproc", "killed"};

inline constexpr Text kPeerHelp{"the other node", "el otro nodo"};
inline constexpr Text kProcessHelp{"the name of the process", "el nombre del proceso"};
inline constexpr Text kReasonHelp{"Erlang's reason", "el motivo que da Erlang"};

struct NodeUp {
  static constexpr std::string_view name = "nodeup";
  static constexpr std::string_view spanish = "nodeup";
  static constexpr std::string_view ends = "nodedown, connect-fails";
  static constexpr Text says{"{node} connects with {peer}", "{node} se conecta con {peer}"};
  NodeId peer;
  static void fields(Fields<NodeUp>& f) { f("peer", &NodeUp::peer, kPeerHelp); }
};

struct NodeDown {
  static constexpr std::string_view name = "nodedown";
  static constexpr std::string_view spanish = "nodedown";
  static constexpr std::string_view settings = "net-ticktime";
  static constexpr Text says{"{node} loses the connection to {peer}", "{node} pierde la conexión con {peer}"};
  NodeId peer;
  DownReason reason = DownReason::none;
  static void fields(Fields<NodeDown>& f) {
    f("peer", &NodeDown::peer, kPeerHelp);
    f.word("reason", &NodeDown::reason, kDownReasons, kReasonHelp);
  }
};

/// Only the first of several failures in a row.
struct ConnectFails {
  static constexpr std::string_view name = "connect-fails";
  static constexpr std::string_view spanish = "no conecta";
  static constexpr std::string_view withholds = "node.nodes, node.connected, node.in-cluster";
  static constexpr std::string_view settings = "dist-auto-connect, net-setuptime";
  static constexpr Text says{"{node} fails to connect to {peer}", "{node} no consigue conectarse con {peer}"};
  NodeId peer;
  static void fields(Fields<ConnectFails>& f) { f("peer", &ConnectFails::peer, kPeerHelp); }
};

/// Only the first of several rejections in a row.
struct CookieRejected {
  static constexpr std::string_view name = "wrong-cookie";
  static constexpr std::string_view spanish = "cookie incorrecta";
  static constexpr std::string_view withholds = "node.nodes, node.connected, peer.nodes, peer.connected";
  static constexpr Text says{"{node} rejects {peer}", "{node} rechaza a {peer}"};
  static constexpr Text because{"{peer} has answered the challenge with another cookie",
                                "{peer} ha respondido al desafío con otra cookie"};
  NodeId peer;
  static void fields(Fields<CookieRejected>& f) { f("peer", &CookieRejected::peer, kPeerHelp); }
};

struct Expels {
  static constexpr std::string_view name = "expel";
  static constexpr std::string_view spanish = "expulsa";
  static constexpr Text says{"{node} asks {peer} to disconnect", "{node} pide a {peer} que se desconecte"};
  NodeId peer;
  NodeId reporter;
  static void fields(Fields<Expels>& f) {
    f("peer", &Expels::peer, kPeerHelp);
    f("reporter", &Expels::reporter,
      {"the node that reports a lost connection", "el nodo que avisa de una conexión perdida"});
  }
};

/// Once for each period in which senders are suspended.
struct BusyPort {
  static constexpr std::string_view name = "busy-dist-port";
  static constexpr std::string_view spanish = "puerto ocupado";
  static constexpr std::string_view settings = "zdbbl";
  static constexpr Text says{"{node} suspends the processes that send to {peer}",
                             "{node} suspende los procesos que envían a {peer}"};
  static constexpr Text because{"the queue of their connection has reached zdbbl",
                                "la cola de su conexión ha llegado a zdbbl"};
  NodeId peer;
  static void fields(Fields<BusyPort>& f) { f("peer", &BusyPort::peer, kPeerHelp); }
};

struct MonitorDown {
  static constexpr std::string_view name = "down";
  static constexpr std::string_view spanish = "DOWN";
  static constexpr Text says{"a monitor on {node} reports that {process} on {peer} is down: {reason}",
                             "un monitor de {node} avisa de la caída de {process} en {peer}: {reason}"};
  NodeId peer;
  ExitReason reason = ExitReason::noconnection;
  Label process{};
  static void fields(Fields<MonitorDown>& f) {
    f("peer", &MonitorDown::peer, kPeerHelp);
    f.word("reason", &MonitorDown::reason, kExitReasons, kReasonHelp);
    f("process", &MonitorDown::process, kProcessHelp);
  }
};

struct LinkExit {
  static constexpr std::string_view name = "exit";
  static constexpr std::string_view spanish = "EXIT";
  static constexpr Text says{"{node} gets an exit signal from {process} on {peer}: {reason}",
                             "{node} recibe una señal de salida de {process} en {peer}: {reason}"};
  NodeId peer;
  ExitReason reason = ExitReason::noconnection;
  Label process{};
  static void fields(Fields<LinkExit>& f) {
    f("peer", &LinkExit::peer, kPeerHelp);
    f.word("reason", &LinkExit::reason, kExitReasons, kReasonHelp);
    f("process", &LinkExit::process, kProcessHelp);
  }
};

struct ProcessEnds {
  static constexpr std::string_view name = "process-ends";
  static constexpr std::string_view spanish = "proceso termina";
  static constexpr Text says{"process {process} on {node} ends", "termina el proceso {process} de {node}"};
  Label process{};
  static void fields(Fields<ProcessEnds>& f) { f("process", &ProcessEnds::process, kProcessHelp); }
};

/// Only the first of several messages in a row for one process.
struct Discards {
  static constexpr std::string_view name = "discard";
  static constexpr std::string_view spanish = "descarta";
  static constexpr Text says{"{node} discards a message for {process}",
                             "{node} descarta un mensaje para {process}"};
  Label process{};
  static void fields(Fields<Discards>& f) { f("process", &Discards::process, kProcessHelp); }
};

struct TakesName {
  static constexpr std::string_view name = "global-name";
  static constexpr std::string_view spanish = "nombre global";
  static constexpr Text says{"{node} registers the global name {process}",
                             "{node} registra el nombre global {process}"};
  Label process{};
  static void fields(Fields<TakesName>& f) { f("process", &TakesName::process, kProcessHelp); }
};

struct NameConflict {
  static constexpr std::string_view name = "name-conflict";
  static constexpr std::string_view spanish = "conflicto";
  static constexpr Text says{"{node} finds two processes with the global name {process}",
                             "{node} encuentra dos procesos con el nombre global {process}"};
  Label process{};
  NodeId first;
  NodeId second;
  static void fields(Fields<NameConflict>& f) {
    f("process", &NameConflict::process, kProcessHelp);
    f("first", &NameConflict::first,
      {"the owner with the smaller node name", "el propietario cuyo nodo tiene el nombre menor"});
    f("second", &NameConflict::second, {"the other owner", "el otro propietario"});
  }
};

struct LosesName {
  static constexpr std::string_view name = "name-lost";
  static constexpr std::string_view spanish = "pierde el nombre";
  static constexpr Text says{"process {process} on {node} loses its global name and continues",
                             "el proceso {process} de {node} pierde su nombre global y continúa"};
  Label process{};
  static void fields(Fields<LosesName>& f) { f("process", &LosesName::process, kProcessHelp); }
};

struct StartFails {
  static constexpr std::string_view name = "start-fails";
  static constexpr std::string_view spanish = "no arranca";
  static constexpr Text says{"{node} refuses to start", "{node} se niega a arrancar"};
  NodeId peer;
  static void fields(Fields<StartFails>& f) { f("peer", &StartFails::peer, kPeerHelp); }
};

struct HiddenUp {
  static constexpr std::string_view name = "hidden-up";
  static constexpr std::string_view spanish = "conexión oculta";
  static constexpr std::string_view ends = "hidden-down, connect-fails";
  static constexpr Text says{"{node} gets a hidden connection with {peer}",
                             "{node} establece una conexión oculta con {peer}"};
  static constexpr Text because{"one of the two is a hidden node, so nodes() does not list it",
                                "uno de los dos es un nodo oculto, así que no figura en nodes()"};
  NodeId peer;
  static void fields(Fields<HiddenUp>& f) { f("peer", &HiddenUp::peer, kPeerHelp); }
};

struct HiddenDown {
  static constexpr std::string_view name = "hidden-down";
  static constexpr std::string_view spanish = "fin de la oculta";
  static constexpr std::string_view settings = "net-ticktime";
  static constexpr Text says{"{node} loses the hidden connection to {peer}",
                             "{node} pierde la conexión oculta con {peer}"};
  NodeId peer;
  static void fields(Fields<HiddenDown>& f) { f("peer", &HiddenDown::peer, kPeerHelp); }
};

struct RemoteSpawn {
  static constexpr std::string_view name = "remote-spawn";
  static constexpr std::string_view spanish = "proceso remoto";
  static constexpr Text says{"{node} starts the process {process}", "{node} crea el proceso {process}"};
  static constexpr Text because{"{peer} has asked for it, and any connected node may",
                                "lo ha pedido {peer}, y cualquier nodo conectado puede hacerlo"};
  NodeId peer;
  Label process{};
  static void fields(Fields<RemoteSpawn>& f) {
    f("peer", &RemoteSpawn::peer, kPeerHelp);
    f("process", &RemoteSpawn::process, kProcessHelp);
  }
};

struct GetsPid {
  static constexpr std::string_view name = "pid";
  static constexpr std::string_view spanish = "recibe un pid";
  static constexpr Text says{"{node} receives the pid of {process} on {peer}",
                             "{node} recibe el pid de {process} de {peer}"};
  static constexpr Text because{"a message carries it", "viene en un mensaje"};
  NodeId peer;
  Label process{};
  static void fields(Fields<GetsPid>& f) {
    f("peer", &GetsPid::peer, kPeerHelp);
    f("process", &GetsPid::process, kProcessHelp);
  }
};

struct CallTimesOut {
  static constexpr std::string_view name = "call-timeout";
  static constexpr std::string_view spanish = "plazo agotado";
  static constexpr Text says{"a call from {node} to {peer} times out",
                             "vence el plazo de una llamada de {node} a {peer}"};
  static constexpr Text because{
      "no answer has arrived; the process may have got the call or not",
      "no ha llegado ninguna respuesta; no se sabe si el proceso recibió la llamada"};
  NodeId peer;
  static void fields(Fields<CallTimesOut>& f) { f("peer", &CallTimesOut::peer, kPeerHelp); }
};

}  // namespace netsplit::erlang
