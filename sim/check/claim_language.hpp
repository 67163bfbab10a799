#pragma once
// How claims and expectations are written, in rows. `list claims`, `describe` and docs/claims-reference.md
// show the same ones.

#include <span>
#include <string_view>

#include "sim/base/text.hpp"

namespace netsplit {

/// Something that can stand in a claim, as an example or with gaps in capitals, and what it means.
struct ClaimForm {
  Text written;
  Text meaning;
};

struct ClaimForms {
  Text title;
  std::span<const ClaimForm> forms;
};

/// Facts, counts of nodes, values: in the order in which one learns them.
std::span<const ClaimForms> claim_forms();

/// When an expectation of this mode is decided.
struct ExpectationMode {
  std::string_view word;
  /// An expectation, as a file has it.
  std::string_view example;
  Text held, failed;
  /// `finally` and `at` look at one instant.
  bool has_window = true;
};

std::span<const ExpectationMode> expectation_modes();

}  // namespace netsplit
