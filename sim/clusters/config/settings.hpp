#pragma once
// Translates an operator's settings files into the parameters of protocols. The result has the values of
// modelled keys only, so it can be printed.

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/clusters/config/field_names.hpp"
#include "sim/clusters/config/hocon.hpp"
#include "sim/clusters/config/layout.hpp"
#include "sim/clusters/config/product.hpp"

namespace netsplit::config {

using Values = std::map<std::string, std::string, std::less<>>;

inline constexpr const char *kStableAfter = "split-brain.stable-after", *kTickTime = "beam.net-ticktime",
                            *kPreventOverlap = "beam.prevent-overlapping-partitions";

inline constexpr const char *kStrategy = "split-brain.strategy", *kUseLease = "singleton.use-lease";
/// A proposed change can have these two. They apply only to members in pods.
inline constexpr const char *kDiscovery = "restarts.discovery", *kPreStop = "restarts.pre-stop";

/// The parameters that model a cluster. Those that are left out have their defaults.
struct Parameters {
  /// Empty for Erlang and for a database.
  std::string strategy{};
  /// The strategy's own: {"quorum-size", "3"}.
  Values of_strategy{};
  /// {"phi-accrual.threshold", "12"}
  Values values{};

  /// "static-quorum(quorum-size=3)". `referee` is the node for keep-referee.
  std::string strategy_value(std::string_view referee) const;
  /// All of them as for --set.
  std::vector<std::string> sets(std::string_view referee) const;
  /// The same by parameter.
  Values by_parameter() const;
  /// Returns a parameter as --set takes it, or the protocol's default.
  std::string text(std::string_view parameter) const;
  /// Returns a parameter that is a time, in seconds. If it is left out, the protocol's default counts.
  double seconds(std::string_view parameter) const;
  /// The same with another default.
  double seconds(std::string_view parameter, double by_default) const;
  /// Returns a parameter that is a plain number, or the protocol's default.
  double number(std::string_view parameter) const;
  bool has_resolver() const { return !strategy.empty() && strategy != "none" && strategy != "auto-down"; }
  friend bool operator==(const Parameters&, const Parameters&) = default;
};

struct KeyNote {
  /// Without "akka.cluster." in front, unless the key is misplaced.
  std::string key;
  Origin origin;
  /// Only for a key that was read.
  std::string value{};
  UserText remark{};
};

/// Stands for the settings that a file or a folder lacks or hides, whose keys are unknown.
struct WholeFile {
  friend bool operator==(WholeFile, WholeFile) = default;
};

/// Stands in UnreadNote for an include that was not read.
inline constexpr const char* kIncludeKey = "include";

/// A part of the files that can change the result, and that the runs leave out.
struct UnreadNote {
  /// A key as in KeyNote, or the file of `origin`.
  using Part = std::variant<std::string, WholeFile>;
  Part part;
  Origin origin;
  UserText remark{};
  /// The part is a key that netsplit does not know or model, so the user can declare it harmless.
  bool may_be_harmless = false;
};

/// The hosts that the addresses in a database's files show. A process without an address is on none of them.
struct Layout {
  Hosts hosts{};
  /// There are addresses of servers and of arbiters, and two different ones are two hosts. That does not hold
  /// for a name and a number, or beside a loopback address.
  bool is_comparable = false;
  /// A line that puts a second server or arbiter on a host. Otherwise the first address.
  Origin origin{};
};

/// A file that the user has named.
struct FileNote {
  std::string path;
  /// "HOCON in application.conf"
  UserText read_as;
};

/// The different values in the manifests of Kubernetes among the files.
struct Manifests {
  /// "Deployment" and "StatefulSet".
  std::set<std::string> kinds{};
  /// 0 stands for a value that is no number.
  std::set<std::size_t> replicas{};
  /// The line that makes a workload a StatefulSet. Only one with podManagementPolicy: Parallel starts its
  /// pods together.
  std::optional<Origin> stateful_set{};
  bool is_parallel = false;
  /// A line with `replicas`, and one with an autoscaler's `maxReplicas`.
  std::optional<Origin> size_line{}, autoscaler{};

  /// Empty unless they agree on the size of a cluster.
  std::optional<std::size_t> size() const {
    return replicas.size() == 1 && *replicas.begin() > 1 ? std::optional(*replicas.begin()) : std::nullopt;
  }
};

struct Settings {
  Product product;
  Parameters parameters{};
  /// The path of the product's keys: "akka". For Sentinel, its name for the primary.
  std::string root{};
  /// The role that the strategy counts, and the address of its referee. They may be empty.
  std::string role{}, referee{};
  std::vector<KeyNote> read{}, not_modelled{}, no_effect{};
  std::vector<UserText> assumed{};

  /// Missing includes and variables.
  Problems warnings{};
  /// The key that selects a handling of partitions that netsplit lacks.
  std::optional<KeyNote> unsupported{};
  /// The entry of `assumed` about a transport other than Artery TCP. May be empty.
  UserText assumed_transport{};
  /// The files choose TCP explicitly, so it overrides the transport of a scenario.
  bool chooses_tcp = false;
  std::vector<FileNote> files{};
  /// The user's patroni.yml or repmgr.conf, for the commands that need it. Empty if no named file is one.
  std::string program_file{};
  /// The nodes run Elixir, so their remote shell is IEx.
  bool is_elixir = false;
  /// The files configure libcluster, whose settings are not read.
  bool has_libcluster = false;
  /// The value of membership.discovery. Empty if the files have neither seed nodes nor keys of Cluster
  /// Bootstrap.
  std::string discovery{};
  /// The ports of Redis and of Sentinel. Each is empty if the files do not give it.
  std::string server_port{}, sentinel_port{};
  /// The files have keys of Cluster Sharding.
  bool has_sharding = false;
  /// The user has named a workload of Kubernetes, so steps may use kubectl.
  bool has_workload = false;
  /// 0 if their number is not known.
  std::size_t seed_nodes = 0;
  /// A review with such an entry gives no pass. A key may also be in `not_modelled` or `no_effect`. No two
  /// entries have the same part and file.
  std::vector<UnreadNote> unread{};
  /// The servers of a database, and its members of etcd or its sentinels, if the files give their number.
  struct Count {
    std::size_t number = 0;
    KeyNote source;
  };
  std::optional<Count> servers{}, arbiters{};
  Layout layout{};
  /// Says that the request has more arbiters than the files. It precedes the verdict. May be empty.
  UserText planned{};
  /// Patroni's REST API has an allowlist, and the files show only for so many servers that it admits them.
  std::optional<Count> admitted_servers{};
  /// Sentinel's names for its other primaries.
  std::vector<std::string> other_primaries{};
  /// The files of the hosts whose settings these are, if the hosts' files differ. Otherwise empty.
  std::string host_files{};
  /// The settings of the other primaries, and of the hosts whose files differ. A pass needs all of them. They
  /// have no `others` themselves.
  std::vector<Settings> others{};
  /// The defects of this version that lose confirmed writes with these settings. The model lacks them.
  std::vector<UserText> defects{};
  /// Empty for a database.
  Manifests manifests{};
  /// The files are all settings of their program, so a key that they lack has its default.
  bool is_complete = false;
  /// The data centre of a cluster that has several. Its name may be empty.
  std::optional<std::string> data_centre{};

  /// Adds an entry to `unread`, unless it has that part already. Only a plain key is printed.
  void add_unread(UnreadNote::Part part, const Origin& origin, UserText remark = {});
  /// The same for a key that the user can declare harmless.
  void add_doubtful(const std::string& key, const Origin& origin, UserText remark);
  /// The keys that declare_harmless() takes, each once.
  std::vector<std::string> doubtful_keys() const;
  /// Lists these keys as not modelled, so that they no longer prevent a pass. It ignores any other key.
  void declare_harmless(const std::vector<std::string>& keys);
};

struct SettingsRequest {
  /// Earlier files override later ones. "-" is standard input.
  std::vector<std::string> paths;
  std::optional<Product> product{};
  Values variables{};
  /// Each is KEY=VALUE, as after -D.
  std::vector<std::string> defines{};
  /// Without it, the files of databases count as files without cluster settings.
  bool reads_databases = false;
  FieldNames names{};
  /// Sentinel's name for the primary to review. Empty for all.
  std::string primary{};
};

/// False for a very long or odd key, which may be a part of a password.
bool is_plain_key(std::string_view key);

/// Throws BadInput.
Settings read_settings(const SettingsRequest& request);
/// Throws BadInput if `unsupported` is set.
void require_supported(const Settings& settings);
/// Throws BadInput if an include was not read, unless the user has declared that harmless.
void require_includes(const Settings& settings, const FieldNames& names);

/// The two readers behind read_settings().
Settings akka_settings(const std::vector<SourceFile>& files, const SettingsRequest& request,
                       const HoconOptions& options);
Settings erlang_settings(const std::vector<SourceFile>& files, const SettingsRequest& request);

/// Whether a file has the name of a settings file: application.conf, App.config, vm.args.
bool is_settings_name(std::string_view path);
/// Whether `review` is the command for this file, by its name or by its content.
bool is_settings_file(const std::string& path);

/// "7s" or "1500ms". Scenarios and HOCON both read these.
std::string time_value(Duration time);

}  // namespace netsplit::config
