#pragma once
// From the words of a command line to scenarios.

#include <string>
#include <vector>

#include "sim/cli/shell/command.hpp"
#include "sim/run/library.hpp"

namespace netsplit::cli {

/// A directory is every scenario below it, in the order of their names; a file is itself, there or not. Other
/// JSON files of a directory are left out. Throws BadInput for a directory without
/// any scenario.
std::vector<std::string> scenario_files(const std::vector<std::string>& words);

/// A scenario's file, or the split that the path names. Throws BadInput.
ScenarioFile scenario_file(const std::string& path);
/// The same. It also adds the settings of --config to the overrides, unless they already have them.
ScenarioFile configured_scenario(const std::string& path, const Arguments& arguments,
                                 const Terminal& terminal, Overrides& overrides);

/// The names under which files are listed: without the folder that all of them share, and without ".json".
/// Requires a file.
std::vector<std::string> short_names(const std::vector<std::string>& files);

/// The settings of a variant that `sets` (NAME=VALUE) replace: "timeout=70s". Empty if there is none, or if
/// the file cannot be read a second time.
std::string replaced_settings(const std::string& path, const std::string& variant,
                              const std::vector<std::string>& sets);

}  // namespace netsplit::cli
