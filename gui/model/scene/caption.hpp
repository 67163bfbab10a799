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

/// Never empty. `division` is that of the moment.
Caption caption_at(const Moment& moment, const Cast& cast, const Division& division, const Tray& tray);
/// A room of 44 units or more can take two lines.
void draw_caption(const Caption& caption, Box room, Shapes& shapes);

}  // namespace netsplit::gui::scenes
