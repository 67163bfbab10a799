#pragma once
// Draws storms: many short faults at the time scale of a scenario's protocols.
//
// A storm has a few series of similar faults, because a mix of all kinds would only keep the system down.
// The faults of a series come at random times, or just after a mark. They strike a random node, a node in
// some state, or the node of that mark. Half of the storms also have a spell in which single messages come
// late.

#include "sim/base/random.hpp"
#include "sim/hunt/target.hpp"
#include "sim/hunt/trial.hpp"

#include <string>
#include <vector>

namespace netsplit::hunt {

struct StormOptions {
  /// False: faults spread evenly within the quarry's bounds, and no storm has a spell of late messages.
  bool follows_messages = true;
  /// Replaces the time scale of the protocols.
  std::optional<Duration> scale{};
  /// Also rejects packets, resets connections, renames nodes, and strikes the subjects of marks.
  bool is_wide = false;
};

class Storm {
 public:
  /// Runs a few storms, to learn when messages are sent, and which marks and states occur.
  Storm(const Quarry& quarry, const Trials& trials, const StormOptions& options = {});

  /// Adds the storm of the candidate's seed to its timeline.
  void add_to(Candidate& candidate) const;
  /// Sentences about the storms of the seeds 1 to `runs`.
  std::vector<UserText> summary(std::uint64_t runs) const;

 private:
  struct Series;

  void find_messages(const Quarry& quarry, const Trials& trials);
  Bounds period_of(Stream& stream, Stream& aiming) const;
  Json bad_spell(const Bounds& period, Stream& stream) const;
  void keep_what_occurs(const Quarry& quarry, const Trials& trials);
  std::vector<Json> steps_of(std::uint64_t seed) const;
  Series draw_series(Stream& stream, bool may_follow_marks) const;
  void widen(Series& series, Stream& stream) const;
  void add_series(const Series& series, const Bounds& period, Stream& stream, std::vector<Json>& steps) const;
  void add_fault(Json& step, const Series& series, Stream& stream) const;
  /// A round time above half of `most`, and at least one grain.
  Duration draw_time(Stream& stream, Duration most) const;

  std::shared_ptr<const Blueprint> example_;
  Bounds bounds_;
  NodeSet pool_;
  Duration scale_{}, grain_{1};
  std::vector<std::string> marks_, states_;
  bool is_wide_ = false;
  /// The times of the first and the last message in a run without a storm. Nothing: the storms ignore
  /// messages.
  std::optional<std::pair<Duration, Duration>> messages_;
};

}  // namespace netsplit::hunt
