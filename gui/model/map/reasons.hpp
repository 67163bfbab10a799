#pragma once
// The parts of an explanation that a map draws strongly: nodes that it tells of, and the ways that messages
// took or never came.

#include <algorithm>
#include <cstdint>
#include <vector>

#include "gui/model/recording/recording.hpp"
#include "sim/explain/explanation.hpp"

namespace netsplit::gui {

class Reasons {
 public:
  /// Between two nodes; each kind of each direction once.
  struct Way {
    enum class Kind : std::uint8_t { came, lost, never_came };
    NodeId from, to;
    Kind kind = Kind::came;
    /// The first such message: its position among the recording's flights, or kNone.
    std::uint32_t flight = kNone;
    friend bool operator==(const Way& a, const Way& b) {
      return a.from == b.from && a.to == b.to && a.kind == b.kind;
    }
  };

  Reasons() = default;
  /// `entries` ascending; those that the recording has not are passed over.
  Reasons(const Recording& recording, std::vector<std::uint32_t> entries);
  /// The nodes and the messages of one step of an answer.
  Reasons(const Recording& recording, const AnswerStep& step);

  bool empty() const {
    return entries_.empty() && std::find(nodes_.begin(), nodes_.end(), true) == nodes_.end();
  }
  bool tells_of(NodeId node) const { return node.index() < nodes_.size() && nodes_[node.index()]; }
  bool has(const Flight& flight) const { return has(flight.begin) || has(flight.end); }
  const std::vector<Way>& ways() const { return ways_; }

 private:
  bool has(std::uint32_t entry) const;
  void tell(NodeId node);
  void add(const Way& way);

  std::vector<std::uint32_t> entries_;
  std::vector<bool> nodes_;
  std::vector<Way> ways_;
};

}  // namespace netsplit::gui
