#pragma once
// Labels for the user's actions on nodes, used in the window's menu and on the page's buttons.

#include <string>

#include "gui/model/edit/node_edits.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {

namespace deed_words {
inline constexpr Text cut_off{"Cut {} off", "Aislar {}"};
inline constexpr Text heal{"Heal all cuts", "Reparar todos los cortes"};
inline constexpr Text crash{"Crash {}", "Provocar la caída de {}"};
inline constexpr Text fault_remains{"The scenario's own fault happens too.",
                                    "También ocurre el fallo del escenario."};
inline constexpr Text replace_fault{"Replace it", "Sustituirlo"};
inline constexpr Text keep_both{"Keep both", "Conservar ambos"};
}  // namespace deed_words

/// "Pause a and b". `nodes` as a step names them: "a, b".
UserText words_of(const Deed& deed, const std::string& nodes);

/// "Cut a and b off".
UserText cut_off_words(const std::string& nodes);

}  // namespace netsplit::gui
