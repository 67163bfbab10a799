#pragma once
// Numbered pieces of work, done by child processes, one a core: a run that takes its process with it ends
// nothing else. The children are copies of this process, so that nothing has to be handed to them; what they
// make comes back through pipes.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/run/process/crash_handler.hpp"

namespace netsplit {

/// Which numbers are through: all up to one, and some beyond.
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
  /// The lowest that is not.
  std::uint64_t next() const { return next_; }

 private:
  std::uint64_t next_;
  std::set<std::uint64_t> beyond_;
};

/// For a process without other threads: a copy of it has only the one that made the copy.
class Workers {
 public:
  /// Makes the result of a number, in a child process.
  using Work = std::function<std::string(std::uint64_t number, const Workers& workers)>;
  struct Done {
    std::uint64_t number = 0;
    std::string result;
    /// Instead of the result.
    std::optional<Mishap> mishap;
  };

  /// Does the numbers from `first` to before `end`, in this order, on at most `jobs` processes. What is lost
  /// because a process is killed, or has no memory, is tried once more at the end: alone.
  Workers(std::uint64_t first, std::uint64_t end, unsigned jobs, Work work);
  /// Ends them at once, whatever they do.
  ~Workers();
  Workers(const Workers&) = delete;
  Workers& operator=(const Workers&) = delete;

  /// Adds what has been done since, after waiting up to a tenth of a second for something. False when nothing
  /// more will come.
  bool collect(std::vector<Done>& done);
  /// No number from this one on is begun any more. What is at hand is finished, unless it asks is_wanted().
  void stop_at(std::uint64_t number);
  /// May be asked by the work.
  bool is_wanted(std::uint64_t number) const;
  /// Numbers below have been begun.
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
  /// What has been handed over. A number that was begun and is not here when no child is left was lost.
  Through through_;
  /// The lost number that is tried again.
  std::optional<std::uint64_t> alone_;
};

/// Does one piece of work in a child process. `go_on` is asked now and then; false ends the work, without a
/// result.
std::optional<Workers::Done> apart(const std::function<std::string()>& work,
                                   const std::function<bool()>& go_on = {});

}  // namespace netsplit
