#pragma once
// Lists the scalars of a YAML file with their keys.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/clusters/config/hocon.hpp"

namespace netsplit::config {

struct YamlValue {
  /// The keys above it, each after a dot: ".data.application.conf". Items of a list have the path of the
  /// list.
  std::string path;
  /// The last key. For the `value` in {name: X, value: Y}, it is X.
  std::string key;
  std::string text;
  /// The line in which the text begins.
  std::uint32_t line = 1;
};

/// Reads all documents. An alias adds no values. Throws BadInput for a syntax error, and beyond
/// kDeepestNesting or kMostAssignments.
std::vector<YamlValue> read_yaml(const SourceFile& file);

}  // namespace netsplit::config
