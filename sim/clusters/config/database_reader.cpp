#include "sim/clusters/config/database_reader.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/hocon_parser.hpp"

namespace netsplit::config {
namespace {

constexpr Text kWantsNumber{"{} needs a whole number from {} to {}, without a unit",
                            "{} necesita un número entero de {} a {}, sin unidad"},
    kWantsWord{"{} needs one of these values: {}", "{} necesita uno de estos valores: {}"},
    kMaybeTemplate{"if this file is a template, {}", "si este archivo es una plantilla, {}"},
    kWithoutKeyHint{"to review the other settings, remove this line from a copy",
                    "para revisar los demás ajustes, quite esta línea en una copia"},
    kAllAlike{"All hosts have these settings.", "Todas las máquinas tienen estos ajustes."},
    kNewKey{"{}. It knows those up to {}", "{}. Conoce las que hay hasta {}"},
    kMisspeltKey{"this key is unknown. Did you mean {}?", "esta clave no existe. ¿Quiso decir {}?"};

/// The spellings of former versions and of Valkey.
constexpr std::pair<std::string_view, std::string_view> kOtherSpellings[] = {
    {"master_start_timeout", "primary_start_timeout"},
    {"master_stop_timeout", "primary_stop_timeout"},
    {"min-slaves-to-write", "min-replicas-to-write"},
    {"min-slaves-max-lag", "min-replicas-max-lag"},
    {"slaveof", "replicaof"},
    {"repl-ping-slave-period", "repl-ping-replica-period"},
    {"primaryauth", "masterauth"},
    {"primaryuser", "masteruser"},
    {"sentinel.primary-reboot-down-after-period", "sentinel.master-reboot-down-after-period"},
    {"sentinel.known-slave", "sentinel.known-replica"}};

bool is_one_of(std::string_view word, std::initializer_list<std::string_view> words) {
  return std::ranges::contains(words, word);
}

/// Throws BadInput, which does not quote the value.
std::string parameter_value(const DatabaseKey& key, const DatabaseEntries::Entry& entry) {
  using Kind = DatabaseKey::Kind;
  const std::string& text = entry.value;
  const UserText hint = say(kMaybeTemplate, live_settings_hint(key.family));
  const auto either = [&](bool is_on, bool is_off, std::string_view words) {
    if (!is_on && !is_off) refuse_at(entry.origin, say(kWantsWord, key.key, words), hint);
    return fmt::to_string(is_on);
  };
  const bool is_on = switch_in(text) == true, is_off = switch_in(text) == false;
  switch (key.kind) {
    case Kind::flag: return either(is_on, is_off, key.family == Family::redis ? "yes, no" : "true, false");
    case Kind::synchronous: return either(is_on || text == "quorum", is_off, "true, false, quorum");
    case Kind::commit: return fmt::to_string(is_on || is_one_of(text, {"remote_write", "remote_apply"}));
    case Kind::allowlist: return fmt::to_string(!is_off);
    case Kind::mode: return either(text == "automatic", text == "manual", "manual, automatic"), text;
    case Kind::watchdog:
      return either(is_one_of(text, {"required", "require"}),
                    is_off || is_one_of(text, {"automatic", "auto", "disabled", "disable"}),
                    "off, automatic, required");
    case Kind::seconds:
    case Kind::milliseconds:
    case Kind::count:
    case Kind::bytes: break;
  }
  const std::int64_t most = key.kind == Kind::bytes          ? std::int64_t{1} << 50
                            : key.kind == Kind::milliseconds ? 3'600'000
                            : key.kind == Kind::seconds      ? 3600
                                                             : 100;
  const std::int64_t number = parse_number<std::int64_t>(text).value_or(-1);
  if (number < key.least || number > most)
    refuse_at(entry.origin, say(kWantsNumber, key.key, key.least, most), hint);
  if (key.kind == Kind::milliseconds) return time_value(std::chrono::milliseconds{number});
  return fmt::format("{}{}", number, key.kind == Kind::seconds ? "s" : key.kind == Kind::bytes ? "B" : "");
}

/// Real keys are often similar, so only one with a letter more or less counts. Empty if there is none.
std::string_view misspelt_key(std::string_view key, Family family) {
  for (const DatabaseKey& known : database_keys()) {
    const auto [shorter, longer] =
        key.size() < known.key.size() ? std::pair(key, known.key) : std::pair(known.key, key);
    if (known.family != family || longer.size() != shorter.size() + 1) continue;
    const auto common = static_cast<std::size_t>(
        std::mismatch(shorter.begin(), shorter.end(), longer.begin()).first - shorter.begin());
    if (longer.ends_with(shorter.substr(common))) return known.key;
  }
  return {};
}

}  // namespace

std::optional<bool> switch_in(std::string_view word) {
  if (is_one_of(word, {"true", "on", "yes", "1"})) return true;
  if (is_one_of(word, {"false", "off", "no", "0"})) return false;
  return {};
}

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

void DatabaseEntries::put(std::string key, Entry entry) {
  for (const auto& [other, usual] : kOtherSpellings)
    if (key == other) key = usual;
  if (key.starts_with("slave-")) key.replace(0, key.find('-'), "replica");
  entry.value = lower_case(entry.value);
  Entry& kept = entries_.emplace(key, entry).first->second;
  if (entry.rank >= kept.rank) std::swap(kept, entry);
  if (kept.value != entry.value) put_overridden(key, std::move(entry), say(kReplacedValue));
}

void DatabaseEntries::put_overridden(const std::string& key, Entry entry, const UserText& why) {
  entry.value = lower_case(entry.value);
  if (is_modelled(key)) overridden_.push_back({key, std::move(entry), why});
}

bool DatabaseEntries::equals_result(const std::string& key, const Entry& entry) const try {
  if (const Entry* const counting = find(key))
    return counting->value == entry.value ||
           (switch_in(entry.value) && switch_in(entry.value) == switch_in(counting->value));
  const DatabaseKey& known = *std::ranges::find(database_keys(), key, &DatabaseKey::key);
  return without_defaults({{std::string(known.parameter), parameter_value(known, entry)}}).empty();
} catch (const BadInput&) {
  return false;  // A wrong value is no error where it has no effect.
}

const DatabaseEntries::Entry* DatabaseEntries::find(std::string_view key) const {
  const auto found = entries_.find(key);
  return found == entries_.end() ? nullptr : &found->second;
}

bool DatabaseEntries::is_modelled(std::string_view key) const {
  return std::ranges::any_of(database_keys(), [&](const DatabaseKey& one) {
    return one.key == key && one.family == settings.product.family;
  });
}

void DatabaseEntries::drop(const std::string& key, const UserText& why) {
  if (const auto entry = entries_.extract(key); !entry.empty())
    settings.no_effect.push_back({key, entry.mapped().origin, "", why});
}

void DatabaseEntries::reject(const std::string& key) {
  const Entry entry = entries_.extract(key).mapped();
  settings.unsupported = {key, entry.origin, "", say(kWithoutKeyHint)};
}

void DatabaseEntries::note_other(const Lookup& lookup, const Entry& entry) {
  const Bearing bearing = bearing_of(lookup.section, lookup.key, entry.value);
  if (bearing == Bearing::none) return;
  const std::string_view meant = misspelt_key(lookup.listed_as, settings.product.family);
  if (bearing != Bearing::unknown &&
      !std::ranges::contains(settings.not_modelled, lookup.listed_as, &KeyNote::key))
    settings.not_modelled.push_back({is_plain_key(lookup.listed_as) ? lookup.listed_as : "…", entry.origin});
  if (bearing == Bearing::slight) return;
  UserText remark = say(bearing == Bearing::unknown ? kUnknownKey : kDecisiveKey);
  if (const std::string_view release = newest_release(lookup.section);
      bearing == Bearing::unknown && !release.empty())
    remark = say(kNewKey, remark, release);
  if (!meant.empty()) settings.warnings.add(warning_at(entry.origin, remark = say(kMisspeltKey, meant)));
  settings.add_doubtful(lookup.listed_as, entry.origin, remark);
}

Settings DatabaseEntries::finish(const std::function<Lookup(const std::string&)>& lookup_of) {
  settings.assumed.insert(settings.assumed.begin(), say(kAllAlike));
  Values& values = settings.parameters.values;
  for (const DatabaseKey& key : database_keys()) {
    if (key.family != settings.product.family) continue;
    const Entry* const entry = find(key.key);
    if (entry == nullptr) {
      if (!key.real_default.empty() && !lacks_file) values[std::string(key.parameter)] = key.real_default;
      continue;
    }
    // Since version 3.2, Patroni raises a timer of 0 to its least value, as it does one of 1.
    const bool is_raised = key.family == Family::patroni && key.kind == DatabaseKey::Kind::seconds &&
                           key.least > 0 && entry->value == "0" && !values.contains(kAdjustsTimers);
    values[std::string(key.parameter)] = is_raised ? "1s" : parameter_value(key, *entry);
    if (key.kind == DatabaseKey::Kind::synchronous && entry->value == "quorum")
      values[kQuorumCommit] = "true";
    settings.read.push_back({std::string(key.key), entry->origin, entry->value});
  }
  for (const auto& [key, entry] : entries_)
    if (!is_modelled(key)) note_other(lookup_of(key), entry);
  for (const Overridden& one : overridden_)
    if (!equals_result(one.key, one.entry))
      settings.no_effect.push_back({one.key, one.entry.origin, "", one.why});
  values = without_defaults(values);
  return std::move(settings);
}

}  // namespace netsplit::config
