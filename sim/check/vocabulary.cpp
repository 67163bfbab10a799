#include "sim/check/vocabulary.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/base/text.hpp"

namespace netsplit {
namespace {

constexpr Text kMetricSent{"messages sent", "mensajes enviados"};
constexpr Text kMetricDuplicated{"duplicates of messages", "duplicados de mensajes"};
constexpr Text kMetricDelivered{"messages delivered", "mensajes entregados"};
constexpr Text kMetricDropped{"messages that never arrived, for any cause",
                              "mensajes que no llegaron, por cualquier causa"};
constexpr Text kMetricCut{"messages dropped by splits and cuts",
                          "mensajes descartados por particiones y cortes"};
constexpr Text kMetricLost{"messages lost to a link's loss rate",
                           "mensajes perdidos por la tasa de pérdida de un enlace"};
constexpr Text kMetricQueueFull{"messages that found a link's buffer full",
                                "mensajes que encontraron lleno el búfer de un enlace"};
constexpr Text kMetricCorrupted{"messages that arrived damaged", "mensajes que llegaron dañados"};
constexpr Text kMetricTooBig{"messages too big for a link on their route",
                             "mensajes demasiado grandes para un enlace de su ruta"};
constexpr Text kMetricUnknownFormat{"messages refused because their target does not read their format",
                                    "mensajes rechazados porque el destino no lee su formato"};
constexpr Text kMetricMisread{"messages that their target misread", "mensajes que su destino interpretó mal"};
constexpr Text kMetricTranslated{"messages that the gateway translated", "mensajes que tradujo la pasarela"};
constexpr Text kMetricRejected{
    "messages that the target's protection rejected as forged, altered or replayed",
    "mensajes que la protección del destino rechazó por falsos, alterados o repetidos"};
constexpr Text kMetricForged{"forged, altered or replayed messages that their target accepted",
                             "mensajes falsos, alterados o repetidos que su destino aceptó"};
constexpr Text kMetricOverheard{"messages that an intruder overheard in clear",
                                "mensajes que un intruso escuchó en claro"};
constexpr Text kMetricDisagreement{
    "how long a set step left nodes with different values that began with the same value",
    "cuánto tiempo tuvieron valores distintos, por un paso set, nodos que empezaron con el mismo"};
constexpr Text kMetricBetweenZones{"bytes that went from one zone to another",
                                   "bytes que fueron de una zona a otra"};
constexpr Text kMetricCostTraffic{"what the bytes sent cost so far", "lo que han costado los bytes enviados"};
constexpr Text kMetricCostNodes{"what the nodes cost while they were up",
                                "lo que han costado los nodos en marcha"};
constexpr Text kMetricCostHourly{"the price of an hour of the nodes that are up",
                                 "el precio por hora de los nodos que están en marcha"};
constexpr Text kMetricCostLinks{"what the links cost so far", "lo que han costado los enlaces"};
constexpr Text kMetricCostTotal{"what traffic, nodes and links cost so far",
                                "lo que han costado el tráfico, los nodos y los enlaces"};
constexpr Text kMetricMoved{"messages sent to an address that no node has any more",
                            "mensajes enviados a una dirección que ya no tiene ningún nodo"};
constexpr Text kMetricInFlight{"messages now in transit", "mensajes en tránsito ahora"};
constexpr Text kMetricBytes{"bytes accepted by transmitters", "bytes aceptados por los transmisores"};
constexpr Text kMetricBusiest{"share of the run in which the busiest transmitter was busy",
                              "parte de la ejecución en que estuvo ocupado el transmisor más cargado"};
constexpr Text kMetricCpuBusiest{
    "share of the run in which the busiest node read and serialised messages",
    "parte de la ejecución que el nodo más cargado pasó leyendo y serializando mensajes"};
constexpr Text kMetricWindow{"current congestion window of the connection with the most unacknowledged data",
                             "ventana de congestión actual de la conexión con más datos sin confirmar"};
constexpr Text kMetricWait{"time in a link's queue", "tiempo en la cola de un enlace"};
constexpr Text kMetricSojourn{"time in a link's queue and transmission",
                              "tiempo en la cola y en la transmisión de un enlace"};
constexpr Text kMetricFound{"packets already in a link's transmitter when a packet arrives",
                            "paquetes que ya hay en el transmisor de un enlace cuando llega otro"};
constexpr Text kMetricBadRun{"length of a bad period of burst losses, in packets",
                             "duración de un periodo malo de pérdidas en ráfagas, en paquetes"};
constexpr Text kMetricHeadOfLine{
    "time that a message on a lane waits behind earlier ones before it starts to be sent",
    "tiempo que un mensaje de un carril espera tras los anteriores hasta que empieza a enviarse"};
constexpr Text kMetricCpuWait{"time that events waited for the processor, on nodes with cpu",
                              "tiempo que los eventos esperaron al procesador, en los nodos con cpu"};
constexpr Text kMetricSeconds{"how long it has been true", "cuánto tiempo ha sido cierta"};
constexpr Text kMetricAfter{"time from the first fault until it first became true",
                            "tiempo desde el primer fallo hasta que fue cierta por primera vez"};
constexpr Text kMetricLatencyOfAll{"duration of operations; in a percentile, a failed one ranks last",
                                   "duración de las operaciones; en un percentil, las fallidas van al final"};
constexpr Text kMetricOkResponse{"response time of successful requests",
                                 "tiempo de respuesta de las peticiones atendidas con éxito"};
constexpr Text kMetricInvoked{"operations begun", "operaciones iniciadas"};
constexpr Text kMetricOk{"operations that succeeded", "operaciones que terminaron con éxito"};
constexpr Text kMetricFailed{"operations that certainly failed, without timeouts",
                             "operaciones que fallaron con certeza, sin las que agotan su plazo"};
constexpr Text kMetricUnknown{"operations with an unknown outcome", "operaciones con resultado desconocido"};
constexpr Text kMetricNotOk{
    "operations that failed or have an unknown outcome, such as timeouts",
    "operaciones que fallaron o tienen un resultado desconocido, como las que agotan su plazo"};
constexpr Text kMetricLatency{"time from an operation's start to its ok",
                              "tiempo desde el inicio de una operación hasta su ok"};

struct CounterName {
  std::string_view name;
  /// Its heading in Spanish.
  std::string_view spanish;
  MessageCounter counter;
  Text help;
  Unit unit = Unit::none;
  Better better = Better::neutral;
};

constexpr CounterName kCounterNames[] = {
    {"messages.sent", "mensajes enviados", MessageCounter::sent, kMetricSent},
    {"messages.duplicated", "mensajes duplicados", MessageCounter::duplicated, kMetricDuplicated},
    {"messages.delivered", "mensajes entregados", MessageCounter::delivered, kMetricDelivered},
    {"messages.dropped", "mensajes descartados", MessageCounter::dropped, kMetricDropped},
    {"messages.cut", "mensajes cortados", MessageCounter::cut, kMetricCut},
    {"messages.lost", "mensajes perdidos", MessageCounter::lost, kMetricLost},
    {"messages.queue-full", "mensajes sin sitio en la cola", MessageCounter::queue_full, kMetricQueueFull},
    {"messages.corrupted", "mensajes corruptos", MessageCounter::corrupted, kMetricCorrupted},
    {"messages.too-big", "mensajes demasiado grandes", MessageCounter::too_big, kMetricTooBig},
    {"messages.unknown-format", "mensajes de formato desconocido", MessageCounter::unknown_format,
     kMetricUnknownFormat},
    {"messages.misread", "mensajes mal leídos", MessageCounter::misread, kMetricMisread},
    {"messages.translated", "mensajes traducidos", MessageCounter::translated, kMetricTranslated},
    {"messages.rejected", "mensajes rechazados", MessageCounter::rejected, kMetricRejected},
    {"messages.forged", "mensajes falsificados", MessageCounter::forged, kMetricForged},
    {"messages.overheard", "mensajes escuchados", MessageCounter::overheard, kMetricOverheard},
    {"configuration.disagreement", "desacuerdo de configuración", MessageCounter::disagreement,
     kMetricDisagreement, Unit::duration, Better::less},
    {"cost.bytes-between-zones", "bytes entre zonas", MessageCounter::bytes_between_zones,
     kMetricBetweenZones, Unit::bytes, Better::less},
    {"cost.traffic", "coste del tráfico", MessageCounter::cost_traffic, kMetricCostTraffic, Unit::money,
     Better::less},
    {"cost.nodes", "coste de los nodos", MessageCounter::cost_nodes, kMetricCostNodes, Unit::money,
     Better::less},
    {"cost.links", "coste de los enlaces", MessageCounter::cost_links, kMetricCostLinks, Unit::money,
     Better::less},
    {"cost.total", "coste total", MessageCounter::cost_total, kMetricCostTotal, Unit::money, Better::less},
    {"messages.moved", "mensajes a una dirección mudada", MessageCounter::moved, kMetricMoved},
    {"messages.in-flight", "mensajes en camino", MessageCounter::in_flight, kMetricInFlight},
    {"network.bytes", "bytes en la red", MessageCounter::bytes, kMetricBytes, Unit::bytes},
    {"network.busiest", "enlace más ocupado", MessageCounter::busiest, kMetricBusiest, Unit::proportion},
    {"cpu.busiest", "procesador más ocupado", MessageCounter::cpu_busiest, kMetricCpuBusiest,
     Unit::proportion},
    {"cost.hourly", "coste por hora", MessageCounter::cost_hourly, kMetricCostHourly, Unit::money,
     Better::less},
    {"suspicions.false", "sospechas falsas", MessageCounter::false_suspicions, kFalseSuspicionsHelp,
     Unit::none, Better::less},
    {"network.congestion-window", "ventana de congestión", MessageCounter::congestion_window, kMetricWindow,
     Unit::bytes},
};

struct MeasureOf {
  std::string_view owner;
  Measure measure;
};

/// By NetworkMeasure.
constexpr MeasureOf kNetworkMeasures[] = {
    {"network", {"wait", Unit::duration, kMetricWait, "espera en los enlaces"}},
    {"network", {"sojourn", Unit::duration, kMetricSojourn, "tiempo en los enlaces"}},
    {"network", {"found", Unit::none, kMetricFound, "paquetes por delante"}},
    {"network", {"bad-run", Unit::none, kMetricBadRun, "mala racha"}},
    {"network", {"head-of-line", Unit::duration, kMetricHeadOfLine, "espera en el carril"}},
    {"cpu", {"wait", Unit::duration, kMetricCpuWait, "espera del procesador"}},
};

template <class T>
std::size_t position_or_add(std::vector<T>& all, const T& what) {
  const auto found = std::find(all.begin(), all.end(), what);
  if (found != all.end()) return static_cast<std::size_t>(found - all.begin());
  all.push_back(what);
  return all.size() - 1;
}

}  // namespace

Vocabulary::Vocabulary(NodeNames names, std::uint64_t seed) : names_(std::move(names)), seed_(seed) {
  for (const CounterName& c : kCounterNames) {
    const auto kind = is_gauge(c.counter) ? MetricInfo::Kind::gauge : MetricInfo::Kind::counter;
    add_metric({std::string(c.name), kind, ValueType::number, c.unit, static_cast<std::size_t>(c.counter), 0,
                c.help, c.better, std::string(c.spanish)});
  }
  metrics_[metric("messages.lost")].part_of = "messages.dropped";
  for (const MeasureOf& known : kNetworkMeasures) add_measure(known.owner, known.measure);
}

void Vocabulary::add_group(std::string name, NodeRange nodes, std::vector<LayerEntry> bottom_first) {
  for (LayerEntry& layer : bottom_first) {
    add_to_instance(layer, name, nodes);
    const ProtocolInfo& protocol = *layer.protocol;
    if (namesakes_.size() <= layer.id.index()) namesakes_.resize(layer.id.index() + 1);
    namesakes_[layer.id.index()] =
        first_layers_.try_emplace({layer.name, layer.instance}, layer.id).first->second;
    for (std::size_t i = 0; i < protocol.marks.size(); ++i) {
      const MarkRef mark{layer.id, static_cast<std::uint8_t>(i)};
      marks_.push_back({protocol.marks[i].name, layer.name, mark, &protocol});
    }
    for (const Property& p : protocol.properties)
      add_property({std::string(p.name), std::string(p.claim), p.says, p.better, &protocol, nullptr,
                    std::string(p.spanish), p.harm, p.role, std::string(p.name), layer.instance});
    for (const PairPropertyInfo& p : protocol.pair_properties)
      add_property(
          {p.name, "", p.says, p.better, &protocol, &p, p.spanish, p.harm, p.role, p.name, layer.instance});
    if (!protocol.history.empty()) add_history(layer, nodes);
    if (!protocol.measures.empty()) add_measures(layer);
    if (!protocol.totals.empty()) add_totals(layer);
  }
  std::reverse(bottom_first.begin(), bottom_first.end());
  groups_.push_back({std::move(name), nodes, std::move(bottom_first)});
}

void Vocabulary::add_property(PropertyInfo property) {
  for (const PropertyInfo& known : properties_)
    if (known.instance == property.instance && known.declared_name == property.declared_name) return;
  std::size_t known = metric(property.name);
  if (known != metrics_.size() && metrics_[known].kind != MetricInfo::Kind::property) {
    property.name = property.home->name + "." + property.name;
    known = metric(property.name);
  }
  if (known == metrics_.size()) add_property_metrics(std::move(property));
  else cover_property(known, std::move(property));
}

/// Returns the position of the first of its three metrics.
std::size_t Vocabulary::add_property_metrics(PropertyInfo property) {
  const std::size_t position = properties_.size(), first_metric = metrics_.size();
  property.better = direction_of(property.better, property.harm);
  const auto spanish = [&](std::string_view suffix) {
    return property.spanish.empty() ? std::string() : property.spanish + std::string(suffix);
  };
  add_metric({property.name, MetricInfo::Kind::property, ValueType::flag, Unit::none, position, 0,
              property.says, property.better, property.spanish, property.harm});
  add_metric({property.name + ".seconds", MetricInfo::Kind::property_seconds, ValueType::number,
              Unit::duration, position, 0, kMetricSeconds, property.better, spanish(kSpanishSeconds),
              property.harm});
  add_metric({property.name + ".after", MetricInfo::Kind::property_after, ValueType::number, Unit::duration,
              position, 0, kMetricAfter, property.better == Better::more ? Better::less : Better::neutral,
              spanish(" tras")});
  for (std::size_t m = first_metric; m < metrics_.size(); ++m) {
    metrics_[m].role = property.role;
    metrics_[m].instance = property.instance;
  }
  properties_.push_back(std::move(property));
  return first_metric;
}

void Vocabulary::add_history(const LayerEntry& layer, NodeRange nodes) {
  const std::string& kind = layer.protocol->history;
  const auto known =
      std::find_if(histories_.begin(), histories_.end(), [&](const auto& h) { return h.kind == kind; });
  const auto history = static_cast<std::size_t>(known - histories_.begin());
  if (known == histories_.end()) add_kind(kind, layer.protocol->spanish_history);
  LayerHistory in_layer{history, {}};
  const std::vector<std::string>& spanish = layer.protocol->spanish_operations;
  for (const std::string& operation : layer.protocol->operations) {
    const std::size_t number = in_layer.operations.size();
    HistoryInfo& info = histories_[history];
    const std::size_t position = position_or_add(info.operations, operation);
    if (position == info.in_kind.size()) {
      const auto& known_to_kind = info.declared.operations;
      const auto named = std::find_if(known_to_kind.begin(), known_to_kind.end(),
                                      [&](const KnownOperation& o) { return o.name == operation; });
      info.in_kind.push_back(named == known_to_kind.end()
                                 ? Operation::kNotInKind
                                 : static_cast<std::uint8_t>(named - known_to_kind.begin()));
      add_operation_metrics(kind + "." + operation, number < spanish.size() ? spanish[number] : "", history,
                            position);
    }
    in_layer.operations.push_back(position);
  }
  std::vector<HistoryInfo::Part>& parts = histories_[history].parts;
  in_layer.part = static_cast<std::size_t>(
      std::ranges::find(parts, layer.history_system, &HistoryInfo::Part::system) - parts.begin());
  if (in_layer.part == parts.size()) {
    parts.push_back({layer.history_system});
    if (in_layer.part == 1) add_part_metrics(history, 0);
    if (in_layer.part >= 1) add_part_metrics(history, in_layer.part);
  }
  parts[in_layer.part].nodes = ranges_union(parts[in_layer.part].nodes, {nodes});
  layer_histories_[layer.id] = std::move(in_layer);
}

/// A new history, with what can be said of any, and what its kind finds out.
void Vocabulary::add_kind(const std::string& kind, const std::string& spanish) {
  const std::size_t history = histories_.size();
  histories_.push_back({kind, {}});
  for (const HistoryKind& declared : history_kinds())
    if (declared.name == kind) histories_.back().declared = declared;
  add_operation_metrics(kind, spanish, history, MetricInfo::kEveryOperation);
  const auto& metrics = histories_.back().declared.metrics;
  for (std::size_t m = 0; m < metrics.size(); ++m) {
    const auto found = metrics[m].check != nullptr     ? MetricInfo::Kind::finding
                       : metrics[m].measure != nullptr ? MetricInfo::Kind::spread
                                                       : MetricInfo::Kind::tally;
    add_metric({std::string(metrics[m].name), found, metrics[m].type, metrics[m].unit, history, m,
                metrics[m].says, direction_of(metrics[m].better, metrics[m].harm),
                std::string(metrics[m].spanish), metrics[m].harm, "", "", metrics[m].role,
                metrics[m].amount});
  }
}

void Vocabulary::add_measures(const LayerEntry& layer) {
  if (measure_slots_.size() <= layer.id.index()) measure_slots_.resize(layer.id.index() + 1);
  for (const Measure& measure : layer.protocol->measures) {
    measure_slots_[layer.id.index()].push_back(add_measure(layer.name, measure));
    if (measure.role != MetricRole::response_time || layer.protocol->appearance.role != NodeRole::client)
      continue;
    MetricInfo& of_all = metrics_[metric(fmt::format("{}.{}", layer.name, measure.name))];
    of_all.failures = MetricInfo::Failures::rank_last;
    MetricInfo of_answers = of_all;
    of_answers.name = fmt::format("{}.ok.{}", layer.name, measure.name);
    of_answers.help = kMetricOkResponse;
    if (!of_answers.spanish.empty()) of_answers.spanish += " (con éxito)";
    of_answers.failures = MetricInfo::Failures::left_out;
    add_metric(std::move(of_answers));
  }
}

/// The measure's slot: a new one, unless it is there under that name.
std::size_t Vocabulary::add_measure(std::string_view owner, const Measure& measure) {
  const std::string name = fmt::format("{}.{}", owner, measure.name);
  const std::size_t known = metric(name);
  if (known != metrics_.size() && metrics_[known].kind == MetricInfo::Kind::measure)
    return metrics_[known].of;
  add_metric({name, MetricInfo::Kind::measure, ValueType::number, measure.unit, measures_, 0, measure.says,
              Better::neutral, std::string(measure.spanish), Harm::by_name, "", "", measure.role});
  return measures_++;
}

/// One metric for all layers of an instance; under the protocol's name as well if another metric has the
/// name.
void Vocabulary::add_totals(const LayerEntry& layer) {
  const ProtocolInfo& protocol = *layer.protocol;
  const auto [first, is_new] = first_totals_.emplace(layer.instance, totals_);
  if (total_slots_.size() <= layer.id.index()) total_slots_.resize(layer.id.index() + 1);
  for (std::size_t i = 0; i < protocol.totals.size(); ++i) {
    total_slots_[layer.id.index()].push_back(first->second + i);
    if (!is_new) continue;
    const Total& total = protocol.totals[i];
    const auto [name, is_first] = total_names_.try_emplace({protocol.name, i}, total.name);
    if (is_first && metric(total.name) != metrics_.size()) name->second = protocol.name + "." + name->second;
    MetricInfo info{name->second,
                    MetricInfo::Kind::total,
                    ValueType::number,
                    total.unit,
                    totals_++,
                    0,
                    total.says,
                    direction_of(total.better, total.harm),
                    std::string(total.spanish),
                    total.harm,
                    std::string(total.mark),
                    "",
                    total.role,
                    total.amount,
                    "",
                    layer.instance};
    info.is_maximum =
        protocol.tag != nullptr && protocol.first_holding_total <= i &&
        (i - protocol.first_holding_total) % kHoldingTotals == std::to_underlying(HoldingTotal::most);
    if (is_first) add_metric(std::move(info));
    else cover_total(metric(name->second), std::move(info));
  }
}

void Vocabulary::add_operation_metrics(const std::string& prefix, const std::string& spanish,
                                       std::size_t history, std::size_t operation) {
  using Kind = MetricInfo::Kind;
  std::string words = spanish.empty() ? prefix : spanish;
  std::replace(words.begin(), words.end(), '.', ' ');
  const auto add = [&](std::string_view name, Kind kind, Unit unit, Text help, std::string_view in_spanish) {
    add_metric({fmt::format("{}.{}", prefix, name), kind, ValueType::number, unit, history, operation, help,
                Better::neutral, fmt::format("{}{}", words, in_spanish)});
  };
  add("invoked", Kind::invoked, Unit::none, kMetricInvoked, "");
  add("ok", Kind::ok, Unit::none, kMetricOk, " con éxito");
  add("failed", Kind::failed, Unit::none, kMetricFailed, " con fallo");
  add("unknown", Kind::unknown, Unit::none, kMetricUnknown, " de final incierto");
  add("not-ok", Kind::not_ok, Unit::none, kMetricNotOk, " sin éxito");
  metrics_[metric(prefix + ".failed")].part_of = prefix + ".not-ok";
  add("latency", Kind::latency, Unit::duration, kMetricLatencyOfAll, ": latencia");
  metrics_[metric(prefix + ".latency")].failures = MetricInfo::Failures::rank_last;
  add("ok.latency", Kind::latency, Unit::duration, kMetricLatency, " con éxito: latencia");
  metrics_[metric(prefix + ".ok.latency")].failures = MetricInfo::Failures::left_out;
}

void Vocabulary::add_metric(MetricInfo metric) {
  if (metric_by_name_.emplace(metric.name, metrics_.size()).second) metrics_.push_back(std::move(metric));
}

bool Vocabulary::is_measured_at(const MetricInfo& metric, const NodeSet& nodes) const {
  const bool is_latency = metric.kind == MetricInfo::Kind::latency;
  if (!is_latency && metric.of <= static_cast<std::size_t>(NetworkMeasure::cpu_wait)) return !nodes.empty();
  const auto measures_it = [&](const LayerEntry& layer) {
    if (is_latency) return history_of(layer.id) != nullptr && history_of(layer.id)->history == metric.of;
    return !layer.protocol->measures.empty() &&
           std::ranges::count(measure_slots_[layer.id.index()], metric.of) != 0;
  };
  return std::ranges::any_of(nodes, [&](NodeId node) {
    return group_of(node) != nullptr && std::ranges::any_of(group_of(node)->layers, measures_it);
  });
}

std::size_t Vocabulary::metric(std::string_view name) const {
  const auto found = metric_by_name_.find(name);
  return found == metric_by_name_.end() ? metrics_.size() : found->second;
}

const GroupEntry* Vocabulary::group_of(NodeId node) const {
  const auto after = std::upper_bound(groups_.begin(), groups_.end(), node,
                                      [](NodeId n, const GroupEntry& g) { return n < g.nodes.first; });
  if (after == groups_.begin()) return nullptr;
  const GroupEntry& group = *std::prev(after);
  return node.value < group.nodes.end() ? &group : nullptr;
}

const ObservationInfo* Vocabulary::observation(FieldRef field) const {
  for (const GroupEntry& group : groups_)
    for (const LayerEntry& layer : group.layers)
      if (layer.id == field.layer) return &layer.protocol->observations[field.index];
  return nullptr;
}

const Vocabulary::LayerHistory* Vocabulary::history_of(LayerId layer) const {
  const auto found = layer_histories_.find(layer);
  return found == layer_histories_.end() ? nullptr : &found->second;
}

std::string show(const Value& value, std::span<const std::string> node_names) {
  switch (value.type) {
    case ValueType::flag: return value.is_true() ? "true" : "false";
    case ValueType::word: return value.word;
    case ValueType::number:
      return value.unit == Unit::none ? fmt::format("{}", value.number)
                                      : to_text(Quantity{value.unit, value.number});
    case ValueType::nodes: break;
  }
  std::string text = "{";
  for (const NodeId node : value.nodes) {
    if (text.size() > 1) text += ", ";
    text += node.index() < node_names.size() ? node_names[node.index()] : fmt::format("#{}", node.value);
  }
  return text + "}";
}

}  // namespace netsplit
