// The laws of replicated types, 10 000 random histories for each type.

#include <algorithm>

#include "tests/protocols/crdt_laws.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::crdt_laws {
namespace {

constexpr auto kValue = [](const auto& value) { return value; };
constexpr auto kSeen = [](const auto& value) { return seen(value); };
constexpr auto kKeys = [](const auto& value) { return keys_of(value); };
constexpr auto kSame = [](const auto& a, const auto& b) { return seen(a) == seen(b); };
/// What two had added and both removed may stay, as neither removal covers both additions: until the next
/// merge.
constexpr auto kSameAfterMerge = [](const auto& receiver, const auto& all) {
  const auto some = keys_of(receiver), wanted = keys_of(all);
  return std::includes(some.begin(), some.end(), wanted.begin(), wanted.end()) &&
         keys_of(merged(receiver, all)) == wanted;
};

template <class Value, class Change>
void check_all(Value start, Change change) {
  const Histories histories{std::move(start), change};
  CHECK(histories.merge_broken() == -1);
  CHECK(histories.order_broken(kValue) == -1);
  CHECK(histories.delta_broken(kSeen) == -1);
  CHECK(histories.delivery_broken(kSame) == -1);
  CHECK(histories.agreement_broken() == -1);
}
/// The keys of a map obey all laws. What was removed may come back with a value, so that the order matters.
template <class Value, class Change, class By = decltype(kSeen)>
void check_map(Value start, Change change, By delta_by = kSeen) {
  const Histories histories{std::move(start), change};
  CHECK(histories.merge_broken() == -1);
  CHECK(histories.order_broken(kKeys) == -1);
  CHECK(histories.delta_broken(delta_by) == -1);
  CHECK(histories.delivery_broken(kSameAfterMerge) == -1);
  CHECK(histories.agreement_broken() == -1);
}

constexpr auto kAddOrRemove = [](ORSet<std::int64_t>& set, Writer& w) {
  if (w.chance(0.6)) set.add(w.node, w.versions, w.below(4));
  else if (w.chance(0.9)) set.remove(w.node, w.below(4));
  else set.clear();
};
/// With `removals` of keys, or without.
template <MapDeltas kDeltas>
auto bind_or_unbind(bool removals) {
  return [removals](ORMultiMap<std::int64_t, std::int64_t, kDeltas>& map, Writer& w) {
    const std::int64_t key = w.below(3), element = w.below(3);
    if (removals && w.chance(0.3)) map.remove(w.node, w.versions, key);
    else if (removals && w.chance(0.3)) map.unbind(w.node, w.versions, key, element);
    else if (w.chance(0.5)) map.bind(w.node, w.versions, key, element);
    else map.put(w.node, w.versions, key, {element, w.below(3)});
  };
}

}  // namespace

TEST_CASE("a Flag obeys the laws of replicated types") {
  check_all(Flag(), [](Flag& flag, Writer& w) {
    if (w.chance(0.1)) flag.switch_on();
  });
}

TEST_CASE("counters obey the laws of replicated types") {
  check_all(GCounter(), [](GCounter& counter, Writer& w) {
    counter.increment(w.node, static_cast<std::uint64_t>(w.below(5)));
  });
  check_all(PNCounter(), [](PNCounter& counter, Writer& w) {
    if (w.chance(0.5)) counter.increment(w.node, w.below(9) - 4);
    else counter.decrement(w.node, w.below(9) - 4);
  });
}

TEST_CASE("a GSet and an ORSet obey the laws of replicated types") {
  check_all(GSet<std::int64_t>(), [](GSet<std::int64_t>& set, Writer& w) { set.add(w.below(20)); });
  const Histories histories{ORSet<std::int64_t>(), kAddOrRemove};
  CHECK(histories.merge_broken() == -1);
  CHECK(histories.order_broken(kValue) == -1);
  CHECK(histories.delta_broken(kSeen) == -1);
  CHECK(histories.delivery_broken(kSameAfterMerge) == -1);
  CHECK(histories.agreement_broken() == -1);
}

TEST_CASE("an LWWRegister obeys the laws of replicated types, whoever wins") {
  const LWWRegister<std::int64_t> start({.node = NodeId{9}}, 0, 0);
  check_all(start, [](LWWRegister<std::int64_t>& r, Writer& w) { r.assign(w.node, w.below(99), w.now); });
  // A writer sees its own write until it merges, even if the first one wins: no delta tells that.
  const Histories first{start, [](LWWRegister<std::int64_t>& r, Writer& w) {
                          r.assign(w.node, w.below(99), w.now, first_write_wins);
                        }};
  CHECK(first.merge_broken() == -1);
  CHECK(first.order_broken(kValue) == -1);
  CHECK(first.agreement_broken() == -1);
}

TEST_CASE("maps whose keys stay obey the laws of replicated types", "[slow]") {
  check_all(ORMap<std::int64_t, GSet<std::int64_t>>(),
            [](ORMap<std::int64_t, GSet<std::int64_t>>& map, Writer& w) {
              map.update(w.node, w.versions, w.below(3), {}, [&](auto& set) { set.add(w.below(9)); });
            });
  check_all(ORMultiMap<std::int64_t, std::int64_t>(), bind_or_unbind<MapDeltas::of_values>(false));
  check_all(ORMultiMap<std::int64_t, std::int64_t, MapDeltas::of_changes>(),
            bind_or_unbind<MapDeltas::of_changes>(false));
  check_all(LWWMap<std::int64_t, std::int64_t>(), [](LWWMap<std::int64_t, std::int64_t>& map, Writer& w) {
    map.put(w.node, w.versions, w.below(3), w.below(99), w.now);
  });
  check_all(PNCounterMap<std::int64_t>(), [](PNCounterMap<std::int64_t>& map, Writer& w) {
    map.increment(w.node, w.versions, w.below(3), w.below(9) - 4);
  });
}

TEST_CASE("maps whose keys come and go obey the laws by their keys, and all agree in the end") {
  check_map(ORMap<std::int64_t, GSet<std::int64_t>>(),
            [](ORMap<std::int64_t, GSet<std::int64_t>>& map, Writer& w) {
              if (w.chance(0.4)) return map.remove(w.node, w.below(3));
              GSet<std::int64_t> set;
              set.add(w.below(9));
              map.put(w.node, w.versions, w.below(3), set);
            });
  check_map(ORMultiMap<std::int64_t, std::int64_t>(), bind_or_unbind<MapDeltas::of_values>(true));
  // A change alone does not bring back what was there before the key was removed; the whole value does.
  check_map(ORMultiMap<std::int64_t, std::int64_t, MapDeltas::of_changes>(),
            bind_or_unbind<MapDeltas::of_changes>(true), kKeys);
  check_map(LWWMap<std::int64_t, std::int64_t>(), [](LWWMap<std::int64_t, std::int64_t>& map, Writer& w) {
    if (w.chance(0.4)) map.remove(w.node, w.below(3));
    else map.put(w.node, w.versions, w.below(3), w.below(99), w.now);
  });
  check_map(PNCounterMap<std::int64_t>(), [](PNCounterMap<std::int64_t>& map, Writer& w) {
    if (w.chance(0.4)) map.remove(w.node, w.below(3));
    else map.decrement(w.node, w.versions, w.below(3), w.below(9) - 4);
  });
}

}  // namespace netsplit::crdt_laws
