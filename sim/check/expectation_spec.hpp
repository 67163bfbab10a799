#pragma once
// An expectation as its author wrote it: what a scenario holds, and what the judge is made from.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/base/ids.hpp"
#include "sim/base/place.hpp"
#include "sim/base/text.hpp"
#include "sim/base/time.hpp"

namespace netsplit {

/// One expectation. Its claim and moments are texts until the run's world is known. A window opens at `from`
/// or `after` (else with the run) and closes with `until`, `by` or `within` (else with the run). What a
/// moment of time shows is the state after all events of that instant. `until` leaves its own moment out;
/// `by` and `within` take theirs in.
struct ExpectationSpec {
  enum class Mode : std::uint8_t { always, never, eventually, finally, at };
  /// A text of the file and where its first character stands.
  struct Source {
    std::string text;
    Place place;
    std::string pointer;

    Source() = default;
    Source(std::string said, Place where, std::string pointer_to)
        : text(std::move(said)), place(where), pointer(std::move(pointer_to)) {}
    /// Stands in no file.
    Source(std::string said) : text(std::move(said)) {}
    Source(const char* said) : text(said) {}
  };
  Mode mode = Mode::always;
  std::string name;
  /// The claim as a sentence for people; empty: the claim has to speak for itself.
  UserText says;
  Source claim;
  /// Mode::at. Times count from the beginning of the run.
  Duration at{0};
  std::optional<Source> from, until, after;
  std::optional<Duration> by, within;
  /// Empty: all faults that begin before the window closes.
  std::vector<FaultId> despite;
  /// Judged even if a fault had no effect.
  bool whatever_faults_did = false;
  std::int64_t points = 1;
  UserText hint;
  /// Not empty: it is meant to fail, for this reason.
  UserText fails;
  Place place;
  /// A protocol declares it. It follows the expectations of the file, and has no place there.
  bool is_invariant = false;
  /// It is an option of a question. The scenario neither wants it to hold nor to fail.
  bool is_option = false;
  /// Of an invariant: the instance that declares it.
  LayerId instance = kNoLayer;
};

/// An expectation as programs write it that make a judge without a scenario; it becomes the struct above.
struct ExpectationText {
  using Mode = ExpectationSpec::Mode;
  Mode mode = Mode::always;
  std::string claim;
  /// Mode::at.
  SimTime at{};
  std::optional<std::string> from, until, after;
  std::optional<SimTime> by;
  std::optional<Duration> within;
  std::vector<FaultId> despite;
  std::int64_t points = 1;
  bool meant_to_fail = false;

  operator ExpectationSpec() const;
};

}  // namespace netsplit
