#include "sim/explain/remedies.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <exception>
#include <limits>
#include <string>
#include <utility>

#include "sim/node/setting.hpp"
#include "sim/run/run_briefly.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

using causes::Lever;

constexpr std::int64_t kLargestFactor = 8;

constexpr Text kWithSetting{"With {0}={1} on {2}", "Con {0}={1} en {2}"};
constexpr Text kWithSpeed{"With {0} working {1} times as fast", "Con una velocidad de {0} {1} veces mayor"};
constexpr Text kWithBandwidth{"With a bandwidth of {0} on {1}", "Con un ancho de banda de {0} en {1}"};
constexpr Text kRemedyHolds{"{0}, it holds{1}.", "{0}, se cumple{1}."};
constexpr Text kRemedyFails{"{0}, it still fails{1}.", "{0}, sigue sin cumplirse{1}."};
constexpr Text kRemedyReads{": {0} is {1}", ": {0} vale {1}"};
constexpr Text kRemedyBreaks{"But expectation {} then fails.",
                             "Pero entonces no se cumple la expectativa {}."};
constexpr Text kRemedyCosts{"But {0} operations then fail instead of {1}.",
                            "Pero entonces fallan {0} operaciones en vez de {1}."};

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

std::int64_t failed_operations(const Simulation& simulation) {
  std::int64_t count = 0;
  simulation.judge().measured().operations().for_each(
      [&](const Operation& o) { count += o.outcome == Outcome::fail || o.outcome == Outcome::info ? 1 : 0; });
  return count;
}

struct TriedSetting {
  std::pair<std::size_t, FieldValue> parameter;
  std::string text;
};

/// Scales a number by the factor. The lower value of a word is the first one in its list, which is tried
/// once.
std::optional<TriedSetting> change_of(const Lever& lever, std::int64_t factor, const ProtocolInfo& protocol,
                                      const void* config) {
  for (std::size_t i = 0; i < protocol.parameters.size(); ++i)
    if (const FieldInfo& field = protocol.parameters[i];
        field.name == lever.setting && field.type == FieldType::word && lever.kind == Lever::Kind::lower &&
        factor == 2 && std::get<std::size_t>(field.get(config)) != 0)
      return TriedSetting{{i, std::size_t{0}}, field.words.front()};
  auto value = causes::read_setting(protocol, config, lever.setting);
  if (!value || value->field->type == FieldType::proportion) return {};
  const std::int64_t start = value->number != 0 ? value->number : lever.if_off.count();
  const std::int64_t most = value->field->most.value_or(std::numeric_limits<std::int64_t>::max());
  if (lever.kind == Lever::Kind::raise && start > most / factor) return {};
  value->number = lever.kind == Lever::Kind::raise ? start * factor : (start + factor - 1) / factor;
  if (value->number == start || value->number < value->field->least.value_or(0)) return {};
  return TriedSetting{causes::changed_setting(protocol, config, lever.setting, value->number), value->text()};
}

}  // namespace

RemedySearch::RemedySearch(const Simulation& simulation, ExpectationIndex expectation,
                           std::vector<Lever> levers, std::uint64_t most_events, std::size_t stated)
    : simulation_(simulation),
      expectation_(expectation.value),
      stated_(stated),
      levers_(std::move(levers)),
      events_left_(most_events) {}

double RemedySearch::share() const {
  return is_over() ? 1 : static_cast<double>(next_) / static_cast<double>(levers_.size());
}

bool RemedySearch::begin_with_setting(const Lever& lever) {
  auto changed = to_change(simulation_.blueprint());
  const LayerWiring& layer = changed->wiring->layers[lever.layer.index()];
  Group& group = changed->scenario.groups[layer.group.index()];
  StackEntry& entry = group.stack[layer.height];
  const auto original = entry.protocol->make({changed->seed, entry.name, group.first, 1, entry.parameters});
  const auto change = change_of(lever, factor_, *entry.protocol, original->config(0));
  if (!change) return false;
  entry.parameters.push_back(change->parameter);
  trying_ = {entry.name + "." + lever.setting, group.name, change->text};
  trying_.says = say(kWithSetting, trying_.setting, trying_.value, trying_.on);
  playing_ = std::make_unique<Simulation>(std::move(changed));
  return true;
}

bool RemedySearch::begin_run() {
  if (factor_ > kLargestFactor || events_left_ < simulation_.counters().events) return false;
  const Lever& lever = levers_[next_];
  if (lever.layer != kNoLayer) return begin_with_setting(lever);
  const Blueprint& blueprint = simulation_.blueprint();
  const NodeId node = lever.nodes.front();
  Step step;
  ResolvedStep where;
  if (lever.kind == Lever::Kind::speed) {
    step.verb = verbs::Slow{.factor = verbs::Slow{}.factor / factor_};
    where.nodes = lever.nodes;
    trying_ = {"speed", blueprint.scenario.groups[blueprint.group_of[node.index()].index()].name,
               fmt::to_string(factor_)};
    trying_.says = say(kWithSpeed, trying_.on, factor_);
  } else {
    const NodeId peer = lever.peers.front();
    const Bandwidth wider{
        blueprint.links->line(blueprint.links->number_of(node, peer)).link.bandwidth.bits_per_second *
        factor_};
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

void RemedySearch::judge_run() {
  const std::vector<Judgement>&before = simulation_.judge().judgements(),
        &after = playing_->judge().judgements();
  const Judgement& judgement = after[expectation_];
  trying_.holds = judgement.verdict == Verdict::held;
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
  for (std::size_t e = 0; e < std::min(stated_, before.size()) && trying_.holds; ++e)
    if (before[e].verdict == Verdict::held && after[e].verdict == Verdict::failed)
      trying_.says = joined(trying_.says, " ", say(kRemedyBreaks, e + 1));
  if (const std::int64_t was = failed_operations(simulation_), is = failed_operations(*playing_);
      trying_.holds && is > was + was / 10)
    trying_.says = joined(trying_.says, " ", say(kRemedyCosts, count_text(is), count_text(was)));
  if (factor_ != 2) remedies_.pop_back();
  remedies_.push_back(trying_);
}

bool RemedySearch::play(const std::function<bool()>& keep_going) {
  constexpr std::uint64_t kEventsAtOnce = 4096;
  while (!is_over()) {
    bool goes_further = false;
    try {
      if (playing_ != nullptr || begin_run()) {
        while (playing_->state() == Simulation::State::running &&
               playing_->counters().events <= events_left_) {
          if (keep_going && !keep_going()) return false;
          run_briefly(*playing_, kEventsAtOnce, playing_->blueprint().end());
        }
        events_left_ -= std::min(events_left_, playing_->counters().events);
        if (playing_->state() == Simulation::State::finished &&
            playing_->judge().judgements()[expectation_].verdict != Verdict::not_reached) {
          judge_run();
          goes_further = !trying_.holds;
        }
      }
    } catch (const std::exception&) {
      // A protocol that fails with the new value offers no remedy.
      goes_further = false;
    }
    playing_.reset();
    factor_ = goes_further ? 2 * factor_ : 2;
    if (!goes_further) ++next_;
  }
  return true;
}

}  // namespace netsplit
