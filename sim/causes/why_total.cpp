#include "sim/causes/why_total.hpp"

#include <algorithm>
#include <optional>

#include "sim/causes/mark_reason.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kAnsweredAfter{"a request from {0} is answered after {1}",
                              "una petición de {0} recibe respuesta al cabo de {1}"};
constexpr Text kMessageTook{"{0} from {1} to {2} took {3}", "{0} de {1} a {2} tardó {3}"};
constexpr Text kAtTime{"{0}: {1}", "{0}: {1}"};

/// The first answered request whose latency is a value that the claim read; null if there is none.
const Operation* request_behind(const Simulation& simulation, const Witness& witness) {
  const Operation* found = nullptr;
  for (const Finding& reading : witness.readings) {
    if (!reading.value || reading.value->unit != Unit::duration) continue;
    simulation.judge().measured().operations().for_each([&](const Operation& o) {
      if (found == nullptr && o.acknowledged() && o.ended <= witness.time &&
          (o.ended - o.invoked).count() == reading.value->number)
        found = &o;
    });
  }
  return found;
}

/// When the first fault acted; the start if none did.
SimTime first_fault_of(const Simulation& simulation) {
  std::optional<SimTime> first;
  for (const Receipt& receipt : simulation.receipts())
    if (receipt.begun != 0 && (!first || receipt.first_begin < *first)) first = receipt.first_begin;
  return first.value_or(kStart);
}

}  // namespace

SimTime last_failure(const Simulation& simulation, const Story& story, const Witness& witness) {
  const Vocabulary& vocabulary = *simulation.blueprint().expectations->vocabulary;
  const auto is_count = [&](const Finding& f) {
    const std::size_t metric = vocabulary.metric(f.text);
    if (metric == vocabulary.metrics().size()) return false;
    const MetricInfo::Kind kind = vocabulary.metrics()[metric].kind;
    return kind == MetricInfo::Kind::unknown || kind == MetricInfo::Kind::failed ||
           kind == MetricInfo::Kind::not_ok;
  };
  if (std::none_of(witness.readings.begin(), witness.readings.end(), is_count)) return kForever;
  std::size_t last = Story::kColumns;
  for (std::size_t g = 0; g < simulation.blueprint().scenario.groups.size(); ++g)
    for (std::size_t c = 0; c < Story::kColumns; ++c) {
      const Story::Ended& ended = story.operations(GroupId{static_cast<std::uint16_t>(g)})[c];
      if (ended.failed + ended.unknown != 0 && (last == Story::kColumns || c > last)) last = c;
    }
  if (last == Story::kColumns) return kForever;
  return kStart + simulation.blueprint().scenario.length * static_cast<std::int64_t>(last) / Story::kColumns;
}

WhyChain why_slow(const Simulation& simulation, const Story& story, const Witness& witness,
                  const std::vector<FaultId>* to_blame) {
  const Operation* const request = request_behind(simulation, witness);
  if (request == nullptr) return {};
  const Duration latency = request->ended - request->invoked;
  const SentMessage* const slow =
      story.messages().most_delayed(request->client, request->invoked, request->ended);
  if (slow == nullptr || 2 * (slow->ended - slow->sent) < latency) return {};
  const Blueprint& blueprint = simulation.blueprint();
  const auto name = [&](NodeId node) { return name_in_sentence(node, blueprint); };
  const Trouble* const pause = story.trouble_of(slow->to, slow->sent, slow->ended, Trouble::Kind::paused);
  // On a connection, a pause holds the packets, so the message itself names no fault.
  const FaultId fault = slow->fault == kNoFault && pause != nullptr ? pause->by : slow->fault;
  if (fault == kNoFault || !may_blame(fault, to_blame)) return {};
  WhyChain chain = pause != nullptr && pause->by == fault ? why_trouble(simulation, story, *pause)
                                                          : why_fault(simulation, story, fault);
  chain.what = say(kAnsweredAfter, name(request->client), both(to_three_digits(latency)));
  const UserText event = with_reason(
      chain.what, say(kMessageTook, one_message(slow->port, slow->index, blueprint), name(slow->from),
                      name(slow->to), both(to_three_digits(slow->ended - slow->sent))));
  chain.steps.insert(chain.steps.begin(),
                     {.sentence = say(kAtTime, time_text(request->ended, blueprint), event),
                      .brief = chain.what,
                      .time = request->ended,
                      .event = event});
  return chain;
}

WhyChain what_happened(const Simulation& simulation, const Story& story, const NodeSet& nodes, SimTime since,
                       SimTime until, const std::vector<LayerId>& read,
                       const std::vector<FaultId>* to_blame) {
  const bool has_faults = !simulation.blueprint().scenario.timeline.empty();
  if (!has_faults && nodes.empty()) return {};
  const bool nobody_is = to_blame != nullptr ? to_blame->empty() : !has_faults;
  const auto is_to_blame = [&](FaultId fault) { return may_blame(fault, to_blame); };
  const auto counts = [&](const ToldMark& mark) {
    if (!simulation.blueprint().protocols[mark.layer.index()]->marks[mark.index].ends.empty()) return false;
    // Where no fault is to blame, something that did not come, or a reason that was given.
    if (nobody_is)
      return mark.time >= since && (mark.reason.kind == Reason::Kind::absence || !mark.because.empty());
    return std::any_of(mark.faults.begin(), mark.faults.end(), is_to_blame);
  };
  const auto nearness = [&](const ToldMark& mark) {
    const auto is_above = [&](LayerId layer) { return mark.layer <= layer; };
    return std::any_of(read.begin(), read.end(), is_above) ? mark.layer.index() + 1 : 0;
  };
  std::vector<std::uint32_t> found;
  const SimTime first_fault = first_fault_of(simulation);
  for (std::size_t i = story.marks().size(); i-- > 0;) {
    const ToldMark& mark = story.marks()[i];
    // How a cluster came to be explains nothing that a fault was there for.
    if (nobody_is && mark.time < first_fault) break;
    if (mark.time <= until && (nodes.empty() || contains(nodes, mark.node)) && counts(mark))
      found.push_back(static_cast<std::uint32_t>(i));
  }
  if (!nodes.empty())
    std::sort(found.begin(), found.end(), [&](std::uint32_t a, std::uint32_t b) {
      const auto near_a = nearness(story.marks()[a]), near_b = nearness(story.marks()[b]);
      if (near_a != near_b) return near_a > near_b;
      // What has been so from the start began with the first.
      return has_faults ? a > b : a < b;
    });
  for (const std::uint32_t mark : found) {
    WhyChain chain = why_mark(simulation, story, mark);
    const auto blames = [](const WhyStep& step) { return step.fault != kNoFault; };
    if (nobody_is && std::any_of(chain.steps.begin(), chain.steps.end(), blames)) {
      // What they decided instead tells more than nothing, but not what made them decide at all.
      const auto decision = std::find_if(chain.steps.begin(), chain.steps.end(), [&](const WhyStep& step) {
        return step.is_decision || blames(step);
      });
      if (since == kStart || decision == chain.steps.end() || blames(*decision)) continue;
      chain.steps.erase(decision + 1, chain.steps.end());
      chain.meanwhile = {};
    }
    chain.is_only_meanwhile = true;
    return chain;
  }
  // Nobody has marked anything yet: whom a fault has stopped.
  const auto trouble = std::find_if(story.troubles().begin(), story.troubles().end(), [&](const Trouble& t) {
    return t.by != kNoFault && is_to_blame(t.by) && t.begin <= until && t.end >= until;
  });
  WhyChain chain;
  if (trouble != story.troubles().end()) chain = why_trouble(simulation, story, *trouble);
  else if (to_blame && !to_blame->empty()) chain = why_fault(simulation, story, to_blame->front());
  chain.is_only_meanwhile = has_faults;
  return chain;
}

}  // namespace netsplit
