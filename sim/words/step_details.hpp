#pragma once
// The keys of a step in words, apart from its nodes and links. Each key that differs from its default is
// named.

#include "sim/base/text.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit {

struct StepDetails {
  /// The keys that the sentence about the step's begin states in its own words: "rejected", "new name".
  UserText stated{};
  /// All other keys: "away 5 s". The sentence adds them as a remark.
  UserText further{};
};

/// Leaves out the command of `do`, whose text depends on the nodes that it finds in the run.
StepDetails details_of(const Step& step, const Blueprint& blueprint);

}  // namespace netsplit
