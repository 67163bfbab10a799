#pragma once
// The line that says how a whole run ends, and the claim that *Why?* tests to explain it.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::gui {

struct RunResult {
  /// The harm that lasts or else the gravest fact, and the next one. Each is a sentence in lower case,
  /// without a full stop. Only `rest` may be empty.
  UserText lead{}, rest{};
  bool is_bad = false;
  /// A condition that is false at the end because of `lead`. May be empty.
  std::string condition{};
  /// Instead of a condition: the unmet expectation that `lead` names.
  std::optional<std::size_t> expectation{};
  /// The words for a run in which the subject holds. Empty if that run only has a smaller number.
  UserText cured{};
  /// The facts for which the line has no room, in the same form and order.
  std::vector<UserText> others{};

  bool has_reason() const { return !condition.empty() || expectation.has_value(); }
  /// All facts.
  UserText whole() const;
};

/// The positions of the first `stated` expectations that fail. A lesson adds further ones.
std::vector<std::size_t> failed_expectations(const Simulation& run, std::size_t stated);
/// How many of them the run could not test. The invariants of protocols do not count.
std::size_t untested_expectations(const Simulation& run, std::size_t stated);

RunResult result_of(const Simulation& run, std::size_t stated);

}  // namespace netsplit::gui
