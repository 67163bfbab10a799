#pragma once
// The declarations and calls with which a protocol tells `why` about its waits and stored values.
// All are optional, and none changes a run. See docs/extending/api.md.

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

#include "sim/base/cause_note.hpp"
#include "sim/base/text.hpp"
#include "sim/node/effects.hpp"

namespace netsplit::causes {

/// An entry of a protocol's table `resources`. The strings after `says` name parameters, and may be empty.
/// "queue.places" names a field of a choice.
struct Resource {
  enum class Kind : std::uint8_t {
    slots,      ///< workers or connections. Reports show how busy they are
    processor,  ///< the same, but all protocols of a node share it
    lock,       ///< one of many things that jobs hold in turn
    condition,  ///< nobody holds it; a job waits until it is true
  };
  std::string_view name;
  /// Follows "waits for": "a worker". It may have the gaps of Which, such as {key}.
  Text says;
  /// The number of jobs that can hold it. Default: 1.
  std::string_view capacity{};
  /// The number of jobs that can wait.
  std::string_view places{};
  /// The time after which a holder loses it.
  std::string_view freed_by{};
  /// The number or time that a condition needs.
  std::string_view needs{};
  Kind kind = needs.empty() ? Kind::slots : Kind::condition;
};

/// An entry of a protocol's table `stored`: a node's own state, or data that nodes copy.
struct Stored {
  /// Entries with the same name are the same value.
  std::string_view name;
  /// For state, the reason that decide() gives: "{node} has no healthy target". For data, a noun.
  Text says;
  /// The parameter behind the decision. A lower value avoids the decision. May be empty.
  std::string_view setting{};
  bool is_replicated = false;
  /// The result of concurrent writes: "an add wins over a concurrent remove". Empty if they do not conflict.
  Text conflict{};
};

/// An entry of a protocol's table `deadlines`: a timer that limits the work of the handler that arms it.
struct Deadline {
  template <class Timer>
  constexpr Deadline(Timer of, std::string_view parameter = {})
      : timer(static_cast<std::uint8_t>(of)), setting(parameter) {}
  std::uint8_t timer;
  /// The parameter with its length. May be empty.
  std::string_view setting;
};

/// While it exists, a handler's effects continue one job instead of the current event.
class [[nodiscard]] Scope {
 public:
  explicit Scope(Effects* effects) : effects_(effects) {}
  Scope(const Scope&) = delete;
  Scope& operator=(const Scope&) = delete;
  ~Scope() {
    if (effects_ != nullptr) effects_->note(Note::Kind::end_scope, 0, 0, {});
  }
  /// Lets the job continue to the end of the enclosing scope or handler.
  void keep() {
    if (effects_ != nullptr) std::exchange(effects_, nullptr)->note(Note::Kind::end_scope, 1, 0, {});
  }

 private:
  Effects* effects_;
};

/// A part of every Context. `resource` and `stored` are positions in the protocol's tables. A job is any
/// number that is unique at its node.
class CauseContext {
 public:
  /// Null if nobody listens.
  explicit CauseContext(Effects* effects) : effects_(effects) {}

  /// False if the calls below do nothing. Test it before a loop that only serves them.
  bool records_causes() const { return effects_ != nullptr; }

  /// The job queues for a resource, or waits for a condition.
  void wait(std::size_t resource, std::uint64_t job, const Which& which = {}) {
    note(Note::Kind::wait, resource, job, which);
  }
  /// The job gets the resource, with or without a wait. A condition needs no release().
  Scope take(std::size_t resource, std::uint64_t job, const Which& which = {}) {
    note(Note::Kind::take, resource, job, which);
    return Scope(effects_);
  }
  /// For a queue that computes its times ahead: the work is `done` from now, and holds the resource for the
  /// last part of that time.
  struct Booking {
    Duration done, lasts;
  };
  Scope book(std::size_t resource, const Booking& booking) {
    if (effects_ != nullptr) {
      Note& booked = effects_->note(Note::Kind::take, resource, 0, {});
      booked.is_timed = true;
      booked.waits = booking.done - booking.lasts;
      booked.lasts = booking.lasts;
    }
    return Scope(effects_);
  }
  /// Ends all waits and holds of the job for this resource. A crash ends all of its node.
  void release(std::size_t resource, std::uint64_t job) { note(Note::Kind::release, resource, job, {}); }
  /// The following effects happen because the resource has no room.
  void refuse(std::size_t resource, const Which& which = {}) { note(Note::Kind::refuse, resource, 0, which); }

  /// Remembers the current cause for one resume() or give_up() of the job.
  void put_aside(std::uint64_t job) { note(Note::Kind::put_aside, 0, job, {}); }
  /// Continues a job that was put aside. Any other job continues the current event.
  Scope resume(std::uint64_t job) {
    note(Note::Kind::resume, 0, job, {});
    return Scope(effects_);
  }
  /// The deadline of a job that was put aside has passed. Use it if one timer serves many jobs.
  template <class Timer>
  void give_up(Timer timer, std::uint64_t job) {
    note(Note::Kind::give_up, static_cast<std::size_t>(timer), job, {});
  }

  /// This node changes the value. The version identifies the write for copied().
  void wrote(std::size_t stored, const Which& which = {}, std::uint64_t version = 0) {
    note(Note::Kind::wrote, stored, version, which);
  }
  /// This node's copy now includes another node's write.
  void copied(std::size_t stored, const Which& which, std::uint64_t version = kAllOfSender) {
    note(Note::Kind::copied, stored, version, which);
  }
  /// The following effects depend on this node's copy of the value.
  void read(std::size_t stored, const Which& which = {}) { note(Note::Kind::read, stored, 0, which); }
  /// The same, and the value is the reason for an error or for doing nothing.
  void decide(std::size_t stored, const Which& which = {}) { note(Note::Kind::decide, stored, 0, which); }

 private:
  [[gnu::always_inline]] void note(Note::Kind kind, std::size_t index, std::uint64_t job,
                                   const Which& which) {
    if (effects_ != nullptr) [[unlikely]]
      effects_->note(kind, index, job, Which{which});
  }

  Effects* effects_;
};

}  // namespace netsplit::causes
