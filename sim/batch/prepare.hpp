#pragma once
// A plan made ready: every configuration of it has been read and checked, and it is known what will be
// measured.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/batch/choices.hpp"
#include "sim/batch/contest.hpp"
#include "sim/batch/plan.hpp"
#include "sim/node/registry.hpp"
#include "sim/report/measures/measures.hpp"
#include "sim/scenario/overrides.hpp"
#include "sim/scenario/scenario.hpp"

namespace netsplit::batch {

/// One expectation of a configuration, as its table and its results name it.
struct ExpectationEntry {
  std::string name, mode, claim;
  std::int64_t points = 1;
  bool meant_to_fail = false;
};

/// A scenario under one variant and one value of each axis: what is run once for each seed.
struct Configuration {
  std::size_t scenario = 0;
  std::string variant;
  /// By axis: as the axis has it, and as it is set in this scenario.
  std::vector<std::string> values, settings;
  /// All of them and those of the plan; no seed.
  Overrides overrides;
  std::uint64_t scenario_hash = 0;
  std::vector<ExpectationEntry> expectations;
  std::vector<std::string> sampled;
  /// What `run` warns of before it begins, each once.
  std::vector<UserText> advice;
  /// A layer that could react to faults is set to leave them to an operator.
  bool is_left_to_operator = false;
  Contestant contestant{};
};

struct ScenarioEntry {
  std::string name;
  UserText title, about;
  Json tree;
};

struct Prepared {
  /// The program that made it ready, as its results name it. The commit is empty where it is not known.
  std::string version, commit;
  /// Its axes have no "all" any more.
  Plan plan;
  std::uint64_t hash = 0;
  std::vector<ScenarioEntry> scenarios;
  /// Scenario by scenario, as many for each.
  std::vector<Configuration> configurations;
  /// The measures of all configurations; a row names them by position.
  std::vector<MeasureEntry> measures;
  std::map<std::string, std::uint32_t, std::less<>> measure_by_name;
  std::vector<Filled> filled;

  std::size_t configurations_each() const { return configurations.size() / scenarios.size(); }
  std::uint64_t rows() const { return configurations.size() * plan.seeds.count(); }
  const Configuration& configuration_of(std::uint64_t row) const {
    return configurations[static_cast<std::size_t>(row / plan.seeds.count())];
  }
  std::uint64_t seed_of(std::uint64_t row) const { return plan.seeds.first + row % plan.seeds.count(); }
  /// The words that repeat a row from a command line: file, seed, variant, settings.
  Overrides overrides_of(std::uint64_t row) const;
};

/// Whether the rows of a scenario differ in their strategy against split brains.
bool compares_strategies(const Prepared& prepared);
/// Whether the axis at that position changes that strategy, or its parameters.
bool is_strategy_axis(const Prepared& prepared, std::size_t axis);

/// Whether every row of the scenario should meet this expectation. The scenario's "constraints" can exclude
/// it.
bool is_constraint(const ExpectationEntry& expectation, const ScenarioEntry& scenario);

/// Reads and checks every configuration, under the first seed. Nothing, and all problems, if one is wrong.
std::optional<Prepared> prepare(Plan plan, const Registry& registry, Problems& problems);

}  // namespace netsplit::batch
