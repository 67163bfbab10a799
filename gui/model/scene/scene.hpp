#pragma once
// The picture of a run as cards, frames and lines, for the window and for pages.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/scene/caption.hpp"
#include "gui/model/scene/stage.hpp"

namespace netsplit::gui::scenes {

inline constexpr std::size_t kMostLegendEntries = 6;

inline constexpr Text kRoutineSwitch{"Routine messages", "Mensajes de rutina"};

struct LegendEntry {
  /// In a box of 26 by 16 units.
  Shapes sign;
  UserText words;
};

/// Not thread-safe: it computes a stage on first use.
class Scene {
 public:
  /// Nothing if the room is empty, or if the run failed before its first sample.
  static std::optional<Scene> of(const Recording& recording, const Room& room, bool has_display_names = true);

  const Cast& cast() const { return cast_; }
  /// As division_at(). It is valid until the next call with other cuts.
  const Division& division(const Moment& moment) const;
  /// The stage of the split that acts, or else of the last one before, or else of the first.
  const Stage& stage_at(const Moment& moment) const;
  /// In units of the moment's stage, and in the order of painting. See CardState for `earlier`.
  /// At `stop`, the caption is that of caption_at_stop().
  Shapes shapes(const Moment& moment, const Moment* earlier = nullptr, const Bookmark* stop = nullptr) const;
  /// The whole card of a node over its short form, and the labels of its messages if there are too many.
  Shapes opened(NodeId node, const Moment& moment) const;
  /// The signs of the whole run. It leaves room for the names of two messages.
  std::vector<LegendEntry> legend() const;
  /// The sentence above the cards.
  Caption caption(const Moment& moment) const;
  /// The stop's own sentence. A stop that only asks keeps the usual caption, or has its question instead of
  /// none.
  Caption caption_at_stop(const Bookmark& stop, const Moment& moment) const;
  Shapes caption_shapes(const Caption& caption, const Moment& moment) const;
  bool is_caption(const Shape& shape) const;
  /// Whether an explanation never dims this shape: the caption, and the signs of faults.
  bool stays_bright(const Shape& shape) const;

 private:
  Scene(const Recording& recording, const Room& room, bool has_display_names);
  const Stage& stage_of(const Division& division) const;
  /// `is_split`: the stage's division acts now.
  std::vector<Paint> side_colours(const Stage& stage, bool is_split) const;
  void draw_frame(const Frame& frame, const Stage& stage, const Moment& moment, Shapes& shapes) const;
  void draw_head(const Moment& moment, const Stage& stage, bool is_calm, Shapes& shapes) const;

  Cast cast_;
  Room room_;
  /// The caption, and that with the row of faults below it.
  double caption_, head_;
  /// The divisions of the samples that have one.
  std::map<SimTime, Division> splits_;
  mutable std::map<Division, Stage> stages_;
  mutable std::vector<Point> whole_sizes_;
  /// The last division, and its cuts.
  mutable Division division_;
  mutable std::vector<bool> reaches_;
};

}  // namespace netsplit::gui::scenes
