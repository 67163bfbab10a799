#pragma once
// Reads how members find their cluster, and whether their singleton has a lease.

#include <functional>

#include "sim/clusters/config/akka_keys.hpp"

namespace netsplit::config {

inline constexpr const char *kSeedNodes = "seed-nodes", *kBootstrap = "bootstrap";

/// The keys are below "akka". Their last parts are the parameters of `bootstrap`.
/// Source: apache/pekko-management, reference.conf of management-cluster-bootstrap.
inline constexpr AkkaKey kBootstrapKeys[] = {
    {"management.cluster.bootstrap.contact-point-discovery.required-contact-point-nr", ValueKind::count,
     "membership.discovery.bootstrap.required-contact-point-nr"},
    {"management.cluster.bootstrap.contact-point-discovery.stable-margin", ValueKind::time,
     "membership.discovery.bootstrap.stable-margin"},
    {"management.cluster.bootstrap.contact-point-discovery.contact-with-all-contact-points",
     ValueKind::boolean, "membership.discovery.bootstrap.contact-with-all-contact-points"},
    {"management.cluster.bootstrap.new-cluster-enabled", ValueKind::boolean,
     "membership.discovery.bootstrap.new-cluster-enabled"}};

/// Splits "static-quorum(quorum-size=3)", or any other choice, into `strategy` and `of_strategy`.
Parameters split_choice(std::string_view value);

/// Returns the value at a whole path, and lists it as read under the name `key`.
using TakeKey =
    std::function<std::optional<std::string>(const std::string& path, std::string_view key, ValueKind)>;

/// These require Settings::root. `handled` gets the paths that they read without `take`.
void read_discovery(const Hocon& all, const TakeKey& take, std::set<std::string>& handled,
                    Settings& settings);
void read_singleton_lease(const Hocon& all, const TakeKey& take, Settings& settings);

}  // namespace netsplit::config
