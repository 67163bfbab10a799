#pragma once
// Reads --config, --product and --env, and applies the settings to a scenario or a plan.

#include <optional>
#include <string>
#include <vector>

#include "sim/batch/plan.hpp"
#include "sim/cli/batch/members_plan.hpp"
#include "sim/clusters/config/settings.hpp"

namespace netsplit::cli {

/// Reads --config, --product, --env and -D, but no file. Throws BadInput.
config::SettingsRequest settings_request(const Arguments& arguments);
/// Throws BadInput for --product or --env, which need a settings file.
void check_needs_no_settings(const Arguments& arguments);

/// Reads --config. Also prints the keys without effect, and refuses a provider that netsplit lacks.
std::optional<config::Settings> configured(const Arguments& arguments, const Terminal& terminal);

/// Adds --config to a plan that has its scenarios. --set and --over win. In a study of a cluster, the file's
/// strategy and stable-after compete with the usual ones.
void add_config(const Arguments& arguments, const Terminal& terminal,
                const std::optional<MembersPlan>& members, batch::Plan& plan);

}  // namespace netsplit::cli
