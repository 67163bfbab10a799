#pragma once
// Remembers what a run's report needs: the marks with the reason for each, what faults did to whom, how nodes
// and clients fared. Reasons are found while the run goes on, so memory stays bounded.

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "sim/base/cause_note.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"
#include "sim/node/registry.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/story/absence.hpp"
#include "sim/story/delay_histogram.hpp"
#include "sim/story/lane_log.hpp"
#include "sim/story/mark_spreads.hpp"
#include "sim/story/message_log.hpp"
#include "sim/trace/names.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

class Simulation;
namespace causes {
class Recorder;
class UsageLog;
struct Graph;
}  // namespace causes

/// Whether a mark of the one kind ends the state that one of the other began, as "restore" ends "suspect".
bool ends_state(const MarkInfo& later, const MarkInfo& earlier);

/// Adds to a list of faults that is in ascending order and has no duplicates. Ignores kNoFault.
void add_fault(std::vector<FaultId>& faults, FaultId fault);
void add_faults(std::vector<FaultId>& faults, const std::vector<FaultId>& others);

struct StoryLimits {
  /// Messages remembered at a time, about 90 bytes each. What an older one was is not known any more.
  std::size_t messages = 1'000'000;
  /// Marks kept, each with its reason; further ones are counted.
  std::size_t marks = 20'000;
  /// Beginnings and ends of faults kept.
  std::size_t moments = 20'000;
  /// In runs of more nodes no message is remembered and no mark has a reason.
  std::uint32_t nodes_in_detail = 2048;
  /// In runs of more nodes no lanes are drawn.
  std::uint32_t nodes_with_lanes = 512;
  /// The cause graph keeps this many rows of 56 bytes, from that time on. 0: no graph.
  std::size_t rows = 500'000;
  SimTime rows_from{};
  /// Without detail, keeps only the first marks of a MarkSpread. That is enough for the text of a report. It
  /// is not enough to compare two runs, and it changes the positions of later marks.
  bool thins_spreads = false;
};

/// Why a mark came about: what its event was, as far as one step back.
struct Reason {
  enum class Kind : std::uint8_t {
    unknown,
    mark,     // an earlier mark of the same event: `mark`
    absence,  // nothing came: `absence`
    message,  // it heard `message`; `mark`: the one that led to its being sent
    fault,    // `fault` acted on the node itself
    start,    // it started, or restarted
    timer,    // a timer of its own; `mark`, `message` or `fault`: what had set it
  };
  Kind kind = Kind::unknown;
  /// Position in Story::marks(), or SentMessage::kNoMark.
  std::uint32_t mark = SentMessage::kNoMark;
  FaultId fault = kNoFault;
  /// The timer's layer.
  LayerId layer = kNoLayer;
  std::uint8_t timer = 0;
  std::optional<Absence> absence;
  std::optional<SentMessage> message;
  /// Further faults that it took, ascending: they blocked other routes, or the same route at another time.
  std::vector<FaultId> others{};
};

struct ToldMark {
  SimTime time{};
  EventId event;
  NodeId node;
  LayerId layer;
  std::uint8_t index = 0;
  std::vector<TraceField> fields;
  /// As its author gave it; empty if he leaves it to the mark's declaration and to the story.
  UserText because;
  Reason reason;
  /// Faults that its chain of reasons reaches, ascending.
  std::vector<FaultId> faults;
  MarkId id{};
  /// The mark before it, as in Record::behind: a position in Story::marks(), or SentMessage::kNoMark.
  std::uint32_t behind = SentMessage::kNoMark;
  /// When another mark ended the state that this one began.
  SimTime ended = kForever;
  /// It follows from the silence of a set of nodes, as the loss of a quorum does. `reason` has one of them.
  bool misses_a_set = false;
  /// With `misses_a_set`, the silences of the other nodes. Then the causes that its author gives beside a
  /// silence. Only reasons that lead to a further fault are kept.
  std::vector<Reason> further{};
};

/// A fault began or ended.
struct FaultMoment {
  SimTime time{};
  FaultId fault;
  EventId event;
  bool begins = true;
  std::uint32_t occurrence = 0;
  /// The mark that set the step off: a position in Story::marks(), or SentMessage::kNoMark.
  std::uint32_t trigger = SentMessage::kNoMark;
};

/// A node was down, paused or not there.
struct Trouble {
  enum class Kind : std::uint8_t { crashed, exited, paused, absent };
  Kind kind = Kind::crashed;
  NodeId node;
  FaultId by = kNoFault;
  SimTime begin{}, end = kForever;
  /// The event in which it began.
  EventId event = kNoEvent;
};

/// A connection waited for its next retransmission, although packets could reach its target.
struct RetransmissionWait {
  NodeId from, to;
  /// The fault that ended at `seen`. kNoFault: a node noticed a silence then.
  FaultId healed = kNoFault;
  SimTime seen{}, until{};
  /// The ports of the messages that waited, ascending.
  std::vector<PortId> ports{};
};

class Story final : public Observer, private causes::Listener {
 public:
  /// Columns of a lane: the run's length in equal parts.
  static constexpr std::size_t kColumns = 60;

  /// Watch `simulation` with it from the start; the simulation must outlive it and stay where it is.
  explicit Story(const Simulation& simulation, const StoryLimits& limits = {});
  void on(const Record& record) override;
  bool asks_since_when() const override { return detail_; }
  /// Takes in what the last event did. Call it when the run is over or interrupted, before reading.
  void settle();
  causes::Listener* listener() override { return detail_ ? this : nullptr; }

  /// Null without expectations or detail.
  const causes::Graph* graph() const;
  /// The use of resources over time. Null without detail.
  const causes::UsageLog* usage() const { return usage_.get(); }

  const std::vector<ToldMark>& marks() const { return marks_; }
  /// Marks there were, kept or not.
  std::uint64_t marks_told() const { return marks_told_; }
  const MarkSpreads& spreads() const { return spreads_; }
  const std::vector<FaultMoment>& moments() const { return moments_; }
  const std::vector<Trouble>& troubles() const { return troubles_; }
  /// In the order of RetransmissionWait::seen.
  const std::vector<RetransmissionWait>& backoffs() const { return backoffs_; }
  /// Nodes that marked or indicated something whose reasons reach the fault, ascending.
  NodeSet reached_by(FaultId fault) const;
  const LaneLog& lanes() const { return lanes_; }
  const DelayHistogram& delays() const { return delays_; }
  /// Bytes of all messages that nodes sent to others.
  std::uint64_t bytes() const { return bytes_; }
  const MessageLog& messages() const { return messages_; }
  bool has_detail() const { return detail_; }

  /// Operations that ended in a column, by the group of their client.
  struct Ended {
    std::uint32_t ok = 0, failed = 0, unknown = 0;
  };
  const std::array<Ended, kColumns>& operations(GroupId group) const { return operations_[group.index()]; }

  /// When the occurrence of a fault began and ended in which `t` lies, or the last one before it.
  std::pair<SimTime, SimTime> span_of(FaultId fault, SimTime t) const;
  /// The number of that occurrence; 0 if the fault had not begun. O(n) in the moments of all faults.
  std::uint32_t occurrence_of(FaultId fault, SimTime t) const;
  /// Where among marks() that one is; SentMessage::kNoMark if it was not kept.
  std::uint32_t position_of(MarkId mark) const;
  /// Positions of the marks of one event, in their order.
  std::vector<std::uint32_t> marks_of(EventId event) const;
  /// What brought an event about: the message that was heard, or a fault's step. Unknown for others.
  Reason reason_of(EventId event) const;
  /// While the run goes on: the fault that led to the current event at that node, or kNoFault.
  FaultId fault_at_hand(NodeId node) const {
    return trigger_.node == node ? trigger_.reason.fault : kNoFault;
  }
  /// What was sent in handling an event and never arrived; null if everything did.
  const SentMessage* lost_of(EventId event, SimTime time) const { return messages_.lost_of(event, time); }
  /// The last mark of a node at or before a time, of one layer or of any (kNoLayer); kNoMark if none.
  std::uint32_t last_mark(NodeId node, LayerId layer, SimTime until) const;
  /// The last trouble of a node that had begun by `until` and not ended before `since`; of one kind, if it is
  /// given. O(log n) in the troubles of the node.
  const Trouble* trouble_of(NodeId node, SimTime since, SimTime until,
                            std::optional<Trouble::Kind> kind = {}) const;
  /// The first node, other than `but`, that the fault had stopped at that time; null if there is none.
  const Trouble* trouble_by(FaultId fault, SimTime at, NodeId but = kNobody) const;
  /// The fewest faults that kept the node down, paused or away up to `until`, after the one that began it had
  /// ended. In the order of time.
  std::vector<FaultId> others_behind(const Trouble& trouble, SimTime until) const;
  /// The pause of the node that missed something, if that is why it heard nothing; else null.
  const Trouble* own_pause_behind(const Absence& absence) const;
  /// That, or the trouble of the silent node, if it is why nothing came: what it had sent, or was sent, only
  /// met it.
  const Trouble* trouble_behind(const Absence& absence) const;
  /// The faults that stopped the messages, or their sender; ascending.
  std::vector<FaultId> faults_of(const Absence& absence) const;

 private:
  /// The cause of the event at hand, at one node.
  struct Trigger {
    Reason reason;
    NodeId node = kNobody;
  };
  /// From whom it missed something, and in which layer.
  struct Missing {
    NodeId from, node;
    LayerId layer;
    SimTime time{};
    /// Since when; as near as the drift of the node's clock allows.
    SimTime since{};
  };
  void on(const causes::Note& note) override;
  causes::RowId current_row() const override;
  void begin_event(const Record& record);
  void trigger(const Record& record, Reason::Kind kind);
  void hear(const Record& record);
  void add_mark(const Record& record);
  void add_trouble(const Record& record, Trouble::Kind kind);
  void keep_trouble(const Trouble& trouble);
  void end_trouble(const Record& record, std::optional<Trouble::Kind> kind = {});
  void disturb(const Record& record, Disturbance::Kind kind);
  void send(const Record& record);
  /// Requires the record of a fault's end or of a silence.
  void add_backoffs(const Record& record);
  void end_operation(const Record& record);
  /// Whether one of the two marks ends the state that the other begins, but for another node: "a trusts c
  /// again" does not follow from "a suspects b".
  bool is_about_another(const Record& record, const ToldMark& mark) const;
  Reason reason_for(const Record& record) const;
  std::uint32_t mark_in(EventId event, NodeId node, LayerId layer) const;
  std::uint32_t mark_about(const Record& record, std::uint32_t mark) const;
  Reason reason_of_timer(const Record& record) const;
  Absence look_up(const Missing& missing) const;
  /// Requires a call of Context::missing before the record.
  Reason reason_of_silence(const Record& record) const;
  /// Fills ToldMark::further, and adds the faults. Requires that the mark's reason is a silence.
  void add_further_reasons(const Record& record, ToldMark& mark) const;
  /// The messages that a node waits for.
  struct Silence {
    NodeId silent, waiting;
    std::span<const PortId> ports;
    /// The silent node only answers, so a lost question has the same effect as a lost answer.
    bool needs_both_directions = false;
    SimTime since{}, until{};
  };
  /// The fewest faults that together kept a silence going, in the order of time.
  std::vector<FaultId> obstacles(const Silence& silence) const;
  /// The faults of a mark. If a silence began a state, such as a suspicion, also those that kept it going.
  std::vector<FaultId> faults_through(std::uint32_t mark) const;
  /// The mark with which a node shut itself down, if that is why it was silent; kNoMark otherwise.
  std::uint32_t exit_behind(const Absence& absence) const;
  /// What its protocol declares as answers.
  std::vector<Exchange> exchanges_of(LayerId layer) const;
  std::optional<Disturbance> disturbance_of(const Absence& absence) const;
  /// The last disturbance of a node that counts; null if none does.
  const Disturbance* last_disturbance(NodeId node,
                                      const std::function<bool(const Disturbance&)>& counts) const;
  void follow_declared(const Record& record, Reason& reason) const;
  /// That leads to the first of the causes that the mark's author gives and that is known; `otherwise` if
  /// none is.
  Reason reason_among(const Record& record, const Reason& otherwise) const;
  /// Of what a node hears of a connection: the fault that had taken the other node away, if it has not heard
  /// of that node since.
  void hear_of_connection(const Record& record);
  /// The mark with which the state began that this one ends; kNoMark if it ends none, or that is not known.
  std::uint32_t begun_by(const Record& record) const;
  /// The faults that all causes lead to which the mark's author gives.
  std::vector<FaultId> faults_of_causes(const Record& record) const;
  /// The faults that a reason leads to.
  std::vector<FaultId> faults_of(const Reason& reason) const;
  void reach(const std::vector<FaultId>& faults, NodeId node);
  MessageLog::Origin origin_of(const Record& message) const;

  const Simulation& simulation_;
  StoryLimits limits_;
  BlueprintNames names_;
  bool detail_ = true;
  MessageLog messages_;
  LaneLog lanes_;
  std::shared_ptr<causes::Recorder> causes_;
  std::shared_ptr<causes::UsageLog> usage_;
  DelayHistogram delays_;
  std::uint64_t bytes_ = 0;

  std::vector<ToldMark> marks_;
  std::uint64_t marks_told_ = 0;
  MarkSpreads spreads_;
  std::vector<FaultMoment> moments_;
  std::vector<Trouble> troubles_;
  std::vector<RetransmissionWait> backoffs_;
  /// By node: the positions of its troubles. They begin in this order, and end in it.
  std::map<NodeId, std::vector<std::uint32_t>> troubles_of_node_;
  /// By node, in the order of time.
  std::map<NodeId, std::vector<Disturbance>> disturbances_;
  std::size_t disturbances_kept_ = 0;
  std::vector<std::array<Ended, kColumns>> operations_;
  /// The last mark of each event that has one, and the fault of each step.
  std::map<EventId, std::uint32_t> mark_of_event_;
  std::map<EventId, FaultId> fault_of_event_;
  std::map<std::uint64_t, std::uint32_t> position_of_mark_;
  /// When a node last heard of its connection with another one.
  std::map<std::pair<NodeId, NodeId>, SimTime> connection_news_;
  /// By fault: nodes in the order they were reached.
  std::map<FaultId, std::vector<bool>> reached_;

  std::map<LayerId, std::vector<Exchange>> exchanges_;

  // The event at hand.
  EventId event_ = kNoEvent;
  Trigger trigger_;
  SimTime now_{};
  /// The last one is the reason of the next mark. The others are routes that the node tried as well.
  std::vector<Missing> missing_;
};

}  // namespace netsplit
