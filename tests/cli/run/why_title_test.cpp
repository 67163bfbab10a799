// What a screen calls a step is what `why` may be asked for.

#include <string>

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit::tests;

namespace {

constexpr const char* kTitled = R"({"length": "20s", "name": "two", "title": {"es": "dos nodos"},
  "nodes": {"member": {"names": "a, b", "stack": ["heartbeat"]}},
  "timeline": [{"name": "old-cable", "title": {"en": "old cable", "es": "cable viejo"}, "at": "5s", "split": "a | b", "for": "8s"}]})";

}  // namespace

TEST_CASE("why takes the name of a fault, and its title in either language") {
  const Folder folder;
  const std::string file = folder.file("two.json", kTitled);
  const auto by_name = call({"why", file, "old-cable"});
  INFO(by_name.err);
  CHECK(by_name.code == 0);
  CHECK(by_name.out.find("old cable") != std::string::npos);
  for (const char* title : {"old cable", "cable viejo"}) CHECK(call({"why", file, title}).out == by_name.out);
}

TEST_CASE("why takes what was copied from a report: signs, quotes, sides and numbers included") {
  const Folder folder;
  const std::string file = folder.file("copied.json", R"({"length": "20s",
    "nodes": {"member": {"names": "a, b", "stack": ["heartbeat"]}},
    "timeline": [{"name": "cut", "at": "5s", "split": "a | b", "for": "8s"}],
    "expect": [{"never": "a in b.suspects", "says": "b never takes the one beside it, which is a, for dead"}]})");
  const std::string fault = call({"why", file, "cut"}).out, expectation = call({"why", file, "1"}).out;
  REQUIRE(fault.find("{a} | {b}") != std::string::npos);
  for (const char* copied : {"✂ cut", "«cut»", "✂ cut  {a} | {b}", "cut {a} | {b}"}) {
    INFO(copied);
    CHECK(call({"why", file, copied}).out == fault);
  }
  for (const char* copied : {"✘ 1  «b» never takes", "  FAILED  1  b never takes",
                             "«b» never takes the one beside it, which is «a», for dead"}) {
    INFO(copied);
    CHECK(call({"why", file, copied}).out == expectation);
  }
  const auto near = call({"why", file, "b never takes the one beside it, which is a, for deaf"});
  INFO(near.err);
  CHECK(near.err.find("which is a, for dead\"?") != std::string::npos);
}

TEST_CASE("why asks which of several faults with one title is meant, unless their time is given") {
  const Folder folder;
  const std::string file = folder.file("snow.json", R"({"length": "60s",
    "nodes": {"member": {"names": "a..c", "stack": ["heartbeat"]}},
    "timeline": [{"name": "first", "title": "heavy snow", "at": "10s", "split": "a | b..c", "for": "8s"},
                 {"name": "second", "title": "heavy snow", "at": "30s", "split": "a..b | c", "for": "8s"}]})");
  const auto several = call({"why", file, "heavy snow"});
  CHECK(several.code == 2);
  CHECK(several.err.find("\"heavy snow\" may be any of the faults first, second: give the name") !=
        std::string::npos);
  const std::string second = call({"why", file, "second"}).out;
  REQUIRE(second.find("30") != std::string::npos);
  for (const char* copied :
       {"30.00 s ✂ heavy snow", "  30.00 s  «heavy snow» begins: no message passes between {a,b} and node c",
        "30 s ✂ heavy snow  {a,b} | {c} for 8 s", "heavy snow {a,b} | {c}"}) {
    INFO(copied);
    CHECK(call({"why", file, copied}).out == second);
  }
}

TEST_CASE("why takes a line of what happened, with its time where the same happened twice") {
  const Folder folder;
  const std::string file = folder.file("twice.json", R"({"length": "40s",
    "nodes": {"member": {"names": "a, b", "stack": ["heartbeat"]}},
    "timeline": [{"name": "cut", "at": "5s", "split": "a | b", "for": "8s", "every": "20s", "times": 2}]})");
  const auto first = call({"why", file, "a suspects b"});
  INFO(first.out << first.err);
  CHECK(first.code == 0);
  CHECK(unwrapped(first.out).find("did not arrive") != std::string::npos);
  CHECK(first.out.find("This happened again at 27.86 s") != std::string::npos);
  const std::string report = call({"run", file, "-v"}).out;
  const auto place = report.rfind("suspects");
  REQUIRE(place != std::string::npos);
  const auto begin = report.rfind('\n', place) + 1;
  const std::string line = report.substr(begin, report.find('\n', place) - begin);
  const auto second = call({"why", file, line});
  INFO(line << "\n" << second.out << second.err);
  CHECK(has(second.out, "27.86 s  node a suspects node b"));
  CHECK(second.out.find("happened again") == std::string::npos);
  CHECK(call({"why", file, "b becomes king"}).code == 2);
}

TEST_CASE("why takes one node of a line that names several, and a mark by its name and number") {
  const Folder folder;
  const std::string file = folder.file("three.json", R"({"length": "40s",
    "nodes": {"member": {"names": "a..c", "stack": ["heartbeat"]}},
    "timeline": [{"name": "dies", "at": "5s", "crash": "a"}]})");
  CHECK(has(call({"run", file}).out, "b and c suspect node a"));
  const std::string each = call({"run", file, "-v"}).out;
  CHECK(has(each, "node b suspects node a"));
  CHECK(has(each, "node c suspects node a"));
  CHECK(has(call({"why", file, "b susp"}).out, "node b suspects node a, because "));
  for (const char* line :
       {"c suspects a", "«c» suspects «a»", "node c suspects node a, because", "suspect#2"}) {
    const Ended ended = call({"why", file, line});
    INFO(line << "\n" << ended.out << ended.err);
    CHECK(has(ended.out, "node c suspects node a, because "));
  }
  const Ended too_many = call({"why", file, "suspect#3"});
  CHECK(too_many.code == 2);
  CHECK(has(too_many.err, "\"suspect\" happened 2 times in this run"));
}

TEST_CASE("why names the faults that there are, with their titles") {
  const Folder folder;
  const std::string file = folder.file("two.json", kTitled);
  const auto near = call({"why", file, "old-cabel", "--lang", "es"}), far = call({"why", file, "x"});
  CHECK(near.code == 2);
  INFO(near.err << far.err);
  CHECK(near.err.find("¿Quiso decir \"old-cable\" (cable viejo)?") != std::string::npos);
  CHECK(far.err.find("Choose from \"old-cable\" (old cable)") != std::string::npos);
}

TEST_CASE("a report in Spanish calls a scenario by its Spanish title") {
  const Folder folder;
  const auto ended = call({"run", folder.file("two.json", kTitled), "--lang", "es"});
  INFO(ended.out);
  CHECK(ended.out.starts_with("dos nodos\n"));
  CHECK(ended.out.find("old-cable") == std::string::npos);
}
