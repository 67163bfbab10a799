#pragma once
// Draws a replicated log as a bar. The part that all replicas have is grey, and the rest has a colour.

#include <cstdint>

#include "gui/model/badges/replicated_writes.hpp"
#include "gui/model/scene/shape.hpp"

namespace netsplit::gui::scenes {

enum class WritesStyle : std::uint8_t {
  labelled,   ///< the numbers stand in the bar
  captioned,  ///< they stand above it
  plain,      ///< it has none, and a pale colour
};

/// The room for a captioned bar.
Point writes_size(const WritesLook& writes);
void draw_writes(const WritesLook& writes, Box room, WritesStyle style, Paint colour, Shapes& shapes);

}  // namespace netsplit::gui::scenes
