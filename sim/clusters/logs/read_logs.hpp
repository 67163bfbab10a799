#pragma once
// Reads logs from files, folders, archives and standard input, block by block.

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "sim/clusters/config/hocon.hpp"
#include "sim/clusters/logs/event.hpp"

namespace netsplit::logs {

struct LogFiles {
  std::vector<std::string> logs, settings;
  /// The size of the logs, without pipes.
  std::uint64_t bytes = 0;
};

/// The files below a folder in the order of their names, without hidden ones. Throws BadInput.
std::vector<std::string> files_below(const std::string& folder);

/// Replaces each folder by the files below it, in the order of their names. Throws BadInput.
LogFiles find_log_files(const std::vector<std::string>& paths);

/// "-" is standard input. `progress` gets the bytes so far. A file that is read in part adds a warning. The
/// clocks are not aligned yet. Throws BadInput.
Logs read_logs(const std::vector<std::string>& paths, Problems& warnings,
               const std::function<void(std::uint64_t)>& progress = {});
/// The same for texts in memory.
Logs read_log_texts(const std::vector<config::SourceFile>& files);

}  // namespace netsplit::logs
