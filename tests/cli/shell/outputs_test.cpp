// Files that the verbs write: none replaces what is read, and none is lost when something goes wrong.

#include <csignal>
#include <string>
#include <utility>
#include <vector>

#include "tests/batch/batches.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit::tests;

namespace outputs_test {
namespace {

/// Many simulated days: nobody waits for its end.
std::string endless_scenario() {
  return replaced(small_scenario(), "\"length\": \"40s\"", "\"length\": \"300d\"");
}

/// What a shell says of a command in that folder; "$N" is the program.
int shell(const Folder& folder, const std::string& command) {
  const std::string line = "cd '" + folder.path() + "'; N='" + program_path() + "'; " + command;
  const int status = std::system(line.c_str());
  return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

}  // namespace

TEST_CASE("no output replaces what a verb reads") {
  const Folder folder;
  const std::string scenario = folder.file("small.json", small_scenario());
  const std::string entries = folder.file("entries.json", "[]");
  const std::string members = text_of(source_dir() + "/docs/examples/members/a.json");
  folder.file("splits/flaps.oldest.1.json", members);
  std::filesystem::create_symlink("small.json", folder / "link.json");
  folder.file("scenarios/s.json", small_scenario());
  folder.file("out/plan.json", small_scenario());
  const std::vector<std::string> commands = {
      "run small.json --trace small.json",
      "run small.json --svg link.json",
      "run - --trace small.json <small.json",
      "check small.json --junit small.json",
      "check . --junit link.json",
      "hunt small.json --break 1 -o small.json",
      "validate entries.json --markdown entries.json",
      "verify --golden scenarios/s.json --write --seeds 1",
      "batch small.json -o small.json",
      "batch small.json -o small.json --force",
      "compare small.json -o small.json --seeds 1..2",
      "compare out/plan.json --out out --seeds 1..2",
      "review --members splits/flaps.oldest.1.json --splits flaps --out . --seeds 1..2",
  };
  for (const std::string& command : commands) {
    INFO(command);
    CHECK(shell(folder, "\"$N\" " + command + " >said 2>&1") == 2);
    INFO(text_of(folder / "said"));
    CHECK(text_of(scenario) == small_scenario());
    CHECK(text_of(entries) == "[]");
    CHECK(text_of(folder / "scenarios/s.json") == small_scenario());
    CHECK(text_of(folder / "out/plan.json") == small_scenario());
    CHECK(text_of(folder / "splits/flaps.oldest.1.json") == members);
  }
}

TEST_CASE("a plan that is run from the folder of its report stays as its author has it") {
  const Folder folder;
  folder.file("small.json", small_scenario());
  const std::string text =
      R"({"scenarios": "small.json", "over": {"timeout": "2s..3s step 1s"}, "seeds": "1..2"})";
  const std::string plan = folder.file("out/plan.json", text);
  CHECK(shell(folder, "\"$N\" compare --plan out/plan.json --out out >said 2>&1") == 0);
  INFO(text_of(folder / "said"));
  CHECK(text_of(plan) == text);
  CHECK(has(text_of(folder / "out/table.csv"), "2s"));
  CHECK(shell(folder, "\"$N\" compare --plan out/plan.json --seeds 1..3 --out out >said 2>&1") == 2);
  CHECK(has(text_of(folder / "said"), "--seeds would change it"));
  CHECK(text_of(plan) == text);
}

TEST_CASE("what has no room leaves the old file as it was") {
  const Folder folder;
  folder.file("small.json", small_scenario());
  folder.file("scenarios/s.json", small_scenario());
  folder.file("entries.json", text_of(source_dir() + "/tests/compat/052c42f/stored/published.json"));
  const std::string page =
      "my words\n<!-- generated: validation -->\n\n<!-- end -->\n<testsuites/>" + std::string(1'500, '.');
  const std::vector<std::pair<std::string, std::string>> commands = {
      {"run small.json --trace", "old.jsonl"},
      {"run small.json --svg", "old.svg"},
      {"check $(for i in $(seq 40); do echo small.json; done) --junit", "old.xml"},
      {"validate entries.json --markdown", "old.md"},
      {"verify --write --seeds 40 --golden", "old.tsv"},
  };
  for (const auto& [command, old] : commands) {
    folder.file(old, page);
    INFO(command << " " << old);
    // In blocks of 512 bytes, or of 1024 where the shell is bash.
    std::string line = "(ulimit -f 1; \"$N\" ";
    line.append(command).append(" ").append(old).append(
        " --force 2>&1 >/dev/null | grep -q 'the file is as it was')");
    CHECK(shell(folder, line) == 0);
    CHECK(text_of(folder / old) == page);
  }
}

TEST_CASE("a trace whose run is killed, or whose terminal is closed, leaves the old one and no half line") {
  const Folder folder;
  const std::string scenario = folder.file("endless.json", endless_scenario());
  for (const int signal : {SIGHUP, SIGKILL}) {
    const std::string trace = folder.file("traces/trace.jsonl", "the old trace\n");
    const pid_t pid = start(folder, {"run", scenario, "--trace", trace, "--quiet", "--force"});
    CHECK(wait_until([&] { return is_writing_in(pid, folder / "traces"); }));
    kill(pid, signal);
    CHECK(finish(folder, pid).code == -signal);
    CHECK(text_of(trace) == "the old trace\n");
    std::size_t files = 0;
    for ([[maybe_unused]] const auto& entry : std::filesystem::directory_iterator(folder / "traces")) ++files;
    CHECK(files == 1);
  }
}

}  // namespace outputs_test
