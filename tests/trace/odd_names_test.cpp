// Names that no scenario has, but a program of one's own may: in every export they are text, not markup.

#include <algorithm>
#include <string>
#include <vector>

#include "sim/net/graphml.hpp"
#include "tests/trace/exported.hpp"

namespace odd_names_test {
namespace {

using namespace netsplit;
using namespace netsplit::test;

const std::string kFirst = "a \"b\"; \\N &lt; <c>";
const std::string kSecond = std::string("\xc3\xb1\0z\n", 5) + "\u2028}";

class OddNames final : public TraceNames {
 public:
  std::uint32_t node_count() const override { return 2; }
  std::string node(NodeId node) const override { return node.value == 0 ? kFirst : kSecond; }
  std::string layer(LayerId) const override { return kFirst; }
  std::string fault(FaultId) const override { return kSecond; }
  std::string port(const Record&) const override { return kFirst; }
  std::string subject(const Record&) const override { return kSecond; }
  std::string outcome(const Record& record) const override { return record.index == 0 ? "invoke" : "ok"; }
  std::vector<TraceField> fields(const Record&) const override {
    return {{kFirst, Value::text(kSecond)}, {"who", Value::set({NodeId{0}, NodeId{1}})}};
  }
  std::string sentence(const Record&, Language) const override { return kSecond; }
};

/// A message, a mark and an operation, as a run tells them.
std::string written(const ExportFormat& format, const std::string& ending = "") {
  std::string folder = (std::filesystem::temp_directory_path() / "netsplit-odd-XXXXXX").string();
  REQUIRE(mkdtemp(folder.data()) != nullptr);
  const std::string path = folder + "/file" + ending;
  const OddNames names;
  {
    OutputFile file(path);
    const auto it = format.make(names, file, {kSecond, kFirst, {kFirst}, TimeWindow{}});
    const auto tell = [&](Record record) {
      record.layer = LayerId{0};
      record.fault = FaultId{0};
      it->on(record);
    };
    tell({.kind = RecordKind::fault_begins, .event = EventId{1}, .cause = EventId{1}});
    tell({.kind = RecordKind::sent,
          .event = EventId{2},
          .cause = EventId{1},
          .node = NodeId{0},
          .other = NodeId{1},
          .a = 5});
    const SimTime later{Duration{5}};
    tell({.kind = RecordKind::delivered,
          .time = later,
          .event = EventId{2},
          .cause = EventId{2},
          .node = NodeId{1},
          .other = NodeId{0}});
    tell({.kind = RecordKind::mark,
          .time = later,
          .event = EventId{2},
          .cause = EventId{2},
          .node = NodeId{1}});
    for (const std::uint8_t outcome : {std::uint8_t{0}, std::uint8_t{1}})
      tell({.kind = RecordKind::operation,
            .index = outcome,
            .time = later,
            .event = EventId{2},
            .cause = EventId{2},
            .node = NodeId{1},
            .about = 1});
    it->finish(later);
    file.close();
  }
  std::ifstream in(path, std::ios::binary);
  std::string text{std::istreambuf_iterator<char>(in), {}};
  std::filesystem::remove_all(folder);
  return text;
}

}  // namespace

TEST_CASE("odd names: JSON has them as they are") {
  const Json timeline = parsed_json(written(chrome_trace_format()));
  std::vector<std::string> names;
  for (const Json& event : timeline.find("traceEvents")->items())
    if (event.find("name")->text() == "process_name") names.push_back(event.at("/args/name")->text());
  CHECK(names == std::vector<std::string>{"timeline", kFirst, kSecond});
  const auto history = lines_of_export(written(history_format()));
  REQUIRE(history.size() == 1);
  CHECK(parsed_json(history[0]).find("node")->text() == kSecond);
  const auto edn = lines_of_export(written(history_format(), ".edn"));
  REQUIRE(edn.size() == 2);
  CHECK(edn[0].find(":f :other") != std::string::npos);
}

TEST_CASE("odd names: what is a line stays one, and a host is a word") {
  const auto lines = lines_of_export(written(shiviz_format()));
  REQUIRE(lines.size() == 2 + 2 * 5);
  for (std::size_t i = 2; i < lines.size(); i += 2) {
    const std::size_t blank = lines[i].find(' ');
    CHECK(lines[i].substr(blank, 2) == " {");
    const Json clock = parsed_json(lines[i].substr(blank + 1));
    CHECK(clock.find(lines[i].substr(0, blank)) != nullptr);
    CHECK(lines[i + 1].find("\u2028") == std::string::npos);
  }
}

TEST_CASE("odd names: graphs have both nodes and their edge") {
  const GraphmlOrError graph = read_graphml(written(graphml_format()));
  REQUIRE(graph.has_value());
  CHECK(graph.value().nodes.at(0).id == kFirst);
  CHECK(graph.value().edges.size() == 1);
  const auto dot = lines_of_export(written(dot_format()));
  REQUIRE(dot.size() == 7);
  CHECK(dot[3] == "  \"a \\\"b\\\"; \\\\N &amp;lt; <c>\";");
  CHECK(dot[4] == "  \"\xc3\xb1 z  }\";");
}

TEST_CASE("odd names: a packet's node is called as far as a zero") {
  const std::string packets = written(pcapng_format());
  CHECK(packets.find("\x0a" + std::string("\0\0\x02\xc3\xb1\0", 6)) != std::string::npos);
}

}  // namespace odd_names_test
