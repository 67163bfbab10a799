#pragma once
// The systems that a new scenario starts from.

#include <span>
#include <string_view>

#include "sim/base/text.hpp"
#include "sim/pictures/icons.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::gui::builder {

struct Recipe {
  /// As `new scenario` takes it.
  std::string_view name;
  /// The name of the new scenario.
  std::string_view scenario;
  Icon icon = Icon::member;
  Text title;
};

/// The cluster comes first.
std::span<const Recipe> recipes();
/// The recipes, and then the empty system.
std::span<const Recipe> starting_points();
/// Omits the recipe's expectations, which fit only its own nodes and fault.
Json tree_of(const Recipe& recipe);

}  // namespace netsplit::gui::builder
