// Words the state at the end of the logs.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/clusters/incident/end_state.hpp"
#include "sim/clusters/logs/timestamp.hpp"
#include "sim/words/words.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kAtLogsEnd{"When the logs end", "Al final de los registros"},
    kAtChosenTime{"At {}", "A las {}"};
constexpr Text kStateHidden{
    "netsplit cannot tell the state of the cluster, because no line names its writer.",
    "netsplit no puede saber el estado del clúster, porque ninguna línea nombra a su autor."};
constexpr Text kNoClusterRuns{"{}, NO cluster runs.", "{}, NO funciona ningún clúster."},
    kNoClusterShown{"{}, the lines show no running cluster.",
                    "{}, las líneas no muestran ningún clúster en marcha."};
constexpr Text kOneClusterRuns{"{0}, one cluster of {1} {1:member|members} runs ({2}){3}.",
                               "{0}, funciona un clúster de {1} {1:miembro|miembros} ({2}){3}."},
    kOneClusterShown{"{0}, the lines show one cluster of {1} {1:member|members} ({2}){3}.",
                     "{0}, las líneas muestran un clúster de {1} {1:miembro|miembros} ({2}){3}."};
constexpr Text kClustersRun{"{}, there are {} clusters{}.", "{}, hay {} clústeres{}."},
    kClustersShown{"{}, the lines show {} clusters{}.", "{}, las líneas muestran {} clústeres{}."};
constexpr Text kCountsOfClusters[] = {{"TWO", "DOS"}, {"THREE", "TRES"}};
constexpr Text kEachHasSingleton{", and each runs a singleton", ", y cada uno ejecuta una instancia única"},
    kWithSingletons{", with {0:one singleton|{0} singletons} on {1}",
                    ", con {0:una instancia única|{0} instancias únicas} en {1}"},
    kWithCopies{", with {} COPIES of a singleton, on {}", ", con {} COPIAS de una instancia única, en {}"},
    kWithoutSingleton{", and no line shows a singleton on it",
                      ", y ninguna línea muestra en él una instancia única"};
constexpr Text kClusterRow{"{}: {}{}.", "{}: {}{}."},
    kLastLineAt{"{} Last line at {}.", "{} Última línea a las {}."},
    kFoundedAt{"founded at {} ({})", "fundado a las {} ({})"},
    kOriginalCluster{"the original cluster", "el clúster original"},
    kSideOfCluster{"a side of the former cluster", "una parte del clúster anterior"};
constexpr Text kCannotReachOthers{
    "{0} cannot reach {2}, and no line shows a return or a removal.",
    "{0} no {1:alcanza|alcanzan} a {2}, y ninguna línea muestra un regreso ni una expulsión."};
constexpr Text kHaveStopped{"{0} {1:has|have} stopped.", "{0} se {1:ha|han} detenido."},
    kAreJoining{"{0} {1:has|have} started, and {1:is|are} in no cluster yet.",
                "{0} {1:ha|han} arrancado y aún no {1:está|están} en ningún clúster."};
constexpr Text kSilentSince{"{0} {1:has|have} logged nothing since {2}",
                            "{0} no {1:ha|han} registrado nada desde las {2}"},
    kHasNoLog{"netsplit found no line from {0}", "netsplit no ha encontrado ninguna línea de {0}"};
constexpr Text kCrashedOrCutOff{
    "{0}. {1:It has|They have} crashed, or {1:is|are} paused or cut off: check whether {1:it still runs|they still run}.",
    "{0}. {1:Ha|Han} caído, o {1:está|están} en pausa o sin conexión: compruebe si {1:sigue|siguen} en marcha."};
constexpr Text kStateUnknown{"{0}, so {1:its|their} state is unconfirmed.",
                             "{0}, así que su estado está sin confirmar."};
constexpr Text kMayHaveSingleton{"The singleton on {} may still run.",
                                 "Puede que la instancia única de {} siga activa."};

/// Each rollout can leave the addresses of all former pods.
constexpr std::size_t kMostStopped = 30;

class StateWriter {
 public:
  StateWriter(const EndState& state, const logs::Logs& logs) : state_(state), logs_(logs) {}

  UserText headline(bool is_sure) const {
    const UserText when =
        state_.until ? say(kAtChosenTime, logs::clock_text(*state_.until - 1)) : say(kAtLogsEnd);
    const std::vector<RunningCluster>& all = state_.clusters;
    if (all.empty()) return say(is_sure && state_.has_all_stopped() ? kNoClusterRuns : kNoClusterShown, when);
    if (all.size() == 1)
      return say(is_sure ? kOneClusterRuns : kOneClusterShown, when, all.front().members.size(),
                 listed(all.front().members), singletons(all.front()));
    const bool has_each = std::ranges::none_of(all, [](const auto& one) { return one.singletons.empty(); });
    const std::size_t beyond_two = all.size() - 2;
    return say(state_.may_have_merged ? kClustersShown : kClustersRun, when,
               beyond_two < std::size(kCountsOfClusters) ? say(kCountsOfClusters[beyond_two])
                                                         : both(fmt::to_string(all.size())),
               has_each ? say(kEachHasSingleton) : UserText{});
  }

  UserText row(const RunningCluster& cluster) const {
    const UserText text = say(kClusterRow, listed(cluster.members), origin(cluster), singletons(cluster));
    return cluster.last_line > 0 ? say(kLastLineAt, text, logs::clock_text(cluster.last_line)) : text;
  }

  std::vector<UserText> notes() const {
    std::vector<UserText> all;
    all.reserve(state_.suspicions.size());
    for (const OpenSuspicion& one : state_.suspicions)
      all.push_back(
          say(kCannotReachOthers, listed(one.observers), one.observers.size(), listed(one.subjects)));

    if (!state_.stopped.empty())
      all.push_back(say(kHaveStopped,
                        state_.stopped.size() > kMostStopped ? logs::nodes_text(state_.stopped, state_.names)
                                                             : listed(state_.stopped),
                        state_.stopped.size()));
    if (!state_.joining.empty())
      all.push_back(say(kAreJoining, listed(state_.joining), state_.joining.size()));
    for (const bool is_lost : {true, false})
      for (const bool has_log : {true, false}) add_unknown(is_lost, has_log, all);
    NodeSet hosts;
    for (const UnknownNode& one : state_.unknown)
      if (one.had_singleton) insert(hosts, one.node);
    if (!hosts.empty()) all.push_back(say(kMayHaveSingleton, listed(hosts)));
    all.append_range(state_.notes);
    return all;
  }

 private:
  UserText listed(const NodeSet& nodes) const { return logs::all_nodes_text(nodes, state_.names); }

  UserText singletons(const RunningCluster& cluster) const {
    if (!state_.shows_singletons) return {};
    NodeSet hosts;
    for (const auto& [singleton, own] : cluster.singletons) {
      if (own.size() > 1) return say(kWithCopies, own.size(), listed(own));
      hosts = set_union(hosts, own);
    }
    // The notes name a silent member whose singleton may still run.
    if (hosts.empty() && std::ranges::any_of(state_.unknown, &UnknownNode::had_singleton)) return {};
    return hosts.empty() ? say(kWithoutSingleton)
                         : say(kWithSingletons, cluster.singletons.size(), listed(hosts));
  }

  UserText origin(const RunningCluster& cluster) const {
    const auto founded_at = [](const RunningCluster& one) { return one.founding ? one.founding->time : 0; };
    if (std::ranges::count(state_.clusters, founded_at(cluster), founded_at) > 1) return say(kSideOfCluster);
    if (founded_at(cluster) == founded_at(std::ranges::min(state_.clusters, {}, founded_at)) ||
        !cluster.founding)
      return say(kOriginalCluster);
    return say(kFoundedAt, logs::clock_text(cluster.founding->time), place_of(*cluster.founding, logs_));
  }

  void add_unknown(bool is_lost, bool has_log, std::vector<UserText>& all) const {
    NodeSet nodes;
    double last = 0;
    for (const UnknownNode& one : state_.unknown) {
      if (one.is_lost != is_lost || one.last_line.has_value() != has_log) continue;
      insert(nodes, one.node);
      last = std::max(last, one.last_line.value_or(0));
    }
    if (nodes.empty()) return;
    const UserText fact =
        say(has_log ? kSilentSince : kHasNoLog, listed(nodes), nodes.size(), logs::clock_text(last));
    all.push_back(say(is_lost ? kCrashedOrCutOff : kStateUnknown, fact, nodes.size()));
  }

  const EndState& state_;
  const logs::Logs& logs_;
};

}  // namespace

StateText state_text(const EndState& state, const logs::Logs& logs, bool is_excerpt) {
  if (state.empty()) {
    const auto lacks_writer = [](const logs::Event& e) { return e.has_time && e.node == kNobody; };
    return {std::ranges::any_of(logs.events, lacks_writer) ? say(kStateHidden) : UserText{}};
  }
  const StateWriter writer(state, logs);
  StateText text{writer.headline(!is_excerpt && state.unknown.empty() && !state.may_have_merged),
                 state.clusters.size() != 1 || state.singleton_copies() > 1 || !state.suspicions.empty(),
                 {},
                 writer.notes()};
  if (state.is_split())
    for (const RunningCluster& cluster : state.clusters) text.clusters.push_back(writer.row(cluster));
  return text;
}

}  // namespace netsplit::incident
