#pragma once
// Judges one finished run for `netsplit check`.

#include "sim/cli/check/check_result.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::cli {

struct VerdictOptions {
  /// A warning or an idle fault fails the run.
  bool is_strict = false;
  bool shows_answers = false;
};

/// The judge of the run has the claims of questions too, after the expectations of `blueprint`.
Checked verdict_of_run(const Simulation& simulation, const Blueprint& blueprint,
                       const VerdictOptions& options, Language language);

}  // namespace netsplit::cli
