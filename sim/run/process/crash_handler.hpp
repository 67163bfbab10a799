#pragma once
// Detects failures that end a run without an exception: a null pointer, a division by zero, endless recursion
// or an endless loop. The run cannot recover, but the failure and its location can be reported.

#include <cstdint>
#include <string_view>

#include "sim/base/text.hpp"
#include "sim/run/library.hpp"
#include "sim/run/whereabouts.hpp"

namespace netsplit {

/// Describes such a failure. It is plain data, collected without allocating.
struct Mishap {
  enum class Kind : std::uint8_t {
    null_pointer,
    foreign_memory,
    stack,     ///< stack overflow
    division,  ///< integer division by 0
    instruction,
    abort,
    endless,  ///< one handler call has taken kMostSeconds of processor time
    memory,   ///< one handler call has used too much memory
    exit,
    ended,      ///< an external signal ended the process during an event
    no_memory,  ///< an allocation failed
    killed,     ///< killed without notice, by the out-of-memory killer or by a user
  };
  /// Longer than any handler that returns. Handlers take microseconds, or a thousand times as long in a debug
  /// build.
  static constexpr int kMostSeconds = 10;

  Kind kind = Kind::killed;
  /// Only for Kind::ended: the signal received.
  int signal = 0;
  /// Whether a run was in progress. `at` is valid only if so.
  bool in_run = false;
  Whereabouts at;
};

/// "it dereferenced a null pointer".
Text says(Mishap::Kind kind);
/// Whether the machine ended the run, and not the run's code. The same run may finish on another machine.
bool is_of_machine(Mishap::Kind kind);

/// Converts a mishap to the form in which a failed CHECK is reported.
RunFailure failure_of(const Mishap& mishap);

/// Installs `tell` as the handler of any mishap in this process. `tell` must end the process. It runs in a
/// signal handler, so it must not allocate or block. Assumes that runs execute on the main thread. `share` is
/// the fraction of the machine's memory that the process may occupy during one long handler call.
void watch_for_mishaps(void (*tell)(const Mishap&), double share = 0.5);

/// To watch runs on another thread, call the first function on the main thread after watch_for_mishaps().
/// Call the second on the thread that executes the runs.
void leave_runs_to_another_thread();
void watch_runs_of_this_thread();

/// Records that `signal` asked the process to end. run_briefly() then returns after the current event. Until
/// no_end() is called, it is a mishap if that event takes another second of processor time or blocks for a
/// few seconds. Safe to call in a signal handler.
void end_soon(int signal);
void no_end();

}  // namespace netsplit
