#pragma once
// Records a run as steps, and selects those that a sequence diagram shows.

#include <deque>
#include <map>
#include <set>
#include <tuple>

#include "sim/sequence/sequence.hpp"

namespace netsplit::sequence {

/// Counts all records of a run, from 0.
using Number = std::uint64_t;
inline constexpr Number kNoNumber = ~Number{0};

struct Noted {
  /// Without its body.
  Record record;
  Number number = 0;
  /// Counts the calls of Simulation::step().
  std::uint64_t tick = 0;
  /// The record that begins its step.
  Number step = kNoNumber;
  /// The record of its sending, or of the event that set its timer.
  Number origin = kNoNumber;
};

class StepLog final : private Observer {
 public:
  static constexpr std::size_t kMostRecords = 400'000;

  /// Keeps the last records before the end of a path, or else the first ones of the window.
  StepLog(const std::shared_ptr<const Blueprint>& blueprint, const Focus& focus);

  const std::deque<Noted>& all() const { return records_; }
  /// Null if it was not kept.
  const Noted* at(Number number) const;
  /// The arrival, timer or loss of an event. Null if it was not kept.
  const Noted* of(EventId event) const;
  /// More than 20 messages of its kind took one link, or more than 20 such timers fired at one node.
  bool is_routine(const Noted& noted) const;

 private:
  using Sort = std::tuple<RecordKind, LayerId, std::uint8_t, std::uint64_t>;
  static Sort sort_of(const Record& record);
  void on(const Record& record) override;
  void link(Noted& noted);

  std::deque<Noted> records_;
  Number count_ = 0;
  std::uint64_t tick_ = 0;
  std::map<EventId, Number> sent_, ended_;
  /// The steps of the current tick.
  std::map<NodeId, Number> open_;
  std::map<std::tuple<Sort, NodeId, NodeId>, std::size_t> counts_;
  std::set<Sort> routine_;
};

/// By the first record of each row: the number of equal losses that it stands for, or 1.
using Selection = std::map<Number, std::size_t>;
Selection select_rows(const StepLog& log, const Focus& focus);

}  // namespace netsplit::sequence
