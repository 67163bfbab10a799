#pragma once
// What is said before a run that takes minutes, in the window and in a page.

#include "sim/base/text.hpp"

namespace netsplit::gui::pace_words {

inline constexpr Text will_take{"This run will take about {0}.", "Esta ejecución tardará cerca de {0}."};
inline constexpr Text run_it{"Run it", "Ejecutarla"};

}  // namespace netsplit::gui::pace_words
