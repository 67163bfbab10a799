#pragma once
// The corrections that have changed fingerprints between releases. CHANGELOG.md has the same
// list.

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/scenario.hpp"

namespace netsplit {

/// The oldest first. The first three are all called 0.1.0, and differ by their commit.
enum class Release : std::uint8_t {
  of_052c42f,
  of_527c6886,
  of_c2ec83e1,
  of_133b4e77,
  of_b9dd29e9,
  of_9273ea93,
  current
};

/// The release that wrote a file. An unknown commit of 0.1.0 counts as the oldest.
Release release_of(std::string_view version, std::string_view commit);

/// The release that added a protocol ("raft") or a parameter ("raft.few-heartbeats").
Release release_that_added(std::string_view name);

/// Whether a shipped protocol got the mark after 9273ea93. Storms ignore it, so that a seed keeps its storm.
bool is_newer_than_storms(const MarkInfo& mark);

/// The oldest release that has all protocols and parameters of the scenario.
Release oldest_release_for(const Scenario& scenario);

/// "0.2.0 (133b4e77)".
std::string release_name(Release release);

/// Whether runs of two versions may be in one results file. The builds of 0.1.0 continued each other's
/// batches, so this version continues them too.
bool may_share_results(std::string_view one, std::string_view other);

struct ChangedResult {
  /// The last release with the former behaviour.
  Release until;
  /// False if the change cannot affect the scenario.
  bool (*may_affect)(const Scenario&);
  Text says;
  /// Values of --set that restore the former behaviour, with commas between them. May be empty.
  std::string_view undo{};
};

/// The changes after a release that may affect the scenario.
std::vector<ChangedResult> changes_since(Release release, const Scenario& scenario);

/// The values of --set that undo the changes. They leave alone each parameter that the scenario sets.
std::vector<std::string> undoing_settings(const std::vector<ChangedResult>& changes,
                                          const Scenario& scenario);

/// Repeats a run with further values of --set, and returns whether it has the former result.
using SettingsTest = std::function<bool(const std::vector<std::string>&)>;

/// Returns the changes that must be undone to get the former result. Empty if no settings give it.
std::vector<ChangedResult> proven_changes(std::vector<ChangedResult> changes, const Scenario& scenario,
                                          const SettingsTest& restores);

}  // namespace netsplit
