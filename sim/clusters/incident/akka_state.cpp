// A downing divides a group of members in two. A part counts as a cluster only if one of its own members has
// written a line that shows it running afterwards.

#include "sim/clusters/incident/akka_state.hpp"

#include <algorithm>
#include <map>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"

namespace netsplit::incident {
namespace {

using logs::Event;

constexpr Text kStopAllButOne{
    "The clusters will not merge by themselves. Keep one cluster, and stop the members of every other one now. Start them again when they can reach it through their seed nodes.",
    "Los clústeres no se unirán por sí solos. Conserve un clúster y detenga ya los miembros de los demás. Vuelva a arrancarlos cuando puedan alcanzarlo a través de sus nodos semilla."};
constexpr Text kRepairOrDown{
    "While a member is unreachable, no member joins or leaves, and no singleton moves. Repair the fault, or stop the members of one side and then down them.",
    "Mientras haya un miembro inalcanzable, ningún miembro entra ni sale, y ninguna instancia única se traslada. Repare el fallo, o detenga los miembros de un lado y después deles de baja."};
constexpr Text kStartAgain{"Start the members again when they can all reach each other.",
                           "Vuelva a arrancar los miembros cuando todos puedan alcanzarse entre sí."};
constexpr Text kWithoutInfo{
    "If the logs have only warnings, they hide each start and each return of a member.",
    "Si los registros solo tienen avisos, no muestran los arranques ni los regresos de los miembros."};

/// Times are in seconds. Two clocks can differ by so much.
constexpr double kClockError = 2;
/// A process writes its last line so soon after its downing.
constexpr double kLongestExit = 60;
/// A suspicion follows the last sign of life by about so much.
constexpr double kUsualDetection = 10;
constexpr double kNever = -1e18;

enum class Phase : std::uint8_t { starting, member, stopped };

/// The latest process at an address.
struct Life {
  Phase phase = Phase::member;
  /// The time at which it entered the phase.
  double since = kNever;
  /// Only for a member: its position in MemberTracker::groups_, and the member that welcomed it.
  std::size_t group = 0;
  NodeId sponsor = kNobody;
  /// The members that it cannot reach, each with the time of the line.
  std::map<NodeId, double> suspects{};
  /// Its last known line, and the last one in which it downed or removed others and stayed itself.
  double last_event = kNever, last_expulsion = kNever;
  bool was_downed = false;
};

/// Members of which none has downed another.
struct Group {
  std::optional<Event> founding{};
  /// From then on, only a line of its own members shows that it still runs.
  double in_doubt_since = kNever;
  /// The member whose downing has made the group. Its further downings within a moment add to it.
  NodeId expelled_by = kNobody;
};

class MemberTracker {
 public:
  MemberTracker(const std::vector<Event>& events, const logs::Logs& logs, double until)
      : logs_(logs), until_(until) {
    for (const Event& event : events) {
      first_kinds_.try_emplace(event.node, event.kind);
      if (logs::is_info(event.kind)) insert(with_info_, event.node);
    }
    for (const Event& event : events) follow(event);
    follow_sponsors();
  }

  EndState state() const {
    EndState state;
    std::vector<RunningCluster> clusters(groups_.size());
    for (const auto& [node, life] : lives_) {
      if (life.phase != Phase::member) {
        insert(life.phase == Phase::stopped ? state.stopped : state.joining, node);
        continue;
      }
      const bool is_in_cluster = runs(life.group);
      if (is_in_cluster) insert(clusters[life.group].members, node);
      if (is_in_cluster) add_suspicion(node, unreachable_members(life), state.suspicions);
      const std::optional<double> last_line = last_line_of(logs_.nodes[node.index()], until_);
      const bool is_lost = is_in_cluster ? has_fallen_silent(node, last_line) : life.was_downed;
      if (is_lost || !is_in_cluster || !last_line) state.unknown.push_back({node, is_lost, last_line});
    }
    for (std::size_t g = 0; g < groups_.size(); ++g)
      if (!clusters[g].members.empty()) state.clusters.push_back({clusters[g].members, groups_[g].founding});
    if (state.is_split()) state.notes.push_back(say(kStopAllButOne));
    else if (!state.suspicions.empty()) state.notes.push_back(say(kRepairOrDown));
    else if (state.clusters.empty() && state.unknown.empty() && state.joining.empty())
      state.notes.push_back(say(kStartAgain));
    if (with_info_.empty() && !(state.stopped.empty() && state.unknown.empty() && state.suspicions.empty()))
      state.notes.push_back(say(kWithoutInfo));
    return state;
  }

 private:
  void follow(const Event& event) {
    switch (event.kind) {
      case Kind::starts: lives_[event.node] = {.phase = Phase::starting, .since = event.time}; return;
      case Kind::founds: return found(event);
      case Kind::welcomed: return welcome(event);
      default: break;
    }
    Life& own = writer_of(event);
    if (own.phase != Phase::member) {
      if (event.kind == Kind::terminates) stop(own, event.time);
      return;
    }
    own.last_event = event.time;
    if (!logs::is_beside_cluster(event.kind)) meet_named_members(event, own.group);
    follow_member(event, own);
  }

  void follow_member(const Event& event, Life& own) {
    switch (event.kind) {
      case Kind::unreachable:
        for (const NodeId peer : event.peers) own.suspects.try_emplace(peer, event.time);
        return;
      case Kind::reachable:
        for (const NodeId peer : event.peers) own.suspects.erase(peer);
        return;
      case Kind::resolver_rests: return own.suspects.clear();
      case Kind::decision:
      case Kind::auto_downs:
      case Kind::downs:
      case Kind::removes: return follow_downing(event, own);
      // Only the leader logs a removal, but each member quarantines the removed one.
      case Kind::quarantines:
        if (own.suspects.contains(event.peers.front())) expel(event, own.group);
        return;
      case Kind::up:
      case Kind::weakly_up: return follow_admission(event, own.group);
      case Kind::removes_leaver:
        if (Life& leaver = lives_.at(event.peers.front()); is_in(leaver, own.group)) stop(leaver, event.time);
        return;
      case Kind::shuts_down:
      case Kind::exits:
      case Kind::terminates: return stop(own, event.time);
      default: return;
    }
  }

  static bool is_in(const Life& life, std::size_t group) {
    return life.phase == Phase::member && life.group == group;
  }

  static void stop(Life& life, double time) { life = {.phase = Phase::stopped, .since = time}; }

  /// The group of a member whose start no line shows: the oldest one that has members.
  std::size_t original_group() {
    std::size_t oldest = groups_.size();
    for (const auto& [node, life] : lives_)
      if (life.phase == Phase::member && groups_[life.group].expelled_by == kNobody)
        oldest = std::min(oldest, life.group);
    if (oldest == groups_.size()) groups_.emplace_back();
    return oldest;
  }

  Life& admit(NodeId node, std::size_t group, double time) {
    INVARIANT(group < groups_.size(), "a member has a group");
    for (auto& [other, life] : lives_) life.suspects.erase(node);
    return lives_[node] = {.since = time, .group = group};
  }

  /// Only a member writes a suspicion or a decision, so its process has joined without a line.
  Life& writer_of(const Event& event) {
    const auto known = lives_.find(event.node);
    const bool has_joined =
        known != lives_.end() && (event.kind == Kind::unreachable || event.kind == Kind::decision) &&
        (known->second.phase == Phase::starting ||
         (known->second.phase == Phase::stopped && event.time > known->second.since + kLongestExit));
    return known == lives_.end() || has_joined ? admit(event.node, original_group(), event.time)
                                               : known->second;
  }

  void meet_named_members(const Event& event, std::size_t group) {
    for (const NodeId peer : event.peers) lives_.try_emplace(peer, Life{.group = group});
    for (const logs::LoggedMember& member : event.members)
      lives_.try_emplace(member.node, Life{.group = group});
  }

  void found(const Event& event) {
    // A log that began earlier without a start belongs to a member of an older cluster.
    for (const auto& [node, kind] : first_kinds_)
      if (!lives_.contains(node) && !is_start(kind) &&
          last_line_of(logs_.nodes[node.index()], event.time - kClockError))
        admit(node, original_group(), kNever);
    groups_.push_back({event});
    admit(event.node, groups_.size() - 1, event.time).last_event = event.time;
  }

  static bool is_start(Kind kind) {
    return kind == Kind::starts || kind == Kind::resolver_starts || kind == Kind::founds ||
           kind == Kind::welcomed;
  }

  void welcome(const Event& event) {
    const NodeId sponsor = event.peers.front();
    const auto known = lives_.find(sponsor);
    const std::size_t group = known != lives_.end() && known->second.phase == Phase::member
                                  ? known->second.group
                                  : original_group();
    lives_.try_emplace(sponsor, Life{.group = group});
    Life& own = admit(event.node, group, event.time);
    own.sponsor = sponsor;
    own.last_event = event.time;
  }

  /// The leader's line counts if the new member's own log has not shown where it is.
  void follow_admission(const Event& event, std::size_t group) {
    const Life& guest = lives_.at(event.peers.front());
    const bool is_placed = guest.phase == Phase::member ? guest.group == group || shows_running(guest)
                                                        : event.time < guest.since + kClockError;
    if (!is_placed) admit(event.peers.front(), group, event.time);
  }

  void follow_downing(const Event& event, Life& own) {
    const std::size_t group = own.group;
    if (!event.downs_itself && !contains(event.peers, event.node)) {
      if (!event.peers.empty()) own.last_expulsion = event.time;
    } else {
      stop(own, event.time);
      if (event.peers.size() > 1) groups_[group].in_doubt_since = event.time;
    }
    expel(event, group);
  }

  /// A peer in another group has been expelled already, or its address has a new process.
  void expel(const Event& event, std::size_t group) {
    for (const NodeId peer : event.peers) {
      Life& life = lives_.at(peer);
      life.was_downed = life.phase == Phase::member;
      if (!is_in(life, group)) continue;
      if (groups_.back().expelled_by != event.node ||
          event.time > groups_.back().in_doubt_since + kClockError)
        groups_.push_back({groups_[group].founding, event.time, event.node});
      life.group = groups_.size() - 1;
    }
  }

  /// If two sides down each other, neither names a member that has joined one of them during the cut.
  void follow_sponsors() {
    for (bool has_moved = true; std::exchange(has_moved, false);)
      for (auto& [node, life] : lives_) {
        if (life.phase != Phase::member || life.was_downed || life.sponsor == kNobody) continue;
        const Life& sponsor = lives_.at(life.sponsor);
        if (sponsor.phase != Phase::member || sponsor.since > life.since || sponsor.group <= life.group ||
            !has_expelled(sponsor.group))
          continue;
        life.group = sponsor.group;
        has_moved = true;
      }
  }

  bool has_expelled(std::size_t group) const {
    return std::ranges::any_of(lives_, [&](const auto& one) {
      return is_in(one.second, group) && one.second.last_expulsion >= groups_[group].in_doubt_since;
    });
  }

  /// Whether a known line shows that the member has outlived the doubt about its group.
  bool shows_running(const Life& life) const {
    const double since = groups_[life.group].in_doubt_since;
    return life.last_event != kNever &&
           (life.last_expulsion >= since || life.last_event > since + kClockError);
  }

  bool runs(std::size_t group) const {
    const double since = groups_[group].in_doubt_since;
    return std::ranges::any_of(lives_, [&](const auto& one) {
      const auto& [node, life] = one;
      const std::optional<double> last_line = last_line_of(logs_.nodes[node.index()], until_);
      if (!is_in(life, group) || !last_line) return false;
      if (since == kNever || life.last_expulsion >= since) return true;
      // Without the level INFO, a log lacks the line of a shutdown. An unknown line can come from a
      // supervisor, so it counts only after the member has noticed the fault.
      return contains(with_info_, node) &&
             (shows_running(life) || (!life.suspects.empty() && *last_line > since + kClockError));
    });
  }

  NodeSet unreachable_members(const Life& observer) const {
    NodeSet subjects;
    for (const auto& [subject, time] : observer.suspects)
      if (is_in(lives_.at(subject), observer.group)) insert(subjects, subject);
    return subjects;
  }

  /// Whether a member of its cluster cannot reach it, and it has given no sign of life since.
  bool has_fallen_silent(NodeId node, std::optional<double> last_line) const {
    const Life& life = lives_.at(node);
    return life.suspects.empty() && std::ranges::any_of(lives_, [&](const auto& other) {
             const auto suspicion = other.second.suspects.find(node);
             return is_in(other.second, life.group) && suspicion != other.second.suspects.end() &&
                    last_line.value_or(kNever) < suspicion->second + kUsualDetection;
           });
  }

  const logs::Logs& logs_;
  double until_;
  /// The kind of each writer's first line, and the writers that have a line of the level INFO.
  std::map<NodeId, Kind> first_kinds_;
  NodeSet with_info_;
  std::map<NodeId, Life> lives_;
  /// A group comes after the one from which it was expelled.
  std::vector<Group> groups_;
};

}  // namespace

EndState akka_end_state(const std::vector<Event>& events, const logs::Logs& logs, double until) {
  return MemberTracker(events, logs, until).state();
}

}  // namespace netsplit::incident
