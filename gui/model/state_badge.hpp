#pragma once
// The badges of a run's nodes as lines of text, which the window and pages draw alike.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::gui {

struct BadgeLine {
  /// Pages have the same numbers (replay/badges.js).
  enum class Kind : std::uint8_t { value, harm, heading, bar, log, set };
  Kind kind = Kind::value;
  UserText label{}, value{};
  /// Of a log or a set. An empty text is a gap: another node has that entry.
  std::vector<std::string> entries{};
  /// The number of entries before these.
  std::size_t earlier = 0;
  /// Of a bar: `count` of `places` are taken.
  std::uint64_t count = 0, places = 0;
};

/// The room that a badge needs whatever it shows, so that nodes do not move while a run plays.
struct BadgeShape {
  /// 0: the node has no badge.
  std::size_t lines = 0;
  bool is_table = false, has_bar = false;
  friend bool operator==(const BadgeShape&, const BadgeShape&) = default;
};

struct StateBadge {
  /// Empty if the node is down or has nothing to show.
  std::vector<BadgeLine> lines;
  BadgeShape shape;
  /// All of it for a screen reader: "waiting: 3 of 50; in service: 1".
  UserText sentence;
};

inline constexpr Text kGapLegend{"missing: another node has it", "falta: la tiene otro nodo"};

/// Larger runs have no badges.
inline constexpr std::size_t kMostBadgeNodes = 128;

/// By NodeId: the badge of the topmost protocol that declares one. Empty if no node has a badge.
std::vector<StateBadge> state_badges(const Simulation& simulation);

/// Grows `shapes` so that the nodes of each group have room for the group's largest badge.
void reserve_room(std::vector<BadgeShape>& shapes, const std::vector<StateBadge>& badges,
                  const Blueprint& blueprint);

}  // namespace netsplit::gui
