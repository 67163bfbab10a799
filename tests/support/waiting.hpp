#pragma once
// Helpers for tests that must give the same result on a fast machine and on a busy one.

#include <sys/types.h>

#include <functional>
#include <string>

namespace netsplit::tests {

/// A test waits this long for a condition. Only a program that hangs reaches the limit.
inline constexpr int kHangMs = 600'000;

/// Polls the condition until it holds. Returns false after kHangMs.
bool wait_until(const std::function<bool()>& condition);

/// Whether the process has installed a handler for the signal.
bool handles_signal(pid_t process, int signal);

/// Whether the process has an open file in the folder that is not empty. The file need not have a name.
bool is_writing_in(pid_t process, const std::string& folder);

/// Removes the lines that a batch or a hunt prints when it takes long. progress_lines.txt has their pattern.
std::string without_progress(const std::string& messages);

}  // namespace netsplit::tests
