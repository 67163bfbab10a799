#pragma once
// The table of typed answers that the terminal, the window, --collect and pages must read alike.

#include <string>
#include <vector>

#include "sim/base/quantity.hpp"
#include "sim/scenario/json.hpp"
#include "tests/support/paths.hpp"

namespace netsplit::tests {

struct TypedAnswer {
  Quantity truth;
  std::string typed;
  /// "right", "wrong" or "refused", with no tolerance.
  std::string verdict;
};

inline std::vector<TypedAnswer> typed_answers() {
  Problems problems;
  const Json table =
      read_json_file(source_dir() + "/tests/data/typed_answers.json", problems).value_or(Json());
  std::vector<TypedAnswer> all;
  for (const Json& row : table.items()) {
    const Json& truth = *row.find("truth");
    const Quantity value =
        truth.is_integer() ? Quantity{Unit::none, truth.integer()} : parse_quantity(truth.text()).value();
    for (const char* verdict : {"right", "wrong", "refused"})
      for (const Json& typed : row.find(verdict)->items()) all.push_back({value, typed.text(), verdict});
  }
  return all;
}

}  // namespace netsplit::tests
