#pragma once
// The rows of the builder's form: for the whole system, or for the node, zone or link that the user has
// clicked.

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "gui/model/builder/forms.hpp"

namespace netsplit::gui::builder {

struct Part {
  enum class Kind : std::uint8_t { node, zone, link };
  Kind kind = Kind::node;
  /// A link has `peers` at its other end.
  NodeSet nodes{}, peers{};
};

struct FormState {
  /// The ids of the open sections.
  std::set<std::string> open{};
  /// Without nodes, the form is about the whole system.
  Part part{};
  /// A new command acts at this time.
  SimTime playhead{};
};

/// The rows have no `take`. A section has no `write`, and neither has the button that leaves a part.
std::vector<FormRow> system_form(const Json& tree, const std::shared_ptr<const Blueprint>& blueprint,
                                 const FormState& state);

}  // namespace netsplit::gui::builder
