#pragma once
// Reads what an operator brings, and chooses the job for it.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/config/settings.hpp"
#include "sim/clusters/logs/read_logs.hpp"

namespace netsplit::inquiry {

enum class Job : std::uint8_t {
  compare,  ///< chooses settings, without a file
  review,   ///< checks settings
  replay,   ///< explains logs
};

struct Input {
  Job job = Job::compare;
  /// A review always has them, and a replay may.
  std::optional<config::Settings> settings{};
  /// Only for a replay.
  logs::LogFiles logs{};

  /// Those of all settings, each once.
  Problems warnings() const;
};

/// A review, if the paths are settings files, or folders with such files and no log. Otherwise a replay.
/// Throws BadInput.
Job job_for(const std::vector<std::string>& paths);

/// Whether the path is a settings file or a log, or a folder with either.
bool is_cluster_path(const std::string& path);

/// Reads the settings among the paths, and lists the logs. For a replay, `reader.paths` replaces those
/// settings unless it is empty. Requires a job with files. Throws BadInput.
Input read_input(Job job, const std::vector<std::string>& paths, config::SettingsRequest reader);

}  // namespace netsplit::inquiry
