#pragma once
// The fixed geometry of a scene for one division: its cards and frames, its lines, and the routes of
// messages.

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include "gui/model/scene/arrangement.hpp"

namespace netsplit::gui::scenes {

/// Stands for one call, or for the calls between a card and several cards of a frame.
struct CallLine {
  /// Positions among the calls of the cast.
  std::vector<std::size_t> calls;
  Path path{};
  /// The room for its rate, if there is any.
  std::optional<Box> label{};
};

class Stage {
 public:
  Stage(const Cast& cast, Division sides, const Room& room, double head);

  /// From card to card, through no other card. Not thread-safe: it is computed on first use.
  const Path& route_between(std::size_t from, std::size_t to) const;
  /// The route of a message. In a topology it passes through the nodes that forward it.
  Path message_route(NodeId from, NodeId to, const Cast& cast) const;
  /// The share of a route at which it meets a wall. 0.5 if it meets none.
  double wall_share(const Path& path) const;
  /// A box of that size on the path that covers no card, no title and none of `taken`.
  std::optional<Box> free_spot(const Path& path, Point size, const std::vector<Box>& taken) const;

  Division division;
  Arrangement arrangement;
  std::vector<CallLine> lines;

 private:
  void add_lines(const Cast& cast);
  /// The frame that takes the line from `other` in the place of `card`. Null if the line goes to the card.
  const Frame* frame_for(std::size_t card, std::size_t other, const Cast& cast) const;

  double head_;
  mutable std::map<std::pair<std::size_t, std::size_t>, Path> routes_;
};

}  // namespace netsplit::gui::scenes
