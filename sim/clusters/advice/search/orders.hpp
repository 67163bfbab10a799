#pragma once
// The runs that a search hands out, and how any process or thread makes them.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/batch/row.hpp"
#include "sim/clusters/advice/study.hpp"

namespace netsplit::advice {

/// One trial, under settings that differ only in their strategy.
struct TrialOrder {
  TrialIndex trial{};
  /// Each is a list of values for --set.
  std::vector<std::vector<std::string>> settings{};
  /// The run does not end early, so its measures are those of a batch.
  bool is_whole = false;
};

/// Trials that share their calm start. They have one seed and one calm_start_of(). Their settings differ only
/// in the length of the fault.
struct RunOrder {
  std::uint64_t seed = 1;
  std::vector<TrialOrder> trials{};

  /// The settings of all trials together.
  std::size_t rows() const;
};

struct RunResult {
  /// By trial, and within a trial by setting. Settings that have shared a run have equal rows.
  std::vector<batch::Row> rows{};
  std::uint64_t simulations = 0, events = 0;

  bool has_finished() const;
};

inline constexpr Text kUnfinishedRuns{"some runs with these settings did not finish",
                                      "algunas ejecuciones con estos ajustes no terminaron"};

/// Returns the parts of a trial's scenario that decide its run until the fault, as a text to compare.
std::string calm_start_of(const Json& scenario, const Trial& trial);

RunResult carry_out(const RunOrder& order, const batch::Prepared& prepared, const Study& study,
                    const Registry& registry);

}  // namespace netsplit::advice
