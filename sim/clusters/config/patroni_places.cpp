#include "sim/clusters/config/patroni_places.hpp"

#include <algorithm>

#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/known_keys.hpp"

namespace netsplit::config {
namespace {

constexpr std::string_view kOfServer = "postgresql.", kOfParameters = "postgresql.parameters.";
/// A key can have slipped out of one of these sections, or into one. The inner ones are first.
constexpr std::string_view kFormerSections[] = {"bootstrap.postgresql.parameters.",
                                                "bootstrap.postgresql.",
                                                "bootstrap.",
                                                kOfParameters,
                                                kOfServer,
                                                "watchdog.",
                                                "etcd.",
                                                "etcd3.",
                                                ""},
                           kRightSections[] = {"",          kOfServer, kOfParameters,
                                               "watchdog.", "tags.",   "restapi."};

bool is_modelled_by_patroni(std::string_view key) {
  return std::ranges::any_of(database_keys(), [&](const DatabaseKey& one) {
    return one.key == key && one.family == Family::patroni;
  });
}

/// With a value that is not the usual one.
Bearing bearing_in_patroni(const std::string& key) {
  if (is_modelled_by_patroni(key)) return Bearing::decisive;
  if (key.starts_with(kOfParameters))
    return bearing_of(Section::postgres, key.substr(kOfParameters.size()), "?");
  return bearing_of(Section::patroni, listed_patroni_key(key), "?");
}

/// A pattern proves nothing here. Any name fits that of the tags, and so would a key of a later release.
bool is_surely_known(const std::string& key) {
  if (is_modelled_by_patroni(key)) return true;
  if (key.starts_with(kOfParameters))
    return is_listed_key(Section::postgres, key.substr(kOfParameters.size()));
  if (key.starts_with("tags.") || key.starts_with("restapi.")) return is_listed_key(Section::patroni, key);
  return bearing_in_patroni(key) != Bearing::unknown;
}

KeyPlace place_of_key(std::string_view key) {
  constexpr std::string_view kLocal[] = {"name",      "scope", "namespace", "log",  "ctl",   "restapi",
                                         "bootstrap", "tags",  "watchdog",  "etcd", "etcd3", "citus"};
  if (key.starts_with(kOfServer)) return KeyPlace::both;
  return std::ranges::contains(kLocal, key.substr(0, key.find('.'))) ? KeyPlace::local_file : KeyPlace::store;
}

}  // namespace

std::optional<MisplacedKey> misplaced_patroni_key(const std::string& key) {
  const bool is_unknown = bearing_in_patroni(key) == Bearing::unknown;
  // The lists accept all keys below bootstrap, so only a modelled one stands out there.
  if (!is_unknown && !key.starts_with("bootstrap.")) return {};
  const std::string_view former = *std::ranges::find_if(
      kFormerSections, [&](std::string_view section) { return key.starts_with(section); });
  const std::string name = key.substr(former.size());
  for (const std::string_view section : kRightSections) {
    const std::string right = std::string(section) + name;
    if (is_unknown ? !is_surely_known(right) : !is_modelled_by_patroni(right)) continue;
    const bool is_whole = is_modelled_by_patroni(right) || right.starts_with(kOfParameters);
    const std::string shown = is_whole ? name : name.substr(0, name.find('.'));
    return MisplacedKey{std::string(former) + shown, std::string(section) + shown, place_of_key(right),
                        bearing_in_patroni(right) == Bearing::decisive};
  }
  return {};
}

std::string listed_patroni_key(const std::string& key) {
  return key.starts_with("etcd3.") ? "etcd" + key.substr(key.find('.')) : key;
}

}  // namespace netsplit::config
