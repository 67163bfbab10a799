#pragma once
// The texts beside the picture of a run: its events, its harmful states, and the answers to the scenario's
// questions.

#include <cstdint>
#include <memory>
#include <utility>
#include <vector>

#include "gui/model/playback/bookmarks.hpp"
#include "gui/model/playback/explain.hpp"
#include "gui/model/playback/quiz.hpp"
#include "gui/model/playback/run_result.hpp"
#include "gui/model/recording/recording.hpp"
#include "sim/base/text.hpp"
#include "sim/report/report.hpp"

namespace netsplit::gui {

/// Stands in for a chart that would give answers away.
inline constexpr Text kChartAfterRun{"Play the run to its end to see the chart.",
                                     "Reproduzca la ejecución hasta el final para ver la gráfica."};

/// A value; sentences have names of nodes between marks (base/name_marks.hpp).
struct Lesson {
  struct Line {
    SimTime time{};
    enum class Kind : std::uint8_t { mark, fault_begins, fault_ends } kind = Kind::mark;
    UserText says, because;
    /// Its earlier texts; see RunReport::Happening.
    std::vector<RunReport::Happening::SoFar> so_far;
    /// Its position in the recording, or kNone.
    std::uint32_t entry = kNone;
    /// kNoFault for a mark.
    FaultId fault = kNoFault;
    WhySubject subject{};
    /// The line as it reads at `t`, without the marks that come later.
    Line at(SimTime t) const;
  };
  /// A property that was true for some of the run and should not have been.
  struct Condition {
    /// "two primaries"
    UserText name;
    UserText says;
    /// From when to when, in the order of time.
    std::vector<std::pair<SimTime, SimTime>> spans;
    /// It must never hold; it means that two nodes have a unique role.
    bool is_harm = false, has_two_holders = false;
    bool holds_at(SimTime t) const;
  };

  std::shared_ptr<const Blueprint> blueprint;
  std::vector<Line> lines;
  /// Lines for which there was no room.
  std::size_t left_out = 0;
  std::vector<Condition> conditions;
  /// The answers to the scenario's questions. Empty if they do not fit the run any more.
  std::vector<KnownAnswer> answers;
  std::uint64_t fingerprint = 0;
  /// The data of the chart. Null if the run has none.
  std::shared_ptr<const netsplit::numbers::Numbers> numbers;
  /// The warnings that `run` prints about the model and about the run, and one about faults of idle nodes.
  std::vector<UserText> warnings;
  RunResult result;

  /// The number of lines up to `t`.
  std::size_t lines_by(SimTime t) const;
  /// The number of times that these lines have changed their text up to `t`.
  std::size_t growth_by(SimTime t) const;
};

/// The kind of event in a line. Pages have the same numbers (gui/web/assets/run/story.js).
enum class Tone : std::uint8_t { mark, trouble, relief, deed };
Tone tone_of(const Lesson::Line& line, const Blueprint& blueprint);

/// The description of the run's variant, or else that of the scenario.
const UserText& about_run(const Scenario& scenario);

/// Where a run is shown first: where its author begins to tell of it, or shortly before the first fault.
SimTime opening_of(const Recording& recording, const std::vector<Bookmark>& bookmarks);

/// The end of the time bar while the playhead is before it. If all stops lie in the first tenth of the run,
/// this is three times the time of the last one.
SimTime axis_end(const std::vector<Bookmark>& stops, SimTime end);

/// An explainer whose run also answers the scenario's questions. Its sentences mark the names of nodes.
std::unique_ptr<Explainer> lesson_explainer(const std::shared_ptr<const Blueprint>& blueprint);

/// As Explainer::play(), but a protocol's failure only ends the run. The recording reports that failure.
bool play_despite_failure(Explainer& explainer, const KeepGoing& keep_going = {});

/// Why the scenario does not run, with the fixes. Empty if it runs.
UserText refusal_text(const Scenario& scenario);

/// Requires the lesson_explainer() of the recording's blueprint, and that its run is over.
Lesson make_lesson(const Recording& recording, const Explainer& explainer);

/// A step that begins a fault takes the words of the lesson's line, which has no sets in braces. `lesson` may
/// be null.
UserText step_words(const AnswerStep& step, const Lesson* lesson);

/// The first warning, with the number of the others. Empty without a warning or a lesson.
UserText warning_line(const Lesson* lesson);

}  // namespace netsplit::gui
