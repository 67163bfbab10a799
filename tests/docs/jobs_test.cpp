// The scripts of docs/jobs, started as a scheduler starts them.

#include <fmt/format.h>
#include <sys/file.h>

#include <csignal>
#include <filesystem>
#include <string>
#include <vector>

#include "tests/batch/batches.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace jobs_test {
namespace {

using namespace netsplit::tests;
using netsplit::tests::has;  // Other tests have one too, and clang-tidy reads them together.

/// A folder with "plan.sqlite", and with the program as "netsplit".
class JobFolder : public Folder {
 public:
  explicit JobFolder(int runs) {
    const Ended planned = call({"batch", file("cut.json", drawn_cut()), "--seeds", fmt::format("1..{}", runs),
                                "--only-plan", "-o", *this / "plan.sqlite"});
    REQUIRE(planned.code == 0);
    std::filesystem::create_symlink(program_path(), *this / "netsplit");
  }
  /// Starts a shell that finds the programs of the folder first. `words` may begin with variables: "A=1".
  pid_t start_job(std::vector<std::string> words) const {
    words.insert(words.begin(), "PATH=" + path() + ":/usr/bin:/bin");
    return start(*this, words, {.from = path(), .program = "/usr/bin/env", .called = "env"});
  }
  pid_t start_in_slurm(int part, int parts) const {
    const std::string script = source_dir() + "/docs/jobs/slurm.sh";
    return start_job({fmt::format("SLURM_ARRAY_TASK_ID={}", part), "SLURM_JOB_ID=42", "SLURM_CPUS_PER_TASK=1",
                      "bash", script, "plan.sqlite", fmt::format("{}", parts)});
  }
  pid_t start_in_pod(int index) const;
  std::string status(const std::string& part) const { return call({"batch", "status", *this / part}).out; }
};

/// The script of the manifest, without its indentation.
std::string script_of_pod() {
  const std::string manifest = text_of(source_dir() + "/docs/jobs/kubernetes.yaml");
  const std::string begin = "            - |\n", indent(14, ' ');
  std::string script;
  auto at = manifest.find(begin);
  REQUIRE(at != std::string::npos);
  for (at += begin.size(); manifest.compare(at, indent.size(), indent) == 0;) {
    const auto end = manifest.find('\n', at) + 1;
    script += manifest.substr(at + indent.size(), end - at - indent.size());
    at = end;
  }
  return script;
}

pid_t JobFolder::start_in_pod(int index) const {
  return start_job({fmt::format("JOB_COMPLETION_INDEX={}", index), "sh", "-c", script_of_pod()});
}

/// Sends TERM to the shell of a job that is at work on a part, and to no other process.
void check_end(const JobFolder& folder, pid_t shell, const std::string& part) {
  std::string before;
  wait_until([&] {
    before = folder.status(part);
    return has(before, " per second, ");
  });
  INFO(before);
  REQUIRE(has(before, " per second, "));
  kill(shell, SIGTERM);
  const Ended ended = finish(folder, shell);
  INFO(ended.out << ended.err);
  CHECK(ended.code == 128 + SIGTERM);
  // The program ended in order, and before its shell did: it has stored its runs and left the file.
  CHECK(has(ended.err, "finishing the current runs"));
  const int file = open((folder / part).c_str(), O_RDWR | O_CLOEXEC);
  CHECK(flock(file, LOCK_EX | LOCK_NB) == 0);
  close(file);
  // "interrupted: 812 of 20 000 runs are in part-1.sqlite", and so they are.
  const std::string after = folder.status(part);
  INFO(after);
  const auto count = after.substr(after.find(part) + part.size() + 2);
  CHECK(has(ended.err, "interrupted: " + count.substr(0, count.find(" of ")) + " of "));
}

}  // namespace

TEST_CASE("a job of Slurm whose shell gets SIGTERM finishes the runs in progress and stores them") {
  const JobFolder folder(1'000'000);
  check_end(folder, folder.start_in_slurm(1, 2), "part-1.sqlite");
}

TEST_CASE("a pod whose shell gets SIGTERM finishes the runs in progress and stores them") {
  const JobFolder folder(4'000'000);
  check_end(folder, folder.start_in_pod(3), "part-3.sqlite");
}

TEST_CASE("a job of Slurm whose part is still held goes back into the queue") {
  const JobFolder folder(40);
  folder.file("scontrol", "#!/bin/sh\necho \"$@\" >asked\n");
  std::filesystem::permissions(folder / "scontrol", std::filesystem::perms::owner_all);
  const int held = open(folder.file("part-0.sqlite", "").c_str(), O_RDWR | O_CLOEXEC);
  REQUIRE(flock(held, LOCK_EX | LOCK_NB) == 0);
  CHECK(finish(folder, folder.start_in_slurm(0, 4)).code == 75);
  CHECK(text_of(folder / "asked") == "requeue 42\n");
  close(held);
  std::filesystem::remove(folder / "asked");
  CHECK(finish(folder, folder.start_in_slurm(0, 4)).code == 0);
  CHECK(has(folder.status("part-0.sqlite"), "part-0.sqlite  10 of 10 runs\n"));
  CHECK_FALSE(std::filesystem::exists(folder / "asked"));
}

TEST_CASE("the manifest for Kubernetes runs the part of its pod") {
  const JobFolder folder(40);
  CHECK(finish(folder, folder.start_in_pod(7)).code == 0);
  CHECK(has(folder.status("part-7.sqlite"), "part-7.sqlite  3 of 3 runs\n"));
}

}  // namespace jobs_test
