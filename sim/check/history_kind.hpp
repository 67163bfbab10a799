#pragma once
// A kind of history ("register") says which operations such a history has and what can be found out about
// them. Each is a file sim/check/histories/NAME.cpp with a function histories::NAME_history(), which the
// build finds by itself. Its checkers are pure: they read operations and know of no protocol.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "sim/base/better.hpp"
#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/base/value.hpp"
#include "sim/check/operations.hpp"

namespace netsplit {

/// Where a checker gives up, so that a long history is undecided at last instead of searched for ever.
struct CheckLimits {
  /// States that the search for an order of the operations may go through, for each thing that it looks at.
  std::size_t most_configurations = 1'000'000;
};

/// The operations of one history, as far as its kind knows them.
class HistoryView {
 public:
  /// `history` as in Operation. Findings count that concern operations begun at `counted_from` or later.
  explicit HistoryView(const Operations& all, std::size_t history = 0, SimTime counted_from = kStart,
                       SimTime end = kStart, SimTime calm_until = kStart)
      : all_(&all), history_(history), counted_from_(counted_from), end_(end), calm_until_(calm_until) {}

  /// Only the operations of one system, as in Operation::part.
  HistoryView only_part(std::size_t part) const {
    HistoryView view = *this;
    view.part_ = part;
    return view;
  }

  /// The end of the run. kStart if it is not known.
  SimTime end() const { return end_; }
  /// When the first step harmed nodes or links. kForever if none did, and kStart if it is not known.
  SimTime calm_until() const { return calm_until_; }

  /// Calls f(const Operation&) for each, in the order of their ids.
  template <class F>
  void for_each(F&& f) const {
    all_->for_each([&](const Operation& o) {
      if (o.history == history_ && o.in_kind != Operation::kNotInKind && part_.value_or(o.part) == o.part)
        f(o);
    });
  }
  /// Whether the run counts what is found out about that operation. Requires one of the view.
  bool counts(OperationId id) const { return all_->find(id)->invoked >= counted_from_; }
  /// As in Operations.
  SimTime waited_until(const Operation& o) const { return all_->waited_until(o, end_); }
  const OperationValue* argument(const Operation& o) const { return all_->argument(o); }
  const OperationValue* result(const Operation& o) const { return all_->result(o); }

 private:
  const Operations* all_;
  std::size_t history_;
  std::optional<std::size_t> part_;
  SimTime counted_from_, end_, calm_until_;
};

struct HistoryFinding {
  /// A number, or 0 or 1 for a flag. Nothing: undecided.
  std::optional<std::int64_t> value;
  /// Operations that speak against the history, the first of them first.
  std::vector<OperationId> offenders{};
  /// The fewest operations that show why the first of them does, itself among them; may be empty.
  std::vector<OperationId> shown{};
  /// By offender: its part of the value. Empty if each counts 1.
  std::vector<std::int64_t> amounts{};
};

/// Something that claims may read of such a history, by its bare name. It has one of the three functions.
struct HistoryMetric {
  std::string_view name;
  /// Its heading in Spanish.
  std::string_view spanish;
  Text says;
  Better better = Better::neutral;
  /// A flag or a number.
  ValueType type = ValueType::number;
  /// Counts, at any time of the run, the operations that have ended and of which this is true by then.
  bool (*counts)(const Operation&) = nullptr;
  /// Finds it out when the run is over.
  HistoryFinding (*check)(const HistoryView&, const CheckLimits&) = nullptr;
  /// Finds many values when the run is over, of which claims read statistics.
  std::vector<std::int64_t> (*measure)(const HistoryView&) = nullptr;
  /// The check may end undecided.
  bool may_be_undecided = false;
  /// Said of the first operation that was counted, or that speaks against the history: {0} is who discarded
  /// it, {1} its client, {2} its key, {3} its value, {4} when it ended, {5} what it ended with. May be empty.
  Text offence{};
  /// Whether `compare` counts it as harm.
  Harm harm = Harm::by_name;
  /// Each value of `measure` is the number of operations that succeeded in one second.
  bool is_throughput = false;
  /// A check with a role runs after every run, so it must be quick.
  MetricRole role = MetricRole::none;
  Unit unit = Unit::none;
  /// Its words in a result, as in Total::amount. For a flag: the words for a history that fails it.
  Text amount{};
  /// The position of the kind's operation that it judges. Without a successful one, it has tested nothing.
  std::optional<std::uint8_t> judges{};
};

/// The type of what an operation carries. Flags and quantities are numbers too.
enum class Carries : std::uint8_t { number, nodes, word, numbers };

struct KnownOperation {
  std::string_view name;
  Carries at_first = Carries::number;
  /// When it ends ok.
  Carries at_last = Carries::number;
  /// What counts is the number that it ends with, not the one that it begins with.
  bool reads = false;
  /// Said where a report draws it: {0} is the client, {1} the number that counts.
  Text says{};
};

struct HistoryKind {
  /// As protocols write it in `history`.
  std::string_view name;
  /// Operation::in_kind is a position here.
  std::span<const KnownOperation> operations{};
  std::span<const HistoryMetric> metrics{};
  /// Operations of other names, and ends of what never began, are left out of what is found out. Else they
  /// are an error where a claim reads it.
  bool leaves_out_others = false;
  /// The role of the metrics that count its operations.
  MetricRole role = MetricRole::none;
  /// Its servers share no data, so only common clients tie two of them into one system.
  bool is_stateless = false;

  bool refuses_others() const { return !operations.empty() && !leaves_out_others; }
};

/// Why the kind cannot judge that record of the operation `name`, which is `in_kind` as in Operation; nothing
/// if it can.
std::optional<UserText> misfit(const HistoryKind& kind, std::string_view name, std::uint8_t in_kind,
                               const OperationRecord& record);

/// All of sim/check/histories, by file name. Generated by the build.
std::vector<HistoryKind> history_kinds();

}  // namespace netsplit
