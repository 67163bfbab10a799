#pragma once
// The result of a hunt: the text of a small scenario, and what its run says of itself. The run is that of the
// text as it is read again, so what is written is what was run.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/hunt/shrink.hpp"
#include "sim/report/report.hpp"

namespace netsplit::hunt {

struct Finding {
  /// The scenario, ready to be written; ends with a line feed.
  std::string text;
  /// One sentence: when it breaks, and how it came to that.
  UserText sentence;
  RunReport report;
  /// The events that led to the violation, from the cause to the effect. Empty if they are not known.
  std::vector<WhyStep> events{};
  /// If the claim is about a property of the cluster: its meaning, and the nodes. Otherwise empty.
  UserText state{};
  std::shared_ptr<const Blueprint> blueprint{};
};

/// Requires what shrink() returned. Throws CheckFailed if the text that is read again runs another way.
Finding make_finding(const Quarry& quarry, const Shrunk& found, const Registry& registry,
                     const RunLimits& limits);

}  // namespace netsplit::hunt
