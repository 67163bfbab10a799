#pragma once
// From a file to a run: the one door by which the command line, batches and the window come to simulations.

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "sim/base/invariant.hpp"
#include "sim/node/registry.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/overrides.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit {

class Simulation;

/// A parsed scenario made ready to run: read, its names looked up, its claims parsed. `seed` takes the place
/// of the one that the scenario says. Null when there was an error; `problems` has all of them, and warnings.
/// A mistake is an error, so every command refuses the same scenarios.
std::shared_ptr<const Blueprint> blueprint_of(const Json& tree, const std::string& path,
                                              const Registry& registry, const Overrides& overrides,
                                              const RunLimits& limits, Problems& problems,
                                              std::optional<std::uint64_t> seed = {});

/// The same for an editor, or for reading what was stored: mistakes stay warnings, and the scenario lists
/// them in `refusals`. A simulation of such a blueprint handles no event.
std::shared_ptr<const Blueprint> blueprint_despite_mistakes(const Json& tree, const std::string& path,
                                                            const Registry& registry,
                                                            const Overrides& overrides,
                                                            const RunLimits& limits, Problems& problems,
                                                            std::optional<std::uint64_t> seed = {});

/// A scenario's file, read once. The base and every variant are made ready from it.
class ScenarioFile {
 public:
  /// A path, a shipped scenario ("arena/3-2") or "-", standard input. What is wrong comes with blueprint().
  explicit ScenarioFile(const std::string& path);
  /// A scenario that is in no file; `name` stands for one in problems.
  ScenarioFile(std::string name, Json tree) : path_(std::move(name)), tree_(std::move(tree)) {}

  /// Null when there was an error; `problems` has all of them, and warnings.
  std::shared_ptr<const Blueprint> blueprint(const Registry& registry, const Overrides& overrides,
                                             const RunLimits& limits, Problems& problems) const;
  /// The same file without its other variants. Each reading checks all variants of a file, so reading one
  /// variant after another would take quadratic time. Requires a base without errors.
  ScenarioFile with_only(std::string_view variant) const;
  /// Whether a report or a table of fingerprints means this scenario by that hash, also one of an earlier
  /// version. `scenario`: what blueprint() read with these overrides.
  bool has_hash(std::uint64_t hash, const Overrides& overrides, const Scenario& scenario) const;

 private:
  std::string path_;
  std::optional<Json> tree_;
  Problems problems_;
};

/// Where a CHECK failed in a run, and what leads there again.
struct RunFailure {
  SimTime time{};
  /// Events before it.
  std::uint64_t events = 0;
  /// The node whose event it was; empty if that is not known.
  std::string node;
  std::uint64_t seed = 1;
  std::string what;
  /// Whose code it was: "my-gossip.on_timer(round)".
  std::string code{};
  /// `what` in Spanish, where it is known.
  std::string spanish{};

  const std::string& says(Language language) const {
    return language == Language::spanish && !spanish.empty() ? spanish : what;
  }
};

/// A CHECK failed in a run: ends that run only.
class RunFailed : public CheckFailed {
 public:
  explicit RunFailed(RunFailure failure)
      : CheckFailed(UserText{failure.what, failure.spanish}), failure_(std::move(failure)) {}
  const RunFailure& failure() const { return failure_; }

 private:
  RunFailure failure_;
};

/// Where no handler failed, it finds the node by running the same blueprint once more, up to there: a run
/// that goes well pays nothing.
RunFailure locate_failure(const Simulation& failed, const CheckFailed& error);

/// The same of the exception that is being handled; std::bad_alloc is thrown again, as it is nobody's fault.
/// `failed`: null if there was no simulation yet.
RunFailure locate_exception(const Simulation* failed, std::uint64_t seed);
/// What failed, and in whose code: a CHECK tells its file and line by itself.
UserText reason_of(const RunFailure& failure);

/// The fingerprint that hex_groups() wrote; spaces do not count. Nothing if it is none.
std::optional<std::uint64_t> read_fingerprint(std::string_view text);

}  // namespace netsplit
