#pragma once
// Evaluates a claim in one state of a run. There are three values, as in Kleene's logic: what rests on a
// statistic of nothing (the p99 of no operations) is neither true nor false.

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/time.hpp"
#include "sim/check/claim.hpp"
#include "sim/check/expectations.hpp"
#include "sim/check/measured.hpp"
#include "sim/check/world.hpp"

namespace netsplit {

/// A state of a run.
struct Scene {
  const World& world;
  const Measured& measured;
  SimTime now{};
};

/// The result of a quantifier's input: a truth for a claim, else a value, if there was one.
struct InputSeen {
  Truth truth = Truth::unknown;
  std::optional<Value> value;
  friend bool operator==(const InputSeen&, const InputSeen&) = default;
};

/// How many nodes of a quantifier have what it asks, and which.
struct Headcount {
  std::uint32_t yes = 0, unknown = 0;
  /// By position, two bits each.
  std::vector<std::uint64_t> truths;
  /// By QuantifierPlan::inputs: with what the nodes were counted.
  std::vector<InputSeen> inputs;

  Truth truth(const facts::Quantified& q, std::uint32_t nodes) const;
  /// The truth about the node at that position.
  Truth at(std::uint32_t position) const {
    return static_cast<Truth>(truths[position / kInWord] >> (position % kInWord * 2) & 3);
  }
  /// Whether it was another one.
  bool set(std::uint32_t position, Truth truth) {
    const Truth before = at(position);
    if (truth == before) return false;
    yes += std::uint32_t{truth == Truth::yes} - std::uint32_t{before == Truth::yes};
    unknown += std::uint32_t{truth == Truth::unknown} - std::uint32_t{before == Truth::unknown};
    const std::uint64_t change = static_cast<std::uint64_t>(truth) ^ static_cast<std::uint64_t>(before);
    truths[position / kInWord] ^= change << (position % kInWord * 2);
    return true;
  }
  static constexpr std::uint32_t kInWord = 32;
};

/// The value of an operand, for the node of the quantifier around if there is one; nothing for a statistic of
/// no values. Fields of a node that is down read false, 0, {} and "", but `up`.
std::optional<Value> read(const Operand& operand, const Scene& scene, NodeId its);

/// The claim's truth, given the headcounts of the watch's quantifiers. For the watch's claim and the parts of
/// it that lie in no quantifier.
Truth evaluate(const Claim& claim, const Scene& scene, const Watch& watch,
               const std::vector<Headcount>& counts);

/// Counts all quantifiers anew, then evaluates.
Truth evaluate_anew(const Watch& watch, const Scene& scene, std::vector<Headcount>& counts);
/// The same, when each quantifier is up to date with its nodes (recount): counts anew only those whose inputs
/// have changed. O(inputs) while none has.
Truth evaluate_again(const Watch& watch, const Scene& scene, std::vector<Headcount>& counts);
/// Brings a quantifier up to date with one node, its inputs as they were seen last. Whether its headcount
/// changed. O(1).
bool recount(const QuantifierPlan& plan, Headcount& count, const Scene& scene, NodeId node);

/// A thing that a claim read: a value, or, for a quantifier, who has what it asks.
struct Finding {
  /// As the claim has it.
  std::string text;
  /// Nothing: a statistic of no values, or a quantifier.
  std::optional<Value> value;
  struct Nodes {
    std::uint32_t having = 0, lacking = 0;
    /// The first kNamed of each, ascending.
    NodeSet first_having, first_lacking;
    /// Nothing for a property of pairs.
    std::optional<facts::Quantified::Count> quantifier;
  };
  std::optional<Nodes> nodes;
  /// The node whose field was read; kNobody if it was something else.
  NodeId owner = kNobody;
  /// The value is the size of a set of nodes.
  bool is_size = false;
  static constexpr std::size_t kNamed = 16;
};

/// The event with which a claim became true or false, and whom it happened to.
struct Turn {
  SimTime time{};
  /// kNoEvent: it was so from the start, or came so as time passed.
  EventId event = kNoEvent;
  NodeId node = kNobody;
};

/// The moment that decided an expectation, and what the claim read then.
struct Witness {
  SimTime time{};
  /// The event that brought the state about; kNoEvent: the state was there when the window opened or closed.
  EventId event = kNoEvent;
  /// Whom that event happened to.
  NodeId node = kNobody;
  std::vector<Finding> readings;
  /// Since when it had been so: where a claim speaks of how long a property was true, since that was last so.
  /// Known if the judge follows all claims.
  std::optional<Turn> since{};
};

/// The readings of a claim, of quantifiers and of the properties it reads, in the order of the text: of a
/// false `and` those of its false parts, of a true `or` those of its true ones. At most 24.
std::vector<Finding> readings_of(const Watch& watch, const Scene& scene, const Expectations& plan);

}  // namespace netsplit
