// review --members and batch --members as a person types them.

#include <filesystem>
#include <string>
#include <vector>

#include "tests/cli/program.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit::tests;

namespace {

const std::string kAnswer = source_dir() + "/docs/examples/members/a.json";

/// The line that begins so, without that beginning; empty if there is none.
std::string line_after(const std::string& text, const std::string& beginning) {
  const auto at = text.find("\n" + beginning);
  if (at == std::string::npos) return "";
  const auto from = at + 1 + beginning.size();
  return text.substr(from, text.find('\n', from) - from);
}

}  // namespace

TEST_CASE("review --members shows who they are, what is done to them, and a matrix of all strategies",
          "[slow]") {
  const Ended ended = call({"review", "--members", kAnswer, "--splits", "role-edge,crash", "--strategies",
                            "all", "--seeds", "1..1", "-q", "--details"});
  INFO(ended.err);
  CHECK(ended.code == 0);
  CHECK(begins(ended.out,
               "5 members: a b c d e. Oldest: a. Lowest address: a.\nroles  core a..c · edge d, e\n"));
  CHECK(has(unwrapped(ended.out), "role-edge"));
  CHECK(has(unwrapped(ended.out),
            "unreachable now, but treated as reachable until the partition: c:7355, d:7355, e:7355"));
  CHECK(has(unwrapped(ended.out), "keep-referee a"));
  for (const char* strategy : {"down-all", "auto-", "manual", "none"}) CHECK(has(ended.out, strategy));
  CHECK(has(ended.out, "static-quorum 3"));
  CHECK(has(ended.out, "review --members " + kAnswer));
}

TEST_CASE("review --members speaks Spanish, reads a pipe, and takes some of the splits and strategies") {
  Calling piped;
  piped.input = text_of(kAnswer);
  const Ended ended = call({"review", "--members", "-", "--splits", "role-edge, host-a", "--strategies",
                            "keep-oldest,keep-referee", "--seeds", "1..2", "--lang", "es", "-q", "--details"},
                           piped);
  INFO(ended.err);
  CHECK(ended.code == 1);
  CHECK(has(ended.out, "shop: 5 miembros"));
  CHECK(has(ended.out, "\nSupuestos:\n"));
  CHECK(has(ended.out, "\n3 fallos, "));
  CHECK_FALSE(has(unwrapped(ended.out), "cae algo más de la mitad"));
  CHECK_FALSE(has(ended.out, "down-all"));
  CHECK(has(ended.out, "stable-after = 20s"));
  const Ended varied = call({"review", "--members", kAnswer, "--splits", "crash", "--strategies",
                             "keep-majority", "--over", "stable-after=7s,10s", "--seeds", "1..1", "-q"});
  CHECK_FALSE(has(varied.out, "stable-after = 20s"));
  const Ended alone = call({"review", "--members", kAnswer, "--splits", "member-cut,three-sides",
                            "--strategies", "none", "--seeds", "1..1", "-q", "--details"});
  CHECK(has(alone.out, "needs an operator"));
}

TEST_CASE("review --members --out writes scenarios that run to the fingerprints of the table") {
  const Folder folder;
  const std::string out = folder / "o";
  const Ended compared = call({"review", "--members", kAnswer, "--splits", "zone-cut,host-a,role-edge",
                               "--strategies", "keep-oldest", "--seeds", "3..3", "--out", out, "-q"});
  // These members are in one zone.
  CHECK(compared.code == 2);
  CHECK(has(compared.err, "this cluster has no fault \"zone-cut\""));
  CHECK_FALSE(std::filesystem::exists(out));
  const std::string results = folder / "r.sqlite";
  const Ended again = call({"review", "--members", kAnswer, "--splits", "host-a,role-edge", "--strategies",
                            "keep-oldest,auto-down", "--seeds", "3..3", "--out", out, "-q", "--details"});
  INFO(again.err);
  REQUIRE(again.code == 1);
  for (const char* split : {"host-a.oldest", "role-edge.other"}) {
    const std::string path = out + "/splits/" + split + ".json";
    const std::vector<std::string> settings = {"--seed", "3", "--set", "split-brain.strategy=keep-oldest"};
    std::vector<std::string> of_file = {"run", path}, by_name = {"run", kAnswer + "#" + split};
    of_file.insert(of_file.end(), settings.begin(), settings.end());
    by_name.insert(by_name.end(), settings.begin(), settings.end());
    const std::string fingerprint = line_after(call(of_file).out, "Seed 3, fingerprint ");
    CHECK_FALSE(fingerprint.empty());
    CHECK(line_after(call(by_name).out, "Seed 3, fingerprint ") == fingerprint);
    CHECK(call({"check", path}).code <= 1);
  }
  // The plan names them, and makes the same matrix.
  const std::string plan = text_of(out + "/plan.json");
  CHECK(has(plan, out + "/splits/role-edge.other.json"));
  const Ended planned = call({"compare", "--plan", out + "/plan.json", "-q", "--details"});
  CHECK(planned.code == 0);
  const auto matrix = [](const std::string& text) {
    const auto at = text.find("\n  strategy ");
    return text.substr(at, text.find("\n\n", at) - at);
  };
  CHECK(matrix(planned.out) == matrix(again.out));
  // The report's commands name files that are there.
  CHECK(has(text_of(out + "/report.html"), "run " + out + "/splits/"));
}

TEST_CASE("batch --members keeps results that can be shown, and their commands lead to the runs") {
  const Folder folder;
  const std::string results = folder / "r.sqlite";
  const Ended batch = call({"batch", "--members", kAnswer, "--splits", "role-edge", "--strategies",
                            "keep-majority,keep-oldest", "--seeds", "1..2", "-o", results, "-q"});
  INFO(batch.err);
  REQUIRE(batch.code == 0);
  const Ended shown = call({"compare", results, "--details"});
  REQUIRE(shown.code == 0);
  CHECK(has(shown.out, "keep-oldest"));
  CHECK(has(shown.out, " '" + kAnswer + "#safety-pause.oldest' --seed "));
  CHECK(call({"run", kAnswer + "#role-edge.other", "--seed", "2"}).code <= 1);
}

TEST_CASE("review --members refuses what it cannot use, and prints nothing") {
  const Folder folder;
  const auto refused = [](const std::vector<std::string>& words, const std::string& why) {
    const Ended ended = call(words);
    CHECK(ended.code == 2);
    CHECK(ended.out.empty());
    INFO(ended.err);
    CHECK(has(ended.err, why));
  };
  refused({"batch", "--members", kAnswer, "scenarios/arena/3-2.json", "-o", folder / "r.sqlite"},
          "no files are allowed here");
  refused({"review", "--members", folder / "none.json"}, "none.json");
  refused({"review", "--members", folder.file("s.json", R"({"name": "x"})")},
          "an object with \"members\" is needed");
  refused({"review", "--members", folder.file("t.json", "{")}, "t.json:1");
  refused({"review", "--members",
           folder.file("u.json", R"({"selfNode": "a://s@a:1", "members": [{"node": "a://s@a:1"}]})")},
          "there is nothing to divide: only 1 of the members takes part");
  refused({"review", "--members", kAnswer, "--splits", "role-edg"}, "Did you mean role-edge?");
  refused({"compare", "scenarios/arena/3-2.json", "--splits", "half-cut"}, "It is a flag of: batch, review");
  refused({"run", kAnswer + "#flap"}, "Did you mean flaps?");
  refused({"run", folder / "none.json#flaps"}, "none.json");
}
