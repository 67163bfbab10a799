// The whole answer of `review --nodes`, from the start of the program to its advice.

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <filesystem>
#include <stdexcept>

#include "tests/bench/bench.hpp"

namespace netsplit::bench {
namespace {

/// The operation is one answer, times 3600: the table then shows answers per processor hour.
BenchRow whole_answer(int members, std::vector<std::string> words) {
  const auto program = std::filesystem::read_symlink("/proc/self/exe").parent_path() / "../netsplit";
  words.insert(words.begin(),
               {program.string(), "review", "--nodes", fmt::to_string(members), "--zones", "3"});
  std::vector<char*> arguments(words.size() + 1);
  for (std::size_t i = 0; i < words.size(); ++i) arguments[i] = words[i].data();
  const pid_t child = fork();
  if (child == 0) {
    dup2(open("/dev/null", O_WRONLY), STDOUT_FILENO);
    _exit(execv(program.c_str(), arguments.data()));
  }
  int status = 0;
  rusage usage{};
  if (child < 0 || wait4(child, &status, 0, &usage) != child || status != 0)
    throw std::runtime_error("compare failed");
  const auto seconds_in = [](const timeval& time) {
    return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) * 1e-6;
  };
  return {"",   "",
          3600, seconds_in(usage.ru_utime) + seconds_in(usage.ru_stime),
          0,    static_cast<double>(usage.ru_maxrss) * 1024 / members};
}

}  // namespace

std::vector<BenchCase> advice_cases() {
  const std::string name = "advice, answers an hour";
  const std::vector<std::string> one_fault = {"--splits", "zone-cut", "--seeds", "1"};
  return {{name, "9 members, all faults", [] { return whole_answer(9, {}); }},
          {name, "9 members, one fault", [=] { return whole_answer(9, one_fault); }},
          {name, "90 members, one fault", [=] { return whole_answer(90, one_fault); }}};
}

}  // namespace netsplit::bench
