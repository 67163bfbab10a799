// What `list` prints and finds, and the names by which commands find scenarios.

#include <algorithm>
#include <sstream>
#include <string>
#include <vector>

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit::tests;

TEST_CASE("list without a word shows each list with its size and a name that it has") {
  Calling calling;
  calling.environment = {"NETSPLIT_HOME=" + source_dir()};
  std::istringstream lines(call({"list"}, calling).out);
  std::string line;
  std::getline(lines, line);
  const std::size_t column = line.find("for example");
  REQUIRE(column != std::string::npos);
  std::size_t lists = 0;
  for (; std::getline(lines, line) && !line.empty(); ++lists) {
    INFO(line);
    const std::string kind = line.substr(0, line.find(' '));
    const std::string example = line.substr(column, line.find("  ", column) - column);
    const std::string names = call({"list", kind, "--names"}, calling).out;
    CHECK(has("\n" + names, "\n" + example));
    const auto count = std::count(names.begin(), names.end(), '\n');
    CHECK(has(line, " " + std::to_string(count) + " "));
  }
  CHECK(lists == 13);
}

TEST_CASE("list leaves what has a text in its name or sentence") {
  const std::string all = call({"list", "protocols"}).out, some = call({"list", "protocols", "GOSSIP"}).out;
  CHECK(has(some, "gossip"));
  CHECK(some.size() < all.size() / 2);
  const std::string names = call({"list", "verbs", "heal", "--names"}).out;
  CHECK(has(names, "heal\n"));
  CHECK_FALSE(has(names, "crash"));
  CHECK(has(call({"list", "zones", "nowhere"}).err, "list zones"));
}

TEST_CASE("list finds scenarios in both languages, and by words of the field that they do not say") {
  const auto found = [](const char* text, const char* language) {
    Calling calling;
    calling.environment = {"NETSPLIT_HOME=" + source_dir()};
    return call({"list", "scenarios", text, "--names", "--lang", language}, calling).out;
  };
  for (const char* text : {"split brain", "cerebro dividido", "particion"}) {
    INFO(text);
    CHECK(has(found(text, "en"), "netsplits/two-halves\n"));
    CHECK(found(text, "en") == found(text, "es"));
  }
  CHECK(has(found("dos mitades", "en"), "netsplits/two-halves\n"));
  for (const char* text : {"split-brain", "splitbrain", "Split Brain"}) {
    INFO(text);
    CHECK(found(text, "en") == found("split brain", "en"));
  }
  CHECK(has(found("redis", "en"), "field/one-watcher\n"));
  CHECK(has(found("sentinel", "en"), "failover/sentinel\n"));
  CHECK(has(found("hazelcast", "en"), "field/missed-beats\n"));
  CHECK(has(found("serf", "en"), "field/cable-pulled\n"));
  CHECK(has(found("nginx", "en"), "field/fast-errors\n"));
  CHECK(has(found("event sourcing", "es"), "bank/3-2\n"));
  CHECK_FALSE(has(found("event sourcing", "es"), "arena/3-2\n"));
}

TEST_CASE("list finds scenarios by the words of a course, with the best one first") {
  Calling calling;
  calling.environment = {"NETSPLIT_HOME=" + source_dir()};
  const auto found = [&](const char* text) {
    return call({"list", "scenarios", text, "--names"}, calling).out;
  };
  struct Search {
    const char *typed, *finds;
  };
  for (const auto& [typed, finds] : std::vector<Search>{{"falacia", "fallacies/1-reliable"},
                                                        {"fallacy", "fallacies/1-reliable"},
                                                        {"crdt", "crdt/levels"},
                                                        {"gossip", "gossip/rumor"},
                                                        {"sticky", "lessons/log-ins"},
                                                        {"monolito", "lessons/scale-out"},
                                                        {"afinidad", "lessons/log-ins"},
                                                        {"vector clock", "lessons/answer-first"},
                                                        {"reloj vectorial", "lessons/answer-first"},
                                                        {"pesimista", "lessons/marketplace"},
                                                        {"cubo", "lessons/scale-out"}}) {
    INFO(typed);
    CHECK(begins(found(typed), std::string(finds) + "\n"));
  }
  CHECK(has(found("auto-down"), "sharding/4-failures\n"));
  CHECK(has(found("microservicios"), "lessons/cascade\n"));
  CHECK(has(found("sesiones"), "lessons/log-ins\n"));
  CHECK(has(found("asincrónica"), "replication/last-orders\n"));
  CHECK(has(found("EPMD"), "lessons/moved-server\n"));
  CHECK_FALSE(has(found("pid"), "gossip/rumor\n"));
  const Ended none = call({"list", "scenarios", "blokchain"}, calling);
  CHECK(none.code == 2);
  CHECK(has(none.err, "list scenarios"));
}

TEST_CASE("scenarios are found by their short names, and misspelled names lead to them") {
  const Folder folder;
  Calling calling;
  calling.from = folder.path();
  calling.environment = {"NETSPLIT_HOME=" + source_dir()};
  const auto describe = [&](const std::string& name) { return call({"describe", name}, calling); };
  const std::string expected = describe("netsplits/two-halves").out;
  REQUIRE(has(expected, "two halves"));
  for (const char* name : {"two-halves", "two-halves.json", "netsplits/two-halves.json",
                           "scenarios/netsplits/two-halves.json"}) {
    INFO(name);
    CHECK(describe(name).out == expected);
  }
  for (const char* name : {"two-halfs", "two-halfs.json", "netsplits/two-halfs", "scenarios/two-halves.json",
                           "scenarios/netsplits/two-halfs.json"}) {
    INFO(name);
    const Ended ended = call({"run", name}, calling);
    CHECK(ended.code == 2);
    CHECK(has(ended.err, "Did you mean netsplits/two-halves?"));
  }
  const Ended several = call({"run", "3-2"}, calling);
  CHECK(several.code == 2);
  CHECK(has(several.err, "arena/3-2, bank/3-2"));
  CHECK(has(call({"run", "blokchain"}, calling).err, "list scenarios"));

  folder.file("scenarios/my-first.json", small_scenario());
  CHECK(has(describe("my-first").out, "small"));
  folder.file("two-halves.json", small_scenario());
  for (const char* name : {"two-halves", "two-halves.json"}) CHECK(has(describe(name).out, "small"));
}
