// One sentence for each kind of record.

#include <string>

#include "sim/base/connection_end.hpp"
#include "sim/base/say.hpp"
#include "sim/causes/why_record.hpp"
#include "sim/node/effects.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/trace/json_lines.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/message_text.hpp"

namespace netsplit {
namespace {

// In all sentences of this file, {0} is the record's node, {1} the other node and {2} the record's subject.
constexpr Text operation_sentence(Outcome outcome) {
  switch (outcome) {
    case Outcome::invoke: return {"{0} begins the operation “{2}”", "{0} inicia la operación «{2}»"};
    case Outcome::ok:
      return {"the operation “{2}” of {0} succeeds", "la operación «{2}» de {0} termina con éxito"};
    case Outcome::fail: return {"the operation “{2}” of {0} fails", "la operación «{2}» de {0} falla"};
    case Outcome::info:
      return {"the operation “{2}” of {0} ends with an unknown result",
              "la operación «{2}» de {0} termina con resultado desconocido"};
    case Outcome::discard: break;
  }
  return {"{0} discards the effect of an operation", "{0} descarta el efecto de una operación"};
}

constexpr Text connection_end_sentence(ConnectionEnd why) {
  switch (why) {
    case ConnectionEnd::closed:
      return {"the connection of {0} to {1} is closed", "se cierra la conexión de {0} con {1}"};
    case ConnectionEnd::reset:
      return {"the connection of {0} to {1} is reset", "un reset corta la conexión de {0} con {1}"};
    case ConnectionEnd::refused:
      return {"the connection of {0} to {1} is refused", "se rechaza la conexión de {0} con {1}"};
    case ConnectionEnd::timed_out:
      return {"the connection of {0} to {1} times out", "vence el plazo de la conexión de {0} con {1}"};
    case ConnectionEnd::replaced: break;
  }
  return {"a new connection replaces that of {0} to {1}", "una conexión nueva sustituye a la de {0} con {1}"};
}

constexpr Text kLinkStruck{"the link from {0} to {1} fails or degrades",
                           "el enlace de {0} a {1} falla o se degrada"};
constexpr Text kLinksStruck{"the links of {0} fail or degrade", "los enlaces de {0} fallan o se degradan"};
constexpr Text kLinkRepaired{"the link from {0} to {1} is repaired", "se repara el enlace de {0} a {1}"};
constexpr Text kLinksRepaired{"the links of {0} are repaired", "se reparan los enlaces de {0}"};
constexpr Text kTimerExpires{"the timer “{2}” of {0} expires", "vence el temporizador «{2}» de {0}"};
constexpr Text kPeriodicTimerExpires{"the periodic timer “{2}” of {0} expires",
                                     "vence el temporizador periódico «{2}» de {0}"};
constexpr Text kWaitsPaused{"an event waits at {0}, which is paused",
                            "un evento espera en {0}, que está en pausa"};
constexpr Text kWaitsForBuffer{"an event waits at {0}, whose send buffer is full",
                               "un evento espera en {0}, que tiene lleno el búfer de envío"};
constexpr Text kMisread{"{0} misreads {2} from {1}", "{0} interpreta mal {2} de {1}"};
constexpr Text kTampered{"an intruder alters {2} from {1} to {0}", "un intruso altera {2} de {1} a {0}"};
/// The factor of a processor that no fault slows, in thousandths.
constexpr std::int64_t kUsualSpeed = 1000;
constexpr Text kSpeedChanged{"the processor of {0} changes its speed",
                             "cambia la velocidad del procesador de {0}"};
constexpr Text kSpeedRestored{"the processor of {0} has its usual speed again",
                              "el procesador de {0} recupera su velocidad normal"};
constexpr Text kParameterSet{"the parameter “{2}” of {0} changes", "cambia el parámetro «{2}» de {0}"};
constexpr Text kFormatSet{"the message format of {0} changes", "cambia el formato de los mensajes de {0}"};

Text record_sentence(const Record& r) {
  switch (r.kind) {
    case RecordKind::start: return {"the protocols of {0} start", "arrancan los protocolos de {0}"};
    case RecordKind::sent: return {"{0} sends {2} to {1}", "{0} envía {2} a {1}"};
    case RecordKind::duplicated:
      return {"the network duplicates {2} from {0} to {1}", "la red duplica {2} de {0} a {1}"};
    case RecordKind::delivered: return {"{0} receives {2} from {1}", "{0} recibe {2} de {1}"};
    case RecordKind::dropped: return {"{2} from {1} does not reach {0}", "{2} de {1} no llega a {0}"};
    case RecordKind::held: return {"{2} from {1} to {0} is held", "{2} de {1} a {0} queda en espera"};
    case RecordKind::released:
      return {"a held message from {1} to {0} is released", "se libera un mensaje retenido de {1} a {0}"};
    case RecordKind::altered: return r.fault == kNoFault ? kMisread : kTampered;
    case RecordKind::timer: return r.b != 0 ? kPeriodicTimerExpires : kTimerExpires;
    case RecordKind::command: return {"{0} gets the command “{2}”", "{0} recibe la orden «{2}»"};
    case RecordKind::indication:
      return {"{0} passes the indication “{2}” up its stack",
              "{0} pasa la indicación «{2}» a la capa superior"};
    case RecordKind::request:
      return {"{0} passes the request “{2}” down its stack", "{0} pasa la petición «{2}» a la capa inferior"};
    case RecordKind::operation: return operation_sentence(static_cast<Outcome>(r.index));
    case RecordKind::missing:
      return {"{0} notices that an expected message from {1} is missing",
              "{0} nota que falta un mensaje que esperaba de {1}"};
    case RecordKind::parked: return r.layer == kNoLayer ? kWaitsPaused : kWaitsForBuffer;
    case RecordKind::queued:
      return {"an event waits at {0}, whose processor is busy",
              "un evento espera en {0}, que tiene el procesador ocupado"};
    case RecordKind::crashed: return {"{0} goes down", "{0} cae"};
    case RecordKind::restarted: return {"{0} restarts", "{0} se reinicia"};
    case RecordKind::paused: return {"{0} is paused", "{0} entra en pausa"};
    case RecordKind::resumed: return {"{0} resumes", "{0} sale de la pausa"};
    case RecordKind::clock: return {"the clock of {0} changes", "cambia el reloj de {0}"};
    case RecordKind::slowed: return r.a == kUsualSpeed ? kSpeedRestored : kSpeedChanged;
    case RecordKind::configured: return r.layer == kNoLayer ? kFormatSet : kParameterSet;
    case RecordKind::exited: return {"{0} ends its own process", "{0} termina su propio proceso"};
    case RecordKind::stopped_above:
      return {"{0} stops its upper protocols", "{0} detiene sus protocolos superiores"};
    case RecordKind::sigterm: return {"{0} gets SIGTERM", "{0} recibe SIGTERM"};
    case RecordKind::started_above:
      return {"{0} starts its upper protocols again", "{0} vuelve a arrancar sus protocolos superiores"};
    case RecordKind::stream_broken:
      return {"the stream from {0} to {1} breaks", "se rompe el flujo de {0} a {1}"};
    case RecordKind::send_blocked:
      return {"{0} waits, because its send buffer for {1} is full",
              "{0} espera, porque su búfer de envío hacia {1} está lleno"};
    case RecordKind::send_resumed:
      return {"the send buffer of {0} for {1} has room again",
              "vuelve a haber espacio en el búfer de envío de {0} hacia {1}"};
    case RecordKind::joined: return {"{0} joins the network", "{0} se incorpora a la red"};
    case RecordKind::left: return {"{0} leaves the network", "{0} abandona la red"};
    case RecordKind::moved:
      return r.b == kWithNewName
                 ? Text{"{0} gets a new name and a new address", "{0} recibe otro nombre y otra dirección"}
                 : Text{"{0} gets another address", "{0} cambia de dirección"};
    case RecordKind::struck: return r.other == kNobody ? kLinksStruck : kLinkStruck;
    case RecordKind::repaired: return r.other == kNobody ? kLinksRepaired : kLinkRepaired;
    case RecordKind::connected: return {"{0} is connected to {1}", "{0} queda conectado con {1}"};
    case RecordKind::connection_ended: return connection_end_sentence(static_cast<ConnectionEnd>(r.index));
    case RecordKind::mark:
    case RecordKind::fault_begins:
    case RecordKind::fault_ends: break;
  }
  return {};
}

}  // namespace

UserText record_text(const Record& r, const BlueprintNames& names) {
  const Blueprint& blueprint = names.blueprint();
  if (r.kind == RecordKind::mark)
    return {names.sentence(r, Language::english), names.sentence(r, Language::spanish)};
  if (r.kind == RecordKind::fault_begins)
    return fault_begins(r.fault, blueprint, static_cast<std::uint32_t>(r.a));
  if (r.kind == RecordKind::fault_ends) return fault_ends(r.fault, blueprint);
  const auto name = [&](NodeId node) {
    return node == kNobody ? UserText{} : name_in_sentence(node, blueprint);
  };
  const std::string subject = is_of_message(r.kind) ? std::string() : names.subject(r);
  return say(
      record_sentence(r), name(r.node), name(r.other),
      is_of_message(r.kind) ? one_message(message_of(r, blueprint).message) : UserText{subject, subject});
}

}  // namespace netsplit
