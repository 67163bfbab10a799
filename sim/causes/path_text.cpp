#include "sim/causes/path_text.hpp"

#include <algorithm>
#include <set>

#include "sim/causes/why_record.hpp"
#include "sim/node/setting.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/drop_text.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::causes {
namespace {

constexpr Text kTheLink{"the link {0} → {1}", "el enlace {0} → {1}"};
constexpr Text kTheLane{"the lane from {0} to {1}", "el carril de {0} a {1}"};
constexpr Text kTheProcessor{"the processor of {0}", "el procesador de {0}"};
constexpr Text kAtNode{"{0} at {1}", "{0} en {1}"};
constexpr Text kSettingIs{"{0} is {1}", "{0} vale {1}"};
constexpr Text kFromTo{"{0} from {1} to {2}", "{0} de {1} a {2}"};
constexpr Text kATimer{"a timer", "un temporizador"};
constexpr Text kTheWork{"a job", "un trabajo"};

constexpr Text kWaitingFor{"waiting for {}", "esperando {}"};
// {0}: the sender, {1}: the receiver, {2}: the round trip, {3}: the number of losses.
constexpr Text kOnSlowStart{
    "waiting for the congestion window of {0}, in slow start and with a round trip of at least {2}",
    "esperando a la ventana de congestión de {0}, en el arranque lento y con al menos {2} de ida y vuelta"};
constexpr Text kOnWindow{
    "waiting for the congestion window of {0}, after {3} {3:loss|losses} and with a round trip of {2}",
    "esperando a la ventana de congestión de {0}, tras {3} {3:pérdida|pérdidas} y con {2} de ida y vuelta"};
constexpr Text kOnReceiver{
    "waiting for the receive window of {1} (network.streams.receive-window), with a round trip of {2}",
    "esperando a la ventana de recepción de {1} (network.streams.receive-window), con {2} de ida y vuelta"};
constexpr Text kOnTimeouts{
    "waiting for retransmission timeouts, which close the congestion window of {0}, after {3} {3:loss|losses}",
    "esperando plazos de retransmisión, que cierran la ventana de congestión de {0}, tras {3} {3:pérdida|pérdidas}"};
constexpr Text kTransmitted{"in transmission on {}", "en la transmisión por {}"};
constexpr Text kUsing{"using {}", "usando {}"};
constexpr Text kAtWork{"in service at {}", "en servicio en {}"};
constexpr Text kInTransit{"in transit", "en tránsito"};
constexpr Text kInTransitTo{"in transit from {0} to {1}", "en tránsito de {0} a {1}"};
constexpr Text kInTransitMany{"in transit, in {0} messages such as from {1} to {2}",
                              "en tránsito, en {0} mensajes como el de {1} a {2}"};
constexpr Text kAtPaused{"waiting at {}, which is paused", "esperando en {}, que está en pausa"};
constexpr Text kAtBlocked{"waiting at {}, whose send buffer is full",
                          "esperando en {}, que tiene lleno el búfer de envío"};
constexpr Text kOnHold{"held on the way to {}", "en espera, de camino a {}"};
constexpr Text kResending{"waiting for a retransmission, as a packet was {}",
                          "esperando una retransmisión, porque un paquete {}"};
constexpr Text kOnTimer{"waiting for the timer “{0}” of {1}", "esperando el temporizador «{0}» de {1}"};
constexpr Text kPutAside{"waiting at {}", "esperando en {}"};
constexpr Text kInAttempt{"in attempts of {} that got no answer",
                          "en intentos de {} que no tuvieron respuesta"};
constexpr Text kInVain{"waiting for an answer that does not come", "esperando una respuesta que no llega"};

constexpr Text kPacketOf{"a packet of {}", "un paquete que lleva {}"};
constexpr Text kSpends{"{0} spends {1} {2}", "{0} pasa {1} {2}"};
constexpr Text kAtLeast{"at least {}", "al menos {}"};
constexpr Text kLacks{"{0} does not have the write of {1}", "{0} no tiene la escritura de los {1}"};
constexpr Text kBegins{"{0} begins the operation “{1}”", "{0} inicia la operación «{1}»"};
constexpr Text kTakes{"a job from {0} takes {1}", "un trabajo de {0} obtiene {1}"};
constexpr Text kStartsAbove{"{} starts its process", "{} arranca su proceso"};
constexpr Text kNoRoom{"{0} is refused, because there is no room to wait for {1}",
                       "se rechaza {0}, porque no queda sitio para esperar {1}"};
constexpr Text kIsLost{"{0} is {1}", "{0} {1}"};
constexpr Text kPacketLost{"{0} is delayed, because a packet is {1}",
                           "{0} se retrasa, porque un paquete {1}"};
constexpr Text kGivesUp{"the deadline of {0} passes after {1}", "vence el plazo de {0} al cabo de {1}"};
constexpr Text kTimerOf{"timer “{0}” of {1}", "temporizador «{0}» de {1}"};
constexpr Text kWrites{"{0} writes {1}", "{0} escribe {1}"};
constexpr Text kReads{"{0} reads {1}", "{0} lee {1}"};
constexpr Text kCopies{"{0} applies the missing write of {1}",
                       "{0} aplica la escritura que le faltaba ({1})"};
constexpr Text kTamperings[] = {
    {"an intruder alters {0}", "un intruso altera {0}"},
    {"{1} misreads {0}, whose format it does not know", "{1} interpreta mal {0}, cuyo formato no conoce"},
    {"an intruder sends {0} in another node's name", "un intruso envía {0} en nombre de otro nodo"},
    {"{1} overhears {0}", "{1} escucha {0}"},
    {"the network duplicates {0}", "la red duplica {0}"}};

constexpr Text kInHandshake{
    "waiting for TCP's handshake, whose answer is in transit from {0} to {1}",
    "esperando a que se establezca la conexión TCP, cuya respuesta viaja de {0} a {1}"};

/// Only a handshake delays a message in the opposite direction.
bool waits_for_handshake(const Row& row, const Row& sent) {
  return row.kind == Row::Kind::delayed && row.node == sent.other && row.other == sent.node;
}

}  // namespace

UserText PathText::name(NodeId node) const {
  return node == kNobody ? UserText{} : name_in_sentence(node, blueprint_);
}

UserText PathText::names(const NodeSet& nodes) const {
  constexpr std::size_t kMostNames = 4;
  if (nodes.size() == 1) return name(nodes.front());
  return {list_in_sentence(nodes, blueprint_, Language::english, kMostNames),
          list_in_sentence(nodes, blueprint_, Language::spanish, kMostNames)};
}

UserText PathText::with_step(const UserText& text, FaultId fault) const {
  if (fault == kNoFault) return text;
  const UserText step = fault_in_sentence(fault, blueprint_);
  return !text.en.contains(step.en) ? with_remark(text, step) : text;
}

UserText PathText::filled(const Text& sentence, RowId row, const UserText& who) const {
  const Which& which = walker_.graph().items[at(row).item].which;
  const Row::Quorum quorum = at(row).has_quorum() ? at(row).quorum() : Row::Quorum{};
  const auto in = [&](Language language) {
    return fill(sentence.in(language), who.in(language),
                {{"key", Value::count(which.key)},
                 {"label", Value::text(which.label.text())},
                 {"peer", Value::text(name(which.peer).in(language))},
                 {"has", Value::count(quorum.has)},
                 {"needs", Value::count(quorum.needs)}},
                blueprint_, language);
  };
  return {in(Language::english), in(Language::spanish)};
}

UserText PathText::resource(RowId row, const UserText& who) const {
  const Resource* const declared = walker_.resource_of(row);
  if (declared != nullptr && declared->kind != Resource::Kind::processor)
    return say(kAtNode, filled(declared->says, row, who), who);
  if (declared != nullptr || at(row).index == kProcessor) return say(kTheProcessor, who);
  if (at(row).index == kLane) return say(kTheLane, who, name(at(row).other));
  return say(kTheLink, blueprint_.node_name(at(row).node), blueprint_.node_name(at(row).other));
}

UserText PathText::setting(RowId id, std::string_view parameter) const {
  const Row& row = at(id);
  const LayerWiring& layer = blueprint_.wiring->layers[row.layer.index()];
  const ProtocolInfo& protocol = *blueprint_.protocols[row.layer.index()];
  const auto value = read_setting(
      protocol, simulation_.stacks().population(row.layer).config(row.node.value - layer.first.value),
      parameter);
  if (!value) return {};
  const std::string whole = layer.name + "." + std::string(parameter);
  // The run keeps only the last value.
  for (const Receipt& receipt : simulation_.receipts())
    if (const auto* set = std::get_if<verbs::Set>(&simulation_.step_of(receipt.fault).verb);
        set != nullptr && set->layer == layer.name && receipt.last_end >= row.time &&
        contains(receipt.nodes, row.node) && parameter.starts_with(protocol.parameters[set->field].name))
      return both(whole);
  return say(kSettingIs, whole, value->text());
}

std::string PathText::capacity_name(RowId row) const {
  const Resource* const declared = walker_.resource_of(row);
  if (declared == nullptr) return at(row).index == kLink ? "bandwidth" : "";
  if (declared->capacity.empty() || walker_.graph().items[at(row).item].which.capacity != 0) return {};
  return names_.layer(at(row).layer) + "." + std::string(declared->capacity);
}

UserText PathText::limits(RowId row) const {
  const Resource* const declared = walker_.resource_of(row);
  if (declared == nullptr) return {};
  UserText text = capacity_name(row).empty() ? UserText{} : setting(row, declared->capacity);
  if (at(row).kind == Row::Kind::refuse) text = joined(text, ", ", setting(row, declared->places));
  return joined(text, ", ", setting(row, declared->needs));
}

Record PathText::record_of(RowId id) const {
  const Row& row = at(id);
  return {.kind = row.kind == Row::Kind::armed ? RecordKind::timer : row.record,
          .index = row.index,
          .layer = row.layer,
          .time = row.time,
          .node = row.node,
          .other = row.other,
          .fault = row.fault,
          .a = row.kind == Row::Kind::step ? story_.occurrence_of(row.fault, row.time) : 0,
          .about = row.detail};
}

UserText PathText::message(RowId row) const {
  const RowId sent = walker_.sending_of(row);
  if (sent == kNoRow)
    return say(at(row).link != kNoRow && at(at(row).link).kind == Row::Kind::armed ? kATimer : kTheWork);
  // After its arrival, a message is the subject only until its node has begun to work on it.
  const Row& handler = at(walker_.handler_of(row));
  if (walker_.handler_of(row) > sent && handler.kind != Row::Kind::delivered) return say(kTheWork);
  return say(kFromTo, one_message(message_of(record_of(sent), blueprint_).message), name(at(sent).node),
             name(at(sent).other));
}

UserText PathText::fate(RowId id, std::uint64_t count, const UserText& target) const {
  const Row& row = at(id);
  return drop_text(row.drop(), count,
                   row.fault == kNoFault ? UserText{} : fault_in_sentence(row.fault, blueprint_), target);
}

UserText PathText::place(const Span& span) const {
  const Row& row = at(span.row);
  const UserText node = name(row.node);
  switch (span.kind) {
    case Span::Kind::wait:
    case Span::Kind::condition:
      return with_remark(say(kWaitingFor, resource(span.row, node)), limits(span.row));
    case Span::Kind::window: {
      const SenderState sender = walker_.sender_in(span).value_or(SenderState{});
      const Text& limit = sender.limit == SendLimit::timeout          ? kOnTimeouts
                          : sender.limit == SendLimit::receive_window ? kOnReceiver
                          : sender.losses == 0                        ? kOnSlowStart
                                                                      : kOnWindow;
      return with_step(
          say(limit, node, name(row.other), both(to_three_digits(sender.round_trip)), sender.losses),
          sender.fault);
    }
    case Span::Kind::work:
      if (row.item == kNoItem) return with_step(say(kAtWork, node), row.fault);
      return with_step(say(row.layer == kNoLayer && row.index != kProcessor ? kTransmitted : kUsing,
                           resource(span.row, node)),
                       row.fault);
    case Span::Kind::transit: {
      const RowId sent = walker_.sending_of(span.row);
      if (sent != kNoRow && waits_for_handshake(row, at(sent)))
        return with_step(say(kInHandshake, name(row.node), name(row.other)), row.fault);
      return with_step(
          sent == kNoRow ? say(kInTransit) : say(kInTransitTo, name(at(sent).node), name(at(sent).other)),
          row.kind == Row::Kind::delayed ? row.fault : kNoFault);
    }
    case Span::Kind::stalled:
      if (row.record == RecordKind::parked)
        return with_step(say(row.layer == kNoLayer ? kAtPaused : kAtBlocked, node), row.fault);
      return with_step(
          row.drop() == Drop::none ? say(kOnHold, node) : say(kResending, fate(span.row, 1, node)),
          row.fault);
    case Span::Kind::timer:
      return row.kind == Row::Kind::armed ? say(kOnTimer, names_.subject(record_of(span.row)), node)
                                          : say(kPutAside, node);
    case Span::Kind::deadline: return say(kInAttempt, node);
    default: return say(kInVain);
  }
}

UserText PathText::place(const TimePart& part) const {
  const RowId sent = walker_.sending_of(part.longest.row);
  if (part.longest.kind != Span::Kind::transit || part.count == 1 || sent == kNoRow)
    return place(part.longest);
  const Row& row = at(part.longest.row);
  if (waits_for_handshake(row, at(sent))) return place(part.longest);
  return with_step(say(kInTransitMany, part.count, name(at(sent).node), name(at(sent).other)),
                   row.kind == Row::Kind::delayed ? row.fault : kNoFault);
}

UserText PathText::deadline(RowId fired) const {
  const Row& row = at(fired);
  const UserText text = say(kGivesUp, name(row.node), both(to_three_digits(row.time - at(row.link).time)));
  for (const Deadline& declared : blueprint_.protocols[row.layer.index()]->deadlines)
    if (declared.timer == row.index && !declared.setting.empty())
      return with_remark(text, both(names_.layer(row.layer) + "." + std::string(declared.setting)));
  return with_remark(text, say(kTimerOf, names_.subject(record_of(fired)), names_.layer(row.layer)));
}

UserText PathText::sentence(RowId id) const {
  const Row& row = at(id);
  const UserText node = name(row.node);
  if (const Stored* const stored = walker_.stored_of(id)) {
    const UserText says = filled(stored->says, id, node);
    if (!stored->is_replicated) return with_remark(says, setting(id, stored->setting));
    if (const Row& handler = at(walker_.handler_of(id));
        row.kind == Row::Kind::wrote && handler.record == RecordKind::command)
      return fault_begins(handler.fault, blueprint_, story_.occurrence_of(handler.fault, row.time));
    return say(row.kind == Row::Kind::wrote    ? kWrites
               : row.kind == Row::Kind::copied ? kCopies
                                               : kReads,
               node, says);
  }
  switch (row.kind) {
    case Row::Kind::dropped: return say(kIsLost, message(id), fate(id, 1, node));
    case Row::Kind::stalled:
      return row.drop() == Drop::none ? record_text(record_of(id), names_)
                                      : say(kPacketLost, message(id), fate(id, 1, node));
    case Row::Kind::tampered: return say(kTamperings[row.tampering()], message(id), node);
    case Row::Kind::mark: return says_of(story_.marks()[row.mark()], blueprint_);
    case Row::Kind::invoked:
      return say(kBegins, node, blueprint_.protocols[row.layer.index()]->operations[row.index]);
    case Row::Kind::refuse: return with_remark(say(kNoRoom, message(id), resource(id, node)), limits(id));
    case Row::Kind::take:
      return say(kTakes, walker_.sending_of(id) == kNoRow ? node : name(at(walker_.sending_of(id)).node),
                 resource(id, node));
    case Row::Kind::fired:
      return row.timer_use() == Row::kDeadline && row.link != kNoRow ? deadline(id)
                                                                     : record_text(record_of(id), names_);
    case Row::Kind::node:
      // A node that begins without its upper protocols has stopped nothing.
      if (row.record == RecordKind::stopped_above && row.time == kStart) return {};
      if (row.record == RecordKind::started_above) return say(kStartsAbove, node);
      // The beginning of the step says the same.
      if (row.fault != kNoFault && story_.span_of(row.fault, row.time).first == row.time)
        return fault_begins(row.fault, blueprint_, story_.occurrence_of(row.fault, row.time));
      [[fallthrough]];
    case Row::Kind::step:
    case Row::Kind::sent:
    case Row::Kind::delivered:
    case Row::Kind::connection: return record_text(record_of(id), names_);
    default: return {};
  }
}

UserText PathText::sentence(const Stage& stage) const {
  const Span& span = stage.span;
  if (stage.role == Stage::Role::lacks)
    return say(kLacks, name(stage.node), time_text(at(span.row).time, blueprint_));
  if (stage.role != Stage::Role::span || at(span.row).kind == Row::Kind::refuse) return sentence(span.row);
  const SimTime end = walker_.end_of(span), last = std::min(simulation_.now(), walker_.graph().until);
  const UserText length = end <= last ? both(to_three_digits(end - span.from))
                                      : say(kAtLeast, both(to_three_digits(span.length())));
  if (span.kind == Span::Kind::timer && at(span.row).kind == Row::Kind::armed)
    return say(kSpends, name(at(span.row).node), length, place(span));
  if (span.kind == Span::Kind::wait && at(span.row).is_fragment())
    return say(kSpends, say(kPacketOf, message(span.row)), length, place(span));
  const bool is_plain_transit = span.kind == Span::Kind::transit && walker_.sending_of(span.row) != kNoRow;
  return say(kSpends, message(span.row), length, is_plain_transit ? say(kInTransit) : place(span));
}

std::vector<Analysis::Event> PathText::events(const Cause& cause, const std::vector<FaultId>& steps,
                                              SimTime until) const {
  std::vector<Analysis::Event> all;
  for (const Stage& stage : cause.stages) {
    const Row& row = at(stage.span.row);
    if (stage.role == Stage::Role::backlog || stage.role == Stage::Role::holders) continue;
    if (row.kind == Row::Kind::mark && &stage == &cause.stages.back()) {
      const auto reasons = events_of(why_mark(simulation_, story_, row.mark()), story_, blueprint_);
      all.insert(all.end(), reasons.rbegin(), reasons.rend());
    } else {
      all.push_back({stage.span.from, sentence(stage), {}, row.fault});
    }
  }
  for (const FaultId step : steps) {
    SimTime begin = story_.span_of(step, until).first;
    for (const Analysis::Event& event : all)
      if (event.fault == step && event.time >= simulation_.receipts()[step.index()].first_begin)
        begin = story_.span_of(step, event.time).first;
    all.push_back({begin, fault_begins(step, blueprint_, story_.occurrence_of(step, begin)), {}, step});
  }
  std::reverse(all.begin(), all.end());
  std::stable_sort(all.begin(), all.end(), [](const auto& a, const auto& b) { return a.time < b.time; });
  std::set<std::pair<SimTime, std::string>> told;
  std::erase_if(all, [&](const Analysis::Event& event) {
    return event.text.empty() || !told.emplace(event.time, event.text.en).second;
  });
  return all;
}

}  // namespace netsplit::causes
