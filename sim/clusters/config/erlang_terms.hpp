#pragma once
// Reads the Erlang terms of a sys.config. Such a file is often a template, so placeholders are terms too.

#include <cstdint>
#include <string_view>
#include <vector>

#include "sim/clusters/config/hocon.hpp"

namespace netsplit::config {

struct Term {
  /// `word`: an atom, a number, a character, an operator or a placeholder. `other`: a map, or anything in
  /// parentheses.
  enum class Kind : std::uint8_t { word, string, tuple, list, other };
  Kind kind = Kind::word;
  std::uint32_t line = 0;
  /// Points into the file. A string keeps its quotes, and an atom loses them.
  std::string_view text{};
  std::vector<Term> items{};
};

/// It does not check commas and full stops, because a template may add them. Throws BadInput for brackets or
/// quotes that do not match, and beyond kDeepestNesting or kMostAssignments.
std::vector<Term> read_terms(const SourceFile& file);

}  // namespace netsplit::config
