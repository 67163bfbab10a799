#pragma once
// What the window keeps for its next start: the scenarios that were opened last, and the language. Nothing is
// kept unless the program has called QCoreApplication::setOrganizationName. Pictures and tests do not call
// it.

#include <optional>
#include <string>
#include <vector>

#include "sim/base/text.hpp"

namespace netsplit::gui {

/// Paths, the last one first; some may be gone.
std::vector<std::string> recent_scenarios();

/// Puts it first. Standard input is no file that can be opened again.
void remember_scenario(const std::string& path);

/// The language that the user last chose in the window, if any.
std::optional<Language> remembered_language();
void remember_language(Language language);

}  // namespace netsplit::gui
