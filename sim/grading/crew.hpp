#pragma once
// Runs tasks in child processes, so that one that fails harms no other.

#include <functional>
#include <optional>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::grading {

/// How `assign` and `grade` use the machine.
struct Crew {
  unsigned jobs = 1;
  /// Gets the numbers of finished tasks and of all tasks.
  std::function<void(std::size_t, std::size_t)> report{};

  /// Runs the tasks in child processes. A task that throws or dies gives {"error": text}.
  std::vector<Json> map(std::size_t tasks, const std::function<Json(std::size_t)>& work) const;
};
/// The same for one task. Nothing if `go_on` ends it.
std::optional<Json> isolated(const std::function<Json()>& work, const std::function<bool()>& go_on = {});

/// A text as the result of a task has it, and back.
Json packed(const UserText& text);
UserText unpacked(const Json& text);

}  // namespace netsplit::grading
