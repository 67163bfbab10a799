#pragma once
// What ends a run without an exception: a null pointer, a division by zero, a function that calls itself for
// ever, an endless loop. It cannot be mended, but it can be told of, with the place where it happened.

#include <cstdint>
#include <string_view>

#include "sim/base/text.hpp"
#include "sim/run/library.hpp"
#include "sim/run/whereabouts.hpp"

namespace netsplit {

/// Plain data, found without allocating.
struct Mishap {
  enum class Kind : std::uint8_t {
    null_pointer,
    foreign_memory,
    stack,     ///< there is none left
    division,  ///< of a whole number by 0
    instruction,
    abort,
    endless,  ///< one handler call has taken kMostSeconds of processor time
    memory,   ///< one handler call has taken very much of it
    exit,
    ended,      ///< by a signal that somebody sent, before the event at hand was over
    no_memory,  ///< there was none left
    killed,     ///< without a word: by the system, for want of memory, or by somebody
  };
  /// Longer than any handler takes that comes back: they take microseconds, and a thousandfold of it when
  /// they are compiled for a debugger.
  static constexpr int kMostSeconds = 10;

  Kind kind = Kind::killed;
  /// The one that was sent, with `ended`.
  int signal = 0;
  /// Whether a run was going on; else `at` says nothing.
  bool in_run = false;
  Whereabouts at;
};

/// "it dereferenced a null pointer".
Text says(Mishap::Kind kind);
/// Whether the machine ended the run, and not the code that ran: the same run may come to its end elsewhere.
bool is_of_machine(Mishap::Kind kind);

/// The same as of a failed CHECK.
RunFailure failure_of(const Mishap& mishap);

/// From now on `tell` is called with whatever mishap ends this process, and has to end it. It runs in a
/// signal handler: it may not allocate, nor wait for anybody. For a process whose runs are the main thread's.
/// `share`: the part of the machine's memory that a single handler call may leave taken.
void watch_for_mishaps(void (*tell)(const Mishap&), double share = 0.5);

/// Where runs are another thread's than the main one: the main thread leaves them after watch_for_mishaps(),
/// and that thread watches them.
void leave_runs_to_another_thread();
void watch_runs_of_this_thread();

/// This signal has asked the process to come to an end: run_briefly() returns after the event at hand, and
/// until no_end() is called it is a mishap if that event takes another second of processor time, or waits for
/// some seconds. May be called in a signal handler.
void end_soon(int signal);
void no_end();

}  // namespace netsplit
