#pragma once
// What is said when a run breaks off: by a failed CHECK, by an exception, or by what ends the whole program.

#include <string>

#include "sim/run/library.hpp"

namespace netsplit {

/// Explains a failure: when, at which node, in whose code, and why.
std::string failure_text(const RunFailure& failure, Language language);

struct LastWords {
  Language language = Language::english;
  bool ascii = false;
  /// Stands below: how to get there again.
  std::string closing;
};

/// From now on the same is said, on standard error, of what ends the program in the midst of a run. It ends
/// with 4 then, or with 128 and the number of the signal that was to end it.
void prepare_last_words(const LastWords& words);

}  // namespace netsplit
