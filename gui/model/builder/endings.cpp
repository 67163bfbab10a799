#include "gui/model/builder/endings.hpp"

#include <algorithm>
#include <cmath>
#include <exception>
#include <iterator>
#include <map>
#include <utility>

#include "gui/model/builder/expectations.hpp"
#include "gui/model/builder/forms.hpp"
#include "gui/model/builder/repair.hpp"
#include "gui/model/edit/setup.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/report/measures/harm.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kEndAllRun{"all run", "todos activos"};
constexpr Text kEndAllStop{"all stop", "paran todos"};
constexpr Text kEndLeft{"{} left", "{0:queda|quedan} {0}"};
constexpr Text kEndLasted{"{} for {}", "{} durante {}"};
constexpr Text kEndState{"at the end: {}", "al final: {}"};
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
constexpr Text kEndRequests{"{} of {} requests fail", "fallan {} de {} peticiones"};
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

void add_failed_requests(Ending& ending, const std::map<std::string, std::int64_t>& values) {
  for (const auto& [name, failed] : values) {
    const auto ok = values.find(name.substr(0, name.rfind('.')) + ".ok");
    if (!name.ends_with(".not-ok") || ok == values.end() || ok->second + failed == 0) continue;
    // As in the report of `run`, requests that are still open do not count.
    const std::int64_t finished = ok->second + failed;
    const double share = static_cast<double>(failed) / static_cast<double>(finished);
    ending.failed = share;
    ending.brief = failed == 0 ? say(kEndNoneFail) : say(kEndFailed, both_percent(share));
    ending.tone = failed == 0 ? Paint::accent : share > kEndingManyFailures ? Paint::harm : Paint::wait;
    ending.detail = say(kEndRequests, count_text(failed), count_text(finished));
  }
}

/// The property two-clusters also holds for three or more.
UserText ending_name(const batch::MeasureEntry& entry) {
  return entry.name == "two-clusters" || entry.name == "two-clusters.seconds" ? say(kEndSplitBrain)
                                                                              : batch::plain_name(entry);
}

UserText amount_text(const batch::MeasureEntry& entry, std::int64_t value, const Blueprint& blueprint) {
  if (entry.unit == Unit::duration)
    return say(kEndLasted, ending_name(entry), both(to_three_digits(Duration{value})));
  const Value amount = Value::quantity(entry.unit, value);
  return joined(
      {words_of(amount, blueprint, Language::english), words_of(amount, blueprint, Language::spanish)}, " ",
      batch::plain_name(entry));
}

bool forms_cluster(const Tier& tier) {
  return std::ranges::any_of(tier.stack,
                             [](const StackEntry& entry) { return !entry.protocol->formed.field.empty(); });
}

Ending summed_up(const Simulation& run, const Tier& tier) {
  Ending ending = survivors_in(run, tier);
  UserText worse;
  std::map<std::string, std::int64_t> values;
  for (const batch::MeasureSource& source : measures_with_failures(run.blueprint())) {
    if (source.kind != batch::MeasureSource::Kind::metric) continue;
    const batch::MeasureEntry& entry = source.entry;
    const std::int64_t value = values[entry.name] = batch::measure(source, run).value_or(0);
    if (value <= 0 || entry.better != Better::less) continue;
    const UserText amount = amount_text(entry, value, run.blueprint());
    if (batch::is_harm(entry)) return {ending_name(entry), amount, Paint::harm, ending.running};
    if (batch::harm_of(entry) == Harm::lost_data && worse.empty()) worse = amount;
    const auto state = batch::stem_of_seconds(entry.name);
    if (!state) continue;
    // Higher layers come later, and their states matter more to users. Short ones come from the start.
    if (Duration{value} > run.blueprint().scenario.length / 100) ending.detail = amount;
    if (values[*state] == 0 || !worse.empty()) continue;
    worse = say(kEndState, batch::plain_name(entry));
    if (ending.tone != Paint::text) ending.tone = Paint::wait;
  }
  if (!forms_cluster(tier)) add_failed_requests(ending, values);
  if (!worse.empty()) ending.detail = worse;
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

bool end_alike(const Ending& a, const Ending& b) {
  constexpr double kRelativeGap = 0.1;
  if (a.running.empty() || a.running != b.running || a.tone != b.tone) return false;
  if (a.failed && b.failed)
    return std::abs(*a.failed - *b.failed) <= kRelativeGap * std::max(*a.failed, *b.failed);
  return a.brief.en == b.brief.en && a.detail.en == b.detail.en;
}

bool is_same_kind_of_ending(const Ending& a, const Ending& b) {
  return a.tone == b.tone && ((a.failed && b.failed) || a.brief.en == b.brief.en);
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
    if (most > 0)
      spans.back().ending.brief =
          say(kEndRange, static_cast<int>(std::floor(100 * least)), static_cast<int>(std::ceil(100 * most)));
  }
  return spans;
}

}  // namespace

Ending ending_of(const Json& tree, const Blueprint& before, const GoOn& go_on) {
  if (!go_on()) return {};
  try {
    Problems problems;
    const auto blueprint = read_edited(tree, before, problems);
    if (!blueprint) return {say(kEndNoRun), first_reason(problems)};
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
  const std::string chosen = parameter_fields(tree, blueprint, *parameter).front().value;
  std::vector<Alternative> all;
  for (const ChoiceInfo& choice : parameter->info().choices) {
    Json other = tree;
    if (choice.name != chosen) choose(other, *blueprint, *parameter, choice.name);
    std::string label = choice.name;
    for (const FieldInfo& field : choice.fields)
      if (field.required)
        label += " " + field_text(value_at(
                           other, below(below(parameter->paths().front(), choice.name), field.name)));
    all.push_back({choice.name, label, choice.name == chosen, choice.is_historical,
                   ending_of(other, *blueprint, go_on)});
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
    for (const ChoiceInfo& choice : parameter->info().choices)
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
