#pragma once
// Describes the badges of a run's nodes as lines of text. The window and the pages draw the same lines.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/node/badge.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::gui {

inline bool operator==(const UserText& a, const UserText& b) { return a.en == b.en && a.es == b.es; }

struct BadgeItem {
  /// Empty for a gap: another node has that entry.
  std::string text;
  std::int64_t version = 0;
  enum class Change : std::uint8_t { none, added, removed } change = Change::none;
  /// `text` with the display names. A card sets it.
  UserText shown{};
  friend bool operator==(const BadgeItem&, const BadgeItem&) = default;
};

struct BadgeLine {
  /// A `count` is a value whose changes are not marked. A `lost_bar` shows
  /// the stock that a failed node held.
  enum class Kind : std::uint8_t { value, harm, heading, bar, log, set, count, lost_bar };
  Kind kind = Kind::value;
  UserText label{}, value{};
  /// Only for a log or a set.
  std::vector<BadgeItem> entries{};
  /// The number of entries before these.
  std::size_t earlier = 0;
  /// For a bar, `count` of `places` are taken. For a harm, `count` is its number.
  std::uint64_t count = 0, places = 0;
  /// The value has changed. `was` is the earlier one, if there was one.
  bool is_new = false;
  UserText was{};
  /// Only for a bar: it has a limit, and has reached it.
  bool is_full = false;

  bool is_bar() const { return kind == Kind::bar || kind == Kind::lost_bar; }
  bool shows_changes() const { return kind == Kind::value || kind == Kind::log || kind == Kind::set; }
  friend bool operator==(const BadgeLine&, const BadgeLine&) = default;
};

/// The kinds of content that a badge can have.
struct BadgeShape {
  /// 0: the node has no badge.
  std::size_t lines = 0;
  /// A table with entries is wider than other badges.
  bool is_table = false, has_bar = false;
  /// The picture needs room for scene_line().
  bool has_scene_line = false;
  friend bool operator==(const BadgeShape&, const BadgeShape&) = default;
};

struct StateBadge {
  /// Empty if the node is down or has nothing to show.
  std::vector<BadgeLine> lines;
  BadgeShape shape;
  /// The protocol declares these two (sim/node/badge.hpp).
  std::optional<std::uint64_t> digest{};
  bool is_stock = false;
  /// Only for a stock: its size at the earlier moment that mark_changes() compares with.
  std::uint64_t stock_before = 0;
  std::vector<BadgePart> parts{};
  std::vector<BadgeTie> ties{};

  /// Null if the badge has no bar.
  const BadgeLine* bar() const;
};

inline constexpr Text kGapLegend{"missing: another node has it", "falta: la tiene otro nodo"};
inline constexpr Text kNewLegend{"new; struck out: old", "nuevo; tachado: anterior"};

/// Larger runs have no badges.
inline constexpr std::size_t kMostBadgeNodes = 128;

/// Whether the scene shows a layer. It shows all layers of a group that has none of the scenario's `subject`.
bool is_subject(LayerId layer, const Blueprint& blueprint);

/// Whether some node of the run can have a badge.
bool has_badges(const Blueprint& blueprint);

/// By NodeId: the badge of the topmost protocol that declares one. Empty if no node has a badge.
std::vector<StateBadge> state_badges(const Simulation& simulation);

/// Marks what differs from `before`, the badges of an earlier moment of the same run. A failed node shows the
/// stock that it had then.
void mark_changes(std::vector<StateBadge>& badges, const std::vector<StateBadge>& before);
BadgeLine without_marks(BadgeLine line);

/// Selects at most `count` values for a picture that is too small for the whole badge. Prefers the first
/// value, then harms, then the others. The values keep their order.
std::vector<BadgeLine> main_lines(const std::vector<BadgeLine>& lines, std::size_t count);

/// The whole badge as text for a screen reader: "money: 70, was 100; dinner: 8".
UserText badge_sentence(const StateBadge& badge, bool with_changes);

/// Summarises all badges: "a = b ≠ c", "entities: 18 of 40". Empty if there is nothing to summarise.
UserText scene_line(const std::vector<StateBadge>& badges, const Blueprint& blueprint);

}  // namespace netsplit::gui
