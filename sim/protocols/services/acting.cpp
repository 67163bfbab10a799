#include "sim/protocols/services/acting.hpp"
#include "sim/protocols/services/serving.hpp"

namespace netsplit::acting {

void Kind::fields(Fields<Kind>& f) {
  f("path", &Kind::path,
    {"the name that messages to these actors are sent to",
     "el nombre al que se envían los mensajes para estos actores"});
  f("parent", &Kind::parent,
    {"the path of the parents: each parent passes its messages to children of this kind, and starts "
     "them on demand",
     "la ruta de los padres: cada padre pasa sus mensajes a hijos de esta clase, y los crea cuando "
     "los necesita"});
  f("instances", &Kind::instances,
    {"number of actors, or the maximum per parent; a message's key selects the actor",
     "número de actores, o el máximo por padre; la clave del mensaje determina qué actor lo recibe"})
      .at_least(1)
      .at_most(1'000'000)
      .may_raise();
  f("service", &Kind::service,
    {"time that an actor needs for a message", "tiempo que necesita un actor por mensaje"});
  f("mailbox", &Kind::mailbox, {"capacity of each actor's mailbox", "capacidad del buzón de cada actor"});
  f("dispatcher", &Kind::dispatcher,
    {"the threads that the actors run on", "los hilos en los que se ejecutan los actores"})
      .may_become("own");
  f("failures", &Kind::failures,
    {"probability that an actor fails on a message", "probabilidad de que un actor falle con un mensaje"});
  f("supervision", &Kind::supervision,
    {"what happens to an actor that fails", "qué pasa con un actor que falla"})
      .may_become("restart");
  f("deduplicates", &Kind::deduplicates,
    {"skips a duplicate message and confirms it again",
     "descarta un mensaje duplicado y lo vuelve a confirmar"})
      .may_become("true");
  f("calls", &Kind::calls,
    {"external servers: each message calls one of them, in turn, while the thread waits",
     "servidores externos: cada mensaje llama a uno, por turno, mientras el hilo espera"})
      .sends_to(serving::Port::name);
  f("call-timeout", &Kind::call_timeout,
    {"how long an actor waits for such a call", "cuánto espera un actor la respuesta a esa llamada"})
      .at_least(std::chrono::microseconds{1})
      .tunable();
  f("breaker", &Kind::breaker, {"the circuit breaker for those calls", "el circuit breaker de esas llamadas"})
      .may_become("circuit-breaker");
  f("started", &Kind::started,
    {"the actors run from the start; otherwise they wait for the command `start`",
     "los actores arrancan al principio; si no, esperan a la orden `start`"});
}

}  // namespace netsplit::acting
