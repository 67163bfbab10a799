#pragma once
// The settings that compete in a study, and their lines for application.conf.

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/batch/prepare.hpp"
#include "sim/clusters/advice/study.hpp"
#include "sim/clusters/config/settings.hpp"

namespace netsplit::advice {

inline constexpr std::string_view kStrategyParameter = batch::kStrategiesAxis,
                                  kStableAfterParameter = "split-brain.stable-after";

/// Returns the parameter that a setting or an axis changes: "stable-after=7s" changes kStableAfterParameter.
std::string parameter_of(std::string_view setting);

/// Applies a value of --set. Strings end here: all other code reads the result.
config::Parameters with_set(config::Parameters settings, std::string_view set);
/// Whether the plan sets or varies the parameter.
bool mentions(const batch::Plan& plan, std::string_view parameter);

enum class Availability : std::uint8_t {
  available,
  needs_lease,  ///< the user has not said that there is a lease service
  historical,
  needs_operator,
  own,  ///< a strategy of this program, which Akka and Pekko lack
};

struct Candidate {
  /// "static-quorum 5"
  std::string strategy;
  /// stable-after and the other choices that vary, by their short names: {"stable-after", "20s"}.
  std::vector<std::pair<std::string, std::string>> timeouts;
  /// Tells it from the other candidates: "keep-majority", "keep-majority 45s".
  std::string label;
  config::Parameters settings;
  Availability availability = Availability::available;
  /// The distance from the defaults.
  std::size_t changes = 0;
  /// The first warning about its settings. May be empty.
  UserText warning;
  /// Positions among the configurations of a scenario. There are several if a condition varies, and none
  /// if the plan lacks the candidate.
  std::vector<std::size_t> configurations;
  /// A search has added it. It does not compete in the rule.
  bool is_variation = false;
  /// A warning that holds only while a rollout adds members. It rejects nothing. May be empty.
  UserText caveat{};
  /// Only for a database: "Patroni", and the keys that differ from its defaults, with their values.
  std::string manager{}, keys{};
};

/// In the order of the plan.
std::vector<Candidate> candidates_of(const Study& study, const batch::Prepared& prepared);

/// Returns the lines of HOCON that make these settings.
std::vector<std::string> configuration_lines(const Candidate& candidate, const Study& study);

}  // namespace netsplit::advice
