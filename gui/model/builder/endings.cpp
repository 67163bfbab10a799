#include "gui/model/builder/endings.hpp"

#include <algorithm>
#include <cmath>
#include <exception>
#include <iterator>
#include <map>
#include <utility>

#include "gui/model/builder/forms.hpp"
#include "gui/model/builder/repair.hpp"
#include "gui/model/edit/setup.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/report/ending_text.hpp"
#include "sim/report/measures/harm.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/verbs.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kEndAllRun{"all run", "todos activos"};
constexpr Text kEndAllStop{"all stop", "paran todos"};
constexpr Text kEndLeft{"{} left", "{0:queda|quedan} {0}"};
constexpr Text kEndWaiting{"requests hang", "peticiones colgadas"},
    kEndAnomalies{"wrong results", "resultados erróneos"};
constexpr Text kEndDataLost{"data lost", "datos perdidos"};
constexpr Text kEndFailed{"{} fail", "falla el {}"};
constexpr Text kEndRange{"{}–{} % fail", "{}–{} % fallos"};
constexpr Text kEndSplitBrain{"split brain", "cerebro dividido"};
constexpr Text kEndOneFault{"Another fault can have another winner.",
                            "Con otro fallo, el resultado puede cambiar."};
constexpr Text kEndAlike{"For this fault, this choice makes almost no difference to the results above.",
                         "Con este fallo, esta elección apenas cambia los resultados de arriba."};
constexpr Text kEndTooShort{
    "The run may be too short to compare: the protocols can react until {}.",
    "La ejecución puede ser demasiado corta para comparar: los protocolos pueden reaccionar hasta los {}."};
constexpr Text kEndLonger{"The run now lasts {}, so that the protocols can react.",
                          "La ejecución dura ahora {}, para que los protocolos reaccionen."};
constexpr Text kEndNoneFail{"none fail", "sin errores"};
constexpr Text kEndNoRun{"cannot run", "no se ejecuta"};
/// Events between two checks for cancellation: a few milliseconds.
constexpr std::uint64_t kEndingSlice = 5000;
/// A larger share of failed requests is shown as harm.
constexpr double kEndingManyFailures = 0.05;

Ending survivors_in(const Simulation& run, const Tier& tier) {
  Ending ending;
  std::size_t left = 0;
  for (const Group& group : run.blueprint().scenario.groups) {
    if (!contains(tier.nodes, group.first)) continue;
    ending.running.emplace_back();
    for (const NodeId node : nodes_of({group.nodes()})) {
      ending.running.back().push_back(run.is_up(node));
      left += run.is_up(node) ? 1U : 0U;
    }
  }
  const std::size_t all = tier.nodes.size();
  ending.brief = left == all ? say(kEndAllRun) : left == 0 ? say(kEndAllStop) : say(kEndLeft, left);
  ending.tone = left == all      ? Paint::dim
                : left == 0      ? Paint::text
                : 2 * left > all ? Paint::accent
                                 : Paint::wait;
  return ending;
}

bool forms_cluster(const Tier& tier) {
  return std::ranges::any_of(tier.stack,
                             [](const StackEntry& entry) { return !entry.protocol->formed.field.empty(); });
}

/// A response time covers only the successful requests, so it misleads if many fail.
bool shows_main_result(const RunEnding& run) {
  if (!run.main) return false;
  const bool many_fail = run.requests.not_ok > 0 && run.requests.failed_share() > kEndingManyFailures;
  return !many_fail || (*run.measures)[run.main->measure].meaning.role != MetricRole::response_time;
}

void show_harm(Ending& ending, const Blueprint& blueprint) {
  const RunEnding::Amount& harm = *ending.run->worst_harm();
  const batch::MeasureEntry& entry = ending.run->entry(harm);
  ending.brief = entry.meaning.role == MetricRole::split_cluster ? say(kEndSplitBrain)
                 : is_harm(entry)                                ? plain_name(entry)
                                                                 : say(kEndDataLost);
  ending.detail = amount_text(*ending.run, harm, blueprint);
  ending.tone = Paint::harm;
}

void show_requests(Ending& ending) {
  const RunEnding::Requests& requests = ending.run->requests;
  const double share = ending.failed.emplace(requests.failed_share());
  ending.brief = share == 0 ? say(kEndNoneFail) : say(kEndFailed, both_percent(share));
  ending.tone = share == 0 ? Paint::accent : share > kEndingManyFailures ? Paint::harm : Paint::wait;
  if (share > 0 || ending.detail.empty())
    ending.detail = joined(requests_text(requests), "; ", ending.detail);
}

/// No request of such a run need fail, but its clients are not served well.
void show_costs(Ending& ending, const Blueprint& blueprint) {
  const RunEnding& run = *ending.run;
  const UserText cost =
      run.anomalies.empty() ? waiting_text(run.requests) : amount_text(run, run.anomalies.front(), blueprint);
  if (ending.failed == 0.0) {
    ending.brief = say(run.anomalies.empty() ? kEndWaiting : kEndAnomalies);
    ending.tone = Paint::wait;
  }
  ending.detail = joined(cost, "; ", ending.detail);
}

Ending summed_up(const Simulation& simulation, const Tier& tier) {
  Ending ending = survivors_in(simulation, tier);
  const RunEnding& run = ending.run.emplace(netsplit::ending_of(simulation));
  const Blueprint& blueprint = simulation.blueprint();
  ending.result = result_of(simulation, blueprint.scenario.expectations.size());
  if (!run.harms.empty()) {
    show_harm(ending, blueprint);
    return ending;
  }
  const bool has_clients = std::ranges::any_of(blueprint.protocols, [](const auto& protocol) {
    return protocol->appearance.role == NodeRole::client;
  });
  // A node that has restarted runs, although it is no member.
  if (run.kind() == RunEnding::Kind::stopped) {
    ending.brief = say(kEndAllStop);
    ending.tone = Paint::text;
  }
  if (!run.bad_states.empty()) ending.detail = bad_state_text(run);
  else if (shows_main_result(run)) ending.detail = main_result_text(run, blueprint);
  if (forms_cluster(tier)) {
    if (run.requests.not_ok > 0) ending.detail = joined(ending.detail, "; ", requests_text(run.requests));
  } else if (run.requests.not_ok > 0 || (has_clients && run.requests.ok > 0)) {
    show_requests(ending);
  }
  if (!run.anomalies.empty() || run.requests.waiting > 0) show_costs(ending, blueprint);
  if (!run.bad_states.empty() && (ending.tone == Paint::dim || ending.tone == Paint::accent))
    ending.tone = Paint::wait;
  return ending;
}

/// The members of a cluster may be in several tiers.
Tier counted_tier(const Json& tree, const Scenario& scenario) {
  const auto choice = main_choice(tree, scenario);
  return choice && forms_cluster(choice->layer.tier) ? choice->layer.tier : main_tier(tree, scenario);
}

std::optional<SimTime> last_fault_start(const Blueprint& blueprint) {
  std::optional<SimTime> last;
  for (const FaultId fault : faults_of(blueprint))
    if (const SimTime at = blueprint.steps[fault.index()].at; at <= blueprint.end())
      last = std::max(last.value_or(at), at);
  return last;
}

std::size_t nodes_left(const Ending& ending) {
  std::size_t left = 0;
  for (const auto& zone : ending.running) left += static_cast<std::size_t>(std::ranges::count(zone, true));
  return left;
}

bool is_same_kind_of_ending(const Ending& a, const Ending& b) {
  if (!a.run || !b.run) return !a.run && !b.run;
  const RunEnding::Amount *first = a.run->worst_harm(), *second = b.run->worst_harm();
  if (first != nullptr && second != nullptr) return a.run->entry(*first).name == b.run->entry(*second).name;
  if (first != second || a.tone != b.tone || a.failed.has_value() != b.failed.has_value()) return false;
  return a.failed || nodes_left(a) == nodes_left(b);
}

/// The numbers that a row can show. One without a value is -1.
std::vector<std::int64_t> shown_numbers(const RunEnding& run) {
  if (const RunEnding::Amount* harm = run.worst_harm()) return {harm->value};
  if (!shows_main_result(run)) return {run.requests.not_ok};
  if (run.main->is_only_start)
    return {run.requests.not_ok, run.longest_trouble ? run.longest_trouble->value : 0};
  return {run.requests.not_ok, run.main->value.value_or(-1), run.main->beside ? run.main->beside->value : 0};
}

bool end_alike(const Ending& a, const Ending& b) {
  const auto is_within_a_tenth = [](std::int64_t x, std::int64_t y) {
    return std::abs(x - y) <= std::max(x, y) / 10;
  };
  if (!a.run || !is_same_kind_of_ending(a, b) || a.running != b.running || a.run->kind() != b.run->kind())
    return false;
  const auto first = shown_numbers(*a.run), second = shown_numbers(*b.run);
  return std::equal(first.begin(), first.end(), second.begin(), second.end(), is_within_a_tenth);
}

/// Joins the intervals between samples. A range of failures covers the samples at both of its ends, and stops
/// growing at the length `wide`.
std::vector<EndingSpan> spans_between(const std::map<SimTime, Ending>& samples, Duration wide) {
  std::vector<EndingSpan> spans;
  double least = 1, most = 0;
  for (auto from = samples.begin(), to = std::next(from); to != samples.end(); from = to++) {
    const double first = from->second.failed.value_or(0), second = to->second.failed.value_or(first);
    const Ending& ending = from->second.failed && second > first ? to->second : from->second;
    if (spans.empty() || !is_same_kind_of_ending(spans.back().ending, ending) ||
        (most > 0 && from->first - spans.back().period.begin >= wide &&
         samples.rbegin()->first - from->first >= wide)) {
      spans.push_back({{from->first}, ending});
      least = most = first;
    }
    spans.back().period.end = to->first;
    if (!ending.failed) continue;
    least = std::min(least, second);
    most = std::max(most, second);
    if (most > 0 && least < 1)
      spans.back().ending.brief =
          say(kEndRange, static_cast<int>(std::floor(100 * least)), static_cast<int>(std::ceil(100 * most)));
  }
  return spans;
}

/// Names the side of a service such as a lease, because that side decides the result.
UserText side_of_service(const Json& tree, const Blueprint& before, const Parameter& choice,
                         const std::string& alternative) {
  constexpr Text kWithSide{"{0} on the side of {1}", "{0} del lado de {1}"};
  for (const Need& need : choice.layer.entry().protocol->needs) {
    Problems problems;
    const auto blueprint = need.alternative == alternative ? read_edited(tree, before, problems) : nullptr;
    if (!blueprint) continue;
    for (const LayerWiring& layer : blueprint->wiring->layers)
      for (const ResolvedStep& step : blueprint->steps)
        for (const NodeSet& side : step.sides)
          if (layer.name == need.protocol && contains(side, layer.first) && side.size() > 1)
            return say(kWithSide, layer.name,
                       short_nodes(set_difference(side, NodeSet{layer.first}), *blueprint));
  }
  return {};
}

}  // namespace

Ending ending_of(const Json& tree, const Blueprint& before, const GoOn& go_on) {
  if (!go_on()) return {};
  try {
    Problems problems;
    const auto blueprint = read_edited(tree, before, problems);
    if (!blueprint) return {say(kEndNoRun), first_reason(problems)};
    if (!blueprint->scenario.refusals.empty()) return {say(kEndNoRun), blueprint->scenario.refusals.front()};
    Simulation run(blueprint);
    while (run.run(kEndingSlice, blueprint->end()) == Simulation::State::running)
      if (!go_on()) return {};
    if (run.state() != Simulation::State::finished) return {say(kEndNoRun)};
    return summed_up(run, counted_tier(tree, blueprint->scenario));
  } catch (const std::exception& error) {
    return {say(kEndNoRun), both(std::string(error.what()))};
  }
}

std::vector<Alternative> every_alternative(const Json& tree,
                                           const std::shared_ptr<const Blueprint>& blueprint,
                                           const GoOn& go_on) {
  const auto parameter = main_choice(tree, blueprint->scenario);
  if (!parameter) return {};
  const Field shown = parameter_fields(tree, blueprint, *parameter).front();
  const std::string& chosen = shown.value.empty() ? shown.usual : shown.value;
  std::vector<Alternative> all;
  for (const ChoiceInfo& choice : parameter->alternatives(chosen)) {
    Json other = tree;
    if (choice.name != chosen) choose(other, *blueprint, *parameter, choice.name);
    std::string label = choice.name;
    for (const FieldInfo& field : choice.fields)
      if (field.required)
        label += " " + field_text(value_at(
                           other, below(below(parameter->paths().front(), choice.name), field.name)));
    all.push_back({choice.name, label, choice.name == chosen, choice.is_historical,
                   ending_of(other, *blueprint, go_on)});
    all.back().ending.detail =
        joined(side_of_service(other, *blueprint, *parameter, choice.name), "; ", all.back().ending.detail);
  }
  std::stable_partition(all.begin(), all.end(), [](const Alternative& one) { return !one.is_historical; });
  return all;
}

std::optional<Duration> length_to_react(const Json& tree, const Blueprint& before) {
  Problems problems;
  const auto blueprint = read_edited(tree, before, problems);
  const auto start = blueprint ? last_fault_start(*blueprint) : std::nullopt;
  if (!start || field_text(value_at(tree, {"settle"})) == "true") return {};
  std::vector<Json> trees{tree};
  if (const auto parameter = main_choice(tree, blueprint->scenario))
    for (const ChoiceInfo& choice : parameter->alternatives())
      choose(trees.emplace_back(tree), *blueprint, *parameter, choice.name);
  Duration needed{0};
  for (Json& other : trees) {
    Problems ignored;
    if (const auto settled = read_edited(other.add("settle", true), before, ignored))
      needed = std::max(needed, (*start - kStart) + (settled->end() - blueprint->end()));
  }
  if (needed <= blueprint->scenario.length) return {};
  return std::chrono::ceil<std::chrono::seconds>(needed);
}

UserText lengthen_to_react(Json& tree, const Blueprint& before) {
  Problems problems;
  const auto after = read_edited(tree, before, problems);
  if (!after || after->end() != before.end() || last_fault_start(*after) == last_fault_start(before))
    return {};
  const auto length = length_to_react(tree, before);
  if (!length) return {};
  put_value(tree, {"length"}, time_in_file(*length));
  return say(kEndLonger, both(*length));
}

UserText caveat_of(const std::vector<Alternative>& all, const Json& tree, const Blueprint& blueprint) {
  if (all.empty()) return {};
  if (const auto length = length_to_react(tree, blueprint)) return say(kEndTooShort, both(*length));
  const bool are_alike = std::ranges::all_of(
      all, [&](const Alternative& one) { return end_alike(one.ending, all.front().ending); });
  return say(are_alike && !faults_of(blueprint).empty() ? kEndAlike : kEndOneFault);
}

bool has_free_length(FaultId fault, const Blueprint& blueprint) {
  if (fault.index() >= blueprint.steps.size() || is_ruled_out(fault, blueprint)) return false;
  const Step& step = blueprint.step(fault);
  return step.moment.kind == netsplit::Moment::Kind::at && !step.every &&
         !find_verb(word_of(step.verb))->undone_by.empty();
}

std::vector<EndingSpan> endings_by_length(const Json& tree, const Blueprint& blueprint, FaultId fault,
                                          SimTime begin, const GoOn& go_on) {
  constexpr int kSamples = 8, kHalvings = 4;
  const Duration stride = (blueprint.end() - begin) / kSamples;
  const Duration shortest = stride / 1000;
  if (shortest <= Duration{0}) return {};
  std::map<SimTime, Ending> samples;
  const auto ending_at = [&](SimTime end) -> const Ending& {
    if (samples.contains(end)) return samples.at(end);
    Json other = tree;
    set_period(other, fault, {begin}, {begin, std::max(end, begin + shortest)});
    return samples[end] = ending_of(other, blueprint, go_on);
  };
  for (int sample = 1; sample < kSamples; ++sample) {
    SimTime changed = begin + stride * sample, same = changed - stride;
    for (int i = 0; i < kHalvings && !is_same_kind_of_ending(ending_at(same), ending_at(changed)); ++i) {
      const SimTime middle = same + (changed - same) / 2;
      (is_same_kind_of_ending(ending_at(middle), ending_at(same)) ? same : changed) = middle;
    }
  }
  ending_at(blueprint.end());
  // The row must agree with the run that is shown.
  if (const auto lasts = blueprint.step(fault).lasts) ending_at(std::min(begin + *lasts, blueprint.end()));
  return spans_between(samples, 2 * stride);
}

}  // namespace netsplit::gui::builder
