#pragma once
// Makes the fields of forms from the declarations of protocols, verbs and the scenario language.

#include <cstdint>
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

/// A help text without its marks for code. It is no format, so it may have braces.
UserText declared_help(const Text& help);

/// The parameter, followed by the fields of its chosen alternative.
std::vector<Field> parameter_fields(const Json& tree, const std::shared_ptr<const Blueprint>& blueprint,
                                    const Parameter& parameter);
std::vector<Field> network_fields(const Json& tree);
Field host_field(const Json& tree, const Tier& tier);
/// The name, the length and the seed.
std::vector<Field> run_fields(const Json& tree);
/// The keys of a step's verb, and the fields of its command. Requires that the tree has the step.
std::vector<Field> step_fields(const Json& tree, const Scenario& scenario, FaultId step);

/// The settings of one entry of `network.links`, which need not exist yet.
std::vector<Field> link_fields(const Json& tree, const std::string& pairs);

struct FormRow {
  /// `count` steps by one. A `menu` is a list without a value. A `section` or a `check` is on if it has a
  /// value.
  enum class Kind : std::uint8_t { heading, note, text, count, list, menu, check, button, section };
  Kind kind = Kind::note;
  /// Unique in the form. It is the object name of the control.
  std::string id;
  UserText label;
  std::string value{};
  /// Takes the new value, and returns the reason if it is refused.
  std::function<UserText(const std::string&)> take{};
  std::vector<std::string> choices{};
  UserText help{};
  /// The default of an empty field, or the summary of a section.
  std::string usual{};
  /// Writes a value into the tree. A front end makes its `take` from it.
  std::function<void(Json&, const std::string&)> write{};
  /// Empty, or one for each choice.
  std::vector<UserText> choice_helps{};
};
/// A row without `take`.
FormRow row_of(const std::string& id, const Field& field);

}  // namespace netsplit::gui::builder
