// The modelled keys of Patroni, repmgr, Sentinel and Redis, and their lines in settings files.

#include <fmt/format.h>

#include <utility>

#include "sim/base/quantity.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/defaults.hpp"

namespace netsplit::config {
namespace {

using KeyKind = DatabaseKey::Kind;

constexpr DatabaseKey kDatabaseKeys[] = {
    {Family::patroni, "ttl", "patroni.ttl", KeyKind::seconds, 1},
    {Family::patroni, "loop_wait", "patroni.loop-wait", KeyKind::seconds, 1},
    {Family::patroni, "retry_timeout", "patroni.retry-timeout", KeyKind::seconds, 1},
    {Family::patroni, "primary_start_timeout", "patroni.primary-start-timeout", KeyKind::seconds},
    {Family::patroni, "maximum_lag_on_failover", "patroni.maximum-lag-on-failover", KeyKind::bytes},
    {Family::patroni, "check_timeline", "patroni.check-timeline", KeyKind::flag},
    {Family::patroni, "synchronous_mode", kSynchronousMode, KeyKind::synchronous},
    {Family::patroni, "synchronous_mode_strict", "patroni.synchronous-mode-strict", KeyKind::flag},
    {Family::patroni, "synchronous_node_count", "patroni.synchronous-node-count", KeyKind::count, 1},
    {Family::patroni, "failsafe_mode", "patroni.failsafe-mode", KeyKind::flag},
    {Family::patroni, "postgresql.use_pg_rewind", "patroni.use-pg-rewind", KeyKind::flag},
    {Family::patroni, "postgresql.parameters.synchronous_commit", kSynchronousCommit, KeyKind::commit},
    {Family::patroni, "watchdog.mode", "patroni.watchdog", KeyKind::watchdog},
    {Family::patroni, "restapi.allowlist", "patroni.failsafe-allowed", KeyKind::allowlist},
    {Family::repmgr, "failover", "repmgr.failover", KeyKind::mode},
    {Family::repmgr, "monitor_interval_secs", "repmgr.monitor-interval-secs", KeyKind::seconds, 1},
    {Family::repmgr, "connect_timeout", "repmgr.connect-timeout", KeyKind::seconds, 1},
    {Family::repmgr, "reconnect_attempts", "repmgr.reconnect-attempts", KeyKind::count},
    {Family::repmgr, "reconnect_interval", "repmgr.reconnect-interval", KeyKind::seconds},
    {Family::repmgr, "primary_visibility_consensus", "repmgr.primary-visibility-consensus", KeyKind::flag},
    {Family::repmgr, "child_nodes_connected_min_count", kRepmgrFence, KeyKind::count},
    {Family::repmgr, "child_nodes_disconnect_timeout", "repmgr.child-nodes-disconnect-timeout",
     KeyKind::seconds},
    {.family = Family::redis,
     .key = "quorum",
     .parameter = "sentinel.quorum",
     .kind = KeyKind::count,
     .least = 1,
     .is_required = true},
    {Family::redis, "down-after-milliseconds", "sentinel.down-after-milliseconds", KeyKind::milliseconds,
     100},
    {Family::redis, "failover-timeout", "sentinel.failover-timeout", KeyKind::milliseconds, 100},
    {.family = Family::redis,
     .key = "parallel-syncs",
     .parameter = "sentinel.parallel-syncs",
     .kind = KeyKind::count,
     .least = 1,
     .study_default = "1"},
    {Family::redis, "min-replicas-to-write", "primary-replica.min-replicas-to-write", KeyKind::count},
    {Family::redis, "min-replicas-max-lag", "primary-replica.min-replicas-max-lag", KeyKind::seconds},
    // The protocol also models PostgreSQL and MySQL, which keep their data.
    {.family = Family::redis,
     .key = "appendonly",
     .parameter = "primary-replica.appendonly",
     .kind = KeyKind::flag,
     .real_default = "false"}};

/// The value of a key as its file writes it.
std::string spelled(const DatabaseKey& key, const Values& values) {
  const auto own = values.find(key.parameter);
  std::string value(own == values.end() ? key.usual() : own->second);
  const auto in_units = [&](Unit unit, std::int64_t size) {
    const auto read = parse_quantity(value, {unit, false});
    if (!read) return value;
    return fmt::to_string((unit == Unit::duration ? duration_of(*read).count() : bytes_of(*read).count) /
                          size);
  };
  const auto is_set = [](const std::string& word) { return word == "true" || word == "on"; };
  const bool is_on = is_set(value);
  const auto quorum = values.find(kQuorumCommit);
  switch (key.kind) {
    case KeyKind::seconds: return in_units(Unit::duration, 1'000'000'000);
    case KeyKind::milliseconds: return in_units(Unit::duration, 1'000'000);
    case KeyKind::bytes: return in_units(Unit::bytes, 1);
    case KeyKind::watchdog: return is_on ? "required" : "off";
    case KeyKind::allowlist: return is_on ? "[<your entries>, <all servers>]" : "[<your entries>]";
    case KeyKind::commit: return is_on ? "true" : "local";
    case KeyKind::synchronous:
      return is_on && quorum != values.end() && is_set(quorum->second) ? "quorum" : fmt::to_string(is_on);
    case KeyKind::flag: return key.family != Family::redis ? fmt::to_string(is_on) : is_on ? "yes" : "no";
    case KeyKind::count:
    case KeyKind::mode: break;
  }
  return value;
}

std::string_view place_of(const DatabaseKey& key) {
  if (key.family == Family::patroni)
    return key.kind == KeyKind::watchdog || key.kind == KeyKind::allowlist ? "patroni.yml"
                                                                           : "patronictl edit-config";
  if (key.family == Family::repmgr) return "repmgr.conf";
  return key.parameter.starts_with("sentinel.") ? "sentinel.conf" : "redis.conf";
}

/// No count turns the fence of repmgrd off.
Change change_of(const DatabaseKey& key, const Values& to) {
  if (key.parameter == kRepmgrFence && spelled(key, to) == key.usual())
    return {"child_nodes_disconnect_command", "''"};
  return {std::string(key.key), spelled(key, to)};
}

/// `before` is the previous key, whose sections are still open.
std::vector<std::string> yaml_lines(const Change& change, std::string_view before) {
  std::vector<std::string> lines;
  std::string indent;
  std::size_t begin = 0;
  for (std::size_t dot = change.key.find('.'); dot != std::string::npos; dot = change.key.find('.', begin)) {
    if (!before.starts_with(std::string_view(change.key).substr(0, dot + 1)))
      lines.push_back(fmt::format("{}{}:", indent, change.key.substr(begin, dot - begin)));
    indent += "  ";
    begin = dot + 1;
  }
  lines.push_back(fmt::format("{}{}: {}", indent, change.key.substr(begin), change.value));
  if (change.key == "synchronous_mode_strict" && change.value == "false")
    lines.back() += "  # a write may then be on one disk only";
  return lines;
}

std::vector<std::string> conf_lines(const DatabaseKey& key, const Change& change, std::string_view master) {
  const std::string& value = change.value;
  if (key.key == "appendonly")
    return {"# Run CONFIG SET appendonly yes first. An edit and a restart lose all data.",
            "appendonly " + value};
  if (key.key == "quorum") return {fmt::format("sentinel monitor {} <host> <port> {}", master, value)};
  if (key.parameter.starts_with("sentinel."))
    return {fmt::format("sentinel {} {} {}", key.key, master, value)};
  return {fmt::format("{}{}{}", change.key, key.family == Family::repmgr ? "=" : " ", value)};
}

}  // namespace

std::string_view DatabaseKey::usual() const {
  if (!study_default.empty()) return study_default;
  return is_required ? std::string_view{} : default_of(parameter);
}

std::span<const DatabaseKey> database_keys() { return kDatabaseKeys; }

Values without_defaults(Values values) {
  for (const DatabaseKey& key : kDatabaseKeys)
    if (spelled(key, values) == spelled(key, {})) values.erase(std::string(key.parameter));
  if (const auto quorum = values.find(kQuorumCommit);
      quorum != values.end() && (quorum->second == "false" || !values.contains(kSynchronousMode)))
    values.erase(quorum);
  return values;
}

std::vector<Change> database_changes_to(const Values& to, const Values& from) {
  std::vector<Change> changes;
  for (const DatabaseKey& key : kDatabaseKeys)
    if (spelled(key, to) != spelled(key, from)) changes.push_back(change_of(key, to));
  return changes;
}

std::vector<std::string> database_lines(const Values& to, const Values& from, std::string_view master) {
  std::vector<std::string> lines;
  std::string_view place, before;
  for (const DatabaseKey& key : kDatabaseKeys) {
    if (spelled(key, to) == spelled(key, from)) continue;
    if (std::exchange(place, place_of(key)) != place_of(key)) lines.push_back(fmt::format("# {}", place));
    const Change change = change_of(key, to);
    for (std::string& line : key.family == Family::patroni
                                 ? yaml_lines(change, std::exchange(before, key.key))
                                 : conf_lines(key, change, master))
      lines.push_back(std::move(line));
  }
  return lines;
}

}  // namespace netsplit::config
