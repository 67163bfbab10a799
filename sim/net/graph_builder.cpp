#include "sim/net/graph_builder.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"

namespace netsplit {
namespace {

constexpr Text kGraphTextBad{"\"{}\" of {} is empty, too long or has control characters",
                             "\"{}\" de {} está vacío, es demasiado largo o tiene caracteres de control"};
constexpr Text kGraphNodeTwice{"the node {} is there twice", "el nodo {} está dos veces"};
constexpr Text kGraphNodeUnknown{"the edge from {0} to {1}: there is no node {2}",
                                 "la arista de {0} a {1}: no hay ningún nodo {2}"};
constexpr Text kGraphFrame{
    "the edge from {0} to {1}: {2} is a group around other nodes; draw the edge to one of these",
    "la arista de {0} a {1}: {2} es un grupo que contiene otros nodos; dibújela hasta uno de ellos"};
constexpr Text kGraphJitterAlone{"a link needs a delay for it", "el enlace necesita para ello un retardo"};

constexpr std::size_t kShownInGraph = 40;

/// What a key of nodes says of the machines there. These are Shadow's.
struct MachineKey {
  std::string_view name;
  std::optional<std::string> GraphmlNode::* speed;
  /// Units of numbers without one: of this key, and of `latency` in the same file.
  std::string_view counts, latency_counts;
};
/// docs/network_graph_spec.md and, for the first version, docs/3.2-Network-Config.md of shadow/shadow.
constexpr MachineKey kMachineKeys[] = {{"host_bandwidth_up", &GraphmlNode::sends, "", "s"},
                                       {"host_bandwidth_down", &GraphmlNode::receives, "", "s"},
                                       {"bandwidth_up", &GraphmlNode::sends, "", "s"},
                                       {"bandwidth_down", &GraphmlNode::receives, "", "s"},
                                       {"bandwidthup", &GraphmlNode::sends, "KiB/s", "ms"},
                                       {"bandwidthdown", &GraphmlNode::receives, "KiB/s", "ms"}};

bool is_bare_number(std::string_view text) {
  return !text.empty() && text.find_first_not_of("0123456789.eE+-") == std::string_view::npos;
}

bool is_fit(const std::string& text) {
  const auto is_control = [](char c) { return static_cast<unsigned char>(c) < 0x20 || c == 0x7f; };
  return !text.empty() && text.size() <= kLongestGraphmlText &&
         std::none_of(text.begin(), text.end(), is_control);
}

/// Nothing where the element has no such value, or an empty one.
std::optional<std::string> value_of(const GraphElement& element, const std::string& name) {
  const auto found = element.values.find(name);
  if (found == element.values.end() || found->second.empty()) return std::nullopt;
  return found->second;
}

std::optional<std::string> checked_value(const GraphElement& element, const std::string& name,
                                         std::string_view written) {
  auto value = value_of(element, name);
  if (value) checked_text(*value, name, written, element.line);
  return value;
}

}  // namespace

std::string shown_in_graph(std::string_view text) { return shorten(text, kShownInGraph); }

std::string in_one_line(std::string text) {
  const auto is_blank = [](char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; };
  std::replace_if(text.begin(), text.end(), is_blank, ' ');
  text.erase(std::unique(text.begin(), text.end(), [](char a, char b) { return a == ' ' && b == ' '; }),
             text.end());
  if (!text.empty() && text.back() == ' ') text.pop_back();
  if (!text.empty() && text.front() == ' ') text.erase(0, 1);
  return text;
}

std::string checked_text(std::string text, std::string_view what, std::string_view element,
                         std::uint32_t line) {
  if (!is_fit(text)) stop_reading(line, kGraphTextBad, what, element);
  return text;
}

void GraphBuilder::know_node_key(const std::string& name) {
  for (const MachineKey& known : kMachineKeys)
    if (name == known.name)
      node_columns_[name] = {name, {.unit = Unit::bandwidth, .counts = std::string(known.counts)}, {}};
}

void GraphBuilder::know_edge_key(const std::string& name) {
  const bool is_ours = name == "delay" || name == "bandwidth" || name == "loss";
  if (is_ours) return;
  if (auto meaning = meaning_of_edge_key(name)) edge_columns_[name] = {name, std::move(*meaning), {}};
}

void GraphBuilder::add_to(Columns& columns, const GraphElement& element, std::size_t number) const {
  for (auto& [name, column] : columns)
    if (auto value = value_of(element, name)) column.values.push_back({number, element.line, *value});
}

void GraphBuilder::add_node(const std::string& id, const GraphElement& element) {
  const NodeId number{static_cast<std::uint32_t>(graph_.nodes.size())};
  if (!node_of_.emplace(id, number).second) stop_reading(element.line, kGraphNodeTwice, shown_in_graph(id));
  GraphmlNode node;
  node.id = id;
  node.line = element.line;
  for (const char* name : {"label", "name", "Label", "Name"})
    if (node.label.empty()) node.label = checked_value(element, name, notation_.node).value_or("");
  if (node.label.empty() && is_fit(element.drawn)) node.label = element.drawn;
  add_to(node_columns_, element, number.index());
  graph_.nodes.push_back(std::move(node));
}

void GraphBuilder::add_frame(const std::string& id, std::uint32_t line) {
  if (!node_of_.emplace(id, kNobody).second) stop_reading(line, kGraphNodeTwice, shown_in_graph(id));
}

void GraphBuilder::add_edge(const std::string& source, const std::string& target, bool directed,
                            const GraphElement& element) {
  const auto end_of = [&](const std::string& id) {
    const auto stop = [&](const Text& sentence) {
      stop_reading(element.line, sentence, shown_in_graph(source), shown_in_graph(target),
                   shown_in_graph(id));
    };
    const auto found = node_of_.find(id);
    if (found == node_of_.end()) stop(kGraphNodeUnknown);
    if (found->second == kNobody) stop(kGraphFrame);
    return found->second;
  };
  GraphmlEdge edge;
  edge.from = end_of(source);
  edge.to = end_of(target);
  edge.directed = directed;
  edge.delay = checked_value(element, "delay", notation_.edge);
  edge.bandwidth = checked_value(element, "bandwidth", notation_.edge);
  edge.loss = checked_value(element, "loss", notation_.edge);
  edge.line = element.line;
  if (edge.from == edge.to) return;
  add_to(edge_columns_, element, graph_.edges.size());
  std::string said = is_fit(element.drawn) ? element.drawn : std::string();
  for (const char* name : {"Edge Label", "Label", "label"})  // Gephi's is the first
    said = value_of(element, name).value_or(said);
  if (!said.empty()) edge_labels_.push_back({graph_.edges.size(), element.line, said});
  graph_.edges.push_back(std::move(edge));
}

GraphmlGraph GraphBuilder::finish(const std::map<std::string, std::string>& values) {
  add_units(values);
  settle_nodes();
  settle_edges();
  look_for_jitter_alone();
  return std::move(graph_);
}

/// Gives numbers the unit that the graph names for them, as FNSS does: `delay_unit`, `capacity_unit`.
void GraphBuilder::add_units(const std::map<std::string, std::string>& values) {
  for (const auto& [name, unit] : values) {
    constexpr std::string_view kEnd = "_unit";
    if (name.size() <= kEnd.size() || name.substr(name.size() - kEnd.size()) != kEnd) continue;
    const std::string key = name.substr(0, name.size() - kEnd.size());
    if (const auto column = edge_columns_.find(key); column != edge_columns_.end())
      column->second.meaning.counts = unit;
    if (key != "delay" && key != "bandwidth") continue;
    for (GraphmlEdge& edge : graph_.edges) {
      auto& value = key == "delay" ? edge.delay : edge.bandwidth;
      if (value && is_bare_number(*value)) *value += " " + unit;
    }
  }
}

void GraphBuilder::settle_nodes() {
  for (const MachineKey& key : kMachineKeys) {
    const auto column = node_columns_.find(key.name);
    if (column == node_columns_.end() || column->second.values.empty()) continue;
    for (auto& [name, of_edges] : edge_columns_)
      if ((name == "latency" || name == "jitter") && of_edges.meaning.counts.empty())
        of_edges.meaning.counts = key.latency_counts;
    if (auto unread = column->second.settle()) {
      graph_.unread.push_back(std::move(*unread));
      continue;
    }
    for (GraphmlColumn::Value& value : column->second.values)
      graph_.nodes[value.element].*key.speed = std::move(value.text);
  }
}

void GraphBuilder::settle_edges() {
  struct Unclear {
    const GraphmlColumn* column;
    GraphmlUnread unread;
  };
  std::vector<Unclear> unclear;
  for (auto& [name, column] : edge_columns_) {
    if (auto unread = column.settle()) {
      unclear.push_back({&column, std::move(*unread)});
      continue;
    }
    if (!column.meaning.is_sure) continue;
    for (const GraphmlColumn::Value& value : column.values)
      if (auto& place = graph_.edges[value.element].*column.meaning.value; !place) place = value.text;
  }
  read_edge_labels();
  // What is not clear is no loss where the edges say the same under another name.
  for (Unclear& one : unclear) {
    const GraphmlColumn& column = *one.column;
    const bool is_missed =
        std::any_of(column.values.begin(), column.values.end(), [&](const GraphmlColumn::Value& value) {
          return !column.meaning.is_sure || !(graph_.edges[value.element].*column.meaning.value);
        });
    if (is_missed) graph_.unread.push_back(std::move(one.unread));
  }
}

/// Takes the values written at the lines, or none of them if one is not clear.
void GraphBuilder::read_edge_labels() {
  std::vector<GraphmlLabel> labels;
  for (const GraphmlColumn::Value& label : edge_labels_) {
    const GraphmlEdge& edge = graph_.edges[label.element];
    labels.push_back(edge.delay ? GraphmlLabel{} : read_edge_label(label.text));
    if (labels.back().is_clear) continue;
    return graph_.unread.push_back({"label", label.text, {}, label.line});
  }
  for (std::size_t i = 0; i < labels.size(); ++i) {
    GraphmlEdge& edge = graph_.edges[edge_labels_[i].element];
    if (labels[i].delay) edge.delay = to_text(*labels[i].delay);
    if (labels[i].bandwidth && !edge.bandwidth) edge.bandwidth = to_text(*labels[i].bandwidth);
  }
}

/// A delay varies around its value; without a value there is nothing to vary.
void GraphBuilder::look_for_jitter_alone() {
  const auto alone = std::find_if(graph_.edges.begin(), graph_.edges.end(), [](const GraphmlEdge& edge) {
    return edge.jitter && *edge.jitter != "0s" && !edge.delay;
  });
  if (alone == graph_.edges.end()) return;
  graph_.unread.push_back({"jitter", *alone->jitter, say(kGraphJitterAlone), alone->line});
}

}  // namespace netsplit
