#pragma once
// Tells the files of a database's hosts apart. They do not override each other: each host has its own
// settings.

#include <vector>

#include "sim/clusters/config/database_settings.hpp"

namespace netsplit::config {

struct HostFiles {
  /// All files. Of each kind of process, the file of one host counts, and the others have `is_of_other_host`.
  std::vector<DatabaseFile> files;
  /// The paths of the files that were chosen. Empty if there was no choice.
  std::string chosen{};
};

/// Returns at least one selection, and each host's file counts in at least one. A file belongs to a host if
/// it names an address or a member, or has the name of another file, and no other file includes it. Any other
/// file applies to all hosts.
std::vector<HostFiles> files_by_host(const std::vector<DatabaseFile>& files);

}  // namespace netsplit::config
