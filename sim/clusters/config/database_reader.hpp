#pragma once
// What the readers of Patroni, repmgr and Redis share: the value that counts for each key, and the step from
// these values to parameters.

#include <filesystem>

#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/known_keys.hpp"
#include "sim/clusters/config/yaml_values.hpp"

namespace netsplit::config {

inline constexpr Text kNeedsOtherKey{"it needs {}", "necesita {}"};
inline constexpr Text kReplacedValue{"another line or file overrides it",
                                     "prevalece otra línea u otro archivo"};

/// Reads true, on, yes and 1, and their opposites.
std::optional<bool> switch_in(std::string_view word);
/// Splits a line at spaces, equals signs and quotes. It returns at least six words, and the first is in lower
/// case.
std::vector<std::string> conf_words(std::string_view line);

bool is_include(const std::vector<std::string>& words);
/// Whether the line is an include that names that file. The files come from another machine, so only the end
/// of a path counts.
bool includes_file(const std::vector<std::string>& words, const std::filesystem::path& file);

class DatabaseEntries {
 public:
  struct Entry {
    /// In lower case. It may be a password.
    std::string value;
    Origin origin;
    /// Of two entries for a key, the higher one counts. Of two equal ones, the later counts.
    std::pair<int, int> rank{};
  };
  /// Where a key that netsplit does not model is looked up, and the name under which it is listed.
  struct Lookup {
    Section section;
    std::string key, listed_as;
  };

  explicit DatabaseEntries(const Product& product) : settings{product} {}

  void put(std::string key, Entry entry);
  /// Lists a modelled key as without effect, unless the value that counts is the same.
  void put_overridden(const std::string& key, Entry entry, const UserText& why);
  /// Null if the files do not set the key.
  const Entry* find(std::string_view key) const;
  std::string value(std::string_view key) const { return find(key) != nullptr ? find(key)->value : ""; }
  bool is_on(std::string_view key) const { return switch_in(value(key)) == true; }
  bool is_modelled(std::string_view key) const;
  /// Lists a key as without effect, and forgets it.
  void drop(const std::string& key, const UserText& why);
  /// Ends the review, because the key selects a mode that netsplit lacks.
  void reject(const std::string& key);

  /// Turns the modelled keys into parameters, and lists the others by their bearing. Throws BadInput.
  Settings finish(const std::function<Lookup(const std::string&)>& lookup_of);

  Settings settings;
  /// The user has left out a file with modelled keys, so a missing key need not have its real default.
  bool lacks_file = false;

 private:
  void note_other(const Lookup& lookup, const Entry& entry);
  bool equals_result(const std::string& key, const Entry& entry) const;

  struct Overridden {
    std::string key;
    Entry entry;
    UserText why;
  };
  std::vector<Overridden> overridden_;
  std::map<std::string, Entry, std::less<>> entries_;
};

/// The readers behind database_settings().
Settings patroni_settings(const std::vector<DatabaseFile>& files, const Product& product,
                          const FieldNames& names);
Settings repmgr_settings(const std::vector<DatabaseFile>& files, const Product& product);
Settings redis_settings(const std::vector<DatabaseFile>& files, const Product& product,
                        const SettingsRequest& request);

/// Whether the values have Patroni's settings at a place that patroni_settings() reads.
bool has_patroni_section(const std::vector<YamlValue>& values);

}  // namespace netsplit::config
