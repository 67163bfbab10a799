#pragma once
// One sentence about the present state of a run. Each part of a scene proposes sentences, and the one with
// the highest rank wins.

#include "gui/model/scene/cast.hpp"
#include "gui/model/scene/tray.hpp"

namespace netsplit::gui::scenes {

struct Caption {
  CaptionRank rank = CaptionRank::calm;
  UserText says{};
  /// The harmful clause, as a part of `says`. May be empty.
  UserText stressed{};
};

/// Empty if no part of the scene has anything to say. `division` is that of the moment.
Caption caption_at(const Moment& moment, const Cast& cast, const Division& division, const Tray& tray);
/// The words of a lesson at one of its stops.
Caption stop_caption(const UserText& words, const Cast& cast);
/// Breaks a long caption into as many lines as the room has. If those are too few, it leaves out the last
/// sentences.
void draw_caption(const Caption& caption, Box room, Shapes& shapes);

}  // namespace netsplit::gui::scenes
