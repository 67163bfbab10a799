#pragma once
// The systems that a new scenario starts from.

#include <span>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/pictures/icons.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/scenario.hpp"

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

/// A ready-made group of a web application.
struct WebPart {
  std::string_view group;
  Text button;
  std::string_view json;
  /// The protocol and its parameter that name the next part.
  std::string_view protocol, line;
};
/// The parts that the system lacks, in the order of a request. Empty if it has any other group.
std::vector<WebPart> missing_web_parts(const Scenario& scenario);
/// Also connects it to the parts before and after it.
void add_web_part(Json& tree, const Scenario& before, const WebPart& part);

}  // namespace netsplit::gui::builder
