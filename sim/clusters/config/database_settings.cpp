#include "sim/clusters/config/database_settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/formats.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/clusters/config/yaml_values.hpp"

namespace netsplit::config {
namespace {

constexpr Text kTwoManagers{"these are settings of {}, but {} has settings of {}",
                            "estos ajustes son de {}, pero {} tiene ajustes de {}"},
    kOneManagerHint{"name the files of one cluster", "indique los archivos de un solo clúster"},
    kWantsNumber{"{} needs a whole number from {} to {}, without a unit",
                 "{} necesita un número entero de {} a {}, sin unidad"},
    kWantsWord{"{} needs one of these values: {}", "{} necesita uno de estos valores: {}"},
    kFillTemplate{"if the file is a template, name the result that the program reads",
                  "si el archivo es una plantilla, indique el resultado que lee el programa"},
    kOnlyDynamic{"Patroni reads this key only directly under bootstrap.dcs, or from patronictl edit-config",
                 "Patroni solo lee esta clave justo debajo de bootstrap.dcs, o de patronictl edit-config"},
    kReplacedValue{"another line or an earlier file overrides it",
                   "prevalece otra línea o un archivo anterior"},
    kNeedsOtherKey{"it needs {}", "necesita {}"},
    kOtherMaster{"this line names another primary, and the review covers only the first",
                 "esta línea nombra otro primario, y la revisión solo abarca el primero"},
    kWithoutKeyHint{"to review the other settings, remove this line from a copy",
                    "para revisar los demás ajustes, quite esta línea en una copia"},
    kOnlyBootstrap{
        "bootstrap.dcs still has the cluster's values. To be sure, also name the output of patronictl show-config.",
        "bootstrap.dcs aún tiene los valores del clúster. Para asegurarse, indique también la salida de patronictl show-config."},
    kNoWatchdog{"There is no watchdog, because watchdog.mode is not required.",
                "No hay watchdog, porque watchdog.mode no vale required."},
    kAllAlike{"All hosts have these settings.", "Todas las máquinas tienen estos ajustes."},
    kAsynchronous{"Replication is asynchronous, and promote_command does not stop the old primary.",
                  "La replicación es asíncrona, y promote_command no para al antiguo primario."},
    kZonesAreLocations{"Each zone has a location of its own (--zones).",
                       "Cada zona tiene su propia location (--zones)."},
    kStopsServer{"child_nodes_disconnect_command stops PostgreSQL.",
                 "child_nodes_disconnect_command para PostgreSQL."},
    kNoConnectTimeout{
        "conninfo has no connect_timeout. The runs use 2 s, so a real failover can take much longer",
        "conninfo no tiene connect_timeout. Las ejecuciones usan 2 s, así que un relevo real puede tardar mucho más"},
    kSnapshots{
        "without appendonly yes, a restart loses the writes since the last snapshot. netsplit has no snapshots, so its restart loses all data",
        "sin appendonly yes, un reinicio pierde las escrituras posteriores a la última instantánea. netsplit no modela instantáneas, así que su reinicio pierde todos los datos"},
    kOtherFile{"netsplit assumes appendonly yes and min-replicas-to-write 0. Name redis.conf too",
               "netsplit supone appendonly yes y min-replicas-to-write 0. Indique también redis.conf"},
    kUnreadValue{"{} has no plain value here. Look for an unclosed quote above it, or for an alias",
                 "{} no tiene aquí un valor simple. Busque más arriba unas comillas sin cerrar, o un alias"},
    kMisspeltKey{"this key is unknown. Did you mean {}?", "esta clave no existe. ¿Quiso decir {}?"},
    kQuorumHint{"the closest model is synchronous_mode: true. Review a copy with that",
                "el modelo más parecido es synchronous_mode: true. Revise una copia con ese valor"},
    kOneStore{
        "this names one address of etcd. If etcd has only one member, add --arbiter-zones with its zone",
        "aquí figura una sola dirección de etcd. Si etcd tiene un solo miembro, añada --arbiter-zones con su zona"},
    kIncludeUnread{"netsplit does not open this include. Name that file too",
                   "netsplit no abre este include. Indique también ese archivo"};

constexpr std::pair<std::string_view, std::string_view> kFormerKeys[] = {
    {"master_start_timeout", "primary_start_timeout"},
    {"min-slaves-to-write", "min-replicas-to-write"},
    {"min-slaves-max-lag", "min-replicas-max-lag"},
    {"slave-priority", "replica-priority"}};
/// Keys that affect a failover, each with a value that does not.
constexpr std::pair<std::string_view, std::string_view> kOtherFailoverKeys[] = {
    {"tags.nofailover", "false"},
    {"tags.nosync", "false"},
    {"tags.failover_priority", "1"},
    {"tags.replicatefrom", ""},
    {"check_timeline", "false"},
    {"maximum_lag_on_syncnode", "-1"},
    {"primary_stop_timeout", "0"},
    {"primary_race_backoff", "0"},
    {"watchdog.safety_margin", "5"},
    {"postgresql.pre_promote", ""},
    {"postgresql.parameters.wal_sender_timeout", "60s"},
    {"consul", ""},
    {"zookeeper", ""},
    {"kubernetes", ""},
    {"raft", ""},
    {"priority", "100"},
    {"failover_validation_command", ""},
    {"standby_disconnect_on_failover", "false"},
    {"degraded_monitoring_timeout", "-1"},
    {"child_nodes_disconnect_min_count", "-1"},

    {"child_nodes_check_interval", "5"},
    {"event_notification_command", ""},
    {"replica-priority", "100"},
    {"repl-timeout", "60"},
    {"appendfsync", "always"},
    {"master-reboot-down-after-period", "0"},
    {"client-reconfig-script", ""}};

std::optional<bool> switch_in(std::string_view word) {
  if (word == "true" || word == "on" || word == "yes" || word == "1") return true;
  if (word == "false" || word == "off" || word == "no" || word == "0") return false;
  return {};
}

/// Splits a line at spaces, equals signs and quotes. The first word is in lower case.
std::vector<std::string> conf_words(std::string_view line) {
  constexpr std::string_view kBetween = " \t=\"'";
  std::vector<std::string> words;
  for (std::size_t at = line.find_first_not_of(kBetween); at < line.size();
       at = line.find_first_not_of(kBetween, at + words.back().size()))
    words.emplace_back(line.substr(at, line.find_first_of(kBetween, at) - at));
  words.resize(std::max<std::size_t>(words.size(), 6));
  words.front() = lower_case(words.front());
  return words;
}

class DatabaseReader {
 public:
  explicit DatabaseReader(Family family) : settings_{{family}} {}

  void add(const SourceFile& file) {
    last_file_ = file.path;
    if (settings_.product.family == Family::patroni) return add_yaml(file);
    const std::vector<Statement> lines = statements_of(file.text);
    for (const Statement& line : lines) add_line(line.text, {file.path, line.line});
    if (std::ranges::none_of(lines,
                             [](const Statement& line) { return conf_words(line.text)[0] == "sentinel"; }))
      server_file_ = file.path;
  }

  Settings finish() {
    settings_.assumed.push_back(say(kAllAlike));
    if (settings_.product.family == Family::patroni) finish_patroni();
    else if (settings_.product.family == Family::repmgr) finish_repmgr();
    else finish_redis();
    for (const DatabaseKey& key : database_keys())
      if (const Entry* const entry = find(key.key);
          entry != nullptr && key.family == settings_.product.family) {
        settings_.parameters.values[std::string(key.parameter)] = parameter_value(key, *entry);
        settings_.read.push_back({std::string(key.key), entry->origin, entry->value});
      }
    for (const auto& [key, harmless] : kOtherFailoverKeys)
      if (const Entry* const entry = find(key);
          entry != nullptr && entry->value != harmless && (harmless != "false" || is_on(key)))
        settings_.not_modelled.push_back({std::string(key), entry->origin});
    settings_.parameters.values = without_defaults(settings_.parameters.values);
    return std::move(settings_);
  }

 private:
  struct Entry {
    /// In lower case. It may be a password.
    std::string value;
    Origin origin;
    bool is_bootstrap = false;
  };

  const Entry* find(std::string_view key) const {
    const auto found = entries_.find(key);
    return found == entries_.end() ? nullptr : &found->second;
  }
  std::string value(std::string_view key) const { return find(key) != nullptr ? find(key)->value : ""; }
  bool is_on(std::string_view key) const { return switch_in(value(key)) == true; }
  bool is_modelled(std::string_view key) const {
    return std::ranges::any_of(database_keys(), [&](const DatabaseKey& one) {
      return one.key == key && one.family == settings_.product.family;
    });
  }

  /// A later line overrides an earlier one. Anything overrides bootstrap.dcs.
  void put(std::string key, Entry entry) {
    for (const auto& [former, now] : kFormerKeys)
      if (key == former) key = now;
    entry.value = lower_case(entry.value);
    warn_if_misspelt(key, entry.origin);
    Entry& kept = entries_.emplace(key, entry).first->second;
    if (kept.is_bootstrap == entry.is_bootstrap ? kept.origin.file == entry.origin.file : kept.is_bootstrap)
      std::swap(kept, entry);
    if (kept.value != entry.value && is_modelled(key))
      settings_.no_effect.push_back({key, entry.origin, "", say(kReplacedValue)});
  }

  /// Real keys are often similar, so only one with a letter more or less counts.
  void warn_if_misspelt(std::string_view key, const Origin& origin) {
    for (const DatabaseKey& known : database_keys()) {
      const auto [shorter, longer] =
          key.size() < known.key.size() ? std::pair(key, known.key) : std::pair(known.key, key);
      if (known.family != settings_.product.family || longer.size() != shorter.size() + 1) continue;
      const auto common = static_cast<std::size_t>(
          std::mismatch(shorter.begin(), shorter.end(), longer.begin()).first - shorter.begin());
      if (longer.ends_with(shorter.substr(common)))
        settings_.warnings.add(warning_at(origin, say(kMisspeltKey, known.key)));
    }
  }

  void drop(const std::string& key, const UserText& why) {
    if (const auto entry = entries_.extract(key); !entry.empty())
      settings_.no_effect.push_back({key, entry.mapped().origin, "", why});
  }

  void reject_if(bool is_set, const std::string& key, const Text& hint = kWithoutKeyHint) {
    if (!is_set) return;
    settings_.unsupported = {key, entries_.at(key).origin, "", say(hint)};
    entries_.erase(key);
  }

  void add_yaml(const SourceFile& file) {
    const std::vector<YamlValue> values = read_yaml(file);
    std::set<std::uint32_t> with_value;
    for (const YamlValue& one : values) with_value.insert(one.line);
    for (const Statement& line : statements_of(file.text))
      if (const std::string_view key = line.text.substr(0, line.text.find(": "));
          is_modelled(key) && !with_value.contains(line.line))
        refuse_at({file.path, line.line}, say(kUnreadValue, key), say(kFillTemplate));
    const bool is_local = std::ranges::any_of(values, [](const YamlValue& one) {
      return one.path == ".scope" || one.path.starts_with(".restapi.") || one.path.starts_with(".bootstrap.");
    });
    for (const YamlValue& one : values) {
      if (one.path.empty() || one.text.empty()) continue;
      const Entry entry{one.text, {file.path, one.line}, one.path.starts_with(".bootstrap.dcs.")};
      std::string key = one.path.substr(1);
      for (const std::string_view outer : {"bootstrap.dcs.", "spec.", "patroni.", "dynamicConfiguration."})
        if (key.starts_with(outer)) key.erase(0, outer.size());
      if (is_modelled(one.key) && (key != one.key || (is_local && !entry.is_bootstrap))) {
        settings_.no_effect.push_back({one.key, entry.origin, "", say(kOnlyDynamic)});
        settings_.warnings.add(warning_at(entry.origin, say(kOnlyDynamic)));
        continue;
      }
      has_live_values_ = has_live_values_ || (!is_local && key == "ttl");
      put(key, entry);
      entries_.emplace(key.substr(0, key.find('.')), entry);
    }
  }

  void add_line(std::string_view line, const Origin& origin) {
    const std::vector<std::string> words = conf_words(line);
    if (words[0].starts_with("include"))
      return settings_.warnings.add(warning_at(origin, say(kIncludeUnread)));
    if (words[0] == "conninfo") {
      constexpr std::string_view kTimeout = "connect_timeout";
      if (const std::size_t at = line.rfind(kTimeout); at != std::string_view::npos)
        put(std::string(kTimeout), {conf_words(line.substr(at, line.find('&', at) - at))[1], origin});
    }
    if (words[0] != "sentinel") return put(words[0], {words[1], origin});
    const bool monitors = lower_case(words[1]) == "monitor";
    const std::string key = monitors ? "quorum" : lower_case(words[1]);
    if (is_modelled(key) && settings_.root.empty()) settings_.root = words[2];
    if (words[2] == settings_.root) put(key, {words[monitors ? 5 : 3], origin});
    else if (is_modelled(key)) settings_.warnings.add(warning_at(origin, say(kOtherMaster)));
  }

  void finish_patroni() {
    for (const DatabaseKey& key : database_keys())
      if (const Entry* const entry = find(key.key);
          has_live_values_ && entry != nullptr && entry->is_bootstrap)
        drop(std::string(key.key), say(kReplacedValue));
    const std::string commit = "postgresql.parameters.synchronous_commit",
                      names = "postgresql.parameters.synchronous_standby_names";
    reject_if(is_on("synchronous_mode") && (value(commit) == "local" || switch_in(value(commit)) == false),
              commit);
    reject_if(!is_on("synchronous_mode") && !value(names).empty(), names);
    reject_if(value("synchronous_mode") == "quorum", "synchronous_mode", kQuorumHint);
    reject_if(is_on("pause"), "pause");
    reject_if(find("standby_cluster") != nullptr, "standby_cluster");
    if (is_on("synchronous_mode_strict") && !is_on("synchronous_mode"))
      settings_.no_effect.push_back({"synchronous_mode_strict", entries_.at("synchronous_mode_strict").origin,
                                     "", say(kNeedsOtherKey, "synchronous_mode")});
    for (const char* key : {"etcd.host", "etcd3.host"})
      if (const Entry* const host = find(key))
        settings_.warnings.add(warning_at(host->origin, say(kOneStore)));
    if (!has_live_values_) settings_.assumed.push_back(say(kOnlyBootstrap));
    if (!value("watchdog.mode").starts_with("require")) settings_.assumed.push_back(say(kNoWatchdog));
  }

  void finish_repmgr() {
    const std::string count = "child_nodes_connected_min_count", command = "child_nodes_disconnect_command";
    settings_.assumed.push_back(say(kAsynchronous));
    if (value(count) == "-1") entries_.erase(count);
    reject_if(!value(command).empty() && is_on("child_nodes_connected_include_witness"),
              "child_nodes_connected_include_witness");
    if (value(command).empty()) drop(count, say(kNeedsOtherKey, command));
    else settings_.assumed.push_back(say(kStopsServer));
    if (find("connect_timeout") == nullptr && value("failover") == "automatic")
      settings_.warnings.add(warning_at({last_file_}, say(kNoConnectTimeout)));
    if (const Entry* const location = find("location"); location != nullptr && location->value != "default") {
      settings_.parameters.values[kLocation] = "zone";
      settings_.read.push_back({"location", location->origin});
      settings_.assumed.push_back(say(kZonesAreLocations));
    }
  }

  void finish_redis() {
    reject_if(is_on("cluster-enabled"), "cluster-enabled");
    if (settings_.root.empty()) settings_.root = "mymaster";
    if (server_file_.empty() && find("appendonly") == nullptr)
      return settings_.warnings.add(warning_at({last_file_}, say(kOtherFile)));
    if (is_on("appendonly")) return;
    settings_.parameters.values["primary-replica.appendonly"] = "false";
    if (const Entry* const save = find("save"); save != nullptr && save->value.empty())
      settings_.read.push_back({"save", save->origin, "\"\""});
    else
      settings_.warnings.add(warning_at({server_file_.empty() ? last_file_ : server_file_}, say(kSnapshots)));
  }

  /// Throws BadInput, which does not quote the value.
  static std::string parameter_value(const DatabaseKey& key, const Entry& entry) {
    using Kind = DatabaseKey::Kind;
    const std::string& text = entry.value;
    const auto require = [&](bool is_valid, std::string_view words) {
      if (!is_valid) refuse_at(entry.origin, say(kWantsWord, key.key, words), say(kFillTemplate));
    };
    if (key.kind == Kind::flag) {
      require(switch_in(text).has_value(), key.family == Family::redis ? "yes, no" : "true, false");
      return fmt::to_string(switch_in(text) == true);
    }
    if (key.kind == Kind::mode) {
      require(text == "manual" || text == "automatic", "manual, automatic");
      return text;
    }
    if (key.kind == Kind::watchdog) {
      const bool is_required = text == "required" || text == "require";
      require(is_required || text == "automatic" || text == "auto" || switch_in(text) == false,
              "off, automatic, required");
      return fmt::to_string(is_required);
    }
    const std::int64_t most = key.kind == Kind::bytes          ? std::int64_t{1} << 50
                              : key.kind == Kind::milliseconds ? 3'600'000
                              : key.kind == Kind::seconds      ? 3600
                                                               : 100;
    const std::int64_t number = parse_number<std::int64_t>(text).value_or(-1);
    if (number < key.least || number > most)
      refuse_at(entry.origin, say(kWantsNumber, key.key, key.least, most), say(kFillTemplate));
    if (key.kind == Kind::milliseconds) return time_value(std::chrono::milliseconds{number});
    return fmt::format("{}{}", number, key.kind == Kind::seconds ? "s" : key.kind == Kind::bytes ? "B" : "");
  }

  Settings settings_;
  std::map<std::string, Entry, std::less<>> entries_;
  /// The second one has no line for Sentinel.
  std::string last_file_, server_file_;
  /// A file is the output of `patronictl show-config`.
  bool has_live_values_ = false;
};

}  // namespace

std::optional<Family> database_of(const SourceFile& file) {
  constexpr std::pair<std::string_view, Family> kTellingKeys[] = {{"loop_wait", Family::patroni},
                                                                  {"retry_timeout", Family::patroni},
                                                                  {"synchronous_mode", Family::patroni},
                                                                  {"restapi", Family::patroni},
                                                                  {"dcs", Family::patroni},
                                                                  {"patroni", Family::patroni},
                                                                  {"conninfo", Family::repmgr},
                                                                  {"promote_command", Family::repmgr},
                                                                  {"reconnect_attempts", Family::repmgr},
                                                                  {"repmgr", Family::repmgr},
                                                                  {"sentinel", Family::redis},
                                                                  {"appendonly", Family::redis},
                                                                  {"replicaof", Family::redis},
                                                                  {"requirepass", Family::redis},
                                                                  {"masterauth", Family::redis},
                                                                  {"min-replicas-to-write", Family::redis},
                                                                  {"redis", Family::redis}};
  std::optional<Family> found;
  for (const Statement& line : statements_of(file.text)) {
    const std::vector<std::string> words = conf_words(line.text);
    // The texts inside a ConfigMap are examined one by one.
    if (words[0].starts_with("akka") || words[0].starts_with("pekko") ||
        (words[0] == "kind:" && words[1] == "ConfigMap"))
      return {};
    for (const auto& [key, family] : kTellingKeys)
      if (!found && words[1] != "{" &&
          words[0] == fmt::format("{}{}", key, family == Family::patroni ? ":" : ""))
        found = family;
  }
  for (const auto& [key, family] : kTellingKeys)
    if (const std::filesystem::path name = lower_case(file.path);
        !found && name.stem() == key && (family == Family::patroni) != (name.extension() == ".conf") &&
        file.text.find('{') == std::string::npos)
      found = family;
  return found;
}

Settings database_settings(const std::vector<DatabaseFile>& files) {
  const DatabaseFile& first = files.front();
  DatabaseReader reader(first.family);
  for (const DatabaseFile& file : files) {
    if (file.family != first.family)
      refuse_at({file.source.path},
                say(kTwoManagers, Product{file.family}.name(), printable(first.source.path),
                    Product{first.family}.name()),
                say(kOneManagerHint));
    reader.add(file.source);
  }
  return reader.finish();
}

}  // namespace netsplit::config
