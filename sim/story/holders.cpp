#include "sim/story/holders.hpp"

#include <algorithm>
#include <string>

#include "sim/run/simulation.hpp"

namespace netsplit {
namespace {

/// "token", of "token.held-twice" and "token.doubles"; empty for other readings.
std::string thing_of(const std::string& reading) {
  for (const std::string_view ending : {".held-twice", ".doubles"})
    if (reading.ends_with(ending)) return reading.substr(0, reading.size() - ending.size());
  return {};
}

}  // namespace

NodeSet holders_of_one_thing(const Simulation& simulation, const Witness& witness) {
  for (const Finding& reading : witness.readings) {
    const std::string thing = thing_of(reading.text);
    if (thing.empty()) continue;
    const auto& doubles = simulation.double_holds();
    const auto last = std::find_if(doubles.rbegin(), doubles.rend(), [&](const DoubleHold& d) {
      const ProtocolInfo& protocol = *simulation.blueprint().protocols[d.layer.index()];
      const std::size_t total = protocol.total_of(d.holding, HoldingTotal::doubles);
      return d.time <= witness.time && protocol.totals[total].name == thing + ".doubles";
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
    if (mark.time > until || mark.node != other || name_of(mark) != name_of(told)) continue;
    chain.also.push_back(why_mark(simulation, story, static_cast<std::uint32_t>(i)));
    return;
  }
}

}  // namespace netsplit
