#pragma once
// What a timeline can ask of an Erlang node.

#include <cstdint>
#include <string_view>

#include "sim/protocols/beam/marks.hpp"

namespace netsplit::erlang {

/// The process that every node starts. It is registered, and it traps exits.
inline constexpr Label kMain{"main"};
/// In bytes. Without fragments, a signal has a length of 32 bits with a sign.
inline constexpr std::int64_t kLargestMessage = 2'000'000'000;

enum class By : std::uint8_t { name, pid };
inline constexpr std::string_view kBys[] = {"name", "pid"};
inline constexpr Text kBysSaid[] = {{"name", "nombre"}, {"pid", "pid"}};
enum class Scope : std::uint8_t { local, global };
inline constexpr std::string_view kScopes[] = {"local", "global"};
inline constexpr std::string_view kResolves[] = {"random-exit-name", "random-notify-name", "notify-all-name"};

inline constexpr Text kFromHelp{"the process of this node that acts; it starts if it does not exist",
                                "el proceso de este nodo que actúa; se crea si no existe"};
inline constexpr Text kSizeHelp{"the size of the message", "el tamaño del mensaje"};

struct DoPing {
  static constexpr std::string_view name = "ping";
  static constexpr Text says{"{node} pings {to}", "{node} hace ping a {to}"};
  static constexpr Text help{"net_adm:ping: connects if necessary, and waits for an answer",
                             "net_adm:ping: se conecta si hace falta y espera una respuesta"};
  NodeId to = kNobody;
  static void fields(Fields<DoPing>& f) { f("to", &DoPing::to, kPeerHelp).required().names_peers(); }
};

struct DoConnect {
  static constexpr std::string_view name = "connect";
  static constexpr Text says{"{node} calls connect_node for {to}", "{node} llama a connect_node con {to}"};
  static constexpr Text help{"net_kernel:connect_node: opens a connection",
                             "net_kernel:connect_node: abre una conexión"};
  NodeId to = kNobody;
  static void fields(Fields<DoConnect>& f) { f("to", &DoConnect::to, kPeerHelp).required().names_peers(); }
};

struct DoDisconnect {
  static constexpr std::string_view name = "disconnect";
  static constexpr Text says{"{node} disconnects from {to}", "{node} se desconecta de {to}"};
  static constexpr Text help{"erlang:disconnect_node: closes a connection",
                             "erlang:disconnect_node: cierra una conexión"};
  NodeId to = kNobody;
  static void fields(Fields<DoDisconnect>& f) {
    f("to", &DoDisconnect::to, kPeerHelp).required().names_peers();
  }
};

struct DoSetCookie {
  static constexpr std::string_view name = "set-cookie";
  static constexpr Text says{"{node} sets its cookie for {to} to {cookie}",
                             "{node} fija {cookie} como su cookie para {to}"};
  static constexpr Text help{"erlang:set_cookie: sets the cookie for one other node",
                             "erlang:set_cookie: fija la cookie para otro nodo"};
  NodeId to = kNobody;
  Label cookie{};
  static void fields(Fields<DoSetCookie>& f) {
    f("to", &DoSetCookie::to, kPeerHelp).required().names_peers();
    f("cookie", &DoSetCookie::cookie, {"the cookie", "la cookie"}).required();
  }
};

struct DoSend {
  static constexpr std::string_view name = "send";
  static constexpr Text says{"{from} on {node} sends {size} to {process} on {to}, by {by}",
                             "{from} de {node} envía {size} a {process} de {to}, por su {by}"};
  static constexpr Text help{"sends a message to a process", "envía un mensaje a un proceso"};
  NodeId to = kNobody;
  Label process = kMain;
  By by = By::name;
  Label from = kMain;
  Bytes size{100};
  Label carries{};
  static void fields(Fields<DoSend>& f) {
    f("to", &DoSend::to, kPeerHelp).required().names_peers();
    f("process", &DoSend::process, kProcessHelp);
    f.word("by", &DoSend::by, kBys,
           {"addresses the process by its registered name, or by the pid that this node has",
            "designa el proceso por su nombre registrado o por el pid que tiene este nodo"})
        .said(kBysSaid);
    f("from", &DoSend::from, kFromHelp);
    f("size", &DoSend::size, kSizeHelp).at_least(1).at_most(kLargestMessage);
    f("carries", &DoSend::carries,
      {"a process whose pid travels in the message", "un proceso cuyo pid viaja en el mensaje"});
  }
};

struct DoSendGlobal {
  static constexpr std::string_view name = "send-global";
  static constexpr Text says{"{node} sends {size} to the global name {process}",
                             "{node} envía {size} al nombre global {process}"};
  static constexpr Text help{"global:send: sends a message to the owner of a global name",
                             "global:send: envía un mensaje al propietario de un nombre global"};
  Label process = kMain;
  Label from = kMain;
  Bytes size{100};
  static void fields(Fields<DoSendGlobal>& f) {
    f("process", &DoSendGlobal::process, kProcessHelp);
    f("from", &DoSendGlobal::from, kFromHelp);
    f("size", &DoSendGlobal::size, kSizeHelp).at_least(1).at_most(kLargestMessage);
  }
};

struct DoCall {
  static constexpr std::string_view name = "call";
  static constexpr Text says{"{node} calls {process} on {to}, with a timeout of {timeout}",
                             "{node} llama a {process} de {to}, con un plazo de {timeout}"};
  static constexpr Text help{"gen_server:call: asks a registered process, and waits for its answer",
                             "gen_server:call: pregunta a un proceso registrado y espera su respuesta"};
  NodeId to = kNobody;
  Label process = kMain;
  Duration timeout = std::chrono::seconds{5};
  static void fields(Fields<DoCall>& f) {
    f("to", &DoCall::to, kPeerHelp).required().names_peers();
    f("process", &DoCall::process, kProcessHelp);
    f("timeout", &DoCall::timeout, {"how long the caller waits", "cuánto espera quien llama"});
  }
};

struct DoSpawn {
  static constexpr std::string_view name = "spawn";
  static constexpr Text says{"{node} starts the process {process}", "{node} crea el proceso {process}"};
  static constexpr Text help{"starts a process, and keeps its pid", "crea un proceso y guarda su pid"};
  Label process{};
  NodeId to = kNobody;
  static void fields(Fields<DoSpawn>& f) {
    f("process", &DoSpawn::process, kProcessHelp).required();
    f("to", &DoSpawn::to,
      {"the node of the process. Default: this node", "el nodo del proceso. Por defecto, este nodo"})
        .names_peers();
  }
};

struct DoKill {
  static constexpr std::string_view name = "kill";
  static constexpr Text says{"{node} kills its process {process}", "{node} mata su proceso {process}"};
  static constexpr Text help{"ends a process of this node", "termina un proceso de este nodo"};
  Label process{};
  static void fields(Fields<DoKill>& f) { f("process", &DoKill::process, kProcessHelp).required(); }
};

struct DoRegister {
  static constexpr std::string_view name = "register";
  static constexpr Text says{"{node} asks for the {scope} name {process}",
                             "{node} pide el nombre {scope} {process}"};
  static constexpr Text help{"registers a process of this node under its name",
                             "registra un proceso de este nodo con su nombre"};
  Label process = kMain;
  Scope scope = Scope::local;
  Resolve resolve = Resolve::random_exit_name;
  static void fields(Fields<DoRegister>& f) {
    f("process", &DoRegister::process, kProcessHelp);
    f.word("scope", &DoRegister::scope, kScopes,
           {"the table of this node, or that of all connected nodes",
            "la tabla de este nodo o la de todos los nodos conectados"});
    f.word("resolve", &DoRegister::resolve, kResolves,
           {"what happens if two processes have this global name",
            "qué ocurre si dos procesos tienen este nombre global"});
  }
};

struct DoMonitor {
  static constexpr std::string_view name = "monitor";
  static constexpr Text says{"{node} monitors {process} on {to}", "{node} vigila a {process} en {to}"};
  static constexpr Text help{"asks for a DOWN message when a process ends or its node is lost",
                             "pide un mensaje DOWN cuando un proceso termine o se pierda su nodo"};
  NodeId to = kNobody;
  Label process = kMain;
  static void fields(Fields<DoMonitor>& f) {
    f("to", &DoMonitor::to, kPeerHelp).required().names_peers();
    f("process", &DoMonitor::process, kProcessHelp);
  }
};

struct DoLink {
  static constexpr std::string_view name = "link";
  static constexpr Text says{"{node} links {from} to {process} on {to}",
                             "{node} enlaza {from} con {process} en {to}"};
  static constexpr Text help{"links two processes: if one ends, the other gets an exit signal",
                             "enlaza dos procesos: si uno termina, el otro recibe una señal de salida"};
  NodeId to = kNobody;
  Label process = kMain;
  Label from = kMain;
  static void fields(Fields<DoLink>& f) {
    f("to", &DoLink::to, kPeerHelp).required().names_peers();
    f("process", &DoLink::process, kProcessHelp);
    f("from", &DoLink::from, kFromHelp);
  }
};

}  // namespace netsplit::erlang
