#pragma once
// Turns "SBR took decision" lines into the views that `decide` takes.

#include <vector>

#include "sim/clusters/config/hocon.hpp"
#include "sim/clusters/members_json.hpp"

namespace netsplit::logs {

struct LoggedDecision {
  clusters::MembersAnswer view;
  /// The decision that the line states.
  UserText sentence;
};

/// Returns the first decision of each node in a text. Throws BadInput if no line has a whole view.
std::vector<LoggedDecision> logged_decisions(const config::SourceFile& file);

}  // namespace netsplit::logs
