#pragma once
// Shows a student the run that has failed.

#include <memory>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/programs/load.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit::labs {

struct Feedback {
  /// Sentences: what fails, the values, and the teacher's hint.
  std::vector<UserText> verdict{};
  /// The main events, and all of them. Both are plain text in whole lines.
  std::string events{}, all_events{};
  /// SVG. Empty after an error of the program.
  std::string diagram{};
  /// The reduced scenario, and the file of the check that it needs. The second may be empty.
  std::string scenario{}, check{};
  /// The check has crashed, so the program may be right.
  bool has_check_crashed = false;
  /// The events that the student's program got, for a debugger. docs/reference/line-protocol.md has the
  /// format.
  std::string replay{};
  /// The node whose event came last. Empty if there is no replay.
  std::string last_node{};
};

/// Collects what programs print and get during a run.
struct ProgramOutput {
  struct Event {
    std::string node, line;
  };
  std::vector<UserText> prints, warnings;
  std::vector<Event> events;

  /// The result refers to this object.
  programs::LoadOptions load_options();
};

/// Plays the run up to its first failure, and leaves `scenario` and `check` empty. The programs must have
/// been started with the options of `output`.
Feedback feedback_on(const std::shared_ptr<const Blueprint>& blueprint, ProgramOutput& output,
                     Language language);

/// The ending of the file with Feedback::replay.
inline constexpr const char* kReplayEnding = ".jsonl";

/// The texts to save, by the endings of their files. An empty text stands for no file.
std::vector<std::pair<std::string, std::string>> files_of(const Feedback& feedback, Language language);

}  // namespace netsplit::labs
