#include "sim/causes/why_two_holders.hpp"

#include <algorithm>
#include <string>

#include "sim/run/simulation.hpp"

namespace netsplit {
namespace {

/// Whether the metric is the total of such double holds, or a property that reads this total.
bool counts_double(std::size_t metric, const DoubleHold& hold, const Blueprint& blueprint) {
  const Expectations& plan = *blueprint.expectations;
  if (metric == plan.vocabulary->metrics().size()) return false;
  const MetricInfo& info = plan.vocabulary->metrics()[metric];
  const std::size_t total =
      blueprint.protocols[hold.layer.index()]->total_of(hold.holding, HoldingTotal::doubles);
  if (info.kind == MetricInfo::Kind::total)
    return info.of == plan.vocabulary->total_of(hold.layer, static_cast<std::uint8_t>(total));
  const auto watch = std::ranges::find(plan.property_of_watch, info.of);
  return info.kind == MetricInfo::Kind::property && watch != plan.property_of_watch.end() &&
         std::ranges::any_of(
             plan.watches[static_cast<std::size_t>(watch - plan.property_of_watch.begin())].metrics,
             [&](std::size_t read) { return counts_double(read, hold, blueprint); });
}

}  // namespace

NodeSet holders_of_one_thing(const Simulation& simulation, const Witness& witness) {
  for (const Finding& reading : witness.readings) {
    const std::size_t metric = simulation.judge().plan().vocabulary->metric(reading.text);
    const auto& doubles = simulation.double_holds();
    const auto last = std::find_if(doubles.rbegin(), doubles.rend(), [&](const DoubleHold& d) {
      return d.time <= witness.time && counts_double(metric, d, simulation.blueprint());
    });
    if (last != doubles.rend())
      return NodeSet{std::min(last->first, last->second), std::max(last->first, last->second)};
  }
  return {};
}

void add_other_holder(const Simulation& simulation, const Story& story, const NodeSet& holders, SimTime until,
                      WhyChain& chain) {
  if (chain.mark == SentMessage::kNoMark) return;
  const Blueprint& blueprint = simulation.blueprint();
  const ToldMark& told = story.marks()[chain.mark];
  const NodeId other = holders.front() == told.node ? holders.back() : holders.front();
  const auto name_of = [&](const ToldMark& mark) -> const std::string& {
    return blueprint.protocols[mark.layer.index()]->marks[mark.index].name;
  };
  for (std::size_t i = story.marks().size(); i-- > 0;) {
    const ToldMark& mark = story.marks()[i];
    if (mark.time > until || mark.node == told.node || !contains(holders, mark.node) ||
        name_of(mark) != name_of(told))
      continue;
    return chain.also.push_back(why_mark(simulation, story, static_cast<std::uint32_t>(i)));
  }
  // The other node did nothing of that kind. If it has restarted, its state began then.
  const Trouble* const crash = story.trouble_of(other, kStart, until, Trouble::Kind::crashed);
  for (std::uint32_t i = 0; crash != nullptr && i < story.marks().size() && story.marks()[i].time <= until;
       ++i)
    if (const ToldMark& mark = story.marks()[i];
        mark.node == other && mark.time >= crash->end &&
        blueprint.protocols[mark.layer.index()] == blueprint.protocols[told.layer.index()])
      return chain.also.push_back(why_mark(simulation, story, i));
}

}  // namespace netsplit
