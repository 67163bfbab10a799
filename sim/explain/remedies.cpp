#include "sim/explain/remedies.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <exception>
#include <limits>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "sim/causes/state_paths.hpp"
#include "sim/causes/walk/shortfall.hpp"
#include "sim/node/setting.hpp"
#include "sim/report/ending_text.hpp"
#include "sim/report/warnings/model_check.hpp"
#include "sim/report/warnings/run_warnings.hpp"
#include "sim/run/run_briefly.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

using causes::Lever;

constexpr std::array<std::int64_t, 3> kFactors{2, 4, 8};
constexpr std::int64_t kFactorOfWord = 3, kFactorOfOff = 1000;
constexpr std::size_t kMostRemedies = 3, kMostAlternatives = 3;
/// Parameters without a lever get this share of the events. A run counts as at least so many events, and far
/// more if it starts programs.
constexpr std::uint64_t kShareToVary = 20, kLeastEvents = 20'000, kEventsOfPrograms = 500'000;

constexpr Text kWithSetting{"With {0}={1} on {2}", "Con {0}={1} en {2}"};
constexpr Text kWithSpeed{"With {0} working {1} times as fast", "Con una velocidad de {0} {1} veces mayor"};
constexpr Text kWithBandwidth{"With a bandwidth of {0} on {1}", "Con un ancho de banda de {0} en {1}"};
constexpr Text kRemedyHolds{"{0}, it holds{1}.", "{0}, se cumple{1}."};
constexpr Text kRemedyFails{"{0}, it still fails{1}.", "{0}, sigue sin cumplirse{1}."};
constexpr Text kRemedyReads{": {0} is {1}", ": {0} vale {1}"};
constexpr Text kRemedyBreaks{"But expectation {} then fails.",
                             "Pero entonces no se cumple la expectativa {}."};
constexpr Text kRemedyCosts{"{0} operations then fail instead of {1}.",
                            "Entonces fallan {0} operaciones en vez de {1}."};
constexpr Text kOnlyThisScenario{
    "Only this scenario was tested. A change may do harm under other faults.",
    "Solo se probó este escenario. Un cambio puede ser dañino ante otros fallos."};
constexpr Text kRemedyWorsens{"But expectation {} then fails by more.",
                              "Pero entonces empeora la expectativa {}."};
constexpr Text kRemedyHarms{"This gets worse: {}.", "Esto empeora: {}."};

std::string in_bits(Bandwidth bandwidth) {
  std::int64_t number = bandwidth.bits_per_second;
  std::string prefix;
  for (const char* larger : {"k", "M", "G"}) {
    if (number % 1000 != 0) break;
    number /= 1000;
    prefix = larger;
  }
  return fmt::to_string(number) + prefix + "bit/s";
}

/// Sentences on the expectations, requests and harms that are worse in the changed run.
UserText price_of_change(const Simulation& before, const Simulation& after, std::size_t stated) {
  UserText price;
  for (std::size_t e = 0; e < std::min(stated, before.judge().judgements().size()); ++e) {
    if (after.judge().judgements()[e].verdict != Verdict::failed) continue;
    const auto was = causes::shortfall_of(before, {}, e), is = causes::shortfall_of(after, {}, e);
    if (before.judge().judgements()[e].verdict == Verdict::held)
      price = joined(price, " ", say(kRemedyBreaks, e + 1));
    else if (was && is && was->is_too_high && was->other == nullptr &&
             is->value - is->value / 10 > was->value)
      price = joined(price, " ", say(kRemedyWorsens, e + 1));
  }
  const RunEnding was = ending_of(before), is = ending_of(after);
  if (is.requests.not_ok > was.requests.not_ok + was.requests.not_ok / 10)
    price = joined(price, " ",
                   say(kRemedyCosts, count_text(is.requests.not_ok), count_text(was.requests.not_ok)));
  const auto troubles = [](const RunEnding& ending) {
    std::vector<RunEnding::Amount> all = ending.harms;
    for (const auto& amount : {ending.killed_members, ending.outage})
      if (amount) all.push_back(*amount);
    return all;
  };
  UserText worse = is.bad_states.size() > was.bad_states.size() ? bad_state_text(is) : UserText{};
  for (const RunEnding::Amount& amount : troubles(is)) {
    const auto covers = [&](const RunEnding::Amount& old) {
      return was.entry(old).name == is.entry(amount).name && amount.value <= old.value + old.value / 10;
    };
    if (std::ranges::none_of(troubles(was), covers))
      worse = joined(worse, "; ", amount_text(is, amount, after.blueprint()));
  }
  return worse.empty() ? price : joined(price, " ", say(kRemedyHarms, worse));
}

/// Whether the changed run holds only because it does less: it stops serving, gives its harm another name, or
/// leaves its requests open. A new warning or an untested expectation counts too.
bool avoids_the_test(const Simulation& before, const Simulation& after) {
  const auto untested = [](const Simulation& run) {
    return std::ranges::count(run.judge().judgements(), Verdict::not_reached, &Judgement::verdict);
  };
  if (untested(after) > untested(before) || run_warnings(after).size() > run_warnings(before).size())
    return true;
  const RunEnding was = ending_of(before), is = ending_of(after);
  const auto is_new = [&](const RunEnding::Amount& harm) {
    return std::ranges::none_of(was.harms,
                                [&](const auto& old) { return was.entry(old).name == is.entry(harm).name; });
  };
  if (!was.harms.empty() && is.harms.size() <= was.harms.size() && std::ranges::any_of(is.harms, is_new))
    return true;
  return (is.kind() == RunEnding::Kind::stopped && was.kind() != is.kind()) ||
         4 * is.requests.ok < was.requests.ok ||
         (is.requests.ok <= was.requests.ok && 10 * is.requests.ended() < 9 * was.requests.ended() &&
          is.requests.not_ok <= was.requests.not_ok);
}

/// A number of 0 often turns a feature off. Returns a usual value for it.
std::optional<ParameterChange> turned_on(const LayerParameter& parameter) {
  constexpr Duration kUsualTime = std::chrono::seconds{5};
  if (!parameter.number() || parameter.number()->number != 0) return {};
  const FieldType type = parameter.number()->field->type;
  if (type == FieldType::duration) return parameter.with_number(kUsualTime.count());
  return type == FieldType::integer ? parameter.with_number(1) : std::nullopt;
}

/// Whether the layer makes the requests of a history. Its parameters describe the load.
bool is_client(LayerId layer, const Blueprint& blueprint) {
  const ProtocolInfo& protocol = *blueprint.protocols[layer.index()];
  return !protocol.history.empty() &&
         std::ranges::count(protocol.parameters, FieldType::rate, &FieldInfo::type) != 0;
}

/// The layers that the expectation reads, that lie on its paths, or that run on the nodes of those. The other
/// layers follow.
std::vector<LayerId> layers_in_question(const causes::Analysis& analysis, const Simulation& simulation,
                                        const Story& story, std::size_t expectation) {
  const Blueprint& blueprint = simulation.blueprint();
  const Expectations& plan = simulation.judge().plan();
  std::vector<LayerId> layers = causes::layers_of(plan.watches[plan.expectations[expectation].watch].claim);
  for (auto mark = analysis.marks.rbegin(); mark != analysis.marks.rend(); ++mark)
    if (*mark < story.marks().size()) layers.push_back(story.marks()[*mark].layer);
  const std::vector<LayerWiring>& all = blueprint.wiring->layers;
  std::vector<bool> is_on_path(blueprint.scenario.groups.size(), analysis.steps.empty());
  for (const LayerId layer : layers) is_on_path[all[layer.index()].group.index()] = true;
  const std::vector<std::string>& names = blueprint.scenario.node_names;
  for (const causes::Analysis::Step& step : analysis.steps)
    if (const auto node = std::ranges::find(names, step.node); node != names.end())
      is_on_path[blueprint.group_of[static_cast<std::size_t>(node - names.begin())].index()] = true;
  for (const bool is_first : {true, false})
    for (std::size_t i = all.size(); i-- > 0;)
      if (is_on_path[all[i].group.index()] == is_first)
        layers.push_back(LayerId{static_cast<std::uint16_t>(i)});
  return layers;
}

}  // namespace

void add_remedy_lines(Explanation& answer) {
  using Kind = ExplanationLine::Kind;
  for (const Remedy& remedy : answer.remedies)
    answer.lines.push_back(
        {remedy.holds ? Kind::finding : Kind::text, remedy.says, &remedy == answer.remedies.data()});
  if (std::ranges::any_of(answer.remedies, &Remedy::holds))
    answer.lines.push_back({Kind::text, say(kOnlyThisScenario)});
}

RemedySearch::RemedySearch(const Simulation& simulation, ExpectationIndex expectation,
                           std::vector<Lever> levers, std::uint64_t most_events, std::size_t stated)
    : simulation_(simulation),
      expectation_(expectation.value),
      stated_(stated),
      events_left_(most_events),
      events_to_vary_(most_events / kShareToVary) {
  for (Lever& lever : levers) {
    if (lever.layer == kNoLayer) {
      ladders_.push_back({{{kFactors[0]}, {kFactors[1]}, {kFactors[2]}}, std::move(lever)});
      continue;
    }
    const LayerParameter parameter(simulation.blueprint(), lever.layer, lever.setting);
    add_ladder(parameter, lever, true);
    if (const auto others = parameter.alternatives(); !others.empty() && lever.kind == Lever::Kind::lower)
      ladders_.push_back({{{kFactorOfWord, others.front()}}, lever});
  }
}

void RemedySearch::add_ladder(const LayerParameter& parameter, const Lever& lever, bool is_declared) {
  if (!parameter.number()) return;
  const std::int64_t start =
      parameter.number()->number != 0 ? parameter.number()->number : lever.if_off.count();
  Ladder ladder{.rungs = {}, .lever = is_declared ? std::optional(lever) : std::nullopt};
  std::int64_t last = start;
  // A time of 0 has no scale, so its steps are wider.
  const bool is_wide = !is_declared && parameter.number()->number == 0;
  for (std::int64_t factor : kFactors) {
    if (is_wide) factor *= factor * factor;
    if (start > std::numeric_limits<std::int64_t>::max() / (2 * factor)) break;
    const std::int64_t number =
        lever.kind == Lever::Kind::raise ? start * factor : (start + factor - 1) / factor;
    if (auto change = parameter.with_number(number); change && std::exchange(last, number) != number)
      ladder.rungs.push_back({factor, std::move(change),
                              Duration{parameter.number()->field->type == FieldType::duration
                                           ? std::max<std::int64_t>(0, number - start)
                                           : 0}});
  }
  if (!ladder.rungs.empty()) ladders_.push_back(std::move(ladder));
}

void RemedySearch::vary(const causes::Analysis& analysis, const Story& story,
                        const std::vector<LayerId>& waited) {
  const Blueprint& blueprint = simulation_.blueprint();
  if (simulation_.judge().judgements()[expectation_].verdict != Verdict::failed) return;
  std::vector<LayerId> layers = layers_in_question(analysis, simulation_, story, expectation_);
  layers.insert(layers.begin(), waited.begin(), waited.end());
  std::set<LayerId> seen;
  for (const LayerId layer : layers) {
    if (is_client(layer, blueprint) || !seen.insert(layer).second) continue;
    for (const LayerParameter& parameter : parameters_of(blueprint, layer)) {
      const auto moves_it = [&](const Ladder& ladder) {
        const auto& change = ladder.rungs.front().change;
        return change && change->setting == parameter.setting() &&
               std::ranges::count(change->layers, layer) != 0;
      };
      if (std::ranges::any_of(ladders_, moves_it)) continue;
      std::vector<ParameterChange> others = parameter.alternatives();
      // One of many strategies suits any single fault. `compare` tests them against all faults.
      if (others.size() > kMostAlternatives) others.clear();
      for (const ParameterChange& other : others) {
        const auto* const flag = std::get_if<bool>(&other.entry.second);
        // Other words may describe the application. Turning a feature off is the largest change.
        if (flag != nullptr || blueprint.protocols[layer.index()]->parameters[other.entry.first].is_compared)
          ladders_.push_back({{{flag == nullptr || *flag ? kFactorOfWord : kFactorOfOff, other}}});
      }
      // A time of 0 may stand for the one that the layer waited.
      const bool is_time = std::ranges::count(waited, layer) != 0 && parameter.number() &&
                           parameter.number()->field->type == FieldType::duration;
      add_ladder(parameter, {.kind = Lever::Kind::raise}, false);
      if (auto on = is_time ? std::nullopt : turned_on(parameter))
        ladders_.push_back({{{kFactorOfWord, std::move(on)}}});
      add_ladder(parameter, {.kind = Lever::Kind::lower, .if_off = std::chrono::seconds{is_time ? 64 : 0}},
                 false);
    }
  }
}

double RemedySearch::share() const {
  return is_over() ? 1 : static_cast<double>(next_) / static_cast<double>(ladders_.size());
}

bool RemedySearch::begin_run(const Ladder& ladder) {
  const Blueprint& blueprint = simulation_.blueprint();
  if (!ladder.lever) events_left_ = std::min(events_left_, events_to_vary_);
  if (events_left_ <= simulation_.counters().events) return false;
  const auto& [factor, change, delay] = ladder.rungs[ladder.rung];
  if (change) {
    auto changed = with_change(blueprint, *change, blueprint.seed + (is_confirming_ && !ladder.lever ? 1 : 0),
                               is_confirming_ ? std::min(delay, 2 * blueprint.scenario.length) : Duration{0});
    if (changed == nullptr) return false;
    // A protocol's own rules forbid such a value.
    const auto objections = [](const Blueprint& model) {
      return check_model(model, ModelCheckScope::with_advice).sorted().size();
    };
    if (const std::size_t count = objections(*changed); count > 0 && count > objections(blueprint))
      return false;
    trying_ = {change->setting, "", change->value};
    for (const LayerId layer : change->layers)
      trying_.on += (trying_.on.empty() ? "" : ", ") +
                    blueprint.scenario.groups[blueprint.wiring->layers[layer.index()].group.index()].name;
    trying_.says = say(kWithSetting, trying_.setting, trying_.value, trying_.on);
    playing_ = std::make_unique<Simulation>(std::move(changed));
    return true;
  }
  const Lever& lever = *ladder.lever;
  const NodeId node = lever.nodes.front();
  Step step;
  ResolvedStep where;
  if (lever.kind == Lever::Kind::speed) {
    step.verb = verbs::Slow{.factor = verbs::Slow{}.factor / factor};
    where.nodes = lever.nodes;
    trying_ = {"speed", blueprint.scenario.groups[blueprint.group_of[node.index()].index()].name,
               fmt::to_string(factor)};
    trying_.says = say(kWithSpeed, trying_.on, factor);
  } else {
    const NodeId peer = lever.peers.front();
    const Bandwidth wider{
        blueprint.links->line(blueprint.links->number_of(node, peer)).link.bandwidth.bits_per_second *
        factor};
    if (wider.bits_per_second == 0) return false;
    step.verb = verbs::Degrade{.change = {.bandwidth = wider}};
    where.pairs = {{lever.nodes, lever.peers}};
    trying_ = {"bandwidth", blueprint.node_name(node) + " -> " + blueprint.node_name(peer), in_bits(wider)};
    trying_.says = say(kWithBandwidth, trying_.value, trying_.on);
  }
  playing_ = std::make_unique<Simulation>(simulation_.shared_blueprint());
  playing_->act(std::move(step), std::move(where));
  return true;
}

bool RemedySearch::judge_run(Ladder& ladder) {
  const Judgement& judgement = playing_->judge().judgements()[expectation_];
  if (judgement.verdict == Verdict::not_reached) return false;
  trying_.holds = judgement.verdict == Verdict::held;
  // Any change moves random events, so one of many changes may hold by chance.
  if (std::exchange(is_confirming_, false)) {
    if (trying_.holds) ladder.result->holds = true;
    else ladder.result.reset();
    return !trying_.holds && ++ladder.rung < ladder.rungs.size();
  }
  if (!ladder.lever && trying_.holds && avoids_the_test(simulation_, *playing_)) return false;
  UserText reads;
  // The first moment at which an `always` fails says nothing about the size of the failure.
  if (judgement.witness && judgement.witness->event == kNoEvent && !judgement.witness->readings.empty())
    if (const Finding& first = judgement.witness->readings.front();
        first.value && first.value->type == ValueType::number) {
      trying_.measured = first.value->number;
      reads = say(kRemedyReads, first.text,
                  UserText{words_of(*first.value, playing_->blueprint(), Language::english),
                           words_of(*first.value, playing_->blueprint(), Language::spanish)});
    }
  trying_.says = say(trying_.holds ? kRemedyHolds : kRemedyFails, trying_.says, reads);
  const UserText price = trying_.holds ? price_of_change(simulation_, *playing_, stated_) : UserText{};
  trying_.says = joined(trying_.says, " ", price);
  ladder.has_price = !price.empty();
  ladder.result = trying_;
  is_confirming_ = trying_.holds && (!ladder.lever || ladder.rungs[ladder.rung].delay > Duration{0});
  if (is_confirming_) ladder.result->holds = false;
  return is_confirming_ || (!trying_.holds && ++ladder.rung < ladder.rungs.size());
}

void RemedySearch::choose_remedies() {
  std::vector<const Ladder*> chosen;
  for (const Ladder& ladder : ladders_)
    if (ladder.result && (ladder.result->holds || ladder.lever)) chosen.push_back(&ladder);
  const auto rank = [](const Ladder* one) {
    return std::tuple(!one->result->holds, one->has_price,
                      one->result->holds ? one->rungs[one->rung].factor : 0);
  };
  std::stable_sort(chosen.begin(), chosen.end(),
                   [&](const Ladder* a, const Ladder* b) { return rank(a) < rank(b); });
  remedies_.clear();
  for (const Ladder* ladder : chosen) {
    const Remedy& remedy = *ladder->result;
    const auto is_alike = [&](const Remedy& other) {
      return other.setting == remedy.setting && other.on == remedy.on;
    };
    if (remedies_.size() < kMostRemedies && std::ranges::none_of(remedies_, is_alike))
      remedies_.push_back(remedy);
  }
}

bool RemedySearch::play(const std::function<bool()>& keep_going) {
  constexpr std::uint64_t kEventsAtOnce = 4096;
  while (!is_over()) {
    bool goes_further = false;
    try {
      if (playing_ != nullptr || begin_run(ladders_[next_])) {
        while (playing_->state() == Simulation::State::running &&
               playing_->counters().events <= events_left_) {
          if (keep_going && !keep_going()) return false;
          run_briefly(*playing_, kEventsAtOnce, playing_->blueprint().end());
        }
        const std::uint64_t least =
            simulation_.blueprint().scenario.programs.empty() ? kLeastEvents : kEventsOfPrograms;
        events_left_ -= std::min(events_left_, std::max(least, playing_->counters().events));
        goes_further = playing_->state() == Simulation::State::finished && judge_run(ladders_[next_]);
      }
    } catch (const std::exception&) {
      // A protocol that fails with the new value offers no remedy.
      goes_further = false;
    }
    playing_.reset();
    if (goes_further) continue;
    if (std::exchange(is_confirming_, false)) ladders_[next_].result.reset();
    ++next_;
  }
  choose_remedies();
  return true;
}

}  // namespace netsplit
