#include "sim/clusters/config/database_settings.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/database_reader.hpp"
#include "sim/clusters/config/formats.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/scenario/json.hpp"
#include "sim/scenario/json_source.hpp"

namespace netsplit::config {
namespace {

constexpr Text kTwoManagers{"these are settings of {}, but {} has settings of {}",
                            "estos ajustes son de {}, pero {} tiene ajustes de {}"},
    kOneManagerHint{"name the files of one cluster", "indique los archivos de un solo clúster"},
    kLivePatroni{"review the live settings: on a server, run `patronictl show-config > live.yml`",
                 "revise los ajustes en uso: en un servidor, ejecute `patronictl show-config > live.yml`"},
    kLiveRepmgr{"review the repmgr.conf of a running server. `ps -C repmgrd -o args` shows its path",
                "revise el repmgr.conf de un servidor en marcha. `ps -C repmgrd -o args` muestra su ruta"},
    kLiveRedis{
        "review the live settings: on a server, run `redis-cli CONFIG GET '*' > redis.conf`. Add the sentinel.conf of a running sentinel, whose path `redis-cli -p 26379 INFO server` shows",
        "revise los ajustes en uso: en un servidor, ejecute `redis-cli CONFIG GET '*' > redis.conf`. Añada el sentinel.conf de un centinela en marcha, cuya ruta muestra `redis-cli -p 26379 INFO server`"};

constexpr std::pair<std::string_view, Family> kTellingKeys[] = {{"loop_wait", Family::patroni},
                                                                {"retry_timeout", Family::patroni},
                                                                {"synchronous_mode", Family::patroni},
                                                                {"restapi", Family::patroni},
                                                                {"etcd3", Family::patroni},
                                                                {"dcs", Family::patroni},
                                                                {"patroni", Family::patroni},
                                                                {"failsafe_mode", Family::patroni},
                                                                {"maximum_lag_on_failover", Family::patroni},
                                                                {"use_pg_rewind", Family::patroni},
                                                                {"conninfo", Family::repmgr},
                                                                {"promote_command", Family::repmgr},
                                                                {"reconnect_attempts", Family::repmgr},
                                                                {"repmgr", Family::repmgr},
                                                                {"sentinel", Family::redis},
                                                                {"appendonly", Family::redis},
                                                                {"replicaof", Family::redis},
                                                                {"slaveof", Family::redis},
                                                                {"requirepass", Family::redis},
                                                                {"masterauth", Family::redis},
                                                                {"primaryauth", Family::redis},
                                                                {"min-replicas-to-write", Family::redis},
                                                                {"min-slaves-to-write", Family::redis},
                                                                {"min-replicas-max-lag", Family::redis},
                                                                {"dbfilename", Family::redis},
                                                                {"maxmemory", Family::redis},
                                                                {"protected-mode", Family::redis},
                                                                {"redis", Family::redis},
                                                                {"valkey", Family::redis}};

bool is_patroni_json(std::string_view text) {
  constexpr std::string_view kPlaces[] = {"/loop_wait",
                                          "/retry_timeout",
                                          "/synchronous_mode",
                                          "/failsafe_mode",
                                          "/maximum_lag_on_failover",
                                          "/postgresql/use_pg_rewind",
                                          "/postgresql/use_slots",
                                          "/postgresql/parameters"};
  const bool has_key = std::ranges::any_of(kPlaces, [&](std::string_view place) {
    return text.contains(fmt::format("\"{}\"", place.substr(place.rfind('/') + 1)));
  });
  Problems ignored;
  const auto tree = has_key ? read_json(text, "", ignored) : std::nullopt;
  const auto has = [&](std::string_view place) { return tree->at(std::string(place)) != nullptr; };
  return tree && (std::ranges::any_of(kPlaces, has) || has("/bootstrap/dcs") || has("/spec/patroni"));
}

/// `patronictl show-config` prints only the keys that the cluster has stored, and none of them may be
/// telling.
bool has_only_dynamic_keys(std::string_view text) {
  bool has_setting = false;
  while (!text.empty()) {
    const std::string_view line = take_line(text), key = line.substr(0, line.find(':'));
    const bool is_setting = std::ranges::any_of(database_keys(), [&](const DatabaseKey& known) {
      return known.family == Family::patroni && known.key == key && key != line;
    });
    has_setting = has_setting || is_setting || key == "  parameters" || key == "  use_slots";
    if (!line.empty() && is_letter(line[0]) && !is_setting && key != "postgresql" && key != "slots")
      return false;
  }
  return has_setting;
}

}  // namespace

std::optional<Family> database_of(const SourceFile& file) {
  if (is_patroni_json(file.text)) return Family::patroni;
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
        !file.text.contains('{'))
      found = family;
  return !found && has_only_dynamic_keys(file.text) ? Family::patroni : found;
}

bool is_around_settings(const DatabaseFile& file) try {
  if (file.family != Family::patroni && format_of(file.source) != Format::yaml) return false;
  const std::vector<YamlValue> values = read_yaml(file.source);
  // An unclosed quote can hide the keys from the parser. Patroni's reader reports that.
  const bool has_top_key = std::ranges::any_of(database_keys(), [&](const DatabaseKey& key) {
    return file.source.text.contains(fmt::format("\n{}:", key.key));
  });
  return file.family != Family::patroni || !(has_patroni_section(values) || has_top_key);
} catch (const BadInput&) {
  return false;  // The database's reader reports it.
}

std::optional<Family> database_named_in(std::string_view text) {
  constexpr std::pair<std::string_view, Family> kNames[] = {
      {"patroni", Family::patroni}, {"spilo", Family::patroni}, {"repmgr", Family::repmgr},
      {"sentinel", Family::redis},  {"redis", Family::redis},   {"valkey", Family::redis},
      {"postgres", Family::patroni}};
  const std::string lower = lower_case(text);
  const auto has = [&](std::string_view name) { return lower.contains(name); };
  if (has("akka") || has("pekko")) return {};
  for (const auto& [name, family] : kNames)
    if (has(name)) return family;
  return {};
}

bool is_patroni_answer(const std::string& path) {
  Problems ignored;
  return is_patroni_json(read_json_bytes(path, ignored).value_or(""));
}

UserText live_settings_hint(Family family) {
  return say(family == Family::patroni ? kLivePatroni : family == Family::repmgr ? kLiveRepmgr : kLiveRedis);
}

void add_unread_file(const std::string& path, Settings& settings) {
  constexpr Text kPartlyRead{"netsplit does not read all settings of this chart, operator or template",
                             "netsplit no lee todos los ajustes de este chart, operador o plantilla"};
  const std::size_t before = settings.unread.size();
  settings.add_unread(WholeFile{}, {path}, say(kPartlyRead));
  if (settings.unread.size() > before)
    settings.warnings.add(warning_at({path}, say(kPartlyRead), live_settings_hint(settings.product.family)));
}

Settings database_settings(const std::vector<DatabaseFile>& files, const SettingsRequest& request) {
  const DatabaseFile& first = files.front();
  for (const DatabaseFile& file : files)
    if (file.family != first.family)
      refuse_at({file.source.path},
                say(kTwoManagers, Product{file.family}.name(), printable(first.source.path),
                    Product{first.family}.name()),
                say(kOneManagerHint));
  const Product product = request.product.value_or(Product{first.family});
  if (first.family == Family::patroni) return patroni_settings(files, product, request.names);
  return first.family == Family::repmgr ? repmgr_settings(files, product)
                                        : redis_settings(files, product, request);
}

}  // namespace netsplit::config
