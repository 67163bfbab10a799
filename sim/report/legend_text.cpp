// Explains the signs and words in a report of `run`.

#include <string>

#include "sim/base/display.hpp"
#include "sim/report/report_text.hpp"

namespace netsplit {
namespace {

constexpr Text kLegend{R"(The picture: every column covers the same time
  █     the fault is active
  ═     the node is in the state that is named on the right, or else runs
  ·     it is not in that state
  ~     on and off several times
  ─     requests, all answered
  !     harm, or requests that failed or got no answer
  ░▒▓█  some, half, most or all nodes of a group are in that state
  blank the node is down or paused, or there are no requests
  Harm: duplicates of what must be unique; confirmed writes or money lost
  States such as "blocked" or "undecided": ./netsplit list metrics

Numbers: a request counts at the time when it was sent
  bars         from 0 to the value on the right, or to 100 % (ASCII: 0 to 7)
  not ok       requests that failed or timed out
  median, p99  half, or 99 %, of the requests took at most this time; !: no answer
  busiest      the node or link whose capacity was most in use
  saturated    at least 90 % in use, or it refused work. A worker that waits
               for another node is in use too

What happened
  !              harm begins
  {a,b} | {c,d}  no message passes between these sides
  {a} -> {b}     no message passes from a to b; the way back works
  phi            how sure a failure detector is: 8 means one mistake in 10^8

Faults
  dropped          messages that the fault stopped on a link
  requests not ok  requests that would have succeeded without the fault
  slow requests    they took more than twice as long as without the fault
  delayed, held, duplicated   messages that arrived later, or twice
  waiting          messages and timers of a paused node
  overheard, forged           messages that an intruder read, or changed
  -                does not apply, or was not computed

Expectations
  ok        it holds, as expected
  fails     it does not hold, and the scenario exists to show that
  FAILED    not as expected
  UNTESTED  its moment never came, or its fault had no effect
  measured  the time until it came true, or the number that it checks
)",
                       R"(El dibujo: cada columna dura lo mismo
  █     el fallo está activo
  ═     el nodo está en el estado indicado a la derecha o, si no hay, funciona
  ·     no está en ese estado
  ~     cambia varias veces
  ─     peticiones, todas respondidas
  !     daños, o peticiones fallidas o sin respuesta
  ░▒▓█  algunos, la mitad, la mayoría o todos los nodos del grupo están así
  vacío el nodo está caído o en pausa, o no hay peticiones
  Daños: duplicados de lo que debe ser único; escrituras o dinero perdidos
  Estados como "bloqueado" o "sin decidir": ./netsplit list metrics

Cifras: cada petición cuenta en el momento en que se envió
  barras        de 0 al valor de la derecha, o al 100 % (en ASCII, de 0 a 7)
  env./s, bien/s  peticiones enviadas por segundo, y las que tuvieron éxito
  fallan        peticiones con error o sin respuesta a tiempo
  mediana, p99  tiempo que no supera la mitad, o el 99 %; !: sin respuesta
  más uso       el nodo o enlace con mayor parte de su capacidad ocupada
  saturación    uso del 90 % o más, o trabajo rechazado. Un trabajador que
                espera a otro nodo también está en uso

Qué pasó
  !              empieza un daño
  {a,b} | {c,d}  no pasa ningún mensaje entre estos lados
  {a} -> {b}     no pasa ningún mensaje de «a» a «b»; al revés sí
  phi            cuánto sospecha un detector: con 8 falla una de cada 10^8 veces

Fallos
  descartados          los que el fallo detuvo en un enlace
  sin éxito            peticiones que en la misma ejecución sin el fallo
                       salen bien
  peticiones lentas    tardaron más del doble que sin el fallo
  retrasados, retenidos, duplicados   mensajes que llegaron tarde, o dos veces
  en espera            mensajes y temporizadores de un nodo en pausa
  escuchados, falsos   mensajes que un intruso leyó, o cambió
  -                    no procede, o no se calculó

Expectativas
  bien        se cumple, según lo previsto
  falla       no se cumple, y el escenario quiere mostrar justo eso
  FALLA       no salió como estaba previsto
  SIN PROBAR  su momento no llegó, o su fallo no tuvo efecto
  medido      cuánto tardó en cumplirse, o el número que comprueba
)"};

}  // namespace

std::string legend_text(Language language, bool ascii) {
  const std::string text(kLegend.in(language));
  return ascii ? to_ascii(text) : text;
}

}  // namespace netsplit
