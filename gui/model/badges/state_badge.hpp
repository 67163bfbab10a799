#pragma once
// Describes the badges of a run's nodes as lines of text. The window and the pages draw the same lines.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "gui/model/badges/replicated_writes.hpp"
#include "sim/base/text.hpp"
#include "sim/node/badge.hpp"
#include "sim/pictures/colours.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit::gui {

struct BadgeItem {
  /// Empty for a gap: another node has that entry.
  std::string text;
  std::int64_t version = 0;
  enum class Change : std::uint8_t { none, added, removed } change = Change::none;
  /// The words of its cell. Default: `text`.
  UserText shown{};
  enum class Look : std::uint8_t {
    plain,
    settled,
    unsettled,
    missing,
    harm,
    resident,
    homeless
  } look = Look::plain;
  /// Only for a settled or an unsettled entry.
  std::int64_t colour = 0;
  /// Only for a slot: the words below its content.
  UserText label{};
  friend bool operator==(const BadgeItem&, const BadgeItem&) = default;
};

struct QueueLook {
  std::uint64_t length = 0, places = 0, in_service = 0, workers = 0, served = 0, refused = 0;
  /// It has refused a request in the last second.
  bool is_refusing = false;
  bool is_paused = false;
  friend bool operator==(const QueueLook&, const QueueLook&) = default;
};

struct TimerLook {
  /// With its article.
  UserText label;
  /// 0 < left <= length.
  Duration left{0}, length{0};
  BadgeTimer::Kind kind = BadgeTimer::Kind::bar;
  std::vector<BadgeTimer::Phase> before{}, after{};
};

/// As BadgeItems.
struct ItemsLook {
  UserText singular{}, plural{};
  NodeId node = kNobody;
  std::uint64_t staying = 0, leaving = 0, left = 0;
  std::vector<std::pair<NodeId, std::uint64_t>> arrived{};
  std::uint64_t awaited = 0;
  /// The most that any node draws, which gives all dots one scale.
  std::uint64_t most = 0;
  bool is_up = true;

  std::uint64_t received() const;
  std::uint64_t held() const { return staying + leaving + received(); }
  friend bool operator==(const ItemsLook&, const ItemsLook&) = default;
};

struct ResidentLook {
  std::string key, name;
  UserText value{};
  std::optional<std::int64_t> shard{};
  /// Another running node has it too.
  bool is_twice = false;
};

struct BadgeLine {
  /// A `count` is a value whose changes are not marked. A `lost_bar` shows
  /// the stock that a failed node held.
  enum class Kind : std::uint8_t {
    value,
    harm,
    heading,
    bar,
    log,
    set,
    count,
    lost_bar,
    queue,
    timer,
    writes,
    items,
    vector,
    slots
  };
  Kind kind = Kind::value;
  UserText label{}, value{};
  /// Only for a log, a set, a vector or slots. In a vector, an entry has a node's name and its count as
  /// `version`.
  std::vector<BadgeItem> entries{};
  /// The number of entries before these.
  std::size_t earlier = 0;
  /// For a bar, `count` of `places` are taken. For a timer, they are left. For a harm, `count` is its number.
  std::uint64_t count = 0, places = 0;
  /// The value has changed. `was` is the earlier one, if there was one.
  bool is_new = false;
  UserText was{};
  /// Only for a bar: it has a limit, and has reached it.
  bool is_full = false;
  /// It repeats in words what a large card draws as a queue, as writes or as items.
  bool is_summary = false;
  QueueLook queue{};
  /// Only for a log: the longest entry of all nodes, which gives all cells their width.
  std::string widest{};
  /// Its solid cells mean "settled", so new entries keep their look.
  bool keeps_colours = false;
  /// A value with another look is a cell. `shard` stands before it.
  BadgeItem::Look look = BadgeItem::Look::plain;
  UserText shard{};
  /// Only for the bar of a tally: the count that it must reach.
  std::uint64_t needed = 0;
  /// A count that is on the disk; a count without a unit, which `count` has too.
  bool is_stored = false, is_number = false;
  WritesLook writes{};
  ItemsLook items{};
  /// Only for writes: the colour of the node's side.
  Paint colour = Paint::accent;
  /// Only for items: they have the colours of their first owners.
  bool has_owners = false;

  bool is_bar() const { return kind == Kind::bar || kind == Kind::lost_bar; }
  bool shows_changes() const {
    return kind == Kind::value || kind == Kind::log || (kind == Kind::set && !label.empty());
  }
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
  /// A node that is down keeps its values, its cells and what it has stored.
  std::vector<BadgeLine> lines;
  BadgeShape shape;
  /// The protocol declares these two (sim/node/badge.hpp).
  std::optional<std::uint64_t> digest{};
  bool is_stock = false;
  /// Only for a stock: its size at the earlier moment that mark_changes() compares with.
  std::uint64_t stock_before = 0;
  std::vector<BadgePart> parts{};
  std::vector<BadgeTie> ties{};
  UserText state{};
  std::optional<QueueLook> queue{};
  std::vector<TimerLook> timers{};
  std::optional<WritesLook> writes{};
  std::optional<ItemsLook> items{};
  std::optional<BadgeClock> clock{};
  /// A node that is down lists its last residents.
  Text residents_noun{};
  std::vector<ResidentLook> residents{};
  std::vector<BadgeCaption> captions{};
  /// The node is a slot whose supervisor has no pod.
  bool is_vacant = false;

  /// Null if the badge has no bar.
  const BadgeLine* bar() const;
};

inline constexpr Text kGapLegend{"missing: another node has it", "falta: la tiene otro nodo"};
inline constexpr Text kNewLegend{"new; struck out: old", "nuevo; tachado: anterior"};

/// Larger runs have no badges.
inline constexpr std::size_t kMostBadgeNodes = 128;

/// Whether the scene shows a layer. It shows all layers of a group that has none of the scenario's `subject`.
bool is_subject(LayerId layer, const Blueprint& blueprint);

/// Whether the group is a store that other protocols only use, and the scenario's `subject` does not name it.
bool is_background(GroupId group, const Blueprint& blueprint);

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

/// Summarises all badges: "a = b ≠ c", "keys: 18 of 40". Empty if there is nothing to summarise.
UserText scene_line(const std::vector<StateBadge>& badges, const Blueprint& blueprint);

}  // namespace netsplit::gui
