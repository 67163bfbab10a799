// Who talked to whom: read back by netsplit itself.

#include <optional>
#include <string>

#include "sim/net/graphml.hpp"
#include "tests/run/watchers.hpp"
#include "tests/trace/exported.hpp"

namespace talk_test {
namespace {

using namespace netsplit;
using namespace netsplit::test;
using namespace std::chrono_literals;

GraphmlGraph read(const std::string& text) {
  const GraphmlOrError graph = read_graphml(text);
  INFO(text << "\n" << (graph ? "" : graph.error().what.en));
  REQUIRE(graph);
  return graph.value();
}

}  // namespace

TEST_CASE("graphml: netsplit reads back who talked to whom, and how long it took") {
  ScenarioBuilder builder = watchers(3);
  builder.scenario().name = "a < b & \"c\"; ñ\x01";
  builder.delay(Constant{25ms});
  builder.step(1ms, verbs::Cut{sides({0}, {1})}, "cable");
  const GraphmlGraph graph = read(exported(graphml_format(), builder.blueprint()));
  REQUIRE(graph.nodes.size() == 3);
  CHECK(graph.nodes[0].id == "n1");
  REQUIRE(graph.edges.size() == 6);
  for (const GraphmlEdge& edge : graph.edges) {
    CHECK(edge.directed);
    const bool is_cut = edge.from.value + edge.to.value == 1;
    CHECK(edge.delay == (is_cut ? std::nullopt : std::optional<std::string>("25ms")));
    CHECK(!edge.loss);
  }
  CHECK(graph.unread.empty());
}

TEST_CASE("graphml and dot: a run without a message is a graph without edges") {
  const auto blueprint = watchers().blueprint();
  const TimeWindow window{SimTime{1100ms}, SimTime{1200ms}};
  const GraphmlGraph graph = read(exported(graphml_format(), blueprint, window));
  CHECK(graph.nodes.size() == 2);
  CHECK(graph.edges.empty());
  const std::string dot = exported(dot_format(), blueprint, window);
  CHECK(dot.find("->") == std::string::npos);
  CHECK(dot.find("  \"n1\";\n  \"n2\";\n}\n") != std::string::npos);
}

TEST_CASE("dot: text stays text, and lost messages are counted") {
  ScenarioBuilder builder = watchers();
  builder.scenario().name = "\"}; \\N &lt; ñ\n";
  builder.step(10s, verbs::Cut{sides({0}, {1})}, "cable").lasts = 5s;
  const std::string dot = exported(dot_format(), builder.blueprint());
  CHECK(dot.find("label=\"\\\"}; \\\\N &amp;lt; ñ , seed 1\";") != std::string::npos);
  CHECK(dot.find("\"n1\" -> \"n2\" [label=\"30\\n5 lost\", color=red];") != std::string::npos);
}

}  // namespace talk_test
