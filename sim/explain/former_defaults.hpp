#pragma once
// Finds the defaults of earlier releases with which a failed expectation is as expected. A scenario does not
// record its release, so only a repeated run can show that an upgrade has changed its result.

#include <cstddef>
#include <vector>

#include "sim/explain/explainer.hpp"
#include "sim/run/library.hpp"

namespace netsplit {

struct FormerDefault {
  /// The position of the first expectation that the note names.
  std::size_t expectation = 0;
  /// Names the expectations, the release, the settings and the changes.
  UserText note;
};

/// Examines the first `stated` expectations of a finished run of the file. All repetitions together have at
/// most kMostEventsBesides events. They end early if `keep_going` returns false.
std::vector<FormerDefault> former_defaults(const Simulation& simulation, std::size_t stated,
                                           const ScenarioFile& file, const Overrides& overrides,
                                           const KeepGoing& keep_going = {});

}  // namespace netsplit
