#include "sim/causes/refusals.hpp"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/causes/mark_reason.hpp"
#include "sim/causes/role_holders.hpp"
#include "sim/causes/wanted_states.hpp"
#include "sim/node/withheld.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/subjects.hpp"

namespace netsplit::causes {
namespace {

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
    WhyChain chain = why_mark(simulation_, story_, last.mark);
    chain.start = WhyChain::Start::refusal;
    chain.verdict = with_rule(story_.marks()[last.mark], blueprint_);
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
      const bool is_vote = std::ranges::contains(declared(mark), Withheld::At::any, &Withheld::at);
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
  if (wanted.all.empty() || wanted.is_broken || !story.has_detail() ||
      RoleHolders(simulation, story, wanted).has_two_holders())
    return {};
  return RefusalSearch(simulation, story, std::move(wanted))
      .find(confirmed, simulation.judge().judgements()[expectation].opened);
}

}  // namespace netsplit::causes
