#pragma once
// The rows of the builder's timeline: steps, running nodes and harmful states.

#include <vector>

#include "gui/model/builder/endings.hpp"
#include "gui/model/builder/faults.hpp"
#include "gui/model/playback/lesson.hpp"
#include "sim/pictures/colours.hpp"

namespace netsplit::gui::builder {

struct Track {
  struct Bar {
    Period period;
    UserText says;
    /// The tones of an Ending, or `none` for a dashed outline.
    Paint tone = Paint::dim;
    FaultId step = kNoFault;
  };
  UserText title;
  std::vector<Bar> bars{};
};

/// Packs the steps into one to three rows. `run` may be null; it gives the times of steps with a trigger.
std::vector<Track> step_tracks(const Blueprint& blueprint, const Recording* run);
/// Divides the nodes into the sets that no split separates, in the order of their first nodes.
std::vector<NodeSet> unseparated_sets(const NodeSet& nodes, const Blueprint& blueprint);
/// Shows how many of the nodes run. O(bands × nodes).
Track running_track(const NodeSet& nodes, const Recording& run);
Track condition_track(const Lesson::Condition& condition);
/// Shows when the requests were sent that failed or timed out.
Track requests_track(const numbers::Numbers& run);
/// Shows the result for each end of a fault.
Track endings_track(const std::vector<EndingSpan>& spans);
/// The rows below the steps: running nodes, failed requests, and the two highest bad states. `lesson` may be
/// null.
std::vector<Track> effect_tracks(const Json& tree, const Recording& run, const Lesson* lesson);

}  // namespace netsplit::gui::builder
