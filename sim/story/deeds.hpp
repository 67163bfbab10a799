#pragma once
// What the nodes of a run marked of whom, to compare it with another run of the same scenario.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/story/story.hpp"

namespace netsplit {

class Deeds {
 public:
  Deeds(const Story& story, const Blueprint& blueprint);

  /// The time, nearest to that of the mark, at which its node made a mark with the same sentence; nothing if
  /// it never did. Numbers and lists of nodes may differ. The mark may be of another run.
  std::optional<SimTime> nearest(const ToldMark& mark) const;
  /// Whether it did so at most 5 s earlier or later, and at most a tenth of the run.
  bool has_near(const ToldMark& mark) const;

 private:
  const Blueprint& blueprint_;
  /// By node, mark and nodes that it names, in the order of time.
  std::map<std::string, std::vector<SimTime>> times_;
};

}  // namespace netsplit
