#pragma once
// Fits the cluster of a request to what the settings files say about it.

#include "sim/clusters/advice/cluster.hpp"

namespace netsplit::review {

/// Adds the numbers of servers and arbiters that the request leaves out. A number that contradicts the files
/// gets an entry in Settings::unread. Throws BadInput.
void take_counts(config::Settings& settings, advice::ClusterRequest& request);

/// Leaves out the zones of other data centres, and returns a sentence that says what is left. Empty for a
/// cluster with one data centre. Throws BadInput.
UserText keep_one_centre(const config::Settings& settings, advice::ClusterRequest& request);

/// Returns the request for Erlang nodes. Only their number and the longest pause count. Throws BadInput.
advice::ClusterRequest mesh_of(const advice::ClusterRequest& request);

}  // namespace netsplit::review
