#pragma once
// Reads --config, --product and --env, and applies the settings to a scenario or a plan.

#include <optional>
#include <string>
#include <vector>

#include "sim/batch/plan.hpp"
#include "sim/cli/batch/members_plan.hpp"
#include "sim/clusters/config/settings.hpp"

namespace netsplit::cli {

/// Reads the files with --product and --env, and prints their warnings. Nothing without files. Throws
/// BadInput.
std::optional<config::Settings> settings_from(const std::vector<std::string>& paths,
                                              const Arguments& arguments, const Terminal& terminal,
                                              bool reads_databases = false);

/// Reads --config. Also prints the keys without effect, and refuses a provider that netsplit lacks.
std::optional<config::Settings> configured(const Arguments& arguments, const Terminal& terminal);

/// Adds --config to a plan that has its scenarios. --set and --over win. In a study of a cluster, the file's
/// strategy and stable-after compete with the usual ones.
void add_config(const Arguments& arguments, const Terminal& terminal,
                const std::optional<MembersPlan>& members, batch::Plan& plan);

}  // namespace netsplit::cli
