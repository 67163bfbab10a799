#pragma once
// Makes a graph of the nodes and edges that a file has, whatever its format. Finds out what their values say
// of links and machines.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/net/graphml.hpp"
#include "sim/net/graphml_values.hpp"

namespace netsplit {

/// Ends the reading of a file at its first error. read_graphml() catches it.
struct GraphStop {
  GraphmlError error;
};
template <class... A>
[[noreturn]] void stop_reading(std::uint32_t line, const Text& sentence, const A&... arguments) {
  throw GraphStop{{say(sentence, arguments...), line}};
}

/// A name or a value from a file, short enough for a sentence.
std::string shown_in_graph(std::string_view text);

/// The text without blanks at its ends; several blanks or ends of lines are one blank.
std::string in_one_line(std::string text);

/// The same text. Stops unless it may be an id, a label or a value: `what` of an element that is written
/// `element`.
std::string checked_text(std::string text, std::string_view what, std::string_view element,
                         std::uint32_t line);

/// A node or an edge as the file has it.
struct GraphElement {
  std::uint32_t line = 0;
  /// By the names of their keys.
  std::map<std::string, std::string> values;
  /// The text that a program draws beside it; may be empty.
  std::string drawn;
};

class GraphBuilder {
 public:
  /// How the file's format writes a node and an edge: "<node>".
  struct Notation {
    std::string_view node, edge;
  };
  explicit GraphBuilder(Notation notation) : notation_(notation) {}

  /// Names of keys. Each must be known before the first element that has a value for it.
  void know_node_key(const std::string& name);
  void know_edge_key(const std::string& name);

  void add_node(const std::string& id, const GraphElement& element);
  /// A group around other nodes, to which no edge can lead.
  void add_frame(const std::string& id, std::uint32_t line);
  /// Requires that all nodes and frames are there.
  void add_edge(const std::string& source, const std::string& target, bool directed,
                const GraphElement& element);
  /// `values` are those of the whole graph. A `delay_unit` there is the unit of all delays without one.
  GraphmlGraph finish(const std::map<std::string, std::string>& values);

 private:
  using Columns = std::map<std::string, GraphmlColumn, std::less<>>;

  void add_to(Columns& columns, const GraphElement& element, std::size_t number) const;
  void add_units(const std::map<std::string, std::string>& values);
  void settle_nodes();
  void settle_edges();
  void read_edge_labels();
  void look_for_jitter_alone();

  Notation notation_;
  std::map<std::string, NodeId> node_of_;
  Columns node_columns_, edge_columns_;
  std::vector<GraphmlColumn::Value> edge_labels_;
  GraphmlGraph graph_;
};

}  // namespace netsplit
