// Sentences about whole groups of paths, about the load of a bottleneck, and about gaps.

#include <algorithm>
#include <array>
#include <cmath>
#include <map>

#include "sim/base/size_text.hpp"
#include "sim/causes/path_text.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::causes {
namespace {

constexpr Text kEndBottleneck{"the bottleneck is {}", "el cuello de botella es {}"};
constexpr Text kEndQueue{"the bottleneck is the wait for {}",
                         "el cuello de botella es la espera para obtener {}"};
constexpr Text kEndCircle{"the jobs that need {} wait for each other",
                          "los trabajos que necesitan {} se esperan unos a otros"};
constexpr Text kEndTime{"the time is spent {}", "el tiempo se va {}"};
constexpr Text kEndTransit{"the time is spent in transit between {0} and {1}",
                           "el tiempo se va en el tránsito entre {0} y {1}"};
constexpr Text kEndNotServing{"requests reach {0}, where the process is not running",
                              "las peticiones llegan a {0}, donde el proceso no está en marcha"};
constexpr Text kEndService{"the time is spent in service at {}", "el tiempo se va en el servicio en {}"};
constexpr Text kEndLost{"messages to {0} are {1}", "hubo mensajes para {0} que {1}"};
constexpr Text kEndStalled{"packets to {0} are {1}", "hubo paquetes para {0} que {1}"};
constexpr Text kEndDown{"{0} {1:is|are} down", "{0} {1:está caído|están caídos}"};
constexpr Text kEndStopping{"{0} {1:shuts|shut} down", "{0} se {1:apaga|apagan}"};
constexpr Text kEndBlocked{"jobs wait for {0}: {1}", "los trabajos esperan {0}: {1}"};
constexpr Text kEndStale{"a write of {0} by {1} was missing at {2}",
                         "una escritura de {1} ({0}) faltaba en {2}"};
constexpr Text kEndConcurrent{"two nodes wrote {0} concurrently, and {1}",
                              "dos nodos escribieron {0} de forma concurrente, y {1}"};
constexpr Text kEndOrdinary{"no fault, wait or error is recorded on the path",
                            "no consta ningún fallo, espera ni error en el camino"};
constexpr Text kEndTraffic{"“{0}” messages of {1} from {2} to {3}", "mensajes «{0}» de {1}, de {2} a {3}"};
constexpr Text kEndOverhead{"acknowledgements and other packets of connections",
                            "confirmaciones y otros paquetes de las conexiones"};
constexpr Text kEndRunning{"the hourly price of nodes and links",
                           "el precio por hora de los nodos y los enlaces"};
constexpr Text kEndGap{"the path ends at {}, without a recorded reason",
                       "el camino acaba en {}, sin un motivo registrado"};
constexpr Text kEndUnrecorded{"outside of the recorded time", "fuera del tiempo registrado"};

/// By Groups::Counted. {0}: the operand, {1}: the sum, {2}: the limit or the other operand.
constexpr std::array<Text, 9> kSummaries{
    {{"{0} is {1}.", "{0} vale {1}."},
     {"{0} and {2} differ by {1}.", "{0} y {2} difieren en {1}."},
     {"{1} {1:value|values} of {0} {1:is|are} beyond {2}.",
      "{1} {1:valor|valores} de {0} {1:rebasa|rebasan} el límite de {2}."},
     {"{1} {1:operation|operations} failed or had not ended.",
      "{1} {1:operación falló o no había terminado|operaciones fallaron o no habían terminado}."},
     {"Failures do not explain {0}. The operations and any think time took {1} together.",
      "Los errores no explican {0}. Las operaciones y el tiempo de reflexión, si lo hay, suman {1}."},
     {"{1} {1:message|messages} of the kind that raises {0} did not arrive.",
      "No {1:llegó|llegaron} {1} {1:mensaje|mensajes} del tipo que incrementa {0}."},
     {"{1} {1:job that raised {0} was|jobs that raised {0} were} still open.",
      "{1:Seguía pendiente 1 trabajo que incrementó|Seguían pendientes {1} trabajos que incrementaron} {0}."},
     {"{1:One node has|{1} nodes have} a copy that differs.",
      "{1:Un nodo tiene|{1} nodos tienen} una copia distinta."},
     {}}};

constexpr Text kLinkLoad{"From {0} to {1}, the link is full. It carries {3}{4:, and is offered {2}|}.",
                         "De los {0} a los {1}, el enlace está lleno. Transmite {3}{4: y recibe {2}|}."};
constexpr Text kQueueLoad{
    "From {0} to {1}, the queue at {5} is never empty. Each second, {3} jobs are served{4: and {2} arrive|}.",
    "De los {0} a los {1}, la cola de {5} no se vacía. Cada segundo se atienden {3} trabajos{4: y llegan {2}|}."};
constexpr Text kMeanLoad{
    "A job holds the bottleneck for {0} on average. Over the whole run, {1} jobs arrive per second.",
    "Cada trabajo ocupa el cuello de botella {0} de media. En toda la ejecución llegan {1} trabajos por segundo."};
constexpr Text kUsedBy{"The time of the bottleneck goes to {}.",
                       "El tiempo del cuello de botella lo consume {}."};
constexpr Text kWorkOf{"work that comes from {1} ({0})", "el trabajo que viene de {1} ({0})"};
constexpr Text kHeldFor{"A job at the bottleneck spends much of that time {0}.",
                        "El trabajo que ocupa el cuello de botella pasa buena parte de ese tiempo {0}."};
constexpr Text kRetries{"Retries are {} of the work at the bottleneck.",
                        "Los reintentos son el {} del trabajo del cuello de botella."};
constexpr Text kGapInHandler{"Gap: {0} does not record what became of the work in {1}.",
                             "Laguna: {0} no registra qué fue del trabajo en {1}."};
constexpr Text kGapInWait{"Gap: nothing records why {} was not available.",
                          "Laguna: no consta por qué no se pudo obtener {}."};

/// Whether one of the jobs that arrived up to that row had waited in another queue.
bool has_queued_before(const Walker& walker, RowId last) {
  constexpr std::ptrdiff_t kRows = 20;
  const ItemId item = walker.at(last).item;
  const auto rows = walker.rows_of(item);
  const auto end = std::upper_bound(rows.begin(), rows.end(), last);
  return std::any_of(end - std::min(kRows, end - rows.begin()), end, [&](RowId id) {
    for (const RowId origin = walker.origin_of(id); id != kNoRow && id > origin; id = walker.at(id).parent)
      if (const Row& row = walker.at(id);
          row.kind == Row::Kind::wait && row.item != item && row.until > row.time)
        return true;
    return false;
  });
}

UserText bit_rate(double bytes_a_second) {
  constexpr std::array kUnits{" bit/s", " kbit/s", " Mbit/s", " Gbit/s"};
  double rate = 8 * bytes_a_second;
  std::size_t unit = 0;
  for (; rate >= 999.5 && unit + 1 < kUnits.size(); ++unit) rate /= 1000;
  return joined(both_number(rate, 3), "", both(std::string(kUnits.at(unit))));
}

}  // namespace

UserText PathText::amount(std::int64_t number, const Groups& groups) const {
  if (groups.unit == Unit::duration) return both(to_three_digits(Duration{number}));
  if (groups.unit == Unit::bytes) return rounded_size(Bytes{number});
  const Value value = Value::quantity(groups.unit, number);
  return {words_of(value, blueprint_, Language::english), words_of(value, blueprint_, Language::spanish)};
}

UserText PathText::summary(const Groups& groups, const Shortfall& shortfall) const {
  std::int64_t sum = 0;
  for (const PathGroup& group : groups.all) sum += group.amount;
  const Operand& operand = *shortfall.operand;
  std::string what = operand.text;
  if (groups.counted == Groups::Counted::beyond)
    what = what.substr(what.find('(') + 1, what.size() - what.find('(') - 2);
  if (groups.counted == Groups::Counted::value &&
      (operand.type == ValueType::flag || shortfall.nodes.size() > 1)) {
    constexpr Text kOffenders{"{1} {1:operation violates|operations violate} {0}.",
                              "{1} {1:operación incumple|operaciones incumplen} {0}."};
    constexpr Text kOfNodes{"The sum of {0} at {2} is {1}.", "La suma de {0} en {2} es {1}."};
    return say(shortfall.nodes.empty() ? kOffenders : kOfNodes, what, amount(sum, groups),
               names(shortfall.nodes));
  }
  return say(kSummaries.at(static_cast<std::size_t>(groups.counted)), what, amount(sum, groups),
             shortfall.other != nullptr ? both(shortfall.other->text)
                                        : amount(shortfall.limit, {.unit = operand.unit}));
}

UserText PathText::clause(const PathGroup& group, const Groups& groups) const {
  constexpr Text kForExample{"in a typical case, {}", "en un caso típico, {}"};
  const UserText text = clause(group.example().cause, group, groups);
  const auto differs = [&](const Path& path) { return clause(path.cause, group, groups).en != text.en; };
  return std::ranges::any_of(group.samples, differs) ? say(kForExample, text) : text;
}

UserText PathText::clause(const Cause& cause, const PathGroup& group, const Groups& groups) const {
  using End = Cause::End;
  if (cause.row == kNoRow)
    return say(cause.end == End::running  ? kEndRunning
               : cause.end == End::source ? kEndOverhead
                                          : kEndUnrecorded);
  const Row& row = at(cause.row);
  const UserText nodes = names(group.nodes);
  UserText text;
  switch (cause.end) {
    case End::bottleneck: {
      const Resource* const declared = walker_.resource_of(cause.row);
      const bool is_one = declared == nullptr || declared->kind != Resource::Kind::slots;
      return with_step(say(is_one ? kEndBottleneck : kEndQueue, resource(cause.row, nodes)), cause.fault);
    }
    case End::circle: return say(kEndCircle, resource(cause.row, nodes));
    case End::condition: return say(kEndTime, place(Span{Span::Kind::condition, cause.row}));
    case End::lost:
      if (row.drop() == Drop::none) text = say(kEndTime, place(Span{Span::Kind::stalled, cause.row}));
      else text = say(row.kind == Row::Kind::dropped ? kEndLost : kEndStalled, nodes, fate(cause.row, 2, {}));
      break;
    case End::down:
      text = say(row.record == RecordKind::sigterm         ? kEndStopping
                 : row.record == RecordKind::stopped_above ? kEndNotServing
                                                           : kEndDown,
                 nodes, group.nodes.size());
      break;
    case End::transit:
      if (const RowId sent = walker_.sending_of(cause.row); sent != kNoRow)
        text = say(kEndTransit, name(std::min(at(sent).node, at(sent).other)),
                   name(std::max(at(sent).node, at(sent).other)));
      else text = say(kEndTime, place(Span{Span::Kind::transit, cause.row}));
      break;
    case End::work:
      text = row.item == kNoItem ? say(kEndService, nodes)
                                 : say(kEndTime, place(Span{Span::Kind::work, cause.row}));
      break;
    case End::window: return say(kEndTime, place(cause.stages.back().span));
    case End::timer: text = say(kEndTime, place(Span{Span::Kind::timer, cause.row})); break;
    case End::stale: {
      NodeSet lacking;
      for (const Path& path : group.samples)
        for (const Stage& stage : path.cause.stages)
          if (stage.role == Stage::Role::lacks && path.cause.row == cause.row) insert(lacking, stage.node);
      return with_step(say(kEndStale, filled(walker_.stored_of(cause.row)->says, cause.row, {}),
                           name(row.node), names(lacking)),
                       cause.fault);
    }
    case End::concurrent:
      return with_step(say(kEndConcurrent, filled(walker_.stored_of(cause.row)->says, cause.row, {}),
                           walker_.stored_of(cause.row)->conflict),
                       cause.fault);
    case End::source:
      if (!groups.is_about_origins) return say(kEndOrdinary);
      text = say(kEndTraffic, names_.subject(record_of(cause.row)), rounded_size(Bytes{row.bytes()}), nodes,
                 blueprint_.scenario.groups[blueprint_.group_of[row.other.index()].index()].name);
      break;
    case End::gap: return say(kEndGap, nodes);
    default: text = sentence(cause.row);
  }
  text = with_step(text, cause.fault);
  // The wait comes first on the path, or else it only explains how a decision came about.
  for (const Stage& stage : cause.stages) {
    if (stage.span.row == cause.row) break;
    if (stage.span.row == cause.resource)
      return say(kEndBlocked, resource(cause.resource, name(at(cause.resource).node)), text);
  }
  return text;
}

/// Names the layers whose work holds the resource in that time, unless it is the layer of the waiting job.
UserText PathText::users(RowId row, SimTime from, SimTime until) const {
  constexpr std::int64_t kSamples = 200;
  std::map<LayerId, int> by_layer;
  int all = 0, retries = 0;
  for (std::int64_t i = 0; i < kSamples; ++i) {
    const RowId take = walker_.holder_at(at(row).item, from + (until - from) / kSamples * i + Duration{1},
                                         static_cast<std::size_t>(i));
    if (take == kNoRow) continue;
    ++all;
    LayerId layer = kNoLayer;
    bool is_retry = false;
    for (RowId id = take, origin = walker_.origin_of(take); id != kNoRow && id >= origin;
         id = at(id).parent) {
      if (at(id).layer != kNoLayer) layer = at(id).layer;
      is_retry = is_retry || at(id).kind == Row::Kind::refuse ||
                 (at(id).kind == Row::Kind::fired && at(id).timer_use() == Row::kDeadline);
    }
    if (layer != kNoLayer) ++by_layer[layer];
    retries += is_retry ? 1 : 0;
  }
  const auto share = [&](int count) { return both_percent(std::round(100.0 * count / all) / 100); };
  UserText list;
  for (const auto& [layer, count] : by_layer) {
    const LayerWiring& wiring = blueprint_.wiring->layers[layer.index()];
    if (count * 10 >= all)
      list =
          joined(list, ", ",
                 with_remark(say(kWorkOf, wiring.name, blueprint_.scenario.groups[wiring.group.index()].name),
                             share(count)));
  }
  const bool is_own_work = 10 * by_layer[at(walker_.origin_of(row)).layer] > 9 * all;
  if (is_own_work && at(row).layer != kNoLayer) list = {};
  return joined(list.empty() ? list : say(kUsedBy, list), " ",
                retries * 10 > all ? say(kRetries, share(retries)) : UserText{});
}

UserText PathText::load(const Cause& cause) const {
  UserText holders;
  // Work at the resource's own node goes without saying.
  for (const Stage& stage : cause.stages)
    if (stage.role == Stage::Role::holders && stage.span.row != cause.resource)
      holders = stage.span.kind == Span::Kind::work && at(stage.span.row).node == at(cause.resource).node
                    ? UserText{}
                    : say(kHeldFor, place(stage.span));
  return joined(rates(cause), " ", holders);
}

UserText PathText::rates(const Cause& cause) const {
  const RowId id = cause.resource;
  struct Flow {
    double offered = 0, served = 0, jobs = 0;
    Duration held{0};
    /// The last arrival.
    RowId last = kNoRow;
  };
  const bool is_link = at(id).layer == kNoLayer && at(id).index == kLink;
  const SimTime end = std::min(simulation_.now(), walker_.graph().until);
  const auto flow_in = [&](SimTime from, SimTime until) {
    Flow flow;
    for (const RowId one : walker_.rows_of(at(id).item)) {
      const Row& row = at(one);
      // The burst with which a queue begins is no rate.
      if (row.time <= from || row.time >= until) continue;
      const double rate = (is_link ? row.bytes() : 1.0) / std::chrono::duration<double>(until - from).count();
      const bool has_waited =
          row.parent != kNoRow && at(row.parent).item == row.item && at(row.parent).kind == Row::Kind::wait;
      if (!has_waited) {
        flow.offered += rate;
        flow.last = one;
      }
      // Jobs that share one use of the resource take it for no time.
      if (row.kind != Row::Kind::take || row.until == row.time) continue;
      flow.served += rate;
      ++flow.jobs;
      flow.held += std::min(row.until, end) - row.time;
    }
    return flow;
  };
  auto [from, until] = walker_.backlog_of(id);
  until = std::min(until, end);
  // Over a whole backlog, as much is served as arrives. The growth of the queue shows the overload.
  if (until < end) until = std::clamp(at(id).time, from, until);
  if (const auto [begin, over] = story_.span_of(cause.fault, at(id).time);
      cause.fault != kNoFault && over > from && begin < until && walker_.backlog_of(id).second < end) {
    from = std::max(from, begin);
    until = std::min(walker_.backlog_of(id).second, over);
  }
  UserText who = users(
      id, from, std::max(until, at(id).kind == Row::Kind::refuse ? until : std::min(at(id).until, end)));
  const auto when = [&](SimTime time) { return time_text(time, blueprint_); };
  // Rates mean little for a queue that lasts for a few jobs.
  constexpr double kLeastJobs = 100;
  if (const Flow flow = flow_in(from, until); flow.jobs >= kLeastJobs) {
    // A queue further up, or a sender's window, may hold the demand back. Then the arrivals say nothing.
    const int shows_demand =
        flow.offered > 1.05 * flow.served && !has_queued_before(walker_, flow.last) ? 1 : 0;
    const auto rate = [&](double value) { return is_link ? bit_rate(value) : both_number(value, 3); };
    return joined(say(is_link ? kLinkLoad : kQueueLoad, when(from), when(until), rate(flow.offered),
                      rate(flow.served), shows_demand, name(at(id).node)),
                  " ", who);
  }
  const Flow whole = flow_in(walker_.graph().from, end);
  if (at(id).layer == kNoLayer || whole.jobs < kLeastJobs || !walker_.graph().is_whole() ||
      cause.fault != kNoFault)
    return who;
  return say(kMeanLoad, both(to_three_digits(whole.held / static_cast<std::int64_t>(whole.jobs))),
             both_number(whole.offered, 3));
}

Analysis::Gap PathText::gap(RowId id) const {
  constexpr std::array kCalls{"on_start",   "on_message", "on_timer",      "on_indication",
                              "on_request", "on_command", "on_configured", "on_broken",
                              "on_leave",   "on_stop",    "on_ended",      "on_process_ended"};
  const Row& handler = at(walker_.handler_of(id));
  LayerId layer = at(id).layer != kNoLayer ? at(id).layer : handler.layer;
  for (const RowId child : walker_.children(id))
    if (layer == kNoLayer) layer = at(child).layer;
  const std::string protocol = layer == kNoLayer ? "netsplit" : blueprint_.protocols[layer.index()]->name;
  std::string called = handler.kind == Row::Kind::call         ? kCalls.at(handler.index)
                       : handler.kind == Row::Kind::delivered  ? "on_message"
                       : handler.kind == Row::Kind::fired      ? "on_timer"
                       : handler.kind == Row::Kind::connection ? "on_ended"
                       : handler.record == RecordKind::command ? "on_command"
                                                               : "on_start";
  if (const std::string subject = names_.subject(record_of(walker_.handler_of(id))); !subject.empty())
    called += "(" + subject + ")";
  const bool is_wait = at(id).kind == Row::Kind::wait || at(id).kind == Row::Kind::refuse;
  return {"handler",
          is_wait ? say(kGapInWait, resource(id, name(at(id).node))) : say(kGapInHandler, protocol, called),
          protocol, called};
}

}  // namespace netsplit::causes
