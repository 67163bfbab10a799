#pragma once
// Says where the servers and the arbiters of a database are in the runs.

#include "sim/clusters/advice/study.hpp"

namespace netsplit::advice {

/// Clauses that follow the study's title, each after a semicolon. Empty for a study without hosts.
UserText layout_text(const Study& study);

}  // namespace netsplit::advice
