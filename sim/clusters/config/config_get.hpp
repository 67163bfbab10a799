#pragma once
// Reads the output of Redis's CONFIG GET, as redis-cli prints it to a file or to a terminal.

#include <optional>

#include "sim/clusters/config/hocon.hpp"

namespace netsplit::config {

/// Returns the settings as lines of redis.conf, each in the line of its key. Nothing for any other file.
/// Throws BadInput if the keys and the values are out of step.
std::optional<SourceFile> config_get_as_lines(const SourceFile& file);

}  // namespace netsplit::config
