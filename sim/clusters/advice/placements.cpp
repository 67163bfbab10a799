#include "sim/clusters/advice/placements.hpp"
#include "sim/base/node_names.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

namespace netsplit::advice {
namespace {

/// Members that fail together.
struct Victims {
  NodeSet nodes;
  double share = 0;
};

NodeId node_at(std::size_t position) { return NodeId{static_cast<std::uint32_t>(position)}; }

NodeSet first_of(NodeSet nodes, std::size_t count) {
  nodes.resize(std::min(count, nodes.size()));
  return nodes;
}

/// 0 is the placement that hits the oldest member.
std::string placement_name(std::size_t number) {
  return number == 0 ? "oldest" : number == 1 ? "other" : fmt::format("other{}", number);
}

class Placing {
 public:
  Placing(const CatalogueEntry& entry, const Cluster& cluster)
      : entry_(entry),
        cluster_(cluster),
        members_(cluster.model.everybody()),
        oldest_(node_at(cluster.model.oldest)),
        lease_(node_at(cluster.size() + (entry.fault.kind == FaultKind::rollout ? cluster.surge : 0))),
        is_by_zone_(entry.hits == Hits::zone || (entry.hits == Hits::part && cluster.zones.size() > 1)) {}

  std::vector<Placement> all() const {
    const std::vector<Victims> possible = is_by_zone_ ? zones() : member_sets();
    std::vector<Placement> placements;
    std::size_t others = 0;
    for (const Victims& victims : distinct(possible)) {
      const std::string name = placement_name(contains(victims.nodes, oldest_) ? 0 : ++others);
      placements.push_back(place(name, victims, oldest_, possible));
    }
    // After restarts, the oldest member can be in any zone. keep-oldest treats a lone oldest member
    // differently.
    const Victims& largest =
        *std::ranges::max_element(possible, {}, [&](const Victims& v) { return members_in(v); });
    const bool spares_oldest = !contains(possible.front().nodes, oldest_);
    if (entry_.fault.must_survive && (spares_oldest || members_in(possible.front()) == 1) &&
        members_in(largest) > 1)
      placements.push_back(place("later-oldest", {largest.nodes, 0}, largest.nodes.front(), possible));
    return placements;
  }

 private:
  std::size_t members_in(const Victims& victims) const {
    return victims.nodes.size() - set_difference(victims.nodes, members_).size();
  }

  /// The oldest member's zone is first. Each newcomer joins the zone that is smallest then.
  std::vector<Victims> zones() const {
    std::vector<Victims> all;
    all.reserve(cluster_.zones.size());
    for (const Zone& zone : cluster_.zones)
      all.push_back({zone.members, 1 / static_cast<double>(cluster_.zones.size())});
    for (std::size_t n = cluster_.size(); n < lease_.index(); ++n)
      std::min_element(all.rbegin(), all.rend(), [](const Victims& a, const Victims& b) {
        return a.nodes.size() < b.nodes.size();
      })->nodes.push_back(node_at(n));
    if (cluster_.lease_zone) all[*cluster_.lease_zone].nodes.push_back(lease_);
    std::stable_partition(all.begin(), all.end(),
                          [&](const Victims& v) { return contains(v.nodes, oldest_); });
    return all;
  }

  /// The set with the oldest member is first.
  std::vector<Victims> member_sets() const {
    if (!entry_.victims.empty()) return {{entry_.victims, 1}};
    const std::size_t n = members_.size();
    const std::size_t count = entry_.hits == Hits::member     ? 1
                              : entry_.hits == Hits::majority ? n / 2 + 1
                              : entry_.hits == Hits::half     ? n / 2
                                                              : std::max<std::size_t>((n - 1) / 2, 1);
    const double share = static_cast<double>(count) / static_cast<double>(n);
    const NodeSet younger = set_difference(members_, {oldest_});
    std::vector<Victims> all{{set_difference(members_, first_of(younger, n - count)), share}};
    if (count > 1 && count < n) all.push_back({first_of(younger, count), 1 - share});
    if (count == 1)
      for (const NodeId node : younger) all.push_back({{node}, share});
    return all;
  }

  /// Keeps one of the sets that strategies cannot tell apart, and adds up their shares. Only a fault that the
  /// cluster must survive is worth more than two placements.
  std::vector<Victims> distinct(const std::vector<Victims>& possible) const {
    using Traits = std::tuple<bool, std::size_t, bool, bool, std::multiset<std::string>>;
    std::map<Traits, std::size_t> known;
    std::vector<Victims> kept;
    for (const Victims& victims : possible) {
      Traits traits{contains(victims.nodes, oldest_), 0, false, false, {}};
      if (entry_.fault.must_survive) {
        std::multiset<std::string> roles;
        for (const NodeId node : first_of(victims.nodes, members_in(victims)))
          for (const std::string& role : cluster_.model.members[node.index()].roles) roles.insert(role);
        const bool breaks_tie =
            2 * members_in(victims) == members_.size() && victims.nodes.front() == members_.front();
        traits = {contains(victims.nodes, oldest_), victims.nodes.size(), breaks_tie,
                  contains(victims.nodes, lease_), roles};
      }
      const auto [found, is_new] = known.emplace(traits, kept.size());
      if (is_new) kept.push_back(victims);
      else kept[found->second].share += victims.share;
    }
    return kept;
  }

  Placement place(const std::string& name, const Victims& victims, NodeId oldest,
                  const std::vector<Victims>& possible) const {
    NodeSet everybody;
    for (std::size_t n = 0; n <= lease_.index(); ++n) everybody.push_back(node_at(n));
    const NodeSet rest = set_difference(everybody, victims.nodes), others = set_difference(rest, {lease_});
    NodeSet next =
        others.size() == 1 ? others : first_of(set_difference(others, {oldest}), victims.nodes.size());
    for (const Victims& zone : possible)
      if (is_by_zone_ && zone.nodes != victims.nodes) next = zone.nodes;
    return {name,
            victims.share,
            oldest,
            {victims.nodes, next, set_difference(others, next), rest, NodeSet{lease_}}};
  }

  const CatalogueEntry& entry_;
  const Cluster& cluster_;
  NodeSet members_;
  NodeId oldest_, lease_;
  bool is_by_zone_;
};

/// The lowest address is the first seed node, and the founder under Bootstrap. The set with it is first.
std::vector<Victims> victims_in_pods(const CatalogueEntry& entry, const Cluster& cluster) {
  const NodeSet all = cluster.model.everybody();
  std::vector<Victims> sets;
  if (entry.hits == Hits::zone || (entry.hits == Hits::part && cluster.zones.size() > 1)) {
    for (const Zone& zone : cluster.zones)
      sets.push_back({zone.members, 1 / static_cast<double>(cluster.zones.size())});
    std::ranges::sort(sets, {}, &Victims::nodes);
    return sets;
  }
  const std::size_t n = all.size();
  std::size_t count = entry.hits == Hits::member ? 1 : (n - 1) / 2;
  if (entry.hits == Hits::half || entry.hits == Hits::majority)
    count = n / 2 + (entry.hits == Hits::majority ? 1 : 0);
  const std::string steps = to_json_text(Json(entry.steps));
  const bool names_members = std::any_of(std::begin(kNodePlaceholders), std::end(kNodePlaceholders) - 1,
                                         [&](std::string_view set) { return steps.contains(set); });
  if (!names_members || count == 0 || count == n) return {{first_of(all, count), 1}};
  const double share = static_cast<double>(count) / static_cast<double>(n);
  return {{first_of(all, count), share}, {set_difference(all, first_of(all, n - count)), 1 - share}};
}

std::vector<Placement> placements_in_pods(const CatalogueEntry& entry, const Cluster& cluster) {
  const NodeSet all = cluster.model.everybody();
  std::vector<Placement> placements;
  for (const Victims& victims : victims_in_pods(entry, cluster)) {
    const NodeSet rest = set_difference(all, victims.nodes), next = first_of(rest, 1);
    placements.push_back(
        {placement_name(placements.size()),
         victims.share,
         all.front(),
         {victims.nodes, next, set_difference(rest, next), rest, NodeSet{node_at(all.size())}}});
  }
  return placements;
}

std::string names_in(const Placement& placement, const NodeSet& nodes, const Cluster& cluster) {
  std::vector<std::string> all;
  all.reserve(nodes.size());
  for (const NodeId node : nodes)
    all.push_back(node.index() < cluster.size() ? cluster.model.members[node.index()].name
                  : node < placement.sets.back().front()
                      ? fmt::format("newcomer{}", node.index() - cluster.size() + 1)
                      : "lease1");
  return text_of_names(all);
}

}  // namespace

std::vector<Placement> placements_of(const CatalogueEntry& entry, const Cluster& cluster) {
  if (cluster.size() < entry.least_members || (entry.hits == Hits::zone && cluster.zones.size() < 2) ||
      (entry.fault.kind == FaultKind::rollout && cluster.surge == 0))
    return {};
  std::vector<Placement> placements = entry.fault.kind == FaultKind::restart
                                          ? placements_in_pods(entry, cluster)
                                          : Placing(entry, cluster).all();
  const std::string steps = to_json_text(Json(entry.steps));
  for (const Placement& placement : placements)
    for (std::size_t p = 0; p < placement.sets.size(); ++p)
      if (placement.sets[p].empty() && steps.contains(kNodePlaceholders[p])) return {};
  for (Placement& placement : placements)
    for (const NodeSet& nodes : placement.sets)
      placement.texts.push_back(names_in(placement, nodes, cluster));
  return placements;
}

}  // namespace netsplit::advice
