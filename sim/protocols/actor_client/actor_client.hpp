#pragma once
// A client of actors: tells them things at a rate, at most once or at least once, and keeps the history. It
// knows them by their path, or by a reference that it was given.

#include <cstdint>
#include <map>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/node/badge.hpp"
#include "sim/node/protocol.hpp"
#include "sim/protocols/actors/delivery.hpp"
#include "sim/protocols/services/acting.hpp"
#include "sim/protocols/services/pending_requests.hpp"
#include "sim/protocols/services/wrong_target.hpp"

namespace netsplit::acting {

/// Mark: it has a reference to the actors that it wants to tell things.
struct FoundActor {
  static constexpr std::string_view name = "found-actor";
  static constexpr std::string_view spanish = "encuentra";
  static constexpr Text says{"{node} finds {path} at {at}", "{node} encuentra {path} en {at}"};
  Label path;
  NodeId at = kNobody;
  static void fields(Fields<FoundActor>& f) {
    f("path", &FoundActor::path, {"the path of the actors", "la ruta de los actores"});
    f("at", &FoundActor::at, {"the node that runs them", "el nodo que los ejecuta"});
  }
};

struct ActorClient {
  static constexpr std::string_view name = "actor-client";
  static constexpr Appearance appearance{NodeRole::client};
  static constexpr Text about{
      "sends messages to actors, at most once or at least once, and records the history",
      "envía mensajes a los actores, como mucho o al menos una vez, y registra el historial"};
  static constexpr MainResult main_result{
      .kind = MainResult::Kind::p99, .of = "response", .says = {"p99 of {}", "p99 de {}"}};
  static constexpr Guarantee guarantees[] = {
      {"at least once",
       {"With `at-least-once`, every message is eventually handled, possibly more than once. The actors "
        "must be running and repeatedly reachable, and this node must keep its disk.",
        "Con `at-least-once`, todo mensaje acaba atendido, quizá más de una vez. Los actores deben estar "
        "en marcha y ser alcanzables repetidamente, y este nodo debe conservar su disco."}},
      {"honest history",
       {"A message ends as ok if it was confirmed, as fail if it was refused or not sent, and otherwise as info.",
        "Un mensaje acaba en ok si se confirmó, en fail si se rechazó o no se envió y, si no, en info."}}};

  /// What it holds to reach them.
  enum class Holds : std::uint8_t {
    path,             ///< node and path: whoever lives there now
    reference,        ///< the reference that it was given at first, for good
    newest_reference  ///< it asks for another one when an answer does not come
  };
  static constexpr std::string_view holds_words[] = {"path", "reference", "newest-reference"};

  struct Config {
    NodeSet at;
    Label path{"actor"};
    Rate rate{std::chrono::milliseconds{200}};
    std::uint64_t messages = 0;
    std::variant<actors::AtMostOnce, actors::AtLeastOnce> delivery;
    Duration patience = std::chrono::seconds{10};
    Holds holds = Holds::path;
    static void fields(Fields<Config>& f);
  };

  /// A message that waits for its answer.
  struct Pending {
    OperationId operation;
    NodeId to;
    LocalTime sent{};
  };
  /// On disk: what is sent until it is confirmed.
  struct Durable {
    actors::Outbox outbox;
    std::map<actors::DeliveryId, Pending> unconfirmed;
    std::uint64_t told = 0;
  };
  Durable durable;

  using Serves = List<Replies>;
  using Calls = List<Port>;
  using Marks = List<FoundActor, targets::WrongTarget>;
  enum class Timer : std::uint8_t { next, patience, redeliver, identify };
  static constexpr std::string_view timer_names[] = {"next", "patience", "redeliver", "identify"};
  static constexpr causes::Deadline deadlines[] = {{Timer::patience, "patience"}};
  static constexpr std::string_view operations[] = {"tell"};
  static constexpr std::string_view history = "request";
  static constexpr std::string_view spanish_history = "peticiones";
  static constexpr std::string_view spanish_operations[] = {"mensajes"};
  static constexpr Measure measures[] = {
      {"response",
       Unit::duration,
       {"response time of messages", "tiempo de respuesta de los mensajes"},
       "tiempo de respuesta",
       MetricRole::response_time},
      {"outcome",
       Unit::duration,
       {"time until the client sees a message succeed or fail, or abandons it",
        "tiempo hasta que el cliente recibe el resultado de un mensaje, bueno o malo, o lo da por perdido"},
       "tiempo hasta saber el final"}};

  void on_start(Context<ActorClient>& ctx);
  void on_configured(Context<ActorClient>& ctx);
  void on_timer(Context<ActorClient>& ctx, Timer timer, About subject);
  void on_message(Context<ActorClient>& ctx, NodeId from, const Answer& answer);
  void on_message(Context<ActorClient>& ctx, NodeId from, const ActorIdentity& identity);

  static void observe(Observed<ActorClient>& o);
  static void badge(const ActorClient& self, Badge& b);

 private:
  using Ctx = Context<ActorClient>;
  void arm_next(Ctx& ctx) const;
  void tell(Ctx& ctx);
  /// kNobody is the node of one that it does not have yet.
  actors::ActorRef target(Ctx& ctx);
  static void send(Ctx& ctx, const actors::ActorRef& to, const Parcel& task);
  void redeliver(Ctx& ctx);
  void look_for(Ctx& ctx);
  void end(Ctx& ctx, const Pending& pending, Outcome outcome);

  PendingRequests<std::uint64_t, Pending, Timer::patience> pending_;
  std::uint64_t next_ = 0;
  actors::ActorRef reference_;
  std::uint64_t done_ = 0;
  std::uint64_t refused_ = 0;
  std::uint64_t unknown_ = 0;
  std::uint64_t resent_ = 0;
};

}  // namespace netsplit::acting

namespace netsplit {
using acting::ActorClient;
}  // namespace netsplit
