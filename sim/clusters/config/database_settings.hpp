#pragma once
// Reads and writes the failover keys of Patroni, repmgr, Sentinel and Redis. These files have passwords, so
// only the numbers and switches of known keys leave the reader.

#include <span>

#include "sim/clusters/config/changes.hpp"

namespace netsplit::config {

/// Its presence in Parameters::values means that each zone is a location of repmgr.
inline constexpr const char* kLocation = "repmgr.location";

struct DatabaseFile {
  Family family = Family::patroni;
  SourceFile source;
};

/// Tells the product from the content, or else from the name.
std::optional<Family> database_of(const SourceFile& file);
/// Requires at least one file. Throws BadInput.
Settings database_settings(const std::vector<DatabaseFile>& files);

struct DatabaseKey {
  enum class Kind : std::uint8_t { seconds, milliseconds, count, bytes, flag, mode, watchdog };
  Family family;
  std::string_view key, parameter;
  Kind kind;
  /// The default of the parameter.
  std::string_view usual;
  std::int64_t least = 0;
};
std::span<const DatabaseKey> database_keys();

Values without_defaults(Values values);
/// Returns the keys that turn `from` into `to`, with their values as the files write them.
std::vector<Change> database_changes_to(const Values& to, const Values& from);
/// The same as lines, under comments that name their files. `master` is Sentinel's name for the primary.
std::vector<std::string> database_lines(const Values& to, const Values& from,
                                        std::string_view master = "mymaster");

}  // namespace netsplit::config
