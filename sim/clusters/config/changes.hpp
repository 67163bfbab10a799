#pragma once
// Proposes changes to a cluster's settings, and words them as lines of its settings file.

#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/config/settings.hpp"

namespace netsplit::config {

struct Change {
  /// As in KeyNote.
  std::string key, value;
  /// The value is a default that the program has no word for, so the user must delete the key.
  bool removes_key = false;
  /// The value that an undo restores. Nothing if netsplit does not know it.
  std::optional<std::string> former{};

  /// False for a change of the deployment.
  bool is_in_file() const;
  /// "stable-after = 20s"
  std::string text() const;
  /// For vm.args: "-kernel net_ticktime 60".
  std::string flag() const;
  /// The line for a file of Akka or Pekko. `root` is as in Settings.
  std::string line(std::string_view root) const;
};

Parameters with_value(Parameters parameters, const std::string& parameter, const std::string& value);
Parameters with_strategy(Parameters parameters, const std::string& strategy);

/// Returns the settings with one key back at its default, for each key that affects partitions. A quorum
/// becomes a majority of the members.
std::vector<Parameters> single_resets(const Parameters& parameters, std::size_t members);

/// Returns the keys that turn the settings into `to`, with their former values.
std::vector<Change> changes_to(const Parameters& to, const Settings& from);
/// The same in a few words, for a table.
std::string changes_text(const Parameters& to, const Settings& from);

}  // namespace netsplit::config
