// Topologies of other programs in a scenario: who becomes whom, and what the links are like.

#include <fmt/format.h>

#include <chrono>
#include <cstdio>
#include <memory>
#include <string>
#include <vector>

#include "tests/scenario/world.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;
using namespace netsplit::tests;
using namespace std::chrono_literals;

namespace {

/// Reads a scenario of these nodes over a file with this text.
ReadResult over_file(const std::string& names, const std::string& graphml) {
  const std::unique_ptr<std::FILE, int (*)(std::FILE*)> scratch(std::tmpfile(), std::fclose);
  REQUIRE(scratch);
  REQUIRE(std::fwrite(graphml.data(), 1, graphml.size(), scratch.get()) == graphml.size());
  REQUIRE(std::fflush(scratch.get()) == 0);
  return netsplit::tests::read(file_with(fmt::format(
      R"("nodes": {{"n": {{"names": "{}", "stack": ["pulse"]}}}}, "network": {{"topology": {{"graphml": "/proc/self/fd/{}"}}}})",
      names, fileno(scratch.get()))));
}

std::string file(const std::string& inside, const std::string& edges = "undirected") {
  std::string keys;
  for (const char* key : {"label", "delay", "bandwidth", "loss", "latency", "jitter", "host_bandwidth_up",
                          "host_bandwidth_down"})
    keys += fmt::format("<key id='{0}' attr.name='{0}'/>", key);
  return fmt::format("<graphml>{}<graph edgedefault='{}'>\n{}</graph></graphml>", keys, edges, inside);
}

std::string node(const std::string& id, const std::string& label = "", const std::string& more = "") {
  const std::string data = label.empty() ? "" : "<data key='label'>" + label + "</data>";
  return "<node id='" + id + "'>" + data + more + "</node>\n";
}

std::string edge(const std::string& from, const std::string& to, const std::string& delay = "",
                 const std::string& more = "") {
  const std::string data = delay.empty() ? "" : "<data key='delay'>" + delay + "</data>";
  return fmt::format("<edge source='{}' target='{}'>{}{}</edge>\n", from, to, data, more);
}

/// "a-b c-d", by the scenario's names.
std::string links_of(const ReadResult& read) {
  INFO(read.errors());
  REQUIRE(read.scenario);
  std::string text;
  for (const Edge& link : std::get<topologies::Explicit>(read.scenario->network.topology.value()).edges)
    text += fmt::format("{}{}-{}", text.empty() ? "" : " ", read.scenario->node_names[link.a.index()],
                        read.scenario->node_names[link.b.index()]);
  return text;
}

/// "a - b 5ms", "a -> b 5ms": the rules that the file made, with their delays.
std::vector<std::string> delays_of(const ReadResult& read) {
  INFO(read.errors());
  REQUIRE(read.scenario);
  std::vector<std::string> all;
  for (const LinkRule& rule : read.scenario->network.links) {
    REQUIRE(rule.change.delay);
    all.push_back(fmt::format("{} {} {} {}", rule.pairs.sides[0].text,
                              rule.pairs.kind == Pairs::Kind::between ? "-" : "->", rule.pairs.sides[1].text,
                              to_text(to_quantity(mean(*rule.change.delay)))));
  }
  return all;
}

using Rules = std::vector<std::string>;

}  // namespace

TEST_CASE("nodes are found by their labels whatever the order, with yEd's ids among the names too") {
  const std::string star =
      node("n0", "n2") + node("n1", "n0") + node("n2", "n1") + edge("n0", "n1") + edge("n0", "n2");
  const ReadResult read = over_file("n0..n2", file(star));
  CHECK(links_of(read) == "n0-n2 n1-n2");
  CHECK(read.problems.empty());
  CHECK(read.scenario->network.nodes_of_file->names[2] == "n2");
}

TEST_CASE("a label is found as a node can be called, without capitals, accents and blanks") {
  const std::string cities =
      node("0", "São Paulo") + node("1", "New York (JFK)") + node("2", "Lima") + edge("0", "2");
  const ReadResult read = over_file("lima, new-york-jfk, sao-paulo", file(cities));
  CHECK(links_of(read) == "lima-sao-paulo");
  CHECK(read.problems.empty());
}

TEST_CASE(
    "letters of all Latin alphabets are found as a to z, capital or not, also with accents of their own") {
  struct City {
    const char *label, *name;
  };
  for (const City& city :
       {City{"Łódź", "lodz"}, City{"ŁÓDŹ", "lodz"}, City{"København", "kobenhavn"},
        City{"Đà Nẵng", "da-nang"}, City{"Straße", "strasse"}, City{"Ærø", "aero"},
        City{"Þingvellir", "thingvellir"}, City{"Žižkov", "zizkov"}, City{"İstanbul", "istanbul"},
        City{"Diyarbakır", "diyarbakir"}, City{"Hà Tĩnh", "ha-tinh"}, City{"Ñuñoa", "nunoa"},
        City{"Sa\u0303o Paulo", "sao-paulo"}}) {
    INFO(city.label);
    const ReadResult read = over_file(fmt::format("hub, {}", city.name),
                                      file(node("0", city.label) + node("1", "Hub") + edge("0", "1")));
    CHECK(links_of(read) == fmt::format("hub-{}", city.name));
    CHECK(read.problems.empty());
  }
}

TEST_CASE("a name that only nearly fits is an error, and so is one that two nodes have") {
  const std::string near =
      over_file("a..c", file(node("0", "c") + node("1", "a") + node("2", "bb"))).errors();
  INFO(near);
  CHECK(
      near.find(
          "line 4: the scenario has no node \"bb\", though 2 other nodes of the file have a counterpart. Did you mean \"b\"?") !=
      std::string::npos);
  const std::string twins =
      over_file("madrid, paris, rome", file(node("0", "madrid") + node("1", "madrid") + node("2", "paris")))
          .errors();
  INFO(twins);
  CHECK(twins.find(
            "line 3: two nodes of the file are called \"madrid\". No node of the file is called \"rome\"") !=
        std::string::npos);
}

TEST_CASE("nodes without a name in common are taken in their order, and that is said") {
  const std::string two = node("n0", "hub") + node("n1", "rim") + edge("n0", "n1");
  const ReadResult read = over_file("n1, n2", file(two));
  CHECK(links_of(read) == "n1-n2");
  REQUIRE(read.problems.warnings() == 1);
  CHECK(read.errors().find("n1 is \"hub (n0)\", n2 is \"rim (n1)\"") != std::string::npos);
  CHECK(read.scenario->network.nodes_of_file->by == NodesOfFile::By::order);
}

TEST_CASE("names count in files of many nodes too") {
  std::string nodes;
  for (int i = 3000; i >= 1; --i) nodes += node(fmt::format("n{}", i));
  const ReadResult read = over_file("n1..n3000", file(nodes + edge("n3000", "n1")));
  CHECK(links_of(read) == "n1-n3000");
}

TEST_CASE("a cable that is drawn one way holds both ways, unless the way back is drawn as well") {
  const std::string nodes = node("a") + node("b") + node("c");
  const ReadResult one =
      over_file("a..c", file(nodes + edge("a", "b", "50ms") + edge("c", "b", "7ms"), "directed"));
  CHECK(delays_of(one) == Rules{"a - b 50ms", "b - c 7ms"});
  const ReadResult both =
      over_file("a..c", file(nodes + edge("a", "b", "50ms") + edge("b", "a", "80ms"), "directed"));
  CHECK(delays_of(both) == Rules{"a -> b 50ms", "b -> a 80ms"});
  const ReadResult bare =
      over_file("a..c", file(nodes + edge("a", "b", "50ms") + edge("b", "a"), "directed"));
  CHECK(delays_of(bare) == Rules{"a -> b 50ms"});
}

TEST_CASE("several edges between two nodes are a mistake, and on purpose the fastest counts") {
  const std::string nodes = node("a") + node("b");
  const ReadResult same = over_file("a, b", file(nodes + edge("a", "b", "2ms") + edge("b", "a", "2000us")));
  CHECK(delays_of(same) == Rules{"a - b 2ms"});
  CHECK(Problems(same.problems).refuse_mistakes());
  const ReadResult differ =
      over_file("a, b", file(nodes + edge("a", "b", "9ms") + edge("b", "a", "4ms") + edge("a", "b")));
  CHECK(delays_of(differ) == Rules{"a - b 4ms"});
  CHECK(differ.errors().find("1 pair of nodes has several edges, the first on line 4") != std::string::npos);
}

TEST_CASE("shares may be numbers; a delay without a unit is one error, with the unit to write") {
  const std::string nodes = node("a") + node("b") + node("c");
  const auto loss = [](const char* value) { return fmt::format("<data key='loss'>{}</data>", value); };
  const ReadResult share = over_file("a..c", file(nodes + edge("a", "b", "", loss("0.05"))));
  REQUIRE(share.scenario);
  CHECK(share.scenario->network.links.at(0).change.loss == Probability{0.05});
  const std::string bare =
      over_file("a..c", file(nodes + edge("a", "b", "7") + edge("b", "c", "8"))).errors();
  INFO(bare);
  CHECK(bare.find("line 5 and 1 other: \"7\" has no unit. Write \"7ms\"") != std::string::npos);
  CHECK(over_file("a..c", file(nodes + edge("a", "b", "", loss("150%")))).problems.errors() == 1);
}

TEST_CASE("what looks meant and is not read is a mistake, but the values of a loop are none") {
  const std::string unclear = "<data key='latency'>100.0</data>";
  const ReadResult read =
      over_file("a, b", file(node("a") + node("b") + edge("a", "b", "", unclear) + edge("a", "a", "1ms")));
  CHECK(links_of(read) == "a-b");
  CHECK(read.problems.warnings() == 1);
  INFO(read.errors());
  CHECK(read.errors().find("\"latency\" of the edges or nodes cannot be read: \"100.0\" has no unit") !=
        std::string::npos);
}

TEST_CASE("a link without a delay among others, and one that loses everything, are hardly meant") {
  const std::string nodes = node("a") + node("b") + node("c"), all = "<data key='loss'>1</data>";
  const ReadResult read = over_file("a..c", file(nodes + edge("a", "b", "5ms") + edge("b", "c", "", all)));
  INFO(read.errors());
  CHECK(read.problems.warnings() == 2);
  CHECK(read.errors().find("1 of 2 links has no delay, the first on line 6") != std::string::npos);
  CHECK(read.errors().find("1 link loses every message, the first on line 6") != std::string::npos);
  CHECK(over_file("a..c", file(nodes + edge("a", "b") + edge("b", "c"))).problems.empty());
}

TEST_CASE("what machines can send and receive limits the links between them") {
  const auto speed = [](const char* up, const char* down) {
    return fmt::format("<data key='host_bandwidth_up'>{}</data><data key='host_bandwidth_down'>{}</data>", up,
                       down);
  };
  const ReadResult read =
      over_file("a, b", file(node("a", "", speed("10 Mbit", "100 Mbit")) +
                             node("b", "", speed("20 Mbit", "50 Mbit")) + edge("a", "b")));
  REQUIRE(read.scenario);
  REQUIRE(read.scenario->network.links.size() == 2);
  CHECK(read.scenario->network.links[0].change.bandwidth == Bandwidth{10'000'000});
  CHECK(read.scenario->network.links[1].change.bandwidth == Bandwidth{20'000'000});
}

TEST_CASE("a delay with jitter is anywhere around its value, and not below 0") {
  const std::string nodes = node("a") + node("b") + node("c");
  const auto jitter = [](const char* value) { return fmt::format("<data key='jitter'>{}</data>", value); };
  const ReadResult read = over_file(
      "a..c", file(nodes + edge("a", "b", "20ms", jitter("5 ms")) + edge("b", "c", "2ms", jitter("3ms"))));
  REQUIRE(read.scenario);
  CHECK(read.problems.empty());
  const auto& links = read.scenario->network.links;
  CHECK(links.at(0).change.delay == Law{Uniform{15ms, 25ms}});
  CHECK(links.at(1).change.delay == Law{Uniform{0ms, 4ms}});
  const ReadResult alone =
      over_file("a..c", file(nodes + edge("a", "b", "", jitter("5ms")) + edge("b", "c", "1ms")));
  INFO(alone.errors());
  CHECK(alone.errors().find(
            "line 5: \"jitter\" of the edges or nodes cannot be read: a link needs a delay for it") !=
        std::string::npos);
}

TEST_CASE("a GML file makes the same network as a GraphML file, with the same warnings") {
  const std::string gml = R"(graph [
  node [ id 0 label "B" ]
  node [ id 1 label "A" ]
  node [ id 2 label "C" ]
  edge [ source 0 target 1 delay "9ms" ]
  edge [ source 1 target 0 delay "4ms" ]
  edge [ source 1 target 2 delay "7" ]
])";
  const ReadResult read = over_file("a..c", gml);
  INFO(read.errors());
  CHECK(read.errors().find("line 7: \"7\" has no unit. Write \"7ms\"") != std::string::npos);
  CHECK(read.errors().find("several edges, the first on line 5") != std::string::npos);
  std::string clear = gml;
  clear.replace(clear.find("\"7\""), 3, "\"7ms\"");
  CHECK(delays_of(over_file("a..c", clear)) == Rules{"b - a 4ms", "a - c 7ms"});
}

TEST_CASE("FNSS's own XML is refused with the way to GraphML, and what comes out of it is read") {
  const std::string fnss = "<topology linkdefault=\"undirected\"><node id=\"0\"/></topology>";
  CHECK(over_file("a..b", fnss).errors().find("networkx.write_graphml(fnss.read_topology(\"FILE\")") !=
        std::string::npos);
  const std::string written =
      "<graphml><key id='d3' for='edge' attr.name='delay'/><key id='d2' for='edge' attr.name='capacity'/>"
      "<key id='d1' for='graph' attr.name='delay_unit'/><key id='d0' for='graph' attr.name='capacity_unit'/>"
      "<graph edgedefault='undirected'><data key='d0'>Mbps</data><data key='d1'>ms</data><node id='0'/><node id='1'/>"
      "<edge source='0' target='1'><data key='d2'>1000.0</data><data key='d3'>2.0</data></edge></graph></graphml>";
  const ReadResult read = over_file("a, b", written);
  INFO(read.errors());
  REQUIRE(read.scenario);
  const LinkRule& link = read.scenario->network.links.at(0);
  CHECK(link.change.delay == Law{Constant{2ms}});
  CHECK(link.change.bandwidth == Bandwidth{1'000'000'000});
}
