#include "sim/batch/columns.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <numeric>
#include <set>
#include <span>

#include "sim/base/comma_list.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/report/measures/harm.hpp"

namespace netsplit::batch {

namespace {

constexpr Text kColumnInTheEnd{"{} in the end", "{} al final"};
constexpr Text kColumnTook{"{} after", "{} tras"};
constexpr Text kColumnHeld{"“{}” held", "se cumplió «{}»"};
// Not "failed": that is what a history calls those that did not happen, without the unanswered ones.
constexpr Text kColumnFailed{"{} not ok", "{} sin éxito"};
constexpr Text kColumnAsStated{"as expected", "según lo previsto"};
constexpr Text kColumnPoints{"points", "puntos"};
constexpr Text kColumnEvents{"events", "eventos"};
constexpr Text kColumnUnknown{"there is no column {}", "no existe la columna {}"};
constexpr Text kColumnDistribution{"{} has many values in a run, and a column shows one",
                                   "{} tiene muchos valores en cada ejecución, y una columna muestra uno"};
constexpr Text kColumnStatistic{"write {}, or another statistic of it",
                                "escriba {}, u otra estadística suya"};
constexpr Text kColumnNear{"did you mean {}?", "¿quiso decir {}?"};
constexpr Text kColumnHint{
    "a metric, points, as-stated, events, took(N), held(N) or failed(HISTORY); a node's field goes "
    "into the scenario's \"sample\", and batch keeps it for each seed",
    "una métrica, points, as-stated, events, took(N), held(N) o failed(HISTORIAL); un campo de "
    "un nodo va en el \"sample\" del escenario, y batch lo guarda por cada semilla"};

/// The expectation of that number, in the first configuration of the plan that has it.
const ExpectationEntry* find_expectation(const Prepared& prepared, std::size_t number) {
  for (const Configuration& c : prepared.configurations)
    if (number >= 1 && number <= c.expectations.size()) return &c.expectations[number - 1];
  return nullptr;
}

/// "took(NAME)" may name an expectation or have its number.
std::size_t expectation_number(const Prepared& prepared, std::string_view text) {
  if (const auto number = parse_number<std::size_t>(text)) return *number;
  for (const Configuration& c : prepared.configurations)
    for (std::size_t e = 0; e < c.expectations.size(); ++e)
      if (c.expectations[e].name == text) return e + 1;
  return 0;
}

Column measure_column(const MeasureEntry& entry) {
  Column column;
  column.of = column.key = entry.name;
  column.heading = heading_of(entry);
  column.unit = entry.unit;
  // To decide late, or never, is no harm by itself: what it costs stands in other columns.
  column.better = entry.meaning.kind == MeasureKind::time_until ? Better::neutral : entry.better;
  // A response time covers only successful requests. The column of the latency ranks it where that is fair.
  if (column.better == Better::neutral && entry.meaning.role != MetricRole::response_time)
    column.better = entry.meaning.main.value_or(Better::neutral);
  column.meaning = entry.meaning;
  column.is_flag = entry.type == ValueType::flag;
  if (column.is_flag) column.heading = say(kColumnInTheEnd, column.heading);
  return column;
}

/// A resolver should keep as many members as it can. Other protocols may stop nodes to save money.
Column directed_column(const MeasureEntry& entry, const Prepared& prepared) {
  Column column = measure_column(entry);
  if (entry.meaning.counts_nodes() && with_role(prepared.measures, MetricRole::killed_members) != nullptr)
    column.better = Better::more;
  return column;
}

Column column_of_expectation(const ExpectationEntry& entry, Column::Kind kind, std::size_t number) {
  Column column;
  column.kind = kind;
  column.number = number;
  const bool took = kind == Column::Kind::took;
  column.key = fmt::format("{}({})", took ? "took" : "held", number);
  column.heading = say(took ? kColumnTook : kColumnHeld, name_or_number(entry, number));
  column.unit = took ? Unit::duration : Unit::none;
  column.better = took ? Better::less : Better::more;
  column.is_flag = !took;
  return column;
}

std::optional<Column> expectation_column(const Prepared& prepared, Column::Kind kind,
                                         std::string_view which) {
  const std::size_t number = expectation_number(prepared, which);
  const ExpectationEntry* entry = find_expectation(prepared, number);
  if (entry == nullptr) return {};
  return column_of_expectation(*entry, kind, number);
}

Column simple_column(Column::Kind kind, std::string key, const Text& heading, Better better, bool is_flag) {
  Column column;
  column.kind = kind;
  column.key = std::move(key);
  column.heading = say(heading);
  column.better = better;
  column.is_flag = is_flag;
  return column;
}

Column failed_column(std::string history) {
  Column column;
  column.kind = Column::Kind::failed;
  column.key = fmt::format("failed({})", history);
  column.heading = say(kColumnFailed, history);
  column.better = Better::less;
  column.of = std::move(history);
  column.unit = Unit::proportion;
  return column;
}

Column as_stated_column() {
  return simple_column(Column::Kind::as_stated, "as-stated", kColumnAsStated, Better::more, true);
}

std::optional<Column> column_of(const std::string& key, const Prepared& prepared) {
  if (key == "as-stated") return as_stated_column();
  if (key == "points") return simple_column(Column::Kind::points, key, kColumnPoints, Better::more, false);
  if (key == "events") return simple_column(Column::Kind::events, key, kColumnEvents, Better::neutral, false);
  const auto known = prepared.measure_by_name.find(key);
  if (known != prepared.measure_by_name.end())
    return directed_column(prepared.measures[known->second], prepared);
  const auto open = key.find('(');
  if (open == std::string::npos || key.back() != ')') return {};
  const std::string function = key.substr(0, open), argument = key.substr(open + 1, key.size() - open - 2);
  if (function == "took") return expectation_column(prepared, Column::Kind::took, argument);
  if (function == "held") return expectation_column(prepared, Column::Kind::held, argument);
  if (function == "failed" && prepared.measure_by_name.contains(argument + ".invoked"))
    return failed_column(argument);
  return {};
}

/// Whether the measure is not the same in all of those rows that have it.
bool varies(const MeasureEntry& entry, const Store& store, std::size_t first, std::size_t count) {
  std::optional<double> before;
  for (const StoredValue& stored : store.measured(entry.name)) {
    if (stored.run < first || stored.run >= first + count) continue;
    if (stored.value && before && *stored.value != *before) return true;
    if (stored.value) before = stored.value;
  }
  return false;
}

/// A setting can avoid failed requests at this price, so a table must show it beside them.
bool is_client_cost(const MeasureMeaning& meaning) {
  return meaning.role == MetricRole::anomalies || meaning.role == MetricRole::unanswered;
}

/// These columns do not take the place of others.
bool is_extra(const MeasureMeaning& meaning) {
  return meaning.main || meaning.is_outage() || meaning.role == MetricRole::missing_writes ||
         meaning.role == MetricRole::second_writer || is_client_cost(meaning);
}

/// A leader that is cut off or paused keeps its role, so the slowest detector has the least time without one.
/// The column then does not count, and neither if the clients have measured an outage. Under a resolver, the
/// columns of the membership show such a delay.
Column main_column(const MeasureEntry& entry, const Prepared& prepared, std::size_t scenario,
                   bool has_outage) {
  Column column = measure_column(entry);
  if (entry.meaning.role != MetricRole::no_holder ||
      with_role(prepared.measures, MetricRole::decided) != nullptr)
    return column;
  const auto only_crashes = [](const Json& step) {
    return std::ranges::none_of(std::array{"split", "cut", "pause"},
                                [&](const char* verb) { return step.find(verb) != nullptr; });
  };
  const Json* const steps = prepared.scenarios[scenario].tree.find("timeline");
  if (has_outage ||
      (steps != nullptr && steps->is_array() && !std::ranges::all_of(steps->items(), only_crashes)))
    column.better = Better::neutral;
  return column;
}

/// Statistics that expectations hold against a limit, as "p99(paying.outcome) < 100ms": less of them is good.
/// They know whose operations count where several clients share a history, and whether those count that had
/// no answer.
std::vector<Column> limited_statistics(const Configuration& base, const Prepared& prepared) {
  std::vector<Column> columns;
  for (const ExpectationEntry& expectation : base.expectations) {
    const std::size_t end = expectation.claim.find(" <");
    if (end == std::string::npos || end == 0 || expectation.claim[end - 1] != ')') continue;
    const std::string name = expectation.claim.substr(0, end);
    auto known = prepared.measure_by_name.find(name);
    if (known == prepared.measure_by_name.end()) known = prepared.measure_by_name.find(name_of_answers(name));
    if (known == prepared.measure_by_name.end()) continue;
    const bool is_there = std::any_of(columns.begin(), columns.end(),
                                      [&](const Column& column) { return column.key == known->first; });
    if (is_there) continue;
    columns.push_back(measure_column(prepared.measures[known->second]));
    columns.back().better = Better::less;
  }
  return columns;
}

/// Whether the shares of failed operations of two configurations are more than five points apart.
bool failures_differ(const std::string& history, const Prepared& prepared, const Store& store,
                     std::size_t scenario) {
  constexpr double kMostApart = 0.05;
  std::map<std::uint64_t, std::vector<double>> shares;
  for (const Reading& reading : readings_of(failed_column(history), store)) {
    const std::uint64_t configuration = reading.run / prepared.plan.seeds.count();
    if (reading.value && configuration / prepared.configurations_each() == scenario)
      shares[configuration].push_back(*reading.value);
  }
  double least = 1, most = 0;
  for (const auto& [configuration, values] : shares) {
    const double mean =
        std::accumulate(values.begin(), values.end(), 0.0) / static_cast<double>(values.size());
    least = std::min(least, mean);
    most = std::max(most, mean);
  }
  return most - least > kMostApart;
}

/// The column "as expected" has no direction if an expectation is meant to fail: it would reward the failure.
Column as_expected_in(std::span<const Configuration> compared) {
  Column column = as_stated_column();
  for (const Configuration& c : compared)
    if (std::ranges::any_of(c.expectations, &ExpectationEntry::meant_to_fail))
      column.better = Better::neutral;
  return column;
}

}  // namespace

std::vector<Column> constraint_columns(const Prepared& prepared, const Store& store, std::size_t scenario) {
  const std::size_t each = prepared.configurations_each();
  const std::span<const Configuration> compared(&prepared.configurations[scenario * each], each);
  const auto& expectations = compared.front().expectations;
  std::vector<Column> columns;
  for (std::size_t e = 0; e < expectations.size(); ++e) {
    const auto has_it = [&](const Configuration& c) {
      return e < c.expectations.size() && c.expectations[e].name == expectations[e].name;
    };
    if (!std::ranges::all_of(compared, has_it) ||
        !is_constraint(expectations[e], prepared.scenarios[scenario]))
      continue;
    Column column = column_of_expectation(expectations[e], Column::Kind::held, e + 1);
    std::set<std::optional<double>> results;
    for (const Reading& reading : readings_of(column, store))
      if (reading.run / prepared.plan.seeds.count() / each == scenario) results.insert(reading.value);
    if (results.size() > 1) columns.push_back(std::move(column));
  }
  return columns;
}

std::string name_or_number(const ExpectationEntry& entry, std::size_t number) {
  return entry.name.empty() ? fmt::format("#{}", number) : entry.name;
}

bool is_loss(const MeasureEntry& entry) {
  const bool has_such_name = entry.harm == Harm::by_name && entry.better == Better::less &&
                             entry.type == ValueType::number && entry.name.ends_with("lost");
  return has_such_name || harm_of(entry) == Harm::lost_data;
}

bool repeats_lost_writes(const MeasureEntry& entry, const Prepared& prepared, const Store& store) {
  if (entry.meaning.role != MetricRole::missing_writes) return false;
  const MeasureEntry* const lost = with_role(prepared.measures, MetricRole::lost_writes);
  return lost != nullptr && std::ranges::equal(store.measured(entry.name), store.measured(lost->name), {},
                                               &StoredValue::value, &StoredValue::value);
}

bool is_column_of_verdicts(std::string_view key) {
  return key == "as-stated" || key == "points" || key == "events" || key.starts_with("took(") ||
         key.starts_with("held(") || key.starts_with("failed(");
}

std::vector<Column> columns_of(std::string_view keys, const Prepared& prepared, Problems& problems) {
  std::vector<Column> columns;
  std::vector<std::string> known = {"as-stated", "points", "events"};
  for (const MeasureEntry& entry : prepared.measures) known.push_back(entry.name);
  for (const std::string_view part : split_at_commas(keys)) {
    if (part.empty()) continue;
    const std::string key(part);
    if (auto column = column_of(key, prepared)) {
      columns.push_back(std::move(*column));
      continue;
    }
    const auto statistic = [&](const char* name) { return fmt::format("{}({})", name, key); };
    if (prepared.measure_by_name.contains(statistic("mean"))) {
      // Of some only the mean is measured unless somebody asks for more.
      const bool has_more = prepared.measure_by_name.contains(statistic("p95"));
      problems.add({"--columns",
                    {},
                    {},
                    say(kColumnDistribution, shown(key)),
                    say(kColumnStatistic, statistic(has_more ? "p95" : "mean"))});
      continue;
    }
    const auto near = nearest(key, known);
    problems.add({"--columns",
                  {},
                  {},
                  say(kColumnUnknown, shown(key)),
                  near ? say(kColumnNear, *near) : say(kColumnHint)});
  }
  return columns;
}

std::vector<Column> default_columns(const Prepared& prepared, const Store& store, std::size_t scenario,
                                    std::size_t most) {
  const std::size_t each = prepared.configurations_each();
  const auto seeds = static_cast<std::size_t>(prepared.plan.seeds.count());
  const auto is_there = [&](const Column& column) {
    const auto readings = readings_of(column, store);
    return std::any_of(readings.begin(), readings.end(), [&](const Reading& r) {
      return r.run / seeds / each == scenario && (r.never || r.value.value_or(0) != 0);
    });
  };
  std::vector<Column> columns;
  const auto add = [&](Column column, bool always = false) {
    if (std::ranges::count(columns, column.key, &Column::key) > 0 || !(always || is_there(column))) return;
    most += is_extra(column.meaning) ? 1U : 0U;
    if (columns.size() < most) columns.push_back(std::move(column));
  };
  const Configuration& base = prepared.configurations[scenario * each];
  // Properties that should come true have how long that took, or, if it was true all the time, whether it
  // still is.
  std::vector<Column> wished;
  for (const MeasureEntry& entry : prepared.measures) {
    if (entry.type != ValueType::flag || entry.better != Better::more) continue;
    const MeasureEntry* const after =
        entry.meaning.is(MeasureKind::state)
            ? sibling_of(prepared.measures, entry.meaning, MeasureKind::time_until)
            : nullptr;
    if (after == nullptr) continue;
    const Column column = measure_column(*after);
    wished.push_back(is_there(column) ? column : measure_column(entry));
  }
  if (!base.expectations.empty() && (wished.empty() || prepared.plan.variants.size() > 1))
    add(as_expected_in({&base, each}), true);
  for (Column& column : constraint_columns(prepared, store, scenario)) {
    ++most;
    add(std::move(column), true);
  }
  if (auto column = column_of(std::string(kFalseSuspicions), prepared)) {
    ++most;
    add(std::move(*column), true);
  }
  // Where groups share roles they are parts of something: the roles say more.
  const bool has_roles =
      std::any_of(prepared.measures.begin(), prepared.measures.end(),
                  [](const MeasureEntry& entry) { return entry.meaning.is(MeasureKind::up_with_role); });
  for (const MeasureEntry& entry : prepared.measures)
    if (entry.meaning.is(has_roles ? MeasureKind::up_with_role : MeasureKind::up_in_group) &&
        varies(entry, store, scenario * each * seeds, each * seeds))
      add(directed_column(entry, prepared));
  for (Column& column : wished) add(std::move(column), true);
  // That there never were two of something is worth a column: of the first such thing, the lowest in the
  // stacks.
  const auto twice = std::find_if(prepared.measures.begin(), prepared.measures.end(), is_doubling);
  if (twice != prepared.measures.end()) add(measure_column(*twice), true);
  // Money that is lost or comes from nowhere is asked for first, also where there is none of it.
  for (const MeasureEntry& entry : prepared.measures)
    if (is_harm(entry) && !is_doubling(entry)) add(measure_column(entry), entry.unit == Unit::money);
  // What was lost may decide, and nothing else shows it.
  for (const MeasureEntry& entry : prepared.measures)
    if (is_loss(entry) && !is_harm(entry) && !repeats_lost_writes(entry, prepared, store))
      add(measure_column(entry));
  // Then who was served.
  for (const MeasureEntry& entry : prepared.measures)
    if (entry.meaning.is(MeasureKind::invoked)) add(failed_column(entry.meaning.subject));
  for (const MeasureEntry& entry : prepared.measures)
    if (is_client_cost(entry.meaning)) add(measure_column(entry));
  const MeasureEntry* const outage = with_role(prepared.measures, MetricRole::write_outage);
  std::vector<Column> limited = limited_statistics(base, prepared);
  for (const MeasureEntry& entry : prepared.measures)
    if (entry.meaning.main && entry.meaning.role != MetricRole::response_time &&
        std::ranges::count(limited, entry.name, &Column::key) == 0)
      add(main_column(entry, prepared, scenario, outage != nullptr && is_there(measure_column(*outage))));
  for (const MeasureEntry& entry : prepared.measures)
    if (entry.better == Better::less && entry.type == ValueType::number &&
        entry.meaning.is(MeasureKind::amount) && !is_loss(entry) && !is_harm(entry))
      add(measure_column(entry));
  for (const MeasureEntry& entry : prepared.measures)
    if (entry.meaning.is(MeasureKind::state_time) && entry.meaning.role != MetricRole::routine)
      add(measure_column(entry));
  for (const MeasureEntry& entry : prepared.measures)
    if (limited.empty() && entry.meaning.kind == MeasureKind::latency &&
        entry.meaning.statistic == Statistic::p99) {
      Column column = measure_column(entry);
      // The latency of a history counts once, and not again for each kind of its operations. It covers only
      // successful operations, so it does not count if the rows fail at different rates.
      if (!entry.meaning.operation.empty() ||
          failures_differ(entry.meaning.subject, prepared, store, scenario))
        column.better = Better::neutral;
      add(std::move(column));
    }
  for (Column& column : limited) add(std::move(column));
  constexpr std::size_t kMostTimes = 6;
  std::size_t taken = 0;
  for (std::size_t e = 0; e < base.expectations.size() && taken < kMostTimes; ++e) {
    if (base.expectations[e].mode != "eventually") continue;
    Column column = column_of_expectation(base.expectations[e], Column::Kind::took, e + 1);
    if (!is_constraint(base.expectations[e], prepared.scenarios[scenario])) column.better = Better::neutral;
    add(std::move(column), true);
    ++taken;
  }
  if (std::ranges::count_if(columns, [](const Column& column) { return !column.meaning.main; }) < 2)
    for (const MeasureEntry& entry : prepared.measures)
      if (entry.name == "messages.sent" || entry.name == "messages.delivered") add(measure_column(entry));
  return columns;
}

Column default_cell(const Prepared& prepared, const Store& store) {
  const std::size_t rows =
      prepared.configurations_each() * static_cast<std::size_t>(prepared.plan.seeds.count());
  for (const MeasureEntry& entry : prepared.measures) {
    if (!entry.meaning.counts_nodes()) continue;
    for (std::size_t s = 0; s < prepared.scenarios.size(); ++s)
      if (varies(entry, store, s * rows, rows)) return measure_column(entry);
  }
  const bool has_points = std::ranges::any_of(prepared.configurations,
                                              [](const Configuration& c) { return !c.expectations.empty(); });
  for (const MeasureEntry& entry : prepared.measures)
    if (entry.meaning.main && !has_points) return measure_column(entry);
  return simple_column(Column::Kind::points, "points", kColumnPoints, Better::more, false);
}

}  // namespace netsplit::batch
