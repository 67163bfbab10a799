#pragma once
// Texts that the window and the pages show before a run that takes minutes.

#include "sim/base/text.hpp"

namespace netsplit::gui::pace_words {

inline constexpr Text will_take{"This run will take about {0}.", "Esta ejecución tardará cerca de {0}."};
inline constexpr Text run_it{"Run it", "Ejecutarla"};

}  // namespace netsplit::gui::pace_words
