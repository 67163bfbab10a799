#include <algorithm>
#include <filesystem>
#include <set>
#include <sstream>

#include "sim/node/registry.hpp"
#include "tests/cli/program.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit::tests;

namespace {

/// A scenario that takes long: 200 nodes that beat each millisecond for an hour.
std::string long_scenario() {
  return R"({"name": "long", "length": "1h",
    "nodes": {"n": {"count": 200, "stack": [{"heartbeat": {"interval": "1ms", "timeout": "1s"}}]}},
    "network": {"delay": "5ms"}, "expect": [{"never": "n2 in n1.suspects"}]})";
}

std::string line_with(const std::string& text, const std::string& part) {
  const auto at = text.find(part);
  if (at == std::string::npos) return "";
  const auto begin = text.rfind('\n', at) + 1;
  return text.substr(begin, text.find('\n', at) - begin);
}

}  // namespace

TEST_CASE("run ends with 0 and says nothing on stderr when all is as stated") {
  const Folder folder;
  const Ended ended = call({"run", folder.file("small.json", small_scenario())});
  INFO(ended.err << ended.out);
  CHECK(ended.code == 0);
  CHECK(ended.err.empty());
  CHECK(has(ended.out, "Expectations: 3 of 3 as expected"));
  CHECK(has(ended.out, "Seed 1, fingerprint "));
  CHECK(has(ended.out, "fingerprint"));
  CHECK(!has(ended.out, "\x1b["));
}

TEST_CASE("the program that a new clone builds first runs and says why as the whole one") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  const std::vector<std::vector<std::string>> lines{
      {"run", file, "--trace", "-"}, {"why", file, "1"}, {"why", file, "cut"}};
  for (const auto& words : lines) {
    const Ended first = call(words, {.program = program_path("netsplit_only_basic")});
    INFO(words[0] << first.err);
    CHECK(first.code == 0);
    CHECK(first.out == call(words).out);
  }
}

TEST_CASE("the first program hands its command line on if it meets a protocol that it does not have") {
  const Folder folder;
  const std::string whole = folder.file("netsplit", "#!/bin/sh\necho whole: $NETSPLIT_WHOLE \"$*\"\n");
  std::filesystem::permissions(whole, std::filesystem::perms::owner_all);
  const std::string file =
      folder.file("gossip.json", R"({"length": "1s", "nodes": {"n": {"count": 2, "stack": ["gossip"]}}})");
  const Calling first{.environment = {"NETSPLIT_HOME=" + folder.path()},
                      .program = program_path("netsplit_only_basic")};
  CHECK(call({"run", file, "--quiet"}, first).out == "whole: 1 run " + file + " --quiet\n");
  // An error that lists protocols: which of them provide a service.
  const std::string no_service =
      folder.file("no_service.json", R"({"length": "1s", "nodes": {"n": {"stack": ["primary-backup"]}}})");
  CHECK(call({"why", no_service, "1"}, first).out == "whole: 1 why " + no_service + " 1\n");
  // It knows the names of all protocols, so it can propose one.
  const std::string typo =
      folder.file("typo.json", R"({"length": "1s", "nodes": {"n": {"count": 2, "stack": ["gosip"]}}})");
  const Ended refused = call({"run", typo}, first);
  CHECK(refused.code == 2);
  CHECK(refused.err == call({"run", typo}).err);
}

TEST_CASE("the first program knows the name of every protocol") {
  const Folder folder;
  std::filesystem::permissions(folder.file("netsplit", "#!/bin/sh\necho whole\n"),
                               std::filesystem::perms::owner_all);
  const Calling first{.environment = {"NETSPLIT_HOME=" + folder.path()},
                      .program = program_path("netsplit_only_basic")};
  for (const std::string& name : netsplit::make_registry().names()) {
    const std::string file =
        folder.file("one.json", R"({"length": "1s", "nodes": {"n": {"stack": [")" + name + R"("]}}})");
    const Ended ended = call({"run", file}, first);
    INFO(name << ": " << ended.err);
    CHECK((ended.out == "whole\n" || ended.err == call({"run", file}).err));
  }
}

TEST_CASE("run ends with 1 when an expectation is not as stated") {
  const Folder folder;
  const Ended ended =
      call({"run", folder.file("small.json", small_scenario()), "--set", "timeout=30s", "--details"});
  CHECK(ended.code == 1);
  CHECK(has(ended.out, "Result: NOT as expected"));
  CHECK(has(line_with(ended.out, "./netsplit run "), "--set timeout=30s"));
}

TEST_CASE("a trace carries logical clocks when it is asked to, and says what is wrong with the wish") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario()), trace = folder / "run.jsonl";
  CHECK(call({"run", file, "--trace", trace, "--clocks", "vector", "-q"}).code == 0);
  CHECK(has(text_of(trace), "\"clock\":{\"a\":1}}\n"));
  CHECK(call({"run", file, "--trace", trace, "--clocks=lamport", "-q"}).code == 0);
  CHECK(has(text_of(trace), "\"clock\":1}\n"));
  CHECK(has(call({"run", file, "--clocks", "vector"}).err, "Add --trace run.jsonl"));
  CHECK(has(call({"run", file, "--trace", trace, "--clocks", "victor"}).err, "One of lamport, vector"));
  const std::string many =
      folder.file("many.json", R"({"length": "1s", "nodes": {"n": {"count": 1001, "stack": ["gossip"]}}})");
  const Ended refused = call({"run", many, "--trace", trace, "--clocks", "vector"});
  CHECK(refused.code == 2);
  CHECK(has(refused.err, "Write --clocks lamport"));
  CHECK(call({"run", many, "--trace", trace, "--clocks", "lamport", "-q"}).code == 0);
}

TEST_CASE("run draws the tables of bookmarks side by side, and nothing of them where nobody reads a story") {
  const std::string file = source_dir() + "/scenarios/tsae/three-logs.json";
  const Ended told = call({"run", file});
  INFO(told.out);
  CHECK(has(told.out,
            "            A · log                 B · log\n"
            "            site  entries   last    site  entries   last\n"
            "            A     a1 a2 a3  a3      A     a1        a1\n"
            "            B     b1        b1      B     b1 b2     b2\n"
            "            C     c1        c1      C     c1 c2 c3  c3\n"));
  CHECK(has(call({"run", file, "--lang", "es"}).out, "En los momentos señalados"));
  CHECK_FALSE(has(call({"run", file, "--quiet"}).out, "a1 a2 a3"));
  CHECK(has(call({"run", file, "--json"}).out, "a1 a2 a3"));
}

TEST_CASE("run of a variant is judged as the variant says") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  CHECK(call({"run", file, "--variant", "patient"}).code == 0);
  const Ended unknown = call({"run", file, "--variant", "patent"});
  CHECK(unknown.code == 2);
  CHECK(has(unknown.err, "patient"));
}

TEST_CASE("a decision is told with the rule that decided, the same that `decide` gives") {
  const std::string file = source_dir() + "/scenarios/arena/3-2.json";
  const Ended quorum = call({"run", file, "--set", "strategy=static-quorum(quorum-size=2)"});
  INFO(quorum.out);
  CHECK(has(unwrapped(quorum.out), "5 members are too many for a quorum of 2"));
  const Ended oldest = call({"run", file, "--set", "strategy=keep-oldest", "--lang", "es"});
  INFO(oldest.out);
  CHECK(has(unwrapped(oldest.out), "el miembro más antiguo está en"));
}

TEST_CASE("a strategy without what it needs is refused with an example, written as there") {
  const std::string file = source_dir() + "/docs/examples/members/3-2.json";
  const Ended flag = call({"run", file, "--set", "strategy=static-quorum"});
  CHECK(flag.code == 2);
  CHECK(has(flag.err, ". For example static-quorum(quorum-size=3)\n"));
  const Folder folder;
  const std::string own = folder.file("own.json", replaced(text_of(file), R"("strategy": "keep-majority")",
                                                           R"("strategy": "static-quorum")"));
  const Ended in_file = call({"run", own});
  CHECK(in_file.code == 2);
  CHECK(has(in_file.err, R"(. For example {"static-quorum": {"quorum-size": 3}})"));
}

TEST_CASE("two runs of one seed print the same bytes, another seed another fingerprint") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  const Ended first = call({"run", file}), second = call({"run", file}),
              third = call({"run", file, "--seed", "2"});
  CHECK(first.out == second.out);
  CHECK(line_with(first.out, "fingerprint") != line_with(third.out, "fingerprint"));
}

TEST_CASE("the command that a report gives repeats its run") {
  const Folder folder;
  const std::string file = folder.file("with space.json", small_scenario());
  const Ended first = call({"run", file, "--seed", "9", "--set", "timeout=4s", "--details"});
  std::string line = line_with(first.out, "./netsplit run ");
  line = line.substr(line.find("./netsplit"));
  std::filesystem::create_symlink(program_path(), folder / "netsplit");
  const std::string command = "cd '" + folder.path() + "' && LC_ALL=C " + line + " > again";
  REQUIRE(std::system(command.c_str()) == 0);
  const std::string fingerprint = line_with(first.out, "fingerprint").substr(0, 39);
  CHECK(has(fingerprint, "Seed 9, fingerprint "));
  CHECK(has(text_of(folder / "again"), fingerprint));
}

TEST_CASE("a scenario is read from standard input too") {
  Calling calling;
  calling.input = small_scenario();
  const Ended ended = call({"run", "-"}, calling);
  INFO(ended.err);
  CHECK(ended.code == 0);
  calling.input = "{";
  const Ended broken = call({"run", "-"}, calling);
  CHECK(broken.code == 2);
  CHECK(begins(broken.err, "error: stdin:1"));
}

TEST_CASE("a quiet run says its verdict in one line") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  for (const char* flag : {"-q", "--quiet"}) {
    const Ended ended = call({"run", file, flag});
    CHECK(ended.code == 0);
    CHECK(std::count(ended.out.begin(), ended.out.end(), '\n') == 1);
  }
}

TEST_CASE("--lang es, and a Spanish locale, speak Spanish; numbers are read the same") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  CHECK(has(call({"run", file, "--lang", "es"}).out, "Expectativas"));
  CHECK(has(call({"--lang=es", "run", file}).out, "Expectativas"));
  Calling spanish;
  spanish.environment = {"LC_ALL=es_ES.UTF-8"};
  const Ended ended = call({"run", file, "--set", "timeout=2.5s"}, spanish);
  CHECK(ended.code == 0);
  CHECK(has(call({"run", file, "--lang", "en"}, spanish).out, "Expectations"));
  CHECK(call({"run", file, "--lang", "fr"}).code == 2);
}

TEST_CASE("--ascii prints nothing beyond ASCII, --color always colours a pipe") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  for (const char c : call({"run", file, "--ascii", "--lang", "es"}).out)
    CHECK((static_cast<unsigned char>(c) < 0x80));
  CHECK(has(call({"run", file, "--color", "always"}).out, "\x1b["));
}

/// Without colours, quotation marks and spaces: what two pages say, however wide their names are.
std::string words_alone(const std::string& page) {
  std::string words;
  for (std::size_t i = 0; i < page.size(); ++i) {
    if (page[i] == '\x1b') i = page.find('m', i);
    else if (page.compare(i, 2, "«") == 0 || page.compare(i, 2, "»") == 0) ++i;
    else if (page[i] != ' ' && page[i] != '\n') words += page[i];
  }
  return words;
}

/// In how many different columns a text begins that stands in a column.
std::size_t columns_of(const std::string& page, const std::string& text) {
  std::set<std::size_t> columns;
  std::istringstream lines(page);
  for (std::string line; std::getline(lines, line);) {
    const std::size_t at = line.find(text);
    // A long sentence pushes it on, or down.
    if (at == std::string::npos || line.find("da de alta a") == std::string::npos) continue;
    std::size_t column = 0;
    for (std::size_t i = 0; i < at; ++i) {
      if (line[i] == '\x1b') i = line.find('m', i);
      else if ((static_cast<unsigned char>(line[i]) & 0xC0U) != 0x80U) ++column;
    }
    columns.insert(column);
  }
  return columns.size();
}

TEST_CASE(
    "names of nodes are bold where there are colours, and in quotation marks where they read as words") {
  const std::string file = source_dir() + "/scenarios/arena/3-2.json";
  for (const std::vector<std::string>& verb :
       {std::vector<std::string>{"run", file, "-v"}, {"why", file, "cut"}}) {
    std::vector<std::string> spanish = verb;
    spanish.insert(spanish.end(), {"--lang", "es"});
    std::vector<std::string> coloured = spanish;
    coloured.insert(coloured.end(), {"--color", "always"});
    const std::string plain = call(spanish).out, bold = call(coloured).out;
    CHECK(has(plain, "«a»"));
    CHECK_FALSE(has(plain, "\x1b"));
    CHECK(has(bold, "\x1b[0;1ma\x1b[0m"));
    CHECK_FALSE(has(bold, "«a»"));
    CHECK(words_alone(bold) == words_alone(plain));
    // Columns stand below each other, as they do in English.
    if (verb[0] == "run") CHECK(columns_of(bold, "porque es el líder") == 1);
  }
}

TEST_CASE("--json is one object on stdout, whatever else is written") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  const Ended ended =
      call({"run", file, "--json", "--trace", folder / "trace", "--svg", folder / "picture.svg"});
  INFO(ended.err);
  CHECK(ended.code == 0);
  CHECK(begins(ended.out, "{\n"));
  CHECK(ends(ended.out, "}\n"));
  CHECK(begins(text_of(folder / "trace"), "{"));
  CHECK(ends(text_of(folder / "trace"), "}\n"));
  CHECK(has(text_of(folder / "picture.svg"), "</svg>"));
}

TEST_CASE("a trace on standard output has it for itself") {
  const Folder folder;
  const Ended ended = call({"run", folder.file("small.json", small_scenario()), "--trace", "-"});
  CHECK(ended.code == 0);
  CHECK(begins(ended.out, "{"));
  CHECK(ends(ended.out, "}\n"));
  CHECK(!has(ended.out, "fingerprint"));
  CHECK(call({"run", folder / "small.json", "--trace", "-", "--json"}).code == 2);
}

TEST_CASE("a file that cannot be written stops the run before it begins, and leaves nothing") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  for (const char* flag : {"--trace", "--svg"}) {
    const Ended no_folder = call({"run", file, flag, folder / "nowhere/x"});
    CHECK(no_folder.code == 2);
    CHECK(no_folder.out.empty());
    CHECK(has(no_folder.err, "nowhere"));
    CHECK(call({"run", file, flag, folder.path()}).code == 2);
    CHECK(call({"run", file, flag, file}).code == 2);
    CHECK(text_of(file) == small_scenario());
    CHECK(call({"run", folder / "none.json", flag, folder / "made"}).code == 2);
    CHECK(!std::filesystem::exists(folder / "made"));
  }
  CHECK(call({"run", file, "--trace", folder / "x", "--svg", folder / "x"}).code == 2);
}

TEST_CASE("a full disk is said aloud") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  for (const char* flag : {"--trace", "--svg"}) {
    const Ended full = call({"run", file, flag, "/dev/full"});
    CHECK(full.code == 2);
    CHECK(has(full.err, "No space left"));
  }
  Calling calling;
  calling.output_to = "/dev/full";
  const Ended ended = call({"run", file}, calling);
  CHECK(ended.code == 2);
  CHECK(has(ended.err, "No space left"));
}

TEST_CASE("a reader who leaves ends the program without a word") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  const std::string command = "cd '" + folder.path() + "'; '" + program_path() + "' run '" + file +
                              "' --trace - 2>err | head -c 1 >out; test ! -s err && test -s out";
  CHECK(std::system(command.c_str()) == 0);
}

TEST_CASE("closed standard streams harm no file that is written") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  const std::string command =
      "'" + program_path() + "' run '" + file + "' --trace '" + (folder / "trace") + "' <&- >&- 2>&-";
  CHECK(std::system(command.c_str()) == 0);
  CHECK(begins(text_of(folder / "trace"), "{"));
  CHECK(!has(text_of(folder / "trace"), "fingerprint"));
}

TEST_CASE("a fault that touched nothing is an error under --strict") {
  const Folder folder;
  const std::string idle =
      replaced(small_scenario(), "\"for\": \"10s\"}",
               "\"for\": \"10s\"}, {\"name\": \"late\", \"at\": \"39s\", \"heal\": \"cut\"}");
  const std::string file = folder.file("idle.json", idle);
  CHECK(call({"run", file}).code == 2);
  const Ended lenient = call({"run", file, "--set", R"(/on-purpose=["idle-step"])"});
  INFO(lenient.err);
  const Ended strict = call({"run", file, "--set", R"(/on-purpose=["idle-step"])", "--strict"});
  CHECK(lenient.code == 0);
  CHECK(strict.code == 1);
  CHECK(has(strict.err, "late"));
}

TEST_CASE("a run past --max-events stops with the story so far") {
  const Folder folder;
  const Ended ended = call({"run", folder.file("small.json", small_scenario()), "--max-events", "50"});
  CHECK(ended.code == 1);
  CHECK(has(ended.out, "--max-events"));
}

TEST_CASE("Ctrl-C ends a run with the story so far") {
  const Folder folder;
  const std::string file = folder.file("long.json", long_scenario());
  const std::string pipe = folder / "trace";
  REQUIRE(mkfifo(pipe.c_str(), 0600) == 0);
  const pid_t pid = start(folder, {"run", file, "--trace", pipe});
  REQUIRE(pid > 0);
  // Once something comes, the run is under way.
  std::ifstream trace(pipe, std::ios::binary);
  std::string line;
  REQUIRE(std::getline(trace, line));
  kill(pid, SIGINT);
  std::string last;
  while (std::getline(trace, line)) last = line;
  CHECK(ends(last, "}"));
  const Ended ended = finish(folder, pid);
  INFO(ended.err);
  CHECK(ended.code == 130);
  CHECK(has(ended.out, "interrupted"));
  CHECK(has(ended.out, "fingerprint"));
}

TEST_CASE("a CHECK that fails ends with 4, says when and where, and how to see it again") {
  const Folder folder;
  const std::string file = folder.file("failing.json", R"({
  "name": "failing", "length": "3s", "nodes": {"n": {"names": "a..c", "stack": ["failing"]}},
  "expect": [{"always": "all of n: up"}]
})");
  const Calling calling{.program = program_path("tests/netsplit_failing")};
  const std::vector<std::vector<std::string>> lines = {
      {"run", file}, {"check", file}, {"audit", file}, {"why", file, "1"}};
  for (const auto& line : lines) {
    const Ended ended = call(line, calling);
    INFO(line[0] << "\n" << ended.out << ended.err);
    CHECK(ended.code == 4);
    CHECK(has(ended.out + ended.err, "node 1 went wrong"));
    CHECK(has(ended.out + ended.err, "1.5"));
  }
  const Ended ended = call({"run", file, "--seed", "7"}, calling);
  CHECK(has(ended.err, "at node b, seed 7"));
  CHECK(has(ended.err, "run " + file + " --seed 7"));
}
