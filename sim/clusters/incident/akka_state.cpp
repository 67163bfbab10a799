// A downing divides a group of members in two. A part counts as a cluster only if one of its own members has
// written a line that shows it running afterwards.

#include "sim/clusters/incident/akka_state.hpp"

#include <algorithm>
#include <map>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/incident/akka_lives.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

using lives::Group;
using lives::kNever;
using lives::Life;
using lives::Phase;
using logs::Event;

constexpr Text kStopAllButOne{
    "The clusters will not merge by themselves. Check that each still runs, because a killed process logs nothing. Keep one, usually the original or the largest, and stop the members of every other one. Start them again when they can reach it through their seed nodes.",
    "Los clústeres no se unirán por sí solos. Compruebe que todos siguen en marcha, porque un proceso terminado a la fuerza no registra nada. Conserve uno, normalmente el original o el mayor, y detenga los miembros de los demás. Vuelva a arrancarlos cuando puedan alcanzarlo a través de sus nodos semilla."};
constexpr Text kBlocks{
    "While a member is unreachable, no member comes up or leaves, and no singleton moves.",
    "Mientras haya un miembro inalcanzable, ningún miembro se da de alta ni sale, y ninguna instancia única se traslada."};
constexpr Text kWaitForResolver{
    "The resolver decides once nothing has changed for stable-after. Down no member before that.",
    "El resolutor decide cuando nada ha cambiado durante stable-after. No dé de baja a ningún miembro antes."};
constexpr Text kRepairOrDown{
    "No line shows a resolver. Repair the fault, or make sure that the members which you give up have stopped. Then down them with PUT /cluster/members/ADDRESS and operation=Down.",
    "Ninguna línea muestra un resolutor. Repare el fallo, o asegúrese de que los miembros a los que renuncia están detenidos. Después deles de baja con PUT /cluster/members/DIRECCIÓN y operation=Down."};
constexpr Text kMayBeSecond{
    "This cluster was founded at {}. If a member of the former one still runs, there are TWO clusters.",
    "Este clúster se fundó a las {}. Si sigue en marcha algún miembro del anterior, hay DOS clústeres."};
constexpr Text kStartAgain{"Start the members again when they can all reach each other.",
                           "Vuelva a arrancar los miembros cuando todos puedan alcanzarse entre sí."};
constexpr Text kWithoutInfo{
    "If the logs have only warnings, they hide each start and each return of a member.",
    "Si los registros solo tienen avisos, no muestran los arranques ni los regresos de los miembros."};

/// Times are in seconds. Two clocks can differ by so much.
constexpr double kClockError = 2;
/// A process writes its last line so soon after its downing.
constexpr double kLongestExit = 60;
/// Auto-down and an operator take so long to down a whole side.
constexpr double kLongestDowning = 30;

class MemberTracker {
 public:
  MemberTracker(const std::vector<Event>& events, const logs::Logs& logs, double until)
      : logs_(logs), until_(until) {
    for (const Event& event : events) {
      first_kinds_.try_emplace(event.node, event.kind);
      if (logs::is_info(event.kind)) insert(with_info_, event.node);
      has_resolver_ = has_resolver_ || logs::is_of_resolver(event.kind);
    }
    for (const Event& event : events) follow(event);
    for (auto& [node, life] : lives_)
      if (life.is_ending) stop(life, until);
    separate_unlogged_founders();
    follow_sponsors();
  }

  EndState state() const {
    EndState state;
    std::vector<NodeSet> members(groups_.size());
    for (const auto& [node, life] : lives_) {
      if (life.phase != Phase::member) {
        insert(life.phase == Phase::stopped ? state.stopped : state.joining, node);
        continue;
      }
      const bool is_silent = has_fallen_silent(node) || is_abandoned(life.group);
      const bool is_in_cluster =
          runs(life.group) && !(is_silent && life.was_downed && (last_line(node) || is_missed(node)));
      if (is_in_cluster) insert(members[life.group], node);
      const bool is_lost = is_in_cluster ? is_silent && is_missed(node) : is_silent || life.was_downed;
      if (is_lost || !is_in_cluster || !last_line(node))
        state.unknown.push_back({node, is_lost, last_line(node)});
    }
    for (std::size_t g = 0; g < groups_.size(); ++g) {
      if (!members[g].empty()) state.clusters.push_back({members[g], groups_[g].founding});
      for (const NodeId node : members[g])
        if (!has_fallen_silent(node))
          add_suspicion(node, set_intersection(lives_.at(node).suspects, members[g]), state.suspicions);
    }
    state.notes = notes_on(state);
    return state;
  }

 private:
  std::vector<UserText> notes_on(const EndState& state) const {
    std::vector<UserText> notes;
    if (state.is_split()) notes.push_back(say(kStopAllButOne));
    else if (!state.suspicions.empty())
      notes = {say(kBlocks), say(has_resolver_ ? kWaitForResolver : kRepairOrDown)};
    else if (state.has_all_stopped()) notes.push_back(say(kStartAgain));
    if (state.clusters.size() == 1 && state.clusters.front().founding && has_older_unknown(state))
      notes.push_back(say(kMayBeSecond, logs::clock_text(state.clusters.front().founding->time)));
    if (with_info_.empty() && !(state.stopped.empty() && state.unknown.empty() && state.suspicions.empty()))
      notes.push_back(say(kWithoutInfo));
    return notes;
  }

  bool has_older_unknown(const EndState& state) const {
    const auto root_of = [&](NodeId node) { return groups_[lives_.at(node).group].root; };
    return std::ranges::any_of(state.unknown, [&](const UnknownNode& one) {
      return root_of(one.node) < root_of(state.clusters.front().members.front());
    });
  }

  void follow(const Event& event) {
    switch (event.kind) {
      case Kind::starts: return start(event);
      case Kind::founds: return found(event);
      case Kind::welcomed: return welcome(event);
      default: break;
    }
    Life& own = writer_of(event);
    own.is_ending = own.is_ending || event.kind == Kind::terminates;
    if (own.phase != Phase::member) return;
    own.last_event = event.time;
    if (!logs::is_beside_cluster(event.kind)) meet_named_members(event, own.group);
    follow_member(event, own);
  }

  void follow_member(const Event& event, Life& own) {
    switch (event.kind) {
      case Kind::unreachable: return follow_suspicion(event, own);
      case Kind::reachable:
        own.suspects = set_difference(own.suspects, event.peers);
        for (const NodeId peer : event.peers) lives_.at(peer).suspected_at = kNever;
        return;
      case Kind::resolver_rests: return own.suspects.clear();
      case Kind::decision:
      case Kind::auto_downs:
      case Kind::downs:
      case Kind::removes: return follow_downing(event, own);
      // Only the leader logs a removal, but each member quarantines the removed one.
      case Kind::quarantines:
        if (contains(own.suspects, event.peers.front())) expel(event, own);
        return;
      case Kind::up:
      case Kind::weakly_up: return follow_admission(event, own.group);
      case Kind::removes_leaver:
        if (Life& leaver = lives_.at(event.peers.front()); is_in(leaver, own.group)) stop(leaver, event.time);
        return;
      case Kind::shuts_down:
      case Kind::exits: return stop(own, event.time);
      default: return;
    }
  }

  static bool is_in(const Life& life, std::size_t group) {
    return life.phase == Phase::member && life.group == group;
  }

  static void stop(Life& life, double time) { life = {.phase = Phase::stopped, .since = time}; }

  std::optional<double> last_line(NodeId node) const {
    return last_line_of(logs_.nodes[node.index()], until_);
  }

  /// The group of a member whose start no line shows: the oldest one that has members and was not downed.
  std::size_t original_group() {
    std::size_t oldest = groups_.size();
    for (const auto& [node, life] : lives_)
      if (life.phase == Phase::member && !groups_[life.group].was_downed)
        oldest = std::min(oldest, life.group);
    return oldest < groups_.size() ? oldest : new_cluster({});
  }

  std::size_t new_cluster(const std::optional<Event>& founding) {
    groups_.push_back({founding, groups_.size()});
    return groups_.size() - 1;
  }

  Life& admit(NodeId node, std::size_t group, double time) {
    INVARIANT(group < groups_.size(), "a member has a group");
    for (auto& [other, life] : lives_) {
      erase(life.suspects, node);
      erase(life.expelled, node);
    }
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

  void start(const Event& event) {
    const auto former = lives_.find(event.node);
    const bool was_member =
        former != lives_.end() && former->second.phase == Phase::member && !former->second.was_downed;
    lives_[event.node] = {.phase = Phase::starting, .since = event.time, .replaces_member = was_member};
  }

  void found(const Event& event) {
    // A log that began earlier without a start belongs to a member of an older cluster.
    constexpr Kind kStarts[] = {Kind::starts, Kind::resolver_starts, Kind::founds, Kind::welcomed};
    for (const auto& [node, kind] : first_kinds_)
      if (!lives_.contains(node) && !std::ranges::contains(kStarts, kind) &&
          last_line_of(logs_.nodes[node.index()], event.time - kClockError))
        admit(node, original_group(), kNever);
    admit(event.node, new_cluster(event), event.time).last_event = event.time;
  }

  void welcome(const Event& event) {
    const NodeId sponsor = event.peers.front();
    if (!lives_.contains(sponsor) || lives_.at(sponsor).phase != Phase::member)
      admit(sponsor, original_group(), event.time);
    const bool replaces_member = lives_.contains(event.node) && lives_.at(event.node).replaces_member;
    Life& own = admit(event.node, lives_.at(sponsor).group, event.time);
    own.replaces_member = replaces_member;
    own.sponsor = sponsor;
    own.last_event = event.time;
  }

  /// The leader's line shows the cluster of a member whose own log, or whose sponsor's, is missing.
  void follow_admission(const Event& event, std::size_t group) {
    Life& guest = lives_.at(event.peers.front());
    if (guest.phase == Phase::member && !guest.was_downed) guest.group = group;
    else if (!is_in(guest, group) && event.time > guest.since + kClockError)
      admit(event.peers.front(), group, event.time);
  }

  /// A subject that has lost other members than the observer has is on the other side of a cut.
  void follow_suspicion(const Event& event, Life& own) {
    for (const NodeId peer : event.peers) {
      Life& subject = lives_.at(peer);
      if (is_in(subject, own.group) &&
          (subject.suspects.empty() || !set_intersection(subject.suspects, own.suspects).empty()))
        subject.suspected_at = event.time;
      insert(own.suspects, peer);
    }
  }

  /// The downings of a leader that downs itself may never spread, so they divide no group.
  void follow_downing(const Event& event, Life& own) {
    const std::size_t group = own.group;
    if (!event.downs_itself && !contains(event.peers, event.node)) {
      if (!event.peers.empty()) own.last_expulsion = event.time;
      return expel(event, own);
    }
    stop(own, event.time);
    for (auto& [node, life] : lives_) {
      if (event.peers.size() < 2 || !is_in(life, group)) continue;
      life.doubted_at = event.time;
      life.was_downed = life.was_downed || contains(event.peers, node);
    }
  }

  /// A peer in another group has been expelled already, or its address has a new process.
  void expel(const Event& event, Life& own) {
    for (const NodeId peer : event.peers) {
      Life& life = lives_.at(peer);
      life.replaces_member = false;
      if (life.phase != Phase::member || groups_[life.group].root != groups_[own.group].root) continue;
      life.was_downed = true;
      insert(own.expelled, peer);
      if (life.group == own.group) {
        groups_.push_back({groups_[own.group].founding, groups_[own.group].root, true});
        life.group = groups_.size() - 1;
        life.doubted_at = event.time;
      }
      own.downings[peer] = event.time;
      for (const auto& [other, time] : own.downings)
        if (event.time < time + kLongestDowning) join_sides(lives_.at(other), life, own);
    }
    if (event.kind == Kind::removes) share_removal(own);
  }

  /// A removal needs the agreement of all that remain, so they run and know of it.
  void share_removal(const Life& leader) {
    for (auto& [node, life] : lives_) {
      const bool is_next = contains(leader.suspects, node) || (life.was_downed && !leader.was_downed);
      if (!is_in(life, leader.group) || is_next) continue;
      life.expelled = set_union(life.expelled, leader.expelled);
      life.suspected_at = kNever;
    }
  }

  /// Members that one leader downs at about the same time are one side, unless they have lost each other.
  void join_sides(const Life& one, const Life& other, const Life& leader) {
    const std::size_t kept = std::min(one.group, other.group), joined = std::max(one.group, other.group);
    const auto are_rivals = [&](NodeSet Life::* lost) {
      return has_lost(kept, joined, lost) || has_lost(joined, kept, lost);
    };
    if (kept == joined || one.phase != Phase::member || !one.was_downed || one.group == leader.group ||
        are_rivals(&Life::expelled) || are_rivals(&Life::suspects))
      return;
    for (auto& [node, life] : lives_)
      if (is_in(life, joined)) life.group = kept;
  }

  /// Whether a member of the group has one of the other group in that set.
  bool has_lost(std::size_t group, std::size_t other, NodeSet Life::* lost) const {
    return std::ranges::any_of(lives_, [&](const auto& one) {
      return is_in(one.second, group) && std::ranges::any_of(one.second.*lost, [&](NodeId peer) {
               return is_in(lives_.at(peer), other);
             });
    });
  }

  /// A cluster admits no second process at an address. So a sponsor that it has lost, and whose log is
  /// missing, has restarted and founded another one.
  void separate_unlogged_founders() {
    std::map<NodeId, std::size_t> founded;
    for (const auto& [node, life] : lives_) {
      if (life.phase != Phase::member || !life.replaces_member || last_line(life.sponsor)) continue;
      if (const Life& sponsor = lives_.at(life.sponsor);
          is_in(sponsor, life.group) && sponsor.suspected_at < life.since && is_missed(life.sponsor) &&
          !founded.contains(life.sponsor))
        founded[life.sponsor] = new_cluster({});
    }
    for (auto& [node, life] : lives_)
      if (founded.contains(node) || (life.replaces_member && founded.contains(life.sponsor)))
        life.group = founded.at(founded.contains(node) ? node : life.sponsor);
  }

  /// If two sides down each other, neither names a member that has joined one of them during the cut.
  void follow_sponsors() {
    // A new member can welcome the next one.
    constexpr std::size_t kLongestChain = 3;
    for (std::size_t round = 0; round < kLongestChain; ++round)
      for (auto& [node, life] : lives_) {
        if (life.phase != Phase::member || life.was_downed || life.sponsor == kNobody) continue;
        if (const Life& sponsor = lives_.at(life.sponsor);
            sponsor.phase == Phase::member && sponsor.since <= life.since &&
            has_lost(sponsor.group, life.group, &Life::expelled))
          life.group = sponsor.group;
      }
  }

  /// Whether a member of its own group cannot reach it.
  bool is_missed(NodeId node) const {
    return std::ranges::any_of(lives_, [&](const auto& other) {
      return is_in(other.second, lives_.at(node).group) && contains(other.second.suspects, node);
    });
  }

  /// Whether its own log shows that it has outlived every doubt.
  bool shows_running(NodeId node) const {
    const Life& life = lives_.at(node);
    const std::optional<double> last = last_line(node);
    if (!last || has_fallen_silent(node)) return false;
    if (life.doubted_at == kNever || life.last_expulsion >= life.doubted_at) return true;
    // Without the level INFO, a log lacks the line of a shutdown. An unknown line can come from a supervisor,
    // so it counts only after the member has noticed the fault.
    return contains(with_info_, node) &&
           (life.suspects.empty() ? life.last_event : std::max(life.last_event, *last)) >
               life.doubted_at + kClockError;
  }

  /// Whether the regular lines of all its members have stopped, while another group's log goes on. All
  /// members can be killed at once, and none is then left to report that.
  bool is_abandoned(std::size_t group) const {
    double end = kNever;
    for (const auto& [node, life] : lives_)
      if (life.phase == Phase::member && life.group != group)
        end = std::max(end, last_line(node).value_or(kNever));
    bool has_log = false;
    for (const auto& [node, life] : lives_) {
      if (!is_in(life, group) || !last_line(node)) continue;
      if (!breaks_its_rhythm(logs_.nodes[node.index()], end)) return false;
      has_log = true;
    }
    return has_log;
  }

  bool runs(std::size_t group) const {
    return !is_abandoned(group) && std::ranges::any_of(lives_, [&](const auto& one) {
      return is_in(one.second, group) && shows_running(one.first);
    });
  }

  /// Whether another member has lost it, and it has given no sign of life since.
  bool has_fallen_silent(NodeId node) const {
    const Life& life = lives_.at(node);
    return life.suspected_at != kNever && life.last_event < life.suspected_at - kClockError &&
           last_line(node).value_or(kNever) < life.suspected_at + kClockError;
  }

  const logs::Logs& logs_;
  double until_;
  /// The kind of each writer's first line, and the writers that have a line of the level INFO.
  std::map<NodeId, Kind> first_kinds_;
  NodeSet with_info_;
  bool has_resolver_ = false;
  std::map<NodeId, Life> lives_;

  std::vector<Group> groups_;
};

}  // namespace

EndState akka_end_state(const std::vector<Event>& events, const logs::Logs& logs, double until) {
  return MemberTracker(events, logs, until).state();
}

}  // namespace netsplit::incident
