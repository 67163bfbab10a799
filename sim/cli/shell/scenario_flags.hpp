#pragma once
// Shared by several verbs: the flags that change a scenario, and how a run is driven from a terminal.

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "sim/base/shell_word.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/explain/explainer.hpp"
#include "sim/run/library.hpp"
#include "sim/run/replay_line.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::cli {

/// --seed, --set, --variant, --max-events, --program.
std::vector<Flag> scenario_flags();
/// --config, --product, --env.
std::vector<Flag> config_flags();
/// --lang, --color, --ascii: every verb has them.
std::vector<Flag> terminal_flags();

/// Reads the flags. Throws BadInput.
Overrides overrides_of(const Arguments& arguments);
RunLimits limits_of(const Arguments& arguments);
/// The same as they were given, apart from --variant: for lines that repeat a run.
std::vector<std::string> given_overrides(const Overrides& overrides);

/// The scenario made ready; its warnings go to standard error. Throws BadInput with all its errors. A path
/// may name a fault of a live cluster: "members.json#half-cut".
std::shared_ptr<const Blueprint> load(const std::string& path, const Overrides& overrides,
                                      const RunLimits& limits, const Terminal& terminal);
std::shared_ptr<const Blueprint> load(const ScenarioFile& file, const Overrides& overrides,
                                      const RunLimits& limits, const Terminal& terminal);
/// The same, but it adds the warnings to `warnings`, and prints nothing.
std::shared_ptr<const Blueprint> load(const ScenarioFile& file, const Overrides& overrides,
                                      const RunLimits& limits, const Terminal& terminal, Problems& warnings);

/// The command that repeats a run.
std::string replay_line(const Terminal& terminal, const std::string& file, const Overrides& overrides,
                        std::uint64_t seed);
/// "again: ./netsplit run …"
std::string again_line(const Terminal& terminal, const std::string& replay);
/// Explains a failure, with the command that leads there again.
std::string run_failure_text(const RunFailure& failure, const Terminal& terminal, const std::string& replay);

/// Runs to the end, with progress on a terminal.
/// Returns the signal that interrupted it, or 0; then the simulation is finished in its judge too. Throws
/// RunFailed.
int run_to_end(Simulation& simulation, const Terminal& terminal);
/// The same for an explainer's run. A signal stops the run.
int run_to_end(Explainer& explainer, const Terminal& terminal);
/// Calls `work` with a callback that shows the progress of repeated runs, and pauses them after a signal.
/// Returns that signal, or 0.
int repeat_runs(const Terminal& terminal, const std::function<void(const KeepGoing&)>& work);

}  // namespace netsplit::cli
