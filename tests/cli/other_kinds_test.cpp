// An output does not replace a file of another kind, and replaces one of its own kind as before.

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
        "hunt small.json --break 1 -o", "batch small.json --force -o", "verify --write --seeds 1 --golden",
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
  CHECK(has(
      said.err,
      "--svg README.md: this file exists and seems to be Markdown. Choose another name, such as README.svg, or "
      "delete the file first"));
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
  CHECK(has(keeps("compare small.json --seeds 1..2 --out course", "course/table.csv", notes),
            "has a table.csv"));
  folder.file("pair.json", R"({"length": "1s", "nodes": {"n": {"names": "a..b", "stack": ["heartbeat"]}},
                               "network": {"topology": {"graphml": "pair.graphml"}}})");
  CHECK(has(
      keeps(
          "run pair.json --graphml ./pair.graphml", "pair.graphml",
          R"(<graphml><graph edgedefault="undirected"><node id="a"/><node id="b"/><edge source="a" target="b"/></graph></graphml>)"),
      "this is the input file"));
}

TEST_CASE("a file of the same kind, one that netsplit wrote, an empty one and a pipe are written") {
  const Folder folder;
  folder.file("small.json", small_scenario());
  const auto writes = [&](const std::string& flag, const std::string& name) {
    const Ended ended = call({"run", "small.json", "-q", flag, name}, {.from = folder.path()});
    INFO(flag << " " << name << "\n" << ended.err);
    CHECK(ended.code == 0);
  };
  // Each of them twice, under a name that does not say what it is, and over another kind.
  for (const char* flag :
       {"--trace", "--svg", "--pcapng", "--chrome-trace", "--shiviz", "--history", "--graphml", "--dot"})
    for (const char* name : {"out.txt", "out", "out.json"}) {
      writes(flag, name);
      writes(flag, name);
    }
  folder.file("drawn.svg", "<?xml version=\"1.0\"?>\n<!-- by another program -->\n<svg/>");
  folder.file("drawn", "<?xml version=\"1.0\"?>\n<svg/>");
  folder.file("old.jsonl", "half a line");
  folder.file("empty.md", "");
  for (const char* name : {"drawn.svg", "drawn", "empty.md", "/dev/null"}) writes("--svg", name);
  writes("--trace", "old.jsonl");
  CHECK(begins(text_of(folder / "old.jsonl"), "{\"t\":"));
  folder.file("found.json", replaced(small_scenario(), "small", "other"));
  CHECK(call({"hunt", "small.json", "--break", "1", "--set", "timeout=9s", "--runs", "5", "-o", "found.json"},
             {.from = folder.path()})
            .code != 2);
}

}  // namespace other_kinds_test
