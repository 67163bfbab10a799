// A topology that another program wrote: its nodes become those of the scenario, its edges links with what
// the file says of them.

#include "sim/scenario/parts.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include "sim/base/quantity_units.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/net/graphml.hpp"
#include "sim/net/graphml_values.hpp"
#include "sim/scenario/match_nodes.hpp"
#include "sim/scenario/sentences.hpp"

namespace netsplit {
namespace {

constexpr Text kGraphFile{"{0}: {1}", "{0}: {1}"};
constexpr Text kGraphLine{"{0}, line {1}: {2}", "{0}, línea {1}: {2}"};
constexpr Text kGraphLines{"{0}, line {1} and {2} {2:other|others}: {3}", "{0}, línea {1} y {2} más: {3}"};
constexpr Text kGraphNodeCount{"the file has {0} {0:node|nodes}, but the scenario has {1}",
                               "el archivo tiene {0} {0:nodo|nodos}, pero el escenario tiene {1}"};
constexpr Text kGraphUnmatched{
    "the scenario has no node {0}, though {1} other {1:node|nodes} of the file {1:has|have} a "
    "counterpart",
    "el escenario no tiene el nodo {0}, aunque sí {1:otro nodo|otros {1} nodos} del archivo"};
constexpr Text kGraphTwins{"two nodes of the file are called {}", "dos nodos del archivo se llaman {}"};
constexpr Text kGraphNobodyIs{"no node of the file is called {}", "ningún nodo del archivo se llama {}"};
constexpr Text kGraphByOrder{
    "{0} and the scenario have no name of a node in common, so only their order would match the nodes: "
    "{1}",
    "{0} y el escenario no tienen ningún nombre de nodo en común, así que los nodos solo se emparejarían por "
    "orden: {1}"};
constexpr Text kGraphByOrderHint{"use the same names in both", "use los mismos nombres en ambos"};
constexpr Text kGraphIs{"{0} is {1}", "{0} es {1}"};
constexpr Text kGraphUnread{"{0} of the edges or nodes cannot be read: {1}",
                            "no se puede leer {0} de las aristas o los nodos: {1}"};
constexpr Text kGraphUnreadHint{
    "write each value with its unit (\"20ms\", \"10Mbit/s\", \"1%\"), or add the unit to the name of "
    "the key (delay_ms, capacity_Mbps)",
    "escriba cada valor con su unidad (\"20ms\", \"10Mbit/s\", \"1%\"), o añada la unidad al nombre de "
    "la clave (delay_ms, capacity_Mbps)"};
constexpr Text kGraphValueIs{"its value is {}", "su valor es {}"};
constexpr Text kGraphParallel{
    "{0} {0:pair of nodes has|pairs of nodes have} several edges, the first on line {1}. A link is one "
    "cable, so only the fastest edge would count",
    "{0} {0:par de nodos tiene|pares de nodos tienen} varias aristas, el primero en la línea {1}. Un enlace "
    "es un solo cable, así que solo contaría la arista más rápida"};
constexpr Text kGraphParallelHint{"keep one edge for each pair, with the sum of the bandwidths",
                                  "deje una arista por par, con la suma de los anchos de banda"};
constexpr Text kGraphNoDelay{
    "{0} of {1} links {0:has|have} no delay, the first on line {2}. The scenario's delay is used "
    "there, which may make these links the fastest routes",
    "{0} de {1} enlaces no {0:tiene|tienen} retardo, el primero en la línea {2}. Ahí se usa el retardo "
    "del escenario, con lo que esos enlaces pueden ser las rutas más rápidas"};
constexpr Text kGraphAllLost{
    "{0} {0:link loses|links lose} every message, the first on line {1}. Without a unit, a loss of 1 "
    "means all messages",
    "{0} {0:enlace pierde|enlaces pierden} todos los mensajes, el primero en la línea {1}. Sin unidad, "
    "una pérdida de 1 significa todos los mensajes"};
constexpr Text kGraphAllLostHint{"write \"1%\" or \"100%\"", "escriba \"1%\" o \"100%\""};

/// What a link is like in one direction, in the units of Quantity.
struct GraphLink {
  std::optional<std::int64_t> delay, bandwidth, loss;
  /// How much shorter or longer a delay may be. 0 without a delay.
  std::int64_t jitter = 0;
  friend bool operator==(const GraphLink&, const GraphLink&) = default;
  bool empty() const { return !delay && !bandwidth && !loss; }
};

/// Whether a link is preferred to another between the same nodes: by its delay, then its bandwidth, its loss
/// and its jitter. What says nothing comes last.
bool is_faster(const GraphLink& a, const GraphLink& b) {
  const auto order = [](const GraphLink& link) {
    return std::tuple(!link.delay, link.delay.value_or(0), !link.bandwidth, -link.bandwidth.value_or(0),
                      !link.loss, link.loss.value_or(0), link.jitter);
  };
  return order(a) < order(b);
}

class GraphLinks {
 public:
  GraphLinks(Reading& reading, const Spot& spot, std::string file, const GraphmlGraph& graph,
             const std::vector<NodeId>& nodes)
      : reading_(reading), spot_(spot), file_(std::move(file)), graph_(graph), nodes_(nodes) {}

  std::vector<Edge> read() {
    for (const GraphmlNode& node : graph_.nodes) {
      sends_.push_back(value(node.sends, Unit::bandwidth, node.line));
      receives_.push_back(value(node.receives, Unit::bandwidth, node.line));
    }
    std::map<Edge, std::vector<std::size_t>> edges_of;
    for (const GraphmlEdge& edge : graph_.edges) {
      edges_of[{std::min(edge.from, edge.to), std::max(edge.from, edge.to)}].push_back(values_.size());
      values_.push_back({value(edge.delay, Unit::duration, edge.line),
                         value(edge.bandwidth, Unit::bandwidth, edge.line),
                         value(edge.loss, Unit::proportion, edge.line)});
      if (values_.back().loss == quantity_units::kWhole && !edge.loss.value_or("").contains('%'))
        lossy_.add(edge.line);
      if (const auto& delay = values_.back().delay)
        values_.back().jitter = std::min(*delay, value(edge.jitter, Unit::duration, edge.line).value_or(0));
    }
    std::vector<Edge> links;
    for (const auto& [pair, edges] : edges_of) {
      const NodeId a = nodes_[pair.a.index()], b = nodes_[pair.b.index()];
      links.push_back({std::min(a, b), std::max(a, b)});
      const GraphLink there = one_way(pair.a, pair.b, edges), back = one_way(pair.b, pair.a, edges);
      const std::uint32_t line = graph_.edges[edges.front()].line;
      if (leading_from(pair.a, edges).size() > 1 || leading_from(pair.b, edges).size() > 1)
        parallel_.add(line);
      if (!there.delay || !back.delay) without_delay_.add(line);
      if (there == back) {
        add_rule(Pairs::Kind::between, a, b, there);
      } else {
        add_rule(Pairs::Kind::one_way, a, b, there);
        add_rule(Pairs::Kind::one_way, b, a, back);
      }
    }
    std::sort(links.begin(), links.end());
    tell_errors();
    tell_what_is_odd(edges_of.size());
    return links;
  }

 private:
  /// The same fault in many lines is one error.
  struct Fault {
    Unit unit = Unit::none;
    QuantityError error;
    std::uint32_t line = 0;
    std::size_t others = 0;
  };

  UserText in_file(const UserText& what) const { return say(kGraphFile, shown(file_), what); }

  std::optional<std::int64_t> value(const std::optional<std::string>& text, Unit unit, std::uint32_t line) {
    if (!text) return {};
    const QuantityOrError read = read_outside_quantity(*text, unit);
    if (read) {
      // A link of no bandwidth is one of which nothing is known.
      if (unit == Unit::bandwidth && read->value == 0) return {};
      return read->value;
    }
    const auto& error = read.error();
    const auto same = std::find_if(faults_.begin(), faults_.end(), [&](const Fault& fault) {
      return fault.unit == unit && fault.error.kind == error.kind;
    });
    if (same == faults_.end()) faults_.push_back({unit, error, line, 0});
    else ++same->others;
    return {};
  }

  void tell_errors() {
    for (const Fault& fault : faults_) {
      const UserText what = describe(fault.error);
      reading_.error(spot_, fault.others == 0
                                ? say(kGraphLine, shown(file_), fault.line, what)
                                : say(kGraphLines, shown(file_), fault.line, fault.others, what));
    }
  }

  /// Links that are as they were written, and hardly as they were meant.
  struct Odd {
    std::size_t links = 0;
    std::uint32_t first_line = 0;
    void add(std::uint32_t line) {
      if (links++ == 0) first_line = line;
    }
  };
  void tell_what_is_odd(std::size_t links) {
    if (without_delay_.links > 0 && without_delay_.links < links)
      reading_.warning(spot_,
                       in_file(say(kGraphNoDelay, without_delay_.links, links, without_delay_.first_line)));
    if (lossy_.links > 0)
      reading_.mistake(Mistake::ambiguous_topology, spot_,
                       in_file(say(kGraphAllLost, lossy_.links, lossy_.first_line)), say(kGraphAllLostHint));
    if (parallel_.links > 0)
      reading_.mistake(Mistake::ambiguous_topology, spot_,
                       in_file(say(kGraphParallel, parallel_.links, parallel_.first_line)),
                       say(kGraphParallelHint));
  }

  std::vector<std::size_t> leading_from(NodeId from, std::vector<std::size_t> edges) const {
    std::erase_if(edges, [&](std::size_t edge) {
      return graph_.edges[edge].directed && graph_.edges[edge].from != from;
    });
    return edges;
  }

  /// What holds from one node of the file to another: an edge that is drawn the other way counts only where
  /// none is drawn this way, for people draw a cable once.
  GraphLink one_way(NodeId from, NodeId to, const std::vector<std::size_t>& edges) {
    std::vector<std::size_t> these = leading_from(from, edges);
    if (these.empty()) these = edges;
    const std::size_t best = *std::min_element(these.begin(), these.end(), [&](std::size_t x, std::size_t y) {
      return is_faster(values_[x], values_[y]);
    });
    GraphLink values = values_[best];
    if (values.bandwidth) return values;
    const auto &sends = sends_[from.index()], &receives = receives_[to.index()];
    if (sends && receives) values.bandwidth = std::min(*sends, *receives);
    else values.bandwidth = sends ? sends : receives;
    return values;
  }

  void add_rule(Pairs::Kind kind, NodeId from, NodeId to, const GraphLink& values) {
    if (values.empty()) return;
    LinkRule rule;
    rule.is_from_topology = true;
    rule.place = spot_.place();
    if (values.delay) rule.change.delay = Constant{Duration{*values.delay}};
    if (values.jitter > 0)
      rule.change.delay =
          Uniform{Duration{*values.delay - values.jitter}, Duration{*values.delay + values.jitter}};
    if (values.bandwidth) rule.change.bandwidth = Bandwidth{*values.bandwidth};
    if (values.loss) rule.change.loss = probability_of(Quantity{Unit::proportion, *values.loss});
    rule.pairs.kind = kind;
    const auto& names = reading_.scenario.node_names;
    rule.pairs.text = fmt::format("{} {} {}", names[from.index()], kind == Pairs::Kind::one_way ? "->" : "-",
                                  names[to.index()]);
    for (const NodeId end : {from, to})
      rule.pairs.sides.push_back(select(NodeSet{end}, reading_.scenario.node_names[end.index()]));
    reading_.scenario.network.links.push_back(std::move(rule));
  }

  Reading& reading_;
  const Spot& spot_;
  std::string file_;
  const GraphmlGraph& graph_;
  const std::vector<NodeId>& nodes_;
  std::vector<std::optional<std::int64_t>> sends_, receives_;
  std::vector<GraphLink> values_;
  std::vector<Fault> faults_;
  Odd without_delay_, lossy_, parallel_;
};

/// "hub (n0)", or the id alone where nothing else names the node.
std::string name_in_file(const GraphmlNode& node) {
  if (node.label.empty() || node.label == node.id) return node.id;
  return fmt::format("{} ({})", node.label, node.id);
}

UserText first_few(const NodesOfFile& nodes, const std::vector<std::string>& names) {
  constexpr std::size_t kShown = 3;
  UserText all;
  for (std::size_t i = 0; i < std::min(names.size(), kShown); ++i) {
    const UserText one = say(kGraphIs, names[i], shown(nodes.names[i]));
    all.en += (i == 0 ? "" : ", ") + one.en;
    all.es += (i == 0 ? "" : ", ") + one.es;
  }
  if (names.size() <= kShown) return all;
  return {all.en + " …", all.es + " …"};
}

/// Which node of the scenario each of the file is; an error where only some are called like one.
std::vector<NodeId> find_nodes(Reading& reading, const Spot& spot, const std::string& file,
                               const GraphmlGraph& graph) {
  const auto& names = reading.scenario.node_names;
  auto match = match_nodes(graph.nodes, names);
  if (const auto* wrong = std::get_if<UnmatchedNode>(&match)) {
    const UserText what = wrong->twin ? say(kGraphTwins, shown(wrong->name))
                                      : say(kGraphUnmatched, shown(wrong->name), wrong->found);
    const Text& hint = wrong->is_near && !wrong->twin ? sentence::read_did_you_mean : kGraphNobodyIs;
    reading.error(spot, say(kGraphLine, shown(file), graph.nodes[wrong->node].line, what),
                  say(hint, shown(wrong->left)));
    return {};
  }
  auto& matched = std::get<MatchedNodes>(match);
  NodesOfFile of_file{matched.by, std::vector<std::string>(names.size())};
  for (std::size_t i = 0; i < matched.nodes.size(); ++i) {
    const GraphmlNode& node = graph.nodes[i];
    const std::string& name = names[matched.nodes[i].index()];
    const bool is_alike = node.id == name || node.label == name;
    of_file.names[matched.nodes[i].index()] = is_alike ? name : name_in_file(node);
  }
  if (matched.by == NodesOfFile::By::order)
    reading.mistake(Mistake::ambiguous_topology, spot,
                    say(kGraphByOrder, shown(file), first_few(of_file, names)), say(kGraphByOrderHint));
  reading.scenario.network.nodes_of_file = std::move(of_file);
  return std::move(matched.nodes);
}

void tell_what_is_left_out(Reading& reading, const Spot& spot, const std::string& file,
                           const GraphmlGraph& graph) {
  for (const GraphmlUnread& unread : graph.unread) {
    const UserText why = unread.why.empty() ? say(kGraphValueIs, shown(unread.value)) : unread.why;
    reading.mistake(Mistake::ambiguous_topology, spot,
                    say(kGraphLine, shown(file), unread.line, say(kGraphUnread, shown(unread.name), why)),
                    say(kGraphUnreadHint));
  }
}

}  // namespace

std::optional<TopologyKind> read_graphml_topology(Reading& reading, const Spot& spot) {
  const auto name = reading.read_text(spot);
  if (!name) return {};
  const std::filesystem::path beside = std::filesystem::path(reading.scenario.file).parent_path();
  reading.scenario.topology_file = (beside / *name).string();
  const auto read = read_graphml_file(beside / *name);
  if (!read) {
    reading.error(spot, read.error().line == 0
                            ? say(kGraphFile, shown(*name), read.error().what)
                            : say(kGraphLine, shown(*name), read.error().line, read.error().what));
    return {};
  }
  const auto& graph = read.value();
  if (graph.nodes.size() != reading.scenario.node_count()) {
    reading.error(spot, say(kGraphNodeCount, graph.nodes.size(), reading.scenario.node_count()));
    return {};
  }
  const std::vector<NodeId> nodes = find_nodes(reading, spot, *name, graph);
  if (nodes.size() != graph.nodes.size()) return {};
  auto links = GraphLinks(reading, spot, *name, graph, nodes).read();
  tell_what_is_left_out(reading, spot, *name, graph);
  return topologies::Explicit{std::move(links)};
}

}  // namespace netsplit
