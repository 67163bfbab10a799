#pragma once
// What lies under a key: any of the ten replicated types, with texts as elements and whole numbers as values,
// and the changes that users make.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>

#include "sim/base/label.hpp"
#include "sim/node/badge.hpp"
#include "sim/node/parcel.hpp"
#include "sim/protocols/crdt/flag.hpp"
#include "sim/protocols/crdt/g_set.hpp"
#include "sim/protocols/crdt/lww_map.hpp"
#include "sim/protocols/crdt/or_multi_map.hpp"
#include "sim/protocols/crdt/pn_counter_map.hpp"

namespace netsplit::replicated_data {

using Flag = crdt::Flag;
using GCounter = crdt::GCounter;
using PNCounter = crdt::PNCounter;
using GSet = crdt::GSet<Label>;
using ORSet = crdt::ORSet<Label>;
using LWWRegister = crdt::LWWRegister<std::int64_t>;
/// A message of a layer above, with the digest that it gave: equal where the messages are equal.
struct Document {
  Parcel parcel;
  std::uint64_t content = 0;
  std::uint64_t digest() const { return content; }
  friend bool operator==(const Document& a, const Document& b) { return a.content == b.content; }
};
using LWWDocument = crdt::LWWRegister<Document>;
using ORMap = crdt::ORMap<Label, GSet>;
using ORMultiMap = crdt::ORMultiMap<Label, Label>;
using LWWMap = crdt::LWWMap<Label, std::int64_t>;
using PNCounterMap = crdt::PNCounterMap<Label>;
using Data = std::variant<Flag, GCounter, PNCounter, GSet, ORSet, LWWRegister, ORMap, ORMultiMap, LWWMap,
                          PNCounterMap, LWWDocument>;

/// By position in Data.
enum class Type : std::uint8_t {
  flag,
  g_counter,
  pn_counter,
  g_set,
  or_set,
  lww_register,
  or_map,
  or_multi_map,
  lww_map,
  pn_counter_map,
  lww_document,
};
inline constexpr std::string_view kTypes[] = {"flag",    "g-counter",      "pn-counter",  "g-set",
                                              "or-set",  "lww-register",   "or-map",      "or-multi-map",
                                              "lww-map", "pn-counter-map", "lww-register"};
inline std::string_view name_of(const Data& data) { return kTypes[data.index()]; }

/// In Pekko flags and registers have no deltas: they travel whole.
template <class T>
inline constexpr bool kHasDeltas =
    !std::is_same_v<T, Flag> && !std::is_same_v<T, LWWRegister> && !std::is_same_v<T, LWWDocument>;
using Delta = std::variant<GCounter::Delta, PNCounter::Delta, GSet::Delta, ORSet::Delta, ORMap::Delta,
                           ORMultiMap::Delta, LWWMap::Delta, PNCounterMap::Delta>;

struct Change {
  enum class Call : std::uint8_t { switch_on, increment, add, remove, write, place };
  Call call = Call::add;
  /// Of a map; empty for all else.
  Label entry;
  Label element;
  std::int64_t number = 0;
  /// What is placed.
  Document document = {};
};
/// Who makes a change, and when by its wall clock.
struct Writer {
  UniqueAddress node;
  crdt::VersionCounter* versions = nullptr;
  std::int64_t now_ms = 0;
};

/// The type that such a change begins where there is nothing yet.
Type usual_type(const Change& change);
/// A value that begins with that change. Nothing if the type knows no such change.
std::optional<Data> begin(Type type, const Change& change, const Writer& writer);
/// False, and nothing is changed, if the type knows no such change.
bool change(Data& data, const Change& change, const Writer& writer);

/// False, and nothing is changed, if the types differ.
bool merge(Data& mine, const Data& theirs);
bool fits(const Data& data, const Delta& delta);
/// Requires that it fits.
void apply(Data& data, const Delta& delta);
/// The delta applied to an empty value.
Data begin(const Delta& delta);
/// What was changed since the last time; nothing if nothing was, or the type has no deltas.
std::optional<Delta> take_delta(Data& data);
bool has_deltas(const Data& data);
/// Whether each source's deltas must come in their order, without a gap.
bool needs_order(const Delta& delta);
/// Appends what was done later, to a delta of the same type.
void append(Delta& delta, const Delta& later);
/// In steps, where a delta grows with each change; else 0.
std::size_t steps_of(const Delta& delta);

AddressSet modified_by(const Data& data);
bool needs_pruning_from(const Data& data, const UniqueAddress& removed);
void prune(Data& data, const UniqueAddress& removed, const UniqueAddress& into,
           crdt::VersionCounter& versions);
void clean_up_after(Data& data, const UniqueAddress& removed);
void clean_up_after(Delta& delta, const UniqueAddress& removed);

std::uint64_t digest_of(const Data& data);
/// On the wire, of a node's address with its uid, and of a number. Source: apache/pekko,
/// ddata/EstimatedSize.scala.
inline constexpr std::size_t kNodeBytes = 58, kNumberBytes = 8;
/// What a user sees of it: "tea, milk".
std::string text_of(const Data& data);
/// The elements of a set or the entries of a map, each as a text. Nothing for a single value.
std::optional<std::vector<BadgeEntry>> parts_of(const Data& data);
/// The same in numbers: elements of sets and entries of maps, and the sum of counts and written numbers,
/// where a flag that is on counts as 1.
struct Tally {
  std::int64_t elements = 0, total = 0;
};
Tally tally_of(const Data& data);
/// On the wire, by the estimates of Pekko's EstimatedSize.scala and 16 bytes an element.
std::size_t bytes_of(const Data& data);
std::size_t bytes_of(const Delta& delta);

}  // namespace netsplit::replicated_data
