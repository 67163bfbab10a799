#pragma once
// Shows a student the run that has failed.

#include <memory>
#include <string>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/run/setup/blueprint.hpp"

namespace netsplit::labs {

struct Feedback {
  /// Sentences: what fails, the values, and the teacher's hint.
  std::vector<UserText> verdict{};
  /// The main events, and all of them. Both are plain text in whole lines.
  std::string events{}, all_events{};
  /// SVG. Empty after an error of the program.
  std::string diagram{};
  std::string scenario{};
  /// The check has crashed, so the program may be right.
  bool has_check_crashed = false;
};

/// Plays the run up to its first failure, and leaves `scenario` empty. The programs must append their prints
/// to `prints`.
Feedback feedback_on(const std::shared_ptr<const Blueprint>& blueprint, std::vector<UserText>& prints,
                     Language language);

/// The texts to save, by the endings of their files. An empty text stands for no file.
std::vector<std::pair<std::string, std::string>> files_of(const Feedback& feedback, Language language);

}  // namespace netsplit::labs
