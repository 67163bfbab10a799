// Reads patroni.yml, the dynamic settings of a running cluster, and these settings in a chart or a manifest.
// Source: Patroni 4.0, config.py, _build_effective_configuration.

#include <algorithm>
#include <set>

#include "sim/base/ascii.hpp"
#include "sim/base/comma_list.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/database_reader.hpp"
#include "sim/clusters/config/formats.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/clusters/config/patroni_hosts.hpp"
#include "sim/clusters/config/patroni_places.hpp"

namespace netsplit::config {
namespace {

constexpr Text kOnlyDynamic{
    "Patroni reads this key only directly under bootstrap.dcs, or from patronictl edit-config",
    "Patroni solo lee esta clave justo debajo de bootstrap.dcs, o de patronictl edit-config"},
    kOnlyLocal{"Patroni reads this key only at the top of patroni.yml",
               "Patroni solo lee esta clave en el primer nivel de patroni.yml"},
    kSetByOperator{"the operator overwrites it with {}", "el operador la sobrescribe con {}"},
    kLiveValuesWin{"the running cluster's settings override it",
                   "prevalecen los ajustes del clúster en marcha"},
    kOnlyBootstrap{
        "The files still have the running cluster's values. To be sure, also name the output of patronictl show-config.",
        "Los archivos aún tienen los valores del clúster en marcha. Para asegurarse, indique también la salida de patronictl show-config."},
    kNoWatchdog{"There is no watchdog, because watchdog.mode is not required.",
                "No hay watchdog, porque watchdog.mode no vale required."},
    kPatroniVersion{"The cluster runs Patroni 4", "El clúster usa Patroni 4"},
    kUnreadValue{"{} has no plain value here. Look for an unclosed quote above it",
                 "{} no tiene aquí un valor simple. Busque más arriba unas comillas sin cerrar"},
    kOneStore{
        "this names one address of etcd, so the runs have one member. If etcd has more, name their zones in {}",
        "aquí figura una sola dirección de etcd, así que las ejecuciones tienen un miembro. Si tiene más, indique sus zonas en {}"},
    kOperatorStore{"the operator keeps the leader key in Kubernetes, and netsplit models only etcd",
                   "el operador guarda la clave de líder en Kubernetes, y netsplit solo modela etcd"},
    kReviewSource{"review the cluster that this one follows", "revise el clúster al que sigue este"},
    kOutsideSection{"netsplit does not know whether it reaches Patroni",
                    "netsplit no sabe si llega a Patroni"},
    kUnflushed{
        "the runs treat off as local. With off, any crash of the primary also loses its last 600 ms of commits",
        "las ejecuciones tratan off como local. Con off, cualquier caída del primario pierde además sus últimos 600 ms de transacciones"},
    kNoSuchValue{"PostgreSQL has no such value", "PostgreSQL no admite ese valor"},
    kNoQuorum{"before version 4.0, Patroni takes synchronous_mode: quorum for false",
              "antes de la versión 4.0, Patroni entiende synchronous_mode: quorum como false"};

constexpr std::string_view kParameters = "postgresql.parameters.", kBootstrapped = "bootstrap.dcs.";
constexpr const char* kCommitKey = "postgresql.parameters.synchronous_commit";

/// The sources of a value. A later one overrides an earlier one.
enum PatroniLayer : std::uint8_t { kFromBootstrap, kFromManifest, kFromDynamic, kFromLocal };

/// Where a file has Patroni's settings.
enum class Wrapping : std::uint8_t { none, chart, manifest };

bool is_patroni_key(std::string_view key) {
  return std::ranges::any_of(database_keys(), [&](const DatabaseKey& one) {
    return one.key == key && one.family == Family::patroni;
  });
}

bool is_below(std::string_view key, std::initializer_list<std::string_view> sections) {
  return std::ranges::any_of(sections, [&](std::string_view section) { return key.starts_with(section); });
}

/// Such as ${HOSTS}, <hosts>, __HOSTS__ or ETCD_HOSTS.
bool is_placeholder(std::string_view address) {
  return address.find_first_of("{$<%") != std::string_view::npos || address.starts_with("__") ||
         std::ranges::none_of(address, [](char c) { return is_digit(c) || (c >= 'a' && c <= 'z'); });
}

bool has_section_at(const std::vector<YamlValue>& values, std::string_view root) {
  return std::ranges::any_of(values, [&](const YamlValue& one) {
    if (!one.path.starts_with(root)) return false;
    const std::string_view key = std::string_view(one.path).substr(root.size());
    return is_patroni_key(key) || key == "scope" ||
           is_below(key, {kBootstrapped, kParameters, "restapi.", "etcd.host", "etcd3.host", "dcs.",
                          "dynamicConfiguration.", "postgresql.use_slots"});
  });
}

std::optional<Wrapping> wrapping_of(const std::vector<YamlValue>& values) {
  if (std::ranges::any_of(values,
                          [](const YamlValue& one) { return one.path.starts_with(".spec.patroni."); }))
    return Wrapping::manifest;
  if (has_section_at(values, ".patroni.")) return Wrapping::chart;
  return has_section_at(values, ".") ? std::optional(Wrapping::none) : std::nullopt;
}

/// Patroni's name for a value of a file. Empty if the value is not for Patroni.
std::string patroni_key_of(const YamlValue& value, Wrapping wrapping) {
  constexpr std::pair<std::string_view, std::string_view> kOfManifests[] = {
      {".spec.patroni.dynamicConfiguration.", ""},
      {".spec.patroni.leaderLeaseDurationSeconds", "ttl"},
      {".spec.patroni.syncPeriodSeconds", "loop_wait"},
      {".spec.patroni.port", "restapi.port"},
      {".spec.patroni.logging.", "log."},
      {".spec.patroni.switchover.", "ctl."},
      {".spec.patroni.initdb.", "bootstrap.initdb."},
      {".spec.patroni.pg_hba", "postgresql.pg_hba"},
      {".spec.patroni.", ""},
      {".spec.postgresql.parameters.", kParameters},
      {".spec.config.parameters.", kParameters}};
  constexpr std::pair<std::string_view, std::string_view> kOfCharts[] = {{".patroni.dynamicConfiguration.",
                                                                          ""},
                                                                         {".patroni.", ""}},
                                                          kOfFiles[] = {{".dynamicConfiguration.", ""},
                                                                        {".", ""}};
  using Prefixes = std::span<const std::pair<std::string_view, std::string_view>>;
  for (const auto& [outer, inner] : wrapping == Wrapping::manifest ? Prefixes(kOfManifests)
                                    : wrapping == Wrapping::chart  ? Prefixes(kOfCharts)
                                                                   : Prefixes(kOfFiles))
    if (value.path.starts_with(outer)) return std::string(inner) + value.path.substr(outer.size());
  return "";
}

/// An unknown section is listed once, by its own name.
DatabaseEntries::Lookup patroni_lookup(const std::string& key) {
  if (key.starts_with(kParameters)) return {Section::postgres, key.substr(kParameters.size()), key};
  // postgresql.parameters_primary and its siblings override the parameters for one role.
  if (const std::size_t dot = key.find('.', kParameters.size());
      key.starts_with("postgresql.parameters_") && dot != std::string::npos)
    return key.contains(".synchronous_")
               ? DatabaseEntries::Lookup{Section::patroni, key, key}
               : DatabaseEntries::Lookup{Section::postgres, key.substr(dot + 1), key};
  const bool is_known_section =
      is_below(key, {"postgresql.", "watchdog.", "tags.", "etcd.", "etcd3.", "restapi."});
  return {Section::patroni, listed_patroni_key(key),
          key.substr(0, key.find('.', is_known_section ? key.find('.') + 1 : 0))};
}

class PatroniReader {
 public:
  PatroniReader(const std::vector<DatabaseFile>& files, const Product& product) : entries_(product) {
    for (const DatabaseFile& file : files) {
      std::vector<YamlValue> values = values_of(file.source);
      const std::optional<Wrapping> wrapping = wrapping_of(values);
      if (!wrapping || file.is_partial) add_unread_file(file.source.path, entries_.settings);
      if (wrapping) files_.push_back({&file.source, std::move(values), *wrapping, file.is_of_other_host});
      // patronictl takes the cluster's name from this key.
      if (std::string& own = entries_.settings.program_file; own.empty() && wrapping == Wrapping::none &&
                                                             file.is_plain_file() &&
                                                             files_.back().has_key({"scope"}))
        own = file.source.path;
    }
  }

  Settings read(const FieldNames& names) {
    for (auto file = files_.begin(); file != files_.end(); ++file) {
      const bool precedes_other = std::next(file) != files_.end();
      file->is_live = file->is_dynamic() && !(precedes_other && file->may_be_changes());
    }
    entries_.settings.is_complete = std::ranges::any_of(files_, [](const File& file) {
      return file.is_live && (file.has_key({"ttl"}) || file.is_printed());
    });
    has_live_values_ = std::ranges::any_of(files_, &File::is_live);
    for (std::size_t f = 0; f < files_.size(); ++f) add(files_[f], -static_cast<int>(f));
    Settings& settings = entries_.settings;
    read_synchronous_mode();
    hosts_.describe(entries_);
    if (entries_.is_on("pause")) entries_.reject("pause");
    if (!standby_key_.empty()) entries_.reject(standby_key_);
    if (auto& refusal = settings.unsupported; refusal && refusal->key == standby_key_)
      refusal = {"standby_cluster", refusal->origin, "", say(kReviewSource)};
    if (!has_live_values_) settings.assumed.push_back(say(kOnlyBootstrap));
    if (!entries_.value("watchdog.mode").starts_with("require")) settings.assumed.push_back(say(kNoWatchdog));
    if (settings.product.version[0] == kLatest)
      settings.assumed.push_back(names.sentence(say(kPatroniVersion), Field::product));
    if (settings.product.version < kAdjustingPatroni) settings.parameters.values[kAdjustsTimers] = "false";
    settings.defects = patroni_defects(
        settings.product.version,
        {.uses_etcd3 = std::ranges::none_of(files_, [](const File& file) { return file.has_key({"etcd."}); }),
         .is_synchronous =
             entries_.is_on("synchronous_mode") || entries_.value("synchronous_mode") == "quorum"});
    if (settings.arbiters && settings.arbiters->number == 1)
      settings.warnings.add(
          warning_at(settings.arbiters->source.origin, say(kOneStore, names.of(Field::arbiter_zones))));
    return entries_.finish(patroni_lookup);
  }

 private:
  struct File {
    const SourceFile* source;
    std::vector<YamlValue> values;
    Wrapping wrapping;
    bool is_of_other_host = false;
    /// It has all dynamic settings, as the output of `patronictl show-config` does.
    bool is_live = false;

    bool has_key(std::initializer_list<std::string_view> starts) const {
      return std::ranges::any_of(
          values, [&](const YamlValue& one) { return is_below(patroni_key_of(one, wrapping), starts); });
    }
    bool is_local() const {
      return wrapping != Wrapping::manifest &&
             has_key({"scope", "restapi.", "bootstrap.", "postgresql.data_dir"});
    }
    bool is_dynamic() const { return wrapping == Wrapping::none && !is_local(); }
    /// Patroni prints JSON, or YAML with sorted keys and without a comment.
    bool is_printed() const {
      const std::string& text = source->text;
      const auto top_key = [](const YamlValue& one) { return one.path.substr(0, one.path.find('.', 1)); };
      return is_dynamic() && !text.starts_with('#') && !text.contains("\n#") &&
             (text.find_first_not_of(" \n") == text.find('{') || std::ranges::is_sorted(values, {}, top_key));
    }
    /// A user tries a change by naming a file with only those keys before the others.
    bool may_be_changes() const {
      constexpr std::size_t kMostChanges = 2;
      return !has_key({"ttl"}) && (!is_printed() || values.size() <= kMostChanges);
    }
  };

  /// Throws BadInput.
  static std::vector<YamlValue> values_of(const SourceFile& file) {
    const bool is_template = file.text.contains("{{") || file.text.contains("{%");
    const auto refuse_template = [&] {
      if (is_template) refuse_at({file.path}, say(kWrapperUnread), live_settings_hint(Family::patroni));
    };
    std::vector<YamlValue> values;
    try {
      values = read_yaml(file);
    } catch (const BadInput&) {
      refuse_template();
      throw;
    }
    std::set<std::string_view> keys;
    for (const YamlValue& one : values) keys.insert(one.key);
    for (const Statement& line : statements_of(file.text))
      if (const std::string_view key = line.text.substr(0, line.text.find(": "));
          is_patroni_key(key) && !keys.contains(key)) {
        refuse_template();
        refuse_at({file.path, line.line}, say(kUnreadValue, key));
      }
    return values;
  }

  void ignore(const std::string& key, const Origin& origin, const UserText& why, bool warns = false) {
    entries_.settings.no_effect.push_back({key, origin, "", why});
    if (warns) entries_.settings.warnings.add(warning_at(origin, why));
  }

  /// `order` is lower for a later file.
  void add(const File& file, int order) {
    const bool is_local = file.is_local(), is_printed = file.is_printed();
    // A chart or a playbook may move its keys to their places.
    const bool is_for_patroni =
        file.wrapping == Wrapping::none && (is_local || is_printed || file.has_key({"ttl"}));
    const bool is_live = file.is_live && is_for_patroni;
    const PatroniLayer layer = is_local                          ? kFromLocal
                               : file.wrapping == Wrapping::none ? kFromDynamic
                                                                 : kFromManifest;
    for (const YamlValue& one : file.values) {
      std::string key = patroni_key_of(one, file.wrapping);
      const Origin origin{file.source->path, one.line};
      const bool is_bootstrap = key.starts_with(kBootstrapped);
      if (is_bootstrap) key.erase(0, kBootstrapped.size());
      if (key.starts_with(kParameters)) key = lower_case(key);
      const PatroniLayer own = is_bootstrap ? kFromBootstrap : layer;
      const std::optional<MisplacedKey> misplaced = misplaced_patroni_key(key);
      if (file.is_of_other_host) {
        if (!one.is_replaced && !is_bootstrap) hosts_.add(key, one.text, origin, order);
      } else if (key.empty()) {
        note_outside(one, origin);
      } else if (one.is_replaced || (has_live_values_ && own < kFromDynamic)) {
        entries_.put_overridden(key, {one.text, origin},
                                say(one.is_replaced ? kReplacedValue : kLiveValuesWin));
      } else if (entries_.is_modelled(one.key) && !key.starts_with("x-") &&
                 (key != one.key || own == kFromLocal)) {
        ignore(one.key, origin, say(kOnlyDynamic), true);
      } else if (misplaced && is_for_patroni) {
        const bool needs_store = is_local && misplaced->place != KeyPlace::local_file &&
                                 (is_bootstrap || misplaced->place == KeyPlace::store);
        if (!std::ranges::contains(entries_.settings.no_effect, misplaced->key, &KeyNote::key))
          ignore(misplaced->key, origin,
                 say(kRightKey, std::string(needs_store ? kBootstrapped : "") + misplaced->right));
      } else if (misplaced && !misplaced->has_bearing) {
        continue;
      } else if (is_below(key, {"watchdog.", "tags.", kAllowlistKey}) && (own <= kFromManifest || is_live)) {
        ignore(key, origin, say(kOnlyLocal), true);
      } else if (one.path == ".spec.patroni.dynamicConfiguration.ttl" ||
                 one.path == ".spec.patroni.dynamicConfiguration.loop_wait") {
        ignore(key, origin,
               say(kSetByOperator, key == "ttl" ? "leaderLeaseDurationSeconds" : "syncPeriodSeconds"));
      } else {
        hosts_.add(key, one.text, origin, order);
        if (key != kAllowlistKey) entries_.put(key, {one.text, origin, {own, order}});
        if (key.starts_with("standby_cluster.")) standby_key_ = key;
        if (key == "citus.group") citus_ = origin;
      }
    }
    count_hosts(file);
  }

  /// A value of a chart or a manifest that is not in Patroni's section.
  void note_outside(const YamlValue& value, const Origin& origin) {
    const bool is_standby = value.path.starts_with(".spec.standby.") && switch_in(value.text) != false;
    if (entries_.is_modelled(value.key) || value.key.starts_with("synchronous_") || is_standby)
      entries_.settings.add_unread(is_standby ? "standby" : value.key, origin, say(kOutsideSection));
  }

  /// The first file that has a number gives it.
  void count_hosts(const File& file) {
    Settings& settings = entries_.settings;
    std::set<std::string> stores;
    std::optional<KeyNote> store, replicas;
    std::size_t servers = 0;
    for (const YamlValue& one : file.values) {
      const std::string key = one.is_replaced ? "" : patroni_key_of(one, file.wrapping);
      const Origin origin{file.source->path, one.line};
      if (is_below(key, {"etcd.host", "etcd3.host", "etcd.url", "etcd3.url"})) {
        for (const std::string_view host : split_at_commas(one.text))
          if (!host.empty()) stores.emplace(host);
        store = store.value_or(KeyNote{key, origin});
      }
      if (one.path == ".spec.numberOfInstances" || one.path == ".spec.instances.replicas" ||
          (one.path == ".replicaCount" && file.wrapping == Wrapping::chart)) {
        servers += std::min<std::size_t>(parse_number<std::size_t>(one.text).value_or(0), kMostAssignments);
        replicas = replicas.value_or(KeyNote{one.key, origin});
      }
    }
    // A proxy or a template stands for any number of members.
    const bool is_open = entries_.is_on("etcd.use_proxies") || entries_.is_on("etcd3.use_proxies") ||
                         std::ranges::any_of(stores, is_placeholder);
    if (store && !is_open && !settings.arbiters) {
      settings.arbiters = {stores.size(), *store};
      hosts_.add_stores(stores, store->origin);
    }
    if (servers > 0 && !settings.servers) settings.servers = {servers, *replicas};
    if (file.wrapping == Wrapping::manifest)
      settings.add_unread("spec.patroni", {file.source->path}, say(kOperatorStore));
  }

  void read_synchronous_mode() {
    Settings& settings = entries_.settings;
    const std::string mode = "synchronous_mode",
                      names = std::string(kParameters) + "synchronous_standby_names";
    const bool has_quorum = settings.product.version >= kQuorumPatroni;
    if (citus_ && !has_live_values_ && entries_.find(mode) == nullptr)
      entries_.put(mode, {has_quorum ? "quorum" : "true", *citus_});
    if (entries_.value(mode) == "quorum" && !has_quorum) {
      settings.warnings.add(warning_at(entries_.find(mode)->origin, say(kNoQuorum)));
      entries_.drop(mode, say(kNoQuorum));
    }
    const bool is_synchronous = entries_.is_on(mode) || entries_.value(mode) == "quorum";
    if (!is_synchronous && !entries_.value(names).empty()) entries_.reject(names);
    if (const auto* const strict = entries_.find("synchronous_mode_strict");
        entries_.is_on("synchronous_mode_strict") && !is_synchronous)
      ignore("synchronous_mode_strict", strict->origin, say(kNeedsOtherKey, mode));
    if (switch_in(entries_.value(kCommitKey)) == false)
      settings.add_doubtful(kCommitKey, entries_.find(kCommitKey)->origin, say(kUnflushed));
    if (const std::string commit = entries_.value(kCommitKey);
        !commit.empty() && !switch_in(commit) && commit != "local" && commit != "remote_write" &&
        commit != "remote_apply") {
      settings.add_unread(kCommitKey, entries_.find(kCommitKey)->origin, say(kNoSuchValue));
      entries_.drop(kCommitKey, say(kNoSuchValue));
    }
  }

  DatabaseEntries entries_;
  std::vector<File> files_;
  PatroniHosts hosts_;
  bool has_live_values_ = false;
  /// A key below standby_cluster. May be empty.
  std::string standby_key_;
  std::optional<Origin> citus_;
};

}  // namespace

/// Sources: Patroni's pull request 2689, and the release notes of 3.1.2.
std::vector<UserText> patroni_defects(const Version& version, PatroniUse use) {
  constexpr Text kTakesKeyBack{
      "Before version 3.0.3, a primary that was cut off with a member of etcd can take the leader key back. All writes since the failover are then lost, also in the synchronous mode.",
      "Antes de la versión 3.0.3, un primario que quedó aislado con un miembro de etcd puede recuperar la clave de líder. Se pierden entonces todas las escrituras posteriores al relevo, también en modo síncrono."},
      kConfirmsAtRestart{
          "Before version 3.1.2, a restart of Patroni confirms the commits that wait for a replica. They are lost if another server was promoted meanwhile.",
          "Antes de la versión 3.1.2, un reinicio de Patroni confirma las transacciones que esperan a una réplica. Se pierden si entretanto se promovió otro servidor."};
  std::vector<UserText> defects;
  if (version < Version{3, 0, 3} && use.uses_etcd3) defects.push_back(say(kTakesKeyBack));
  if (version < Version{3, 1, 2} && use.is_synchronous) defects.push_back(say(kConfirmsAtRestart));
  return defects;
}

bool has_patroni_section(const std::vector<YamlValue>& values) { return wrapping_of(values).has_value(); }

Settings patroni_settings(const std::vector<DatabaseFile>& files, const Product& product,
                          const FieldNames& names) {
  return PatroniReader(files, product).read(names);
}

}  // namespace netsplit::config
