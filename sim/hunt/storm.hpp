#pragma once
// Draws storms: many short faults at the time scale of a scenario's protocols. The runs of a search take the
// kinds of storms in turn. series.hpp and rounds.hpp describe them.

#include "sim/base/random.hpp"
#include "sim/hunt/target.hpp"
#include "sim/hunt/trial.hpp"

#include <string>
#include <vector>

namespace netsplit::hunt {

class Rounds;
class SeriesStorm;

enum class StormKind : std::uint8_t { series, quick_rounds, slow_rounds };
inline constexpr StormKind kAllStormKinds[] = {StormKind::series, StormKind::quick_rounds,
                                               StormKind::slow_rounds};

/// Its name in a lab and in `--vary`.
std::string_view name_of_storm(StormKind kind);

struct StormOptions {
  /// Replaces the time scale of the protocols.
  std::optional<Duration> scale{};
  /// Series also reject packets, reset connections, rename nodes, and strike the subjects of marks.
  bool is_wide = false;
  /// Empty: all kinds that fit the scenario.
  std::vector<StormKind> kinds{};
  /// Rounds may give a command more often than the file does.
  bool repeats_commands = false;
  /// The faults and commands of rounds end by this time. Default: the end of the run.
  std::optional<Duration> rounds_until{};
};

class Storm {
 public:
  /// Runs the scenario a few times, to learn when messages are sent, and which marks and states occur. Throws
  /// BadInput if the options ask for rounds that the scenario cannot have.
  Storm(const Quarry& quarry, const Trials& trials, const StormOptions& options = {});

  /// Adds a storm to the run with this number, counted from 1. The number chooses the kind, and the
  /// candidate's seed all else. Run 1 is a series, if any run is.
  void add_to(Candidate& candidate, std::uint64_t number) const;
  /// The same for a run whose number is its seed.
  void add_to(Candidate& candidate) const { add_to(candidate, candidate.seed); }
  /// The number of expectations that no run judges, because all runs have rounds.
  std::size_t unjudged() const;
  /// Sentences about the storms of the runs 1 to `runs`, whose seeds count up from `first_seed`.
  std::vector<UserText> summary(std::uint64_t runs, std::uint64_t first_seed = 1) const;

 private:
  StormKind kind_of(std::uint64_t number) const;
  std::uint64_t runs_with(StormKind kind, std::uint64_t runs) const;

  /// The kinds of successive runs. Never empty. If it has a series, it begins with one.
  std::vector<StormKind> turns_;
  /// Null if no turn is a series.
  std::shared_ptr<const SeriesStorm> series_;
  std::shared_ptr<const Rounds> rounds_;
  /// Says why the usual kinds have no rounds. Empty if they have them.
  UserText lack_of_rounds_;
  bool is_wide_ = false;
};

}  // namespace netsplit::hunt
