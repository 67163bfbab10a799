#pragma once
// Splits a failed number into its contributions, walks back from each, and groups the paths by their ends.

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "sim/causes/walk/shortfall.hpp"
#include "sim/causes/walk/walker.hpp"

namespace netsplit::causes {

/// The path of one contribution.
struct Path {
  Cause cause;
  std::int64_t amount = 1;
  /// Its last row, and the time of the contribution. The row may be kNoRow.
  RowId row = kNoRow;
  SimTime time{};
  /// For a latency: its length, and where the time went. The parts add up to the length.
  Duration took{0};
  std::vector<TimePart> parts{};
};

struct PathGroup {
  std::int64_t amount = 0, count = 0;
  SimTime first = kForever, last{};
  /// The nodes at which the paths end.
  NodeSet nodes{};
  /// An even sample of the paths, in their order.
  std::vector<Path> samples{};

  /// The sample in the middle.
  const Path& example() const { return samples[(samples.size() - 1) / 2]; }
};

struct Groups {
  /// What the amounts count.
  enum class Counted : std::uint8_t {
    value,       ///< the number itself
    difference,  ///< the number, less the one that it should equal
    beyond,      ///< the values of a statistic that are beyond its limit
    failures,    ///< operations that failed or had not ended
    time,        ///< the time of all operations
    messages,    ///< messages that would have raised the number, and did not arrive
    jobs,        ///< work that still waited
    nodes,       ///< nodes whose copy differs
    events,      ///< the change of a state
  };
  Counted counted = Counted::value;
  Unit unit = Unit::none;
  /// The largest comes first.
  std::vector<PathGroup> all{};
  /// The paths show facts about the layer, but no edge links them to the number.
  bool is_unlinked = false;
  /// The origin of each path is the answer, as for traffic.
  bool is_about_origins = false;
  /// The sum would exceed its limit by far without the paths on which something went wrong.
  bool is_mostly_ordinary = false;
};

/// Collects paths by their end: its kind, resource, group of nodes and step.
class Grouping {
 public:
  explicit Grouping(const Walker& walker) : walker_(walker) {}
  /// `key` separates paths with the same end.
  void add(Path path, std::uint64_t key = 0);
  bool empty() const { return groups_.empty(); }
  std::vector<PathGroup> take();

 private:
  const Walker& walker_;
  std::map<std::tuple<Cause::End, Walker::Place, std::uint8_t, FaultId, std::string_view, std::uint64_t>,
           PathGroup>
      groups_;
};

/// Groups bytes or costs by the kind of message. `counter` is one of those, and has that value.
Groups group_traffic(const Simulation& simulation, const Walker& walker, MessageCounter counter,
                     std::int64_t value, SimTime until);

}  // namespace netsplit::causes
