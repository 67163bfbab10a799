#include "sim/clusters/forming_cluster.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

namespace netsplit::clusters {
namespace {

constexpr std::int64_t kJoinStep = 5;   // seconds: two looks of a leader, and the way there
constexpr std::int64_t kEarliest = 30;  // seconds: all are up long before, at a hundred members too

std::string seconds(std::int64_t count) { return fmt::format("{}s", count); }

/// Neighbours by address with the same roles and the same time of joining.
struct Run {
  NodeSet nodes;
  std::string group;
};

bool alike(const ModelledMember& a, const ModelledMember& b) {
  return a.roles == b.roles && std::max(a.age_rank, 1U) == std::max(b.age_rank, 1U);
}

std::vector<Run> runs_of(const ModelledCluster& cluster) {
  std::vector<Run> runs;
  for (const NodeId n : cluster.everybody()) {
    const bool goes_on =
        !runs.empty() && alike(cluster.members[runs.back().nodes.back().index()], cluster.members[n.index()]);
    if (!goes_on) runs.emplace_back();
    runs.back().nodes.push_back(n);
  }
  for (std::size_t i = 0; i < runs.size(); ++i)
    runs[i].group = runs.size() == 1 ? "member" : fmt::format("members-{}", i + 1);
  return runs;
}

Json nodes_of(const ModelledCluster& cluster, const std::vector<Run>& runs, const Json& stack) {
  Json nodes = Json::object();
  for (const Run& run : runs) {
    const ModelledMember& first = cluster.members[run.nodes.front().index()];
    Json group = Json::object();
    group.add("names", cluster.set_text(run.nodes));
    Json roles = Json::array();
    // One role for all groups, so that results can speak of all of them at once.
    if (runs.size() > 1) roles.push("member");
    for (const std::string& role : first.roles)
      if (role != "member") roles.push(role);
    if (!roles.items().empty()) group.add("roles", std::move(roles));
    if (first.age_rank > 1) group.add("absent", true);
    group.add("stack", stack);
    nodes.add(run.group, std::move(group));
  }
  return nodes;
}

/// Seconds until those of that rank join.
std::int64_t joins_at(std::uint32_t rank) { return rank <= 1 ? 0 : (rank - 1) * kJoinStep; }

Json joins_of(const ModelledCluster& cluster, const std::vector<Run>& runs) {
  Json timeline = Json::array();
  std::vector<std::pair<std::uint32_t, const Run*>> late;
  for (const Run& run : runs)
    if (const auto rank = cluster.members[run.nodes.front().index()].age_rank; rank > 1)
      late.emplace_back(rank, &run);
  std::stable_sort(late.begin(), late.end(), [](const auto& a, const auto& b) { return a.first < b.first; });
  for (const auto& [rank, run] : late)
    timeline.push(Json::object().add("at", seconds(joins_at(rank))).add("join", run->group));
  return timeline;
}

}  // namespace

FormingCluster forming_cluster(const ModelledCluster& cluster, const Json& stack) {
  const std::vector<Run> runs = runs_of(cluster);
  std::uint32_t last = 1;
  for (const ModelledMember& m : cluster.members) last = std::max(last, m.age_rank);
  return {nodes_of(cluster, runs, stack), joins_of(cluster, runs),
          std::chrono::seconds{kEarliest + joins_at(last)}};
}

}  // namespace netsplit::clusters
