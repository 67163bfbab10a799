#pragma once
// Measures and draws queues, tallies and timers.

#include "gui/model/badges/state_badge.hpp"
#include "gui/model/scene/shape.hpp"

namespace netsplit::gui::scenes {

/// A large queue has its figures and its worker. Any other has only its dots.
Point queue_size(const BadgeLine& line, bool is_large);
void draw_queue(const BadgeLine& line, Box room, bool is_large, Shapes& shapes);

/// A box for each possible answer, and a tick after the last one that is needed.
void draw_tally(const BadgeLine& line, const Box& room, Shapes& shapes);

/// The amber part is the time left. Range of `share`: [0, 1].
void draw_timer_bar(double share, Box bar, Shapes& shapes);
void draw_ring(double share, const Box& square, Paint ink, Shapes& shapes);

}  // namespace netsplit::gui::scenes
