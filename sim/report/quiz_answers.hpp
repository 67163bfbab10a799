#pragma once
// The answers to a scenario's questions, found by a run.

#include <cstddef>
#include <memory>
#include <optional>
#include <vector>

#include "sim/base/value.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {

struct Answer {
  /// Position of its question among the scenario's bookmarks.
  std::size_t bookmark = 0;
  /// The answer as text. Empty if the question has no answer, or more than one.
  UserText right;
  // The answer as data. The kind of question decides which of these three is set.
  /// Position among its options.
  std::optional<std::size_t> option;
  NodeId node = kNobody;
  std::optional<Value> value;
  /// Explains why `right` is empty.
  UserText trouble;
};

/// Returns a blueprint with the same events that also finds the answers. The questions' claims follow the
/// scenario's expectations. Returns `blueprint` itself if it has no questions, or if an edit or an override
/// has removed something that a question refers to.
std::shared_ptr<const Blueprint> with_answers(std::shared_ptr<const Blueprint> blueprint);

/// The answers to all questions of `blueprint`, in the order of the file; none if with_answers() left them
/// out. Requires that `run` is a run of with_answers(blueprint) and is over.
std::vector<Answer> answers_of(const Simulation& run, const Blueprint& blueprint);

}  // namespace netsplit
