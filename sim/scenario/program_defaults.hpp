#pragma once
// Gives a layer the defaults of the real program that its parameter `like` selects.

#include <cstddef>
#include <optional>
#include <string>

#include "sim/scenario/reading.hpp"

namespace netsplit {

/// The position of the field's word that covers the written program and version. Nothing if there is none.
std::optional<std::size_t> word_of_release(const FieldInfo& field, const Json& written);

/// Adds the program's default for each parameter that the entry omits, also inside a chosen alternative.
/// Changes nothing if the entry selects no program.
void add_program_defaults(Reading& reading, StackEntry& entry);

/// Returns `value`, a value of that parameter of the entry. If it is an alternative, it gets the program's
/// defaults for the fields that it omits.
FieldValue with_program_defaults(Reading& reading, const StackEntry& entry, std::size_t parameter,
                                 FieldValue value);

struct ParameterName {
  std::string protocol, parameter;
};

/// The alternative that a parameter of a shipped protocol has by default. Empty if it is no choice.
/// The layer's `parameters` may select the defaults of a real program.
std::string default_choice(const ParameterName& name, const Json& parameters);

}  // namespace netsplit
