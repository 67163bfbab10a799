#include "sim/net/graphml.hpp"

#include <algorithm>
#include <map>
#include <pugixml.hpp>
#include <system_error>
#include <utility>

#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/net/gml.hpp"
#include "sim/net/graph_builder.hpp"
#include "sim/net/xml_text.hpp"

namespace netsplit {
namespace {

constexpr Text kGraphmlNotGraphml{"this is XML, but no GraphML: its root is <{}>",
                                  "es XML, pero no GraphML: su raíz es <{}>"};
constexpr Text kGraphmlSeveral{"there is more than one <graph> in it", "contiene más de un <graph>"};
constexpr Text kGraphmlNoGraph{"there is no <graph> in it", "no contiene ningún <graph>"};
constexpr Text kGraphmlAttributeMissing{"{0} has no attribute \"{1}\"", "{0} no tiene el atributo \"{1}\""};
constexpr Text kGraphmlFnss{
    "this is a topology of FNSS, and no GraphML; write it as GraphML in Python: "
    "networkx.write_graphml(fnss.read_topology(\"FILE\"), \"net.graphml\")",
    "esto es una topología de FNSS, no GraphML; escríbala como GraphML en Python: "
    "networkx.write_graphml(fnss.read_topology(\"ARCHIVO\"), \"red.graphml\")"};
constexpr Text kGraphmlKeyUnknown{"a value names the key \"{}\", which no <key> declares",
                                  "un valor nombra la clave \"{}\", que ningún <key> declara"};
constexpr Text kGraphmlDefault{"edgedefault is \"directed\" or \"undirected\", not \"{}\"",
                               "edgedefault es \"directed\" o \"undirected\", no \"{}\""};
constexpr Text kGraphmlHyperedge{"hyperedges are not read: a link has two ends",
                                 "no se leen hiperaristas: un enlace tiene dos extremos"};
constexpr Text kGraphmlDirected{"directed is \"true\" or \"false\", not \"{}\"",
                                "directed es \"true\" o \"false\", no \"{}\""};
constexpr Text kGraphmlTooLarge{"too large: {} MiB is the most", "demasiado grande: el máximo son {} MiB"};

/// A name without its prefix: "node" of "g:node".
std::string_view local_name(std::string_view name) {
  const std::size_t colon = name.rfind(':');
  return colon == std::string_view::npos ? name : name.substr(colon + 1);
}

std::string text_of(const pugi::xml_node& element) {
  std::string text;
  for (const pugi::xml_node& part : element)
    if (part.type() == pugi::node_pcdata || part.type() == pugi::node_cdata) text += part.value();
  return in_one_line(std::move(text));
}

/// What yEd and its kin draw beside a node or an edge, where `data` holds the drawing; else empty.
std::string drawn_text(const pugi::xml_node& data) {
  const pugi::xml_node label = data.find_node([](const pugi::xml_node& part) {
    const std::string_view name = local_name(part.name());
    return name == "NodeLabel" || name == "EdgeLabel" || name == "Label.Text";
  });
  return label ? text_of(label) : std::string();
}

/// xs:boolean has four words.
std::optional<bool> truth_of(std::string_view word) {
  if (word == "true" || word == "1") return true;
  if (word == "false" || word == "0") return false;
  return {};
}

class GraphmlReader {
 public:
  explicit GraphmlReader(XmlText& xml) : xml_(xml) {}

  GraphmlGraph read() {
    const pugi::xml_node root = xml_.root();
    if (local_name(root.name()) == "topology" && root.attribute("linkdefault")) stop(kGraphmlFnss);
    if (local_name(root.name()) != "graphml") stop(kGraphmlNotGraphml, shown_in_graph(root.name()));
    pugi::xml_node graph;
    for (const pugi::xml_node& child : root) {
      if (local_name(child.name()) == "key") read_key(child);
      if (local_name(child.name()) != "graph") continue;
      if (graph) stop(kGraphmlSeveral);
      graph = child;
    }
    if (!graph) stop(kGraphmlNoGraph);
    read_graph(graph);
    // An edge may stand before its nodes.
    for (const DrawnEdge& edge : drawn_edges_) read_edge(edge);
    return builder_.finish(values_of_graph(graph));
  }

 private:
  struct Key {
    std::string name;
    bool for_nodes = false;
    bool for_edges = false;
    std::optional<std::string> value;  ///< Where an element says nothing.
  };
  struct DrawnEdge {
    pugi::xml_node element;
    bool directed = false;  ///< Unless it says otherwise itself.
  };

  template <class... A>
  [[noreturn]] void stop(const Text& sentence, const A&... arguments) const {
    stop_reading(line_, sentence, arguments...);
  }

  std::string needed(const pugi::xml_node& element, const char* what, const char* element_name) const {
    const pugi::xml_attribute text = element.attribute(what);
    if (!text) stop(kGraphmlAttributeMissing, element_name, what);
    return checked_text(text.value(), what, element_name, line_);
  }

  void read_key(const pugi::xml_node& element) {
    Key key;
    const std::string id = needed(element, "id", "<key>");
    key.name = element.attribute("attr.name").as_string(id.c_str());
    const std::string_view domain = element.attribute("for").as_string("all");
    key.for_nodes = domain == "all" || domain == "node";
    key.for_edges = domain == "all" || domain == "edge";
    for (const pugi::xml_node& child : element)
      if (local_name(child.name()) == "default") key.value = text_of(child);
    if (key.for_nodes) builder_.know_node_key(key.name);
    if (key.for_edges) builder_.know_edge_key(key.name);
    keys_[id] = std::move(key);
  }

  /// With the defaults of the values that the element does not give.
  GraphElement element_of(const pugi::xml_node& element, bool Key::* applies) const {
    GraphElement read;
    read.line = line_;
    for (const auto& [id, key] : keys_)
      if (key.*applies && key.value) read.values[key.name] = *key.value;
    for (const pugi::xml_node& child : element) {
      if (local_name(child.name()) != "data") continue;
      const std::string id = needed(child, "key", "<data>");
      const auto key = keys_.find(id);
      if (key == keys_.end()) stop(kGraphmlKeyUnknown, shown_in_graph(id));
      std::string text = text_of(child);
      if (text.empty() && read.drawn.empty()) read.drawn = drawn_text(child);
      read.values[key->second.name] = std::move(text);
    }
    return read;
  }

  /// What is said of the graph itself. Nothing there can be wrong.
  std::map<std::string, std::string> values_of_graph(const pugi::xml_node& graph) const {
    std::map<std::string, std::string> values;
    for (const pugi::xml_node& child : graph) {
      if (local_name(child.name()) != "data") continue;
      const auto key = keys_.find(child.attribute("key").value());
      if (key != keys_.end()) values[key->second.name] = text_of(child);
    }
    return values;
  }

  void read_graph(const pugi::xml_node& graph) {
    const std::string_view usual = graph.attribute("edgedefault").as_string("undirected");
    if (usual != "directed" && usual != "undirected") stop(kGraphmlDefault, shown_in_graph(usual));
    for (const pugi::xml_node& child : graph) {
      const std::string_view name = local_name(child.name());
      if (name == "node") read_node(child);
      if (name == "edge") drawn_edges_.push_back({child, usual == "directed"});
      if (name != "hyperedge") continue;
      line_ = xml_.line_of(child);
      stop(kGraphmlHyperedge);
    }
  }

  void read_node(const pugi::xml_node& element) {
    line_ = xml_.line_of(element);
    const std::string id = needed(element, "id", "<node>");
    std::vector<pugi::xml_node> within;
    for (const pugi::xml_node& child : element)
      if (local_name(child.name()) == "graph" && has_nodes(child)) within.push_back(child);
    if (within.empty()) return builder_.add_node(id, element_of(element, &Key::for_nodes));
    builder_.add_frame(id, line_);
    for (const pugi::xml_node& graph : within) read_graph(graph);
  }
  static bool has_nodes(const pugi::xml_node& graph) {
    return std::any_of(graph.begin(), graph.end(),
                       [](const pugi::xml_node& child) { return local_name(child.name()) == "node"; });
  }

  void read_edge(const DrawnEdge& drawn) {
    line_ = xml_.line_of(drawn.element);
    const std::string source = needed(drawn.element, "source", "<edge>");
    const std::string target = needed(drawn.element, "target", "<edge>");
    bool directed = drawn.directed;
    if (const pugi::xml_attribute given = drawn.element.attribute("directed")) {
      const auto truth = truth_of(given.value());
      if (!truth) stop(kGraphmlDirected, shown_in_graph(given.value()));
      directed = *truth;
    }
    builder_.add_edge(source, target, directed, element_of(drawn.element, &Key::for_edges));
  }

  XmlText& xml_;
  std::uint32_t line_ = 0;
  std::map<std::string, Key> keys_;
  std::vector<DrawnEdge> drawn_edges_;
  GraphBuilder builder_{{"<node>", "<edge>"}};
};

}  // namespace

std::vector<Edge> GraphmlGraph::linked() const {
  std::vector<Edge> all;
  all.reserve(edges.size());
  for (const GraphmlEdge& edge : edges)
    all.push_back({std::min(edge.from, edge.to), std::max(edge.from, edge.to)});
  std::sort(all.begin(), all.end());
  all.erase(std::unique(all.begin(), all.end()), all.end());
  return all;
}

GraphmlOrError read_graphml(std::string_view text) {
  if (text.size() > kMostGraphmlBytes)
    return std::unexpected(GraphmlError{say(kGraphmlTooLarge, kMostGraphmlBytes >> 20), 0});
  try {
    if (const std::string gml = gml_of(text); !gml.empty()) return read_gml(gml);
    XmlText xml(text);
    if (xml.error()) return std::unexpected(*xml.error());
    return GraphmlReader(xml).read();
  } catch (const GraphStop& stop) {
    return std::unexpected(stop.error);
  }
}

GraphmlOrError read_graphml_file(const std::filesystem::path& path) {
  const auto bytes = read_file(path.string(), {kMostGraphmlBytes});
  if (!bytes) return std::unexpected(GraphmlError{bytes.error().message, 0});
  return read_graphml(*bytes);
}

}  // namespace netsplit
