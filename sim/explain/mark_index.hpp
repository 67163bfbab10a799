#pragma once
// Indexes the marks of a run, to compare them with another run of the same scenario.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/story/story.hpp"

namespace netsplit {

class Deeds {
 public:
  /// `story` is the run to search in. `asking` is the run whose marks are looked for.
  Deeds(const Story& story, const Story& asking, const Blueprint& blueprint);

  /// The time, nearest to that of the mark, at which its node made a mark with the same sentence; nothing if
  /// it never did. Numbers and lists of nodes may differ. A time does not count if it belongs to another such
  /// mark of the asking run: a second outage is not the first one, delayed. Nor does it count if a fault
  /// caused it that began after the mark.
  std::optional<SimTime> nearest(const ToldMark& mark) const;
  /// Whether nearest() finds a time within 5 s of the mark, and within a tenth of the run's length.
  bool has_near(const ToldMark& mark) const;

 private:
  struct Repetitions {
    std::vector<SimTime> times;
    /// For each time: the latest first start among the faults that led to the mark.
    std::vector<SimTime> caused;
  };

  const Blueprint& blueprint_;
  /// The key consists of the node, the mark and the nodes that the mark names. Times are ascending.
  std::map<std::string, Repetitions> found_;
  std::map<std::string, std::vector<SimTime>> asking_times_;
};

}  // namespace netsplit
