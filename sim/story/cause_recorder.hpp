#pragma once
// Builds the cause graph from the records and notes of a run.

#include <cstddef>
#include <cstdint>
#include <map>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/run/simulation.hpp"
#include "sim/story/cause_graph.hpp"

namespace netsplit::causes {

class Recorder {
 public:
  /// Keeps about `most_rows` rows from that time on. The simulation must outlive it.
  Recorder(const Simulation& simulation, SimTime from, std::size_t most_rows);

  /// `mark`: the position that a mark gets in Story::marks().
  void on(const Record& record, std::uint32_t mark);
  void on(const Note& note);
  /// Adds the changes of fields since the last handler began.
  void settle();

  RowId current_row() const { return current_; }
  const Graph& graph() const { return graph_; }

 private:
  // cause_recorder.cpp: records and contributions

  void watch(const Operand& operand);
  void note_states(NodeId node);
  /// Begins another event if `cause` differs from the last one. Returns whether rows are kept.
  bool enter(EventId cause, SimTime now);
  /// Adds a row at the current time, or at its own if that is later.
  RowId add(const Row& row, RowId parent);
  /// Adds the next row of a message or timer.
  RowId extend(EventId event, Row row);
  void remember(EventId event, RowId row);
  void begin_handler(RowId row);
  void continue_at(RowId row);
  RowId add_record(const Record& record, std::uint32_t mark);
  RowId add_sent(const Record& record, Row row);
  void add_fired(const Record& record, Row row);
  void add_operation(const Record& record, Row row);
  void add_node_event(const Record& record, Row row);
  void count_message(const Record& record, RowId row);
  void contribute(Source source, Contribution contribution);

  // cause_notes.cpp

  /// Node, layer, resource, job and item.
  using Claim = std::tuple<NodeId, LayerId, std::uint8_t, std::uint64_t, ItemId>;
  RowId add_note(const Note& note);
  Row row_for(const Note& note, Row::Kind kind);
  ItemId item_of(const Note& note);
  RowId add_engine_use(const Note& note);
  void add_take(const Note& note);
  RowId add_crossing(const Note& note);
  /// Adds the wait, if there is one, and the take of a queue that computes its times ahead.
  RowId add_booking(const Note& note, RowId parent);
  /// Corrects the booking of a message whose link has a new speed.
  void rebook(const Note& note);
  void add_armed(const Note& note);
  void add_value(const Note& note);
  void resume(const Note& note);
  /// Ends a take, or a wait with its repetitions.
  void close(RowId row);
  void release(const Note& note);
  /// Ends the waits and holds of a node's layers from `lowest` on.
  void release_all(NodeId node, LayerId lowest);
  void count_crossing(const Note& note, RowId row);

  const Simulation& simulation_;
  const Blueprint& blueprint_;
  std::size_t most_rows_, contributions_ = 0;
  Graph graph_;
  bool is_recording_ = false, counts_messages_ = false;
  SimTime now_{};
  EventId event_ = kNoEvent;
  /// The row with which the handler began, and the row from which its next effect follows.
  RowId handler_ = kNoRow, current_ = kNoRow;
  /// The node whose fields may have changed, and the row that such a change follows from.
  NodeId touched_ = kNobody;
  RowId decided_ = kNoRow;
  /// The last message of the connection whose end is the next record.
  RowId last_on_connection_ = kNoRow;
  std::vector<RowId> scopes_;

  /// The numeric fields that expectations read, with their last values. Indexed by node.
  std::vector<std::vector<std::pair<FieldRef, std::int64_t>>> fields_;
  /// The same for flags, words, sets, and the numbers that a quantifier reads.
  std::vector<std::map<FieldRef, Value>> states_;
  std::map<std::tuple<NodeId, std::uint64_t, std::int64_t, NodeId, Label>, ItemId> items_;
  /// The open wait or take of each job.
  std::map<Claim, RowId> open_;
  std::map<std::tuple<NodeId, LayerId, std::uint64_t>, RowId> aside_;
  std::map<ItemId, RowId> last_write_;
};

}  // namespace netsplit::causes
