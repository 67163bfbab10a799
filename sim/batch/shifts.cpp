#include "sim/batch/shifts.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <ranges>
#include <tuple>

#include "sim/base/math.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/table.hpp"

namespace netsplit::batch {
namespace {

constexpr double kShiftLevel = 0.05;
/// Means that are closer count as equal, unless they are harms.
constexpr double kLeastShift = 0.01;
/// It is only shown, because nearly each change moves it.
constexpr std::string_view kUsualCost = "messages.sent";

std::vector<double> values_by_seed(const Series& series) {
  return series.by_seed | std::views::values | std::views::transform(&Series::Value::value) |
         std::ranges::to<std::vector>();
}

/// Positive if the change from `before` to `after` is one for the worse.
double loss_between(double before, double after, const Column& column) {
  return column.better == Better::more ? before - after : after - before;
}

void test_in_pairs(const Series& before, const Series& after, Shift& shift) {
  const auto optionals = [](const Series& series) {
    return values_by_seed(series) | std::ranges::to<std::vector<std::optional<double>>>();
  };
  const Paired pairs = paired(optionals(after), optionals(before));
  shift.is_paired = true;
  shift.difference = pairs.difference;
  shift.agreeing = pairs.difference.mean < 0 ? pairs.less : pairs.greater;
  // Two equal differences do not show that there is no spread.
  const bool is_count =
      after.column.is_flag || (pairs.difference.half_width == 0 && pairs.difference.count < 3);
  shift.chance = is_count ? pairs.chance_of_counts() : pairs.chance();
  const std::uint64_t seed = std::ranges::max(after.by_seed | std::views::keys, {}, [&](std::uint64_t one) {
    return loss_between(before.by_seed.at(one).value, after.by_seed.at(one).value, after.column);
  });
  shift.run_before = before.by_seed.at(seed).run;
  shift.run_after = after.by_seed.at(seed).run;
}

/// Welch's test.
void test_apart(const Estimate& before, const Estimate& after, Shift& shift) {
  shift.difference = {.count = std::min(before.count, after.count), .mean = after.mean - before.mean};
  if (shift.difference.count < 2) return;
  const auto variance = [](const Estimate& one) {
    const double error = one.half_width / student_975(one.count - 1);
    return error * error;
  };
  const double first = variance(before), second = variance(after), sum = first + second;
  if (sum == 0) {
    shift.chance = shift.difference.mean != 0 && shift.difference.count > 2 ? 0 : 1;
    return;
  }
  const double spread = first * first / static_cast<double>(before.count - 1) +
                        second * second / static_cast<double>(after.count - 1);
  const std::size_t degrees = std::max<std::size_t>(1, static_cast<std::size_t>(sum * sum / spread));
  shift.difference.half_width = student_975(degrees) * math::sqrt(sum);
  shift.chance = student_tail(std::fabs(shift.difference.mean) / math::sqrt(sum), degrees);
}

/// Keeps the seeds that `other` has too, unless that leaves less than half of them.
Series in_pairs_with(const Series& other, const Series& series) {
  Series shared = series;
  std::erase_if(shared.by_seed, [&](const auto& entry) { return !other.by_seed.contains(entry.first); });
  return 2 * shared.by_seed.size() >= std::max(series.by_seed.size(), other.by_seed.size()) ? shared : series;
}

/// Nothing if a side has no value, or if the measure has not moved.
std::optional<Shift> shift_between(const Series& before, const Series& after) {
  const auto first = estimate(values_by_seed(before)), second = estimate(values_by_seed(after));
  if (!first || !second || first->mean == second->mean) return {};
  Shift shift{after.column, first->mean, second->mean};
  const bool is_expectation = after.column.kind == Column::Kind::as_stated;
  // An expectation that now holds must not excuse a harm that it does not test.
  shift.gravity = is_expectation && second->mean > first->mean ? Gravity::stop : after.gravity;
  shift.is_new_harm =
      after.gravity != Gravity::none && (is_expectation ? first->least == 1 : first->most == 0);
  if (after.gravity == Gravity::none &&
      std::fabs(second->mean - first->mean) < kLeastShift * std::fabs(first->mean))
    return {};
  const auto worst_run = [](const Series& series) {
    return std::ranges::max(
               series.by_seed | std::views::values, {},
               [&](const Series::Value& one) { return loss_between(0, one.value, series.column); })
        .run;
  };
  shift.run_before = worst_run(before);
  shift.run_after = worst_run(after);
  if (std::ranges::equal(before.by_seed | std::views::keys, after.by_seed | std::views::keys))
    test_in_pairs(before, after, shift);
  else test_apart(*first, *second, shift);
  return shift;
}

/// Holm's method keeps the chance of any false "significant" at kShiftLevel.
void correct_for_many(std::vector<Change>& changes) {
  std::vector<Shift*> all;
  for (Change& change : changes)
    for (Shift& shift : change.shifts) all.push_back(&shift);
  std::ranges::stable_sort(all, {}, &Shift::chance);
  for (std::size_t s = 0;
       s < all.size() && all[s]->chance * static_cast<double>(all.size() - s) <= kShiftLevel; ++s)
    all[s]->is_significant = true;
}

void set_directions(Change& change) {
  Gravity grown = Gravity::none;
  for (Shift& shift : change.shifts) {
    if (shift.column.better == Better::neutral) continue;
    const bool is_worse = loss_between(shift.before, shift.after, shift.column) > 0;
    if (is_worse) grown = std::max(grown, shift.gravity);
    if (is_worse && shift.gravity != Gravity::none && shift.chance <= kShiftLevel)
      shift.is_significant = true;
    if (!shift.is_significant && !shift.is_new_harm) continue;
    shift.direction = is_worse ? Direction::worse : Direction::better;
    std::tie(change.gravity, change.direction) =
        std::max(std::pair(change.gravity, change.direction), std::pair(shift.gravity, shift.direction));
  }
  if (change.direction == Direction::better && grown > change.gravity) change.direction = Direction::same;
}

Gravity gravity_of(const Column& column, const Prepared& prepared) {
  if (column.kind == Column::Kind::as_stated) return Gravity::violation;
  const auto entry = prepared.measure_by_name.find(column.key);
  if (entry == prepared.measure_by_name.end()) return Gravity::none;
  const Harm harm = harm_of(prepared.measures[entry->second]);
  return harm == Harm::violation   ? Gravity::violation
         : harm == Harm::lost_data ? Gravity::lost_data
                                   : Gravity::none;
}

/// The time in a state of a protocol only explains a result.
bool is_result(const Column& column) {
  return column.better != Better::neutral && !column.meaning.counts_nodes() &&
         (column.meaning.kind != MeasureKind::state_time || column.meaning.main ||
          column.meaning.is_outage());
}

/// The keys of the columns that have a direction, in either batch.
std::vector<std::string> directed_keys(const StoredBatch& own, const StoredBatch& other,
                                       const std::string& scenario) {
  std::vector<std::string> keys;
  const auto add = [&](const std::string& key) {
    if (!std::ranges::contains(keys, key)) keys.push_back(key);
  };
  for (const StoredBatch* batch : {&own, &other}) {
    const Prepared& prepared = batch->prepared;
    const auto found = std::ranges::find(prepared.scenarios, scenario, &ScenarioEntry::name);
    if (found == prepared.scenarios.end()) continue;
    for (const Column& column : default_columns(prepared, batch->store,
                                                static_cast<std::size_t>(found - prepared.scenarios.begin())))
      if (is_result(column)) add(column.key);
    for (const MeasureEntry& entry : prepared.measures)
      if (harm_of(entry) != Harm::none || entry.meaning.kind == MeasureKind::up_in_group) add(entry.name);
  }
  // A run that ends split has discarded no write yet, so only the missing writes show its loss.
  const MeasureEntry *const missing = with_role(own.prepared.measures, MetricRole::missing_writes),
                            *const discarded = with_role(own.prepared.measures, MetricRole::lost_writes);
  const auto has_missing = [&](const StoredBatch& batch) {
    return batch.prepared.measure_by_name.contains(missing->name) &&
           std::ranges::any_of(batch.store.measured(missing->name),
                               [](const StoredValue& run) { return run.value > 0; });
  };
  if (missing != nullptr && discarded != nullptr && (has_missing(own) || has_missing(other)))
    std::erase(keys, discarded->name);
  add("as-stated");
  add(std::string(kUsualCost));
  return keys;
}

/// A time that never came has no value, so those runs get a series of their own.
void add_series(Column column, const std::vector<Reading>& readings, std::size_t configuration,
                const Prepared& prepared, Examined& subject) {
  constexpr Text kNeverCame{"{}: never", "{}: nunca"};
  if (column.meaning.counts_nodes() || column.kind == Column::Kind::as_stated) column.better = Better::more;
  Series values{column, gravity_of(column, prepared)};
  Series never{{.key = column.key + " never",
                .heading = say(kNeverCame, column.heading),
                .better = Better::less,
                .is_flag = true}};
  const auto seeds = static_cast<std::size_t>(prepared.plan.seeds.count());
  for (std::size_t run = configuration * seeds; run < (configuration + 1) * seeds; ++run) {
    const Reading& reading = readings[run];
    if (reading.value) values.by_seed[prepared.seed_of(run)] = {*reading.value, run};
    if (reading.value || reading.never || reading.already)
      never.by_seed[prepared.seed_of(run)] = {reading.never ? 1.0 : 0.0, run};
  }
  subject.series.push_back(std::move(values));
  subject.series.push_back(std::move(never));
}

}  // namespace

std::vector<Change> changes_between(const std::vector<Examined>& before, const std::vector<Examined>& after) {
  std::vector<Change> changes;
  for (const Examined& now : after) {
    const auto then = std::ranges::find(before, now.key, &Examined::key);
    if (then == before.end()) continue;
    Change& change = changes.emplace_back(now.key, now.title);
    for (const Series& series : now.series)
      if (const auto former = std::ranges::find(then->series, series.column.key,
                                                [](const Series& one) { return one.column.key; });
          former != then->series.end())
        if (auto shift = shift_between(in_pairs_with(series, *former), in_pairs_with(*former, series)))
          change.shifts.push_back(std::move(*shift));
  }
  correct_for_many(changes);
  std::ranges::for_each(changes, set_directions);
  return changes;
}

std::vector<Examined> examined_in(const StoredBatch& own, const StoredBatch& other,
                                  const std::vector<std::string>& wanted, Language language) {
  const Prepared& prepared = own.prepared;
  const std::size_t each = prepared.configurations_each();
  const bool has_labels = each > 1 || other.prepared.configurations_each() > 1;
  std::map<std::string, std::vector<Reading>> readings;
  std::vector<Examined> subjects;
  for (std::size_t s = 0; s < prepared.scenarios.size(); ++s) {
    const std::string& name = prepared.scenarios[s].name;
    const auto labels = row_labels(prepared, s, language);
    for (std::size_t c = 0; c < each; ++c) {
      const std::string title = has_labels ? fmt::format("{}, {}", name, fmt::join(labels[c], " ")) : name;
      subjects.push_back({title, title});
    }
    std::vector<std::string> keys = directed_keys(own, other, name);
    std::erase_if(keys, [&](const std::string& key) { return std::ranges::contains(wanted, key); });
    keys.insert(keys.begin(), wanted.begin(), wanted.end());
    for (const std::string& key : keys) {
      Problems unknown;
      for (Column& column : columns_of(key, prepared, unknown)) {
        if (!std::ranges::contains(wanted, key) && key == kUsualCost) column.better = Better::neutral;
        else if (column.better == Better::neutral) column.better = Better::less;
        if (!readings.contains(key)) readings[key] = read_column(column, prepared, own.store);
        for (std::size_t c = s * each; c < (s + 1) * each; ++c)
          add_series(column, readings[key], c, prepared, subjects[c]);
      }
    }
  }
  return subjects;
}

}  // namespace netsplit::batch
