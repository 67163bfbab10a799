#pragma once
// What the window keeps for its next start: the scenarios and the course that were opened last, and the
// language. Nothing is kept unless the program has called QCoreApplication::setOrganizationName. Pictures and
// tests do not call it.

#include <optional>
#include <string>
#include <vector>

#include "sim/base/text.hpp"

namespace netsplit::gui {

bool keeps_settings();

/// Paths, the last one first; some may be gone.
std::vector<std::string> recent_scenarios();

/// Puts it first. Standard input is no file that can be opened again.
void remember_scenario(const std::string& path);

/// The file of the course that was opened last. May be empty, or gone.
std::string remembered_course();
void remember_course(const std::string& file);

/// The language that the user last chose in the window, if any.
std::optional<Language> remembered_language();
void remember_language(Language language);

}  // namespace netsplit::gui
