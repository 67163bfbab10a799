#pragma once
// The scenes of a page over time: one for each room that the page may have. A shape is written once, with the
// moments at which it appears, changes its text or disappears.

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

#include "gui/model/builder/tracks.hpp"
#include "gui/model/scene/scene.hpp"
#include "gui/web/pages/page_json.hpp"

namespace netsplit::gui {

class RunPageScenes {
 public:
  struct Layout {
    /// The rows of the time bar, without those of the stops and of a unique role.
    std::size_t bar_rows = 0;
    bool has_builder = false;
  };

  RunPageScenes() = default;
  /// `flights` are those of the page.
  RunPageScenes(const Recording& recording, const std::vector<Flight>& flights, const Layout& layout);

  /// Records the pictures that apply from `t` on. Requires ascending times.
  void take(SimTime t, const Moment& moment);
  /// Records the captions of the next stop. Requires one call for each stop, in their order. `moment` is null
  /// for a stop outside of the page's period.
  void take_stop(const Bookmark& stop, const Moment* moment);
  /// Writes the member that gui/web/assets/run/scene.js reads.
  void write(PageJson& out) const;

 private:
  struct Film {
    scenes::Scene scene;
    scenes::Room room;
    /// Shapes without their texts.
    JsonPieces shapes{}, stages{};
    /// By shape: pairs of a frame and a text. The text -1 hides the shape.
    std::vector<std::vector<std::int64_t>> changes{};
    std::map<scenes::Division, std::uint32_t> stage_numbers{};
    /// By frame.
    std::vector<std::uint32_t> stage_of{};
    /// By stop: the lines of its caption, as JSON.
    std::vector<std::string> stops{};
  };
  void take_holders(SimTime t, const Moment& moment);
  void take(Film& film, const Moment& moment);

  std::vector<Film> films_;
  JsonPieces texts_;
  std::set<Icon> icons_;
  std::vector<SimTime> times_;
  /// By frame: a position among the texts.
  std::vector<std::uint32_t> captions_;
  /// Who has the unique role, if the run has exactly one.
  builder::Track holders_;
  /// By flight: its MessageUse, as a digit.
  std::string message_uses_;
};

/// The badges of a page's nodes over time, for a screen reader and for a tool tip.
class RunPageBadges {
 public:
  /// Records the badges that apply from `t` on. Requires ascending times.
  void take(SimTime t, const Moment& moment);
  /// Writes the members that gui/web/assets/run/badges.js reads.
  void write(PageJson& out) const;

 private:
  JsonPieces contents_;
  /// By node: each time at which its badge changes, with the new content.
  std::vector<std::vector<std::pair<SimTime, std::uint32_t>>> changes_;
};

}  // namespace netsplit::gui
