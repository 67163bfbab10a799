#pragma once
// The changes that `why` tries as remedies. They come from the declarations of the protocols.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/explain/explanation.hpp"
#include "sim/explain/parameters.hpp"

namespace netsplit {

/// The changes of one setting in one direction, the smallest first.
struct RemedyLadder {
  struct Rung {
    /// A change of a flag or a word counts as a factor of 3.
    std::int64_t factor = 0;
    ParameterChange change;
    /// The time that the change adds. It may only move the failure past the end of the run.
    Duration delay{0};
    /// For a speed or a bandwidth: "With db working 2 times as fast". Otherwise empty.
    UserText says{};
  };
  /// From the most promising to the least.
  enum class Source : std::uint8_t {
    bottleneck,  ///< a setting on the recorded path of a number
    named,       ///< a highlighted line names the setting
    declared,
  };
  std::vector<Rung> rungs{};
  Source source = Source::declared;
  /// kNoLayer for a speed or a bandwidth.
  LayerId layer = kNoLayer;
  /// It raises a time or a count, so a larger value may only outwait a longer fault.
  bool may_outwait = false;
};

/// The ladders of the levers, then those of the `named` parameters, and with `tries_all` those of the other
/// declared remedies. For a system that `review` knows, only its candidates count among the others.
std::vector<RemedyLadder> remedy_ladders(const Blueprint& blueprint, const std::vector<causes::Lever>& levers,
                                         const std::vector<LayerParameter>& named, bool tries_all);

/// The parameters that the marks of the highlighted steps declare.
std::vector<LayerParameter> settings_of_steps(const std::vector<AnswerStep>& steps, const Story& story,
                                              const Blueprint& blueprint);

/// The file that `review` reads for a system of the scenario, or empty.
std::string_view reviewed_file(const Blueprint& blueprint);

}  // namespace netsplit
