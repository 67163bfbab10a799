// Reads of a results file what was run: the plan, and all that was known of it when it was made ready.

#include <cstdint>  // SQLiteCpp uses these types without including them.

#include <SQLiteCpp/SQLiteCpp.h>

#include <filesystem>
#include <utility>

#include "sim/base/characters.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/results_file.hpp"
#include "sim/batch/scenario_names.hpp"
#include "sim/batch/sentences.hpp"
#include "sim/batch/store_parts.hpp"
#include "sim/batch/stored_meanings.hpp"
#include "sim/run/library.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/scenario/title.hpp"

namespace netsplit::batch {
namespace {

using storing::Found;
using storing::read_plan_of;
using storing::refuse;

constexpr Text kStoredNotWhole{"a part of its plan is missing", "falta una parte de su plan"};

/// Calls `read(database, found)`; what SQLite finds wrong is the file's fault.
template <class Read>
auto read_results(const std::string& path, Read read) {
  try {
    const auto db = storing::open_to_read(path);
    // One moment, also while a batch writes.
    db->exec("BEGIN");
    const Found found = storing::look_into(*db);
    storing::check_format(path, found);
    return read(*db, found);
  } catch (const SQLite::Exception& error) {
    refuse(path, say(sentence::store_damaged, error.what()));
  }
}

/// The name that a scenario gives itself, else that of its file.
std::string name_in(const Json& scenario, const std::string& path) {
  const Json* const name = scenario.find("name");
  return name != nullptr && name->is_string() ? name->text() : std::filesystem::path(path).stem().string();
}

void read_scenarios(SQLite::Database& db, Prepared& prepared) {
  SQLite::Statement names(db, "SELECT name FROM scenario ORDER BY id");
  for (const PlannedScenario& planned : prepared.plan.scenarios) {
    Problems ignored;
    auto tree = read_planned_tree(prepared.plan, planned, ignored);
    if (!tree) tree = Json::object();
    std::string name = printable(names.executeStep() ? names.getColumn(0).getString() : planned.path);
    // Scenarios of one name were stored with a part of their paths. tell_scenarios_apart() adds it again.
    const std::string own = name_in(*tree, planned.path);
    if (name.starts_with(own + " (")) name = own;
    UserText title = title_in(*tree, name), about = text_in(tree->find("about"));
    prepared.scenarios.push_back({std::move(name), std::move(title), std::move(about), std::move(*tree)});
  }
  tell_scenarios_apart(prepared);
}

/// What varies, as the plan has it: the last axis changes fastest.
void set_axes(std::size_t number, const Plan& plan, Configuration& c) {
  c.values.resize(plan.axes.size());
  for (std::size_t a = plan.axes.size(); a-- > 0;) {
    const auto& values = plan.axes[a].values;
    if (values.empty()) return;
    c.values[a] = values[number % values.size()];
    number /= values.size();
  }
}

void read_configurations(SQLite::Database& db, Prepared& prepared) {
  const Plan& plan = prepared.plan;
  SQLite::Statement rows(db, "SELECT scenario, variant, scenario_hash FROM configuration ORDER BY id");
  while (rows.executeStep()) {
    Configuration c;
    c.scenario = static_cast<std::size_t>(rows.getColumn(0).getInt64());
    c.variant = c.overrides.variant = rows.getColumn(1).getString();
    c.scenario_hash = read_fingerprint(rows.getColumn(2).getString()).value_or(0);
    c.overrides.sets = plan.sets;
    set_axes(prepared.configurations.size(), plan, c);
    prepared.configurations.push_back(std::move(c));
  }
  const auto of = [&](SQLite::Statement& row) -> Configuration* {
    const auto id = static_cast<std::size_t>(row.getColumn(0).getInt64());
    return id < prepared.configurations.size() ? &prepared.configurations[id] : nullptr;
  };
  SQLite::Statement settings(db, "SELECT configuration, value FROM setting ORDER BY rowid");
  while (settings.executeStep()) {
    Configuration* c = of(settings);
    if (c == nullptr || c->settings.size() == plan.axes.size()) continue;
    const std::string value = settings.getColumn(1).getString();
    c->overrides.sets.push_back(plan.axes[c->settings.size()].name + "=" + value);
    c->settings.push_back(value);
  }
  SQLite::Statement expectations(
      db,
      "SELECT configuration, name, mode, claim, points, meant_to_fail FROM expectation ORDER BY configuration, number");
  while (expectations.executeStep())
    if (Configuration* c = of(expectations))
      c->expectations.push_back({expectations.getColumn(1).getString(), expectations.getColumn(2).getString(),
                                 expectations.getColumn(3).getString(), expectations.getColumn(4).getInt64(),
                                 expectations.getColumn(5).getInt() != 0});
  SQLite::Statement sampled(db, "SELECT configuration, what FROM sampled ORDER BY configuration, number");
  while (sampled.executeStep())
    if (Configuration* c = of(sampled)) c->sampled.push_back(sampled.getColumn(1).getString());
  if (!db.tableExists("advice")) return;
  SQLite::Statement advice(db, "SELECT configuration, text, text_es FROM advice ORDER BY rowid");
  while (advice.executeStep())
    if (Configuration* c = of(advice))
      c->advice.push_back({advice.getColumn(1).getString(), advice.getColumn(2).getString()});
  SQLite::Statement left(db, "SELECT configuration FROM left_to_operator");
  while (left.executeStep())
    if (Configuration* c = of(left)) c->is_left_to_operator = true;
}

void read_measures(SQLite::Database& db, int format, Prepared& prepared) {
  constexpr Unit kUnits[] = {Unit::none, Unit::duration,   Unit::bytes, Unit::bandwidth,
                             Unit::rate, Unit::proportion, Unit::money, Unit::byte_price};
  constexpr Better kBetter[] = {Better::neutral, Better::less, Better::more};
  // In format 1 flags are what may be unknown, has no unit and is no statistic.
  SQLite::Statement rows(db, format == 1
                                 ? "SELECT name, unit, if_absent IS NOT NULL, better, help, "
                                   "if_absent IS NULL AND unit = '' AND name NOT LIKE '%)', '', '' FROM "
                                   "measure ORDER BY id"
                                 : "SELECT name, unit, if_absent IS NOT NULL, better, help, is_flag, "
                                   "heading_es, help_es FROM measure ORDER BY id");
  const auto text = [&](int column) { return rows.getColumn(column).getString(); };
  while (rows.executeStep()) {
    MeasureEntry entry;
    entry.name = text(0);
    entry.unit = storing::of_word(text(1), kUnits);
    entry.is_zero_if_absent = rows.getColumn(2).getInt() != 0;
    entry.better = storing::of_word(text(3), kBetter);
    entry.help = {text(4), text(7)};
    entry.type = rows.getColumn(5).getInt() != 0 ? ValueType::flag : ValueType::number;
    entry.spanish = text(6);
    prepared.measure_by_name.emplace(entry.name, static_cast<std::uint32_t>(prepared.measures.size()));
    prepared.measures.push_back(std::move(entry));
  }
  storing::read_meanings(db, !prepared.plan.study.is_null(), prepared.measures);
  storing::rename_former_percentiles(prepared);
  // In files without this table, the names of the measures say what is harm.
  if (!db.tableExists("harm")) return;
  constexpr Harm kHarms[] = {Harm::by_name, Harm::none, Harm::lost_data, Harm::violation};
  SQLite::Statement harms(db, "SELECT measure, kind FROM harm");
  while (harms.executeStep())
    if (const auto m = static_cast<std::size_t>(harms.getColumn(0).getInt64()); m < prepared.measures.size())
      prepared.measures[m].harm = storing::of_word(harms.getColumn(1).getString(), kHarms);
}

void read_filled(SQLite::Database& db, int format, Prepared& prepared) {
  SQLite::Statement rows(db, format == 1
                                 ? "SELECT scenario, alternative, field, value, why, '' FROM filled"
                                 : "SELECT scenario, alternative, field, value, why, why_es FROM filled");
  const auto text = [&](int column) { return rows.getColumn(column).getString(); };
  while (rows.executeStep())
    prepared.filled.push_back({static_cast<std::size_t>(rows.getColumn(0).getInt64()),
                               text(1),
                               text(2),
                               text(3),
                               {text(4), text(5)}});
}

/// Whether each row of the plan has its configuration, and each configuration its scenario.
bool is_whole(const Prepared& prepared) {
  std::size_t each = prepared.plan.variants.size();
  for (const Axis& axis : prepared.plan.axes) each *= axis.values.size();
  const auto& all = prepared.configurations;
  if (all.empty() || all.size() != each * prepared.scenarios.size()) return false;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (all[i].scenario != i / each || all[i].settings.size() != prepared.plan.axes.size()) return false;
  return true;
}

/// Takes what an older file lacks from today's metrics of the same names: the main result, and in format 1
/// Spanish.
void add_declarations(const Registry& registry, int format, Prepared& prepared) {
  for (std::size_t s = 0; s < prepared.scenarios.size(); ++s) {
    const Configuration& first = prepared.configurations[s * prepared.configurations_each()];
    Problems ignored;
    const auto blueprint =
        blueprint_despite_mistakes(prepared.scenarios[s].tree, prepared.plan.scenarios[s].path, registry,
                                   first.overrides, prepared.plan.limits, ignored, prepared.plan.seeds.first);
    if (!blueprint) continue;
    for (MeasureSource& source : measure_sources(*blueprint, prepared.plan.measures)) {
      auto known = prepared.measure_by_name.find(source.entry.name);
      if (known == prepared.measure_by_name.end()) {
        // See rename_former_percentiles().
        known = prepared.measure_by_name.find(name_of_answers(source.entry.name));
        if (!source.entry.spanish.empty()) source.entry.spanish += " (con éxito)";
      }
      if (known == prepared.measure_by_name.end()) continue;
      MeasureEntry& entry = prepared.measures[known->second];
      if (source.entry.meaning.main) entry.meaning.main = source.entry.meaning.main;
      if (format > 1) continue;
      entry.spanish = std::move(source.entry.spanish);
      entry.help.es = std::move(source.entry.help.es);
    }
  }
}

/// A scenario that this program cannot read has an empty contestant.
void add_contestants(const Registry& registry, Prepared& prepared) {
  for (Configuration& c : prepared.configurations) {
    Problems ignored;
    const auto scenario =
        read_scenario(with_one_variant(prepared.scenarios[c.scenario].tree, c.variant),
                      prepared.plan.scenarios[c.scenario].path, registry, c.overrides, ignored);
    if (!scenario) continue;
    c.contestant = contestant_of(*scenario, prepared.plan.seeds.first);
    // Version 0.1.0 stored this for every scenario with Erlang nodes.
    if (prepared.version == "0.1.0" && c.contestant.strategy.empty()) c.is_left_to_operator = false;
  }
}

}  // namespace

Plan storing::read_plan_of(SQLite::Database& db, const std::string& path, const Found& found) {
  Plan plan;
  plan.version = found.version;
  std::vector<std::string> ignored_paths;
  Problems problems;
  const std::string stored = json_with_path_texts(db.execAndGet("SELECT plan FROM batch").getString());
  const auto tree = read_json(stored, path, problems);
  if (!tree || !read_plan(*tree, path, plan, ignored_paths, problems)) throw BadInput(std::move(problems));
  SQLite::Statement scenarios(db, "SELECT path, text FROM scenario ORDER BY id");
  while (scenarios.executeStep())
    plan.scenarios.push_back(
        {path_of_text(scenarios.getColumn(0).getString()), scenarios.getColumn(1).getString(), true});
  return plan;
}

bool is_results_file(const std::string& path) {
  std::error_code none;
  // A pipe would lose what is looked at.
  return std::filesystem::is_regular_file(path, none) && storing::begins_as_sqlite(path);
}

Plan stored_plan(const std::string& path) {
  return read_results(
      path, [&](SQLite::Database& db, const Found& found) { return read_plan_of(db, path, found); });
}

Prepared stored_batch(const std::string& path, const Registry& registry) {
  return read_results(path, [&](SQLite::Database& db, const Found& found) {
    Prepared prepared;
    prepared.version = found.version;
    prepared.commit = found.commit;
    prepared.hash = read_fingerprint(found.plan_hash).value_or(0);
    prepared.plan = read_plan_of(db, path, found);
    read_scenarios(db, prepared);
    read_configurations(db, prepared);
    read_measures(db, found.format, prepared);
    read_filled(db, found.format, prepared);
    if (!is_whole(prepared)) refuse(path, say(sentence::store_damaged, say(kStoredNotWhole)));
    if (!db.tableExists("meaning")) add_declarations(registry, found.format, prepared);
    add_contestants(registry, prepared);
    return prepared;
  });
}

}  // namespace netsplit::batch
