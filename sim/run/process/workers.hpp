#pragma once
// Runs numbered tasks in child processes, one per core, so that a crashing run affects no other. The children
// are forked, so they need no input. They return their results through pipes.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/run/process/crash_handler.hpp"

namespace netsplit {

/// Tracks the finished numbers: all below next(), and some above it.
class Through {
 public:
  explicit Through(std::uint64_t first) : next_(first) {}
  void add(std::uint64_t number) {
    beyond_.insert(number);
    while (!beyond_.empty() && *beyond_.begin() == next_) {
      beyond_.erase(beyond_.begin());
      ++next_;
    }
  }
  /// The lowest unfinished number.
  std::uint64_t next() const { return next_; }

 private:
  std::uint64_t next_;
  std::set<std::uint64_t> beyond_;
};

/// Requires a single-threaded process, because fork() copies only the calling thread.
class Workers {
 public:
  /// Computes the result for a number, in a child process.
  using Work = std::function<std::string(std::uint64_t number, const Workers& workers)>;
  struct Done {
    std::uint64_t number = 0;
    std::string result;
    /// Set instead of `result` if the child died.
    std::optional<Mishap> mishap;
  };

  /// Starts the tasks [first, end) in order, on at most `jobs` processes. If a task's process is killed or
  /// runs out of memory, the task is retried once at the end, alone.
  Workers(std::uint64_t first, std::uint64_t end, unsigned jobs, Work work);
  /// Kills all children immediately.
  ~Workers();
  Workers(const Workers&) = delete;
  Workers& operator=(const Workers&) = delete;

  /// Waits up to 0.1 s for results and appends the new ones to `done`. Returns false when no more will come.
  bool collect(std::vector<Done>& done);
  /// Starts no more tasks from this number on. Running tasks finish, unless they check is_wanted().
  void stop_at(std::uint64_t number);
  /// Whether the task's result is still needed. A running task may call this.
  bool is_wanted(std::uint64_t number) const;
  /// All tasks below this number have been started.
  std::uint64_t next() const;

 private:
  struct Board;
  struct Seat;
  struct Child;

  void end_all();
  void fill(std::size_t seat, std::uint64_t first);
  [[noreturn]] void sit(std::size_t seat, int pipe, std::uint64_t first);
  std::string result_of(std::uint64_t number) const;
  void read_from(Child& child, std::vector<Done>& done);
  void bury(std::size_t seat, std::vector<Done>& done);
  void hand_over(Done one, std::vector<Done>& done);

  Work work_;
  /// Shared with the children.
  Board* board_ = nullptr;
  std::vector<Child> children_;
  /// The tasks that collect() has returned. A started task is lost if it is missing here when no child is
  /// left.
  Through through_;
  /// The lost number that is tried again.
  std::optional<std::uint64_t> alone_;
};

/// Runs one task in a child process. Calls `go_on` periodically. If it returns false, kills the child and
/// returns nothing.
std::optional<Workers::Done> apart(const std::function<std::string()>& work,
                                   const std::function<bool()>& go_on = {});

}  // namespace netsplit
