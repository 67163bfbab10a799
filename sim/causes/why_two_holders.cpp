#include "sim/causes/why_two_holders.hpp"

#include <algorithm>
#include <map>
#include <string>

#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kCrashedBetween{
    "Both messages came from {0}. Between them, it was down because of {1}, {2}.",
    "Los dos mensajes vinieron de {0}. Entre uno y otro estuvo caído por {1}, {2}."};
constexpr Text kLostBetween{"Between the two events, {0} stopped {1} {1:message|messages} from {2} to {3}.",
                            "Entre los dos eventos, {0} detuvo {1} {1:mensaje|mensajes} de {2} a {3}."};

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

/// A node that gave the role to both may have forgotten the first time in a crash.
void add_crash_between(const ToldMark& first, const ToldMark& second, const Story& story,
                       const Blueprint& blueprint, const std::vector<FaultId>* to_blame, WhyChain& chain) {
  const auto &one = first.reason.message, &other = second.reason.message;
  if (!one || !other || one->from != other->from) return;
  const Trouble* const crash = story.trouble_of(one->from, one->sent, other->sent, Trouble::Kind::crashed);
  if (crash == nullptr || crash->begin < one->sent || crash->by == kNoFault) return;
  add_besides(chain,
              say(kCrashedBetween, name_in_sentence(one->from, blueprint),
                  fault_in_sentence(crash->by, blueprint), span_text(crash->begin, crash->end)),
              crash->by, to_blame);
}

/// The second holder may never have heard of the first one.
void add_losses_between(const ToldMark& first, const ToldMark& second, const Story& story,
                        const Blueprint& blueprint, const std::vector<FaultId>* to_blame, WhyChain& chain) {
  std::map<FaultId, std::uint64_t> lost;
  for (std::size_t p = 0; p < blueprint.wiring->ports.size(); ++p)
    story.messages().look_back(
        first.node, second.node, PortId{static_cast<std::uint16_t>(p)}, [&](const SentMessage& m) {
          const bool is_stopped = m.fate == SentMessage::Fate::dropped && m.fault != kNoFault;
          if (is_stopped && m.sent >= first.time && m.sent < second.time) ++lost[m.fault];
          return m.sent >= first.time;
        });
  for (const auto& [fault, count] : lost)
    add_besides(chain,
                say(kLostBetween, fault_in_sentence(fault, blueprint), count,
                    name_in_sentence(first.node, blueprint), name_in_sentence(second.node, blueprint)),
                fault, to_blame);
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
                      const std::vector<FaultId>* to_blame, WhyChain& chain) {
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
    chain.also.push_back(why_mark(simulation, story, static_cast<std::uint32_t>(i)));
    const ToldMark &first = i < chain.mark ? mark : told, &second = i < chain.mark ? told : mark;
    add_crash_between(first, second, story, blueprint, to_blame, chain);
    add_losses_between(first, second, story, blueprint, to_blame, chain);
    return;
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
