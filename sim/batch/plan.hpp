#pragma once
// A plan: which scenarios are run, with what settings, under which seeds. A row of its results is one run;
// rows are numbered in the order scenario, variant, axes (the last one fastest), seed.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/batch/values.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::batch {

/// The axis of --strategies, and of the key "strategies" of a plan.
inline constexpr std::string_view kStrategiesAxis = "split-brain.strategy";

struct PlannedScenario {
  /// As it was named; for errors and for the commands that replay.
  std::string path;
  /// The bytes of the file.
  std::string text;
  /// It comes from a results file.
  bool is_stored = false;
};

/// One thing that varies besides seeds: a name as of `--set` and its values.
struct Axis {
  std::string name;
  std::vector<std::string> values;
};

struct Plan {
  std::vector<PlannedScenario> scenarios;
  /// Empty is the base.
  std::vector<std::string> variants = {""};
  /// For every run, as `--set` has them.
  std::vector<std::string> sets;
  std::vector<Axis> axes;
  SeedRange seeds;
  RunLimits limits;
  /// Metrics that are measured only on request, or only in part.
  std::vector<std::string> measures;
  /// By path: hash_of() each scenario when the plan was written. Empty for a plan that was typed.
  std::map<std::string, std::uint64_t> written_for;
  /// Of a plan from a results file: the netsplit that ran it.
  std::string version;
  /// Describes the cluster and the faults that the scenarios stand for (sim/clusters/advice/study.hpp). It
  /// does not affect the runs. Null in any other plan.
  Json study{};
  /// The hashes of the user's programs, by name. A plan never has their commands.
  std::map<std::string, std::uint64_t> programs{};
};

/// Returns an error for each program of the plan that is not loaded, and a warning for each that has changed.
Problems check_programs(const Plan& plan, const LoadedPrograms& loaded);

/// Most runs of one plan.
inline constexpr std::uint64_t kMostRows = 100'000'000;

/// Words for all alternatives of a choice among an axis' values. The word is the alternative itself where a
/// choice has one of that name.
inline constexpr std::string_view kAllAlternatives = "*", kAllAlternativesWord = "all";

/// The file's bytes; "-" is standard input, called "stdin". Nothing, and a problem, if it cannot be read.
std::optional<PlannedScenario> read_planned(const std::string& path, Problems& problems);

/// The scenario's tree. Where it is the one that a stored plan was written for, a variant `base` has another
/// name: older versions had it, and took the word for the file itself. Nothing, and problems, if it does not
/// parse.
std::optional<Json> read_planned_tree(const Plan& plan, const PlannedScenario& planned, Problems& problems);

/// Identifies what a scenario does, and the topology's file that it names: not its layout, nor its texts for
/// people.
std::uint64_t hash_of(const PlannedScenario& scenario);
/// Whether a stored plan means the scenario by that hash. The oldest hashes also cover its texts.
bool is_hash_of(std::uint64_t hash, const PlannedScenario& scenario);
/// The bytes of the topology's file that a scenario of this path names; empty if it names none.
std::string topology_beside(const Json& scenario, const std::string& path);

/// A plan as JSON: scenarios, scenario-hashes, variants, set, over, seeds, max-events, measures. Members may
/// be left out; values of `over` are lists, or texts as read_values() takes them. Scenario files are looked
/// for from the current folder. Adds to `plan`, so that flags and a file go together. False, and problems, if
/// something is wrong.
bool read_plan(const Json& tree, const std::string& file, Plan& plan,
               std::vector<std::string>& scenario_paths, Problems& problems);

/// The same as JSON, with paths for scenarios.
std::string to_json(const Plan& plan);

/// Identifies the plan by its settings and what the scenarios say, not where they are or how they are laid
/// out.
std::uint64_t plan_hash(const Plan& plan);
/// The same, with the topologies' files that the scenarios name. Results files store it.
std::uint64_t hash_with_topologies(const Plan& plan);

/// Whether results of the one are also results of the other: the plans are the same, apart from texts for
/// people in their scenarios. `stored_hash`: hash_with_topologies(stored) when it was stored.
bool have_same_runs(const Plan& stored, std::uint64_t stored_hash, const Plan& plan);

}  // namespace netsplit::batch
