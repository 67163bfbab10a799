#pragma once
// Messages for a run that aborts because of a failed CHECK, an exception or a crash of the whole program.

#include <string>

#include "sim/run/library.hpp"

namespace netsplit {

/// Explains a failure: when, at which node, in whose code, and why.
std::string failure_text(const RunFailure& failure, Language language);

struct LastWords {
  Language language = Language::english;
  bool ascii = false;
  /// Printed below the message: how to reproduce the failure.
  std::string closing;
};

/// Installs a handler that prints the same explanation on standard error if the program dies during a run.
/// The exit code is then 4, or 128 plus the number of the signal that interrupted the program.
void prepare_last_words(const LastWords& words);

}  // namespace netsplit
