#pragma once
// Shared by strategies. A strategy is a struct with a name, a line of help, its settings, and one function:
//
//   Ruling decide(const ResolverView& view) const;
//
// It stands in strategies/NAME.hpp, and the build finds it. It may also say what cannot be right about its
// settings:
//
//   std::vector<UserText> advise(const Surroundings& around) const;
//
// and, if its rulings ask for a lease, how long that is kept and waited for:
//
//   LeaseTimes lease_times() const;

#include <chrono>
#include <string_view>

#include "sim/base/say.hpp"
#include "sim/base/time.hpp"
#include "sim/node/advice.hpp"
#include "sim/node/fields.hpp"
#include "sim/protocols/split_brain/decision.hpp"
#include "sim/protocols/split_brain/strategy_sentences.hpp"

namespace netsplit {

struct LeaseTimes {
  /// How long the lease is kept once those who went are removed.
  Duration release_after = std::chrono::seconds{40};
  /// The longest that a side lets another one ask first.
  Duration longest_wait{0};
};

/// Only these nodes are counted; members of no role go with their side.
template <class S>
void declare_role(Fields<S>& f, NodeSet S::* role) {
  f("role", role, {"only these nodes count; default: all", "solo cuentan estos nodos; por defecto, todos"})
      .filters_peers();
}

/// Nobody who counts is left: there is no side to keep.
inline Ruling nobody_counts() { return {Decision::down_all, say(strategy_text::nobody_counts)}; }
/// The same question asked with members on the move counted the other way has another answer.
inline Ruling members_on_the_move() { return {Decision::down_all, say(strategy_text::members_on_the_move)}; }
inline Ruling indirectly_connected(Decision decision) {
  return {decision, say(strategy_text::indirectly_connected)};
}

}  // namespace netsplit
