#pragma once
// Follows the edges of the cause graph from an effect to its cause. The walker knows no protocol. It never
// chooses a row by its name, or because it is near in time.

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string_view>
#include <tuple>
#include <vector>

#include "sim/run/simulation.hpp"
#include "sim/story/cause_graph.hpp"
#include "sim/story/story.hpp"

namespace netsplit::causes {

/// Where a piece of work is for some time.
struct Span {
  /// If work is in several places at once, the first kind counts.
  enum class Kind : std::uint8_t {
    wait,
    window,  ///< row: a wait or take of a lane whose sender was limited by congestion control
    work,
    transit,
    stalled,
    lost,  ///< row: the drop, or the stop of the node that had the work
    condition,
    rejected,  ///< row: a refusal or decision after which nothing followed
    timer,
    deadline,  ///< row: the deadline, or the end of a connection, that ended the time
    nowhere,   ///< row: the handler that neither continued the work nor made it wait
  };
  Kind kind = Kind::nowhere;
  RowId row = kNoRow;
  SimTime from{}, until{};

  Duration length() const { return until - from; }
};

/// The time of all spans of a path that are alike, and the longest of them.
struct TimePart {
  Span longest;
  Duration time{0};
  std::uint32_t count = 0;
};

/// A row on the way from an effect to its cause.
struct Stage {
  enum class Role : std::uint8_t {
    event,
    span,     ///< the work stayed there
    holders,  ///< the holders of the last resource spent most of their time there
    backlog,  ///< the queue has lasted since span.from, when a fault acted
    lacks,    ///< `node` did not have this write at span.until
  };
  Role role = Role::event;
  Span span;
  NodeId node = kNobody;
};

struct Cause {
  enum class End : std::uint8_t {
    bottleneck,  ///< row: a wait or refusal, as for the next two
    circle,
    condition,
    lost,  ///< row: a message that was dropped or stalled
    down,  ///< row: the stop of a node
    transit,
    work,
    timer,
    tampered,
    connection,
    window,
    decision,
    stale,       ///< row: the write that had not arrived
    concurrent,  ///< row: one of two writes
    mark,        ///< the story has the reasons of this mark
    source,      ///< nothing went wrong on the path; row: its beginning
    gap,         ///< row: the handler at which an edge is missing
    unrecorded,  ///< the path leaves the recorded time
    running,     ///< a cost of nodes or links, which has no row
  };
  End end = End::unrecorded;
  RowId row = kNoRow;
  FaultId fault = kNoFault;
  /// The last wait or refusal on the path. May be kNoRow.
  RowId resource = kNoRow;
  /// From the effect to the cause.
  std::vector<Stage> stages{};

  bool is_found() const { return end < End::source; }
};

class Walker {
 public:
  /// The story must have a graph. O(n) in its rows.
  Walker(const Simulation& simulation, const Story& story);
  /// With the graph of a repetition of the same run.
  Walker(const Simulation& simulation, const Story& story, const Graph& graph);

  const Graph& graph() const { return graph_; }
  const Row& at(RowId row) const { return graph_.rows[row]; }
  /// The declarations behind a row. Null for the engine's resources, and for rows of other kinds.
  const Resource* resource_of(RowId row) const;
  const Stored* stored_of(RowId row) const;
  /// The name of a row's resource or stored value. May be empty.
  std::string_view item_name(RowId row) const;
  /// Rows with the same key count as the same place: kind, resource or timer, and one or two groups of nodes.
  using Place = std::tuple<int, std::string_view, GroupId, GroupId>;
  Place place_of(const Span& span) const;
  std::span<const RowId> rows_of(ItemId item) const { return of_item_[item]; }
  /// In the order of the run.
  std::vector<RowId> children(RowId row) const;

  // walk_back.cpp

  /// The request, step or repeating timer with which the row's path begins.
  RowId origin_of(RowId row) const;
  /// The row with which the row's handler began.
  RowId handler_of(RowId row) const;
  /// The last message of the row's job. kNoRow if it has sent none.
  RowId sending_of(RowId row) const;
  /// Finds the last thing that went wrong on the path to a row. It does not go beyond `origin`.
  Cause cause_of(RowId row, RowId origin = kNoRow);
  Cause cause_of(const Span& span);
  Cause cause_of(const TimePart& part);

  /// Where the work of an operation is at that time.
  Cause cause_of_open(RowId invoked, SimTime time);
  /// Why the operation of an `ended` row failed.
  Cause cause_of_failure(RowId row);

  // walk_marks.cpp

  /// The last mark that the row's event made at its node, up to the row. kNoRow if there is none.
  RowId mark_before(RowId row) const;
  /// As cause_of(), for a change of state. If the path shows nothing, a mark on it may.
  Cause cause_of_change(RowId row);
  /// The cause of the node's own state from which an answer was made. Returns nothing unless a fault led to
  /// it.
  std::optional<Cause> cause_of_answer(RowId row);
  /// The last events before a row, whether or not anything went wrong. `behind`: the mark that its handler
  /// follows, or kNoMark.
  Cause history_of(RowId row, std::uint32_t behind);

  // walk_forward.cpp

  /// Divides the path to a row from that time on, the longest part first. Returns nothing if the path does
  /// not begin then, or misses `origin`.
  std::optional<std::vector<TimePart>> time_to(RowId row, SimTime from, RowId origin = kNoRow) const;
  /// Finds the work that follows from a row at that time. With a `peer`, only messages to it count.
  Span locate(RowId from, SimTime time, NodeId peer = kNobody) const;
  /// The real end of a span that was cut off at the time of a question. kForever if it is not recorded.
  SimTime end_of(const Span& span) const;
  /// Why that work was not done at that time.
  Cause cause_of_delay(RowId from, SimTime time, NodeId peer = kNobody);
  /// The take that held the resource at that time; kNoRow if none did. `choice` selects among several.
  RowId holder_at(ItemId item, SimTime time, std::size_t choice) const;
  /// The time in which the queue of a wait or refusal was never empty.
  std::pair<SimTime, SimTime> backlog_of(RowId row);
  /// The limit of a lane's sender in most of the span. Returns nothing if the route was full anyway.
  std::optional<SenderState> sender_in(const Span& span) const;

  // walk_values.cpp

  /// The oldest write of a replicated value that the node still lacks, and what kept it away.
  std::optional<Cause> missing_write(ItemId item, NodeId node, SimTime time);
  /// The last two conflicting writes of which neither knew the other.
  std::optional<Cause> concurrent_writes(ItemId item, SimTime time);
  /// Explains why the node lacks the write. Returns nothing if it has the write.
  std::optional<Cause> cause_of_lack(RowId write, NodeId node, SimTime time);

 private:
  /// Limits the depth of nested causes.
  struct Descent {
    explicit Descent(int& counter) : depth(++counter) {}
    Descent(const Descent&) = delete;
    Descent& operator=(const Descent&) = delete;
    ~Descent() { --depth; }
    bool is_too_deep() const { return depth > 10; }
    int& depth;
  };
  /// Puts a stage before those of the cause.
  static Cause after(const Stage& stage, Cause cause);
  Stage event(RowId row) const { return {.span = {.row = row, .from = at(row).time, .until = at(row).time}}; }
  Cause ending(Cause::End end, RowId row) const { return {end, row, at(row).fault, kNoRow, {event(row)}}; }

  Cause cause_of_mark(RowId mark) const;
  RowId troubled_mark_before(RowId row) const;
  std::optional<Cause> trouble_at(RowId row);
  Cause cause_of_deadline(RowId fired);
  Cause cause_of_loss(RowId row);
  Cause cause_of_stop(RowId stop);
  Cause cause_of_connection(RowId row);
  Cause cause_of_decision(RowId row);
  /// Why a handler closed the connection on that lane between the row's two nodes, from `since` up to the
  /// row.
  std::optional<Cause> cause_of_closing(RowId row, std::uint32_t lane, RowId since);
  /// The row that stopped the node or a part of it, if it was stopped at some time in [from, until].
  RowId stop_of(NodeId node, SimTime from, SimTime until) const;

  void add_spans(RowId row, RowId next, SimTime until, std::vector<Span>& spans) const;
  std::vector<TimePart> parts_of(const std::vector<Span>& spans) const;
  /// Whether a node decides against a job that it had put aside.
  bool is_discard(RowId row) const;
  Span open_span(RowId row, SimTime time) const;

  // walk_holders.cpp

  struct Queue {
    /// The takes in order, and the latest release up to each.
    std::vector<RowId> takes;
    std::vector<SimTime> released;
    /// The takes end in the order in which they began.
    bool is_fifo = false;
    std::vector<std::pair<SimTime, SimTime>> backlogs;
  };
  const Queue& queue_of(ItemId item) const;
  Cause cause_of_wait(const Span& wait);
  Cause follow_holders(const Span& wait);
  std::optional<Stage> holders_of(const Span& wait);
  Span holder_span(RowId take, SimTime time) const;
  Cause cause_of_condition(const Span& wait);

  /// When each node got the write.
  const std::map<NodeId, RowId>& arrivals_of(RowId write);
  bool has(NodeId node, RowId write, SimTime time);
  std::vector<RowId> last_writes(ItemId item, SimTime time) const;
  Span carrier_of(RowId write, NodeId node, SimTime time);

  const Blueprint& blueprint_;
  const Story& story_;
  const Graph& graph_;
  bool has_clocks_;
  std::vector<RowId> first_child_, next_sibling_;
  std::vector<std::vector<RowId>> of_item_;
  /// The `sent` rows by their target.
  std::vector<std::vector<RowId>> sent_to_;
  /// The `closed` rows by their lane.
  std::map<std::uint32_t, std::vector<RowId>> closings_;
  mutable std::map<ItemId, Queue> queues_;
  /// The waits that the current walk has passed.
  std::vector<RowId> waits_;
  int depth_ = 0;
  /// Many paths share these results.
  std::map<RowId, Cause> of_change_;
  std::map<std::tuple<ItemId, RowId, RowId>, Cause> of_holders_;
  std::map<RowId, std::map<NodeId, RowId>> arrivals_;
};

}  // namespace netsplit::causes
