#include "sim/causes/refusals.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/causes/mark_reason.hpp"
#include "sim/causes/role_holders.hpp"
#include "sim/causes/wanted_states.hpp"
#include "sim/node/withheld.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/subjects.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::causes {
namespace {

constexpr Text kNoLaterDecision{"{0}; no later decision is recorded, although {1} ended at {2}",
                                "{0}; no consta ninguna decisión posterior, aunque {1} terminó a los {2}"};
constexpr std::uint32_t kNoRefusal = SentMessage::kNoMark;

/// Whether the mark begins a state that another mark of its protocol ends.
bool can_end(const ToldMark& mark, const ProtocolInfo& protocol) {
  return std::ranges::any_of(
      protocol.marks, [&](const MarkInfo& later) { return ends_state(later, protocol.marks[mark.index]); });
}

/// A mark that withholds a wanted state.
struct Refusal {
  std::uint32_t mark = kNoRefusal;
  /// The wanted nodes that it keeps from the state.
  NodeSet nodes;
  /// The faults that led to it have ended.
  bool is_stale = false;
  /// It names these nodes, or a member that the claim names.
  bool is_specific = false;

  auto rank() const { return std::tuple(!is_stale, is_specific, mark); }
};

class RefusalSearch {
 public:
  RefusalSearch(const Simulation& simulation, const Story& story, WantedStates wanted)
      : simulation_(simulation),
        blueprint_(simulation.blueprint()),
        story_(story),
        wanted_(std::move(wanted)) {
    for (const auto& protocol : blueprint_.protocols) {
      declared_.emplace_back();
      for (const MarkInfo& mark : protocol->marks)
        declared_.back().push_back(read_withheld(mark).value_or(std::vector<Withheld>{}));
    }
  }

  Withholding find(const Confirmed& confirmed, std::optional<SimTime> opened) {
    last_step_ = last_step(confirmed.needed, opened);
    if (!wanted_.came) waits_from_ = opened.value_or(kStart);
    std::vector<Refusal> all;
    for (std::uint32_t i = 0; i < story_.marks().size() && story_.marks()[i].time <= wanted_.until; ++i)
      if (Refusal one = refusal_in(i); !one.nodes.empty()) all.push_back(std::move(one));
    const RoleHolders roles(simulation_, story_, wanted_);
    const auto [holder, since] = roles.other_holder(last_step_);
    // A later change of the role has made these obsolete.
    std::erase_if(all, [&, since = since](const Refusal& one) {
      return story_.marks()[one.mark].time < since && (one.is_stale || !one.is_specific);
    });
    if (all.empty())
      return {wanted_.came ? WhyChain{} : roles.why_deciders_are_down(confirmed.to_blame), holder};
    const Refusal& last = *std::ranges::max_element(all, {}, &Refusal::rank);
    INVARIANT(story_.marks()[last.mark].time <= wanted_.until, "a later refusal explains nothing");
    WhyChain chain = why_refused(last.mark);
    add_other_rule(last, all, chain);
    add_later_heal(last, confirmed.needed, chain);
    if (wanted_.is_one_enough && !covers_all(all)) chain.start = WhyChain::Start::partial_refusal;
    // Another node got the state in the end, so the wait for that node explains more.
    if (wanted_.came && chain.start == WhyChain::Start::partial_refusal) return {};
    return {std::move(chain)};
  }

 private:
  const std::vector<Withheld>& declared(const ToldMark& mark) const {
    return declared_[mark.layer.index()][mark.index];
  }
  const ProtocolInfo& protocol_of(LayerId layer) const { return *blueprint_.protocols[layer.index()]; }
  const Group& group_of(NodeId node) const {
    return blueprint_.scenario.groups[blueprint_.group_of[node.index()].index()];
  }
  bool runs(NodeId node, const ProtocolInfo& protocol) const {
    return std::ranges::any_of(
        group_of(node).stack, [&](const StackEntry& entry) { return entry.protocol->name == protocol.name; });
  }

  /// The last beginning of a step that may have changed the situation. Without `needed`, any step may have.
  SimTime last_step(const std::vector<FaultId>& needed, std::optional<SimTime> opened) const {
    SimTime last = kStart;
    for (const FaultMoment& moment : story_.moments()) {
      if (!moment.begins || moment.time >= wanted_.until ||
          traits_of(simulation_.step_of(moment.fault).verb).role == VerbRole::repair)
        continue;
      if (needed.empty() || may_blame(moment.fault, &needed) || moment.time == opened) last = moment.time;
    }
    return last;
  }

  /// A refusal is one decision, which stands until the next step. If a mark can end it, it must last to the
  /// end of the period, or for most of it.
  bool stands(const ToldMark& mark) const {
    const SimTime until = std::min(mark.ended, wanted_.until), from = std::max(wanted_.from, waits_from_);
    if (const Trouble* const trouble = story_.trouble_of(mark.node, mark.time + Duration{1}, until);
        trouble != nullptr && trouble->event != mark.event && trouble->end > mark.time)
      return false;
    if (!can_end(mark, protocol_of(mark.layer))) return mark.time >= std::max(last_step_, wanted_.from);
    return mark.ended > wanted_.until || 2 * (until - std::max(mark.time, from)) > wanted_.until - from;
  }

  Refusal refusal_in(std::uint32_t position) const {
    const ToldMark& mark = story_.marks()[position];
    Refusal found{.mark = position, .nodes = {}};
    if (declared(mark).empty() || !stands(mark)) return found;
    for (const Withheld& withheld : declared(mark))
      for (const WantedState& state : wanted_.all) {
        const auto other_way = withheld.is_end ? WantedState::Change::more : WantedState::Change::less;
        if (withheld.state != state.name || state.change == other_way) continue;
        const NodeSet nodes = kept_from(state, withheld, mark);
        found.nodes = set_union(found.nodes, nodes);
        found.is_specific = found.is_specific || (!nodes.empty() && is_specific(state, withheld, mark));
      }
    found.is_stale = !mark.faults.empty() && std::ranges::all_of(mark.faults, [&](FaultId fault) {
      const SimTime end = story_.span_of(fault, mark.time).second;
      return end > mark.time && end <= wanted_.until;
    });
    return found;
  }

  bool is_specific(const WantedState& state, const Withheld& withheld, const ToldMark& mark) const {
    return withheld.at == Withheld::At::node || withheld.at == Withheld::At::field ||
           contains(state.members, mark.node) || is_about(mark, state.members, blueprint_);
  }

  NodeSet kept_from(const WantedState& state, const Withheld& withheld, const ToldMark& mark) const {
    NodeSet nodes = state.nodes;
    const auto keep = [&](const auto& test) {
      std::erase_if(nodes, [&](NodeId node) { return !test(node); });
    };
    switch (withheld.at) {
      case Withheld::At::any: break;
      case Withheld::At::others: return {};
      case Withheld::At::peers: keep([&](NodeId node) { return runs(node, protocol_of(mark.layer)); }); break;
      case Withheld::At::node:
        // A failed connection to one node does not keep another node out of a set.
        if (!state.members.empty() && !subjects_of(mark, blueprint_).empty() &&
            !is_about(mark, state.members, blueprint_))
          return {};
        keep([&](NodeId node) { return node == mark.node; });
        break;
      case Withheld::At::field:
        keep([&](NodeId node) {
          return blueprint_.node_name(node) == mark.fields[withheld.field].value.word;
        });
        // To give way to another wanted node refuses nothing.
        if (wanted_.is_one_enough &&
            is_about(mark, set_difference(wanted_.nodes_of_state(state.name), nodes), blueprint_))
          return {};
    }
    return nodes;
  }

  /// A refusal for all nodes counts only if at least half of the nodes that decide have refused or are down.
  bool covers_all(const std::vector<Refusal>& refusals) const {
    NodeSet covered, refusing;
    for (const Refusal& one : refusals) insert(refusing, story_.marks()[one.mark].node);
    for (const Refusal& one : refusals) {
      const ToldMark& mark = story_.marks()[one.mark];
      const bool is_vote = std::ranges::count(declared(mark), Withheld::At::any, &Withheld::at) != 0;
      std::size_t all = 0, against = 0;
      for (NodeId node{0}; is_vote && node.value < blueprint_.scenario.node_count(); ++node.value) {
        if (!runs(node, protocol_of(mark.layer))) continue;
        ++all;
        if (contains(refusing, node) || story_.trouble_of(node, wanted_.until, wanted_.until) != nullptr)
          ++against;
      }
      if (2 * against >= all) covered = set_union(covered, one.nodes);
    }
    return std::ranges::all_of(
        wanted_.all, [&](const WantedState& state) { return set_difference(state.nodes, covered).empty(); });
  }

  /// A node may decide only once, although the fault behind its refusal ends later.
  void add_later_heal(const Refusal& last, const std::vector<FaultId>& needed, WhyChain& chain) const {
    const ToldMark& mark = story_.marks()[last.mark];
    const std::vector<FaultId>& faults = needed.empty() ? mark.faults : needed;
    const auto end_of = [&](FaultId fault) { return story_.span_of(fault, mark.time).second; };
    const auto heals = [&](FaultId fault) {
      return end_of(fault) > mark.time && end_of(fault) < wanted_.until;
    };
    if (!wanted_.came && mark.ended == kForever && !faults.empty() && std::ranges::all_of(faults, heals))
      chain.verdict = say(kNoLaterDecision, chain.verdict, fault_in_sentence(faults.back(), blueprint_),
                          time_text(end_of(faults.back()), blueprint_));
  }

  /// Adds the refusal of another node, if its rule is a different one.
  void add_other_rule(const Refusal& last, const std::vector<Refusal>& all, WhyChain& chain) const {
    const ToldMark& first = story_.marks()[last.mark];
    std::set<std::string> told{first.because.in(Language::english)};
    for (auto one = all.rbegin(); one != all.rend() && wanted_.is_one_enough; ++one) {
      const ToldMark& mark = story_.marks()[one->mark];
      const bool is_other_kind = mark.node != first.node && mark.index != first.index && !one->is_specific &&
                                 protocol_of(mark.layer).name == protocol_of(first.layer).name;
      const bool is_other_candidate = one->is_specific && set_intersection(one->nodes, last.nodes).empty() &&
                                      !mark.because.empty() &&
                                      told.insert(mark.because.in(Language::english)).second;
      if (!is_other_kind && !is_other_candidate) continue;
      chain.verdict = joined(chain.verdict, "; ", with_rule(mark, blueprint_));
      return add_branch(chain, why_mark(simulation_, story_, one->mark));
    }
  }

  /// A node that the mark's node has called in vain may have said why it does not answer.
  std::uint32_t refusal_to_reply(const ToldMark& waiting) const {
    const std::vector<PortInfo>& calls = protocol_of(waiting.layer).calls;
    const auto is_called = [&](const StackEntry& entry) {
      return std::ranges::any_of(entry.protocol->serves, [&](const PortInfo& port) {
        return std::ranges::count(calls, port.name, &PortInfo::name) != 0;
      });
    };
    for (std::size_t i = story_.marks().size(); waiting.reason.absence && i-- > 0;) {
      const ToldMark& mark = story_.marks()[i];
      if (mark.time <= wanted_.until && mark.node != waiting.node &&
          protocol_of(mark.layer).name != protocol_of(waiting.layer).name &&
          std::ranges::count(declared(mark), kReplies, &Withheld::state) != 0 && mark.ended > waiting.time &&
          (mark.time >= last_step_ || can_end(mark, protocol_of(mark.layer))) &&
          std::ranges::find_first_of(mark.faults, waiting.faults) != mark.faults.end() &&
          std::ranges::any_of(group_of(mark.node).stack, is_called))
        return static_cast<std::uint32_t>(i);
    }
    return kNoRefusal;
  }

  WhyChain why_refused(std::uint32_t position) const {
    const ToldMark& mark = story_.marks()[position];
    WhyChain chain = why_mark(simulation_, story_, position);
    chain.start = WhyChain::Start::refusal;
    chain.verdict = with_rule(mark, blueprint_);
    if (const std::uint32_t deeper = refusal_to_reply(mark); deeper != kNoRefusal) {
      chain.verdict = with_reason(says_of(mark, blueprint_), says_of(story_.marks()[deeper], blueprint_));
      chain.besides = {};
      add_branch(chain, why_mark(simulation_, story_, deeper));
    }
    return chain;
  }

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  const Story& story_;
  WantedStates wanted_;
  /// By layer and mark.
  std::vector<std::vector<std::vector<Withheld>>> declared_;
  SimTime last_step_ = kStart, waits_from_ = kStart;
};

}  // namespace

Withholding why_withheld(const Simulation& simulation, const Story& story, std::size_t expectation,
                         const Confirmed& confirmed) {
  WantedStates wanted = wanted_states(simulation, story, expectation);
  if (wanted.all.empty() || !story.has_detail()) return {};
  UserText rival = RoleHolders(simulation, story, wanted).earlier_holder();
  if (wanted.is_broken || !rival.empty()) return {.rival = std::move(rival)};
  return RefusalSearch(simulation, story, std::move(wanted))
      .find(confirmed, simulation.judge().judgements()[expectation].opened);
}

std::uint32_t refusal_during(const ToldMark& awaited, Duration wait, const Story& story,
                             const Blueprint& blueprint) {
  const SimTime begin = awaited.time - wait, middle = awaited.time - wait / 2;
  for (std::size_t i = story.marks().size(); i-- > 0;) {
    const ToldMark& mark = story.marks()[i];
    const ProtocolInfo& protocol = *blueprint.protocols[mark.layer.index()];
    if (mark.time > middle || protocol.marks[mark.index].withholds.empty()) continue;
    const bool covers_most =
        can_end(mark, protocol) ? 2 * (std::min(mark.ended, awaited.time) - std::max(mark.time, begin)) > wait
                                : mark.time >= begin;
    const auto entries = read_withheld(protocol.marks[mark.index]).value_or(std::vector<Withheld>{});
    const auto delays_it = [&](const Withheld& one) {
      return one.at == Withheld::At::any ||
             (one.at == Withheld::At::node && is_exclusive_role(protocol, one.state) &&
              mark.layer == awaited.layer);
    };
    if (covers_most && std::ranges::any_of(entries, delays_it) &&
        (mark.node == awaited.node || is_about(mark, NodeSet{awaited.node}, blueprint)))
      return static_cast<std::uint32_t>(i);
  }
  return kNoRefusal;
}

}  // namespace netsplit::causes
