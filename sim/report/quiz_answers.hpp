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
  /// For people; empty if the question has no answer, or more than one.
  UserText right;
  // The same for a program: whichever the question asks for.
  /// Position among its options.
  std::optional<std::size_t> option;
  NodeId node = kNobody;
  std::optional<Value> value;
  /// Then, why.
  UserText trouble;
};

/// The same run, event by event, whose judge also looks for the answers: their claims come after the
/// scenario's expectations. The blueprint itself if nothing is asked, or if an edit or a setting from outside
/// has left the scenario without what a question asks about.
std::shared_ptr<const Blueprint> with_answers(std::shared_ptr<const Blueprint> blueprint);

/// The answers to all questions of `blueprint`, in the order of the file; none if with_answers() left them
/// out. Requires that `run` is a run of with_answers(blueprint) and is over.
std::vector<Answer> answers_of(const Simulation& run, const Blueprint& blueprint);

}  // namespace netsplit
