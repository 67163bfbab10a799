#pragma once
// The service of a cluster membership: who belongs to the cluster by this node's view, who of them can be
// reached, who leads. Views differ between nodes, and for as long as a network is cut they may stay so.

#include <cstdint>
#include <string_view>

#include "sim/base/ids.hpp"
#include "sim/base/node_set.hpp"
#include "sim/base/text.hpp"
#include "sim/node/addresses.hpp"
#include "sim/node/fields.hpp"
#include "sim/node/list.hpp"
#include "sim/node/observe.hpp"
#include "sim/node/pairs.hpp"

namespace netsplit {

/// The change that a member went through.
enum class MemberChange : std::uint8_t {
  joined,
  weakly_up,
  up,
  left,
  exited,
  downed,
  removed,
  unreachable,
  reachable,
};
inline constexpr std::string_view kMemberChanges[] = {
    "joined", "weakly-up", "up", "left", "exited", "downed", "removed", "unreachable", "reachable"};

/// Indication: this node's view of a member has changed.
struct MemberEvent {
  static constexpr std::string_view name = "member-event";
  NodeId member = kNobody;
  MemberChange change = MemberChange::joined;
  /// The member's status now, by position in kMemberStatuses of the protocol `membership`.
  std::uint8_t status = 0;
  Address address = 0;
  /// Which life of the node it is.
  std::int64_t uid = 0;
  /// Lower is older; the largest value of one that was never up.
  std::int32_t up_number = 0;
  /// Of one that is removed: the event that it goes for, as far as this node knows, for who asks why.
  EventId cause = kNoEvent;
  /// The version of its application. 0 if it announces none.
  std::uint32_t app_version = 0;
  static void fields(Fields<MemberEvent>& f) {
    f("member", &MemberEvent::member,
      {"the member whose status changed", "el miembro cuyo estado ha cambiado"});
    f.word("change", &MemberEvent::change, kMemberChanges, {"its new status", "su nuevo estado"});
  }
};

/// Indication: by this node's view somebody else leads; kNobody: nobody does.
struct LeaderChanged {
  static constexpr std::string_view name = "leader-changed";
  NodeId leader = kNobody;
};

/// Indication: a member says that this node was removed, and that it does not listen any more.
struct QuarantinedBy {
  static constexpr std::string_view name = "quarantined-by";
  NodeId member = kNobody;
  /// The event in which that member came to remove it, if known.
  EventId cause = kNoEvent;
};

/// Request: the member is to go down, and out of the cluster. Who is no member stays none.
struct DownMember {
  static constexpr std::string_view name = "down-member";
  NodeId member = kNobody;
  /// Which life of it; 0: the one that has been a member for longest.
  std::int64_t uid = 0;
};

/// Request: what kept this node from its exit (hold_exit) is done.
struct ReleaseExit {
  static constexpr std::string_view name = "release-exit";
};

/// Request: a layer above has got a message from that node, which is no member any more. If it was removed it
/// is told so, as remoting tells it in Pekko.
struct TurnAway {
  static constexpr std::string_view name = "turn-away";
  NodeId sender = kNobody;
};

struct Membership;
/// Both serve, each holds the other for a member, and a cut keeps them apart: the time before a decision.
bool are_undecided(const Sight<Membership>& a, const Sight<Membership>& b, bool connected);
/// Both serve, and neither holds the other for a member: the cluster has come to be two.
bool are_two_clusters(const Sight<Membership>& a, const Sight<Membership>& b, bool connected);
/// Both serve, and they are not in one cluster by what both of them hold.
bool are_apart(const Sight<Membership>& a, const Sight<Membership>& b, bool connected);

/// Provided by protocols that keep a list of members.
struct Membership {
  static constexpr std::string_view name = "membership";
  using Indications = List<MemberEvent, LeaderChanged, QuarantinedBy>;
  using Requests = List<DownMember, ReleaseExit, TurnAway>;

  virtual ~Membership() = default;
  /// Everybody in the cluster by this node's view, whatever their status. Empty before it has joined.
  virtual const NodeSet& members() const = 0;
  /// Those of them who take part: up or about to leave.
  virtual const NodeSet& up_members() const = 0;
  /// Members that somebody calls unreachable.
  virtual const NodeSet& unreachable() const = 0;
  /// kNobody while there is none.
  virtual NodeId leader() const = 0;
  /// The oldest member that is up; kNobody while there is none.
  virtual NodeId oldest() const = 0;
  /// This node takes part in the cluster: it has come up and is not on its way out.
  virtual bool serves() const = 0;
  /// To be called in the event in which this node's own `exited` is heard: the node waits with its exit for
  /// one ReleaseExit a call.
  virtual void hold_exit() = 0;

  /// The last life of that node that was a member was removed, and is not listened to any more.
  virtual bool has_quarantined(NodeId /*node*/) const { return false; }

  /// That life of the node was removed, possibly before this node joined.
  virtual bool was_removed(NodeId /*node*/, std::int64_t /*uid*/) const { return false; }

  /// The size that the cluster must have before a member becomes Up.
  virtual std::uint32_t min_nr_of_members() const { return 1; }

  /// Another one whenever members() or serves() has changed.
  virtual std::uint64_t stamp() const = 0;
  /// The list that the properties of pairs look at.
  const NodeSet* listed() const { return serves() ? &members() : nullptr; }

  static constexpr PairProperty<Membership> pair_properties[] = {
      {"undecided",
       &are_undecided,
       {"two nodes on different sides of a partition both serve, and neither has removed the other",
        "dos nodos separados por un corte prestan servicio, y ninguno ha eliminado al otro"},
       Better::less,
       "sin decidir"},
      {"two-clusters",
       &are_two_clusters,
       {"two separate clusters are running: a split brain",
        "hay dos clústeres separados en marcha: cerebro dividido"},
       Better::less,
       "dos clústeres",
       Harm::violation,
       nullptr,
       false,
       MetricRole::split_cluster},
      {"apart",
       &are_apart,
       {"two nodes serve, and one of them does not list the other as a member",
        "dos nodos prestan servicio, y uno de ellos no considera miembro al otro"},
       Better::less,
       "separados"}};

  static void observe(Observed<Membership>& o) {
    o.nodes(
        "members", [](const Membership& m) -> const NodeSet& { return m.members(); },
        {"members of its cluster, as it sees it", "miembros de su clúster, tal como lo ve"},
        Belief::together);
    o.nodes("up-members", [](const Membership& m) -> const NodeSet& { return m.up_members(); },
            {"members that are up or about to leave", "miembros activos o a punto de salir"});
    o.nodes(
        "unreachable", [](const Membership& m) -> const NodeSet& { return m.unreachable(); },
        {"members that some node cannot reach", "miembros que algún nodo no alcanza"}, Belief::failed);
    o.nodes(
        "leader", [](const Membership& m) { return m.leader() == kNobody ? NodeSet{} : NodeSet{m.leader()}; },
        {"the leader; {} if there is none", "el líder; {} si no hay"}, Belief::leader);
    o.nodes("oldest",
            [](const Membership& m) { return m.oldest() == kNobody ? NodeSet{} : NodeSet{m.oldest()}; },
            {"the oldest member that is up", "el miembro activo más antiguo"});
    o.flag("serves", [](const Membership& m) { return m.serves(); },
           {"it takes part in a cluster", "participa en un clúster"})
        .spanish("en servicio");
  }
};

/// Whether a message that a layer above has got counts for nothing, as its sender was removed. Then the
/// sender hears of that, and its resolver, if there is one, downs it.
template <class Ctx>
bool is_turned_away(Ctx& ctx, NodeId sender) {
  const auto membership = ctx.template use<const Membership>();
  if (contains(membership->members(), sender) || !membership->has_quarantined(sender)) return false;
  ctx.request(TurnAway{sender});
  return true;
}

}  // namespace netsplit
