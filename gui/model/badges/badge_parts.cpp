#include "gui/model/badges/badge_parts.hpp"

#include <algorithm>
#include <bit>
#include <cmath>
#include <map>

#include "sim/base/display.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/base/size_text.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

using PartKind = BadgeLine::Kind;
using ItemLook = BadgeItem::Look;

constexpr Text kWritesLabel{"writes", "escrituras"}, kShardLabel{"shard {}", "frag. {}"};
constexpr Text kBadgeNodes{"{} nodes", "{} nodos"};

/// A longer list of nodes is only counted. In bytes.
constexpr std::size_t kLongestNames = 9;
/// A timer drains in so many steps, because a page stores each length of its bar.
constexpr std::int64_t kTimerSteps = 40;
constexpr std::size_t kMostResidentRows = 4;
constexpr Duration kRefusalStays = std::chrono::seconds{1};

UserText amount_words(std::uint64_t count) { return both(count_text(static_cast<std::int64_t>(count))); }

/// A cell for each message that is held back. It has no entries unless each message has a label.
BadgeLine held_cells(const BadgeQueue& queue, const Blueprint& blueprint) {
  const auto length = static_cast<std::size_t>(queue.length);
  BadgeLine line{.kind = PartKind::set,
                 .label = say(queue.label),
                 .earlier = length - std::min(length, queue.held.size()),
                 .keeps_colours = true};
  for (const Parcel& parcel : queue.held) {
    const UserText label = parcel_label(parcel, blueprint);
    if (label.empty()) return {};
    line.entries.push_back({.text = label.en, .shown = label, .look = ItemLook::unsettled});
  }
  return line;
}

/// `longest` gives the scale of a bar without a limit.
void add_queue(const Badge& declared, std::uint64_t longest, const Simulation& simulation,
               StateBadge& badge) {
  const BadgeQueue& queue = *declared.queue();
  const bool holds_messages = queue.workers == 0, has_bar = badge.bar() != nullptr;
  if (badge.queue || (holds_messages && queue.length == 0)) return;
  badge.queue = {queue.length,
                 queue.places,
                 queue.in_service,
                 queue.workers,
                 queue.served,
                 queue.refused,
                 queue.refused_at && declared.now() - *queue.refused_at <= kRefusalStays,
                 simulation.nodes().is_paused(declared.self())};
  if (BadgeLine cells = held_cells(queue, simulation.blueprint()); !cells.entries.empty())
    return badge.lines.push_back(std::move(cells));
  const auto add = [&](PartKind kind, const Text& label, std::uint64_t count) -> BadgeLine& {
    badge.lines.push_back({.kind = kind,
                           .label = say(label),
                           .value = amount_words(count),
                           .count = count,
                           .is_summary = !holds_messages});
    return badge.lines.back();
  };
  const UserText taken = queue.places == 0 ? amount_words(queue.length)
                                           : say(kOfPlaces, amount_words(queue.length), queue.places);
  add(PartKind::count, queue.label, queue.length).value = taken;
  if (!has_bar && !holds_messages) {
    BadgeLine& bar = add(PartKind::bar, queue.label, queue.length);
    bar.places = queue.places == 0 ? std::bit_ceil(std::max(longest, kLeastPlaces)) : queue.places;
    bar.is_full = queue.places != 0 && queue.length >= queue.places;
    badge.shape.has_bar = true;
  }
  badge.lines.push_back(
      {.kind = PartKind::queue, .label = say(queue.label), .value = taken, .queue = *badge.queue});
  if (holds_messages) return;
  add(PartKind::count, has_bar ? kServedLabel : kInServiceLabel, has_bar ? queue.served : queue.in_service);
  if (queue.refused > 0) add(PartKind::harm, kRefusedLabel, queue.refused);
}

void add_timers(const LayerBadge& layer, const Simulation& simulation, StateBadge& badge) {
  for (const BadgeTimer& timer : layer.badge.timers()) {
    const bool has_subject = timer.about != kNobody;
    TimerLook look{
        has_subject ? say(timer.label, simulation.blueprint().node_name(timer.about)) : say(timer.label),
        timer.deadline - layer.badge.now(),
        timer.deadline - timer.start,
        timer.kind,
        timer.before,
        timer.after};
    INVARIANT(Duration{0} < look.left && look.left <= look.length, "a badge has only running timers");
    if (has_subject &&
        !(simulation.is_up(timer.about) && simulation.reaches(timer.about, layer.badge.self())))
      look.kind = BadgeTimer::Kind::awaited;
    const bool is_awaited = look.kind == BadgeTimer::Kind::awaited;
    // One wait is enough for a card.
    if (is_awaited ? std::ranges::contains(badge.timers, look.kind, &TimerLook::kind) : !layer.is_shown)
      continue;
    if (look.kind != BadgeTimer::Kind::ring) badge.lines.push_back(timer_line(look));
    badge.timers.push_back(std::move(look));
  }
}

void add_writes(const WritesLook& look, StateBadge& badge) {
  badge.writes = look;
  badge.lines.insert(badge.lines.begin(), {{.kind = PartKind::count,
                                            .label = say(kWritesLabel),
                                            .value = amount_words(look.length),
                                            .is_summary = true},
                                           {.kind = PartKind::writes, .writes = look}});
}

/// The highest shown layer with residents counts.
void take_residents(const std::vector<LayerBadge>& layers, const Blueprint& blueprint, StateBadge& badge) {
  std::map<std::string_view, std::optional<std::int64_t>> shards;
  for (const LayerBadge& layer : layers) {
    for (const BadgeResident& one : layer.badge.residents())
      if (one.shard) shards[one.key] = one.shard;
    if (!layer.is_shown || layer.badge.residents_noun().empty()) continue;
    badge.residents_noun = layer.badge.residents_noun();
    badge.residents.clear();
    for (const BadgeResident& one : layer.badge.residents())
      badge.residents.push_back({one.key, one.name.empty() ? one.key : one.name,
                                 one.value ? badge_words(*one.value, blueprint) : UserText{},
                                 shards[one.key]});
  }
  std::ranges::sort(badge.residents, is_named_before);
}

void add_resident_lines(StateBadge& badge) {
  BadgeLine others{.kind = PartKind::set};
  std::size_t rows = badge.residents.size() > kMostResidentRows ? kMostResidentRows - 1 : kMostResidentRows;
  for (const ResidentLook& one : badge.residents) {
    const ItemLook look = one.is_twice ? ItemLook::harm : ItemLook::resident;
    if (!one.value.empty() && rows > 0) {
      --rows;
      badge.lines.push_back(resident_line(one, badge.residents_noun, look));
    } else if (others.entries.size() < Badge::kMostEntries) {
      others.entries.push_back({.text = one.name, .look = look});
    } else {
      ++others.earlier;
    }
  }
  others.look = ItemLook::resident;
  if (!others.entries.empty()) badge.lines.push_back(std::move(others));
}

}  // namespace

void add_parts(const std::vector<std::vector<LayerBadge>>& read, const Simulation& simulation,
               std::vector<StateBadge>& badges) {
  std::map<NodeId, const Badge*> logs;
  std::map<std::string_view, std::size_t> homes;
  std::uint64_t longest = 0;
  for (std::uint32_t n = 0; n < read.size(); ++n) {
    take_residents(read[n], simulation.blueprint(), badges[n]);
    for (const ResidentLook& one : badges[n].residents) homes[one.key] += simulation.is_up(NodeId{n}) ? 1 : 0;
    for (const auto& [badge, is_shown] : read[n]) {
      if (is_shown && badge.writes()) logs[NodeId{n}] = &badge;
      if (badge.queue()) longest = std::max(longest, badge.queue()->length);
    }
  }
  for (const auto& [node, look] : compare_writes(logs, simulation)) add_writes(look, badges[node.index()]);
  for (std::uint32_t n = 0; n < read.size(); ++n) {
    StateBadge& badge = badges[n];
    if (!simulation.is_up(NodeId{n})) continue;
    for (ResidentLook& one : badge.residents) one.is_twice = homes[one.key] > 1;
    add_resident_lines(badge);
    for (const auto& [declared, is_shown] : read[n]) {
      if (declared.queue() && (is_shown || declared.queue()->workers == 0))
        add_queue(declared, longest, simulation, badge);
      if (!declared.state().empty()) badge.state = say(declared.state());
      // The messages that a hidden layer holds back are drawn, so their reason counts too.
      if (!is_shown && !(declared.queue() && !declared.queue()->held.empty())) continue;
      badge.captions.append_range(declared.captions());
    }
    for (const LayerBadge& layer : read[n]) add_timers(layer, simulation, badge);
  }
}

UserText badge_words(const Value& value, const Blueprint& blueprint) {
  if (value.type == ValueType::number && value.unit == Unit::duration)
    return both(to_three_digits(Duration{value.number}));
  if (value.type == ValueType::number && value.unit == Unit::bytes) return rounded_size(Bytes{value.number});
  if (value.type == ValueType::nodes && !value.nodes.empty()) {
    const std::string names = short_nodes(value.nodes, blueprint);
    return value.nodes.size() == 1 || names.size() <= kLongestNames ? both(names)
                                                                    : say(kBadgeNodes, value.nodes.size());
  }
  return {words_of(value, blueprint, Language::english), words_of(value, blueprint, Language::spanish)};
}

UserText time_left_text(Duration left) {
  Duration step = std::chrono::seconds{1};
  while (step > Duration{1} && left < 10 * step) step /= 10;
  return both((left + step - Duration{1}) / step * step);
}

UserText without_article(UserText noun) {
  for (std::string* const words : {&noun.en, &noun.es})
    for (const std::string_view article : {"the ", "el ", "la ", "los ", "las "})
      if (words->starts_with(article)) words->erase(0, article.size());
  return noun;
}

UserText noun_for(std::size_t count, const Text& forms) {
  const std::string_view number = count == 1 ? "1" : "2";
  return {std::string(counted(number, forms.in(Language::english))),
          std::string(counted(number, forms.in(Language::spanish)))};
}

bool is_named_before(const ResidentLook& a, const ResidentLook& b) {
  return a.name.size() != b.name.size() ? a.name.size() < b.name.size() : a.name < b.name;
}

BadgeLine resident_line(const ResidentLook& resident, const Text& noun, BadgeItem::Look look) {
  return {.label = joined(without_article(noun_for(1, noun)), " ", both(resident.name)),
          .value = resident.value,
          .look = look,
          .shard = resident.shard ? say(kShardLabel, *resident.shard) : UserText{}};
}

BadgeLine timer_line(const TimerLook& timer) {
  const double share = std::chrono::duration<double>(timer.left) / timer.length;
  return {.kind = PartKind::timer,
          .label = without_article(timer.label),
          .value = time_left_text(timer.left),
          .count = static_cast<std::uint64_t>(std::ceil(share * kTimerSteps)),
          .places = kTimerSteps};
}

}  // namespace netsplit::gui
