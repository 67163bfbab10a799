#pragma once
// Divides a run into the times before, during and after its faults.

#include <cstddef>
#include <cstdint>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/time.hpp"

namespace netsplit {
struct Step;
}

namespace netsplit::numbers {

struct Phase {
  /// `rest` follows the last change for which there was room.
  enum class Kind : std::uint8_t { before, during, after, rest };
  Kind kind = Kind::before;
  /// during: the active faults, ascending; empty if they vary. after: a step without a duration, or empty.
  std::vector<FaultId> faults{};
  friend bool operator==(const Phase&, const Phase&) = default;
};

class FaultPhases {
 public:
  /// So many spans have a phase of their own. Later spans share one if their faults are equal.
  static constexpr std::size_t kOwnPhases = 9;
  /// It lasts until the next one begins.
  struct Span {
    SimTime from{};
    std::size_t phase = 0;
  };

  /// A step begins or ends. Commands and repairs change nothing. Requires ascending times.
  void on(const Step& step, bool begins, SimTime now);
  /// Ignores all further steps.
  void close(SimTime now);

  const std::vector<Phase>& phases() const { return phases_; }
  const std::vector<Span>& spans() const { return spans_; }
  /// kForever for the last span.
  SimTime end_of(std::size_t span) const {
    return span + 1 < spans_.size() ? spans_[span + 1].from : kForever;
  }
  /// O(log spans).
  std::size_t phase_at(SimTime time) const;

 private:
  void begin(Phase phase, SimTime now);

  std::vector<Phase> phases_{Phase{}};
  std::vector<Span> spans_{Span{}};
  std::vector<FaultId> active_;
  bool is_closed_ = false;
};

}  // namespace netsplit::numbers
