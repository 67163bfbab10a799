// What other programs say of links under their own names and in their own units.

#include "sim/net/graphml_values.hpp"

#include <fmt/format.h>

#include <string>
#include <utility>
#include <vector>

#include "tests/support/catch.hpp"

namespace netsplit {
namespace {

/// In our units, or "no: " and why.
std::string in_ours(std::string_view text, Unit unit, std::string_view counts = {}) {
  const auto quantity = read_outside_quantity(text, unit, counts);
  if (!quantity) return "no: " + describe(quantity.error(), Language::english);
  return to_text(quantity.value());
}

using Attributes = std::vector<std::pair<std::string, std::string>>;

/// A file of one edge for each list, with these attributes.
GraphmlGraph graph_with(const std::vector<Attributes>& edges, const std::string& of_nodes = "") {
  std::string keys, body = "<node id='a'>" + of_nodes + "</node><node id='b'/>";
  std::vector<std::string> names;
  for (const Attributes& edge : edges) {
    body += "<edge source='a' target='b'>";
    for (const auto& [name, value] : edge) {
      if (std::find(names.begin(), names.end(), name) == names.end()) {
        names.push_back(name);
        keys += fmt::format("<key id='{0}' for='edge' attr.name='{0}'/>", name);
      }
      body += fmt::format("<data key='{}'>{}</data>", name, value);
    }
    body += "</edge>";
  }
  for (const char* name : {"bandwidthup", "host_bandwidth_down"})
    if (of_nodes.find(name) != std::string::npos)
      keys += fmt::format("<key id='{0}' for='node' attr.name='{0}'/>", name);
  auto graph = read_graphml("<graphml>" + keys + "<graph>" + body + "</graph></graphml>");
  if (!graph) FAIL(graph.error().what.en);
  return std::move(graph).value();
}

}  // namespace

TEST_CASE("units are read in the spellings of other programs") {
  CHECK(in_ours("10 milliseconds", Unit::duration) == "10ms");
  CHECK(in_ours(" 20 MSEC ", Unit::duration) == "20ms");
  CHECK(in_ours("2 sec", Unit::duration) == "2s");
  CHECK(in_ours("100 Mbit", Unit::bandwidth) == "12.5MB/s");
  CHECK(in_ours("977 Kibit", Unit::bandwidth) == "125056B/s");
  CHECK(in_ours("10 kilobits", Unit::bandwidth) == "1250B/s");
  CHECK(in_ours("2.5 Gbps", Unit::bandwidth) == "2.5Gbit/s");
  CHECK(in_ours("1Gb/s", Unit::bandwidth) == "1Gbit/s");
  CHECK(in_ours("1MBps", Unit::bandwidth) == "1MB/s");
  CHECK(in_ours("155M", Unit::bandwidth) == "155Mbit/s");
  CHECK(in_ours("3 percent", Unit::proportion) == "3%");
}

TEST_CASE("a bare number is a share, or counts what the key says; zero is zero in any unit") {
  CHECK(in_ours("0.05", Unit::proportion) == "5%");
  CHECK(in_ours("1e-05", Unit::proportion) == "10ppm");
  CHECK(in_ours("2500000000.0", Unit::bandwidth, "bit/s") == "2.5Gbit/s");
  CHECK(in_ours("4.273918273645", Unit::duration, "ms") == "4273918ns");
  CHECK(in_ours("4.273918273645 ms", Unit::duration) == "4273918ns");
  CHECK(in_ours("0.0", Unit::duration) == "0s");
}

TEST_CASE("what is no such value says what to write instead") {
  CHECK(in_ours("7", Unit::duration) == "no: \"7\" has no unit. Write \"7ms\" or \"7s\".");
  CHECK(in_ours("7", Unit::proportion) == "no: \"7\" is not between 0 and 1. Write \"7%\".");
  CHECK(in_ours("150%", Unit::proportion) == "no: \"150%\" is not between 0 and 1");
  CHECK(in_ours("-3ms", Unit::duration).find("negative") != std::string::npos);
  for (const char* text :
       {"", "fast", "1.2.3ms", "1 000 ms", "1,5 ms", "nan", "inf", "1e300 ms", "OC-48", "155m"})
    CHECK(in_ours(text, std::string_view(text) == "155m" ? Unit::bandwidth : Unit::duration).substr(0, 2) ==
          "no");
}

TEST_CASE("keys are known by their names, in any case and with a unit behind") {
  const auto meaning = [](std::string_view name) {
    const auto found = meaning_of_edge_key(name);
    return found ? fmt::format("{} {} {}", name_of(found->unit).en, found->counts, found->is_sure) : "none";
  };
  CHECK(meaning("Delay") == "a duration  true");
  CHECK(meaning("latency_ms") == "a duration ms true");
  CHECK(meaning("delay_s") == "a duration s true");
  CHECK(meaning("delays") == "a duration  true");
  CHECK(meaning("LinkSpeedRaw") == "a bandwidth bit/s true");
  CHECK(meaning("capacity (Gbps)") == "a bandwidth Gbps true");
  CHECK(meaning("packet_loss") == "a proportion  true");
  CHECK(meaning("rtt") == "a duration  false");
  for (const char* name : {"weight", "color", "label", "LinkType", "speedlimit", "lost", ""})
    CHECK(meaning(name) == "none");
}

TEST_CASE("an edge says the same under other names; its own name comes first") {
  const GraphmlGraph read =
      graph_with({{{"latency", "30 ms"}, {"packet_loss", "0.01"}, {"LinkSpeedRaw", "1e9"}},
                  {{"latency", "9ms"}, {"delay", "5ms"}}});
  CHECK(read.edges[0].delay == "30ms");
  CHECK(read.edges[0].loss == "1%");
  CHECK(read.edges[0].bandwidth == "1Gbit/s");
  CHECK(read.edges[1].delay == "5ms");
  CHECK(read.unread.empty());
}

TEST_CASE("a column that is not clear throughout is not read, and told once") {
  const GraphmlGraph read = graph_with({{{"loss_rate", "0.5"}, {"latency", "3"}}, {{"loss_rate", "2"}}});
  CHECK_FALSE(read.edges[0].loss);
  CHECK_FALSE(read.edges[0].delay);
  REQUIRE(read.unread.size() == 2);
  CHECK(read.unread[0].name == "latency");
  CHECK(read.unread[0].why.en == "\"3\" has no unit. Write \"3ms\" or \"3s\".");
  CHECK(read.unread[1].name == "loss_rate");
  CHECK(read.unread[1].value == "2");
  // Said under another name: nothing is missed.
  CHECK(graph_with({{{"latency", "3"}, {"delay", "3ms"}}}).unread.empty());
  CHECK(graph_with({{{"speed", "10"}, {"LinkSpeedRaw", "10000000"}}}).unread.empty());
  // Nothing that a link could have.
  CHECK(graph_with({{{"weight", "3"}, {"color", "red"}, {"jitter", "0 ms"}}}).unread.empty());
  CHECK(graph_with({{{"rtt", "8ms"}}}).unread.at(0).name == "rtt");
}

TEST_CASE("a label at a line may be its delay or its speed") {
  const GraphmlGraph read = graph_with(
      {{{"label", "20 ms"}}, {{"label", "1 Gbit/s"}}, {{"label", "5ms, 10 Mbit"}}, {{"label", "Route 66"}}});
  CHECK(read.unread.empty());
  CHECK(read.edges[0].delay == "20ms");
  CHECK(read.edges[1].bandwidth == "1Gbit/s");
  CHECK(read.edges[2].delay == "5ms");
  CHECK(read.edges[2].bandwidth == "10Mbit/s");
  CHECK_FALSE((read.edges[3].delay || read.edges[3].bandwidth || read.edges[3].loss));
}

TEST_CASE("if one label may mean a value and is not clear, none is read") {
  for (const char* unclear : {"7", "fibre 10 ms", "10 ms / 1 Gbit", "80%", "2,5 ms"}) {
    INFO(unclear);
    const GraphmlGraph read = graph_with({{{"label", "20 ms"}}, {{"label", unclear}}});
    REQUIRE(read.unread.size() == 1);
    CHECK(read.unread[0].name == "label");
    CHECK(read.unread[0].value == unclear);
    CHECK_FALSE((read.edges[0].delay || read.edges[0].bandwidth || read.edges[0].loss));
  }
}

TEST_CASE("Shadow's keys are read in their units: of its first version KiB/s and milliseconds") {
  const GraphmlGraph first =
      graph_with({{{"latency", "50.0"}, {"packetloss", "0.001"}}}, "<data key='bandwidthup'>2251</data>");
  CHECK(first.edges[0].delay == "50ms");
  CHECK(first.edges[0].loss == "0.1%");
  CHECK(first.nodes[0].sends == "2251KiB/s");
  const GraphmlGraph second =
      graph_with({{{"latency", "50 ms"}}}, "<data key='host_bandwidth_down'>100 Mbit</data>");
  CHECK(second.nodes[0].receives == "12.5MB/s");
}

}  // namespace netsplit
