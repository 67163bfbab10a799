#pragma once
// The scene of a run on slides: one moment, each stop of a lesson, or the whole run as an animation. These
// functions require a recorded run, and move the player.

#include "gui/model/playback/lesson.hpp"
#include "gui/model/playback/player.hpp"
#include "sim/pictures/slide.hpp"

namespace netsplit::gui {

pictures::Slides scene_slide(Player& player, SimTime time);
/// A question has a page with its options, and a later one with its answer. Without stops there is no page.
pictures::Slides stop_slides(Player& player, const Lesson& lesson, Language language);
/// An SVG document without scripts, which plays in a loop from shortly before the first fault. Empty if the
/// run has no scene.
std::string animated_svg(Player& player, const Lesson& lesson, Language language);

}  // namespace netsplit::gui
