// The names of a vocabulary in which several systems have the same metric.

#include <fmt/format.h>

#include <algorithm>

#include "sim/check/vocabulary.hpp"

namespace netsplit {
namespace {

/// A property has a flag, its time, and the time until it first holds.
constexpr std::size_t kPropertyMetrics = 3;

std::string in_system(std::string_view name, std::string_view system) {
  return fmt::format("{}-in-{}", name, system);
}

/// `stem` and `spanish_stem` are the beginnings of the metric's names. The system goes behind them.
void name_for_system(MetricInfo& metric, const std::string& stem, const std::string& spanish_stem,
                     const std::string& system) {
  // The rule for undeclared harm reads the end of a name.
  if (metric.harm == Harm::by_name && stem.ends_with("-twice")) metric.harm = Harm::violation;
  metric.name = in_system(stem, system) + metric.name.substr(stem.size());
  if (!spanish_stem.empty()) metric.spanish.insert(spanish_stem.size(), " en " + system);
  metric.system = system;
}

}  // namespace

void Vocabulary::add_to_instance(LayerEntry& layer, const std::string& group, NodeRange nodes) {
  if (layer.instance == kNoLayer) {
    const auto known = std::ranges::find_if(
        instances_, [&](const auto& one) { return one.second.protocol == layer.protocol.get(); });
    layer.instance = known == instances_.end() ? layer.id : known->first;
  }
  ProtocolInstance& instance =
      instances_
          .try_emplace(layer.instance, ProtocolInstance{layer.protocol.get(), layer.instance,
                                                        layer.system.empty() ? group : layer.system})
          .first->second;
  instance.nodes = ranges_union(instance.nodes, {nodes});
  if (layer_instances_.size() <= layer.id.index()) layer_instances_.resize(layer.id.index() + 1);
  layer_instances_[layer.id.index()] = layer.instance;
}

std::string Vocabulary::system_name(const std::string& name, LayerId instance) const {
  const ProtocolInstance& of = instances_.at(instance);
  for (const std::string& system : {of.name, of.protocol->name})
    if (metric(in_system(name, system)) == metrics_.size()) return system;
  return fmt::format("{}-{}", of.name, instance.value);
}

void Vocabulary::rename_for_system(std::size_t first, std::size_t count, const std::string& system) {
  const std::string stem = metrics_[first].name, spanish = metrics_[first].spanish;
  for (std::size_t m = first; m < first + count; ++m) {
    metric_by_name_.erase(metrics_[m].name);
    name_for_system(metrics_[m], stem, spanish, system);
    metric_by_name_.emplace(metrics_[m].name, m);
  }
}

/// `known` is the first metric of an earlier property with the name of `next`.
void Vocabulary::cover_property(std::size_t known, PropertyInfo next) {
  const std::string name = next.name;
  const auto separate = [&](std::size_t first) {
    PropertyInfo& property = properties_[metrics_[first].of];
    // A condition may also write PROTOCOL.NAME.
    for (std::size_t m = first; m < first + kPropertyMetrics; ++m)
      metric_by_name_.emplace(property.home->name + "." + metrics_[m].name, m);
    rename_for_system(first, kPropertyMetrics, system_name(name, property.instance));
    property.name = metrics_[first].name;
    property.spanish = metrics_[first].spanish;
  };
  PropertyInfo all = properties_[metrics_[known].of];
  const bool is_second = all.instance != kNoLayer;
  // The new metrics begin with the plain names.
  if (is_second) separate(known);
  else
    for (std::size_t m = known; m < known + kPropertyMetrics; ++m) metric_by_name_.erase(metrics_[m].name);
  const std::size_t added = add_property_metrics(std::move(next));
  separate(added);

  const std::string claim = fmt::format("{} {} {}", is_second ? metrics_[known].name : all.claim,
                                        all.better == Better::more ? "and" : "or", metrics_[added].name);
  all.pairs = nullptr;
  all.instance = kNoLayer;
  const std::size_t covering = is_second ? add_property_metrics(std::move(all)) : known;
  properties_[metrics_[covering].of].claim = claim;
  for (std::size_t i = 0; i < kPropertyMetrics; ++i) {
    metric_by_name_.emplace(metrics_[covering + i].name, covering + i);
    if (is_second) metrics_[covering + i].covered.push_back(known + i);
    metrics_[covering + i].covered.push_back(added + i);
  }
}

/// `known` is the metric of the same total in earlier instances.
void Vocabulary::cover_total(std::size_t known, MetricInfo next) {
  const std::string name = next.name, spanish = next.spanish;
  if (metrics_[known].covered.empty()) {
    MetricInfo all = metrics_[known];
    rename_for_system(known, 1, system_name(name, all.instance));
    all.instance = kNoLayer;
    all.covered = {known};
    known = metrics_.size();
    add_metric(std::move(all));
  }
  name_for_system(next, name, spanish, system_name(name, next.instance));
  metrics_[known].covered.push_back(metrics_.size());
  add_metric(std::move(next));
}

std::optional<NodeRanges> Vocabulary::nodes_behind(std::size_t metric) const {
  const MetricInfo& info = metrics_[metric];
  if (info.kind == MetricInfo::Kind::counter || info.kind == MetricInfo::Kind::gauge) return {};
  if (info.instance != kNoLayer) return instances_.at(info.instance).nodes;
  if (info.part) return histories_[info.of].parts[*info.part].nodes;
  NodeRanges nodes;
  if (!info.covered.empty()) {
    for (const std::size_t covered : info.covered)
      nodes = ranges_union(nodes, nodes_behind(covered).value_or(NodeRanges{}));
  } else if (info.kind == MetricInfo::Kind::measure) {
    for (const GroupEntry& group : groups_)
      if (is_measured_at(info, {group.nodes.first})) nodes = ranges_union(nodes, {group.nodes});
  } else {
    for (const HistoryInfo::Part& part : histories_[info.of].parts) nodes = ranges_union(nodes, part.nodes);
  }
  return nodes;
}

void Vocabulary::add_part_metrics(std::size_t history, std::size_t part) {
  for (const HistoryMetric& declared : histories_[history].declared.metrics) {
    const std::size_t all = metric(declared.name);
    if (metrics_[all].kind != MetricInfo::Kind::tally && metrics_[all].kind != MetricInfo::Kind::finding)
      continue;
    MetricInfo own = metrics_[all];
    own.covered.clear();
    own.part = part;
    name_for_system(own, metrics_[all].name, metrics_[all].spanish, histories_[history].parts[part].system);
    metrics_[all].covered.push_back(metrics_.size());
    add_metric(std::move(own));
  }
}

}  // namespace netsplit
