// A batch on several machines, as a shell calls it: --part, batch status, batch merge.

#include <fmt/format.h>
#include <sys/file.h>

#include <csignal>
#include <filesystem>
#include <string>
#include <vector>

#include "tests/batch/batches.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;
using namespace netsplit::tests;

TEST_CASE("parts of a plan that needs no other file are run, watched and merged") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), plan = folder / "plan.sqlite",
                    all = folder / "all.sqlite";
  const Ended planned = call({"batch", scenario, "--seeds", "1..10", "--only-plan", "-o", plan});
  INFO(planned.out << planned.err);
  CHECK(planned.code == 0);
  CHECK(has(planned.out, "a plan of 10 runs"));
  std::filesystem::remove(scenario);
  const auto part = [&](int k) { return folder / fmt::format("part-{}.sqlite", k); };
  const auto run = [&](int k) {
    return call({"batch", plan, "--part", fmt::format("{}/3", k), "-o", part(k), "-j", "1"});
  };
  const Ended first = run(0);
  INFO(first.out << first.err);
  CHECK(first.code == 0);
  CHECK(begins(first.out, "4 runs in "));
  CHECK(has(first.out, "Part 0/3 is saved in "));
  CHECK(begins(run(0).out, "All 4 runs were already done"));
  CHECK(begins(call({"batch", part(0)}).out, "All 4 runs were already done"));

  const Ended early = call({"batch", "status", part(0), part(2)});
  INFO(early.out);
  CHECK(early.code == 1);
  CHECK(has(early.out, "part-0.sqlite  4 of 4 runs\n"));
  CHECK(has(early.out, "part-2.sqlite  not started\n"));
  CHECK(has(early.out, "Parts 1,2 of 3: no results file\n"));
  CHECK(has(early.out, "4 of 10 runs done\n"));

  CHECK(run(2).code == 0);
  const Ended some = call({"batch", "merge", part(0), part(1), part(2), "-o", all});
  INFO(some.out << some.err);
  CHECK(some.code == 1);
  CHECK(has(some.err, "part-1.sqlite: this file does not exist"));
  CHECK(has(some.out, "3 of 10 runs are missing"));
  CHECK(has(some.out, "--array=1)"));
  CHECK(run(1).code == 0);
  const Ended whole = call({"batch", "merge", part(0), part(1), part(2), "-o", all});
  INFO(whole.out << whole.err);
  CHECK(whole.code == 0);
  CHECK(begins(whole.out, "Merged 10 runs from 3 files into "));
  CHECK(call({"batch", "status", part(0), part(1), part(2)}).code == 0);
  CHECK(call({"batch", "status", all}).code == 0);
  CHECK(begins(call({"batch", all}).out, "All 10 runs were already done"));
}

TEST_CASE("a part does not take the place of the plan that it is read from") {
  const Folder folder;
  const std::string plan = folder / "plan.sqlite", link = folder / "link.sqlite";
  REQUIRE(call({"batch", folder.file("cut.json", drawn_cut()), "--seeds", "1..6", "--only-plan", "-o", plan})
              .code == 0);
  std::filesystem::create_symlink(plan, link);
  const std::string before = text_of(plan);
  for (const std::string& output : {plan, link})
    for (const std::string flag : {"--quiet", "--force"}) {
      const Ended ended = call({"batch", plan, "--part", "1/3", "-o", output, flag});
      INFO(ended.out << ended.err);
      CHECK(ended.code == 2);
      CHECK(has(ended.err, "this file contains the plan"));
      CHECK(has(ended.err, "Write -o part-1.sqlite"));
      CHECK(text_of(plan) == before);
    }
  // A part goes on under its own name.
  const std::string part = folder / "part-1.sqlite";
  CHECK(call({"batch", plan, "--part", "1/3", "-o", part}).code == 0);
  CHECK(call({"batch", part, "--part", "1/3", "-o", part}).code == 0);
}

TEST_CASE("a run that several files have is counted once, and all are done when the plan is") {
  const Folder folder;
  const std::string plan = folder / "plan.sqlite";
  REQUIRE(call({"batch", folder.file("cut.json", drawn_cut()), "--seeds", "1..10", "--only-plan", "-o", plan})
              .code == 0);
  const auto run = [&](const std::string& part, const std::string& name) {
    const Ended ended = call({"batch", plan, "--part", part, "-o", folder / name});
    CHECK(ended.code == 0);
    return ended.out;
  };
  const auto status = [&](const std::vector<std::string>& names) {
    std::vector<std::string> words = {"batch", "status"};
    for (const std::string& name : names) words.push_back(folder / name);
    return call(words);
  };
  const Ended bare = status({"plan.sqlite"});
  CHECK(bare.code == 1);
  CHECK(has(bare.out, "plan.sqlite  a plan of 10 runs, not started\n0 of 10 runs done\n"));

  run("0/3", "0.sqlite");
  run("1/3", "1.sqlite");
  run("1/20", "stray.sqlite");
  std::filesystem::copy_file(folder / "0.sqlite", folder / "copy.sqlite");
  const Ended early = status({"stray.sqlite", "plan.sqlite", "0.sqlite", "copy.sqlite", "1.sqlite"});
  INFO(early.out);
  CHECK(early.code == 1);
  CHECK(has(early.out, "Part 2 of 3: no results file\n7 of 10 runs done\n"));

  run("2/3", "2.sqlite");
  const Ended whole =
      status({"stray.sqlite", "plan.sqlite", "0.sqlite", "copy.sqlite", "1.sqlite", "2.sqlite"});
  INFO(whole.out);
  CHECK(whole.code == 0);
  CHECK(ends(whole.out, "2.sqlite  3 of 3 runs\n10 of 10 runs done\n"));

  CHECK(begins(run("15/20", "none.sqlite"), "This part has no runs"));
  CHECK(has(status({"none.sqlite"}).out, "Parts 0-9 of 20: no results file\n0 of 10 runs done\n"));
}

TEST_CASE("a part that is still held may be tried again: exit code 75, and 2 without --part as ever") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), path = folder / "r.sqlite";
  const std::vector<std::string> words = {"batch", scenario, "--seeds", "1..4", "-o", path};
  std::vector<std::string> as_part = words;
  as_part.insert(as_part.end(), {"--part", "0/2"});
  const int held = open(folder.file("r.sqlite", "").c_str(), O_RDWR | O_CLOEXEC);
  REQUIRE(flock(held, LOCK_EX | LOCK_NB) == 0);
  const Ended part = call(as_part);
  CHECK(part.code == 75);
  CHECK(has(part.err, "another batch is writing this file"));
  CHECK(call(words).code == 2);
  close(held);
  CHECK(call(as_part).code == 0);
}

TEST_CASE("what is wrong with parts is said with what to do") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), path = folder / "r.sqlite";
  const auto refused = [&](std::vector<std::string> words) {
    words.insert(words.begin(), "batch");
    const Ended ended = call(words);
    CHECK(ended.code == 2);
    return ended.err;
  };
  CHECK(has(refused({scenario, "--part", "3/3", "-o", path}), "numbered from 0 to 2"));
  CHECK(has(refused({scenario, "--part", "3", "-o", path}), "--part 0/4"));
  CHECK(has(refused({scenario, "--part", "0/0", "-o", path}), "--part 0/4"));
  CHECK(has(refused({scenario, "--part", "1/2"}), "-o"));
  CHECK_FALSE(std::filesystem::exists(path));
  CHECK(call({"batch", scenario, "--seeds", "1..4", "--part", "1/2", "-o", path}).code == 0);
  CHECK(has(refused({scenario, "--seeds", "1..4", "--part", "0/2", "-o", path}), "part 1/2"));
  CHECK(has(refused({scenario, "--seeds", "1..4", "-o", path}), "--part 1/2"));
  CHECK(has(refused({"merge", path, "-o", path}), "one of the parts"));
  CHECK(has(refused({"merge", path}), "-o ALL.sqlite"));
  CHECK(has(refused({"merge", path, "--seeds", "1..4", "-o", folder / "all.sqlite"}),
            "does not take this flag"));
  CHECK(has(refused({"merge", path, "-o", folder / "no/all.sqlite"}), "no directory"));
  CHECK(has(refused({"status"}), "batch status PART"));
  CHECK(has(refused({"status", scenario}), "not a results file"));
}

TEST_CASE("a job takes the cores that Slurm has allotted to it") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut());
  const auto cores = [&](std::vector<std::string> environment) {
    const Ended ended = call({"batch", scenario, "--seeds", "1..2", "--force", "-o", folder / "r.sqlite"},
                             {.environment = std::move(environment)});
    const auto on = ended.out.find(" on ");
    return ended.out.substr(on, ended.out.find(',') - on);
  };
  CHECK(cores({"SLURM_CPUS_ON_NODE=1"}) == " on 1 core");
  CHECK(cores({"SLURM_CPUS_PER_TASK=1", "SLURM_CPUS_ON_NODE=64"}) == " on 1 core");
  // No more than there are.
  CHECK(cores({"SLURM_CPUS_PER_TASK=100000"}) == cores({}));
}

TEST_CASE("a folder of scenarios may be called merge") {
  const Folder folder;
  folder.file("merge/cut.json", drawn_cut());
  const Ended ended = call({"batch", "merge", "--seeds", "1..2", "-o", "r.sqlite"}, {.from = folder.path()});
  INFO(ended.out << ended.err);
  CHECK(begins(ended.out, "2 runs in "));
  CHECK(call({"batch", "merge", "r.sqlite", "-o", "merge/all.sqlite"}, {.from = folder.path()}).code == 0);
}

TEST_CASE("a part is watched while it is being written") {
  const Folder folder;
  const std::string scenario = folder.file("cut.json", drawn_cut()), path = folder / "part.sqlite";
  const pid_t pid =
      start(folder, {"batch", scenario, "--seeds", "1..400000", "--part", "0/2", "-o", path, "-q"});
  Ended watched;
  wait_until([&] {
    watched = call({"batch", "status", path});
    return has(watched.out, "left\n");
  });
  INFO(watched.out << watched.err);
  CHECK(has(watched.out, " per second, "));
  CHECK(has(watched.out, " of 400 000 runs done, "));
  CHECK(watched.code == 1);
  kill(pid, SIGINT);
  CHECK(finish(folder, pid).code == 130);
}
