#pragma once
// Texts of shipped scenarios that were edited since commit 527c6886, whose hashes covered them.
// The build makes the table from former_texts.tsv, which tests/dev/former_texts.py writes.

#include <span>
#include <string_view>

namespace netsplit {

/// `by_pointer` is a JSON object that maps JSON pointers to the former texts of the scenario with that name.
struct FormerTexts {
  std::string_view scenario, by_pointer;
};

std::span<const FormerTexts> former_texts();

}  // namespace netsplit
