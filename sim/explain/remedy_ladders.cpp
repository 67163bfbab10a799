#include "sim/explain/remedy_ladders.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <limits>
#include <utility>

#include "sim/base/comma_list.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit {
namespace {

using causes::Lever;
using LadderSource = RemedyLadder::Source;

constexpr std::int64_t kFactorOfWord = 3, kLargestUsualFactor = 8;
constexpr Text kWithSpeed{"With the group {0} working {1} times as fast",
                          "Con el grupo {0} {1} veces más rápido"};
constexpr Text kWithBandwidth{"With a bandwidth of {0} on {1}", "Con un ancho de banda de {0} en {1}"};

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

/// 28.125 s becomes 20 s.
std::int64_t first_digit_only(std::int64_t number) {
  std::int64_t unit = 1;
  while (number / unit >= 10) unit *= 10;
  return number / unit * unit;
}

/// A step at the start of the run changes a speed or a bandwidth.
RemedyLadder::Rung rung_of_step(const Lever& lever, std::int64_t factor, const Blueprint& blueprint) {
  const auto names = [&](const NodeSet& nodes) {
    std::vector<std::string_view> all;
    all.reserve(nodes.size());
    for (const NodeId one : nodes) all.emplace_back(blueprint.node_name(one));
    return fmt::format("{}", fmt::join(all, ","));
  };
  const NodeId node = lever.nodes.front();
  RemedyLadder::Rung rung{.factor = factor, .change = {}};
  ParameterChange& change = rung.change;
  std::string keys;
  if (lever.kind == Lever::Kind::speed) {
    change.setting = "speed";
    change.value = fmt::to_string(factor);
    change.groups = blueprint.scenario.groups[blueprint.group_of[node.index()].index()].name;
    rung.says = say(kWithSpeed, change.groups, factor);
    keys =
        fmt::format(R"("slow":{},"factor":{})", json_quoted(change.groups), 1 / static_cast<double>(factor));
  } else {
    const NodeId peer = lever.peers.front();
    const Bandwidth now = blueprint.links->line(blueprint.links->number_of(node, peer)).link.bandwidth;
    change.setting = "bandwidth";
    change.value = in_bits({now.bits_per_second * factor});
    change.groups = blueprint.node_name(node) + " -> " + blueprint.node_name(peer);
    rung.says = say(kWithBandwidth, change.value, change.groups);
    keys = fmt::format(R"("degrade":{},"bandwidth":"{}")",
                       json_quoted(names(lever.nodes) + " -> " + names(lever.peers)), change.value);
  }
  const std::string step = fmt::format(R"({{"at":"0s",{}}})", keys);
  change.sets = {blueprint.scenario.timeline.empty() ? fmt::format("/timeline=[{}]", step)
                                                     : "/timeline/-=" + step};
  return rung;
}

/// `name` is a parameter of the layer, or "PROTOCOL.parameter" of another protocol.
void add_named(std::string_view name, LayerId own, const Blueprint& blueprint,
               std::vector<LayerParameter>& all) {
  if (LayerParameter parameter(blueprint, own, std::string(name)); parameter.field() != nullptr)
    return all.push_back(std::move(parameter));
  const std::size_t dot = name.find('.');
  for (LayerId layer{0}; dot != std::string_view::npos && layer.index() < blueprint.protocols.size();
       ++layer.value)
    if (blueprint.protocols[layer.index()]->name == name.substr(0, dot))
      all.emplace_back(blueprint, layer, std::string(name.substr(dot + 1)));
}

class LadderList {
 public:
  explicit LadderList(const Blueprint& blueprint) : blueprint_(blueprint) {}

  /// The tables of resources and deadlines declare a direction too, unless the parameter has the other one.
  void add(const Lever& lever) {
    if (lever.layer == kNoLayer) {
      RemedyLadder& ladder = all_.emplace_back(RemedyLadder{.source = LadderSource::bottleneck});
      for (const std::int64_t factor : {2, 4, 8})
        ladder.rungs.push_back(rung_of_step(lever, factor, blueprint_));
      return;
    }
    const LayerParameter parameter(blueprint_, lever.layer, lever.setting);
    if (parameter.field() == nullptr) return;
    const Tunable direction = lever.kind == Lever::Kind::raise ? Tunable::up : Tunable::down;
    if (parameter.may_move(direction) ||
        (parameter.number() && parameter.field()->tunable == Tunable::by_default))
      add_numbers(parameter, direction, LadderSource::bottleneck, lever.if_off);
    if (!parameter.number()) add(parameter, LadderSource::bottleneck);
  }

  void add(const LayerParameter& parameter, LadderSource source) {
    for (ParameterChange& change : parameter.declared_changes())
      keep({{{kFactorOfWord, std::move(change)}}, source, parameter.layer()});
    for (const Tunable direction : {Tunable::up, Tunable::down})
      if (parameter.may_move(direction)) add_numbers(parameter, direction, source, {});
  }

  std::vector<RemedyLadder> take() { return std::move(all_); }

 private:
  void keep(RemedyLadder ladder) {
    const auto is_same = [&](const RemedyLadder& known) {
      return known.rungs.front().change.sets == ladder.rungs.front().change.sets;
    };
    if (!ladder.rungs.empty() && std::ranges::none_of(all_, is_same)) all_.push_back(std::move(ladder));
  }

  /// A number of 0 is off. It then begins at `if_off`.
  void add_numbers(const LayerParameter& parameter, Tunable direction, LadderSource source, Duration if_off) {
    const auto [field, now] = *parameter.number();
    const std::int64_t start = now != 0 ? now : if_off.count();
    const bool is_time = field->type == FieldType::duration, is_up = direction == Tunable::up;
    // A timeout of minutes may have to fall to seconds, and a limit of bytes may be far too low.
    const bool goes_far = is_up ? field->type == FieldType::bytes && source == LadderSource::named
                                : is_time && Duration{start} >= std::chrono::minutes{2};
    RemedyLadder ladder{.source = source,
                        .layer = parameter.layer(),
                        .may_outwait = is_up && field->type != FieldType::bytes &&
                                       (is_time || source != LadderSource::bottleneck)};
    std::int64_t last = start;
    for (const std::int64_t factor : {2, 4, 8, 32, 128, 512}) {
      const bool is_far = factor > kLargestUsualFactor;
      if ((is_far && !goes_far) || start > std::numeric_limits<std::int64_t>::max() / (2 * factor)) break;
      std::int64_t number = is_up ? start * factor : (start + factor - 1) / factor;
      if (is_far && !is_up) number = first_digit_only(number);
      if (auto change = parameter.with_number(number); change && std::exchange(last, number) != number)
        ladder.rungs.push_back({factor, std::move(*change), Duration{is_time && is_up ? number - start : 0}});
    }
    keep(std::move(ladder));
  }

  const Blueprint& blueprint_;
  std::vector<RemedyLadder> all_;
};

}  // namespace

std::vector<RemedyLadder> remedy_ladders(const Blueprint& blueprint, const std::vector<Lever>& levers,
                                         const std::vector<LayerParameter>& named, bool tries_all) {
  LadderList list(blueprint);
  for (const Lever& lever : levers) list.add(lever);
  for (const LayerParameter& parameter : named) list.add(parameter, LadderSource::named);
  const bool is_reviewed = !reviewed_file(blueprint).empty();
  for (LayerId layer{0}; tries_all && layer.index() < blueprint.protocols.size(); ++layer.value)
    for (const LayerParameter& parameter : parameters_of(blueprint, layer))
      if (!is_reviewed || parameter.field()->is_reviewed) list.add(parameter, LadderSource::declared);
  return list.take();
}

std::vector<LayerParameter> settings_of_steps(const std::vector<AnswerStep>& steps, const Story& story,
                                              const Blueprint& blueprint) {
  std::vector<LayerParameter> named;
  // The decision that is nearest to the result comes first.
  for (auto step = steps.rbegin(); step != steps.rend(); ++step) {
    const auto* const line = std::get_if<MarkLine>(&step->subject);
    if (line == nullptr || !step->is_highlighted) continue;
    const ToldMark& mark = story.marks()[line->marks.front()];
    for (const std::string_view name :
         split_at_commas(blueprint.protocols[mark.layer.index()]->marks[mark.index].settings))
      add_named(name, mark.layer, blueprint, named);
  }
  return named;
}

std::string_view reviewed_file(const Blueprint& blueprint) {
  for (const auto& protocol : blueprint.protocols)
    if (!protocol->settings_file.empty()) return protocol->settings_file;
  return {};
}

}  // namespace netsplit
