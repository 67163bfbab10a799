#pragma once
// Finds the right place of a key of Patroni that has the wrong indentation.

#include <cstdint>
#include <optional>
#include <string>

namespace netsplit::config {

/// Where Patroni reads a key: in patroni.yml, in the dynamic settings, or in both.
enum class KeyPlace : std::uint8_t { local_file, store, both };

struct MisplacedKey {
  /// As it stands, and as it should. Neither has the keys inside of it, which can be the user's own words.
  std::string key, right;
  KeyPlace place;
  /// In its right place, it can change the result.
  bool has_bearing;
};

/// `key` is without "bootstrap.dcs.". Nothing if Patroni reads it there, or if netsplit does not know it.
std::optional<MisplacedKey> misplaced_patroni_key(const std::string& key);

/// The name of a key in the lists of Section::patroni, which have etcd3 as etcd.
std::string listed_patroni_key(const std::string& key);

}  // namespace netsplit::config
