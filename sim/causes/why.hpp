#pragma once
// "Why?" is a walk: from what was seen back to what brought it about, over the reasons that the story kept.

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/check/evaluate.hpp"
#include "sim/story/story.hpp"
#include "sim/words/message_text.hpp"

namespace netsplit {

class Simulation;

struct WhyStep {
  /// A whole sentence: "33.02 s: c suspects a, because 3 “beat” messages from a to c did not arrive".
  UserText sentence;
  /// The same in a few words, for a line of them: "c suspects a".
  UserText brief;
  SimTime time{};
  FaultId fault = kNoFault;
  /// Whoever marked it gave the rule that it followed.
  bool is_decision = false;
  /// What led to it, in a few words, where that has no step of its own: "cut began at 30 s".
  UserText brief_cause{};
  /// The sentence for a list that has `time` in a column. Empty if the step only adds to the one before it.
  UserText event{};
  /// The position of its mark in the story, if it has one.
  std::uint32_t mark = SentMessage::kNoMark;
  /// The node that was down, paused or absent, if the step says only that.
  NodeId stopped = kNobody;
  /// It is a recorded event that has no mark and is no fault, such as a lost message.
  bool is_own_event = false;
};

struct WhyChain {
  /// The thing that is explained: "a steps down, epoch 1 < 2 at 90.06 s". Empty if nothing tells.
  UserText what;
  /// Towards the past.
  std::vector<WhyStep> steps;
  /// A remark that follows the steps. May be empty.
  UserText meanwhile;
  /// No event tells why: these only say what happened in the meantime.
  bool is_only_meanwhile = false;
  /// Where two nodes have what only one may have: how the other one came to it.
  std::vector<WhyChain> also{};
  /// The story's mark that is explained, if it is one.
  std::uint32_t mark = SentMessage::kNoMark;
  /// Sentences about faults that contributed outside of the steps. Empty if there are none.
  UserText besides{};
  /// The faults that `besides` names, and all others that led to the mark. Ascending.
  std::vector<FaultId> faults_besides{};
  /// The first step only says that a state began, because its event has no mark.
  bool is_unmarked = false;
  /// Further paths to the same result. Their events are listed together with the steps.
  std::vector<WhyChain> branches{};
  enum class Start : std::uint8_t {
    event,            ///< the event that brought the state about
    refusal,          ///< a decision or an absence that withholds the wanted state
    partial_refusal,  ///< the same, but another node could still have taken the state
    keeper,           ///< the fault that keeps a state which another fault began
  };
  Start start = Start::event;
  /// The one line that a report quotes. Empty: the report joins the main links.
  UserText verdict{};
};

/// Whether the fault is one of `to_blame`. If that is null, any fault may be a cause.
bool may_blame(FaultId fault, const std::vector<FaultId>* to_blame);

/// Whether the chain, or a chain of its `also`, names the fault.
bool names_fault(const WhyChain& chain, FaultId fault);

/// Adds a further path to the chain, with its faults.
void add_branch(WhyChain& chain, WhyChain branch);

/// The walk from a mark of the story back, at most 12 steps.
WhyChain why_mark(const Simulation& simulation, const Story& story, std::uint32_t mark);

/// What a claim speaks of: one event may have several marks, and the one about that is its reason.
struct ClaimedOf {
  /// The protocol that declares a property that the claim reads; may be null.
  const ProtocolInfo* home = nullptr;
  /// Layers whose fields it reads: what they marked in an event is nearer to it than what came of that.
  std::vector<LayerId> layers;
  /// Nodes that it names beside a field, as in `b in a.suspects`, or in which the property was seen.
  NodeSet nodes;
  /// When it was seen to be so. What was still under way then is no reason, whatever became of it later.
  SimTime seen = kForever;
};

/// The walk from the event with which a claim became what it is; empty if that is not known.
WhyChain why_turn(const Simulation& simulation, const Story& story, const Turn& turn,
                  const ClaimedOf& of = {});

/// That a fault acted, and where.
WhyChain why_fault(const Simulation& simulation, const Story& story, FaultId fault);

/// That a node was down, paused or not there, and what made it so. With `at`, the cause is the fault that
/// held the node at that time.
WhyChain why_trouble(const Simulation& simulation, const Story& story, const Trouble& trouble,
                     std::optional<SimTime> at = {});

/// The mark that best tells of a moment: of its event, else the last one before it at its node, else at the
/// nodes concerned, else the last one that a fault brought about. kNoMark if there is none.
std::uint32_t mark_behind(const Story& story, SimTime time, EventId event, NodeId node,
                          const NodeSet& concerned);

/// The walk from what decided an expectation; empty if it held without a witness. Requires a finished run.
/// `to_blame`: of several nodes that are down, only those of these faults count, as culprits() finds them;
/// null: nobody has tried, and any may be.
WhyChain why_expectation(const Simulation& simulation, const Story& story, std::size_t index,
                         const std::vector<FaultId>* to_blame = nullptr);

/// At most three links of a chain, towards the past: the result, the decision and the first cause.
std::vector<UserText> main_links(const WhyChain& chain);

inline constexpr Text kBecauseJoint{", because ", ", porque "};
/// Joins the main links: "a steps down, because c becomes primary, because cut began at 30
/// s".
UserText brief_of(const WhyChain& chain, const Text& joint = kBecauseJoint);

// Words that the report uses too.

/// The mark's sentence, its gaps filled.
UserText says_of(const ToldMark& mark, const Blueprint& blueprint);
/// The reason that the mark's author gives, or else one that the story finds: "3 heartbeats missed, all to
/// cut". `of_many`: said of several marks at once, so that the story's words name no pair of nodes.
UserText because_of(const ToldMark& mark, const Story& story, const Blueprint& blueprint,
                    bool of_many = false);
/// "from 30 s to 90 s", "since 30 s".
UserText span_text(SimTime begin, SimTime end);
/// Decimals of a second with which moments of a run of that length are told.
int moment_decimals(Duration length);
/// "33.41 s", as precise as the run is short.
UserText time_text(SimTime t, const Blueprint& blueprint);

}  // namespace netsplit
