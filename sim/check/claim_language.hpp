#pragma once
// Describes the syntax of claims and expectations as tables. `list claims`, `describe` and
// docs/reference/conditions.md show the same tables.

#include <span>
#include <string_view>

#include "sim/base/text.hpp"

namespace netsplit {

/// A part of a claim and its meaning. The part is an example, or a pattern with placeholders in capitals.
struct ClaimForm {
  Text written;
  Text meaning;
};

struct ClaimForms {
  Text title;
  std::span<const ClaimForm> forms;
};

/// Returns facts, counts of nodes and values, in the order in which a user learns them.
std::span<const ClaimForms> claim_forms();

/// Describes when an expectation of this mode holds and when it fails.
struct ExpectationMode {
  std::string_view word;
  /// An expectation in the syntax of a scenario file.
  std::string_view example;
  Text held, failed;
  /// `finally` and `at` look at one instant.
  bool has_window = true;
};

std::span<const ExpectationMode> expectation_modes();

}  // namespace netsplit
