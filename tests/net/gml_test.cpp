#include "sim/net/gml.hpp"

#include <fmt/format.h>

#include <string>

#include "sim/base/random.hpp"
#include "sim/net/graphml.hpp"
#include "tests/support/catch.hpp"

namespace netsplit {
namespace {

GraphmlGraph graph_of_gml(const std::string& text) {
  auto read = read_graphml(text);
  if (!read) FAIL(read.error().line << ": " << read.error().what.en);
  return std::move(read).value();
}

/// "line: what", or an empty text when it was read.
std::string error_of_gml(const std::string& text) {
  const auto read = read_graphml(text);
  if (read) return "";
  REQUIRE_FALSE(read.error().what.es.empty());
  return fmt::format("{}: {}", read.error().line, read.error().what.en);
}

/// As Shadow has it: a path from each place to itself and, by direction, to the others.
const std::string kShadow = R"(# measured in May
graph [
  directed 1
  node [ id 0 host_bandwidth_up "84 Mbit" host_bandwidth_down "10 Mbit" ]
  node [ id 1 label "Oslo" host_bandwidth_up "29 Mbit" host_bandwidth_down "28 Mbit" ]
  edge [ source 0 target 0 latency "5000 us" packet_loss 0.0 ]
  edge [ source 0 target 1 latency "8000 us" jitter "500 us" packet_loss 0.2 ]
  edge [ source 1 target 0 latency "0.001" packet_loss 1.0e-3 ]
]
)";

}  // namespace

TEST_CASE("a network graph of Shadow is read with its latencies, losses and bandwidths") {
  const GraphmlGraph read = graph_of_gml(kShadow);
  REQUIRE(read.nodes.size() == 2);
  CHECK(read.nodes[0].id == "0");
  CHECK(read.nodes[0].line == 4);
  CHECK(read.nodes[0].sends == "84Mbit/s");
  CHECK(read.nodes[0].receives == "10Mbit/s");
  CHECK(read.nodes[1].label == "Oslo");
  REQUIRE(read.edges.size() == 2);
  CHECK(read.edges[0].directed);
  CHECK(read.edges[0].delay == "8ms");
  CHECK(read.edges[0].jitter == "500us");
  CHECK(read.edges[0].loss == "20%");
  CHECK(read.edges[0].line == 7);
  CHECK(read.edges[1].delay == "1ms");  // Shadow counts in seconds where no unit is written.
  CHECK(read.edges[1].loss == "0.1%");
  CHECK(read.unread.empty());
}

TEST_CASE("GML may have its keys in any order, lists within nodes, and edges before nodes") {
  const GraphmlGraph read = graph_of_gml(
      "Creator \"yFiles\"\nVersion 2.12\ngraph\n[\n"
      "edge [ graphics [ fill \"#000000\" Line [ point [ x 1.0 y -2.5 ] ] ] target 7 source 3 label \"20ms\" ]\n"
      "node [ LabelGraphics [ text \"north\" ] graphics [ x 1 ] id 3 ]\n"
      "node[id 7 label \"south\\\n  side\"]\n"
      "directed 0 ]\n");
  REQUIRE(read.nodes.size() == 2);
  CHECK(read.nodes[0].label == "north");
  CHECK(read.nodes[1].label == "south\\ side");
  REQUIRE(read.edges.size() == 1);
  CHECK(read.edges[0].from == NodeId{0});
  CHECK(read.edges[0].to == NodeId{1});
  CHECK(read.edges[0].delay == "20ms");
  CHECK_FALSE(read.edges[0].directed);
}

TEST_CASE("letters beyond ASCII are escaped by number or by name, or are UTF-8") {
  const auto label = [](const std::string& written) {
    return graph_of_gml("graph [ node [ id 0 label \"" + written + "\" ] ]").nodes[0].label;
  };
  CHECK(label("M&#225;laga") == "Málaga");
  CHECK(label("M&#xE1;laga") == "Málaga");
  CHECK(label("M&aacute;laga &amp; &Oslash;re") == "Málaga & Øre");
  CHECK(label("Málaga") == "Málaga");
  CHECK(label("&#321;&#243;d&#378;") == "Łódź");
  CHECK(label("&#119070;") == "𝄞");
  for (const char* text : {"A & B", "&unknown;", "&#55296;", "&#x110000;", "&#;", "R&D; more"})
    CHECK(label(text) == text);
}

TEST_CASE("a group of yEd in GML is a frame around the nodes that name it") {
  const std::string nodes = "node [ id 0 isGroup 1 ]\nnode [ id 1 gid 0 ]\nnode [ id 2 isGroup 1 ]\n";
  const GraphmlGraph read = graph_of_gml("graph [\n" + nodes + "edge [ source 1 target 2 ]\n]");
  REQUIRE(read.nodes.size() == 2);
  CHECK(read.nodes[1].id == "2");  // Nothing is in it.
  CHECK(error_of_gml("graph [\n" + nodes + "edge [ source 1 target 0 ]\n]") ==
        "5: the edge from 1 to 0: 0 is a group around other nodes; draw the edge to one of these");
}

TEST_CASE("GML that is not well-formed is an error with its line") {
  CHECK(error_of_gml("graph [\n node [\n id 0\n") ==
        "2: nothing closes the list that begins here with node [");
  CHECK(error_of_gml("graph [\n node [ id 0 label \"a ]\n]") ==
        "2: nothing closes the quotation mark behind label");
  CHECK(error_of_gml("graph [\n node [ id 0 label ]\n]") == "2: the key label has no value");
  CHECK(error_of_gml("graph [\n node [ 0 ]\n]") == "2: a key is expected here, not 0 ]");
  CHECK(error_of_gml("graph [ ]\n]") == "2: this ] closes nothing");
  CHECK(error_of_gml("graph [ ]\ngraph [ ]") == "2: there is more than one graph in it");
  CHECK(error_of_gml("graph [\n node [ label \"a\" ]\n]") == "2: node [ ] has no id");
  CHECK(error_of_gml("graph [\n node [ id 0 ]\n edge [ source 0 ]\n]") == "3: edge [ ] has no target");
  CHECK(error_of_gml("graph [\n node [ id 0 ]\n edge [ source 0 target 5 ]\n]") ==
        "3: the edge from 0 to 5: there is no node 5");
  CHECK(error_of_gml("graph [\n node [ id 0 ]\n node [ id 0 ]\n]") == "3: the node 0 is there twice");
  CHECK(error_of_gml("graph [ directed yes ]") == "0: directed is 0 or 1, not yes");
  CHECK(error_of_gml("graph [\n node [ id 0 label \"&#27;[2J\" ] ]") ==
        "2: \"label\" of node [ ] is empty, too long or has control characters");
}

TEST_CASE("GML that would bring a parser down is refused first") {
  std::string deep = "graph [ ", many = "graph [ ";
  for (int i = 0; i < 20'000; ++i) deep += "a [ ";
  CHECK(error_of_gml(deep) == "1: lists are nested more than 100 deep");
  for (std::size_t i = 0; i <= kMostGraphmlParts; ++i) many += "a 1 ";
  CHECK(error_of_gml(many + "]") == "1: too large: more than 1000000 keys");
}

TEST_CASE("a GML file cut off anywhere is an error, and never a smaller graph") {
  REQUIRE(error_of_gml(kShadow).empty());
  for (std::size_t length = 0; length <= kShadow.rfind(']'); ++length) {
    INFO(length);
    REQUIRE_FALSE(error_of_gml(kShadow.substr(0, length)).empty());
  }
}

TEST_CASE("no damage to a GML file does worse than an error") {
  Stream stream(78);
  std::size_t refused = 0;
  for (int round = 0; round < 2000; ++round) {
    std::string text = kShadow;
    for (std::uint64_t hits = 1 + stream.below(4); hits > 0; --hits) {
      const auto where = static_cast<std::size_t>(stream.below(text.size()));
      if (stream.below(2) == 0) text[where] = static_cast<char>(stream.below(256));
      else text.erase(where, static_cast<std::size_t>(stream.below(30)));
    }
    const auto read = read_graphml(text);
    if (read) {
      for (const GraphmlEdge& edge : read->edges) REQUIRE(edge.to.index() < read->nodes.size());
    } else {
      ++refused;
    }
  }
  CHECK(refused > 500);
}

}  // namespace netsplit
