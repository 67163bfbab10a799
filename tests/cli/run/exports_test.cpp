// Files for other programs, asked for on the command line: what is wrong is said before the run, and nothing
// is left of what has no room.

#include <string>
#include <vector>

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

namespace exports_test {
namespace {

using namespace netsplit::tests;

const std::vector<std::string> kFlags = {"--pcapng",  "--chrome-trace", "--shiviz",
                                         "--history", "--graphml",      "--dot"};

}  // namespace

TEST_CASE("all exports of a run are written at once, beside its trace and its report") {
  const Folder folder;
  std::vector<std::string> words = {"run", folder.file("small.json", small_scenario()), "--trace",
                                    folder / "trace"};
  for (const std::string& flag : kFlags) words.insert(words.end(), {flag, folder / flag});
  const Ended ended = call(words);
  CHECK(ended.code == 0);
  CHECK(has(ended.out, "3 of 3"));
  for (const std::string& flag : kFlags) {
    INFO(flag);
    // Nobody asks for anything in this scenario.
    CHECK(text_of(folder / flag).empty() == (flag == "--history"));
  }
}

TEST_CASE("an export that has no room, no folder or another one's file is refused, with the reason") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  for (const std::string& flag : kFlags) {
    INFO(flag);
    if (flag != "--history") {
      const Ended full = call({"run", file, flag, "/dev/full"});
      CHECK(full.code == 2);
      CHECK(has(full.err, "No space left on device; make room"));
    }
    CHECK(has(call({"run", file, flag, folder / "none/x"}).err, "there is no directory"));
    CHECK(has(call({"run", file, flag, file}).err, "this is the scenario itself"));
    CHECK(has(call({"run", file, flag, "-", "--json"}).err, "only one of --json, " + flag));
    const Ended twice = call({"run", file, "--svg", "same", flag, "./same"}, {.from = folder.path()});
    CHECK(twice.code == 2);
    CHECK(has(twice.err, "this is also the file of --svg"));
    const Ended nameless = call({"run", file, flag, ""});
    CHECK(nameless.code == 2);
    CHECK(has(nameless.err, flag + ": the name of the file is missing"));
  }
  // Through a link to what is not there yet.
  std::filesystem::create_symlink("new", folder / "link");
  const Ended linked = call({"run", file, "--pcapng", "new", "--dot", "link"}, {.from = folder.path()});
  CHECK(linked.code == 2);
  CHECK(has(linked.err, "this is also the file of --pcapng"));
  CHECK(!std::filesystem::exists(folder / "new"));
  CHECK(text_of(file) == small_scenario());
  CHECK(!std::filesystem::exists(folder / "same"));
}

TEST_CASE("an export to standard output is alone there") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  const Ended ended = call({"run", file, "--dot", "-"});
  CHECK(ended.code == 0);
  CHECK(begins(ended.out, "digraph netsplit {"));
  CHECK(ends(ended.out, "}\n"));
}

TEST_CASE(
    "a window holds for every file; one in which nothing can be is refused, one in which nothing was is told") {
  const Folder folder;
  const std::string file = folder.file("small.json", small_scenario());
  const auto run = [&](const std::string& window, const std::vector<std::string>& more) {
    std::vector<std::string> words = {"run", file, "--window", window, "--set", "heartbeat.phase=lock-step"};
    words.insert(words.end(), more.begin(), more.end());
    return call(words);
  };
  const std::string trace = folder / "trace";
  CHECK(run("5s..6s", {"--trace", trace, "--clocks", "lamport"}).code == 0);
  const std::string lines = text_of(trace);
  CHECK(begins(lines, "{\"t\":5"));
  CHECK(has(lines, "{\"t\":6000000000,"));
  CHECK(!has(lines, "{\"t\":7"));
  CHECK(!has(lines, "\"clock\":1}"));

  // Both ends are included.
  CHECK(run("5s..5s", {"--trace", trace, "--svg", folder / "svg"}).code == 0);
  CHECK(begins(text_of(trace), "{\"t\":5000000000,"));
  CHECK(has(text_of(folder / "svg"), "</svg>"));

  const Ended empty = run("1ns..2ns", {"--trace", trace});
  CHECK(empty.code == 0);
  CHECK(has(empty.err, "--window 1ns..2ns: nothing happened then"));
  CHECK(text_of(trace).empty());

  CHECK(has(run("5s..6s", {}).err, "no file is written"));
  CHECK(has(run("50s..60s", {"--trace", trace}).err, "the run ends at 40 s"));
  CHECK(has(run("6s..5s", {"--trace", trace}).err, "the window ends before it begins"));
  CHECK(has(run("5s", {"--trace", trace}).err, "Write 29s..33s"));
}

}  // namespace exports_test
