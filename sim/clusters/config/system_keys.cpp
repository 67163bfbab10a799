#include "sim/clusters/config/system_keys.hpp"

namespace netsplit {
namespace {

struct SystemKey {
  std::string_view key, parameter;
};

/// Source: apache/pekko, cluster/src/main/resources/reference.conf.
constexpr SystemKey kSystemKeys[] = {
    {"split-brain-resolver.active-strategy", "split-brain.strategy"},
    {"split-brain-resolver.stable-after", "split-brain.stable-after"},
    {"split-brain-resolver.down-all-when-unstable", "split-brain.down-all-when-unstable"},
    {"down-removal-margin", "split-brain.down-removal-margin"},
    {"failure-detector.heartbeat-interval", "phi-accrual.heartbeat-interval"},
    {"failure-detector.threshold", "phi-accrual.threshold"},
    {"failure-detector.max-sample-size", "phi-accrual.max-sample-size"},
    {"failure-detector.min-std-deviation", "phi-accrual.min-std-deviation"},
    {"failure-detector.acceptable-heartbeat-pause", "phi-accrual.acceptable-heartbeat-pause"},
    {"failure-detector.expected-response-after", "phi-accrual.expected-response-after"},
    {"failure-detector.monitored-by-nr-of-members", "membership.monitored-by-nr-of-members"},
    {"unreachable-nodes-reaper-interval", "phi-accrual.unreachable-nodes-reaper-interval"},
    {"shutdown-after-unsuccessful-join-seed-nodes", "membership.shutdown-after-unsuccessful-join-seed-nodes"},
    {"seed-node-timeout", "membership.seed-node-timeout"},
    {"retry-unsuccessful-join-after", "membership.retry-unsuccessful-join-after"},
    {"periodic-tasks-initial-delay", "membership.periodic-tasks-initial-delay"},
    {"gossip-interval", "membership.gossip-interval"},
    {"leader-actions-interval", "membership.leader-actions-interval"},
    {"allow-weakly-up-members", "membership.allow-weakly-up-members"},
    {"min-nr-of-members", "membership.min-nr-of-members"},
    {"quarantine-removed-node-after", "membership.quarantine-removed-node-after"},
    {"prune-gossip-tombstones-after", "membership.prune-gossip-tombstones-after"},
    {"singleton.hand-over-retry-interval", "singleton.hand-over-retry-interval"},
    {"singleton.min-number-of-hand-over-retries", "singleton.min-number-of-hand-over-retries"}};

}  // namespace

std::string with_parameter_name(std::string_view setting) {
  const std::string_view name = setting.substr(0, setting.find('='));
  for (const std::string_view root : {"pekko.cluster.", "akka.cluster."})
    for (const SystemKey& known : kSystemKeys)
      if (name.starts_with(root) && name.substr(root.size()) == known.key)
        return std::string(known.parameter).append(setting.substr(name.size()));
  return std::string(setting);
}

std::optional<std::string> cluster_key_of(std::string_view parameter) {
  for (const SystemKey& known : kSystemKeys)
    if (known.parameter == parameter) return std::string(known.key);
  return {};
}

}  // namespace netsplit
