#pragma once
// The languages in which users write programs for netsplit.

#include <string_view>

namespace netsplit {

struct ProgramLanguage {
  /// The extension has its dot, and is in lower case.
  std::string_view name, extension, interpreter;
};
inline constexpr ProgramLanguage kProgramLanguages[] = {
    {"python", ".py", "python3"}, {"elixir", ".exs", "elixir"}, {"java", ".java", "java"}};

}  // namespace netsplit
