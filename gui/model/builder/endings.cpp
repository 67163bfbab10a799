#include "gui/model/builder/endings.hpp"

#include <algorithm>
#include <exception>
#include <map>
#include <utility>

#include "gui/model/builder/expectations.hpp"
#include "gui/model/builder/forms.hpp"
#include "gui/model/builder/repair.hpp"
#include "gui/model/edit/setup.hpp"
#include "sim/base/say.hpp"
#include "sim/report/measures/harm.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kEndAllStay{"all stay", "siguen todos"};
constexpr Text kEndAllStop{"all stop", "paran todos"};
constexpr Text kEndLeft{"{} left", "{0:queda|quedan} {0}"};
constexpr Text kEndLasted{"{} for {}", "{} durante {}"};
constexpr Text kEndState{"at the end: {}", "al final: {}"};
constexpr Text kEndFailed{"{} fail", "{} falla"};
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
  ending.brief = left == all ? say(kEndAllStay) : left == 0 ? say(kEndAllStop) : say(kEndLeft, left);
  ending.tone = left == all      ? Paint::dim
                : left == 0      ? Paint::text
                : 2 * left > all ? Paint::accent
                                 : Paint::wait;
  return ending;
}

void add_failed_requests(Ending& ending, const std::map<std::string, std::int64_t>& values) {
  for (const auto& [name, failed] : values) {
    const auto invoked = values.find(name.substr(0, name.rfind('.')) + ".invoked");
    if (!name.ends_with(".not-ok") || invoked == values.end() || invoked->second == 0) continue;
    const double share = static_cast<double>(failed) / static_cast<double>(invoked->second);
    ending.brief = failed == 0 ? say(kEndNoneFail) : say(kEndFailed, both_percent(share));
    ending.tone = failed == 0 ? Paint::accent : share > kEndingManyFailures ? Paint::harm : Paint::wait;
    ending.detail = say(kEndRequests, failed, invoked->second);
  }
}

UserText amount_text(const batch::MeasureEntry& entry, std::int64_t value, const Blueprint& blueprint) {
  if (entry.unit == Unit::duration)
    return say(kEndLasted, batch::plain_name(entry), both(to_three_digits(Duration{value})));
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
    if (batch::is_harm(entry)) return {batch::plain_name(entry), amount, Paint::harm, ending.running};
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

std::vector<EndingSpan> endings_by_length(const Json& tree, const Blueprint& blueprint, FaultId fault,
                                          SimTime begin, const GoOn& go_on) {
  constexpr int kSamples = 8, kHalvings = 4;
  const Duration stride = (blueprint.end() - begin) / kSamples;
  const auto ending_at = [&](SimTime end) {
    Json other = tree;
    set_period(other, fault, {begin}, {begin, end});
    return ending_of(other, blueprint, go_on);
  };
  SimTime known = begin + stride / (1 << kHalvings);
  std::vector<EndingSpan> spans{{{begin, blueprint.end()}, ending_at(known)}};
  for (int sample = 1; sample < kSamples; ++sample) {
    SimTime changed = begin + stride * sample, same = std::exchange(known, changed);
    Ending ending = ending_at(changed);
    const Paint tone = spans.back().ending.tone;
    if (ending.tone == tone && ending.brief.en == spans.back().ending.brief.en) continue;
    for (int i = 0; i < kHalvings && ending.tone != tone; ++i) {
      const SimTime middle = same + (changed - same) / 2;
      (ending_at(middle).tone == tone ? same : changed) = middle;
    }
    spans.back().period.end = changed;
    spans.push_back({{changed, blueprint.end()}, std::move(ending)});
  }
  return spans;
}

}  // namespace netsplit::gui::builder
