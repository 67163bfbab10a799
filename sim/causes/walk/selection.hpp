#pragma once
// Selects the contributions that explain a number: all of a sum, the slow ones of a percentile, and the
// failed attempts of a number that is too low.

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "sim/causes/walk/groups.hpp"

namespace netsplit::causes {

using Counted = Groups::Counted;
using Contributions = std::vector<Contribution>;
using OperationTest = std::function<bool(const Operation&)>;

class Selection {
 public:
  Selection(const Simulation& simulation, Walker& walker, const Shortfall& shortfall, const Witness& witness)
      : simulation_(simulation),
        walker_(walker),
        graph_(walker.graph()),
        shortfall_(shortfall),
        measured_(simulation.judge().measured()),
        from_(simulation.judge().plan().measure_from),
        until_(witness.time),
        grouping_(walker) {}

  /// Has no groups if the graph has nothing about that kind of number.
  Groups select();

 private:
  const MetricInfo& metric(std::size_t position) const;
  const Row& at(RowId row) const { return walker_.at(row); }
  Groups result(Counted counted, Unit unit = Unit::none) { return {counted, unit, grouping_.take()}; }
  Contributions kept(Source source, const NodeSet& nodes = {}) const;
  /// The changes of a field, total or counter. A crash takes back what a field had counted.
  Contributions changes_of(const Operand& operand, NodeSet nodes) const;

  // select_requests.cpp: operations

  void for_each_operation(const OperationTest& counts,
                          const std::function<void(const Operation&)>& each) const;
  static OperationTest operations_of(const MetricInfo& info);
  RowId invocation_of(RowId row) const;
  Cause cause_of_failure(RowId row);
  void add_failure(const Operation& o);
  /// Too few operations succeeded: they failed, or else they were slow.
  Groups of_too_few(const OperationTest& counts, std::int64_t lacking);
  Groups of_offenders(std::size_t position);
  /// Explains each outage by its first unanswered operation.
  Groups of_outages(std::size_t position);
  Groups of_metric(std::size_t position);

  // select_requests.cpp: statistics

  Contribution latency_of(const Operation& o) const;
  std::optional<std::vector<TimePart>> parts_of(const Contribution& value) const;
  /// The cause is in the part that exceeds its usual time the most.
  Path path_of_latency(const Contribution& value);
  bool is_beyond(std::int64_t value) const;
  void find_usual_times(const Contributions& values);
  Groups of_statistic(const operands::MetricStatistic& statistic);
  /// Selects the operations of the seconds in which too few succeeded.
  Groups of_throughput(const MetricInfo& info);

  // select_sums.cpp: sums and fields

  /// Whether the number also falls, other than by a crash.
  bool is_level(const Contributions& changes) const;
  Groups of_sum(const Contributions& changes);
  /// The changes show which operations or messages raise the number. Those that failed explain what it lacks.
  Groups of_too_little(const Contributions& changes);
  Groups of_marks(const operands::MarkCount& count);
  /// Two sums should be equal. The changes of one request cancel out, unless something went wrong with it.
  Groups of_difference();
  /// The replicated values that a field shows: those whose writes changed it. Empty if anything else changed
  /// it.
  std::set<ItemId> copies_shown() const;
  Groups of_copies(const std::set<ItemId>& items);
  Groups of_field();
  bool is_open(RowId job);
  void add_open(RowId job) { grouping_.add({walker_.cause_of_delay(job, until_), 1, job, at(job).time}); }

  const Simulation& simulation_;
  Walker& walker_;
  const Graph& graph_;
  const Shortfall& shortfall_;
  const Measured& measured_;
  SimTime from_, until_;
  Grouping grouping_;
  /// The mean time that values within the limit spend at each place.
  std::map<Walker::Place, Duration> usual_;
  std::optional<std::set<RowId>> open_operations_;
};

}  // namespace netsplit::causes
