#pragma once
// Properties of pairs: they follow from what two nodes hold, and no field of one node tells them. A service
// declares them once, for all who provide it. A protocol can declare them for itself in the same way:
//
//   std::uint64_t stamp() const;   // another one whenever what the properties look at has changed
//   static constexpr PairProperty<Membership> pair_properties[] = {{"two-clusters", are_two_clusters, {"…",
//   "…"}}};
//
// Where all that they look at is whom each of the two lists, the service may say so. A property then holds of
// no node without a list, and of a changed list only what has changed is looked at again:
//
//   const NodeSet* listed() const;   // null: it takes part in no pair

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/better.hpp"
#include "sim/base/ids.hpp"
#include "sim/base/node_set.hpp"
#include "sim/base/text.hpp"

namespace netsplit {

/// A node that runs, and what it holds.
template <class T>
struct Sight {
  NodeId node;
  const T& of;
};

/// True while it holds of some two nodes that run.
template <class T>
struct PairProperty {
  std::string_view name;
  /// Whether it holds of these two, in either order. `connected`: something that one of them sends could
  /// reach the other as far as cuts go.
  bool (*holds)(const Sight<T>& a, const Sight<T>& b, bool connected);
  Text says;
  /// Whether it is good that it holds.
  Better better = Better::neutral;
  /// Its heading in Spanish; in English that is its name. Empty: the name there too.
  std::string_view spanish{};
  /// Whether `compare` counts it as harm.
  Harm harm = Harm::by_name;
  /// Replaces T::stamp() for this property. May be null.
  std::uint64_t (*stamp)(const T&) = nullptr;
  /// Also compares nodes that are paused or down, in their last state. `connected` is then always true.
  bool includes_stopped = false;
  MetricRole role = MetricRole::none;
};

/// The same for whoever does not know the type: objects are those that a population hands out for a node.
struct PairPropertyInfo {
  std::string name;
  Text says;
  Better better = Better::neutral;
  std::function<std::uint64_t(const void*)> stamp;
  std::function<bool(NodeId a, const void* of_a, NodeId b, const void* of_b, bool connected)> holds;
  std::string spanish{};
  /// Empty if the service does not say whom its nodes list.
  std::function<const NodeSet*(const void*)> listed{};
  Harm harm = Harm::by_name;
  bool includes_stopped = false;
  MetricRole role = MetricRole::none;
};

}  // namespace netsplit
