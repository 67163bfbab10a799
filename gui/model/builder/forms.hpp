#pragma once
// Makes the fields of forms from the declarations of protocols, verbs and the scenario language.

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "gui/model/builder/stacks.hpp"

namespace netsplit::gui::builder {

struct Field {
  /// Its key in a file, and a label for people.
  std::string name;
  UserText label, help;
  /// The value in the file, and the default. Either may be empty.
  std::string value{}, usual{};
  /// Empty if the value is typed.
  std::vector<std::string> choices{};
  /// Writes a value into the tree that the form was made of. An empty text restores the default.
  std::function<void(Json&, const std::string&)> write{};
  /// A short form shows this field.
  bool is_main = false;
};

/// The parameter, followed by the fields of its chosen alternative.
std::vector<Field> parameter_fields(const Json& tree, const std::shared_ptr<const Blueprint>& blueprint,
                                    const Parameter& parameter);
std::vector<Field> network_fields(const Json& tree);
Field host_field(const Json& tree, const Tier& tier);
/// The name, the length and the seed.
std::vector<Field> run_fields(const Json& tree);
/// The keys of a step's verb, and the fields of its command. Requires that the tree has the step.
std::vector<Field> step_fields(const Json& tree, const Scenario& scenario, FaultId step);

}  // namespace netsplit::gui::builder
