// Tests the messages for mistakes in a protocol.

#include <cstdint>  // SQLiteCpp uses these types without including them.

#include <SQLiteCpp/SQLiteCpp.h>
#include <unistd.h>

#include <csignal>
#include <fstream>
#include <string>
#include <vector>

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit::tests;

namespace mistakes_test {

#if defined(__SANITIZE_ADDRESS__) || defined(__clang__)
// The sanitizers report these faults themselves, and use their own exit code.
constexpr bool kFaultsAreOurs = false;
#else
constexpr bool kFaultsAreOurs = true;
#endif

std::string scenario_with(const std::string& protocol) {
  return R"({"name": "mistake", "length": "3s", "nodes": {"n": {"names": "a..c", "stack": [")" + protocol +
         R"("]}}, "expect": [{"always": "all of n: up"}]})";
}

/// Kills the program if it hangs. Its exit code is then 137.
Ended call_or_kill(std::vector<std::string> words) {
  words.insert(words.begin(), {"-s", "KILL", std::to_string(kHangMs / 1000), "/bin/bash", "-c",
                               "exec -a ./netsplit \"$0\" \"$@\"", program_path("tests/netsplit_failing")});
  return call(words, {.program = "/usr/bin/timeout"});
}

struct WrongCall {
  const char *protocol, *code, *says;
  bool is_fault = false;
};

constexpr WrongCall kMistakes[] = {
    {"throws-int", "on_message(hello)", "throw int"},
    {"past-vector", "on_message(hello)", "throw std::out_of_range: vector::"},
    {"null-pointer", "on_message(hello)", "it dereferenced a null pointer", true},
    {"wild-pointer", "on_message(hello)", "it accessed invalid memory", true},
#ifdef __x86_64__  // Other processors return 0 and continue.
    {"divides-by-zero", "on_message(hello)", "it divided an integer by zero", true},
#endif
    {"calls-itself", "on_message(hello)", "Look for endless recursion", true},
    {"aborts", "on_message(hello)", "abort()", true},
    {"exits", "on_message(hello)", "it called exit()"},
    {"loops-for-ever", "on_message(hello)", "Look for an endless loop"},
    {"no-time-between", "on_timer(again)", "Is a timer armed for 0 s, again and again?"},
    {"nameless-timer", "on_message(hello)", "no name in `timer_names`"},
    {"past-peers", "on_message(hello)", "an index past the end of peers()"},
    {"timer-in-the-past", "on_message(hello)", "a timer armed for the past"},
    {"to-nobody", "on_message(hello)", "CHECK("},
    {"no-such-size", "on_message(hello)", "throw std::length_error"},
    {"records-a-word", "on_message(hello)", "add begins with a number, not with a word"},
};

}  // namespace mistakes_test

using namespace mistakes_test;

TEST_CASE("an error in a protocol prints time, node, handler, reason and the command to repeat it",
          "[slow]") {
  const Folder folder;
  for (const WrongCall& mistake : kMistakes) {
    if (mistake.is_fault && !kFaultsAreOurs) continue;
    const std::string file = folder.file("m.json", scenario_with(mistake.protocol));
    const Ended ended = call_or_kill({"run", file, "--seed", "7"});
    INFO(mistake.protocol << "\n" << ended.out << ended.err);
    CHECK(ended.code == 4);
    CHECK(begins(ended.err, "netsplit: the run crashed at 1.5 s, after "));
    CHECK(
        has(ended.err, "at node b, seed 7, in " + std::string(mistake.protocol) + "." + mistake.code + ": "));
    CHECK(has(ended.err, mistake.says));
    CHECK(ends(ended.err, "\nagain: ./netsplit run " + file + " --seed 7\n"));
  }
}

/// Runs a scenario with that protocol, and sends the signal once node b has made its mistake.
Ended interrupted(const std::string& protocol, int signal) {
  const Folder folder;
  const std::string trace = folder / "trace";
  REQUIRE(mkfifo(trace.c_str(), 0600) == 0);
  const pid_t pid = start(folder, {"run", folder.file("m.json", scenario_with(protocol)), "--trace", trace},
                          {.environment = {"NETSPLIT_TEST_BEGUN=" + folder / "begun"},
                           .program = program_path("tests/netsplit_failing")});
  REQUIRE(pid > 0);
  // The program opens it when the run begins.
  std::ifstream lines(trace, std::ios::binary);
  CHECK(wait_until([&] { return std::filesystem::exists(folder / "begun"); }));
  kill(pid, signal);
  std::string line;
  while (std::getline(lines, line)) {
  }
  return finish(folder, pid);
}

TEST_CASE("a signal ends a run whose handler does not come back, and says where it was", "[slow]") {
  for (const std::string protocol : {"waits", "loops-for-ever"}) {
    const Ended ended = interrupted(protocol, SIGTERM);
    INFO(ended.err);
    CHECK(ended.code == 128 + SIGTERM);
    CHECK(begins(ended.err, "netsplit: interrupted at 1.5 s, after "));
    CHECK(has(ended.err,
              "at node b, seed 1, in " + protocol + ".on_message(hello): this event did not finish"));
  }
}

TEST_CASE("Ctrl-C ends a run with the story so far, however slow its events are") {
  // Checking for signals after a fixed number of events is too slow: 50 000 of these take a quarter of an
  // hour.
  const Ended ended = interrupted("is-slow", SIGINT);
  INFO(ended.out << ended.err);
  CHECK(ended.code == 130);
  CHECK(has(ended.out, "interrupted"));
  CHECK(has(ended.out, "fingerprint"));
  CHECK_FALSE(has(ended.err, "is-slow"));
}

TEST_CASE("memory that runs out in a protocol is not its mistake") {
  const Folder folder;
  const std::string bad = folder.file("a.json", scenario_with("no-memory"));
  const std::string good = folder.file("b.json", scenario_with("no-mistake"));
  const Ended run = call_or_kill({"run", bad});
  INFO(run.out << run.err);
  CHECK(run.code == 2);
  CHECK(run.err == "netsplit: memory ran out\n");
  const Ended hunt = call_or_kill({"hunt", bad, "--break", "1", "--runs", "3", "-o", folder / "h.json"});
  CHECK(hunt.code == 2);
  CHECK(has(hunt.err, "3 of 3 runs have no result, because memory ran out"));
  const Ended check = call_or_kill({"check", bad, good});
  INFO(check.out << check.err);
  CHECK(check.code == 2);
  CHECK(has(check.out, "FAILED  a              memory ran out\n1 of 2 runs failed.\n"));
}

TEST_CASE("runs without memory have no row in a batch, and the same command tries them again") {
  const Folder folder;
  const std::string file = folder.file(
      "m.json", replaced(scenario_with("$mistake"), "{", R"({"params": {"mistake": "no-mistake"}, )"));
  const std::string results = folder / "r.sqlite";
  for (const bool is_first : {true, false}) {
    const Ended ended = call_or_kill(
        {"batch", file, "--over", "mistake=no-mistake,no-memory", "--seeds", "1..4", "-o", results, "-q"});
    INFO(ended.out << ended.err);
    CHECK(ended.code == 2);
    CHECK(has(ended.err, "4 of 8 runs have no result, because memory ran out"));
    CHECK(begins(ended.out, is_first ? "4 runs in " : "All 4 runs were already done."));
    SQLite::Database db(results);
    CHECK(db.execAndGet("SELECT count(*) FROM run WHERE as_stated").getInt() == 4);
    CHECK(db.execAndGet("SELECT count(*) FROM failure").getInt() == 0);
  }
}

TEST_CASE("a batch is whole but for the runs that end their process, and says which and why") {
  if (!kFaultsAreOurs) return;
  const Folder folder;
  const std::string file = folder.file(
      "m.json", replaced(scenario_with("$mistake"), "{", R"({"params": {"mistake": "no-mistake"}, )"));
  const std::string results = folder / "r.sqlite";
  const auto batch = [&](const std::string& path, const char* jobs) {
    return call_or_kill({"batch", file, "--over", "mistake=no-mistake,null-pointer,exits", "--seeds", "1..4",
                         "-j", jobs, "-o", path, "-q"});
  };
  const Ended ended = batch(results, "2");
  INFO(ended.out << ended.err);
  CHECK(ended.code == 4);
  CHECK(has(ended.out,
            "8 of 12 runs crashed. The first one: null-pointer.on_message(hello): it dereferenced a null"));
  CHECK(has(ended.out, "--seed 1 --set mistake=null-pointer"));
  SQLite::Database db(results);
  const auto count = [&](const std::string& where) {
    return db.execAndGet("SELECT count(*) FROM run WHERE " + where).getInt();
  };
  CHECK(count("ending = 'finished' AND as_stated AND configuration = 0") == 4);
  CHECK(count("ending = 'check failed' AND ended_ns = 1500000000 AND configuration > 0") == 8);
  CHECK(db.execAndGet(
              "SELECT count(*) FROM failure WHERE node = 'b' AND what LIKE 'exits.on_message(hello): it "
              "called exit()'")
            .getInt() == 4);
}

TEST_CASE("check gives every verdict, also after a protocol that crashes") {
  if (!kFaultsAreOurs) return;
  const Folder folder;
  const std::string bad = folder.file("a.json", scenario_with("null-pointer"));
  const std::string good = folder.file("b.json", scenario_with("no-mistake"));
  const Ended ended = call_or_kill({"check", bad, good, "--junit", folder / "r.xml"});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 4);
  CHECK(has(ended.out, "FAILED  a              crashed\n1 of 2 runs failed.\n"));
  CHECK(
      has(ended.err,
          "in null-pointer.on_message(hello): it dereferenced a null pointer\nagain: ./netsplit run " + bad));
  CHECK(has(text_of(folder / "r.xml"), "tests=\"2\""));
}

TEST_CASE("a hunt goes on past the runs that end their process") {
  if (!kFaultsAreOurs) return;
  const Folder folder;
  const std::string file = folder.file("m.json", scenario_with("null-pointer"));
  const Ended ended =
      call_or_kill({"hunt", file, "--break", "1", "--runs", "3", "-o", folder / "h.json", "-q"});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 4);
  CHECK(has(ended.err, "3 of 3 runs crashed. The first was run 1: null-pointer.on_message(hello): "));
  CHECK(ends(ended.err, "\nagain: ./netsplit run " + file + " --seed 1\n"));
}

TEST_CASE("a hunt that draws its faults keeps the first run that broke off") {
  const Folder folder;
  const std::string file = folder.file("m.json", scenario_with("nameless-timer"));
  const std::string kept = folder / "h.json";
  const Ended ended = call_or_kill({"hunt", file, "--break", "always some of n: up", "--runs", "3", "--vary",
                                    "crash", "-o", kept, "-q", "--lang", "es"});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 4);
  CHECK(has(ended.err, "este valor de Timer no tiene nombre en `timer_names`"));
  CHECK(ends(ended.err, "\notra vez: ./netsplit run " + kept + "\n"));
  const Ended again = call_or_kill({"run", kept, "--lang", "es"});
  CHECK(again.code == 4);
  CHECK(has(again.err, "no tiene nombre en `timer_names`"));
}

TEST_CASE("the last words are in the language of the terminal") {
  const Folder folder;
  const std::string file = folder.file("m.json", scenario_with("exits"));
  const Ended ended = call_or_kill({"run", file, "--lang", "es", "--ascii"});
  INFO(ended.err);
  CHECK(begins(ended.err, "netsplit: la ejecucion aborto a los 1,5 s, tras "));
  CHECK(has(ended.err, "exits.on_message(hello): llamo a exit()"));
}
