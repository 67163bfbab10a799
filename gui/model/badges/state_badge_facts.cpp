#include "gui/model/badges/state_badge_facts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <string>
#include <variant>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kFactVersion{"version", "versión"};
constexpr Text kFactChange{"changed", "cambiado"};
constexpr Text kFactDone{"yes", "sí"};
constexpr Text kFactPending{"no", "no"};
constexpr Text kFactAddress{"address", "dirección"};
constexpr Text kFactAddressOf{"{} is at", "{} en"};
constexpr Text kFactNumber{"no. {}", "n.º {}"};
constexpr Text kFactCores{"cores", "núcleos"};
constexpr Text kFactZone{"zone", "zona"};
constexpr Text kFactTraffic{"traffic", "tráfico"};

using NodeFacts = std::vector<std::vector<BadgeLine>>;

/// A `set` step of the timeline.
struct SettingStep {
  const verbs::Set* set;
  const NodeSet* targets;
  const Receipt* receipt;
};

std::vector<SettingStep> setting_steps(const Simulation& simulation) {
  const Blueprint& blueprint = simulation.blueprint();
  std::vector<SettingStep> steps;
  for (std::size_t s = 0; s < blueprint.scenario.timeline.size(); ++s)
    if (const auto* const set = std::get_if<verbs::Set>(&blueprint.scenario.timeline[s].verb))
      steps.push_back({set, &blueprint.steps[s].nodes, &simulation.receipts()[s]});
  return steps;
}

std::optional<Format> format_of(NodeId node, const std::vector<SettingStep>& steps,
                                const Blueprint& blueprint) {
  std::optional<Format> format = blueprint.scenario.groups[blueprint.group_of[node.index()].index()].format;
  SimTime since = kStart;
  for (const SettingStep& step : steps) {
    if (!step.set->format || !contains(*step.targets, node)) continue;
    if (!format) format = Format{};
    if (!contains(step.receipt->nodes, node) || step.receipt->first_begin < since) continue;
    format = step.set->format;
    since = step.receipt->first_begin;
  }
  return format;
}

/// Whether different nodes get the same value of a parameter in different steps, or one by one.
bool has_staggered_setting(const std::vector<SettingStep>& steps) {
  return std::ranges::any_of(steps, [&](const SettingStep& a) {
    const auto is_same_elsewhere = [&](const SettingStep& b) {
      return a.set->layer == b.set->layer && a.set->field == b.set->field && a.set->text == b.set->text &&
             *a.targets != *b.targets;
    };
    return !a.set->format && (a.set->one_by_one || std::ranges::any_of(steps, is_same_elsewhere));
  });
}

void add_settings(const Simulation& simulation, NodeFacts& facts) {
  const std::vector<SettingStep> steps = setting_steps(simulation);
  const bool is_staggered = has_staggered_setting(steps);
  for (std::uint32_t n = 0; n < facts.size(); ++n) {
    const NodeId node{n};
    if (const std::optional<Format> format = format_of(node, steps, simulation.blueprint()))
      facts[n].push_back({BadgeLine::Kind::value, say(kFactVersion), both(fmt::to_string(format->speaks))});
    bool is_target = false, is_done = false;
    for (const SettingStep& step : steps) {
      if (!is_staggered || step.set->format) continue;
      is_target = is_target || contains(*step.targets, node);
      is_done = is_done || contains(step.receipt->nodes, node);
    }
    if (is_target)
      facts[n].push_back({BadgeLine::Kind::value, say(kFactChange), say(is_done ? kFactDone : kFactPending)});
  }
}

void add_addresses(const Simulation& simulation, NodeFacts& facts) {
  const Blueprint& blueprint = simulation.blueprint();
  NodeId mover = kNobody;
  for (std::size_t s = 0; mover == kNobody && s < blueprint.scenario.timeline.size(); ++s)
    if (std::holds_alternative<verbs::Move>(blueprint.scenario.timeline[s].verb) &&
        !blueprint.steps[s].nodes.empty())
      mover = blueprint.steps[s].nodes.front();
  if (mover == kNobody) return;
  for (std::uint32_t n = 0; n < facts.size(); ++n) {
    const Address used = simulation.addresses().known(NodeId{n}, mover);
    facts[n].push_back(
        {used == simulation.addresses().own(mover) ? BadgeLine::Kind::value : BadgeLine::Kind::harm,
         NodeId{n} == mover ? say(kFactAddress) : say(kFactAddressOf, blueprint.node_name(mover)),
         say(kFactNumber, fmt::to_string(used))});
  }
}

void add_prices(const Simulation& simulation, NodeFacts& facts) {
  const Blueprint& blueprint = simulation.blueprint();
  const std::optional<CostSpec>& cost = blueprint.scenario.cost;
  const Zones* const zones = simulation.network().zones();
  if (!cost || zones == nullptr) return;
  for (std::size_t from = 0; from < zones->count(); ++from) {
    Money price;
    for (std::size_t to = 0; to < zones->count(); ++to)
      price = sum(price, price_of(Bytes{simulation.network().bytes_between(from, to)},
                                  price_between(*cost, zones->name(from), zones->name(to))));
    // Traffic is counted by zone, so only the zone's first node shows its price.
    bool is_first = true;
    for (std::size_t n = 0; n < facts.size(); ++n) {
      if (blueprint.scenario.groups[blueprint.group_of[n].index()].zone != zones->name(from)) continue;
      facts[n].push_back({BadgeLine::Kind::count, say(kFactZone), both(zones->name(from))});
      if (!is_first) continue;
      is_first = false;
      constexpr std::int64_t kCent = 10'000;
      const Money cents{price.micro_usd - price.micro_usd % kCent};
      facts[n].push_back({BadgeLine::Kind::count,
                          say(kFactTraffic),
                          {money_text(cents, Language::english), money_text(cents, Language::spanish)}});
    }
  }
}

}  // namespace

std::optional<BadgeLine> cores_line(const Simulation& simulation, NodeId node) {
  const Blueprint& blueprint = simulation.blueprint();
  const Scenario& scenario = blueprint.scenario;
  std::optional<std::size_t> size = scenario.groups[blueprint.group_of[node.index()].index()].size;
  if (!scenario.cost ||
      std::ranges::none_of(scenario.cost->sizes, [](const NodeSize& s) { return s.cores > 1; }))
    return {};
  SimTime since = kStart;
  for (std::size_t s = 0; s < scenario.timeline.size(); ++s) {
    const auto* const resize = std::get_if<verbs::Resize>(&scenario.timeline[s].verb);
    const Receipt& receipt = simulation.receipts()[s];
    if (resize == nullptr || !contains(receipt.nodes, node) || receipt.first_begin < since) continue;
    size = resize->size;
    since = receipt.first_begin;
  }
  if (!size) return {};
  return BadgeLine{BadgeLine::Kind::value, say(kFactCores),
                   both(fmt::to_string(scenario.cost->sizes[*size].cores))};
}

std::vector<std::vector<BadgeLine>> node_facts(const Simulation& simulation) {
  NodeFacts facts(simulation.blueprint().scenario.node_count());
  add_settings(simulation, facts);
  add_addresses(simulation, facts);
  add_prices(simulation, facts);
  return facts;
}

}  // namespace netsplit::gui
