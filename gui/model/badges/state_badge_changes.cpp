// Compares badges: with those of an earlier moment, and with those of the other nodes.

#include <algorithm>
#include <iterator>
#include <string>
#include <utility>
#include <vector>

#include "gui/model/badges/slots.hpp"
#include "gui/model/badges/state_badge.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kBadgeEarlier{"{0} earlier {0:entry|entries}", "{0} {0:entrada anterior|entradas anteriores}"};
constexpr Text kBadgeGaps{"{} missing", "{0:falta|faltan} {0}"};
constexpr Text kBadgeEmpty{"empty", "vacío"};
constexpr Text kBadgeAdded{"{} (new)", "{} (nuevo)"};
constexpr Text kBadgeRemoved{"{} (removed)", "{} (eliminado)"};
constexpr Text kBadgeWas{"was {}", "antes {}"};
constexpr Text kBadgeHeld{"held", "tenía"};
constexpr Text kSceneEqual{"all {} are equal", "los {} son iguales"};
constexpr Text kSceneDiffer{"{} different copies", "{} copias distintas"};
constexpr Text kSceneStock{"{0}: {1} of {2}", "{0}: {1} de {2}"};

/// In columns of text.
constexpr std::size_t kLongestSceneLine = 25;

using ItemChange = BadgeItem::Change;

/// `before` is null if the line did not exist.
void mark_line(BadgeLine& line, const BadgeLine* before) {
  const BadgeLine none;
  const BadgeLine& old = before != nullptr ? *before : none;
  line.is_new = !line.value.empty() && line.value != old.value;
  if (line.is_new && line.kind == BadgeLine::Kind::value) line.was = old.value;
  for (BadgeItem& item : line.entries)
    if (!line.keeps_colours && !item.text.empty() &&
        std::ranges::none_of(old.entries, [&](const BadgeItem& other) {
          return other.text == item.text && other.version == item.version;
        }))
      item.change = ItemChange::added;
  // In a long set, an element that is not shown may still be there.
  if (line.kind != BadgeLine::Kind::set || line.earlier > 0) return;
  std::vector<BadgeItem> removed;
  for (const BadgeItem& item : old.entries)
    if (!std::ranges::contains(line.entries, item.text, &BadgeItem::text))
      removed.push_back({item.text, item.version, ItemChange::removed});
  line.entries.insert(line.entries.begin(), removed.begin(), removed.end());
}

void show_lost_stock(StateBadge& badge, const StateBadge& before, const BadgeLine& bar) {
  badge.shape = before.shape;
  badge.lines.insert(badge.lines.begin(), {{BadgeLine::Kind::harm, say(kBadgeHeld), bar.value}, bar});
  badge.lines[1].kind = BadgeLine::Kind::lost_bar;
  // A large card has the dots of the items that are on the disk.
  badge.lines[0].is_summary = badge.lines[1].is_summary = badge.items.has_value();
  for (const BadgeLine& line : before.lines)
    if (line.kind == BadgeLine::Kind::value) badge.lines.push_back(line);
}

UserText entries_in_words(const BadgeLine& line) {
  UserText all = line.earlier == 0 ? UserText{} : say(kBadgeEarlier, line.earlier);
  std::size_t gaps = 0;
  for (const BadgeItem& item : line.entries) {
    if (line.kind == BadgeLine::Kind::vector) {
      all = joined(all, ", ", both(item.text + " " + count_text(item.version)));
      continue;
    }
    gaps += item.text.empty() ? 1 : 0;
    all = joined(all, ", ",
                 item.change == ItemChange::none
                     ? both(item.text)
                     : say(item.change == ItemChange::added ? kBadgeAdded : kBadgeRemoved, item.text));
  }
  if (gaps > 0) all = joined(all, ", ", say(kBadgeGaps, gaps));
  const bool is_list = line.kind == BadgeLine::Kind::log || line.kind == BadgeLine::Kind::set;
  return is_list && all.empty() ? say(kBadgeEmpty) : all;
}

UserText equal_nodes(const std::vector<StateBadge>& badges, const Blueprint& blueprint) {
  // The digest of each kind of copy, and the nodes that have it.
  std::vector<std::pair<std::uint64_t, std::string>> copies;
  std::size_t nodes = 0;
  for (std::uint32_t n = 0; n < badges.size(); ++n) {
    if (!badges[n].digest) continue;
    ++nodes;
    const std::uint64_t digest = badges[n].digest.value_or(0);
    const auto same = std::ranges::find_if(copies, [&](const auto& copy) { return copy.first == digest; });
    if (same == copies.end()) copies.emplace_back(digest, blueprint.node_name(NodeId{n}));
    else same->second += " = " + blueprint.node_name(NodeId{n});
  }
  if (nodes < 2) return {};
  if (copies.size() == 1 && nodes > 2) return say(kSceneEqual, nodes);
  std::string line;
  for (const auto& copy : copies) line += (line.empty() ? "" : " ≠ ") + copy.second;
  if (display_width(line) <= kLongestSceneLine) return both(line);
  return copies.size() == 1 ? say(kSceneEqual, nodes) : say(kSceneDiffer, copies.size());
}

UserText missing_stock(const std::vector<StateBadge>& badges) {
  std::uint64_t now = 0, before = 0;
  const BadgeLine* lost = nullptr;
  for (const StateBadge& badge : badges) {
    const BadgeLine* const bar = badge.bar();
    before += badge.stock_before;
    if (bar != nullptr && bar->kind == BadgeLine::Kind::lost_bar) lost = bar;
    else if (bar != nullptr && badge.is_stock) now += bar->count;
  }
  return lost != nullptr && now < before ? say(kSceneStock, lost->label, now, before) : UserText{};
}

}  // namespace

void mark_changes(std::vector<StateBadge>& badges, const std::vector<StateBadge>& before) {
  for (std::size_t n = 0; n < std::min(badges.size(), before.size()); ++n) {
    StateBadge& badge = badges[n];
    const std::vector<BadgeLine>& old = before[n].lines;
    for (BadgeLine& line : badge.lines) {
      if (!line.shows_changes()) continue;
      const auto same = std::ranges::find_if(
          old, [&](const BadgeLine& other) { return other.shows_changes() && other.label == line.label; });
      mark_line(line, same == old.end() ? nullptr : &*same);
    }
    const BadgeLine* const stock = before[n].is_stock ? before[n].bar() : nullptr;
    // The tray shows the residents that a node has lost.
    if (stock == nullptr || !before[n].residents_noun.empty()) continue;
    badge.stock_before = stock->count;
    const bool is_down = badge.lines.empty() || (badge.items && !badge.items->is_up);
    if (is_down && stock->count > 0) show_lost_stock(badge, before[n], *stock);
  }
}

BadgeLine without_marks(BadgeLine line) {
  line.is_new = false;
  line.was = {};
  std::erase_if(line.entries, [](const BadgeItem& item) { return item.change == ItemChange::removed; });
  for (BadgeItem& item : line.entries) item.change = ItemChange::none;
  return line;
}

UserText badge_sentence(const StateBadge& badge, bool with_changes) {
  UserText sentence, values_heading;
  const std::vector<BadgeLine> lines = with_slots_as_values(badge.lines);
  for (const BadgeLine& marked : lines) {
    if (marked.is_bar() || marked.kind == BadgeLine::Kind::queue || marked.kind == BadgeLine::Kind::writes ||
        marked.kind == BadgeLine::Kind::items)
      continue;
    if (marked.kind == BadgeLine::Kind::heading && &marked == lines.data()) {
      values_heading = marked.value;
      continue;
    }
    const BadgeLine line = with_changes ? marked : without_marks(marked);
    UserText content = entries_in_words(line);
    // The counts below a table are no rows of it.
    const UserText heading = line.shows_changes() ? values_heading : UserText{};
    if (!line.value.empty()) content = joined(content, ", ", joined(heading, " ", line.value));
    if (!line.was.empty()) content = joined(content, ", ", say(kBadgeWas, line.was));
    sentence = joined(sentence, "; ", joined(line.label, ": ", content));
  }
  return sentence;
}

UserText scene_line(const std::vector<StateBadge>& badges, const Blueprint& blueprint) {
  const UserText missing = missing_stock(badges);
  return missing.empty() ? equal_nodes(badges, blueprint) : missing;
}

}  // namespace netsplit::gui
