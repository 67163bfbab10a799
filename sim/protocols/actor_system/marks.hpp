#pragma once
// The moments that an actor system tells of.

#include <cstdint>
#include <string_view>

#include "sim/base/label.hpp"
#include "sim/node/fields.hpp"

namespace netsplit::actor_system {

/// Mark: a message finds a mailbox full, after a time in which all had room. The reason says what becomes of
/// it.
struct MailboxFull {
  static constexpr std::string_view name = "mailbox-full";
  static constexpr std::string_view spanish = "buzón lleno";
  static constexpr Text says{"{node} has no room for more messages to {path}",
                             "{node} no tiene sitio para más mensajes para {path}"};
  static constexpr Text because{
      "a mailbox is full with {waiting} {waiting:message|messages}, so messages are lost",
      "un buzón está lleno con {waiting} {waiting:mensaje|mensajes}, así que se pierden mensajes"};
  Label path;
  std::uint32_t waiting = 0;
  static void fields(Fields<MailboxFull>& f) {
    f("path", &MailboxFull::path, {"the path of the mailbox's actor", "la ruta del actor del buzón"});
    f("waiting", &MailboxFull::waiting, {"messages in the mailbox", "mensajes en el buzón"});
  }
};

/// Mark: the mailboxes that were full are half empty again.
struct MailboxRoom {
  static constexpr std::string_view name = "mailbox-room";
  static constexpr std::string_view spanish = "buzón libre";
  static constexpr std::string_view ends = "mailbox-full";
  static constexpr Text says{"{node} has room again for messages to {path}",
                             "{node} vuelve a tener sitio para los mensajes para {path}"};
  static constexpr Text because{"meanwhile {lost} {lost:message was|messages were} lost",
                                "entretanto {lost:se perdió|se perdieron} {lost}"};
  Label path;
  std::uint64_t lost = 0;
  static void fields(Fields<MailboxRoom>& f) {
    f("path", &MailboxRoom::path, {"the path of the mailbox's actor", "la ruta del actor del buzón"});
    f("lost", &MailboxRoom::lost,
      {"messages that were lost or refused meanwhile", "mensajes perdidos o rechazados entretanto"});
  }
};

/// Mark: an actor has waited for a thread for a tenth of a second, and for longer than it usually needs for a
/// message, after half a minute in which none of its kind had to.
struct ThreadsShort {
  static constexpr std::string_view name = "threads-short";
  static constexpr std::string_view spanish = "faltan hilos";
  static constexpr std::string_view settings = "threads";
  static constexpr Text says{"{node} has no free thread for the actors of {path}",
                             "{node} no tiene ningún hilo libre para los actores de {path}"};
  static constexpr Text because{"{threads} of {threads} {threads:thread is|threads are} busy",
                                "{threads} de {threads} {threads:hilo está ocupado|hilos están ocupados}"};
  Label path;
  std::uint32_t threads = 0;
  static void fields(Fields<ThreadsShort>& f) {
    f("path", &ThreadsShort::path, {"the kind of actor", "la clase de actores"});
    f("threads", &ThreadsShort::threads, {"threads of their dispatcher", "hilos de su dispatcher"});
  }
};

/// Mark: an actor that failed begins anew, after half a minute in which none of its kind failed.
struct ActorRestarted {
  static constexpr std::string_view name = "actor-restarted";
  static constexpr std::string_view spanish = "reinicia";
  static constexpr Text says{"{node} begins to restart actors of {path}",
                             "{node} empieza a reiniciar actores de {path}"};
  static constexpr Text because{"one of them failed", "uno de ellos falló"};
  Label path;
  static void fields(Fields<ActorRestarted>& f) {
    f("path", &ActorRestarted::path, {"the kind of actor", "la clase de actores"});
  }
};

/// Mark: an actor that failed goes on with what it has, after half a minute in which none of its kind failed.
struct ActorResumed {
  static constexpr std::string_view name = "actor-resumed";
  static constexpr std::string_view spanish = "deja seguir";
  static constexpr Text says{"{node} begins to resume actors of {path}",
                             "{node} empieza a reanudar actores de {path}"};
  static constexpr Text because{"one of them failed", "uno de ellos falló"};
  Label path;
  static void fields(Fields<ActorResumed>& f) {
    f("path", &ActorResumed::path, {"the kind of actor", "la clase de actores"});
  }
};

/// Mark: a supervisor has stopped an actor for good.
struct ActorStopped {
  static constexpr std::string_view name = "actor-stopped";
  static constexpr std::string_view spanish = "detiene";
  static constexpr Text says{"{node} stops an actor of {path}: {left} {left:is|are} left",
                             "{node} detiene un actor de {path}: {left:queda|quedan} {left}"};
  static constexpr Text because{"it failed", "había fallado"};
  Label path;
  std::uint32_t left = 0;
  static void fields(Fields<ActorStopped>& f) {
    f("path", &ActorStopped::path, {"the kind of actor", "la clase de actores"});
    f("left", &ActorStopped::left,
      {"actors of that kind still running", "actores de esa clase que siguen en marcha"});
  }
};

/// Mark: a failure went to the supervisor's supervisor, and all actors of the kind begin anew.
struct Escalated {
  static constexpr std::string_view name = "escalated";
  static constexpr std::string_view spanish = "reinicia todos";
  static constexpr Text says{"{node} restarts all actors of {path}",
                             "{node} reinicia todos los actores de {path}"};
  static constexpr Text because{
      "one of them failed and made their supervisor fail; {lost} waiting {lost:message was|messages were} lost",
      "uno de ellos falló e hizo fallar a su supervisor; se {lost:perdió|perdieron} {lost} "
      "{lost:mensaje|mensajes} en espera"};
  Label path;
  std::uint64_t lost = 0;
  static void fields(Fields<Escalated>& f) {
    f("path", &Escalated::path, {"the kind of actor", "la clase de actores"});
    f("lost", &Escalated::lost, {"waiting messages that were lost", "mensajes en espera que se perdieron"});
  }
};

/// Mark: calls outside fail at once from now on.
struct BreakerOpened {
  static constexpr std::string_view name = "breaker-opened";
  static constexpr std::string_view spanish = "circuito abierto";
  static constexpr Text says{"{node}'s circuit breaker for {path} opens",
                             "se abre el circuit breaker de {path} en {node}"};
  static constexpr Text because{"{failures} {failures:call|calls in a row} failed",
                                "{failures:falló|fallaron} {failures} {failures:llamada|llamadas seguidas}"};
  Label path;
  std::uint32_t failures = 0;
  static void fields(Fields<BreakerOpened>& f) {
    f("path", &BreakerOpened::path, {"the path of the calling actors", "la ruta de los actores que llaman"});
    f("failures", &BreakerOpened::failures, {"calls that failed in a row", "llamadas seguidas que fallaron"});
  }
};

/// Mark: calls go out again.
struct BreakerClosed {
  static constexpr std::string_view name = "breaker-closed";
  static constexpr std::string_view spanish = "circuito cerrado";
  static constexpr std::string_view ends = "breaker-opened";
  static constexpr Text says{"{node}'s circuit breaker for {path} closes",
                             "se cierra el circuit breaker de {path} en {node}"};
  static constexpr Text because{"its trial call was answered", "su llamada de prueba tuvo respuesta"};
  Label path;
  static void fields(Fields<BreakerClosed>& f) {
    f("path", &BreakerClosed::path, {"the path of the calling actors", "la ruta de los actores que llaman"});
  }
};

/// Mark: what somebody says to an actor reaches nobody, after a time in which it did.
struct DeadLetter {
  static constexpr std::string_view name = "dead-letter";
  static constexpr std::string_view spanish = "sin destinatario";
  static constexpr Text says{"messages from {sender} to {path} on {node} cannot be delivered",
                             "no se pueden entregar los mensajes de {sender} para {path}, en {node}"};
  NodeId sender = kNobody;
  Label path;
  static void fields(Fields<DeadLetter>& f) {
    f("sender", &DeadLetter::sender, {"the sender", "el emisor"});
    f("path", &DeadLetter::path, {"the path of the recipient", "la ruta del destinatario"});
  }
};

}  // namespace netsplit::actor_system
