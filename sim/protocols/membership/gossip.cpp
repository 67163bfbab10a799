#include "sim/protocols/membership/gossip.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/base/random.hpp"

namespace netsplit {
namespace {

using Tombstones = std::vector<Tombstone>;

constexpr auto before_tombstone = [](const Tombstone& t, const UniqueAddress& id) { return t.node < id; };

bool has(const Tombstones& tombstones, const UniqueAddress& id) {
  const auto place = std::lower_bound(tombstones.begin(), tombstones.end(), id, before_tombstone);
  return place != tombstones.end() && place->node == id;
}

void bury(Tombstones& tombstones, const Tombstone& tombstone) {
  const auto place = std::lower_bound(tombstones.begin(), tombstones.end(), tombstone.node, before_tombstone);
  if (place != tombstones.end() && place->node == tombstone.node) *place = tombstone;
  else tombstones.insert(place, tombstone);
}

Members merged_members(const Members& a, const Members& b, const Tombstones& tombstones) {
  Members merged;
  merged.reserve(std::max(a.size(), b.size()));
  const auto alone = [&](const Member& m) {
    if (!has(tombstones, m.id) && !is_on_its_way_out(m.status)) merged.push_back(m);
  };
  auto x = a.begin(), y = b.begin();
  while (x != a.end() || y != b.end()) {
    if (y == b.end() || (x != a.end() && x->id < y->id)) alone(*x++);
    else if (x == a.end() || y->id < x->id) alone(*y++);
    else merged.push_back(further_along(*x++, *y++));
  }
  return merged;
}

/// Returns one of the two lists if the merged one equals it, because messages keep old gossips alive.
Shared<Members> shared_merge(const Shared<Members>& a, const Shared<Members>& b,
                             const Tombstones& tombstones) {
  if (a.is(b)) return a;
  Members merged = merged_members(*a, *b, tombstones);
  const auto is_identical = [](const Member& x, const Member& y) {
    return x == y && x.leaves_since == y.leaves_since && x.app_version == y.app_version;
  };
  if (std::ranges::equal(merged, *a, is_identical)) return a;
  return std::ranges::equal(merged, *b, is_identical) ? b : Shared(std::move(merged));
}

AddressSet ids_of(const Members& members) {
  AddressSet ids;
  ids.reserve(members.size());
  for (const Member& m : members) ids.push_back(m.id);
  return ids;
}

std::size_t words_for(std::size_t members) { return (members + 63) / 64; }

}  // namespace

Gossip::Gossip(Members members, Reachability reachability, VectorClock version, Tombstones tombstones)
    : parts_(Parts{Shared<Shared<Members>>(Shared(std::move(members))), Shared(std::move(reachability)),
                   Shared(std::move(version)), Shared(std::move(tombstones))}) {
  keep_seen({});
}

bool Gossip::has_tombstone(const UniqueAddress& id) const { return has(tombstones(), id); }

bool Gossip::is_multi_dc() const {
  return std::any_of(members().begin(), members().end(),
                     [&](const Member& m) { return m.dc != members().front().dc; });
}

std::int32_t Gossip::highest_up_number() const {
  std::int32_t highest = 0;
  for (const Member& m : members())
    if (m.up_number != Member::kNoNumber) highest = std::max(highest, m.up_number);
  return highest;
}

std::size_t Gossip::position_of(const UniqueAddress& id) const {
  const Member* member = this->member(id);
  return member == nullptr ? members().size() : static_cast<std::size_t>(member - members().data());
}

bool Gossip::is_seen_by(const UniqueAddress& id) const {
  const std::size_t position = position_of(id);
  return position != members().size() && is_seen_by(position);
}

std::size_t Gossip::seen_count() const {
  std::size_t count = 0;
  for (const std::uint64_t word : parts_->seen) count += static_cast<std::size_t>(std::popcount(word));
  return count;
}

std::uint64_t Gossip::seen_digest() const {
  if (parts_->seen_digest) return *parts_->seen_digest;
  std::uint64_t digest = 0;
  for (std::size_t i = 0; i < members().size(); ++i) {
    if (!is_seen_by(i)) continue;
    const UniqueAddress& id = members()[i].id;
    digest = combine(digest, combine(id.node.value, static_cast<std::uint64_t>(id.uid)));
  }
  parts_->seen_digest = digest;
  return digest;
}

AddressSet Gossip::seen() const {
  AddressSet seen;
  for (std::size_t i = 0; i < members().size(); ++i)
    if (is_seen_by(i)) seen.push_back(members()[i].id);
  return seen;
}

std::vector<std::uint64_t>& Gossip::edit_seen() {
  Parts& parts = parts_.edit();
  parts.seen_digest.reset();
  return parts.seen;
}

Members& Gossip::edit_members() { return parts_.edit().members.edit().edit(); }

void Gossip::keep_seen(const AddressSet& seen) {
  std::vector<std::uint64_t>& bits = edit_seen();
  bits.assign(words_for(members().size()), 0);
  for (const UniqueAddress& id : seen) {
    const std::size_t position = position_of(id);
    if (position != members().size()) bits[position / 64] |= std::uint64_t{1} << position % 64;
  }
}

Gossip Gossip::changed_by(const UniqueAddress& self) const {
  Gossip changed = *this;
  changed.stamp(self);
  return changed;
}

void Gossip::stamp(const UniqueAddress& self) {
  parts_.edit().version.edit().increment(self);
  keep_seen({self});
}

Gossip Gossip::with_seen(const UniqueAddress& id) const {
  INVARIANT(has_member(id), "only members can have seen a gossip");
  const std::size_t position = position_of(id);
  Gossip seen = *this;
  if (!is_seen_by(position)) seen.edit_seen()[position / 64] |= std::uint64_t{1} << position % 64;
  return seen;
}

Gossip Gossip::with_seen_of(const Gossip& other) const {
  Gossip seen = *this;
  if (parts_->members == other.parts_->members) {
    for (std::size_t w = 0; w < parts_->seen.size(); ++w)
      if (const std::uint64_t added = other.parts_->seen[w] & ~parts_->seen[w]) seen.edit_seen()[w] |= added;
  } else {
    seen.keep_seen(set_union(this->seen(), other.seen()));
  }
  return seen;
}

Gossip Gossip::seen_by_nobody() const {
  Gossip seen = *this;
  seen.keep_seen({});
  return seen;
}

Gossip Gossip::with_member(const Member& member) const {
  Gossip changed = *this;
  const AddressSet seen = this->seen();
  put(changed.edit_members(), member);
  changed.keep_seen(seen);
  return changed;
}

Gossip Gossip::with_updates(const Members& updates) const {
  Gossip changed = *this;
  Members& members = changed.edit_members();
  for (const Member& update : updates) {
    Member* member = find(members, update.id);
    INVARIANT(member != nullptr, "an update of somebody who is no member");
    INVARIANT(member->status == update.status || may_become(member->status, update.status),
              "a member's status goes on, never back");
    *member = update;
  }
  return changed;
}

Gossip Gossip::with_reachability(Reachability reachability) const {
  Gossip changed = *this;
  changed.parts_.edit().reachability = Shared<Reachability>(std::move(reachability));
  return changed;
}

void Gossip::set_down(const UniqueAddress& id) {
  Member* member = find(edit_members(), id);
  INVARIANT(member != nullptr, "downing somebody who is no member");
  member->status = MemberStatus::down;
  const std::size_t position = position_of(id);
  edit_seen()[position / 64] &= ~(std::uint64_t{1} << position % 64);
}

Gossip Gossip::with_down(const UniqueAddress& id) const {
  Gossip changed = *this;
  changed.set_down(id);
  return changed;
}

void Gossip::down_by(const UniqueAddress& self, const UniqueAddress& id) {
  set_down(id);
  stamp(self);
}

Gossip Gossip::without(const UniqueAddress& id, std::int64_t at_ms) const {
  Gossip changed = *this;
  const AddressSet seen = this->seen();
  erase(changed.edit_members(), id);
  Parts& parts = changed.parts_.edit();
  parts.reachability.edit().remove({id});
  parts.version.edit().prune(id);
  bury(parts.tombstones.edit(), {id, at_ms});
  changed.keep_seen(seen);
  return changed;
}

Gossip Gossip::without_clock_of(const UniqueAddress& id) const {
  Gossip changed = *this;
  changed.parts_.edit().version.edit().prune(id);
  return changed;
}

Gossip Gossip::with_tombstones_after(std::int64_t ms) const {
  Gossip changed = *this;
  std::erase_if(changed.parts_.edit().tombstones.edit(), [ms](const Tombstone& t) { return t.at_ms <= ms; });
  return changed;
}

Gossip Gossip::merged(const Gossip& other) const {
  Tombstones tombstones = this->tombstones();
  for (const Tombstone& t : other.tombstones()) bury(tombstones, t);
  VectorClock version = this->version();
  version.merge(other.version());
  for (const Tombstone& t : tombstones) version.prune(t.node);
  Gossip both = *this;
  Parts& parts = both.parts_.edit();
  parts.members = Shared<Shared<Members>>(shared_merge(*parts_->members, *other.parts_->members, tombstones));
  parts.reachability.edit().merge(ids_of(both.members()), other.reachability());
  // The copy has no spare capacity.
  parts.version = Shared(version);
  parts.tombstones = Shared(std::move(tombstones));
  both.keep_seen({});
  return both;
}

}  // namespace netsplit
