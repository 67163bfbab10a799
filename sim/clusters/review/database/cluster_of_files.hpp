#pragma once
// Completes the user's description of a database's cluster with the numbers and the addresses in its files.

#include "sim/clusters/advice/cluster.hpp"

namespace netsplit::review {

/// Adds to the request what it leaves out, and returns its cluster. A number that contradicts the files gets
/// an entry in Settings::unread. Settings::layout keeps its hosts only if the cluster has them. Requires
/// ClusterRequest::system. Throws BadInput.
advice::Cluster cluster_of_files(config::Settings& settings, advice::ClusterRequest& request);

}  // namespace netsplit::review
