// decide and conform as a person types them.

#include <fstream>
#include <iterator>
#include <sstream>
#include <string>
#include <utility>

#include "sim/base/display.hpp"
#include "tests/cli/program.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit::tests;

namespace {

const std::string kData = source_dir() + "/docs/examples/";

}  // namespace

TEST_CASE("decide says of each side what it does, and what comes of both") {
  const Ended ended =
      call({"decide", "--strategy", "keep-majority", kData + "members/a.json", kData + "members/c.json"});
  CHECK(ended.code == 0);
  CHECK(ended.err.empty());
  CHECK(begins(ended.out,
               "c, d and e survive as one cluster. a and b shut down.\n"
               "  Node a reaches {a, b}, but not {c, d, e}:\n"
               "    this side is a minority: 2 of 5; a and b shut down\n"
               "  Node c reaches {c, d, e}, but not {a, b}:\n"
               "    this side is a majority: 3 of 5; it removes a and b from the cluster\n"));
  CHECK(has(ended.out, "\nAssumed: "));
  CHECK(ends(ended.out, "\n5 members: a b c d e. Oldest: a. Lowest address (matters in a tie): a.\n"));
}

TEST_CASE("decide says that it takes those who cannot be reached to be alive, unless they have answered") {
  const std::string says = "Assumed: the unreachable members are alive";
  CHECK(has(call({"decide", "-s", "keep-majority", kData + "members/a.json"}).out, says));
  const Ended both =
      call({"decide", "-s", "keep-majority", kData + "members/a.json", kData + "members/c.json"});
  CHECK(has(both.out, "\nAssumed: "));
  CHECK_FALSE(has(both.out, says));
}

TEST_CASE("decide takes an answer from standard input, and all strategies at once") {
  Calling with_answer;
  std::ifstream file(kData + "members/a.json");
  with_answer.input.assign(std::istreambuf_iterator<char>(file), {});
  const Ended piped = call({"decide", "--all", "-"}, with_answer);
  CHECK(piped.code == 0);
  for (const char* name :
       {"down-all", "keep-majority", "keep-oldest", "keep-referee", "lease-majority", "static-quorum"})
    CHECK(has("\n" + piped.out, std::string("\n") + name + "\n"));
  CHECK(has(unwrapped(piped.out), "quorum-size = 3"));
  CHECK(has(unwrapped(piped.out), "address = a"));
}

TEST_CASE("decide speaks Spanish") {
  const Ended ended = call({"decide", "-s", "keep-oldest", "--lang", "es", kData + "members/a.json"});
  CHECK(has(ended.out, "el miembro más antiguo está en este lado"));
  CHECK(has(ended.out, "Siguen en marcha «a» y «b», en un solo clúster"));
}

TEST_CASE("decide refuses what it cannot use, and prints nothing") {
  const auto refused = [](const std::vector<std::string>& words, const std::string& why) {
    const Ended ended = call(words);
    CHECK(ended.code == 2);
    CHECK(ended.out.empty());
    INFO(ended.err);
    CHECK(has(ended.err, why));
  };
  const std::string a = kData + "members/a.json";
  refused({"decide", a}, "--strategy NAME");
  refused({"decide", "--all", "--strategy", "down-all", a}, "--all");
  refused({"decide", "--strategy", "keep-majorty", a}, "keep-majority");
  refused({"decide", "--strategy", "static-quorum", "--set", "quorum-size", a}, "NAME=VALUE");
  refused({"decide", "--all", "--set", "role=core", a}, "--strategy");
  refused({"decide", "--strategy", "down-all", a, kData + "members/c.json", a},
          a + " already has the answer of ");
  refused({"decide", "--strategy", "down-all", "/nowhere/at/all.json"}, "/nowhere/at/all.json");
  refused({"decide", "--strategy", "down-all", kData + "conformance/sbr-basic.json"}, "members");
}

TEST_CASE("decide shortens hosts by the domain that all have, and refuses answers of two clusters") {
  const Folder folder;
  std::ifstream file(kData + "members/a.json");
  std::string text{std::istreambuf_iterator<char>(file), {}};
  const auto everywhere = [](std::string all, const std::string& what, const std::string& by) {
    for (std::string before; before != all;) before = std::exchange(all, replaced(all, what, by));
    return all;
  };
  const std::string other = folder.file("other.json", everywhere(text, "://shop@", "://stock@"));
  const Ended refused = call({"decide", "--all", kData + "members/a.json", other});
  INFO(refused.err);
  CHECK(refused.code == 2);
  CHECK(has(refused.err, "this answer comes from the cluster \"stock\", but the first one from \"shop\""));
  for (const char* node : {"a", "b", "c", "d", "e"})
    text =
        everywhere(text, std::string("@") + node + ":", std::string("@") + node + ".shop.svc.cluster.local:");
  const Ended ended = call({"decide", "-s", "keep-majority", folder.file("long.json", text)});
  INFO(ended.out << ended.err);
  CHECK(ends(ended.out, "\n5 members: a b c d e. Oldest: a. Lowest address (matters in a tie): a.\n"));
}

TEST_CASE("decide keeps to the page, whatever the hosts are called") {
  const Folder folder;
  std::ifstream file(kData + "members/a.json");
  std::string text{std::istreambuf_iterator<char>(file), {}};
  // Two regions: no domain that all have could be left out.
  for (const char* node : {"a", "b", "c", "d", "e"}) {
    const std::string host = std::string("@ip-10-2-1-1") + node +
                             (*node < 'd' ? ".eu-west-1" : ".us-east-2") + ".compute.internal:";
    for (std::string before; before != text;)
      before = std::exchange(text, replaced(text, std::string("@") + node + ":", host));
  }
  const std::string path = folder.file("long.json", text);
  for (const char* language : {"en", "es"}) {
    const Ended ended = call({"decide", "--all", "--lang", language, path});
    CHECK(has(ended.out, "ip-10-2-1-1e.us-east-2"));
    std::istringstream lines(ended.out);
    for (std::string line; std::getline(lines, line);) {
      INFO(line);
      CHECK(netsplit::display_width(line) <= 80);
    }
  }
}

TEST_CASE("decide reads the status of the JMX bean, and derives a quorum from the members that count") {
  const std::string status = kData + "members/cluster-status.json";
  const Ended ended = call({"decide", "--strategy", "keep-majority", status, kData + "members/c.json"});
  INFO(ended.err);
  CHECK(ended.code == 0);
  CHECK(begins(ended.out, "c, d and e survive as one cluster"));
  const Folder folder;
  std::string text = text_of(status);
  for (const char* node : {"a", "d", "e"}) {
    const auto at = text.find("\"Up\"", text.find("shop@" + std::string(node)));
    text.replace(at, 4, "\"Joining\"");
  }
  const Ended quorum = call({"decide", "--strategy", "static-quorum", folder.file("joining.json", text)});
  // The lowest address is looked for among the same members.
  CHECK(ends(quorum.out, "\n5 members: a b c d e. Lowest address (matters in a tie): b.\n"));
  CHECK(has(quorum.out, "quorum-size = 2 (half"));
}

TEST_CASE("decide names those who may be the oldest, and who comes next where that matters") {
  const Folder folder;
  std::string text = text_of(kData + "members/cluster-status.json");
  const Ended open = call({"decide", "-s", "keep-oldest", folder.file("open.json", text)});
  CHECK(has(open.out, "\nIf it is a or b:\n"));
  CHECK(has(open.out, "\nIf it is c, d or e:\n"));
  const auto at = text.find("\"Up\"", text.find("shop@c"));
  text.replace(at, 4, "\"Leaving\"");
  const Ended leaving = call({"decide", "-s", "keep-oldest", folder.file("leaving.json", text)});
  INFO(leaving.out);
  CHECK(has(leaving.out, "\nIf it is c and then a or b:\n"));
  CHECK(has(leaving.out, "\nIf it is d, e or c and then d or e:\n"));
}

TEST_CASE("conform counts by section, and its last line counts all") {
  const Ended ended = call({"conform", kData + "conformance/sbr-basic.json"});
  CHECK(ended.code == 0);
  CHECK(has(ended.out, "\ndecision       48        0        0\n"));
  CHECK(ends(ended.out, "\n62 passed, 0 failed, 0 skipped\n"));
  const Ended two =
      call({"conform", kData + "conformance/sbr-basic.json", kData + "conformance/misc-sample.json"});
  CHECK(ends(two.out, "\n202 passed, 0 failed, 0 skipped\n"));
}

TEST_CASE("conform names the cases that fail, and ends with 1") {
  const Folder folder;
  const std::string file = folder.file("cases.json", R"({"sections": {"version_clocks": [
    {"id": "right", "let": {"a": {"increments": ["1"]}}, "checks": [["size", "a", 1]]},
    {"id": "wrong", "let": {"a": {"increments": ["1"]}}, "checks": [["size", "a", 2]]}]}})");
  const Ended ended = call({"conform", file});
  CHECK(ended.code == 1);
  CHECK(has(ended.out, "FAILED version_clocks wrong: size: 1 instead of 2\n"));
  CHECK_FALSE(has(ended.out, "right"));
  CHECK(ends(ended.out, "\n1 passed, 1 failed, 0 skipped\n"));
  CHECK(call({"conform", folder.file("empty.json", "{}")}).code == 2);
  CHECK(call({"conform", folder.file("broken.json", "{")}).code == 2);
}
