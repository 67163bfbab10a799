#pragma once
// Predicts what these nodes' resolvers would do: a strategy's decision on each side of a live cluster, from
// what the nodes answer, and what becomes of the cluster by all of them together.

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"
#include "sim/clusters/members_json.hpp"
#include "sim/node/registry.hpp"
#include "sim/protocols/split_brain/any_strategy.hpp"
#include "sim/protocols/split_brain/decision.hpp"

namespace netsplit::clusters {

/// A setting of a strategy from the command line: "quorum-size" and "3".
struct StrategySetting {
  std::string name, value;
};

/// Members that are older than all others, the oldest first; of the others' ages nothing is known.
using Elders = std::vector<NodeId>;
/// Elders that lead to the same decisions: for each place, the oldest first, the members that may have it.
using ElderChoices = std::vector<NodeSet>;
/// The first choice for each place.
Elders first_of(const ElderChoices& choices);

/// The members of all answers, by the names that people would give them.
class LiveCluster {
 public:
  explicit LiveCluster(std::vector<MembersAnswer> answers);

  const std::vector<MembersAnswer>& answers() const { return answers_; }
  std::size_t size() const { return nodes_.size(); }
  /// The host, with the port where two members have one host.
  const std::string& short_name(NodeId node) const { return nodes_[node.index()].short_name; }
  /// A member by its short name, its host:port or its whole address.
  std::optional<NodeId> find(std::string_view name) const;
  /// Members with the role; empty if nobody has it.
  NodeSet with_role(std::string_view role) const;
  std::vector<std::string> roles() const;
  /// By NodeId.
  std::vector<MemberFacts> facts() const {
    std::vector<MemberFacts> all;
    all.reserve(nodes_.size());
    for (const Node& node : nodes_) all.push_back({node.short_name, node.roles});
    return all;
  }
  /// The oldest of those that are up, as the first answer has it that says so.
  std::optional<NodeId> oldest() const;
  /// The same as one answer says it: in its node's data centre, among those with the role.
  std::optional<NodeId> oldest_up(std::size_t answer, std::string_view role) const;
  /// Members that resolvers count in the data centre of the first answer, with the role; an empty role is
  /// everybody's. Not among them: who is joining, weakly up, exiting or down in all answers from there.
  NodeSet around(std::string_view role) const;
  /// Members that resolvers count when they look for the oldest, and that no answer compares with those that
  /// are up: they leave, or prepare for shutdown.
  NodeSet of_unknown_age(std::string_view role) const;
  /// Every way that the oldest can have come up, as far as it matters to resolvers of that role and
  /// contradicts no answer. The first has the oldest of those that are up in front, where that is known.
  /// Never empty. Members that all answers describe alike share one entry, so there are few, whatever the
  /// size.
  std::vector<ElderChoices> possible_elders(std::string_view role) const;
  /// Builds the view that the resolver of an answer's node has: members of its data centre only. `role`: the
  /// one whose oldest member is wanted.
  ResolverView view(std::size_t answer, std::string_view role, const Elders& elders = {}) const;
  /// The view of the other side, if its nodes reach each other and none of this one. Nothing if there is no
  /// other side: nobody is unreachable, or some of this side reach them.
  std::optional<ResolverView> mirrored(const ResolverView& view) const;

 private:
  struct Node {
    HostPort address;
    std::string node, short_name;
    std::vector<std::string> roles;
    /// "dc-default"; empty where no role says one.
    std::string dc;
  };
  /// An answer by numbers.
  struct Account {
    NodeId self;
    /// By node; nothing for one that is no member there.
    std::vector<std::optional<MemberStatus>> statuses;
    /// Observers of the same data centre, who do not reach subjects of it.
    std::vector<Reachability::Record> records;
    /// Subjects of them, by address, without the node itself.
    AddressSet unreachable;
  };
  void name_nodes();
  Account account_of(const MembersAnswer& answer) const;
  NodeId number(const std::string& node) const { return numbers_.find(node)->second; }
  bool has_role(NodeId node, std::string_view role) const;
  const std::string& data_centre(std::size_t answer) const {
    return nodes_[accounts_[answer].self.index()].dc;
  }
  /// Nothing if it is no member there.
  std::optional<MemberStatus> status(std::size_t answer, NodeId node) const {
    return accounts_[answer].statuses[node.index()];
  }
  bool contradicts(const Elders& elders, const std::string& dc, std::string_view role) const;
  /// Describes each member as the resolvers see it, except for its age.
  std::vector<std::string> descriptions(std::string_view role) const;
  std::vector<ElderChoices> possible_elders(const std::string& dc, std::string_view role,
                                            const std::vector<std::string>& descriptions) const;

  std::vector<MembersAnswer> answers_;
  /// By address.
  std::vector<Node> nodes_;
  std::map<std::string, NodeId, std::less<>> numbers_;
  std::vector<Account> accounts_;
};

/// A strategy, ready to decide.
struct ChosenStrategy {
  std::string name;
  /// Settings that were not given and were filled in: "quorum-size = 3 (half of 5, plus 1)".
  std::vector<UserText> filled_in;
  std::string role;
  Decide decide;
};

std::vector<std::string> strategy_names(const LoadedPrograms& programs = {});
/// All that a resolver can be set to: the strategies, and what is none of them (auto-down, an operator,
/// nobody).
std::vector<std::string> strategy_choices(const LoadedPrograms& programs = {});
/// A strategy with these settings. What it needs and nobody gave is filled in. Adds problems: a name that
/// does not exist, a setting that it does not have, a value that is none.
std::optional<ChosenStrategy> choose_strategy(std::string_view name,
                                              const std::vector<StrategySetting>& settings,
                                              const LiveCluster& cluster, Problems& problems,
                                              const LoadedPrograms& programs = {});

/// The decision of one side.
struct SideRuling {
  /// The answer that it is seen from; nothing for a side that was assumed.
  std::optional<std::size_t> answer;
  NodeSet reached, unreached;
  /// Those of them who are down or exiting already: they do not live on, whatever is decided now.
  NodeSet gone;
  Ruling ruling;
  NodeSet down;
  /// Where the lease is not to be had.
  std::optional<NodeSet> down_without_lease;
  /// Another side asks for the lease before this one, and has it.
  bool is_refused = false;
  /// Other sides ask for the lease after the same delay: one of them has it, and nobody knows which.
  bool is_contender = false;
  /// Those who go down if each side acts as soon as it can; of a contender, if it has the lease.
  const NodeSet& goes() const { return is_refused ? *down_without_lease : down; }
};

/// The outcome: the groups that live on, each a cluster of its own.
struct Outlook {
  std::vector<SideRuling> sides;
  std::vector<NodeSet> clusters;
  /// Groups of which one lives on, whichever gets the lease: none or several, by their lowest address.
  std::vector<NodeSet> contenders;
  /// They depend on who gets the lease.
  bool by_lease = false;
};
/// The likeliest one: as if the oldest of those that are up were the oldest of all.
Outlook decide_all(const LiveCluster& cluster, const ChosenStrategy& strategy);

/// An outcome, and who has to be the oldest for it.
struct PossibleOutlook {
  std::vector<ElderChoices> elders;
  Outlook outlook;
};
/// All that can come of what the answers say: one, unless the strategy hangs on an age that they do not tell.
std::vector<PossibleOutlook> possible_outlooks(const LiveCluster& cluster, const ChosenStrategy& strategy);

}  // namespace netsplit::clusters
