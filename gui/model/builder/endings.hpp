#pragma once
// Runs a scenario with each alternative of its main choice, or with other lengths of a fault, and sums up how
// each run ends. It ranks nothing, because one fault cannot justify a choice.

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/builder/faults.hpp"
#include "gui/model/playback/run_result.hpp"
#include "sim/pictures/colours.hpp"
#include "sim/report/measures/run_ending.hpp"

namespace netsplit::gui::builder {

/// Returns false to cancel the work. The result is then incomplete.
using GoOn = std::function<bool()>;

struct Ending {
  /// "4 left", and "no instance for 21.5 s".
  UserText brief{}, detail{};
  /// `harm`: a violation, or many failed requests. `text`: all nodes stop. `wait`: at most half of them go
  /// on, or the run ends in a bad state. `accent`: most go on. `dim`: all go on.
  Paint tone = Paint::dim;
  /// By zone and node of the main tier: whether the node runs at the end.
  std::vector<std::vector<bool>> running{};
  /// The share of the finished requests that failed, if `brief` is about requests.
  std::optional<double> failed{};
  /// Nothing if the scenario cannot run.
  std::optional<RunEnding> run{};
  RunResult result{};
};
/// Runs an edit of `before`. An error of the tree or of a protocol becomes the detail.
Ending ending_of(const Json& tree, const Blueprint& before, const GoOn& go_on);

struct Alternative {
  /// "static-quorum", and "static-quorum 4".
  std::string name, label;
  bool is_chosen = false, is_historical = false;
  Ending ending{};
};
/// In the order of their declaration, with historical ones last. Empty without a main_choice().
std::vector<Alternative> every_alternative(const Json& tree,
                                           const std::shared_ptr<const Blueprint>& blueprint,
                                           const GoOn& go_on);

/// The length that every alternative needs to react to the start of the last fault, by the rule of the key
/// "settle". Nothing if the run is long enough.
std::optional<Duration> length_to_react(const Json& tree, const Blueprint& before);
/// Lengthens the run if an edit of `before` has changed the start of its last fault. Returns the notice.
UserText lengthen_to_react(Json& tree, const Blueprint& before);
/// The sentence below the list. It says if the run is too short, or if all rows are alike.
UserText caveat_of(const std::vector<Alternative>& all, const Json& tree, const Blueprint& blueprint);

struct EndingSpan {
  Period period;
  Ending ending;
};
/// The endings if the fault ended at other times. It samples eight times, and finds a change of tone between
/// two of them by bisection, so it can miss a short span. Failed requests are given as a range.
std::vector<EndingSpan> endings_by_length(const Json& tree, const Blueprint& blueprint, FaultId fault,
                                          SimTime begin, const GoOn& go_on);
/// Whether the step happens once, at a fixed time, and can have an end. It may be kNoFault.
bool has_free_length(FaultId fault, const Blueprint& blueprint);

inline constexpr Text kHistorical{"historical", "histórica"};

}  // namespace netsplit::gui::builder
