#pragma once
// Finds the assumed parameters of a comparison, and plans the runs that test whether its answer rests on
// them.

#include <string>
#include <vector>

#include "sim/batch/answer.hpp"
#include "sim/batch/prepare.hpp"

namespace netsplit::batch {

struct Assumption {
  /// As --set takes it: "deployment.endpoints-lag".
  std::string name;
  Duration value{0};

  /// "deployment.endpoints-lag=1s"
  std::string setting() const;
};

/// Returns the parameters that are declared as assumed, and that the comparison does not vary. Omits those
/// that are 0, because halving and tripling would not change them.
std::vector<Assumption> assumptions_of(const Prepared& prepared);

/// Returns a batch of only those rows, with another value of an assumed parameter. `rows` are ascending
/// positions in each table. The batch fits no results file, so keep its store in memory.
Prepared with_assumption(const Prepared& prepared, const std::vector<std::size_t>& rows,
                         const Assumption& other);

/// The outcome of such a batch.
struct AssumptionTrial {
  Assumption assumed, tried;
  /// The name of the setting that wins now. Empty if there is no recommendation.
  std::string winner;
};
/// Returns one sentence that says how the trial changes the recommendation. It begins with a space.
std::string trial_text(const AssumptionTrial& trial, Language language);

/// Returns the note that names assumptions that nobody has varied. Requires at least one.
AnswerNote untested_note(const std::vector<Assumption>& assumptions, Language language);

}  // namespace netsplit::batch
