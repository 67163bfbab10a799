// Reports and explanations of scenarios with `beam`.

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

TEST_CASE("a report has one line for a command that repeats many times") {
  const std::string report = netsplit::tests::unwrapped(
      netsplit::tests::call({"run", netsplit::tests::source_dir() + "/tests/data/erlang/hol_base.json"}).out);
  CHECK(report.find("(every 100 ms, 200 times)") != std::string::npos);
  CHECK(report.find("small on n1 sends") == report.rfind("small on n1 sends"));
}

TEST_CASE("why names the large message that kept a connection silent, also if no tick followed it") {
  const netsplit::tests::Folder folder;
  folder.file("large.json", R"({"length": "2min", "network": {"bandwidth": "10Mbit/s"},
    "nodes": {"vm": {"names": "a..b", "stack": [{"beam": {"fragments": false}}]}},
    "timeline": [{"at": "1s", "do": "beam.ping", "on": "a", "to": "b"},
                 {"at": "5s", "do": "beam.send", "on": "a", "to": "b", "size": "200MB"}],
    "expect": [{"never": "count(nodedown) > 0"}]})");
  const std::string why = netsplit::tests::unwrapped(
      netsplit::tests::call({"why", "large.json", "1", "--details"}, {.from = folder.path()}).out);
  INFO(why);
  CHECK(why.find("still in transit") != std::string::npos);
  CHECK(why.find("sent nothing") == std::string::npos);
}
