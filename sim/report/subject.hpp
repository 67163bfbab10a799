#pragma once
// The subjects that `why` explains. Each line of a report has one, so no front end has to parse a line.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/causes/why.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

/// The position of an expectation in its scenario, from 0.
struct ExpectationIndex {
  std::size_t value = 0;
};

/// The marks of one line of "What happened".
struct MarkLine {
  /// Positions in Story::marks(). Not empty. The chain of events explains the first one.
  std::vector<std::uint32_t> marks;
  /// The times of other lines with the same sentence.
  std::vector<SimTime> also_at{};
};

/// A Record is a line of the trace; its body is not read. A WhyChain is a part of an earlier explanation.
using WhySubject = std::variant<ExpectationIndex, MarkLine, FaultId, Record, WhyChain>;

/// The subject as JSON reports write it: "expectation:2", "marks:7,8" or "fault:1". All count from 1.
/// Empty for a record and for a chain.
std::string subject_key(const WhySubject& subject);

/// Reads such a key, or returns nothing. It does not check that a run has the subject.
std::optional<WhySubject> read_subject_key(std::string_view key);

}  // namespace netsplit
