#pragma once
// The badges of a page's nodes over time. Equal lines and equal badges are written once.

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "gui/model/badges/state_badge.hpp"
#include "gui/model/recording/moment.hpp"
#include "gui/page/replay_json.hpp"

namespace netsplit::gui {

class ReplayBadges {
 public:
  /// Records the badges that apply from `t` on. Requires ascending times.
  void take(SimTime t, const Moment& moment);
  /// Writes the members that gui/page/assets/badges.js reads.
  void write(const Blueprint& blueprint, const NodeSet& idle, ReplayJson& out) const;

 private:
  /// Numbers pieces of JSON in the order in which they first appear.
  struct Pieces {
    std::uint32_t number_of(std::string json);
    void write(ReplayJson& out) const;
    std::map<std::string, std::uint32_t> numbers;
  };

  Pieces lines_, contents_;
  std::vector<BadgeShape> shapes_;
  /// By node: each time at which its badge changes, with the new content.
  std::vector<std::vector<std::pair<SimTime, std::uint32_t>>> changes_;
  /// Each time at which scene_line() changes, with the new text.
  std::vector<std::pair<SimTime, UserText>> scene_lines_;
  /// From this time on, changes stay marked while playback is paused.
  SimTime lasting_from_ = kForever;
};

}  // namespace netsplit::gui
