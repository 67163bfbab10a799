#pragma once
// What clients did that speaks against an expectation: the first operation, and those beside it that show
// why.

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/check/operations.hpp"

namespace netsplit {

class Simulation;

struct Offence {
  /// Null: no operation speaks against it.
  const Operation* operation = nullptr;
  /// What its kind of history says of such: "b reads 14 under key 3, which had been replaced".
  UserText says;
  SimTime time() const { return operation->discarded ? operation->discarded_time : operation->ended; }
};

/// Of the expectation at that position. Requires a finished run.
Offence offence_in(const Simulation& simulation, std::size_t expectation);

/// An operation as a report shows it.
struct ClientOperation {
  std::string client;
  /// As its protocol names it: "put".
  std::string operation;
  std::int64_t key = 0;
  /// What it wrote or read.
  std::int64_t value = 0;
  /// "a writes 14", "31.204 s to 31.25 s".
  UserText says, span;
  SimTime begin{};
  /// kForever: its client never heard that it was done.
  SimTime end = kForever;
  /// Places in the order of the history, for operations of one instant.
  std::uint64_t began_at = 0, ended_at = Operation::kOpen;
};

/// The fewest operations that show the first offence against the expectation, in the order they began; none
/// when its kind of history knows none.
std::vector<ClientOperation> operations_behind(const Simulation& simulation, std::size_t expectation);

/// One line an operation: what it was, a bar from its beginning to its end, and both times. Bars show what
/// came before what, not how long it took.
std::vector<std::string> drawn(const std::vector<ClientOperation>& operations, Language language);

}  // namespace netsplit
