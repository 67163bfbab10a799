// The verb `batch` as a shell calls it: killed, interrupted, given wrong things.

#include <SQLiteCpp/SQLiteCpp.h>
#include <unistd.h>

#include <csignal>
#include <string>
#include <vector>

#include "sim/base/random.hpp"
#include "tests/batch/batches.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit;
using namespace netsplit::tests;

namespace {

/// The runs of a results file: all that a batch wrote of them.
std::string rows_of(const std::string& path) {
  SQLite::Database db(path, SQLite::OPEN_READWRITE);
  std::string text;
  for (const char* query :
       {"SELECT * FROM run ORDER BY id", "SELECT * FROM value ORDER BY run, measure",
        "SELECT * FROM verdict ORDER BY run, number", "SELECT * FROM sample ORDER BY run, number, at_ns",
        "SELECT * FROM failure ORDER BY run"}) {
    SQLite::Statement rows(db, query);
    while (rows.executeStep()) {
      for (int c = 0; c < rows.getColumnCount(); ++c) text += rows.getColumn(c).getString() + "|";
      text += "\n";
    }
  }
  return text;
}

int number_in(const std::string& path, const std::string& query) {
  return SQLite::Database(path, SQLite::OPEN_READWRITE).execAndGet(query).getInt();
}

/// Waits until a running batch has stored its first runs.
bool wait_for_rows(const std::string& path) {
  return wait_until([&] {
    return std::filesystem::exists(path + "-wal") && std::filesystem::file_size(path + "-wal") >= 500'000 &&
           number_in(path, "SELECT count(*) FROM run") > 0;
  });
}

}  // namespace

TEST_CASE("a batch that is killed again and again loses no row and doubles none", "[slow]") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut());
  const std::string whole = folder / "whole.sqlite", broken = folder / "broken.sqlite";
  const auto words = [&](const std::string& path, const char* jobs) {
    return std::vector<std::string>{
        "batch", scenario, "--over", "timeout=2s,3s", "--seeds", "1..8000", "-j", jobs, "-q", "-o", path};
  };
  const Ended unbroken = call(words(whole, "2"));
  INFO(unbroken.out << unbroken.err);
  REQUIRE(unbroken.code == 0);
  Stream moments(7);
  int killed = 0, partly = 0;
  Ended ended;
  for (int attempt = 0; killed < 3 || partly < 1 || (attempt < 60 && ended.code != 0); ++attempt) {
    REQUIRE(attempt < 300);
    // The batch ended before it was killed often enough.
    if (ended.code == 0) std::filesystem::remove(broken);
    const pid_t pid = start(folder, words(broken, attempt % 2 == 0 ? "2" : "1"));
    // Later and later, so that a slow machine gets somewhere too.
    usleep(static_cast<useconds_t>(1'000 + moments.unit() * 1'000 * (400 + 20 * attempt)));
    kill(pid, SIGKILL);
    ended = finish(folder, pid);
    if (ended.code != -SIGKILL) continue;
    ++killed;
    if (!std::filesystem::exists(broken) || number_in(broken, "SELECT count(*) FROM sqlite_master") == 0)
      continue;
    const int rows = number_in(broken, "SELECT count(*) FROM run");
    partly += rows > 0 && rows < 16000 ? 1 : 0;
    CHECK(number_in(broken,
                    "SELECT count(*) FROM (SELECT run FROM verdict GROUP BY run HAVING count(*) = 2)") ==
          rows);
  }
  if (ended.code != 0) REQUIRE(call(words(broken, "2")).code == 0);
  CHECK(rows_of(broken) == rows_of(whole));
  CHECK(number_in(broken, "SELECT count(*) FROM run") == 16000);
  CHECK_FALSE(std::filesystem::exists(broken + "-wal"));
}

TEST_CASE("Ctrl-C keeps what is done and says how to go on") {
  const Folder folder;
  const std::string path = folder / "r.sqlite";
  const std::vector<std::string> words = {
      "batch", folder.file("cut.json", drawn_cut()), "--seeds", "1..2000000", "-o", path};
  const pid_t pid = start(folder, words);
  CHECK(wait_for_rows(path));
  kill(pid, SIGINT);
  const Ended ended = finish(folder, pid);
  INFO(ended.out << ended.err);
  CHECK(ended.code == 130);
  CHECK(has(ended.err, "To continue, repeat the command"));
  CHECK_FALSE(std::filesystem::exists(path + "-wal"));
  const int rows = number_in(path, "SELECT count(*) FROM run");
  CHECK(rows > 0);
  CHECK(rows < 2'000'000);
}

TEST_CASE("Ctrl-C in compare shows the runs that are done, and writes them with --out") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), path = folder / "r.sqlite";
  // -o only to see when some are done.
  const pid_t pid = start(folder, {"compare", scenario, "--over", "timeout=2s,4s", "--seeds", "1..200000",
                                   "-o", path, "--out", folder / "rep", "-q"});
  CHECK(wait_for_rows(path));
  kill(pid, SIGINT);
  const Ended ended = finish(folder, pid);
  INFO(ended.out << ended.err);
  CHECK(ended.code == 130);
  CHECK(has(ended.out, "\n2s  "));
  CHECK(has(ended.out, " of 400 000 runs."));
  CHECK(has(text_of(folder / "rep/table.md"), " of 400 000 runs."));
}

TEST_CASE("batch says what it did; again it finds all there; and the file alone runs again") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), path = folder / "r.sqlite";
  const Ended first = call({"batch", scenario, "--seeds", "1..5", "-o", path});
  INFO(first.out << first.err);
  CHECK(first.code == 0);
  CHECK(begins(first.out, "5 runs in "));
  CHECK(has(first.out, "5 came out as expected"));
  CHECK(has(first.out, "compare " + path));
  CHECK(first.err.empty());
  CHECK(begins(call({"batch", scenario, "--seeds", "1..5", "-o", path}).out, "All 5 runs were already done"));
  CHECK(begins(call({"batch", path}).out, "All 5 runs were already done"));
  std::filesystem::remove(scenario);
  CHECK(call({"batch", path, "-o", folder / "again.sqlite"}).code == 0);
  CHECK(rows_of(folder / "again.sqlite") == rows_of(path));
  CHECK(has(call({"batch", path, "--lang", "es"}).out, "ya estaban"));
}

TEST_CASE("a plan file does what the flags do") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut());
  const std::string plan =
      folder.file("plan.json", "{\"scenarios\": [\"" + scenario +
                                   "\"], \"over\": {\"timeout\": [\"2s\", \"3s\"]}, \"seeds\": \"1..4\"}");
  CHECK(call({"batch", "--plan", plan, "-o", folder / "a.sqlite"}).code == 0);
  CHECK(call({"batch", scenario, "--over", "timeout=2s,3s", "--seeds", "1..4", "-o", folder / "b.sqlite"})
            .code == 0);
  CHECK(rows_of(folder / "a.sqlite") == rows_of(folder / "b.sqlite"));
}

TEST_CASE("wrong input is said all at once, and nothing is written") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), path = folder / "r.sqlite";
  const Ended ended = call({"batch", scenario, folder / "none.json", "--over", "timeuot=1s,2s", "--over", "x",
                            "--over", "timeout=5s..1s step 1s", "--seeds", "9..1", "--max-events", "many",
                            "-o", folder / "no/r.sqlite"});
  INFO(ended.err);
  CHECK(ended.code == 2);
  for (const char* part :
       {"--seeds", "is empty", "ends before it begins", "--over x", "none.json", "--max-events", "--output"})
    CHECK(has(ended.err, part));
  CHECK(has(call({"batch", scenario, "--over", "timeuot=1s", "-o", path}).err, "\"timeout\""));
  CHECK(call({"batch", scenario, "--over", "timeout=soon", "-o", path}).code == 2);
  CHECK(call({"batch", scenario, "--variant", "patent", "-o", path}).code == 2);
  CHECK(call({"batch", scenario, "-j", "0", "-o", path}).code == 2);
  CHECK(call({"batch", "-o", path}).code == 2);
  CHECK(has(call({"batch", scenario}).err, "-o FILE.sqlite"));
  CHECK_FALSE(std::filesystem::exists(path));
}

TEST_CASE("results of another plan are an error, and stay; --force begins anew") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), path = folder / "r.sqlite";
  REQUIRE(call({"batch", scenario, "--seeds", "1..3", "-o", path}).code == 0);
  const std::string before = rows_of(path);
  const Ended other = call({"batch", scenario, "--seeds", "1..4", "-o", path});
  CHECK(other.code == 2);
  CHECK(has(other.err, "another plan"));
  CHECK(rows_of(path) == before);
  CHECK(call({"batch", scenario, "--seeds", "1..4", "-o", path, "--force"}).code == 0);
  CHECK(number_in(path, "SELECT count(*) FROM run") == 4);
  CHECK(has(call({"batch", path, "--seeds", "1..3"}).err, "has its own plan"));
}

TEST_CASE(
    "results of another version are shown, verified and run again; only their own version goes on with them") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), path = folder / "r.sqlite";
  REQUIRE(call({"batch", scenario, "--over", "timeout=2s,15s", "--seeds", "1..3", "-o", path}).code == 0);
  const std::string before = call({"compare", path, "--details"}).out, rows = rows_of(path);
  SQLite::Database(path, SQLite::OPEN_READWRITE)
      .exec("UPDATE batch SET version = '0.0.9', program_commit = 'abc'");
  std::filesystem::remove(scenario);
  const Ended compared = call({"compare", path, "--details"});
  CHECK(compared.code == 0);
  CHECK(has(compared.out, "netsplit 0.0.9 (abc)"));
  CHECK(compared.out.substr(0, compared.out.find("Plan ")) == before.substr(0, before.find("Plan ")));

  const Ended again = call({"batch", path, "-o", folder / "again.sqlite"});
  INFO(again.out << again.err);
  CHECK(again.code == 0);
  CHECK(has(again.err, "netsplit 0.0.9 ran this plan"));
  CHECK(rows_of(folder / "again.sqlite") == rows);
  const Ended complete = call({"batch", path});
  CHECK(complete.code == 0);
  CHECK(has(complete.err, "these results come from netsplit 0.0.9"));

  const Ended same = call({"verify", path});
  INFO(same.out << same.err);
  CHECK(same.code == 0);
  CHECK(begins(same.out, "ok  " + path + ": 6 of 6 fingerprints are the same\n"));
  CHECK(has(same.out, "0.0.9"));
  SQLite::Database(path, SQLite::OPEN_READWRITE)
      .exec("UPDATE run SET fingerprint = 1 WHERE id = 4; DELETE FROM run WHERE id = 5");
  const Ended other = call({"verify", path, "-j", "1"});
  CHECK(other.code == 1);
  CHECK(has(other.out, "4 of 5 fingerprints are the same"));
  CHECK(has(other.out, "--seed 2 --set timeout=15s"));

  const Ended refused = call({"batch", path});
  CHECK(refused.code == 2);
  CHECK(has(refused.err, "cannot continue it"));
  CHECK(call({"batch", path, "--force"}).code == 0);
  CHECK(rows_of(path) == rows);
  CHECK(call({"verify", path, "--seed", "3"}).code == 2);
  SQLite::Database(path, SQLite::OPEN_READWRITE).exec("DELETE FROM run");
  CHECK(has(call({"verify", path}).err, "this file contains no runs"));
}

TEST_CASE("a batch that was ended early is shown to who may only read it, and nothing is changed") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), path = folder / "theirs/r.sqlite";
  std::filesystem::create_directories(folder / "theirs");
  const pid_t pid = start(folder, {"batch", scenario, "--seeds", "1..2000000", "-o", path, "-q"});
  CHECK(wait_for_rows(path));
  kill(pid, SIGKILL);
  finish(folder, pid);
  std::filesystem::remove(path + "-shm");
  const std::string bytes = text_of(path), log = text_of(path + "-wal");
  std::filesystem::permissions(folder.path(), std::filesystem::perms{0755});
  std::filesystem::permissions(folder / "theirs", std::filesystem::perms{0555});
  // Who may do everything becomes nobody, for whom permissions count.
  const std::string as = geteuid() == 0 ? "setpriv --reuid=65534 --regid=65534 --clear-groups " : "";
  const std::string command =
      as + "'" + program_path() + "' compare '" + path + "' >'" + (folder / "shown") + "' 2>&1";
  CHECK(std::system(command.c_str()) == 0);
  const std::string with_log = text_of(folder / "shown");
  INFO(with_log);
  CHECK(has(with_log, " of 2 000 000 runs."));
  CHECK_FALSE(has(with_log, "it has 0 of"));
  CHECK(text_of(path) == bytes);
  CHECK(text_of(path + "-wal") == log);
  // As a copy of the file alone.
  std::filesystem::permissions(folder / "theirs", std::filesystem::perms{0755});
  std::filesystem::remove(path + "-wal");
  std::filesystem::permissions(folder / "theirs", std::filesystem::perms{0555});
  CHECK(std::system(command.c_str()) == 0);
  CHECK(has(text_of(folder / "shown"), " of 2 000 000 runs."));
  CHECK(text_of(path) == bytes);
  std::filesystem::permissions(folder / "theirs", std::filesystem::perms{0755});
}

TEST_CASE("a plan knows its scenarios, and says which were edited since") {
  const Folder folder;
  const std::string one = folder.file("one.json", drawn_cut()), two = folder.file("two.json", drawn_cut()),
                    out = folder / "report";
  REQUIRE(call({"compare", one, two, "--seeds", "1..2", "--out", out}).code == 0);
  const std::vector<std::string> again = {"batch",  "--plan", out + "/plan.json", "-o", folder / "r.sqlite",
                                          "--force"};
  // Other spaces say the same.
  folder.file("one.json", drawn_cut() + "\n\n");
  CHECK(call(again).err.empty());
  folder.file("two.json", replaced(drawn_cut(), "\"5s\"", "\"6s\""));
  const Ended ended = call(again);
  INFO(ended.err);
  CHECK(ended.code == 0);
  CHECK(has(ended.err, "two.json: this file was changed after the plan was written"));
  CHECK_FALSE(has(ended.err, "one.json"));
}

TEST_CASE("a run that fails a CHECK is a row with the command that repeats it") {
  const Folder folder;
  const std::string scenario = folder.file("failing.json", R"({
  "name": "failing", "length": "3s",
  "nodes": {"n": {"names": "a..b", "stack": ["failing"]}}
}
)");
  const Ended ended = call({"batch", scenario, "--seeds", "4..6", "-o", folder / "r.sqlite"},
                           {.program = program_path("tests/netsplit_failing")});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 4);
  CHECK(has(ended.out, "3 of 3 runs crashed"));
  CHECK(has(ended.out, "node 1 went wrong"));
  CHECK(has(ended.out, "--seed 4"));
  SQLite::Database db(folder / "r.sqlite", SQLite::OPEN_READWRITE);
  CHECK(db.execAndGet("SELECT count(*) FROM failures WHERE replay LIKE '%run %failing.json --seed _' AND "
                      "what LIKE '%went wrong%'")
            .getInt() == 3);
  CHECK(db.execAndGet("SELECT \"messages.sent\" IS NULL FROM runs WHERE id = 0").getInt() == 1);
}
