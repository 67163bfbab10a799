#include "sim/causes/fault_cost.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <tuple>
#include <vector>

#include "sim/run/simulation.hpp"

namespace netsplit {
namespace {

bool has_failed(const Operation& o) { return o.outcome == Outcome::fail || o.outcome == Outcome::info; }

Duration taken_by(const Operation& o) { return o.ended - o.invoked; }

struct Ends {
  std::uint64_t all = 0, well = 0, failed = 0, open = 0;
  /// Of those that ended well.
  Duration slowest{0};
};

Ends ends_of(const Operations& operations) {
  Ends ends;
  operations.for_each([&](const Operation& o) {
    ++ends.all;
    if (has_failed(o)) ++ends.failed;
    if (o.outcome == Outcome::invoke) ++ends.open;
    if (!o.acknowledged()) return;
    ++ends.well;
    ends.slowest = std::max(ends.slowest, taken_by(o));
  });
  return ends;
}

/// Finds what became of an operation in the other run: the same client asked for the same at the same time.
class Twins {
 public:
  explicit Twins(const Operations& operations) {
    operations.for_each([&](const Operation& o) { twins_[key_of(o)].found.push_back(&o); });
  }

  /// Each one once, where several began alike; null if there is none (left).
  const Operation* next(const Operation& o) {
    const auto place = twins_.find(key_of(o));
    if (place == twins_.end() || place->second.used == place->second.found.size()) return nullptr;
    return place->second.found[place->second.used++];
  }

 private:
  using Key = std::tuple<NodeId, SimTime, std::uint16_t, std::uint16_t, std::int64_t>;
  struct Alike {
    std::vector<const Operation*> found;
    std::size_t used = 0;
  };

  static Key key_of(const Operation& o) { return {o.client, o.invoked, o.history, o.operation, o.key}; }

  std::map<Key, Alike> twins_;
};

std::uint64_t beyond(std::uint64_t with, std::uint64_t without) { return with - std::min(with, without); }

}  // namespace

Toll toll_of(const Simulation& simulation, const Simulation& without) {
  const Operations& operations = simulation.judge().measured().operations();
  const Operations& others = without.judge().measured().operations();
  const Ends with = ends_of(operations), otherwise = ends_of(others);
  Toll toll;
  // An operation that is still open at the end of the other run has not succeeded there either.
  toll.failed = std::min(beyond(with.failed, otherwise.failed),
                         beyond(with.failed + with.open, otherwise.failed + otherwise.open));
  toll.late = beyond(with.open, otherwise.open);
  if (otherwise.well == 0) return toll;
  Twins twins(others);
  operations.for_each([&](const Operation& o) {
    const Operation* const twin = twins.next(o);
    if (!o.acknowledged() || (twin != nullptr && !twin->acknowledged())) return;
    // Less is a matter of chance: in the two runs the same messages may take other times. What nobody asked
    // for in the other run is held against the slowest there.
    const Duration in_time =
        twin != nullptr ? 2 * taken_by(*twin) : otherwise.slowest + otherwise.slowest / 10;
    if (taken_by(o) > in_time) ++toll.late;
  });
  return toll;
}

bool may_be_to_blame(const Simulation& simulation, const Simulation& without) {
  const Ends with = ends_of(simulation.judge().measured().operations()),
             otherwise = ends_of(without.judge().measured().operations());
  // Up to a tenth is a matter of chance.
  const auto clearly_more = [](std::uint64_t a, std::uint64_t b) { return a > b + b / 10; };
  // Clients that are turned away at once ask more often: then more ends well without the fault.
  const bool makes_them_ask = clearly_more(with.all, otherwise.all) && otherwise.well <= with.well;
  return !clearly_more(otherwise.failed, with.failed) && !makes_them_ask;
}

}  // namespace netsplit
