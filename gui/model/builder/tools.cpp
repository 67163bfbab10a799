#include "gui/model/builder/tools.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/hunt/edit/tree.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

/// A step of these verbs needs more than nodes, or only ends another step.
constexpr std::string_view kVerbsWithoutTool[] = {"resume", "release", "resize", "set", "do", "intrude"};

constexpr int places_of(std::string_view word) {
  int places = 0;
  for (const BuildTool& tool : kBuildTools) places += tool.verb == word ? 1 : 0;
  for (const std::string_view verb : kBuildMoreVerbs) places += verb == word ? 1 : 0;
  for (const std::string_view verb : kVerbsWithoutTool) places += verb == word ? 1 : 0;
  return places;
}

template <class>
constexpr bool kHasOnePlace = false;
template <class... Verbs>
constexpr bool kHasOnePlace<std::variant<Verbs...>> = ((places_of(Verbs::traits.word) == 1) && ...);
static_assert(kHasOnePlace<Verb>, "list each verb in kBuildTools, kBuildMoreVerbs or kVerbsWithoutTool");

}  // namespace

UserText more_tool_title(std::string_view verb) {
  constexpr Text kBuildOneLink{"One link", "Un enlace"};
  return verb == "cut" ? say(kBuildOneLink) : both(std::string(verb));
}

bool replaces_faults(std::string_view verb, const Blueprint& blueprint) {
  return hunt::is_fault(verb) && !faults_of(blueprint).empty();
}

Period drawn_period(std::string_view verb, FaultId selected, SimTime playhead, const Blueprint& blueprint) {
  if (!replaces_faults(verb, blueprint)) return period_at(playhead, blueprint);
  const std::vector<FaultId> faults = faults_of(blueprint);
  return period_in_place_of(std::ranges::contains(faults, selected) ? selected : faults.front(), playhead,
                            blueprint);
}

Duration grain_of(const Blueprint& blueprint) {
  constexpr int kFewestSteps = 20;
  Duration step = std::chrono::seconds{1};
  while (step > Duration{1} && step * kFewestSteps > blueprint.scenario.length) step /= 10;
  return step;
}

Period moved(Period period, Grip grip, Duration by, const Blueprint& blueprint) {
  if (by == Duration{0}) return period;
  const Duration grain = grain_of(blueprint);
  const SimTime last = blueprint.end(), end = std::min(period.end, last);
  const auto rounded = [grain](SimTime time) { return time - (time - kStart) % grain; };
  if (grip == Grip::end)
    return {period.begin, end + by >= last
                              ? kForever
                              : period.begin + std::max(grain, (end + by - period.begin) / grain * grain)};
  const SimTime begin =
      std::max(kStart, rounded(std::min(period.begin + by, (grip == Grip::begin ? end : last) - grain)));
  if (period.end == kForever) return {begin};
  return {begin, grip == Grip::begin ? rounded(period.end) : period.end + (begin - period.begin)};
}

}  // namespace netsplit::gui::builder
