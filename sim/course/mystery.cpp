#include "sim/course/mystery.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <utility>
#include <variant>

#include "sim/base/say.hpp"
#include "sim/course/display_names.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/words.hpp"

namespace netsplit::course {
namespace {

constexpr Text kNotOneFault{"a mystery needs exactly one fault, and this run has {}",
                            "un misterio necesita exactamente un fallo, y esta ejecución tiene {}"};
constexpr Text kUnfitFault{
    "the fault of a mystery is a crash, pause, slow, split, cut or degrade that happens once, at a time",
    "el fallo de un misterio es un crash, pause, slow, split, cut o degrade que ocurre una vez, en un instante dado"};
constexpr Text kOwnTimelineHint{"give the exercise its own timeline: \"set\": {{\"/timeline\": […]}}",
                                "dé al ejercicio su propia línea de tiempo: \"set\": {{\"/timeline\": […]}}"};
constexpr Text kIdleFault{"the fault of the mystery has no effect",
                          "el fallo del misterio no tiene ningún efecto"};
constexpr Text kTooManyNodes{"a mystery offers at most {} nodes as answers",
                             "un misterio ofrece como máximo {} nodos como respuesta"};
constexpr Text kBadCurve{"a curve cannot be drawn", "no se puede dibujar una curva"};
constexpr Text kBadCurveHint{"correct \"watch\"", "corrija \"watch\""};
constexpr Text kBeginsWithin{"{0} (allowed error: ± {1})", "{0} (error admitido: ± {1})"};

constexpr std::size_t kMostSuspects = 40;

/// The position in kFaultKinds. Nothing if a mystery cannot ask for such a step.
std::optional<std::size_t> kind_of(const Verb& verb) {
  enum Position : std::uint8_t { crash, pause, slow, cut, degrade };
  switch (effect_of(verb)) {
    case VerbEffect::stops_nodes: return crash;
    case VerbEffect::pauses_nodes: return pause;
    case VerbEffect::slows_nodes: return slow;
    case VerbEffect::cuts_links: return cut;
    case VerbEffect::impairs_links: return degrade;
    case VerbEffect::varies_links:
    case VerbEffect::holds_messages:
    case VerbEffect::resets_connections:
    case VerbEffect::taps_links:
    case VerbEffect::restores_links:
    case VerbEffect::churns_nodes:
    case VerbEffect::reboots_nodes:
    case VerbEffect::removes_nodes:
    case VerbEffect::skews_clocks:
    case VerbEffect::restarts_nodes:
    case VerbEffect::adds_nodes:
    case VerbEffect::resumes_nodes:
    case VerbEffect::sets_parameters:
    case VerbEffect::gives_commands: break;
  }
  return {};
}

const Step& only_fault(const Blueprint& blueprint, const Run& run) {
  std::vector<const Step*> faults;
  for (const Step& step : blueprint.scenario.timeline)
    if (traits_of(step.verb).role == VerbRole::fault && !is_ruled_out(step.id, blueprint))
      faults.push_back(&step);
  if (faults.size() != 1) refuse(run, say(kNotOneFault, faults.size()), say(kOwnTimelineHint));
  const Step& fault = *faults.front();
  if (!kind_of(fault.verb) || fault.moment.kind != Moment::Kind::at || fault.every)
    refuse(run, say(kUnfitFault), say(kOwnTimelineHint));
  return fault;
}

std::vector<std::size_t> culprits_of(const ResolvedStep& step) {
  std::vector<NodeSet> sides = step.sides;
  if (sides.empty())
    for (const PairRule& rule : step.pairs) sides.insert(sides.end(), {rule.from, rule.to});
  if (sides.empty()) sides.push_back(step.nodes);
  std::size_t smallest = sides.front().size();
  for (const NodeSet& side : sides) smallest = std::min(smallest, side.size());
  std::set<std::size_t> nodes;
  for (const NodeSet& side : sides)
    for (const NodeId node : side)
      if (side.size() == smallest) nodes.insert(node.index());
  return {nodes.begin(), nodes.end()};
}

/// Whether a measure reads a field of the node, as "size(web1.suspects)" does.
bool reads_node(std::string_view measure, const std::string& node) {
  const std::string owner = node + ".";
  for (auto at = measure.find(owner); at != std::string_view::npos; at = measure.find(owner, at + 1))
    if (at == 0 || !is_one_word(measure.substr(at - 1, 2))) return true;
  return false;
}

/// The nodes of each group that a curve watches, ascending. All nodes if that leaves no choice, or leaves out
/// a culprit.
std::vector<std::size_t> suspects_of(const Mystery& mystery, const Scenario& scenario,
                                     const std::vector<std::size_t>& culprits) {
  std::vector<std::size_t> suspects;
  for (const Group& group : scenario.groups) {
    std::vector<std::size_t> members(group.count);
    std::iota(members.begin(), members.end(), std::size_t{group.first.index()});
    bool is_watched = false;
    for (const std::size_t node : members)
      for (const Mystery::Watch& watch : mystery.watches)
        is_watched = is_watched || reads_node(watch.measure, scenario.node_names[node]);
    if (is_watched) suspects.append_range(members);
  }
  std::sort(suspects.begin(), suspects.end());
  if (suspects.size() > culprits.size() &&
      std::includes(suspects.begin(), suspects.end(), culprits.begin(), culprits.end()))
    return suspects;
  suspects.resize(scenario.node_count());
  std::iota(suspects.begin(), suspects.end(), std::size_t{0});
  return suspects;
}

std::shared_ptr<const Blueprint> watching(const Blueprint& blueprint, const Mystery& mystery,
                                          const Run& run) {
  Scenario scenario = blueprint.scenario;
  scenario.sample = SampleSpec{std::max(scenario.length / std::int64_t{Case::kIntervals}, Duration{1}), {}};
  for (const Mystery::Watch& watch : mystery.watches) scenario.sample->of.emplace_back(watch.measure);
  return remake(blueprint, std::move(scenario), problem_of(run, say(kBadCurve), say(kBadCurveHint)));
}

Case::Curve curve_of(const Mystery::Watch& watch, const Judge& judge, std::size_t column) {
  std::vector<std::int64_t> values(Case::kIntervals);
  for (std::size_t row = 1; row < std::min(judge.sample_rows(), Case::kIntervals + 1); ++row) {
    const SampledValue now = judge.sample(row, column), before = judge.sample(row - 1, column);
    const std::int64_t base = watch.is_change && before.known ? before.value : 0;
    if (now.known) values[row - 1] = std::max<std::int64_t>(now.value - base, 0);
  }
  const std::int64_t largest = *std::max_element(values.begin(), values.end());
  Case::Curve curve{watch.title, {}, quantity_words({judge.plan().sample_of[column].unit, largest})};
  for (const std::int64_t value : values)
    curve.shares.push_back(largest == 0 ? 0 : static_cast<double>(value) / static_cast<double>(largest));
  return curve;
}

}  // namespace

std::vector<UserText> fault_kinds() {
  std::vector<UserText> kinds;
  kinds.reserve(kFaultKinds.size());
  for (const Text& kind : kFaultKinds) kinds.push_back(say(kind));
  return kinds;
}

Case case_of(const Exercise& exercise) {
  const auto& mystery = std::get<Mystery>(exercise.kind);
  const auto blueprint = watching(*prepare(exercise.run), mystery, exercise.run);
  const Scenario& scenario = blueprint->scenario;
  const Step& fault = only_fault(*blueprint, exercise.run);
  const ResolvedStep& step = blueprint->steps[fault.id.index()];
  const std::vector<std::size_t> culprits = culprits_of(step),
                                 suspects = suspects_of(mystery, scenario, culprits);
  if (suspects.size() > kMostSuspects) refuse(exercise.run, say(kTooManyNodes, kMostSuspects));
  Simulation simulation(blueprint);
  play(simulation);
  if (!simulation.receipts()[fault.id.index()].touched())
    refuse(exercise.run, say(kIdleFault), say(kOwnTimelineHint));

  Case result;
  result.length = scenario.length;
  for (std::size_t i = 0; i < mystery.watches.size(); ++i)
    result.curves.push_back(curve_of(mystery.watches[i], simulation.judge(), i));
  for (const std::size_t node : suspects) {
    if (std::binary_search(culprits.begin(), culprits.end(), node))
      result.culprits.push_back(result.nodes.size());
    result.nodes.push_back(with_display_names(both(scenario.node_names[node]), scenario.words));
  }
  result.kind = kind_of(fault.verb).value_or(0);
  result.begins = step.at.time_since_epoch();
  result.ends = std::min(result.begins + fault.lasts.value_or(scenario.length), scenario.length);
  result.within = mystery.within;
  return result;
}

std::array<Finding, 3> judge(const Case& mystery, const Diagnosis& diagnosis) {
  UserText culprits;
  for (const std::size_t node : mystery.culprits) culprits = joined(culprits, ", ", mystery.nodes[node]);
  const bool is_culprit =
      std::binary_search(mystery.culprits.begin(), mystery.culprits.end(), diagnosis.node);
  return {Finding{say(kAskWhere), mystery.nodes[diagnosis.node], culprits, is_culprit},
          Finding{say(kAskWhat), say(kFaultKinds[diagnosis.kind]), say(kFaultKinds[mystery.kind]),
                  diagnosis.kind == mystery.kind},
          Finding{say(kAskWhen), both(diagnosis.begins),
                  say(kBeginsWithin, both(mystery.begins), both(mystery.within)),
                  std::chrono::abs(diagnosis.begins - mystery.begins) <= mystery.within}};
}

}  // namespace netsplit::course
