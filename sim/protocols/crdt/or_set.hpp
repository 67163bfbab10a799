#pragma once
// ORSet: elements come and go, and of an addition and a removal that did not know of each other the addition
// wins. No tombstones: a version vector tells what was removed from what is yet unheard of.
// Source: A. Bieniusa et al., An optimized conflict-free replicated set, 2012; apache/pekko,
// ddata/ORSet.scala.

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <utility>
#include <variant>
#include <vector>

#include "sim/protocols/crdt/or_set_delta.hpp"
#include "sim/protocols/crdt/versions.hpp"

namespace netsplit::crdt {

/// Dots of an element that outlive the meeting of two sets: those that both have, and those that the other
/// set has not seen. A set without the element has no dots of it.
inline VersionVector surviving(const VersionVector& own, const VersionVector& own_seen,
                               const VersionVector& others, const VersionVector& others_seen) {
  if (own == others) return own;
  VersionVector dots;
  for (const auto& [node, version] : own.counts())
    if (others[node] == version || others_seen[node] < version) dots.raise(node, version);
  for (const auto& [node, version] : others.counts())
    if (own_seen[node] < version) dots.raise(node, version);
  return dots;
}

/// Elements: Label or whole numbers.
template <class Element>
class ORSet {
 public:
  using Delta = ORSetDelta<Element>;
  static constexpr bool kNeedsCausalDeltas = true;

  bool contains(const Element& element) const { return dots_.find(element) != dots_.end(); }
  std::size_t size() const { return dots_.size(); }
  bool empty() const { return dots_.empty(); }
  /// Ascending.
  std::vector<Element> elements() const {
    std::vector<Element> elements;
    elements.reserve(size());
    for (const auto& [element, dots] : dots_) elements.push_back(element);
    return elements;
  }

  /// A number that changes when the element is added again. Requires contains(element).
  std::uint64_t version_of(const Element& element) const { return digest_of(dots_.at(element)); }

  /// The new dot takes the place of all earlier ones.
  void add(const UniqueAddress& node, VersionCounter& versions, const Element& element) {
    const std::uint64_t version = versions.next();
    put_dot(node, version, element);
    delta_.add(typename Delta::Added{node, {{element, version}}, version});
  }
  void remove(const UniqueAddress& node, const Element& element) {
    dots_.erase(element);
    delta_.add(typename Delta::Removed{node, element, seen_});
  }
  /// Whether overwriting it would lose what it knows of removals.
  static constexpr bool has_history() { return true; }
  /// Takes all elements away and keeps the history.
  void clear() {
    dots_.clear();
    delta_.add(typename Delta::Cleared{seen_});
  }

  /// O(elements of both).
  void merge(const ORSet& other) {
    auto own = dots_.begin();
    auto theirs = other.dots_.begin();
    const auto keep = [&](VersionVector dots) {
      if (dots.size() == 0) {
        own = dots_.erase(own);
      } else {
        own->second = std::move(dots);
        ++own;
      }
    };
    while (own != dots_.end() || theirs != other.dots_.end()) {
      if (theirs == other.dots_.end() || (own != dots_.end() && own->first < theirs->first)) {
        keep(surviving(own->second, seen_, {}, other.seen_));
      } else if (own == dots_.end() || theirs->first < own->first) {
        VersionVector dots = surviving({}, seen_, theirs->second, other.seen_);
        if (dots.size() != 0) dots_.emplace_hint(own, theirs->first, std::move(dots));
        ++theirs;
      } else {
        keep(surviving(own->second, seen_, theirs->second, other.seen_));
        ++theirs;
      }
    }
    seen_.merge(other.seen_);
  }
  /// O(delta · log elements), where nothing was cleared.
  void apply(const Delta& delta) {
    for (const typename Delta::Step& step : delta.steps())
      std::visit([this](const auto& what) { this->take(what); }, step);
  }

  /// What was changed here since reset_delta(); what was merged does not count.
  const Delta& delta() const { return delta_; }
  bool has_delta() const { return !delta_.empty(); }
  void reset_delta() { delta_ = {}; }

  /// Nodes that ever added something, ascending.
  AddressSet modified_by() const { return seen_.nodes(); }
  bool needs_pruning_from(const UniqueAddress& removed) const { return seen_.has(removed); }
  /// Elements that the removed node had added are added anew by the other. By one node alone, when all know
  /// of the removal.
  void prune(const UniqueAddress& removed, const UniqueAddress& into, VersionCounter& versions) {
    seen_.prune(removed);
    seen_.raise(into, versions.next());
    for (const Element& element : elements())
      if (dots_.find(element)->second.has(removed)) put_dot(into, versions.next(), element);
  }
  /// For what comes late, from somebody who has not heard of the pruning. An element may stay without a dot,
  /// until the next merge.
  void clean_up_after(const UniqueAddress& removed) {
    for (auto& [element, dots] : dots_) dots.prune(removed);
    seen_.prune(removed);
  }

  std::uint64_t digest() const { return combine(digest_of_entries(dots_), digest_of(seen_)); }
  /// Of elements and history.
  friend bool operator==(const ORSet& a, const ORSet& b) { return a.seen_ == b.seen_ && a.dots_ == b.dots_; }

 private:
  void put_dot(const UniqueAddress& node, std::uint64_t version, const Element& element) {
    VersionVector dot;
    dot.raise(node, version);
    dots_.insert_or_assign(element, std::move(dot));
    seen_.raise(node, version);
  }
  void take(const typename Delta::Added& added) {
    VersionVector newest;
    newest.raise(added.node, added.newest);
    for (const auto& [element, version] : added.versions) {
      VersionVector dot;
      dot.raise(added.node, version);
      VersionVector& own = dots_[element];
      own = surviving(own, seen_, dot, newest);
      if (own.size() == 0) dots_.erase(element);
    }
    seen_.merge(newest);
  }
  /// All or nothing: an element with one dot that the remover had not seen keeps the others too.
  void take(const typename Delta::Removed& removed) {
    const auto place = dots_.find(removed.element);
    if (place != dots_.end() && place->second.is_within(removed.seen)) dots_.erase(place);
    seen_.raise(removed.node, removed.seen[removed.node]);
  }
  void take(const typename Delta::Cleared& cleared) {
    ORSet nothing;
    nothing.seen_ = cleared.seen;
    merge(nothing);
  }

  std::map<Element, VersionVector> dots_;
  VersionVector seen_;
  Delta delta_;
};

}  // namespace netsplit::crdt
