#pragma once
// The service of an actor system, which runs kinds of actors on a node, and the ports by which actors are
// told things from afar.

#include <cstdint>
#include <string_view>
#include <variant>

#include "sim/base/ids.hpp"
#include "sim/base/label.hpp"
#include "sim/base/law.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"
#include "sim/node/parcel.hpp"
#include "sim/protocols/actors/mailbox.hpp"
#include "sim/protocols/actors/supervision.hpp"
#include "sim/protocols/resilience/circuit_breaker.hpp"
#include "sim/protocols/services/serving.hpp"

namespace netsplit::acting {

/// Something for an actor, whatever it is. The node that this is sent to, `path` and `uid` are the actor's
/// reference.
struct Tell {
  static constexpr std::string_view name = "tell";
  static constexpr std::string_view spanish = "un mensaje a un actor|mensajes a actores";
  Label path;
  /// 0: whoever lives there.
  std::uint64_t uid = 0;
  Parcel parcel;
  static void fields(Fields<Tell>& f) {
    f("path", &Tell::path, {"which actor, by its path", "qué actor, por su ruta"});
  }
};

/// Who lives at that path? Nobody answers where there is none.
struct Identify {
  static constexpr std::string_view name = "identify";
  static constexpr std::string_view spanish = "una pregunta por un actor|preguntas por actores";
  Label path;
  static void fields(Fields<Identify>& f) { f("path", &Identify::path, {"the path", "la ruta"}); }
};

struct Port {
  static constexpr std::string_view name = "actors";
  using Messages = List<Tell, Identify>;
};

/// The sender's node, the path and the uid are the reference of who lives there now.
struct ActorIdentity {
  static constexpr std::string_view name = "actor-identity";
  static constexpr std::string_view spanish = "una identidad de actor|identidades de actores";
  static constexpr std::string_view answers = "identify";
  Label path;
  std::uint64_t uid = 0;
  static void fields(Fields<ActorIdentity>& f) {
    f("path", &ActorIdentity::path, {"the path that was asked for", "la ruta por la que se preguntó"});
  }
};

/// What became of the task of that number.
struct Answer {
  static constexpr std::string_view name = "answer";
  static constexpr std::string_view spanish = "una respuesta|respuestas";
  static constexpr std::string_view answers = "tell";
  std::uint64_t number = 0;
  serving::Result result = serving::Result::ok;
  static void fields(Fields<Answer>& f) {
    f.word("result", &Answer::result, serving::kResults, {"the result", "el resultado"});
  }
};

struct Replies {
  static constexpr std::string_view name = "actor-replies";
  using Messages = List<ActorIdentity, Answer>;
};

/// What goes in a Tell here: something to do.
struct Task {
  static constexpr std::string_view name = "task";
  static constexpr std::string_view spanish = "una tarea|tareas";
  /// Who wants to know what became of it, and by which message.
  enum class Asker : std::uint8_t {
    client,   ///< Answer
    load,     ///< serving::Reply
    balancer  ///< serving::Checked: a health check, for which there is nothing to do
  };
  /// The sender's own.
  std::uint64_t number = 0;
  /// Of messages that are sent until they are confirmed: the sender's Outbox::settled(). 0: this comes at
  /// most once.
  std::uint64_t settled = 0;
  /// Says which of the actors at that path does it.
  std::uint64_t key = 0;
  Asker asker = Asker::client;
  /// What the sender's history calls it, where it has one: for who counts what was done twice. No actor reads
  /// it, and it takes no bytes.
  OperationId operation = kNoOperation;
  std::size_t wire_bytes() const { return sizeof(Task) - sizeof(OperationId); }
};

struct DefaultDispatcher {
  static constexpr std::string_view name = "default-dispatcher";
  static constexpr Text help{"the threads of the actor system, shared with other kinds",
                             "los hilos del sistema de actores, compartidos con otras clases"};
};
struct OwnDispatcher {
  static constexpr std::string_view name = "own";
  static constexpr Text help{"dedicated threads, which other actors cannot use",
                             "hilos propios, que otros actores no pueden ocupar"};
  std::uint32_t threads = 4;
  static void fields(Fields<OwnDispatcher>& f) {
    f("threads", &OwnDispatcher::threads, {"how many", "cuántos"}).at_least(1).at_most(100'000).may_raise();
  }
};

/// A kind of actors: how many there are at its path, and how each of them lives and works.
struct Kind {
  Label path{"actor"};
  /// Who creates them; empty: they live from the start.
  Label parent;
  std::uint32_t instances = 8;
  Law service = Exponential{std::chrono::milliseconds{100}, Duration{0}};
  actors::MailboxBound mailbox;
  std::variant<DefaultDispatcher, OwnDispatcher> dispatcher;
  Probability failures{0.0};
  actors::SupervisorStrategy supervision;
  bool deduplicates = false;
  NodeSet calls;
  Duration call_timeout = std::chrono::seconds{10};
  std::variant<resilience::NoBreaker, resilience::BreakerSettings> breaker;
  bool started = true;
  static void fields(Fields<Kind>& f);
};

/// Request: these actors live on this node from now on; of the same uid, with other settings. Requires that
/// they have claimed their path.
struct RunActors {
  static constexpr std::string_view name = "run-actors";
  Kind kind;
  /// Of this incarnation, never 0.
  std::uint64_t uid = 0;
};

/// Request: they are stopped. Each finishes the message it is at, and what waits is a dead letter.
struct StopActors {
  static constexpr std::string_view name = "stop-actors";
  Label path;
};

struct ActorHost {
  static constexpr std::string_view name = "system-of-actors";
  using Requests = List<RunActors, StopActors>;
  virtual ~ActorHost() = default;
  /// From now on the path belongs to who asks; false if it belongs to others.
  virtual bool claim(const Label& path) = 0;
  /// Requires that it was claimed.
  virtual void release(const Label& path) = 0;
  virtual bool is_claimed(const Label& path) const = 0;
};

}  // namespace netsplit::acting
