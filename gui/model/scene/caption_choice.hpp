#pragma once
// Collects the true sentences of a moment, and keeps the first one of the highest rank.

#include <string>
#include <vector>

#include "gui/model/scene/caption.hpp"

namespace netsplit::gui::scenes {

/// The content of a gap. "{0:is|are}" follows `is_one`.
struct CaptionGap {
  UserText words;
  bool is_one = false;
};

class CaptionChoice {
 public:
  CaptionChoice(const Moment& now, const Cast& all) : moment(now), cast(all) {}

  /// Brackets in `says` mark the harmful clause.
  void propose(CaptionRank rank, const Text& says, const std::vector<CaptionGap>& gaps);
  const Caption& best() const { return best_; }

  /// More than three names become a count.
  CaptionGap names(const NodeSet& nodes) const;
  static CaptionGap number(std::uint64_t count);
  /// The nodes that have a card, exist, and pass the test.
  template <class Test>
  NodeSet nodes(const Test& test) const {
    NodeSet found;
    for (NodeId node{0}; node.index() < cast.card_of.size(); ++node.value)
      if (cast.card_of[node.index()] != kNone && moment.exists(node) && test(node)) found.push_back(node);
    return found;
  }
  const NodeLook& look(NodeId node) const { return moment.nodes[node.index()]; }
  const Card& card(NodeId node) const { return cast.cards[cast.card_of[node.index()]]; }
  /// Requires a run with badges.
  const StateBadge& badge(NodeId node) const { return moment.state_badges[node.index()]; }

  const Moment& moment;
  const Cast& cast;

 private:
  Caption best_;
};

/// The sentences of the tray, of writes, of items, of queues, of protocols and of cells. Requires a run with
/// badges.
void propose_for_parts(const Tray& tray, const Division& division, CaptionChoice& choice);
/// The sentences about roles that must be unique.
void propose_for_roles(const Division& division, CaptionChoice& choice);
/// The sentences about splits and failed nodes. Without any other, a red figure or the count of the requests.
void propose_for_nodes(const Division& division, CaptionChoice& choice);

}  // namespace netsplit::gui::scenes
