#pragma once
// Reads and writes the failover keys of Patroni, repmgr, Sentinel and Redis. These files have passwords, so
// only the numbers and switches of known keys leave the reader.

#include <span>

#include "sim/clusters/config/changes.hpp"

namespace netsplit::config {

/// Its presence in Parameters::values means that each zone is a location of repmgr.
inline constexpr const char* kLocation = "repmgr.location";
inline constexpr const char *kSynchronousMode = "patroni.synchronous-mode",
                            *kQuorumCommit = "patroni.quorum-commit",
                            *kSynchronousCommit = "patroni.synchronous-commit",
                            *kAdjustsTimers = "patroni.adjusts-timers",
                            *kRepmgrFence = "repmgr.child-nodes-connected-min-count";
inline constexpr const char* kAllowlistKey = "restapi.allowlist";
/// The first versions of Patroni that correct their timers, and that have quorum commit.
inline constexpr Version kAdjustingPatroni{3, 2, 0}, kQuorumPatroni{4, 0, 0};

struct DatabaseFile {
  Family family = Family::patroni;
  SourceFile source;
  /// A chart or an image adds settings of its own to this text.
  bool is_partial = false;
  /// The key of a text inside YAML. Otherwise empty.
  std::string key{};
  /// The file is of another host than the one under review, so only its addresses count.
  bool is_of_other_host = false;

  /// Whether the program itself could open it: it is neither standard input nor a text inside YAML.
  bool is_plain_file() const { return key.empty() && !is_partial && source.path != "stdin"; }
  /// The name under which another file includes it.
  const std::string& name() const { return key.empty() ? source.path : key; }
};

struct PatroniUse {
  bool uses_etcd3 = true, is_synchronous = true;
};
/// The defects of that version that lose confirmed writes. The model lacks them.
std::vector<UserText> patroni_defects(const Version& version, PatroniUse use = {});

/// Tells the product from the content, or else from the name. The file may be YAML around such settings.
std::optional<Family> database_of(const SourceFile& file);
/// Whether it is YAML that only contains settings of the database, or mentions it.
bool is_around_settings(const DatabaseFile& file);
/// The database that a chart, a manifest or a template is about.
std::optional<Family> database_named_in(std::string_view text);
/// Whether the file is Patroni's answer to GET /config.
bool is_patroni_answer(const std::string& path);

inline constexpr Text kWrapperUnread{
    "netsplit finds no settings that it can read here. It does not evaluate charts, operators or templates",
    "netsplit no encuentra aquí ajustes que pueda leer. No evalúa charts, operadores ni plantillas"};
/// Names the command that prints the settings of a running cluster.
UserText live_settings_hint(Family family);
/// Lists a whole file as not understood, and warns with that hint.
void add_unread_file(const std::string& path, Settings& settings);

/// Requires at least one file, and a product of their family if any. Throws BadInput.
Settings database_settings(const std::vector<DatabaseFile>& files, const SettingsRequest& request);

struct DatabaseKey {
  enum class Kind : std::uint8_t {
    seconds,
    milliseconds,
    count,
    bytes,
    flag,
    mode,
    watchdog,
    synchronous,
    commit,
    /// The reader gives the entry the value "false" if the list lacks a server.
    allowlist
  };
  Family family;
  std::string_view key, parameter;
  Kind kind;
  /// The smallest number that a file may have.
  std::int64_t least = 0;
  /// The real program has no default, so the key's line is always written.
  bool is_required = false;
  /// The real program's default as a value of the parameter, only where the parameter has another one on
  /// purpose. It applies if the files lack the key.
  std::string_view real_default{};
  /// The real program's default, only where each scenario of a study sets it in place of the parameter's.
  std::string_view study_default{};

  /// The value for which Parameters::values has no entry: that of a study's scenarios. Empty for a required
  /// key.
  std::string_view usual() const;
};
std::span<const DatabaseKey> database_keys();

Values without_defaults(Values values);
/// Returns the keys that turn `from` into `to`, with their values as the files write them.
std::vector<Change> database_changes_to(const Values& to, const Values& from);
/// The same as lines, under comments that name their files. `master` is Sentinel's name for the primary.
std::vector<std::string> database_lines(const Values& to, const Values& from,
                                        std::string_view master = "mymaster");

}  // namespace netsplit::config
