#pragma once
// The processors of nodes, where messages cost processor time: each serialises what goes out and reads what
// comes in, one after the other, and meanwhile the node's events wait in line.

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/base/lane.hpp"
#include "sim/base/time.hpp"
#include "sim/engine/event.hpp"
#include "sim/net/network.hpp"
#include "sim/node/bodies.hpp"
#include "sim/node/slowness.hpp"
#include "sim/run/above.hpp"
#include "sim/run/run_state.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

/// First in, first out. A value; an empty one has no memory of its own, as a std::deque would: there are two
/// to a node.
template <class T>
class WaitingLine {
 public:
  void push(T what) { all_.push_back(std::move(what)); }
  bool empty() const { return head_ == all_.size(); }
  std::size_t size() const { return all_.size() - head_; }
  T& front() { return all_[head_]; }
  T take() {
    T first = std::move(all_[head_++]);
    if (empty()) {
      all_.clear();
      head_ = 0;
    } else if (head_ > 64 && head_ * 2 > all_.size()) {
      all_.erase(all_.begin(), all_.begin() + static_cast<std::ptrdiff_t>(head_));
      head_ = 0;
    }
    return first;
  }

 private:
  std::vector<T> all_;
  std::size_t head_ = 0;
};

/// A message that a handler has sent and that is not serialised yet.
struct Departure {
  PacketKey key;
  Lane lane;
  std::uint32_t tag = 0;
  BodyId body = kNoBody;
  Record told;
};

struct Processor {
  /// An event of the node that has come, and when; `took`: what deliver() is to be told.
  struct Arrival {
    Event event;
    Duration took{0};
    SimTime since{};
  };
  enum class Doing : std::uint8_t { nothing, sending, receiving };

  /// At work on the first of departures (sending) or arrivals (receiving).
  Doing doing = Doing::nothing;
  /// Grows with each piece of work: the end of an earlier one that was broken off means nothing.
  std::uint32_t work = 0;
  /// When the work at hand is done; while the node is paused, how much of it is left.
  SimTime done{};
  Duration left{0};
  /// All work taken up so far, to its end.
  Duration busy{0};
  /// Messages that a handler sent: they go out before the node's next event.
  WaitingLine<Departure> departures;
  WaitingLine<Arrival> arrivals;
};

class Transport;

/// A value. Holds nothing where messages cost no processor time and no node is slow.
class Processors {
 public:
  /// Gives a processor to each node whose group has one.
  void equip(RunState& run);
  /// Serialises a message that a handler of the node has sent; it leaves when that is done.
  void post(RunState& run, NodeId node, Departure departure);
  /// Puts an event of its node in line: it has its turn when those before it have had theirs.
  void line_up(RunState& run, Transport& transport, Above above, const Event& event, Duration took);
  /// Ends the work that this event is the end of, unless a pause or a crash broke it off, and goes on.
  void work_done(RunState& run, Transport& transport, Above above, const Event& event);
  /// Interrupts the work of a node that is paused.
  void stop_work(RunState& run, NodeId node);
  /// Lets the node's running time advance again. Returns when the pause began, on the node's clock.
  LocalTime end_pause(const RunState& run, NodeId node);
  void go_on_working(RunState& run, Transport& transport, Above above, NodeId node);
  /// Loses what had come and what had not left, with a node that is gone.
  void abandon_work(RunState& run, Transport& transport, NodeId node, bool was_paused, FaultId fault);

  /// Slows nodes down until end_slow().
  void begin_slow(RunState& run, FaultId fault, const NodeSet& nodes, std::int64_t factor);
  /// False if the fault slowed nobody down.
  bool end_slow(RunState& run, FaultId fault);
  /// Notes on the faults that slow the node down that they had an effect, and returns the latest of them.
  FaultId touch_slow(RunState& run, NodeId node);
  const Slowness& slowness() const { return slowness_; }

  /// Events of the node that wait in line.
  std::size_t waiting(NodeId node) const {
    return processors_.empty() ? 0 : processors_[node.index()].arrivals.size();
  }
  /// The share of the time until now that the busiest node worked. Range [0, 1]. O(nodes).
  double busiest_node(const RunState& run) const;

 private:
  Duration cpu_cost(RunState& run, NodeId node, std::int64_t bytes);
  void take_up(RunState& run, NodeId node, Processor::Doing doing, std::int64_t bytes);
  void serve(RunState& run, Transport& transport, Above above, NodeId node);
  void have_turn(RunState& run, Transport& transport, Above above, const Processor::Arrival& arrival);
  void tell_speeds(RunState& run, FaultId fault, const NodeSet& nodes);

  Slowness slowness_;
  /// By node; empty where messages cost no processor time.
  std::vector<Processor> processors_;
};

}  // namespace netsplit
