#pragma once
// The runs that a search hands out, and how any process or thread makes them.

#include <cstdint>
#include <string>
#include <vector>

#include "sim/batch/row.hpp"
#include "sim/clusters/advice/study.hpp"

namespace netsplit::advice {

/// One trial and one seed, under settings that differ only in their strategy.
struct RunOrder {
  TrialIndex trial{};
  std::uint64_t seed = 1;
  /// Each is a list of values for --set.
  std::vector<std::vector<std::string>> settings{};
  /// The run does not end early, so its measures are those of a batch.
  bool is_whole = false;
};

struct RunResult {
  /// By setting. Settings that have shared a run have equal rows.
  std::vector<batch::Row> rows{};
  std::uint64_t simulations = 0, events = 0;

  bool has_finished() const;
};

inline constexpr Text kUnfinishedRuns{"some runs with these settings did not finish",
                                      "algunas ejecuciones con estos ajustes no terminaron"};

RunResult carry_out(const RunOrder& order, const batch::Prepared& prepared, const Study& study,
                    const Registry& registry);

}  // namespace netsplit::advice
