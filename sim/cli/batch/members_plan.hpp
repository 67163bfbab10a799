#pragma once
// Turns the flags that describe a cluster into a plan for `review` and `batch`.

#include <optional>
#include <string>
#include <vector>

#include "sim/batch/prepare.hpp"
#include "sim/cli/batch/members_flags.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/clusters/advice/study_plan.hpp"
#include "sim/run/library.hpp"

namespace netsplit::cli {

/// Collects the flags for the fields from `first` to `last`, without any check.
advice::TypedFields typed_fields(const Arguments& arguments, config::Field first, config::Field last);

/// Whether the flags give the members of a cluster, or their number. Throws BadInput.
bool describes_members(const Arguments& arguments);

struct MembersPlan {
  advice::Campaign campaign;
  /// The files of --config.
  std::optional<config::Settings> settings{};
};

/// Nothing without --members and --nodes. Throws BadInput.
std::optional<MembersPlan> members_plan(const Arguments& arguments, const Terminal& terminal);

/// Adds the scenarios, as files in `folder` unless that is empty. Also adds the strategies, timeouts and
/// seeds that the arguments leave open.
void add_members(const MembersPlan& members, const Arguments& arguments, const std::string& folder,
                 batch::Plan& plan);

/// Applies --rates and --lease, which need no new runs. Throws BadInput.
void revise_study(const Arguments& arguments, batch::Plan& plan);

/// Lists the members, with their roles and zones.
std::string preface(const MembersPlan& members, Language language);

/// Writes the plan's scenarios to their paths in this folder, and creates it. Throws OutputError.
void write_scenarios(const batch::Plan& plan, const std::string& folder);

}  // namespace netsplit::cli
