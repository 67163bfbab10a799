#pragma once
// Measures that a batch writes down of each run: the metrics of its vocabulary, statistics of those that are
// distributions, and how many nodes of each group are up in the end.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/better.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/text.hpp"
#include "sim/base/value.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::batch {

/// The register's count of lost writes. To recognise it, ask for its role.
inline constexpr std::string_view kLostWrites = "writes.acknowledged-lost";

inline constexpr std::string_view kFalseSuspicions = "suspicions.false";

enum class MeasureKind : std::uint8_t {
  amount,
  state,       ///< whether a property holds at the end
  state_time,  ///< how long it held
  time_until,  ///< has no value if the moment never came
  invoked,
  ok,
  failed,
  unknown,
  not_ok,
  latency,    ///< a statistic of the durations of operations
  statistic,  ///< any other statistic
  up_in_group,
  up_with_role,
};

/// What the declarations say about a measure. Results files store it.
struct MeasureMeaning {
  MeasureKind kind = MeasureKind::amount;
  /// The name of its property, history, group or role of nodes. Of an amount: as MetricInfo::system.
  std::string subject{};
  /// Empty unless it covers only one operation of its history.
  std::string operation{};
  MetricRole role = MetricRole::none;
  /// For a main result: its direction, in case the measure has none.
  std::optional<Better> main{};
  std::optional<Statistic> statistic{};

  bool is(MeasureKind wanted) const { return kind == wanted && operation.empty(); }
  bool counts_nodes() const { return kind == MeasureKind::up_in_group || kind == MeasureKind::up_with_role; }
  bool counts_lost_writes() const {
    return role == MetricRole::lost_writes || role == MetricRole::missing_writes;
  }
  /// Whether a run has no value if too many requests failed. That is the worst result.
  bool may_lack_answer() const {
    return (kind == MeasureKind::latency || role == MetricRole::response_time) &&
           statistic != Statistic::mean;
  }
  bool is_outage() const { return role == MetricRole::outage || role == MetricRole::write_outage; }
};

struct MeasureEntry {
  /// As a claim names it: "writes.acknowledged-lost", "p99(register.latency)"; or "up(GROUP)",
  /// "up(role NAME)".
  std::string name;
  ValueType type = ValueType::number;
  Unit unit = Unit::none;
  /// Where a row says nothing of it, it was 0; else it was not known: a statistic of no values.
  bool is_zero_if_absent = true;
  Better better = Better::neutral;
  UserText help;
  /// Its heading in Spanish; empty: its name.
  std::string spanish{};
  /// As declared. harm_of() also applies the rules for names.
  Harm harm = Harm::by_name;
  MeasureMeaning meaning{};
};

/// Null if none of the measures has that role.
const MeasureEntry* with_role(std::span<const MeasureEntry> measures, MetricRole role);
/// The measure of another kind that has the same subject and operation. May be null.
const MeasureEntry* sibling_of(std::span<const MeasureEntry> measures, const MeasureMeaning& meaning,
                               MeasureKind kind);

/// How many make one of it, of those in which a row has its value: the mean of counts has a fraction.
std::int64_t parts_of(const MeasureEntry& entry);

/// Names a measure in words: "writes acknowledged lost"; "p99(register.latency)": "register latency p99".
UserText heading_of(const MeasureEntry& entry);

/// "p99(load.ok.response)" of "p99(load.response)": the same statistic without the failed requests.
std::string name_of_answers(const std::string& name);

/// "undecided" of "undecided.seconds"; nothing of a name that does not end in ".seconds".
std::optional<std::string> stem_of_seconds(std::string_view name);
/// The same, and any other name as it is.
std::string without_seconds(const std::string& name);

/// What people read as the name of a state that is measured, also by its seconds: "two-clusters", "dos
/// clústeres".
UserText state_name(const MeasureEntry& entry);

/// Names a state or a total in a sentence: "two clusters", "money lost".
UserText plain_name(const MeasureEntry& entry);

/// Returns the declared harm of a measure, or the harm that its name implies. Never returns Harm::by_name.
Harm harm_of(const MeasureEntry& entry);

/// Whether the measure is the duration of a state that must never occur: "two-clusters.seconds".
bool is_doubling(const MeasureEntry& entry);

/// Where a measure comes from in one configuration.
struct MeasureSource {
  enum class Kind : std::uint8_t {
    metric,
    statistic,
    up,
    false_suspicions,
    marks,
    first_mark,
    last_mark,
    began,
    ended,
    spread,
    unanswered
  };
  Kind kind = Kind::metric;
  /// Position of the metric in the vocabulary, or of the step in the timeline.
  std::size_t of = 0;
  /// With `up`: positions in the scenario.
  std::vector<std::size_t> groups;
  Statistic statistic = Statistic::mean;
  MeasureEntry entry;
  std::vector<MarkRef> marks{};
  /// With `spread`: MainResult::field at the nodes of each group.
  std::vector<std::pair<NodeRange, FieldRef>> fields{};
};

/// Counts the suspicions of living nodes. A batch stores it if its failure detectors differ, or on request.
MeasureSource false_suspicions_source();

/// In the order of the vocabulary. What takes time to find out (linearizability, stale reads, percentiles of
/// the network's own measures) is there if an expectation reads it, or `wanted` names it.
std::vector<MeasureSource> measure_sources(const Blueprint& blueprint, std::span<const std::string> wanted);

/// The value in the parts of its entry; a flag is 0 or 1. Nothing while it is not known. Requires a run that
/// is over.
std::optional<std::int64_t> measure(const MeasureSource& source, const Simulation& simulation);

}  // namespace netsplit::batch
