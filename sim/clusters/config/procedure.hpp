#pragma once
// The steps that change settings on a running cluster. Only a key that declares its steps can be recommended.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/clusters/config/changes.hpp"

namespace netsplit::config {

/// The least disruptive one first.
enum class Rollout : std::uint8_t { live, rolling_restart, full_restart };
inline constexpr std::string_view kRollouts[] = {"live", "rolling-restart", "full-restart"};

/// Where the operator carries a step out.
enum class StepPlace : std::uint8_t { cluster, one_node, primary, each_server, each_sentinel, each_replica };
inline constexpr std::string_view kStepPlaces[] = {"cluster",     "one-node",      "primary",
                                                   "each-server", "each-sentinel", "each-replica"};

struct ProcedureStep {
  /// The operator must stop if a condition does not hold. A check may need some time until it holds.
  enum class Kind : std::uint8_t { condition, backup, change, check, undo };
  Kind kind = Kind::change;
  StepPlace place = StepPlace::cluster;
  UserText text;
  /// For a shell, unless the text names a remote shell of Erlang or Elixir, or lines of a settings file.
  std::vector<std::string> commands{};
  /// The output of the commands must contain each of these texts.
  std::vector<std::string> shows{};
};
inline constexpr std::string_view kStepKinds[] = {"condition", "backup", "change", "check", "undo"};

struct Procedure {
  Rollout rollout = Rollout::live;
  /// In their order. The conditions come before the first change, and the steps that undo it come last.
  std::vector<ProcedureStep> steps{};
};

/// Whether each key declares its steps, and the product's version has it.
bool can_recommend(const std::vector<Change>& changes, const Product& product);

/// Requires keys that declare their steps. `master` is Sentinel's name for the primary, or empty if it is not
/// known.
Procedure procedure_for(const std::vector<Change>& changes, const Product& product,
                        std::string_view master = {});
/// The same for the cluster that these files describe. The commands name its files, and suit its shell.
Procedure procedure_from(const std::vector<Change>& changes, const Settings& files);

}  // namespace netsplit::config
