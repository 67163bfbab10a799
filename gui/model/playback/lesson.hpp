#pragma once
// What a class is told of a run beside its picture: what happened, in sentences; when something was as it
// should not be; and the answers to the questions that the scenario asks.

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "gui/model/playback/bookmarks.hpp"
#include "gui/model/playback/explain.hpp"
#include "gui/model/playback/quiz.hpp"
#include "gui/model/recording/recording.hpp"
#include "sim/base/text.hpp"
#include "sim/report/report.hpp"

namespace netsplit::gui {

/// A value; sentences have names of nodes between marks (base/name_marks.hpp).
struct Lesson {
  struct Line {
    SimTime time{};
    enum class Kind : std::uint8_t { mark, fault_begins, fault_ends } kind = Kind::mark;
    UserText says, because;
    /// While it still happens; see RunReport::Happening.
    std::vector<RunReport::Happening::SoFar> so_far;
    /// With which it came about; kNone if that is not on record.
    std::uint32_t entry = kNone;
    /// Unless it is a mark.
    FaultId fault = kNoFault;
    /// As it reads at a time from its own on: nothing in it lies ahead.
    Line at(SimTime t) const;
  };
  /// A property that was true for some of the run and should not have been.
  struct Condition {
    /// "two primaries"
    UserText name;
    UserText says;
    /// From when to when, in the order of time.
    std::vector<std::pair<SimTime, SimTime>> spans;
    bool holds_at(SimTime t) const;
  };

  std::shared_ptr<const Blueprint> blueprint;
  std::vector<Line> lines;
  /// Lines for which there was no room.
  std::size_t left_out = 0;
  std::vector<Condition> conditions;
  /// Of the scenario's questions; none if they do not fit the run any more.
  std::vector<KnownAnswer> answers;
  std::uint64_t fingerprint = 0;

  /// How many lines had come about at a time.
  std::size_t lines_by(SimTime t) const;
  /// How often those lines had been told anew, with more in them.
  std::size_t growth_by(SimTime t) const;
};

/// What a line tells of. Pages have the same numbers (gui/page/assets/story.js).
enum class Tone : std::uint8_t { mark, trouble, relief, deed };
Tone tone_of(const Lesson::Line& line, const Blueprint& blueprint);

/// The description of the run's variant, or else that of the scenario.
const UserText& about_run(const Scenario& scenario);

/// Where a run is shown first: where its author begins to tell of it, or shortly before the first fault.
SimTime opening_of(const Recording& recording, const std::vector<Bookmark>& bookmarks);

/// The blueprint of which an Explainer has to be made for this.
std::shared_ptr<const Blueprint> for_lesson(const std::shared_ptr<const Blueprint>& blueprint);

/// Requires an explainer of for_lesson(recording.blueprint) that is over.
Lesson make_lesson(const Recording& recording, const Explainer& explainer);

}  // namespace netsplit::gui
