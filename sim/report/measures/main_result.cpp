#include "sim/report/measures/main_result.hpp"

#include <algorithm>
#include <tuple>

#include "sim/base/say.hpp"
#include "sim/report/measures/event_measures.hpp"

namespace netsplit::batch {
namespace {

template <class Named>
std::uint8_t position_named(const std::vector<Named>& all, std::string_view name) {
  return static_cast<std::uint8_t>(std::ranges::find(all, name, &Named::name) - all.begin());
}

bool is_main_source(const MeasureSource& source, const LayerEntry& layer, const Vocabulary& vocabulary) {
  if (source.kind != MeasureSource::Kind::metric && source.kind != MeasureSource::Kind::statistic)
    return false;
  const ProtocolInfo& protocol = *layer.protocol;
  const MainResult& result = *protocol.main_result;
  const MetricInfo& metric = vocabulary.metrics()[source.of];
  if (result.kind == MainResult::Kind::total)
    return metric.kind == MetricInfo::Kind::total && metric.covered.empty() &&
           metric.of == vocabulary.total_of(layer.id, position_named(protocol.totals, result.of));
  if (result.kind == MainResult::Kind::p99)
    return metric.kind == MetricInfo::Kind::measure && source.statistic == Statistic::p99 &&
           metric.failures != MetricInfo::Failures::left_out &&
           metric.of == vocabulary.measure_of(layer.id, position_named(protocol.measures, result.of));
  if (metric.kind != MetricInfo::Kind::property_seconds) return false;
  const PropertyInfo& property = vocabulary.properties()[metric.of];
  return property.instance == layer.instance && property.declared_name == result.of;
}

MeasureSource spread_source(const LayerEntry& first, const Vocabulary& vocabulary) {
  constexpr Text kHelp{
      "time from the first to the last mark {}, if all running nodes agree at the end",
      "tiempo entre la primera y la última marca {}, si al final coinciden todos los nodos en marcha"};
  const ProtocolInfo& protocol = *first.protocol;
  const MainResult& result = *protocol.main_result;
  MeasureSource source;
  source.kind = MeasureSource::Kind::spread;
  source.entry = {first.name + ".spread-time",
                  ValueType::number,
                  Unit::duration,
                  false,
                  Better::neutral,
                  say(kHelp, result.of),
                  "tiempo de difusión",
                  Harm::none,
                  {.kind = MeasureKind::time_until, .main = result.better}};
  for (const GroupEntry& group : vocabulary.groups())
    for (const LayerEntry& layer : group.layers) {
      if (layer.name != first.name || layer.instance != first.instance) continue;
      source.marks.push_back({layer.id, position_named(protocol.marks, result.of)});
      source.fields.emplace_back(group.nodes,
                                 FieldRef{layer.id, position_named(protocol.observations, result.field)});
    }
  return source;
}

}  // namespace

void mark_main_result(const Vocabulary& vocabulary, std::vector<MeasureSource>& sources) {
  const LayerEntry* const layer = main_layer(vocabulary);
  if (layer == nullptr) return;
  const MainResult& result = *layer->protocol->main_result;
  if (result.kind == MainResult::Kind::spread) return sources.push_back(spread_source(*layer, vocabulary));
  for (MeasureSource& source : sources)
    if (is_main_source(source, *layer, vocabulary)) source.entry.meaning.main = result.better;
}

std::optional<std::int64_t> measure_spread(const MeasureSource& source, const Simulation& simulation) {
  const MarkTally marks = tally_of(source.marks, simulation);
  if (marks.count == 0) return 0;
  std::optional<std::int64_t> common;
  for (const auto& [nodes, field] : source.fields)
    for (NodeId node = nodes.first; node.value < nodes.end(); ++node.value) {
      if (!simulation.is_up(node)) continue;
      const std::int64_t own = simulation.number(node, field);
      if (common.value_or(own) != own) return {};
      common = own;
    }
  if (common.value_or(0) == 0) return {};
  return (marks.last - marks.first).count();
}

}  // namespace netsplit::batch
