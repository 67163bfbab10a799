#pragma once
// Measurements of a run so far: counts of marks, how long properties held, the operations of its clients. A
// value: a copy goes on by itself, and shares the long histories.

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/check/distribution.hpp"
#include "sim/check/expectations.hpp"
#include "sim/check/histories/register.hpp"
#include "sim/check/history_kind.hpp"
#include "sim/check/operations.hpp"
#include "sim/check/variety.hpp"
#include "sim/check/world.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

enum class Truth : std::uint8_t { no, yes, unknown };

class Measured {
 public:
  Measured() = default;
  explicit Measured(std::shared_ptr<const Expectations> plan);

  /// See Judge::replace_plan().
  void replace_plan(std::shared_ptr<const Expectations> plan) { plan_ = std::move(plan); }

  /// Counting begins: counters start from what they are now.
  void begin(const World& world);
  void count_mark(std::size_t slot) { ++marks_[slot]; }
  /// What a node shows now, for number `slot` of Expectations::varieties. Whether the count changed.
  bool show(std::size_t slot, std::size_t position, std::optional<std::uint64_t> value) {
    return varieties_[slot].set(position, value);
  }
  /// Whether anything changed that a metric tells.
  bool add(const OperationRecord& record);
  void rank(const OperationRecord& write, const WriteRank& rank) { operations_.rank(write, rank); }
  const Operation* count_copies(OperationId write, std::int32_t change) {
    return operations_.count_copies(write, change);
  }
  void acknowledge(OperationId write, PrimaryTerm by) {
    by.store = plan_->vocabulary->first_namesake(by.store);
    operations_.acknowledge(write, by);
  }
  void note_stop(NodeId node, SimTime now);
  /// The run is over. Asks the stores for their writes, and counts long waits as failures.
  void finish(const World& world, SimTime end);
  /// A value of measure number `slot` of the vocabulary.
  void add_measure(std::size_t slot, std::int64_t value) { measures_[slot].add(value); }
  /// The same for the statistics whose period includes `now`.
  void add_to_periods(std::size_t slot, SimTime now, std::int64_t value, NodeId node = kNobody);
  /// A step has begun or ended.
  void reach(const WindowMoment& moment);
  /// All values of it so far. Requires slot < Vocabulary::measures().
  const Distribution& measure(std::size_t slot) const { return measures_[slot]; }
  /// To total number `slot` of the vocabulary; it stops at the ends of what can be counted.
  void add_total(std::size_t slot, std::int64_t amount);
  std::int64_t total(std::size_t slot) const { return totals_[slot]; }
  void set_property(std::size_t property, Truth truth, SimTime now);
  void fault_begins(SimTime now);
  /// A step harms nodes or links. The first one ends the start-up at the latest.
  void disturbance_begins(SimTime now) { calm_until_ = std::min(calm_until_, now); }

  std::int64_t marks(std::size_t slot) const { return marks_[slot]; }
  /// How many different values the nodes of that variety show.
  std::int64_t distinct(std::size_t slot) const {
    return static_cast<std::int64_t>(varieties_[slot].count());
  }
  std::int64_t sum(std::size_t slot) const { return varieties_[slot].sum(); }
  Truth property(std::size_t property) const { return properties_[property].truth; }
  /// The part of a property's time that belongs to the start-up: until it was first false, and before any
  /// disturbance. 0 if it has never been false.
  Duration start_up(std::size_t property) const {
    return properties_[property].start_up.value_or(Duration{0});
  }
  /// The value of a metric that has one; nothing while it is not known.
  std::optional<Value> metric(std::size_t metric, const World& world, SimTime now) const;
  /// Requires MetricInfo::is_distribution().
  const Distribution& distribution(std::size_t metric) const;
  std::optional<std::int64_t> statistic(std::size_t metric, Statistic statistic) const;
  std::optional<std::int64_t> statistic(const operands::MetricStatistic& operand) const;

  /// The beginning and the end of a period, by its slot. kForever if that moment has not come.
  std::pair<SimTime, SimTime> span_of(std::size_t period) const {
    return {periods_[period].from, periods_[period].until};
  }

  const Operations& operations() const { return operations_; }
  /// Whether the metric looks for violations in a system in which no operation has succeeded.
  bool checks_empty_history(std::size_t metric) const;
  /// The first operation that a tally counted, or that speaks against a finding. Null if there is none, and
  /// for every other metric.
  const Operation* first_offender(std::size_t metric) const;
  /// Requires a metric of the kind `finding`.
  const HistoryFinding& finding(std::size_t metric) const;
  /// The operations that speak against a finding; none for every other metric.
  std::span<const OperationId> offenders(std::size_t metric) const;
  /// The operations that show why the first offender of a finding is one; none for every other metric.
  std::span<const OperationId> shown_operations(std::size_t metric) const;

  // Of registers, by name; told by histories/register.cpp.

  /// The acknowledged write that was lost first.
  std::optional<LostWrite> first_lost_write() const;
  /// The puts and gets of a register's history, all of them, in the order of their ids.
  std::vector<RegisterOperation> register_history(std::size_t history) const;

 private:
  struct Property {
    Truth truth = Truth::unknown;
    SimTime since{};
    Duration held{0};
    /// From the first fault until it was true; nothing before that.
    std::optional<Duration> after;
    /// Nothing until it is first false.
    std::optional<Duration> start_up;
  };
  struct Totals {
    std::int64_t invoked = 0, ok = 0, failed = 0, unknown = 0;
    Distribution latency;
  };
  /// How many operations a metric of the history's kind counts, and the first of them.
  struct Tally {
    std::int64_t count = 0;
    OperationId first = kNoOperation;
  };
  struct History {
    Totals all;
    std::vector<Totals> by_operation;
    /// By position in HistoryKind::metrics.
    std::vector<Tally> tallies;
    struct Part {
      std::int64_t invoked = 0, ok = 0;
      std::vector<Tally> tallies;
    };
    /// By position in HistoryInfo::parts.
    std::vector<Part> parts;
    /// Its kind could not judge something in it: nothing is found out at the end.
    bool is_beyond_judgement = false;
  };

  /// The times are kForever until their steps come.
  struct Period {
    SimTime from, until;
    Distribution values{};

    void add(SimTime now, std::int64_t value) {
      if (from <= now && now < until) values.add(value);
    }
  };

  /// `failures` is 0 for an operation that has succeeded.
  void add_latency(const Operation& operation, SimTime time, std::int64_t failures);
  void decline_last_failure();
  void count_as_unanswered(const Operation& operation);
  Duration held(std::size_t property, SimTime now) const;
  void note_first_time(Property& property, SimTime now) const;
  const Distribution& spread(std::size_t metric) const;
  const Totals& totals(const MetricInfo& metric) const;
  const Tally& tally_of(const MetricInfo& metric) const;
  std::int64_t total_of(const MetricInfo& metric) const;
  HistoryFinding covering_finding(const MetricInfo& metric) const;
  static void count(Totals& totals, Outcome outcome);
  void tally(const Operation& before, const Operation& after);
  void refuse(std::size_t history, bool always, const UserText& why);

  std::shared_ptr<const Expectations> plan_;
  std::vector<std::int64_t> marks_;
  std::vector<Variety> varieties_;
  std::vector<Property> properties_;
  /// When the first fault began; the start of a run that has none.
  std::optional<SimTime> first_fault_;
  SimTime end_{}, calm_until_ = kForever;
  std::vector<History> histories_;
  /// By Vocabulary::measures().
  std::vector<Distribution> measures_;
  /// By Expectations::periods.
  std::vector<Period> periods_;
  /// By Vocabulary::totals().
  std::vector<std::int64_t> totals_;
  Operations operations_;
  /// The slots of the totals with MetricRole::declined. Each addition means the operation that has just
  /// failed.
  std::vector<std::size_t> declining_totals_;
  OperationId last_failure_ = kNoOperation;
  /// By metric: what was found out about the operations as they are. One simulation is one thread.
  mutable std::map<std::size_t, HistoryFinding> findings_;
  mutable std::map<std::size_t, Distribution> spreads_;
  /// By MessageCounter.
  std::vector<std::int64_t> baseline_;
};

}  // namespace netsplit
