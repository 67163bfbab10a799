#pragma once
// Runs the stages of a lab with one program. `lab`, `grade` and the browser share it.

#include <functional>

#include "sim/labs/feedback.hpp"
#include "sim/labs/lab.hpp"

namespace netsplit::labs {

struct Progress {
  enum class Phase : std::uint8_t { running, passed, failed, reducing };
  std::size_t stage = 0;
  Phase phase = Phase::running;
  /// The runs of the stage so far, or the tries of the reduction. For `failed`, the number of the failing
  /// run.
  std::uint64_t runs = 0;
};

/// "✔ 2 The budget: 5 runs"
UserText line_of(const Progress& progress, const Lab& lab);

struct AttemptOptions {
  /// The command of the student's program.
  std::string program;
  /// The seeds of all runs follow from it. The feedback does not show it.
  std::uint64_t seed = 1;
  unsigned jobs = 1;
  Language language = Language::english;
  /// Nothing: all stages.
  std::optional<std::size_t> only_stage{};
  bool reduces = true;
  std::function<void(const Progress&)> tell = [](const Progress&) {};
  /// The command of the student's second program, for stages with Stage::below. May be empty.
  std::string below{};
  /// If `below` is empty: the error of a file that may be the second program, but does not start.
  UserText below_error{};
};

struct StageResult {
  enum class Status : std::uint8_t { passed, failed, not_run };
  /// Its position in the lab.
  std::size_t stage = 0;
  Status status = Status::not_run;
  /// The runs that were made. If the stage has failed, the last of them did.
  std::uint64_t runs = 0;
};

struct Attempt {
  /// Those of the stages before the first failure, and of all stages that were to run.
  std::int64_t points = 0, most_points = 0;
  /// Nothing if no stage failed.
  std::optional<Feedback> feedback{};
  /// "Passed 2 of 5 stages."
  UserText score{};
  /// The stages that were to run. At most one has failed, exactly if there is feedback. The later ones did
  /// not run.
  std::vector<StageResult> stages{};
  /// Why the attempt has ended at a stage that needs the second program. Empty if there is feedback.
  UserText obstacle{};

  bool has_passed() const { return !feedback && obstacle.empty(); }
};

/// Runs the checks with the user's rights, so the user must have agreed to that. Throws BadInput if a program
/// other than the second cannot start, or does not fit the scenario. Requires a process without other
/// threads.
Attempt attempt(const Lab& lab, const AttemptOptions& options);

}  // namespace netsplit::labs
