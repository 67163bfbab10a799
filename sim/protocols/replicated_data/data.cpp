#include "sim/protocols/replicated_data/data.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace netsplit::replicated_data {
namespace {

using Call = Change::Call;

/// Calls f(value) for the alternative of Data whose delta this is.
template <class F, class... T>
void with_type_of(const Delta& delta, F&& f, std::variant<T...>*) {
  const auto try_type = [&]<class One>(std::type_identity<One>) {
    if constexpr (kHasDeltas<One>)
      if (const auto* of_it = std::get_if<typename One::Delta>(&delta)) f(std::type_identity<One>{}, *of_it);
  };
  (try_type(std::type_identity<T>{}), ...);
}

// One overload for each type: false for a change that it does not know.

bool make(Flag& flag, const Change& change, const Writer&) {
  if (change.call != Call::switch_on) return false;
  flag.switch_on();
  return true;
}
bool make(GCounter& counter, const Change& change, const Writer& by) {
  if (change.call != Call::increment || change.number < 0) return false;
  counter.increment(by.node, static_cast<std::uint64_t>(change.number));
  return true;
}
bool make(PNCounter& counter, const Change& change, const Writer& by) {
  if (change.call != Call::increment) return false;
  counter.increment(by.node, change.number);
  return true;
}
bool make(GSet& set, const Change& change, const Writer&) {
  if (change.call != Call::add) return false;
  set.add(change.element);
  return true;
}
bool make(ORSet& set, const Change& change, const Writer& by) {
  if (change.call == Call::add) set.add(by.node, *by.versions, change.element);
  else if (change.call == Call::remove) set.remove(by.node, change.element);
  else return false;
  return true;
}
bool make(LWWRegister& value, const Change& change, const Writer& by) {
  if (change.call != Call::write) return false;
  value.assign(by.node, change.number, by.now_ms);
  return true;
}
bool make(LWWDocument& value, const Change& change, const Writer& by) {
  if (change.call != Call::place) return false;
  value.assign(by.node, change.document, by.now_ms);
  return true;
}
bool make(ORMap& map, const Change& change, const Writer& by) {
  if (change.call == Call::add)
    map.update(by.node, *by.versions, change.entry, {}, [&](GSet& set) { set.add(change.element); });
  else if (change.call == Call::remove && change.element.empty()) map.remove(by.node, change.entry);
  else return false;
  return true;
}
bool make(ORMultiMap& map, const Change& change, const Writer& by) {
  if (change.call == Call::add) map.bind(by.node, *by.versions, change.entry, change.element);
  else if (change.call != Call::remove) return false;
  else if (change.element.empty()) map.remove(by.node, *by.versions, change.entry);
  else map.unbind(by.node, *by.versions, change.entry, change.element);
  return true;
}
bool make(LWWMap& map, const Change& change, const Writer& by) {
  if (change.call == Call::write) map.put(by.node, *by.versions, change.entry, change.number, by.now_ms);
  else if (change.call == Call::remove && change.element.empty()) map.remove(by.node, change.entry);
  else return false;
  return true;
}
bool make(PNCounterMap& map, const Change& change, const Writer& by) {
  if (change.call == Call::increment) map.increment(by.node, *by.versions, change.entry, change.number);
  else if (change.call == Call::remove && change.element.empty()) map.remove(by.node, change.entry);
  else return false;
  return true;
}

bool is_map(std::size_t type) {
  return type >= static_cast<std::size_t>(Type::or_map) &&
         type <= static_cast<std::size_t>(Type::pn_counter_map);
}

// Texts.

std::string shown(const Flag& flag) { return flag.is_on() ? "on" : "off"; }
template <class Element>
std::string listed(const std::vector<Element>& elements) {
  std::string text;
  for (const Element& element : elements) text += (text.empty() ? "" : ", ") + element.text();
  return text;
}
std::string shown(const LWWDocument& value) { return value.value().parcel.name(); }
template <class T>
std::string shown(const T& value) {
  if constexpr (requires { value.entries(); }) {
    std::string text;
    for (const auto& [key, entry] : value.entries())
      text += fmt::format("{}{}: {}", text.empty() ? "" : "; ", key.text(), shown(entry));
    return text;
  } else if constexpr (requires { value.elements(); }) {
    return listed(value.elements());
  } else {
    return fmt::format("{}", value.value());
  }
}

Tally tally(const LWWDocument&) { return {}; }
template <class T>
Tally tally(const T& value) {
  if constexpr (requires { value.entries(); }) {
    Tally all;
    for (const auto& [key, entry] : value.entries()) {
      const Tally of_entry = tally(entry);
      all.elements += std::max<std::int64_t>(of_entry.elements, 1);
      all.total += of_entry.total;
    }
    return all;
  } else if constexpr (requires { value.elements(); }) {
    return {static_cast<std::int64_t>(value.size()), 0};
  } else if constexpr (requires { value.is_on(); }) {
    return {0, value.is_on() ? 1 : 0};
  } else {
    return {0, static_cast<std::int64_t>(value.value())};
  }
}

// Sizes on the wire.
constexpr std::size_t kElement = 16;

std::size_t size(const crdt::VersionVector& versions) {
  return versions.size() * (kNodeBytes + kNumberBytes);
}
std::size_t size(const crdt::UpAndDown& state) { return size(state.up) + size(state.down); }
std::size_t size(const crdt::GSetState<Label>& state) { return state.elements.size() * kElement; }
std::size_t size(const Flag&) { return 1; }
std::size_t size(const LWWRegister&) { return kNodeBytes + 2 * kNumberBytes; }
std::size_t size(const LWWDocument& value) {
  return kNodeBytes + kNumberBytes + value.value().parcel.bytes();
}
std::size_t size(const GCounter& counter) { return size(counter.totals()); }
std::size_t size(const PNCounter& counter) { return size(counter.increments()) + size(counter.decrements()); }
std::size_t size(const GSet& set) { return set.size() * kElement; }
/// An element mostly has one dot.
std::size_t size(const ORSet& set) {
  return set.size() * (kElement + kNodeBytes + kNumberBytes) +
         set.modified_by().size() * (kNodeBytes + kNumberBytes);
}
template <class Key, class Value, crdt::MapDeltas kDeltas>
std::size_t size(const crdt::ORMap<Key, Value, kDeltas>& map) {
  std::size_t bytes = map.size() * (kElement + kNodeBytes + kNumberBytes);
  for (const auto& [key, value] : map.entries()) bytes += size(value);
  return bytes;
}
template <class D>
std::size_t size(const D& steps) {
  return steps.size() * (kElement + 2 * (kNodeBytes + kNumberBytes));
}

}  // namespace

Type usual_type(const Change& change) {
  const bool in_map = !change.entry.empty();
  switch (change.call) {
    case Call::switch_on: return Type::flag;
    case Call::increment: return in_map ? Type::pn_counter_map : Type::pn_counter;
    case Call::write: return in_map ? Type::lww_map : Type::lww_register;
    case Call::place: return Type::lww_document;
    case Call::add:
    case Call::remove: break;
  }
  return in_map ? Type::or_multi_map : Type::or_set;
}

std::optional<Data> begin(Type type, const Change& what, const Writer& writer) {
  const auto from = [&](Data data) {
    return change(data, what, writer) ? std::optional(data) : std::nullopt;
  };
  switch (type) {
    case Type::flag: return from(Flag());
    case Type::g_counter: return from(GCounter());
    case Type::pn_counter: return from(PNCounter());
    case Type::g_set: return from(GSet());
    case Type::or_set: return from(ORSet());
    case Type::or_map: return from(ORMap());
    case Type::or_multi_map: return from(ORMultiMap());
    case Type::lww_map: return from(LWWMap());
    case Type::pn_counter_map: return from(PNCounterMap());
    case Type::lww_document:
      if (what.call != Call::place) return {};
      return LWWDocument(writer.node, what.document, writer.now_ms);
    case Type::lww_register: break;
  }
  if (what.call != Call::write || !what.entry.empty()) return {};
  return LWWRegister(writer.node, what.number, writer.now_ms);
}

bool change(Data& data, const Change& change, const Writer& writer) {
  if (is_map(data.index()) == change.entry.empty()) return false;
  return std::visit([&](auto& value) { return make(value, change, writer); }, data);
}

bool merge(Data& mine, const Data& theirs) {
  if (mine.index() != theirs.index()) return false;
  std::visit([&](auto& value) { value.merge(std::get<std::decay_t<decltype(value)>>(theirs)); }, mine);
  return true;
}

bool fits(const Data& data, const Delta& delta) {
  bool fits = false;
  with_type_of(
      delta,
      [&]<class T>(std::type_identity<T>, const typename T::Delta&) {
        fits = std::holds_alternative<T>(data);
      },
      static_cast<Data*>(nullptr));
  return fits;
}
void apply(Data& data, const Delta& delta) {
  with_type_of(
      delta,
      [&]<class T>(std::type_identity<T>, const typename T::Delta& changes) {
        std::get<T>(data).apply(changes);
      },
      static_cast<Data*>(nullptr));
}

Data begin(const Delta& delta) {
  Data data;
  with_type_of(
      delta,
      [&]<class T>(std::type_identity<T>, const typename T::Delta& changes) {
        data.emplace<T>().apply(changes);
      },
      static_cast<Data*>(nullptr));
  return data;
}

std::optional<Delta> take_delta(Data& data) {
  return std::visit(
      [](auto& value) {
        using T = std::decay_t<decltype(value)>;
        std::optional<Delta> delta;
        if constexpr (kHasDeltas<T>)
          if (value.has_delta()) delta.emplace(std::in_place_type<typename T::Delta>, value.delta());
        value.reset_delta();
        return delta;
      },
      data);
}

bool has_deltas(const Data& data) {
  return std::visit([](const auto& value) { return kHasDeltas<std::decay_t<decltype(value)>>; }, data);
}

bool needs_order(const Delta& delta) {
  bool needs = false;
  with_type_of(
      delta, [&]<class T>(std::type_identity<T>, const typename T::Delta&) { needs = T::kNeedsCausalDeltas; },
      static_cast<Data*>(nullptr));
  return needs;
}

void append(Delta& delta, const Delta& later) {
  std::visit([&](auto& changes) { changes.merge(std::get<std::decay_t<decltype(changes)>>(later)); }, delta);
}

std::size_t steps_of(const Delta& delta) {
  return std::visit(
      [](const auto& changes) -> std::size_t {
        if constexpr (requires { changes.steps(); }) return changes.size();
        else return 0;
      },
      delta);
}

AddressSet modified_by(const Data& data) {
  return std::visit(
      [](const auto& value) -> AddressSet {
        if constexpr (crdt::Prunable<std::decay_t<decltype(value)>>) return value.modified_by();
        else return {};
      },
      data);
}
bool needs_pruning_from(const Data& data, const UniqueAddress& removed) {
  return std::visit(
      [&](const auto& value) {
        if constexpr (crdt::Prunable<std::decay_t<decltype(value)>>) return value.needs_pruning_from(removed);
        else return false;
      },
      data);
}
void prune(Data& data, const UniqueAddress& removed, const UniqueAddress& into,
           crdt::VersionCounter& versions) {
  std::visit(
      [&](auto& value) {
        if constexpr (crdt::Prunable<std::decay_t<decltype(value)>>) value.prune(removed, into, versions);
      },
      data);
}
void clean_up_after(Data& data, const UniqueAddress& removed) {
  std::visit(
      [&](auto& value) {
        if constexpr (crdt::Prunable<std::decay_t<decltype(value)>>) value.clean_up_after(removed);
      },
      data);
}
/// Deltas of counters are counters; those of sets and maps are steps, which a removed node sends no more.
void clean_up_after(Delta& delta, const UniqueAddress& removed) {
  if (auto* const totals = std::get_if<GCounter::Delta>(&delta)) totals->prune(removed);
  if (auto* const both = std::get_if<PNCounter::Delta>(&delta)) {
    both->up.prune(removed);
    both->down.prune(removed);
  }
}

std::uint64_t digest_of(const Data& data) {
  return combine(data.index(), std::visit([](const auto& value) { return value.digest(); }, data));
}
std::string text_of(const Data& data) {
  return std::visit([](const auto& value) { return shown(value); }, data);
}
std::optional<std::vector<BadgeEntry>> parts_of(const Data& data) {
  return std::visit(
      [](const auto& value) -> std::optional<std::vector<BadgeEntry>> {
        std::vector<BadgeEntry> parts;
        if constexpr (requires { value.entries(); }) {
          for (const auto& [key, entry] : value.entries())
            parts.push_back({fmt::format("{}: {}", key.text(), shown(entry))});
        } else if constexpr (requires { value.elements(); }) {
          for (const auto& element : value.elements()) {
            parts.push_back({std::string(element.text())});
            if constexpr (requires { value.version_of(element); })
              parts.back().order = static_cast<std::int64_t>(value.version_of(element) >> 1);
          }
        } else {
          return std::nullopt;
        }
        return parts;
      },
      data);
}
Tally tally_of(const Data& data) {
  return std::visit([](const auto& value) { return tally(value); }, data);
}
std::size_t bytes_of(const Data& data) {
  return std::visit([](const auto& value) { return size(value); }, data);
}
std::size_t bytes_of(const Delta& delta) {
  return std::visit([](const auto& changes) { return size(changes); }, delta);
}

}  // namespace netsplit::replicated_data
