// Erlang has no members. A cluster is a set of nodes that are connected, directly or through others, and
// whose Mnesia has not run apart.

#include "sim/clusters/incident/erlang_state.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "sim/base/say.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kRestartOneSide{
    "Mnesia does not merge the sides by itself. Confirm the split with mnesia:system_info(running_db_nodes), or with rabbitmqctl cluster_status. Then repair the network, choose the side whose data you keep, and restart the other nodes. Save their writes first, because the restart discards them.",
    "Mnesia no une los lados por sí solo. Confirme la división con mnesia:system_info(running_db_nodes), o con rabbitmqctl cluster_status. Después repare la red, elija el lado cuyos datos quiere conservar y reinicie los demás nodos. Guarde antes sus escrituras, porque el reinicio las descarta."};
constexpr Text kAutohealOpen{"An autoheal has begun, and no line shows its end.",
                             "Ha empezado un autoheal, y ninguna línea muestra su final."};
constexpr Text kPausedInMinority{
    "RabbitMQ has paused on {}, and resumes by itself when a majority is in reach. Repair the network.",
    "RabbitMQ está en pausa en {}, y se reanuda por sí solo cuando alcanza a una mayoría. Repare la red."};
constexpr Text kApplicationStopped{
    "RabbitMQ has stopped on {}, although no connection was lost. If that came from rabbitmqctl stop_app, run start_app.",
    "RabbitMQ se ha detenido en {}, aunque no se perdió ninguna conexión. Si se debe a rabbitmqctl stop_app, ejecute start_app."};
constexpr Text kRepairForRabbit{
    "Repair the fault, and then check rabbitmqctl cluster_status on each node.",
    "Repare el fallo, y después consulte rabbitmqctl cluster_status en cada nodo."};
constexpr Text kConnectAgain{
    "Repair the fault, and connect the nodes again with net_adm:ping/1. Each side may have registered the same global names.",
    "Repare el fallo y vuelva a conectar los nodos con net_adm:ping/1. Cada lado puede haber registrado los mismos nombres globales."};
constexpr Text kReunionUnlogged{
    "Erlang logs no new connection by itself, so the nodes may have met again. Call nodes() on each of them.",
    "Erlang no registra por sí solo las conexiones nuevas, así que los nodos pueden haberse reencontrado. Llame a nodes() en cada uno."};

/// The lines about one start lie within so many seconds.
constexpr double kSameStart = 5;

/// The smaller NodeId is first.
using NodePair = std::pair<NodeId, NodeId>;

class LinkTracker {
 public:
  LinkTracker(const std::vector<logs::Event>& events, const logs::Logs& logs, double until)
      : logs_(logs), until_(until) {
    for (const logs::Event& event : events) follow(event);
    for (const auto& [pair, time] : lost_) first_loss_ = std::min(first_loss_.value_or(time), time);
  }

  EndState state() const {
    EndState state{.paused = paused_};
    for (const NodeSet& group : groups()) {
      const bool is_running = std::ranges::any_of(group, [&](NodeId node) { return is_alive(node); });
      if (is_running) state.clusters.push_back({group});
      for (const NodeId node : group) {
        if (is_running) add_suspicion(node, lost_among(node, group), state.suspicions);
        if (!is_running || !last_line(node)) state.unknown.push_back({node, !is_running, last_line(node)});
      }
    }
    std::ranges::sort(state.unknown, {}, &UnknownNode::node);
    state.may_have_merged = !is_rabbitmq() && !shows_connections_ && !lost_.empty() && apart_.empty();
    state.notes = notes_on(state);
    return state;
  }

 private:
  /// RabbitMQ logs each new connection, and makes it by itself.
  bool is_rabbitmq() const { return logs_.family == config::Family::rabbitmq; }

  std::vector<UserText> notes_on(const EndState& state) const {
    std::vector<UserText> notes;
    if (!paused_.empty()) notes.push_back(say(kPausedInMinority, logs::nodes_text(paused_, names_in(logs_))));
    if (const NodeSet stopped = set_difference(without_application_, paused_); !stopped.empty())
      notes.push_back(say(kApplicationStopped, logs::nodes_text(stopped, names_in(logs_))));
    if (is_healing_ && !apart_.empty()) notes.push_back(say(kAutohealOpen));
    if (state.may_have_merged) notes.push_back(say(kReunionUnlogged));
    else if (!state.is_split() && state.suspicions.empty()) return notes;
    else if (!apart_.empty()) notes.push_back(say(kRestartOneSide));
    else notes.push_back(say(is_rabbitmq() ? kRepairForRabbit : kConnectAgain));
    return notes;
  }

  /// A lost connection also takes the application along, and explains its absence better.
  void follow_application(const logs::Event& event) {
    for (const NodeId peer : event.peers)
      if (event.kind == Kind::application_down && !is_lost(event.node, peer))
        insert(without_application_, peer);
      else if (event.kind == Kind::application_up || logs::is_lost_connection(event.kind))
        erase(without_application_, peer);
  }

  void follow(const logs::Event& event) {
    follow_application(event);
    if (logs::is_beside_cluster(event.kind)) return;
    insert(nodes_, event.node);
    nodes_ = set_union(nodes_, event.peers);
    if (event.kind == Kind::minority) insert(paused_, event.node);
    if (event.kind == Kind::autoheal || event.kind == Kind::autoheal_ends)
      is_healing_ = event.kind == Kind::autoheal;
    if (event.kind == Kind::autoheal_ends) apart_.clear();
    // A node that starts takes the tables of the others, although both ends report the partition once more.
    if (event.kind == Kind::partitioned && !event.is_while_running) {
      restarts_[event.node] = event.time;
      std::erase_if(apart_, [&](const auto& one) {
        const auto& [pair, time] = one;
        return (pair.first == event.node || pair.second == event.node) && event.time < time + kSameStart;
      });
    }
    for (const NodeId peer : event.peers) follow_link(event, std::minmax(event.node, peer));
  }

  void follow_link(const logs::Event& event, const NodePair& pair) {
    if (logs::is_lost_connection(event.kind) || event.kind == Kind::expels)
      lost_.try_emplace(pair, event.time);
    if (event.kind != Kind::node_up && event.kind != Kind::partitioned) return;
    shows_connections_ = shows_connections_ || event.kind == Kind::node_up;
    // While Mnesia stays split, it reports that again with each new connection.
    if (lost_.erase(pair) > 0) apart_.erase(pair);
    const auto has_just_started = [&](NodeId node) {
      return restarts_.contains(node) && event.time < restarts_.at(node) + kSameStart;
    };
    if (event.is_while_running && !has_just_started(pair.first) && !has_just_started(pair.second)) {
      apart_.try_emplace(pair, event.time);
      ever_apart_.insert(pair);
    }
    for (const NodeId node : {pair.first, pair.second}) {
      last_contacts_[node] = event.time;
      erase(paused_, node);
    }
  }

  std::optional<double> last_line(NodeId node) const {
    return last_line_of(logs_.nodes[node.index()], until_);
  }

  /// Whether its log goes on after the first open loss. Its silence about a connection then means something.
  bool is_witness(NodeId node) const {
    // The time of a last line is rounded down to a second.
    const std::optional<double> last = last_line(node);
    return last && (!first_loss_ || *last + 1 >= *first_loss_);
  }

  bool is_alive(NodeId node) const {
    const auto contact = last_contacts_.find(node);
    return is_witness(node) ||
           (contact != last_contacts_.end() && contact->second >= first_loss_.value_or(0));
  }

  bool is_lost(NodeId one, NodeId other) const { return lost_.contains(std::minmax(one, other)); }

  NodeSet lost_among(NodeId node, const NodeSet& group) const {
    NodeSet lost;
    std::ranges::copy_if(group, std::back_inserter(lost), [&](NodeId other) {
      return is_lost(node, other) && (is_witness(node) || !is_witness(other));
    });
    return lost;
  }

  /// Two groups are one if a witness has kept a connection between them. Without any such line they are one
  /// unless a loss divides them. A pair that is `apart` always divides them.
  bool are_one(const NodeSet& these, const NodeSet& those, const std::set<NodePair>& apart) const {
    bool has_link = false, has_loss = false;
    for (const NodeId one : these)
      for (const NodeId other : those) {
        if (apart.contains(std::minmax(one, other))) return false;
        has_loss = has_loss || is_lost(one, other);
        has_link = has_link || (!is_lost(one, other) && (is_witness(one) || is_witness(other)));
      }
    return has_link || !has_loss;
  }

  std::vector<NodeSet> united(const std::vector<NodeSet>& groups, const std::set<NodePair>& apart) const {
    std::vector<NodeSet> all;
    for (NodeSet own : groups) {
      const auto take = [&](const NodeSet& other) {
        if (!are_one(own, other, apart)) return false;
        own = set_union(own, other);
        return true;
      };
      while (std::erase_if(all, take) > 0) {
      }
      all.push_back(std::move(own));
    }
    return all;
  }

  /// A node that restarts while the others stay apart remains on its former side.
  std::vector<NodeSet> groups() const {
    std::vector<NodeSet> all;
    for (const NodeId node : set_difference(nodes_, paused_)) all.push_back({node});
    std::set<NodePair> still_apart;
    for (const auto& one : apart_) still_apart.insert(one.first);
    all = united(united(all, ever_apart_), still_apart);
    std::ranges::sort(all);
    return all;
  }

  const logs::Logs& logs_;
  double until_;
  /// All that a line names, and those on which RabbitMQ waits for a majority.
  NodeSet nodes_, paused_;
  NodeSet without_application_;
  /// The connections whose last line is a loss, with the time of that loss.
  std::map<NodePair, double> lost_;
  std::optional<double> first_loss_;
  /// The nodes that Mnesia keeps apart, with the time of its report, and all that it has ever reported.
  std::map<NodePair, double> apart_;
  std::set<NodePair> ever_apart_;
  /// The times of the last new connection of each node, and of its last start after a partition.
  std::map<NodeId, double> last_contacts_, restarts_;
  bool shows_connections_ = false, is_healing_ = false;
};

}  // namespace

EndState erlang_end_state(const std::vector<logs::Event>& events, const logs::Logs& logs, double until) {
  return LinkTracker(events, logs, until).state();
}

}  // namespace netsplit::incident
