#pragma once
// The state of a cluster at the end of its logs. It comes from the lines alone, and needs no fault that fits.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/incident/timeline.hpp"

namespace netsplit::incident {

/// Members that run, and that count each other as members. All NodeIds of this file are those of the logs.
struct RunningCluster {
  NodeSet members;
  /// The line with which a member founded it. Nothing for the original cluster, and for a side of it.
  std::optional<logs::Event> founding{};
  /// The last time at which one of its members wrote any line.
  double last_line = 0;
  /// The hosts of its singletons, by SingletonRun::singleton. Two hosts of one singleton are two copies.
  std::map<std::uint64_t, NodeSet> singletons{};
};

/// Members that have lost others of their own cluster. No line shows a return or a removal.
struct OpenSuspicion {
  NodeSet observers, subjects;
};

/// A node whose state the lines do not show. Silence alone ends nothing, and proves nothing.
struct UnknownNode {
  NodeId node;
  /// The others have downed it, or lost it. Otherwise it only lacks a log.
  bool is_lost = false;
  /// Nothing without a log.
  std::optional<double> last_line{};
  /// Its log shows the start of a singleton, and not its end.
  bool had_singleton = false;
};

/// A node is in at most one cluster. One that is stopped, joining or paused is in none, and is not unknown.
struct EndState {
  /// The largest first.
  std::vector<RunningCluster> clusters{};
  std::vector<OpenSuspicion> suspicions{};
  /// `paused` wait for a majority, and resume by themselves. The notes say so.
  NodeSet stopped{}, joining{}, paused{};
  /// In the order of their NodeIds.
  std::vector<UnknownNode> unknown{};
  /// By NodeId.
  std::vector<std::string> names{};
  /// The time that the user has chosen in place of the end.
  std::optional<double> until{};
  /// The logs have lines about singletons, and each names its writer.
  bool shows_singletons = false;
  /// The system's lines cannot show that the clusters have met again.
  bool may_have_merged = false;
  /// The system's sentences: what the operator must do, and what its logs leave out.
  std::vector<UserText> notes{};

  bool empty() const {
    return clusters.empty() && stopped.empty() && joining.empty() && paused.empty() && unknown.empty();
  }
  /// The log of a single node says nothing about the others.
  bool has_all_stopped() const {
    return stopped.size() > 1 && clusters.empty() && joining.empty() && unknown.empty();
  }
  bool is_split() const { return clusters.size() > 1; }
  /// Whether the node is in a cluster, and no member has lost it to silence.
  bool runs(NodeId node) const;
  /// The most copies that any singleton has.
  std::size_t singleton_copies() const;
};

/// Requires aligned clocks, and the singletons up to the same time. Without `until`, it reads all lines.
/// O(events × members).
EndState end_state(const logs::Logs& logs, const std::vector<SingletonRun>& singletons,
                   std::optional<double> until = {});

struct StateText {
  /// The number of clusters and of singletons. Empty if the lines show nothing.
  UserText headline{};
  /// The operator must act now.
  bool is_harm = false;
  /// With several clusters, one for each.
  std::vector<UserText> clusters{};
  /// The nodes outside of the clusters, and what to do.
  std::vector<UserText> notes{};
};

/// `is_excerpt`: lines may be missing.
StateText state_text(const EndState& state, const logs::Logs& logs, bool is_excerpt);

/// Whether a node wrote lines regularly for minutes, and then none for far longer than usual before `end`.
bool breaks_its_rhythm(const logs::LogNode& node, double end);
/// Adds a suspicion, and joins the groups that then have a subject in common.
void add_suspicion(NodeId observer, const NodeSet& subjects, std::vector<OpenSuspicion>& all);

}  // namespace netsplit::incident
