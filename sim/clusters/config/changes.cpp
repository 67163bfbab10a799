#include "sim/clusters/config/changes.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/clusters/config/akka_keys.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/defaults.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/clusters/config/system_keys.hpp"

namespace netsplit::config {
namespace {

std::string value_in(const Values& values, std::string_view name, std::string_view by_default) {
  const auto found = values.find(name);
  return found == values.end() ? std::string(by_default) : found->second;
}

/// A role is the node set "role NAME" in a scenario.
std::string hocon_text(const std::string& value) {
  constexpr std::string_view kRoleSet = "role ";
  if (value.starts_with(kRoleSet)) return fmt::format("\"{}\"", value.substr(kRoleSet.size()));
  return value.empty() ? "\"\"" : value;
}

std::vector<Change> erlang_changes(const Parameters& to, const Parameters& from) {
  std::vector<Change> changes;
  for (const auto& [parameter, value] : to.values) {
    if (value_in(from.values, parameter, "") == value) continue;
    Change change{parameter.substr(parameter.find('.') + 1), value,
                  parameter == "beam.dist-auto-connect" && value == "always",
                  value_in(from.values, parameter, default_of(parameter))};
    std::ranges::replace(change.key, '-', '_');
    if (parameter == kTickTime) {
      change.value.pop_back();
      change.former = fmt::to_string(from.seconds(kTickTime));
    }
    changes.push_back(std::move(change));
  }
  return changes;
}

std::vector<Change> database_changes(const Values& to, const Values& from) {
  std::vector<Change> changes = database_changes_to(to, from);
  const std::vector<Change> back = database_changes_to(from, to);
  for (Change& change : changes)
    // A required key has no value if the file that sets it was not named.
    if (const auto old = std::ranges::find(back, change.key, &Change::key);
        old != back.end() && !old->value.empty())
      change.former = old->value;
  return changes;
}

constexpr const char *kLeaseImplementation = "split-brain-resolver.lease-majority.lease-implementation",
                     *kPreStopKey = "preStop", *kRolloutWaitKey = "rollout wait";

void add_restart_changes(const Parameters& to, const Settings& from, std::vector<Change>& changes) {
  const std::string present = value_in(from.parameters.values, kDiscovery, from.discovery);
  const Parameters now = split_choice(present),
                   wanted = split_choice(value_in(to.values, kDiscovery, present));
  if (now.strategy == kSeedNodes && wanted.strategy != kSeedNodes) changes.push_back({kSeedNodes, "[]"});
  for (const AkkaKey& known : kBootstrapKeys) {
    const std::string_view name = known.key.substr(known.key.rfind('.') + 1);
    const std::string value = value_in(wanted.of_strategy, name, known.by_default());
    const bool wakes_up =
        now.strategy != wanted.strategy && std::ranges::contains(from.no_effect, known.key, &KeyNote::key);
    const std::string former = value_in(now.of_strategy, name, known.by_default());
    if (wakes_up) changes.push_back({std::string(known.key), value});
    else if (value != former)
      changes.push_back({.key = std::string(known.key), .value = value, .former = former});
  }
  if (to.seconds(kPreStop, 0) > from.parameters.seconds(kPreStop, 0))
    changes.push_back(
        {from.has_workload ? kPreStopKey : kRolloutWaitKey, fmt::to_string(to.seconds(kPreStop, 0))});
}

}  // namespace

std::string Change::line(std::string_view root) const {
  if (key == kPreStopKey) return "# StatefulSet: " + text();
  if (key == kRolloutWaitKey) return "# Not a key of this file: " + text();
  const bool is_of_bootstrap = std::ranges::contains(kBootstrapKeys, key, &AkkaKey::key);
  return fmt::format("{}.{}{} = {}", root, is_of_bootstrap ? "" : "cluster.", key, value);
}

bool Change::is_in_file() const { return key != kPreStopKey && key != kRolloutWaitKey; }

std::string Change::flag() const {
  return removes_key ? "# Remove " + key : fmt::format("-kernel {} {}", key, value);
}

std::string Change::text() const {
  if (key == kSeedNodes) return "Bootstrap (seed-nodes = [])";
  if (key == kPreStopKey) return fmt::format("{}: sleep {}", key, value);
  if (key == kRolloutWaitKey) return fmt::format("{} = {}s", key, value);
  if (removes_key) return key + " (unset)";
  return fmt::format("{} = {}", key.substr(key.rfind('.') + 1), value);
}

Parameters with_value(Parameters parameters, const std::string& parameter, const std::string& value) {
  const AkkaKey* const known = find_akka_key(cluster_key_of(parameter).value_or(""));
  if (known != nullptr && known->by_default() == value) parameters.values.erase(parameter);
  else parameters.values[parameter] = value;
  return parameters;
}

Parameters with_strategy(Parameters parameters, const std::string& strategy) {
  if (parameters.strategy != strategy) parameters.of_strategy.clear();
  parameters.strategy = strategy;
  return parameters;
}

std::vector<Parameters> single_resets(const Parameters& parameters, std::size_t members) {
  std::vector<Parameters> all;
  if (!parameters.has_resolver()) return all;
  for (const auto& [name, value] : parameters.of_strategy) {
    if (name == "address") continue;
    all.emplace_back(parameters).of_strategy.erase(name);
    if (name == "quorum-size") all.back().of_strategy[name] = fmt::to_string(members / 2 + 1);
  }
  for (const auto& [parameter, value] : parameters.values)
    if (cluster_key_of(parameter) &&
        (!parameter.starts_with("membership.") || parameter.ends_with("-interval")))
      all.emplace_back(parameters).values.erase(parameter);
  std::erase(all, parameters);
  return all;
}

std::vector<Change> changes_to(const Parameters& to, const Settings& from) {
  if (from.product.is_database()) return database_changes(to.values, from.parameters.values);
  const Parameters& now = from.parameters;
  if (from.product.is_erlang()) return erlang_changes(to, now);
  std::vector<Change> changes;
  if (!now.has_resolver() && to.has_resolver())
    changes.push_back({std::string(kProviderKey), fmt::format("\"{}\"", from.product.resolver_class())});
  if (now.strategy != to.strategy) changes.push_back({std::string(kStrategyKey), to.strategy});
  const std::string of_strategy = fmt::format("{}{}.", kResolverKeys, to.strategy);
  for (const AkkaKey& known : akka_keys()) {
    const auto value = [&](const Parameters& of) {
      return known.key.starts_with(of_strategy)
                 ? value_in(of.of_strategy, known.key.substr(of_strategy.size()), known.by_default())
                 : value_in(of.values, with_parameter_name(fmt::format("akka.cluster.{}", known.key)),
                            known.by_default());
    };
    // A key that has no effect now would act once the resolver or the strategy is on.
    const bool wakes_up =
        known.kind != ValueKind::word && std::ranges::contains(from.no_effect, known.key, &KeyNote::key) &&
        to.has_resolver() && (known.key.starts_with(of_strategy) || std::ranges::count(known.key, '.') == 1);
    if (wakes_up) changes.push_back({std::string(known.key), hocon_text(value(to))});
    else if (value(to) != value(now))
      changes.push_back(
          {.key = std::string(known.key), .value = hocon_text(value(to)), .former = hocon_text(value(now))});
  }
  if (to.strategy == "lease-majority" && now.strategy != to.strategy)
    changes.push_back(
        {kLeaseImplementation, fmt::format("\"{}.coordination.lease.kubernetes\"", from.product.root())});
  add_restart_changes(to, from, changes);
  return changes;
}

std::string changes_text(const Parameters& to, const Settings& from) {
  std::string text;
  for (const Change& change : changes_to(to, from))
    if (change.key != kProviderKey && change.key != kLeaseImplementation)
      text += (text.empty() ? "" : ", ") + (change.key == kStrategyKey ? change.value : change.text());
  return text;
}

}  // namespace netsplit::config
