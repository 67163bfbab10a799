#include "sim/programs/own_time.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "sim/base/ascii.hpp"

namespace netsplit::programs {
namespace {

struct TaskState {
  pid_t id = 0, parent = 0;
  /// It runs, or waits for a processor or a disk.
  bool is_active = false;
  /// Includes its children that have ended.
  Duration computed{0};
};

/// Reads the tasks in a folder of /proc. Source: proc_pid_stat(5).
std::vector<TaskState> tasks_in(const std::filesystem::path& folder) {
  std::vector<TaskState> tasks;
  std::error_code gone;
  for (std::filesystem::directory_iterator entry(folder, gone), end; entry != end; entry.increment(gone)) {
    std::string line;
    if (!is_digit(entry->path().filename().string()[0]) ||
        !std::getline(std::ifstream(entry->path() / "stat"), line))
      continue;
    std::istringstream fields(line.substr(line.rfind(')') + 1));
    char state = 0;
    // By the number of the field.
    std::array<std::int64_t, 18> values{};
    fields >> state;
    for (std::size_t field = 4; field < values.size(); ++field) fields >> values.at(field);
    const Duration tick = Duration{std::chrono::seconds{1}} / sysconf(_SC_CLK_TCK);
    tasks.push_back({std::stoi(line), static_cast<pid_t>(values[4]), state == 'R' || state == 'D',
                     tick * (values[14] + values[15] + values[16] + values[17])});
  }
  return tasks;
}

TaskState state_of_tree(pid_t root) {
  std::multimap<pid_t, TaskState> by_parent;
  std::vector<TaskState> tree;
  for (const TaskState& process : tasks_in("/proc"))
    if (process.id == root) tree.push_back(process);
    else by_parent.emplace(process.parent, process);
  TaskState sum;
  for (std::size_t i = 0; i < tree.size(); ++i) {
    sum.computed += tree[i].computed;
    sum.is_active = sum.is_active || std::ranges::any_of(tasks_in(fmt::format("/proc/{}/task", tree[i].id)),
                                                         &TaskState::is_active);
    while (const auto child = by_parent.extract(tree[i].id)) tree.push_back(child.mapped());
  }
  return sum;
}

}  // namespace

Duration OwnTime::elapsed() {
  constexpr Duration kSampleInterval = std::chrono::milliseconds{250};
  const auto now = std::chrono::steady_clock::now();
  if (now - sampled_ < kSampleInterval) return sum_;
  const TaskState state = state_of_tree(root_);
  const Duration computed = std::max(state.computed - computed_.value_or(state.computed), Duration{0});
  // A longer gap means that this process was suspended or starved.
  const Duration passed = std::min<Duration>(now - sampled_, 2 * kSampleInterval);
  sum_ += state.is_active ? std::min(computed, passed) : passed;
  computed_ = state.computed;
  sampled_ = std::chrono::steady_clock::now();
  return sum_;
}

}  // namespace netsplit::programs
