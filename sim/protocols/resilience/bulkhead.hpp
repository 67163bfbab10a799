#pragma once
// A bulkhead: at most so many calls of one kind at a time, so that a slow service holds up nobody but those
// who need it.

#include <algorithm>
#include <cstdint>
#include <deque>
#include <optional>

#include "sim/base/invariant.hpp"
#include "sim/node/fields.hpp"

namespace netsplit::resilience {

/// An alternative of a parameter: any number at a time.
struct NoBulkhead {
  static constexpr std::string_view name = "off";
  static constexpr Text help{"no limit on concurrent calls", "sin límite de llamadas simultáneas"};
};

/// An alternative of a parameter. The first default is that of Resilience4j's semaphore bulkhead; where that
/// one lets callers wait for a time, this one lets so many wait.
struct BulkheadSettings {
  static constexpr std::string_view name = "bulkhead";
  static constexpr Text help{"limits concurrent calls; further calls wait or are refused",
                             "limita las llamadas simultáneas; las demás esperan o se rechazan"};
  std::uint32_t max_concurrent_calls = 25;
  std::uint32_t max_waiting = 0;

  static void fields(Fields<BulkheadSettings>& f) {
    f("max-concurrent-calls", &BulkheadSettings::max_concurrent_calls,
      {"maximum number of concurrent calls", "número máximo de llamadas simultáneas"})
        .at_least(1)
        .tunable();
    f("max-waiting", &BulkheadSettings::max_waiting,
      {"maximum number of waiting calls", "número máximo de llamadas en espera"})
        .may_raise()
        .may_become("10");
  }
};

/// Calls are known by numbers of their owner's.
class Bulkhead {
 public:
  enum class Entry : std::uint8_t { entered, waits, refused };

  std::uint32_t inside() const { return inside_; }
  std::size_t waiting() const { return waiting_.size(); }

  Entry enter(std::uint64_t call, const BulkheadSettings& settings) {
    if (inside_ < settings.max_concurrent_calls && waiting_.empty()) {
      ++inside_;
      return Entry::entered;
    }
    if (waiting_.size() >= settings.max_waiting) return Entry::refused;
    waiting_.push_back(call);
    return Entry::waits;
  }

  /// One that had entered is over. The call that waited longest enters in its place, if there is one.
  /// Requires that one is inside.
  std::optional<std::uint64_t> leave() {
    INVARIANT(inside_ > 0, "nobody is inside");
    --inside_;
    if (waiting_.empty()) return std::nullopt;
    const std::uint64_t next = waiting_.front();
    waiting_.pop_front();
    ++inside_;
    return next;
  }

  /// One that waits does so no longer. False if it was not waiting. O(waiting).
  bool give_up(std::uint64_t call) { return std::erase(waiting_, call) != 0; }

 private:
  std::uint32_t inside_ = 0;
  std::deque<std::uint64_t> waiting_;
};

}  // namespace netsplit::resilience
