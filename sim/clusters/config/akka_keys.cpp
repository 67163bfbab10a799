#include "sim/clusters/config/akka_keys.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/clusters/config/defaults.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/clusters/config/hocon_parser.hpp"
#include "sim/clusters/config/known_keys.hpp"
#include "sim/clusters/config/system_keys.hpp"

namespace netsplit::config {
namespace {

constexpr Text kOtherDetector{"the cluster uses cluster.failure-detector instead",
                              "el clúster usa cluster.failure-detector en su lugar"};
constexpr Text kUndefined{"{0} needs the undefined {2:variable|variables} {1}",
                          "{0} necesita {2:una variable|variables} sin definir: {1}"};
constexpr Text kUndefinedHint{"add --env NAME=VALUE, or name the file with the definition",
                              "añada --env NOMBRE=VALOR, o indique el archivo con la definición"},
    kDefineHint{"add the file with the definition, or write the value into a copy of this one",
                "añada el archivo con la definición, o escriba el valor en una copia de este"};

/// Source: apache/pekko, reference.conf of the modules cluster and cluster-tools.
constexpr AkkaKey kAkkaKeys[] = {
    {kProviderKey, ValueKind::word},
    // The model has a time, because a scenario turns auto-down on by its strategy.
    {.key = kAutoDownKey, .kind = ValueKind::time_or_off, .real_default = "off"},
    {kStrategyKey, ValueKind::word},
    {"split-brain-resolver.stable-after", ValueKind::time},
    {"split-brain-resolver.down-all-when-unstable", ValueKind::time_or_switch},
    {"split-brain-resolver.keep-majority.role", ValueKind::word},
    {"split-brain-resolver.static-quorum.quorum-size", ValueKind::count},
    {"split-brain-resolver.static-quorum.role", ValueKind::word},
    {"split-brain-resolver.keep-oldest.down-if-alone", ValueKind::boolean,
     "split-brain.strategy.keep-oldest.down-if-alone"},
    {"split-brain-resolver.keep-oldest.role", ValueKind::word},
    {"split-brain-resolver.keep-referee.address", ValueKind::word},
    {"split-brain-resolver.keep-referee.down-all-if-less-than-nodes", ValueKind::count,
     "split-brain.strategy.keep-referee.down-all-if-less-than-nodes"},
    {"split-brain-resolver.lease-majority.lease-implementation", ValueKind::word},
    {"split-brain-resolver.lease-majority.acquire-lease-delay-for-minority", ValueKind::time,
     "split-brain.strategy.lease-majority.acquire-lease-delay-for-minority"},
    {"split-brain-resolver.lease-majority.release-after", ValueKind::time,
     "split-brain.strategy.lease-majority.release-after"},
    {"split-brain-resolver.lease-majority.role", ValueKind::word},
    {"down-removal-margin", ValueKind::time_or_off},
    {"failure-detector.heartbeat-interval", ValueKind::time},
    {"failure-detector.threshold", ValueKind::number},
    {"failure-detector.max-sample-size", ValueKind::count},
    {"failure-detector.min-std-deviation", ValueKind::time},
    {"failure-detector.acceptable-heartbeat-pause", ValueKind::time},
    {"failure-detector.expected-response-after", ValueKind::time},
    {"failure-detector.monitored-by-nr-of-members", ValueKind::count},
    {"unreachable-nodes-reaper-interval", ValueKind::time},
    {"seed-node-timeout", ValueKind::time},
    {"retry-unsuccessful-join-after", ValueKind::time_or_off},
    {"shutdown-after-unsuccessful-join-seed-nodes", ValueKind::time_or_off},
    {"periodic-tasks-initial-delay", ValueKind::time},
    {"gossip-interval", ValueKind::time},
    {"leader-actions-interval", ValueKind::time},
    {"allow-weakly-up-members", ValueKind::time_or_switch},
    {"min-nr-of-members", ValueKind::count},
    {"quarantine-removed-node-after", ValueKind::time},
    {"prune-gossip-tombstones-after", ValueKind::time},
    {"singleton.hand-over-retry-interval", ValueKind::time},
    {"singleton.min-number-of-hand-over-retries", ValueKind::count}};

std::string_view last_key(std::string_view path) { return path.substr(path.rfind('.') + 1); }

/// Whether a key of this name is meant for the cluster wherever it stands. Other modules have the other names
/// too.
bool is_distinctive(std::string_view name) {
  constexpr std::string_view kNames[] = {
      kProviderKey,  kAutoDownKey,    "active-strategy",    "stable-after", "down-all-when-unstable",
      "quorum-size", "down-if-alone", "down-removal-margin"};
  return std::ranges::contains(kNames, name);
}

/// Returns the modelled key that a path below the root was probably meant to be. Empty if there is none.
std::string meant_key(std::string_view path) {
  const bool is_in_cluster = path.starts_with("cluster.");
  if (is_in_cluster) path.remove_prefix(path.find('.') + 1);
  const std::string_view name = last_key(path), parent = path.substr(0, path.size() - name.size());
  for (const AkkaKey& known : kAkkaKeys) {
    const std::string_view own[] = {last_key(known.key)};
    const bool is_beside = known.key.substr(0, known.key.size() - own[0].size()) == parent;
    const bool is_moved = name == own[0] && name != "role" &&
                          (is_distinctive(name) || is_beside || parent.empty() || parent == kResolverKeys);
    const bool is_misspelt = is_in_cluster && is_beside &&
                             std::abs(std::ssize(name) - std::ssize(own[0])) <= 3 && nearest(name, own);
    const std::string whole[] = {fmt::format("{}{}", is_in_cluster ? "" : "cluster.",
                                             known.key.substr(0, known.key.size() - own[0].size()))};
    const bool has_misspelt_parent = name == own[0] && name != "role" &&
                                     std::abs(std::ssize(parent) - std::ssize(whole[0])) <= 1 &&
                                     !parent.starts_with("remote.") && nearest(parent, whole);
    if (is_moved || is_misspelt || has_misspelt_parent ||
        path.ends_with(fmt::format(".cluster.{}", known.key)))
      return std::string(known.key);
  }
  return {};
}

/// Returns the key of Cluster Bootstrap that a path below the root has the name of, but not the place. Empty
/// if there is none.
std::string meant_bootstrap_key(std::string_view path) {
  constexpr std::string_view kSection = "management.cluster.bootstrap.";
  const std::string_view name = last_key(path);
  const bool is_inside = path.starts_with(kSection);
  const bool is_near = path == name || path.starts_with("management.") || path.starts_with("cluster.") ||
                       path.starts_with("discovery.") || path.starts_with("bootstrap.");
  for (const AkkaKey& known : kBootstrapKeys)
    if (is_near && name == last_key(known.key) && path != known.key) return std::string(known.key);
  const std::string of_discovery = fmt::format("contact-point-discovery.{}", name);
  if (is_inside && path.substr(kSection.size()) == name && is_listed_key(Section::bootstrap, of_discovery))
    return std::string(kSection) + of_discovery;
  return {};
}

class OtherKeys {
 public:
  OtherKeys(const std::string& root, const std::set<std::string>& handled, const FieldNames& names,
            Settings& settings)
      : root_(root + "."), handled_(handled), names_(names), settings_(settings) {}

  void walk(const Hocon& value, const std::string& path) {
    if (!value.missing.empty() && (handled_.contains(path) || (root_ + "cluster").starts_with(path) ||
                                   path.starts_with(root_ + "cluster.")))
      settings_.warnings.add(
          warning_at(value.origin,
                     say(kUndefined, printable(last_key(path)),
                         printable(fmt::format("{}", fmt::join(value.missing, ", "))), value.missing.size()),
                     say(names_.has(Field::env) ? kUndefinedHint : kDefineHint)));
    // A quoted key with dots is one key.
    for (const auto& [key, member] : value.members)
      walk(member, fmt::format("{0}{1}{2}{3}{2}", path, path.empty() ? "" : ".",
                               !key.contains('.') ? "" : "\"", key));
    if (value.kind != Hocon::Kind::object && value.kind != Hocon::Kind::absent && !handled_.contains(path))
      note(path, value);
  }

 private:
  void note(const std::string& path, const Hocon& value) {
    const Origin& origin = value.origin;
    std::string plain = path;
    std::erase(plain, '"');
    const std::string right = right_path(plain);
    // An application may define a value elsewhere, and substitute it.
    if (!right.empty() && (plain.starts_with(root_) || !handled_.contains(right)))
      settings_.no_effect.push_back({path, origin, "", say(kRightKey, right)});
    else if (path.starts_with(root_)) note_unmodelled(path.substr(root_.size()), origin);
    // A known key in a wrong place has no effect. A similar name may be a key of a later version.
    if (path.starts_with(root_) && (right.empty() || last_key(right) != last_key(plain)))
      note_if_unread(path.substr(root_.size()), value);
  }

  void note_if_unread(std::string_view key, const Hocon& value) {
    constexpr std::pair<std::string_view, Section> kSections[] = {
        {"cluster.", Section::cluster}, {"management.cluster.bootstrap.", Section::bootstrap}};
    for (const auto& [start, section] : kSections) {
      if (!key.starts_with(start)) continue;
      const std::string_view below = key.substr(start.size());
      const bool is_idle =
          below.starts_with(kResolverKeys) && (settings_.unsupported || !settings_.parameters.has_resolver());
      const Bearing bearing = bearing_of(section, below, value.text.empty() ? "?" : lower_case(value.text));
      if (bearing >= Bearing::decisive && !is_idle)
        settings_.add_doubtful(std::string(section == Section::cluster ? listed_part(below) : key),
                               value.origin, say(bearing == Bearing::unknown ? kUnknownKey : kDecisiveKey));
    }
  }

  /// The keys of an unknown module can be the user's own words.
  static std::string_view listed_part(std::string_view key) {
    const bool is_known_module = key.starts_with(kResolverKeys) || key.starts_with("failure-detector.") ||
                                 key.starts_with("singleton.");
    return is_known_module ? key : key.substr(0, key.find('.'));
  }

  std::string right_path(const std::string& path) const {
    const std::string below = path.starts_with(root_) ? path.substr(root_.size()) : path;
    for (const std::string_view repeated : {"akka.", "pekko.", "cluster.akka.", "cluster.pekko.", "cluster."})
      if (const std::string rest = below.starts_with(repeated) ? below.substr(repeated.size()) : "";
          rest.starts_with("cluster.") || rest.starts_with("coordinated-shutdown."))
        return root_ + rest;
    if (const std::string key = meant_bootstrap_key(below); !key.empty()) return root_ + key;
    if (path.starts_with("management.") && std::ranges::contains(kBootstrapKeys, path, &AkkaKey::key))
      return root_ + path;
    if (!path.starts_with(root_) && !below.starts_with("cluster.") && !below.starts_with(kResolverKeys) &&
        below != kProviderKey)
      return "";
    const std::string key = settings_.unsupported ? "" : meant_key(below);
    return key.empty() ? "" : root_ + "cluster." + key;
  }

  /// Lists a whole module as one entry, because its keys can be the user's own words.
  void note_unmodelled(std::string key, const Origin& origin) {
    const bool is_detector = key.starts_with("remote.") && key.contains("-failure-detector.");
    std::size_t end = std::string::npos;
    if (key.starts_with("cluster.")) {
      key.erase(0, key.find('.') + 1);
      if (!key.starts_with(kResolverKeys) && !key.starts_with("failure-detector.") &&
          !key.ends_with("use-lease"))
        end = key.find('.');
    } else if (is_detector || key.starts_with("coordinated-shutdown.")) {
      end = key.find('.', is_detector ? key.find("-failure") : key.find('.') + 1);
    } else if (key.starts_with("remote.artery.advanced.")) {
      end = key.find('.', std::string_view("remote.artery.advanced.").size());
    } else if (!key.starts_with("management.cluster.bootstrap.")) {
      return;
    }
    if (end != std::string::npos) key = key.substr(0, end) + ".*";
    if (listed_.insert(key).second)
      settings_.not_modelled.push_back({key, origin, "", is_detector ? say(kOtherDetector) : UserText{}});
  }

  std::string root_;
  const std::set<std::string>& handled_;
  const FieldNames& names_;
  Settings& settings_;
  std::set<std::string> listed_;
};

}  // namespace

std::string AkkaKey::by_default() const {
  if (!real_default.empty()) return std::string(real_default);
  const std::string own(default_of(
      parameter.empty() ? with_parameter_name(fmt::format("akka.cluster.{}", key)) : std::string(parameter)));
  // A protocol has the time 0 for "off".
  if (kind == ValueKind::time_or_off && hocon_duration(own) == Duration{0}) return "off";
  return normal_value(own, kind).value_or("");
}

std::span<const AkkaKey> akka_keys() { return kAkkaKeys; }

const AkkaKey* find_akka_key(std::string_view key) {
  const auto* const found = std::ranges::find(kAkkaKeys, key, &AkkaKey::key);
  return found == std::end(kAkkaKeys) ? nullptr : found;
}

std::optional<std::string> normal_value(const std::string& text, ValueKind kind) {
  if (kind == ValueKind::word) return text;
  if (const auto is_on = hocon_boolean(text)) {
    if (kind == ValueKind::boolean || kind == ValueKind::time_or_switch ||
        (kind == ValueKind::time_or_off && !*is_on))
      return *is_on ? "on" : "off";
    return {};
  }
  if (const auto time = hocon_duration(text); time && kind <= ValueKind::time_or_switch)
    return time_value(*time);
  const double number = parse_number<double>(text).value_or(0);
  const bool is_number = number > 0 && number <= 1e6;
  if (is_number && (kind == ValueKind::number || (kind == ValueKind::count && number == std::floor(number))))
    return fmt::to_string(number);
  return {};
}

void note_other_keys(const Hocon& all, const std::string& root, const std::set<std::string>& handled,
                     const FieldNames& names, Settings& settings) {
  OtherKeys(root, handled, names, settings).walk(all, "");
}

}  // namespace netsplit::config
