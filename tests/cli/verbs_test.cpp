#include <algorithm>
#include <sstream>

#include "sim/base/display.hpp"
#include "sim/run/version.hpp"
#include "tests/cli/program.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit::tests;

TEST_CASE("without words, and with --help, the program explains itself") {
  for (const std::vector<std::string>& words :
       std::vector<std::vector<std::string>>{{}, {"--help"}, {"-h"}, {"help"}}) {
    const Ended ended = call(words);
    CHECK(ended.code == 0);
    CHECK(ended.err.empty());
    CHECK(has(ended.out, "describe"));
  }
}

TEST_CASE("--version names the commit that the program was built from") {
  const std::string said = call({"--version"}).out;
  CHECK(begins(said, "netsplit " + std::string(netsplit::version())));
  const Ended git =
      call({"git", "-C", source_dir(), "rev-parse", "--short=10", "HEAD"}, {.program = "/usr/bin/env"});
  if (git.code == 0) CHECK(has(said, "(" + git.out.substr(0, git.out.find('\n'))));
}

TEST_CASE("every verb explains itself in both languages, on lines of at most 80 columns") {
  for (const char* verb : {"run", "check", "why", "show", "verify", "audit", "list", "describe", "schema",
                           "new", "validate", "decide", "conform", "completion"}) {
    const Ended english = call({verb, "--help"}), spanish = call({verb, "--help", "--lang", "es"});
    INFO(verb);
    CHECK(english.code == 0);
    CHECK(has(english.out, "Examples"));
    CHECK(has(english.out, std::string("./netsplit ")));
    CHECK(has(spanish.out, "Ejemplos"));
    CHECK(english.out != spanish.out);
    for (const std::string& page : {english.out, spanish.out}) {
      std::istringstream lines(page);
      for (std::string line; std::getline(lines, line);)
        // Examples must stay on one line.
        if (!begins(line, "  ./netsplit")) CHECK(netsplit::display_width(line) <= 80);
    }
  }
}

TEST_CASE("shells complete each word that a verb takes as it stands") {
  for (const char* shell : {"bash", "zsh"}) {
    const std::string script = call({"completion", shell}).out;
    for (const char* words : {"merge status", "scenario course protocol strategy",
                              "all scenarios templates protocols", "bash zsh man"}) {
      INFO(shell << ": " << words);
      CHECK(has(script, words));
    }
  }
}

TEST_CASE("unknown words and flags name the nearest known one, and end with 2") {
  const Ended verb = call({"rnu"});
  CHECK(verb.code == 2);
  CHECK(has(verb.err, "Did you mean run?"));
  const Ended flag = call({"run", "x.json", "--sede", "3"});
  CHECK(flag.code == 2);
  CHECK(has(flag.err, "Did you mean --seed?"));
  CHECK(has(call({"list", "protocol"}).err, "protocols"));
  CHECK(has(call({"describe", "heartbeet"}).err, "heartbeat"));
  CHECK(call({"--frobnicate"}).code == 2);
}

TEST_CASE("hostile arguments end with 2 and one message") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  const std::string much(100'000, 'x');
  const std::vector<std::vector<std::string>> wrong = {
      {"run"},
      {"run", file, file},
      {"run", ""},
      {"run", folder.path()},
      {"run", file, "--seed"},
      {"run", file, "--seed", "-1"},
      {"run", file, "--seed", "1e3"},
      {"run", file, "--seed", "99999999999999999999"},
      {"run", file, "--seed", "1", "--seed", "2"},
      {"run", file, "--set"},
      {"run", file, "--set", "nonsense"},
      {"run", file, "--set", "=5"},
      {"run", file, "--set", "timeout=five"},
      {"run", file, "--quiet=3"},
      {"run", file, "--variant", "\x1b[31mred"},
      {"run", file, "--color", "sometimes"},
      {"run", file, "--max-events", "many"},
      {"run", "--", "--seed"},
      {"run", much},
      {much},
      {"why", file},
      {"why", file, "0"},
      {"why", file, "4"},
      {"why", file, "first"},
      {"verify"},
      {"verify", file},
      {"verify", file, "--fingerprint", "xyz"},
      {"verify", "--golden", folder / "none.tsv"},
      {"list", "protocols", "no such text"},
      {"list", "protocols", "raft", "more"},
      {"describe"},
      {"describe", folder / "none.json"},
      {"schema", "more"},
      {"audit", folder / "none.json"},
      {"show"},
      {"show", file},
      {"show", file, "--at", "five"},
      {"show", file, "--at", "-1s"},
      {"show", file, "--at", "41s"},
      {"show", file, "--at", "5s", "--node", "z"},
      {"show", file, "--at", "5s", "--node", "{}"},
      {"show", file, "--at", "5s", "--node", "a..c", "--as", "pekko"},
      {"show", file, "--at", "5s", "--node", "a", "--as", "pekko"},
      {"show", file, "--at", "30s", "--max-events", "5"},
      {"show", folder / "none.json", "--at", "5s"},
      {"new"},
      {"new", "strategy"},
      {"new", "protocol"},
      {"new", "universe", "name"},
  };
  for (const auto& words : wrong) {
    const Ended ended = call(words);
    INFO(words.back().substr(0, 60) << "\n" << ended.err.substr(0, 500));
    CHECK(ended.code == 2);
    CHECK(ended.out.empty());
    CHECK(!ended.err.empty());
    CHECK(ended.err.size() < 1000);
    CHECK(!has(ended.err, "\x1b"));
  }
}

TEST_CASE("why walks from an expectation, and from a fault") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  const Ended expectation = call({"why", file, "1", "--set", "timeout=30s"});
  CHECK(expectation.code == 0);
  CHECK(!expectation.out.empty());
  const Ended fault = call({"why", file, "cut"});
  CHECK(fault.code == 0);
  CHECK(has(fault.out, "cut"));
}

TEST_CASE("why takes an expectation by its name, and by what a report says of it") {
  const Folder folder;
  const std::string file = folder.file(
      "small.json",
      replaced(small_scenario(), R"("name": "noticed",)",
               R"("name": "noticed", "says": {"en": "b notices the cut", "es": "b nota el corte"},)"));
  const std::string first = call({"why", file, "1"}).out, second = call({"why", file, "2"}).out;
  REQUIRE(has(first, "b notices the cut"));
  for (const char* name : {"noticed", "b notices the cut", "b nota el corte", "b notices\n   the cut ",
                           "eventually a in b.suspects, within 5 s after cut", "a in b.suspects"}) {
    const Ended ended = call({"why", file, name});
    INFO(name << "\n" << ended.err);
    CHECK(ended.out == first);
  }
  CHECK(call({"why", file, "never c in b.suspects"}).out == second);
  const Ended unknown = call({"why", file, "b notice the cut"});
  CHECK(unknown.code == 2);
  CHECK(has(unknown.err, "Did you mean \"b notices the cut\""));
  const std::string twice =
      folder.file("twice.json", replaced(small_scenario(), R"("never": "c in b.suspects", "despite": "cut")",
                                         R"("finally": "a in b.suspects", "fails": "it is over")"));
  const Ended several = call({"why", twice, "a in b.suspects"});
  CHECK(several.code == 2);
  CHECK(has(several.err, "1, 2"));
}

TEST_CASE("list and describe know every protocol, verb and file") {
  const Ended protocols = call({"list", "protocols"});
  CHECK(has(protocols.out, "heartbeat"));
  CHECK(has(call({"list", "all"}).out, protocols.out.substr(0, 9)));
  for (const char* kind : {"verbs", "fields", "marks", "metrics", "services"}) {
    INFO(kind);
    CHECK(!call({"list", kind}).out.empty());
  }
  const Ended heartbeat = call({"describe", "heartbeat"});
  CHECK(has(heartbeat.out, "interval"));
  CHECK(has(heartbeat.out, "1s"));
  CHECK(has(heartbeat.out, "suspects"));
  CHECK(has(call({"describe", "split"}).out, "heal"));
  // What an alternative takes, with its default.
  const std::string resolver = call({"describe", "split-brain"}).out;
  CHECK(has(resolver, "    quorum-size"));
  CHECK(has(resolver, "    auto-down-unreachable-after"));
  const Folder folder;
  const Ended file = call({"describe", folder.file("small.json", small_scenario())});
  CHECK(has(file.out, "heartbeat"));
  CHECK(has(file.out, "patient"));
}

TEST_CASE("a strategy is listed and described, with what it takes and how it is written") {
  CHECK(has(call({"list", "strategies", "--names"}).out, "keep-majority\n"));
  const std::string majority = call({"describe", "keep-majority"}).out;
  CHECK(begins(majority, "keep-majority: "));
  CHECK(has(majority, R"("split-brain": {"strategy": "keep-majority"})"));
  CHECK(has(majority, "  role  "));
  CHECK(has(call({"describe", "static-quorum"}).out, R"({"static-quorum": {"quorum-size": …}})"));
  CHECK(has(call({"describe", "keep-majorty"}).err, "keep-majority"));
}

TEST_CASE("examples that help names are found from any folder") {
  const Folder folder;
  Calling calling;
  calling.from = folder.path();
  calling.environment = {"NETSPLIT_HOME=" + source_dir()};
  CHECK(call({"decide", "--all", "docs/examples/members/a.json"}, calling).code == 0);
  CHECK(call({"conform", "docs/examples/conformance/sbr-exiting.json"}, calling).code == 0);
  CHECK(
      call({"hunt", "arena/2-2", "--set", "strategy=auto-down", "--break", "1", "--vary", "split", "--quiet"},
           calling)
          .code == 0);
  CHECK(call({"review", "--members", "docs/examples/members/a.json", "--splits", "role-edge", "--strategies",
              "keep-oldest", "--seeds", "1..2"},
             calling)
            .code == 0);
}

TEST_CASE("a scenario of one's own protocol leads to the program that has it") {
  const Folder folder;
  folder.file("protocols/my_raft/my_raft.hpp", "");
  const std::string file = folder.file(
      "scenarios/my-raft.json",
      R"({"name": "mine", "length": "10s", "nodes": {"member": {"count": 3, "stack": ["my-raft"]}}})");
  const Ended ended = call({"run", file});
  CHECK(ended.code == 2);
  CHECK(has(ended.err, "protocols/my_raft"));
  CHECK(has(ended.err, "build/mine"));
}

TEST_CASE("how claims are written is listed and described, and a wrong claim leads there") {
  CHECK(has(call({"list", "claims"}).out, "all of NODES: CONDITION"));
  CHECK(has(call({"describe", "claims"}).out, "docs/guides/scenarios.md"));
  CHECK(has(call({"describe", "claims", "--lang", "es"}).out, "all of NODOS: CONDICIÓN"));
  for (const char* mode : {"always", "never", "eventually", "finally", "at"}) {
    INFO(mode);
    CHECK(has(call({"describe", mode}).out, "describe conditions"));
  }
  CHECK(has(call({"describe", "eventualy"}).err, "eventually"));
  const Folder folder;
  const std::string wrong = replaced(small_scenario(), "never\": \"c in b.suspects", "never\": \"c in");
  CHECK(has(call({"check", folder.file("wrong.json", wrong)}).err, "describe conditions"));
}

TEST_CASE("schema prints one JSON object") {
  const Ended ended = call({"schema"});
  CHECK(ended.code == 0);
  CHECK(begins(ended.out, "{"));
  CHECK(has(ended.out, "heartbeat"));
}

TEST_CASE("audit finds a run the same three times") {
  const Folder folder;
  const Ended ended = call({"audit", folder.file("small.json", small_scenario())});
  INFO(ended.err);
  CHECK(ended.code == 0);
  CHECK(begins(ended.out, "ok  "));
}

TEST_CASE("new writes a scenario that passes, and never overwrites") {
  const Folder folder;
  Calling there;
  there.from = folder.path();
  for (const std::string name : {"netsplit", "crash", "one-way"}) {
    const Ended ended = call({"new", "scenario", "my-" + name, "--template", name}, there);
    INFO(ended.err);
    REQUIRE(ended.code == 0);
    const Ended checked = call({"check", "--strict", "scenarios/my-" + name + ".json"}, there);
    INFO(checked.out << checked.err);
    CHECK(checked.code == 0);
  }
  const std::string before = text_of(folder / "scenarios/my-crash.json");
  CHECK(call({"new", "scenario", "my-crash"}, there).code == 2);
  CHECK(text_of(folder / "scenarios/my-crash.json") == before);
}

TEST_CASE("new refuses names that cannot be, and writes nothing then") {
  const Folder folder;
  Calling there;
  there.from = folder.path();
  for (const char* name : {"", "Upper", "a--b", "-a", "a-", "1a", "a_b", "../a", "a/b", "ä", "a b"}) {
    INFO(name);
    CHECK(call({"new", "scenario", name}, there).code == 2);
  }
  CHECK(call({"new", "protocol", "heartbeat"}, there).code == 2);
  const std::string checkout = source_dir();
  for (const char* name :
       {"heartbeat", "class", "fields", "services", "register", "not-eq", "story", "network"}) {
    INFO(name);
    CHECK(call({"new", "protocol", name, "--dir", checkout}).code == 2);
  }
  CHECK(std::filesystem::is_empty(folder.path()));
}

TEST_CASE("outside netsplit's sources new writes a project of one's own, and adds to it") {
  const Folder folder;
  const Ended first = call({"new", "protocol", "my-ring", "--dir", folder.path()});
  INFO(first.err);
  CHECK(first.code == 0);
  CHECK(has(text_of(folder / "CMakeLists.txt"), "netsplit_program(mine)"));
  CHECK(has(text_of(folder / "protocols/my_ring/my_ring.cpp"), "#include \"protocols/my_ring/my_ring.hpp\""));
  CHECK(has(text_of(folder / "tests/my_ring_test.cpp"), "#include \"protocols/my_ring/my_ring.hpp\""));
  const std::string lists = folder.file("CMakeLists.txt", "# mine\n");
  CHECK(call({"new", "strategy", "my-rule", "--dir", folder.path()}).code == 0);
  CHECK(text_of(lists) == "# mine\n");
  CHECK(has(text_of(folder / "strategies/my_rule.hpp"), "sim/protocols/split_brain/strategy.hpp"));
  CHECK(call({"new", "protocol", "my-ring", "--dir", folder.path()}).code == 2);
}

TEST_CASE("verify repeats the run of a report, also of one that ended early") {
  const Folder folder;
  const std::string file = folder.file("a 'quoted' name.json", small_scenario());
  for (const std::vector<std::string>& more : std::vector<std::vector<std::string>>{
           {}, {"--seed", "5", "--set", "timeout=4s"}, {"--max-events", "50"}}) {
    std::vector<std::string> words = {"run", file, "--json"};
    words.insert(words.end(), more.begin(), more.end());
    const std::string report = folder.file("report.json", call(words).out);
    const Ended same = call({"verify", report});
    INFO(same.out << same.err);
    CHECK(same.code == 0);
  }
  const std::string report = text_of(folder / "report.json");
  const auto digits = report.find("\"fingerprint\": \"") + 16;
  std::string forged = report;
  forged[digits] = forged[digits] == '0' ? '1' : '0';
  const Ended other = call({"verify", folder.file("forged.json", forged)});
  CHECK(other.code == 1);
  CHECK(has(other.out, "fingerprint"));
}

TEST_CASE("a check of nothing does not pass") {
  const Folder folder;
  const std::string header = "# file\tvariant\tseed\tfingerprint\tevents\tscenario-hash";
  const std::string empty = folder.file("empty.tsv", header + "\n"), list = folder.file("list.json", "[]");
  const std::string table = source_dir() + "/tests/golden/scenarios.tsv";
  for (const std::vector<std::string>& words :
       std::vector<std::vector<std::string>>{{"verify", "--golden", empty},
                                             {"verify", "--golden", table, "--seeds", "0"},
                                             {"validate", list},
                                             {"conform", folder.file("cases.json", R"({"cases": []})")}}) {
    const Ended ended = call(words);
    INFO(words[0] << " " << words[1] << "\n" << ended.out << ended.err);
    CHECK(ended.code == 2);
    CHECK(has(ended.err, "nothing to check"));
  }
  // Lines may end as on old Macs.
  const std::string golden = text_of(table);
  std::string first = golden.substr(0, golden.find('\n', golden.find("base")));
  std::replace(first.begin(), first.end(), '\n', '\r');
  folder.file("old/tests/golden/mac.tsv", first);
  const Ended ended =
      call({"verify", "--golden", folder / "old/tests/golden/mac.tsv"}, {.from = source_dir()});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 0);
  CHECK(has(ended.out, "1 passed"));
}

TEST_CASE("a golden table is written, replayed, and each change is found") {
  const Folder folder;
  folder.file("scenarios/small.json", small_scenario());
  std::filesystem::create_directories(folder / "tests/golden");
  const std::string table = folder / "tests/golden/scenarios.tsv";
  REQUIRE(call({"verify", "--golden", table, "--write", "--seeds", "2"}).code == 0);
  Calling elsewhere;
  elsewhere.from = "/";
  const Ended same = call({"verify", "--golden", table}, elsewhere);
  INFO(same.out << same.err);
  CHECK(same.code == 0);
  CHECK(ends(same.out, "4 passed, 0 failed\n"));
  CHECK(ends(call({"verify", "--golden", table, "--seeds", "1"}).out, "2 passed, 0 failed\n"));
  folder.file("scenarios/small.json", replaced(small_scenario(), "\"30ms\"", "\"31ms\""));
  const Ended changed = call({"verify", "--golden", table});
  CHECK(changed.code == 1);
  CHECK(ends(changed.out, "0 passed, 4 failed\n"));
  CHECK(has(changed.out, "scenario hash"));
  folder.file("tests/golden/scenarios.tsv", "no tabs\n");
  CHECK(has(call({"verify", "--golden", table}).err, "scenarios.tsv:1"));
}

TEST_CASE("two dashes say that a file follows, and no flag") {
  const Folder folder;
  folder.file("-small.json", small_scenario());
  CHECK(call({"run", "-q", "--", "-small.json"}, {.from = folder.path()}).code == 0);
  CHECK(call({"run", "--", "./-small.json"}, {.from = folder.path()}).code == 0);
  CHECK(has(call({"run", "--", "a.json", "--quiet"}, {.from = folder.path()}).err,
            "\"--quiet\" is one word too many"));
}

TEST_CASE("a folder that cannot be made is named, with the remedy") {
  const Folder folder;
  folder.file("scenarios", "a file");
  for (const char* language : {"en", "es"}) {
    const Ended ended =
        call({"new", "scenario", "x", "--dir", ".", "--lang", language}, {.from = folder.path()});
    INFO(ended.err);
    CHECK(ended.code == 2);
    CHECK(has(ended.err, "scenarios: "));
    CHECK(has(ended.err, "--dir"));
    CHECK_FALSE(has(ended.err, "filesystem error"));
  }
}
