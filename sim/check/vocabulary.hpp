#pragma once
// The things that claims may speak of in one run: its nodes and their fields, its faults, marks, properties
// and metrics. Filled before the run, from names and declarations alone.

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/better.hpp"
#include "sim/base/node_names.hpp"
#include "sim/base/text.hpp"
#include "sim/base/value.hpp"
#include "sim/check/claim.hpp"
#include "sim/check/history_kind.hpp"
#include "sim/node/registry.hpp"

namespace netsplit {

/// Something measured over a whole run, by name.
struct MetricInfo {
  enum class Kind : std::uint8_t {
    counter,           ///< `of`: MessageCounter, since measure-from
    gauge,             ///< `of`: MessageCounter, as it is now
    property,          ///< `of`: property; a flag
    property_seconds,  ///< `of`: property; how long it has held
    property_after,    ///< `of`: property; from the first fault until it held; not known before
    invoked,           ///< `of`: history, `operation`
    ok,
    failed,
    unknown,
    not_ok,   ///< failed and unknown
    latency,  ///< of operations; a distribution
    measure,  ///< `of`: a measure of protocols; a distribution
    total,    ///< `of`: a total of protocols, since measure-from
    tally,    ///< `of`: history, `operation`: position in HistoryKind::metrics, of one that counts
    finding,  ///< the same, of one that is found out at the end
    spread,   ///< the same, of one that is measured at the end; a distribution
  };
  std::string name;
  Kind kind = Kind::counter;
  ValueType type = ValueType::number;
  Unit unit = Unit::none;
  std::size_t of = 0;
  /// Position in HistoryInfo::operations, or kEveryOperation.
  std::size_t operation = 0;
  Text help;
  Better better = Better::neutral;
  /// Its heading in Spanish; empty: its name.
  std::string spanish{};
  Harm harm = Harm::by_name;
  /// The mark that explains a total. May be empty.
  std::string mark{};
  /// The inclusive metric that a reader may take this one for. May be empty.
  std::string part_of{};
  MetricRole role = MetricRole::none;
  /// As in Total::amount. May be empty.
  Text amount{};
  /// If several systems have this metric, each gets its own, named "NAME-in-SYSTEM". Otherwise empty.
  std::string system{};
  /// Of a property or a total: as in LayerEntry.
  LayerId instance = kNoLayer;
  /// Of a tally or a finding of one system: a position in HistoryInfo::parts.
  std::optional<std::size_t> part{};
  /// The plain name then covers all of these metrics. Reports leave it out.
  std::vector<std::size_t> covered{};
  /// A total that covers others is their maximum, not their sum.
  bool is_maximum = false;
  /// Of a latency that clients see. The metric with "ok" in its name has the same values, without the
  /// failures.
  enum class Failures : std::uint8_t { unknown, rank_last, left_out } failures = Failures::unknown;

  static constexpr std::size_t kEveryOperation = ~std::size_t{0};
  /// Has statistics (p99 …), no single value.
  bool is_distribution() const {
    return kind == Kind::latency || kind == Kind::measure || kind == Kind::spread;
  }
  /// Known when the run is over, not before.
  bool at_end_only() const { return kind == Kind::finding || kind == Kind::spread; }
};

/// All operations of one kind of history ("register"), whichever layers they come from.
struct HistoryInfo {
  std::string kind;
  std::vector<std::string> operations;
  /// What its kind declares; nothing for a kind that has no file.
  HistoryKind declared{};
  /// By position in `operations`: as in Operation::in_kind.
  std::vector<std::uint8_t> in_kind{};
  /// The operations of one system. Checkers judge each part alone.
  struct Part {
    /// As in LayerEntry::history_system.
    std::string system;
    NodeRanges nodes{};
  };
  std::vector<Part> parts{};
};

/// What follows a property's Spanish name where it stands for how long it held.
inline constexpr std::string_view kSpanishSeconds = ", segundos";

struct PropertyInfo {
  std::string name;
  std::string claim;
  Text says;
  Better better = Better::neutral;
  /// The protocol that declares it: its own fields and marks come first in the claim.
  const ProtocolInfo* home = nullptr;
  /// A property of pairs instead of a claim.
  const PairPropertyInfo* pairs = nullptr;
  std::string spanish{};
  Harm harm = Harm::by_name;
  MetricRole role = MetricRole::none;
  /// The name in the protocol.
  std::string declared_name{};
  /// As in LayerEntry. kNoLayer: it covers the properties of several systems.
  LayerId instance = kNoLayer;
};

inline constexpr Text kFalseSuspicionsHelp{
    "how often a failure detector suspected a node that was up and not cut off from it",
    "cuántas veces un detector de fallos sospechó de un nodo en marcha del que no lo separaba ningún corte"};

struct LayerEntry {
  LayerId id;
  /// The name in the scenario: `as`, or the protocol's own.
  std::string name;
  std::shared_ptr<const ProtocolInfo> protocol;
  /// The first layer of the same protocol in the same system. Default: the protocol's first layer.
  LayerId instance = kNoLayer;
  /// Group::system. May be empty.
  std::string system{};
  /// Names the system whose history the layer's operations belong to.
  std::string history_system{};
};

/// All layers of one protocol in one system.
struct ProtocolInstance {
  const ProtocolInfo* protocol = nullptr;
  LayerId first;
  /// Its system, or else its first group.
  std::string name;
  NodeRanges nodes{};
};

struct GroupEntry {
  std::string name;
  NodeRange nodes;
  /// Top first: the order in which fields are looked up.
  std::vector<LayerEntry> layers;
};

struct MarkEntry {
  std::string name;
  std::string layer_name;
  MarkRef mark;
  const ProtocolInfo* protocol = nullptr;
};

class Vocabulary {
 public:
  /// `seed` resolves node sets that are drawn.
  explicit Vocabulary(NodeNames names = {}, std::uint64_t seed = 1);

  /// Groups in ascending order of nodes, stacks bottom first. Adds what the protocols declare: fields, marks,
  /// properties, and metrics for their histories.
  void add_group(std::string name, NodeRange nodes, std::vector<LayerEntry> bottom_first);
  /// Steps of the timeline, in the order of their FaultId.
  void add_fault(std::string name) { faults_.push_back(std::move(name)); }

  const NodeNames& names() const { return names_; }
  std::uint64_t seed() const { return seed_; }
  const std::vector<GroupEntry>& groups() const { return groups_; }
  /// Null for a node of no group.
  const GroupEntry* group_of(NodeId node) const;
  const std::vector<std::string>& faults() const { return faults_; }
  const std::vector<MarkEntry>& marks() const { return marks_; }
  const std::vector<PropertyInfo>& properties() const { return properties_; }
  const std::vector<MetricInfo>& metrics() const { return metrics_; }
  const std::vector<HistoryInfo>& histories() const { return histories_; }
  /// What its kind of history declares of a tally, finding or spread.
  const HistoryMetric& declared(const MetricInfo& metric) const {
    return histories_[metric.of].declared.metrics[metric.operation];
  }
  /// Position of the metric of that name, or metrics().size().
  std::size_t metric(std::string_view name) const;

  /// To which history a layer's operations belong, and what they are there.
  struct LayerHistory {
    std::size_t history = 0;
    /// By position in ProtocolInfo::operations.
    std::vector<std::size_t> operations;
    /// A position in HistoryInfo::parts.
    std::size_t part = 0;
  };
  /// How many measures there are: first those of the network, then those of layers. Layers of one name share.
  std::size_t measures() const { return measures_; }
  /// Which of them is number `measure` of the layer. Requires that the layer's protocol declares it.
  std::size_t measure_of(LayerId layer, std::uint8_t measure) const {
    return measure_slots_[layer.index()][measure];
  }
  /// Whether one of the nodes can add a value to that measure or latency.
  bool is_measured_at(const MetricInfo& metric, const NodeSet& nodes) const;
  /// How many totals there are. Layers of one instance share theirs.
  std::size_t totals() const { return totals_; }
  /// Which of them is number `total` of the layer. Requires that the layer's protocol declares it.
  std::size_t total_of(LayerId layer, std::uint8_t total) const { return total_slots_[layer.index()][total]; }
  /// The declaration of a field; null for a built-in one.
  const ObservationInfo* observation(FieldRef field) const;
  /// Null for a layer without a history.
  const LayerHistory* history_of(LayerId layer) const;
  /// The nodes whose state or operations the metric measures. Nothing for a metric of the whole run.
  std::optional<NodeRanges> nodes_behind(std::size_t metric) const;
  /// Requires a layer that was added.
  const ProtocolInstance& instance_of(LayerId layer) const {
    return instances_.at(layer_instances_[layer.index()]);
  }
  /// The first layer of the same name and instance.
  LayerId first_namesake(LayerId layer) const { return namesakes_[layer.index()]; }

 private:
  void add_to_instance(LayerEntry& layer, const std::string& group, NodeRange nodes);
  void add_property(PropertyInfo property);
  std::size_t add_property_metrics(PropertyInfo property);
  void cover_property(std::size_t known, PropertyInfo next);
  void add_history(const LayerEntry& layer, NodeRange nodes);
  void add_part_metrics(std::size_t history, std::size_t part);
  void cover_total(std::size_t known, MetricInfo next);
  /// The name of the instance, made unique for the metric `name`.
  std::string system_name(const std::string& name, LayerId instance) const;
  /// Gives `count` metrics from `first` on the names of one system, and frees their plain names.
  void rename_for_system(std::size_t first, std::size_t count, const std::string& system);
  void add_kind(const std::string& kind, const std::string& spanish);
  void add_measures(const LayerEntry& layer);
  std::size_t add_measure(std::string_view owner, const Measure& measure);
  void add_totals(const LayerEntry& layer);
  /// `spanish`: what people read as the prefix; empty: the prefix.
  void add_operation_metrics(const std::string& prefix, const std::string& spanish, std::size_t history,
                             std::size_t operation);
  void add_metric(MetricInfo metric);

  NodeNames names_;
  std::uint64_t seed_ = 1;
  std::vector<GroupEntry> groups_;
  std::vector<std::string> faults_;
  std::vector<MarkEntry> marks_;
  std::vector<PropertyInfo> properties_;
  std::vector<MetricInfo> metrics_;
  std::map<std::string, std::size_t, std::less<>> metric_by_name_;
  std::vector<HistoryInfo> histories_;
  std::map<LayerId, LayerHistory> layer_histories_;
  std::size_t measures_ = 0;
  /// By layer and position.
  std::vector<std::vector<std::size_t>> measure_slots_;
  std::size_t totals_ = 0;
  /// By layer and position.
  std::vector<std::vector<std::size_t>> total_slots_;
  /// The slot of the first total, by instance.
  std::map<LayerId, std::size_t> first_totals_;
  /// The name of a total's metric, by protocol and position.
  std::map<std::pair<std::string, std::size_t>, std::string> total_names_;
  std::map<std::pair<std::string, LayerId>, LayerId> first_layers_;
  std::map<LayerId, ProtocolInstance> instances_;
  /// By layer.
  std::vector<LayerId> layer_instances_;
  /// By layer.
  std::vector<LayerId> namesakes_;
};

/// A value in words: "7", "3.41s", "{a, b}", "primary", "true". Names by NodeId.
std::string show(const Value& value, std::span<const std::string> node_names);

/// The layer whose MainResult counts. A response time comes first, then the highest layer of all stacks, then
/// the first protocol in the alphabet. Null if no layer declares one.
const LayerEntry* main_layer(const Vocabulary& vocabulary);

}  // namespace netsplit
