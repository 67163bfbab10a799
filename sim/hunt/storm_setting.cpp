#include "sim/hunt/storm_setting.hpp"

#include <algorithm>

#include "sim/base/sorted_set.hpp"
#include "sim/hunt/times.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::hunt {
namespace {

/// All nodes but the clients.
NodeSet storm_pool(const Scenario& scenario) {
  NodeRanges servers, all;
  for (const Group& group : scenario.groups) {
    const auto count = [&](NodeRole role) {
      return std::ranges::count(group.stack, role,
                                [](const StackEntry& layer) { return layer.protocol->appearance.role; });
    };
    all.push_back(group.nodes());
    if (count(NodeRole::client) == 0 ||
        count(NodeRole::client) + count(NodeRole::none) < std::ssize(group.stack))
      servers.push_back(group.nodes());
  }
  return nodes_of(servers.empty() ? all : servers);
}

/// The longest time among a layer's parameters, up to `most`.
Duration longest_parameter(const StackEntry& layer, const Group& group, Duration most) {
  const auto population = layer.protocol->make({1, layer.name, group.first, 1, layer.parameters});
  Duration longest{0};
  for (const FieldInfo& field : layer.protocol->parameters)
    if (field.type == FieldType::duration)
      if (const Duration time{std::get<std::int64_t>(field.get(population->config(0)))}; time <= most)
        longest = std::max(longest, time);
  return longest;
}

/// The time in which the slowest stack reacts. Without a declared reaction, its longest timeout stands for
/// it.
Duration time_scale(const Scenario& scenario, const NodeSet& pool, Duration window) {
  Duration declared{0}, guessed{0};
  for (const Group& group : scenario.groups) {
    if (!contains(pool, group.first)) continue;
    Duration sum{0};
    for (const StackEntry& layer : group.stack) {
      if (const auto reaction = reaction_of(layer, group, 1)) sum += std::min(reaction->within, window);
      guessed = std::max(guessed, longest_parameter(layer, group, window / 2));
    }
    declared = std::max(declared, sum);
  }
  const Duration scale = declared > Duration{0} ? declared : guessed > Duration{0} ? guessed : window / 20;
  return std::max(std::min(scale, window / kLongestFault), Duration{1});
}

struct SendingTimes final : Observer {
  void on(const Record& record) override {
    if (record.kind != RecordKind::sent) return;
    first = std::min(first, record.time);
    last = record.time;
  }
  SimTime first = kForever, last = kStart;
};

std::optional<StormSetting::Messages> message_times(const Quarry& quarry, const Trials& trials,
                                                    Duration grain) {
  SendingTimes sendings;
  const auto seen = trials.inspect({quarry.tree, quarry.seed}, &sendings, [&](const Simulation&) {
    return Json::array({Json((sendings.first - kStart).count()), Json((sendings.last - kStart).count())});
  });
  if (!seen) return {};
  const Duration first{seen->items()[0].integer()}, last{seen->items()[1].integer()};
  if (first >= quarry.bounds.latest) return {};
  return StormSetting::Messages{rounded_down(first, grain), rounded_up(last, grain)};
}

}  // namespace

bool StormSetting::has_early_messages() const {
  return messages && messages->last < bounds.earliest + 2 * kLongestFault * scale;
}

StormSetting storm_setting(const Quarry& quarry, const Trials& trials, const StormOptions& options) {
  StormSetting setting{.example = trials.blueprint({quarry.tree, quarry.seed}), .bounds = quarry.bounds};
  const Scenario& scenario = setting.example->scenario;
  setting.pool = storm_pool(scenario);
  setting.scale = options.scale.value_or(
      time_scale(scenario, setting.pool, quarry.bounds.latest - quarry.bounds.earliest));
  while (setting.grain * 10'000 <= setting.scale) setting.grain *= 10;
  setting.messages = message_times(quarry, trials, setting.grain);
  return setting;
}

}  // namespace netsplit::hunt
