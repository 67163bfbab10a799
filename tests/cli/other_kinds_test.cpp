// An output replaces only netsplit's own output of that kind, an empty file or a device.

#include <filesystem>
#include <string>
#include <vector>

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit::tests;

namespace other_kinds_test {
namespace {

std::vector<std::string> words_in(std::string line) {
  std::vector<std::string> words;
  for (std::size_t end = 0; !line.empty(); line.erase(0, end + 1)) {
    end = std::min(line.find(' '), line.size() - 1);
    words.push_back(line.substr(0, line[end] == ' ' ? end : end + 1));
  }
  return words;
}

}  // namespace

TEST_CASE("no flag that writes a file replaces one of another kind") {
  const Folder folder;
  folder.file("small.json", small_scenario());
  folder.file("scenarios/s.json", small_scenario());
  const std::string notes = "# My notes\n\nThree weeks of work.\n",
                    other = replaced(small_scenario(), "small", "other");
  const std::string package = "{\"name\": \"site\", \"private\": true}\n";
  for (const char* command :
       {"run small.json --svg", "run small.json --trace", "run small.json --pcapng",
        "run small.json --chrome-trace", "run small.json --shiviz", "run small.json --history",
        "run small.json --graphml", "run small.json --dot", "check small.json --junit",
        "hunt small.json --break 1 -o", "batch small.json -o", "verify --write --seeds 1 --golden",
        "batch merge small.sqlite -o", "validate --markdown"})
    for (const auto& [name, text] : {std::pair<std::string, std::string>{"README.md", notes},
                                     {"notes.txt", notes},
                                     {"notes", notes},
                                     {"package.json", package}}) {
      const std::string path = folder.file(name, text);
      std::vector<std::string> words = words_in(command);
      words.push_back(name);
      const Ended ended = call(words, {.from = folder.path()});
      INFO(command << " " << name << "\n" << ended.err);
      CHECK(ended.code == 2);
      CHECK(has(ended.err, name));
      CHECK(text_of(path) == text);
    }
  folder.file("other.json", other);
  CHECK(call({"run", "small.json", "--chrome-trace", "other.json"}, {.from = folder.path()}).code == 2);
  CHECK(text_of(folder / "other.json") == other);
  folder.file("rep/plan.json", package);
  CHECK(call({"compare", "small.json", "--seeds", "1..2", "--out", "rep"}, {.from = folder.path()}).code ==
        2);
  CHECK(text_of(folder / "rep/plan.json") == package);

  const Ended said = call({"run", "small.json", "--svg", "README.md"}, {.from = folder.path()});
  CHECK(has(unwrapped(said.err), "--svg README.md: this file exists, and is not an earlier output"));
  CHECK(has(unwrapped(said.err), "add --force"));
}

TEST_CASE("a link, a folder of --out and the topology's file lead to no loss either") {
  const Folder folder;
  folder.file("small.json", small_scenario());
  const std::string notes = "name,grade\nana,9\n";
  const auto keeps = [&](const std::string& command, const std::string& name, const std::string& text) {
    folder.file(name, text);
    const Ended ended = call(words_in(command), {.from = folder.path()});
    INFO(command << "\n" << ended.err);
    CHECK(ended.code == 2);
    CHECK(text_of(folder / name) == text);
    return ended.err;
  };
  std::filesystem::create_symlink("notes.md", folder / "link.svg");
  keeps("run small.json --svg link.svg", "notes.md", notes);
  CHECK(has(keeps("compare small.json --seeds 1..2 --out course", "course/table.csv", notes), "table.csv"));
  folder.file("pair.json", R"({"length": "1s", "nodes": {"n": {"names": "a..b", "stack": ["heartbeat"]}},
                               "network": {"topology": {"graphml": "pair.graphml"}}})");
  CHECK(has(
      keeps(
          "run pair.json --graphml ./pair.graphml --force", "pair.graphml",
          R"(<graphml><graph edgedefault="undirected"><node id="a"/><node id="b"/><edge source="a" target="b"/></graph></graphml>)"),
      "this is the input file"));
}

TEST_CASE("an output replaces an earlier one of its kind, an empty file and a device") {
  const Folder folder;
  folder.file("small.json", small_scenario());
  const auto code_of = [&](const std::string& command) {
    return call(words_in(command), {.from = folder.path()}).code;
  };
  std::string before;
  for (const std::string flag :
       {"--trace", "--svg", "--pcapng", "--chrome-trace", "--shiviz", "--graphml", "--dot"}) {
    INFO(flag);
    const std::string command = "run small.json -q " + flag + " ", name = "out" + flag;
    CHECK(code_of(command + name) == 0);
    CHECK(code_of(command + name) == 0);
    if (!before.empty()) CHECK(code_of(command + before) == 2);
    folder.file("empty.md", "");
    CHECK(code_of(command + "empty.md") == 0);
    CHECK(code_of(command + "/dev/null") == 0);
    before = name;
  }
}

TEST_CASE("only --force replaces a user's file of the same format") {
  const Folder folder;
  folder.file("small.json", small_scenario());
  struct Case {
    std::string command, name, text;
  };
  for (const auto& [command, name, text] : std::vector<Case>{
           {"run small.json --svg drawn.svg", "drawn.svg", "<svg xmlns=\"http://www.w3.org/2000/svg\"/>"},
           {"run small.json --trace app.jsonl", "app.jsonl", "{\"t\":1,\"level\":\"info\"}\n"},
           {"run small.json --graphml net.graphml", "net.graphml", "<?xml version=\"1.0\"?>\n<graphml/>"},
           {"page small.json", "small.html", "<!DOCTYPE html>\n<p>My notes</p>"},
           {"hunt small.json --break 1 --set timeout=15s --runs 5 -o mine.json", "mine.json",
            small_scenario()}}) {
    INFO(command);
    folder.file(name, text);
    CHECK(call(words_in(command), {.from = folder.path()}).code == 2);
    CHECK(text_of(folder / name) == text);
    CHECK(call(words_in(command + " --force"), {.from = folder.path()}).code < 2);
    CHECK(text_of(folder / name) != text);
    CHECK(call(words_in(command), {.from = folder.path()}).code < 2);
  }
}

}  // namespace other_kinds_test
