#include "sim/clusters/incident/evidence.hpp"

#include <algorithm>
#include <map>

#include "sim/base/say.hpp"
#include "sim/clusters/incident/timeline.hpp"
#include "sim/clusters/logs/event_text.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kSourceWriters{"netsplit takes {}.", "netsplit atribuye {}."},
    kSourceIs{"{} for {}", "{} a {}"}, kNextSource{"{}, {}", "{}, {}"},
    kMoreSources{"{0}, and has {1} more {1:file|files}", "{0}, y tiene {1} {1:archivo|archivos} más"};
constexpr Text kSharedSource{
    "{0} has the lines of {1}. {2} {2:line there names|lines there name} no writer. Export the name of the pod, or one file for each node.",
    "{0} tiene las líneas de {1}. {2} {2:línea no nombra|líneas no nombran} a su autor. Exporte el nombre del pod, o un archivo por nodo."};
constexpr Text kSourceOfNobody{
    "{1} {1:line|lines} of {0} {1:names|name} no writer. Add the lines from the start of that node, or name the file after it.",
    "{1} {1:línea|líneas} de {0} no {1:nombra|nombran} a su autor. Añada las líneas del arranque de ese nodo, o dé su nombre al archivo."};
constexpr Text kSingletonsUnnamed{
    "netsplit cannot tell whether two singletons existed, because {0} {0:line about them names|lines about them name} no writer.",
    "netsplit no puede saber si hubo dos copias de la instancia única, porque {0} {0:línea sobre ellas no nombra|líneas sobre ellas no nombran} a su autor."};
constexpr Text kSingletonsIncomplete{
    "netsplit cannot tell whether two singletons existed, because a file is incomplete.",
    "netsplit no puede saber si hubo dos copias de la instancia única, porque un archivo está incompleto."};
constexpr Text kSingletonWithoutFormer{
    "netsplit cannot tell whether two singletons existed: {} started one at {}, and no line shows where it ran before.",
    "netsplit no puede saber si hubo dos copias de la instancia única: {} arrancó una a las {}, y ninguna línea muestra dónde se ejecutaba antes."};
constexpr Text kSingletonWithoutNext{
    "netsplit cannot tell whether two singletons existed: {} had one and was downed, and the log of {} is missing.",
    "netsplit no puede saber si hubo dos copias de la instancia única: {} tenía una y fue dado de baja, y falta el registro de {}."};
constexpr Text kShardsFailed{
    "Shards failed on {0} {1}, because they could not read or store their remembered entities. The entities of those shards did not run.",
    "Fallaron fragmentos en {0} {1}, porque no pudieron leer o guardar sus entidades recordadas. Las entidades de esos fragmentos no se ejecutaron."};
constexpr Text kShardsDropped{
    "Messages for entities were lost on {0} {1}. The logs do not count all of them.",
    "Se perdieron mensajes para entidades en {0} {1}. Los registros no los cuentan todos."};
constexpr Text kShardsWaited{
    "On {0}, messages for entities waited for the shard coordinator {1}. One region held up to {2}.",
    "En {0}, los mensajes para entidades esperaron al coordinador de fragmentos {1}. Una región llegó a retener {2}."};
constexpr Text kStalled{"{} stalled for {}, until {} ({}).", "{} se quedó parado {}, hasta las {} ({})."},
    kMoreStalls{"{0} The logs show {1} more {1:stall|stalls}.",
                "{0} Los registros muestran {1} {1:parada|paradas} más."};
constexpr Text kFoundedAnother{"{} founded another cluster at {}, and did not join the running one.",
                               "{} fundó otro clúster a las {}, y no entró en el que estaba en marcha."};
constexpr Text kDownedAllInstead{
    "{0} took {1} for indirectly connected{2}. Such members remained in its second decision, so it downed all members ({3}).",
    "{0} atribuyó a {1} una conexión indirecta{2}. En su segunda decisión aún quedaban miembros así, y por eso dio de baja a todos ({3})."},
    kHadReported{
        ", because {0:it was|they were} unreachable and had reported others as unreachable",
        ", porque {0:era inalcanzable y había|eran inalcanzables y habían} marcado a otros como inalcanzables"};
/// The gaps are the writer and the place of the first such line.
constexpr std::pair<Kind, Text> kReactions[] = {
    {Kind::partial_partition,
     {"RabbitMQ on {} found a partial partition, and closed a further connection on purpose ({}).",
      "RabbitMQ en {} detectó una partición parcial y cerró a propósito otra conexión ({})."}},
    {Kind::autoheal_ends,
     {"An autoheal restarted RabbitMQ on the losing side, which discards that side's changes ({1}).",
      "Un autoheal reinició RabbitMQ en el lado perdedor, lo que descarta los cambios de ese lado ({1})."}}};
constexpr Text kAtMoment{"at {}", "a las {}"}, kFromUntil{"from {} to {}", "entre las {} y las {}"};

bool is_about_singleton(const logs::Event& event) {
  return event.kind == Kind::singleton_starts || event.kind == Kind::singleton_stops;
}

/// The doubt if no line shows a new singleton: its former node was downed, and a member without a log may
/// have started it.
UserText doubt_about_successor(const logs::Logs& logs, const Period& period) {
  NodeId holder = kNobody;
  NodeSet downed, without_log;
  for (const logs::Event& event : events_in(logs.events, {0, period.until})) {
    if (event.kind == Kind::singleton_starts) holder = event.node;
    if (event.time < period.from || event.kind != Kind::decision) continue;
    downed = set_union(downed, event.peers);
    for (const logs::LoggedMember& member : event.members)
      if (!logs.nodes[member.node.index()].has_log) insert(without_log, member.node);
  }
  const NodeSet successors = set_difference(without_log, downed);
  if (!contains(downed, holder) || successors.empty()) return {};
  return say(kSingletonWithoutNext, logs::nodes_text({holder}, names_in(logs)),
             logs::nodes_text(successors, names_in(logs)));
}

UserText longest_stall(const std::vector<logs::Event>& events, const logs::Logs& logs) {
  // A shorter gap is one late heartbeat. Unit: seconds.
  constexpr double kShortestStall = 2;
  const auto length = [](const logs::Event& e) { return e.kind == Kind::delayed ? e.seconds : 0; };
  const auto stalls =
      std::ranges::count_if(events, [&](const logs::Event& e) { return length(e) >= kShortestStall; });
  if (stalls == 0) return {};
  const logs::Event& line = *std::ranges::max_element(events, {}, length);
  const UserText text = say(kStalled, logs::nodes_text({line.node}, names_in(logs)),
                            logs::span_text(line.seconds), logs::clock_text(line.time), place_of(line, logs));
  return stalls == 1 ? text : say(kMoreStalls, text, stalls - 1);
}

UserText downing_of_all(const std::vector<logs::Event>& events, const logs::Logs& logs) {
  const auto doubled = std::ranges::find(events, Kind::second_look, &logs::Event::kind);
  const auto decision = std::find_if(doubled, events.end(), [&](const logs::Event& e) {
    return !e.indirect.empty() && e.file == doubled->file;
  });
  if (decision == events.end()) return {};
  const bool have_reported = std::ranges::all_of(decision->indirect, [&](NodeId node) {
    using Record = std::pair<NodeId, NodeId>;
    return std::ranges::contains(decision->records, node, &Record::first) &&
           std::ranges::contains(decision->records, node, &Record::second);
  });
  return say(kDownedAllInstead, logs::nodes_text({decision->node}, names_in(logs)),
             logs::nodes_text(decision->indirect, names_in(logs)),
             have_reported ? say(kHadReported, decision->indirect.size()) : UserText{},
             place_of(*doubled, logs));
}

}  // namespace

std::vector<UserText> proven_facts(const std::vector<logs::Event>& events, const EndState& state,
                                   const logs::Logs& logs) {
  std::vector<UserText> facts{longest_stall(events, logs), downing_of_all(events, logs)};
  for (const auto& [kind, sentence] : kReactions)
    if (const auto line = std::ranges::find(events, kind, &logs::Event::kind); line != events.end())
      facts.push_back(say(sentence, logs::nodes_text({line->node}, state.names), place_of(*line, logs)));
  for (const logs::Event& event : events) {
    const auto is_its_founding = [&](const RunningCluster& cluster) {
      return cluster.founding && cluster.founding->node == event.node && cluster.founding->time == event.time;
    };
    if (event.kind == Kind::founds && state.is_split() &&
        std::ranges::count_if(state.clusters, is_its_founding) == 1)
      facts.push_back(
          say(kFoundedAnother, logs::nodes_text({event.node}, state.names), logs::clock_text(event.time)));
  }
  std::erase_if(facts, [](const UserText& fact) { return fact.empty(); });
  return facts;
}

std::vector<UserText> source_sentences(const logs::Logs& logs, bool has_details,
                                       const config::FieldNames& fields) {
  constexpr std::size_t kMostSources = 6;
  const std::vector<std::string> names = names_in(logs);
  std::vector<UserText> sentences;
  UserText writers;
  std::size_t listed = 0;
  for (const logs::LogSource& source : logs.sources) {
    const std::string name = printable(short_path(source.name, logs));
    const UserText nodes = logs::nodes_text(source.writers, names);
    if (source.unattributed > 0 && (has_details || sentences.size() < kMostSources))
      sentences.push_back(source.writers.size() > 1 ? say(kSharedSource, name, nodes, source.unattributed)
                                                    : say(kSourceOfNobody, name, source.unattributed));
    // A source with the name of its node needs no explanation.
    if (source.writers.size() != 1) continue;
    if (const std::string& writer = names[source.writers.front().index()];
        name == writer || (name == writer + ".log" && !has_details))
      continue;
    if (++listed > kMostSources && !has_details) continue;
    writers = writers.empty() ? say(kSourceIs, name, nodes)
                              : say(kNextSource, writers, say(kSourceIs, name, nodes));
  }
  if (listed > kMostSources && !has_details)
    writers = fields.noted(say(kMoreSources, writers, listed - kMostSources), config::Field::details);
  if (!writers.empty()) sentences.push_back(say(kSourceWriters, writers));
  return sentences;
}

UserText singleton_doubt(const logs::Logs& logs, const Period& period) {
  const auto end = std::ranges::upper_bound(logs.events, period.until, {}, &logs::Event::time);
  const auto start = std::find_if(logs.events.begin(), end, [&](const logs::Event& e) {
    return e.kind == Kind::singleton_starts && e.time >= period.from;
  });
  if (start == end) return doubt_about_successor(logs, period);
  const auto unnamed = std::count_if(logs.events.begin(), end, [](const logs::Event& e) {
    return is_about_singleton(e) && e.node == kNobody;
  });
  if (unnamed > 0) return say(kSingletonsUnnamed, unnamed);
  if (logs.lacks_lines) return say(kSingletonsIncomplete);
  const bool shows_former = std::any_of(logs.events.begin(), end, [&](const logs::Event& e) {
    return is_about_singleton(e) && (e.node != start->node || e.time < start->time) &&
           (e.singleton == start->singleton || e.singleton == 0);
  });
  return shows_former ? UserText{}
                      : say(kSingletonWithoutFormer, logs::nodes_text({start->node}, names_in(logs)),
                            logs::clock_text(start->time));
}

bool has_signs_of_trouble(const logs::Logs& logs) {
  constexpr double kStartUp = 30, kUntilListening = 5;  // seconds
  // The first line about each node's start.
  std::map<NodeId, double> starts;
  for (const logs::Event& e : logs.events) {
    if (e.kind == Kind::starts || e.kind == Kind::founds || e.kind == Kind::welcomed)
      starts.try_emplace(e.node, e.time);
    if (e.kind == Kind::joining || e.kind == Kind::up) starts.try_emplace(e.peers.front(), e.time);
  }
  const auto is_before = [&](const logs::Event& e, NodeId node, double margin) {
    const auto start = starts.find(node);
    return start != starts.end() && e.time < start->second + margin;
  };
  return std::ranges::any_of(logs.events, [&](const logs::Event& e) {
    if (!e.has_time || e.kind == Kind::quarantines) return true;
    if (e.kind == Kind::shards_wait) return !is_before(e, e.node, kStartUp);
    // The process of a seed node listens only some seconds after its first line.
    if (e.kind == Kind::refused || e.kind == Kind::reset || e.kind == Kind::link_fails)
      return !is_before(e, e.peers.front(), kUntilListening);
    return logs::is_repetitive(e.kind);
  });
}

std::vector<UserText> sharding_harm(const std::vector<logs::Event>& events, const logs::Logs& logs) {
  constexpr std::pair<Kind, Text> kHarms[] = {{Kind::shard_fails, kShardsFailed},
                                              {Kind::shard_drops, kShardsDropped},
                                              {Kind::shards_wait, kShardsWaited}};
  std::vector<UserText> sentences;
  for (const auto& [kind, sentence] : kHarms) {
    NodeSet nodes;
    std::string first, last;
    std::uint32_t buffered = 0;
    for (const logs::Event& event : events) {
      if (event.kind != kind) continue;
      last = logs::clock_text(event.time);
      if (nodes.empty()) first = last;
      insert(nodes, event.node);
      buffered = std::max(buffered, event.buffered);
    }
    if (!nodes.empty())
      sentences.push_back(say(sentence, logs::nodes_text(nodes, names_in(logs)),
                              first == last ? say(kAtMoment, first) : say(kFromUntil, first, last),
                              buffered));
  }
  return sentences;
}

}  // namespace netsplit::incident
