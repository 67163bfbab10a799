#pragma once
// What somebody asks `why` about: names, numbers, and lines that were copied from a report.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/run/blueprint.hpp"
#include "sim/run/simulation.hpp"
#include "sim/story/story.hpp"

namespace netsplit::cli {

/// A fault or an expectation; neither: it may be something that happened, which only the run tells.
struct AskedAbout {
  FaultId fault = kNoFault;
  /// From 1, if it is one that there is.
  std::optional<std::size_t> expectation{};
};

/// Throws BadInput where several faults or expectations are called so, or what it asks about is no sentence
/// and has no such name.
AskedAbout asked_about(const std::string& text, const Blueprint& blueprint);

/// A line of "What happened" in a run.
struct AskedLine {
  std::uint32_t mark = 0;
  /// When else the same happened.
  std::vector<SimTime> also_at{};
  /// The other marks of a line that names several nodes.
  std::vector<std::uint32_t> others{};
};
/// With or without its time and its reason; also for one node of a line that names several, and for a mark by
/// its name: "promote#2". Throws BadInput, with names to choose from, where nothing is called so.
AskedLine line_asked_about(const std::string& text, const Simulation& simulation, const Story& story);

}  // namespace netsplit::cli
