#pragma once
// The badges of a page's nodes over time, for a screen reader and for a map of dots.

#include <cstdint>
#include <utility>
#include <vector>

#include "gui/model/recording/moment.hpp"
#include "gui/page/replay_json.hpp"

namespace netsplit::gui {

class ReplayBadges {
 public:
  /// Records the badges that apply from `t` on. Requires ascending times.
  void take(SimTime t, const Moment& moment);
  /// Writes the members that gui/page/assets/badges.js reads.
  void write(ReplayJson& out) const;

 private:
  JsonPieces contents_;
  /// By node: each time at which its badge changes, with the new content.
  std::vector<std::vector<std::pair<SimTime, std::uint32_t>>> changes_;
  /// Each time at which scene_line() changes, with the new text.
  std::vector<std::pair<SimTime, UserText>> scene_lines_;
  UserText bar_label_;
};

}  // namespace netsplit::gui
