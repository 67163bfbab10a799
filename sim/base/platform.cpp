#include "sim/base/platform.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <fstream>
#include <map>
#include <sstream>
#include <thread>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"

// A test defines NETSPLIT_ONLY_POSIX, to run the fallbacks on Linux.
#if defined(__linux__) && !defined(NETSPLIT_ONLY_POSIX)
#define NETSPLIT_ON_LINUX
#include <link.h>
#include <pthread.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/vfs.h>
#include <sys/xattr.h>
#else
extern "C" char** environ;
#endif

namespace netsplit::platform {
namespace {

std::vector<std::string>& stored_words() {
  static std::vector<std::string> words;
  return words;
}

/// Finds argv[0] as a shell does.
std::filesystem::path search_executable() {
  const std::string name = invocation_name();
  std::error_code none;
  if (name.contains('/')) return std::filesystem::canonical(name, none);
  const char* const path = std::getenv("PATH");
  std::istringstream folders(path == nullptr ? "" : path);
  for (std::string folder; std::getline(folders, folder, ':');) {
    const std::filesystem::path file = std::filesystem::path(folder) / name;
    if (std::filesystem::is_regular_file(file, none) && access(file.c_str(), X_OK) == 0)
      return std::filesystem::canonical(file, none);
  }
  return {};
}

bool is_open(int descriptor) { return fcntl(descriptor, F_GETFD) >= 0; }

std::vector<int> probe_descriptors() {
  constexpr int kProbed = 1024;
  std::vector<int> found;
  for (int descriptor = 0; descriptor < kProbed; ++descriptor)
    if (is_open(descriptor)) found.push_back(descriptor);
  return found;
}

unsigned all_cores() { return std::max(1U, std::thread::hardware_concurrency()); }

}  // namespace

void remember_command_line(int count, char** words) { stored_words().assign(words, words + count); }
const std::vector<std::string>& command_line() { return stored_words(); }
char** environment() { return environ; }

int link_unnamed(int file, const char* name) {
  const std::filesystem::path entry = descriptor_folder() / fmt::to_string(file);
  return linkat(AT_FDCWD, entry.c_str(), AT_FDCWD, name, AT_SYMLINK_FOLLOW);
}

#ifdef NETSPLIT_ON_LINUX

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
    tasks.push_back({parse_leading_number<int>(line).value(), static_cast<pid_t>(values[4]),
                     state == 'R' || state == 'D',
                     tick * (values[14] + values[15] + values[16] + values[17])});
  }
  return tasks;
}

}  // namespace

std::string invocation_name() { return program_invocation_name; }

std::filesystem::path own_executable() {
  std::error_code no_proc;
  const std::filesystem::path file = std::filesystem::read_symlink("/proc/self/exe", no_proc);
  return no_proc ? search_executable() : file;
}

unsigned bound_cores() {
  // More than any machine has: a set that is too small for the machine is an error.
  constexpr int kMostCores = 1 << 16;
  cpu_set_t* const set = CPU_ALLOC(kMostCores);
  const std::size_t size = CPU_ALLOC_SIZE(kMostCores);
  const int count = set != nullptr && sched_getaffinity(0, size, set) == 0 ? CPU_COUNT_S(size, set) : 0;
  CPU_FREE(set);
  return count > 0 ? static_cast<unsigned>(count) : all_cores();
}

long usable_pages() {
  const long all = sysconf(_SC_PHYS_PAGES), size = sysconf(_SC_PAGESIZE);
  std::ifstream limit("/sys/fs/cgroup/memory.max");
  long bytes = 0;
  if (limit >> bytes && bytes > 0) return std::min(all, bytes / size);
  return all;
}

long resident_pages() {
  const int file = open("/proc/self/statm", O_RDONLY | O_CLOEXEC);
  if (file < 0) return 0;
  std::array<char, 100> text{};
  const ssize_t size = ::read(file, text.data(), text.size());
  ::close(file);
  const char* const end = text.data() + std::max<ssize_t>(size, 0);
  const char* const space = std::find(static_cast<const char*>(text.data()), end, ' ');
  return space == end ? 0 : parse_leading_number<long>({space + 1, end}).value_or(0);
}

std::uintptr_t end_of_stack() {
  pthread_attr_t attributes;
  if (pthread_getattr_np(pthread_self(), &attributes) != 0) return 0;
  void* lowest = nullptr;
  std::size_t size = 0;
  const int failed = pthread_attr_getstack(&attributes, &lowest, &size);
  pthread_attr_destroy(&attributes);
  return failed == 0 ? reinterpret_cast<std::uintptr_t>(lowest) : 0;
}

void end_with_parent() { prctl(PR_SET_PDEATHSIG, SIGKILL); }

ProcessTree process_tree(pid_t root) {
  std::multimap<pid_t, TaskState> by_parent;
  std::vector<TaskState> tree;
  for (const TaskState& process : tasks_in("/proc"))
    if (process.id == root) tree.push_back(process);
    else by_parent.emplace(process.parent, process);
  ProcessTree sum;
  for (std::size_t i = 0; i < tree.size(); ++i) {
    sum.computed += tree[i].computed;
    sum.is_active = sum.is_active || std::ranges::any_of(tasks_in(fmt::format("/proc/{}/task", tree[i].id)),
                                                         &TaskState::is_active);
    while (const auto child = by_parent.extract(tree[i].id)) tree.push_back(child.mapped());
  }
  return sum;
}

std::vector<std::filesystem::path> loaded_libraries() {
  using Paths = std::vector<std::filesystem::path>;
  Paths paths;
  dl_iterate_phdr(
      [](dl_phdr_info* library, std::size_t /*size*/, void* all) {
        // The program itself and the kernel's library have no path.
        if (const std::filesystem::path path = library->dlpi_name; path.has_parent_path())
          static_cast<Paths*>(all)->push_back(path);
        return 0;
      },
      &paths);
  return paths;
}

std::filesystem::path descriptor_folder() { return "/proc/self/fd"; }

std::vector<int> open_descriptors() {
  std::vector<int> found;
  std::error_code no_proc;
  for (const auto& entry : std::filesystem::directory_iterator(descriptor_folder(), no_proc))
    found.push_back(parse_number<int>(entry.path().filename().string()).value());
  // The list includes the descriptor that read the folder.
  std::erase_if(found, [](int descriptor) { return !is_open(descriptor); });
  return no_proc ? probe_descriptors() : found;
}

std::array<int, 2> socket_pair() {
  std::array pair{-1, -1};
  return socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair.data()) == 0 ? pair : std::array{-1, -1};
}

void enlarge_pipe(int pipe) {
  constexpr int kPipeBytes = 1 << 20;
  fcntl(pipe, F_SETPIPE_SZ, kPipeBytes);
}

int open_unnamed(const std::filesystem::path& folder, mode_t mode) {
  return open(folder.c_str(), O_TMPFILE | O_RDWR | O_CLOEXEC, mode);
}

int reserve_space(int file, off_t bytes) { return posix_fallocate(file, 0, bytes); }

bool has_access_list(const std::filesystem::path& file) {
  return getxattr(file.c_str(), "system.posix_acl_access", nullptr, 0) > 0;
}

bool is_network_path(const std::filesystem::path& path) {
  // From statfs(2): NFS, SMB three times, 9P (also Windows' drives under WSL), Lustre, GPFS, Ceph, AFS twice,
  // OCFS2, GFS2, and FUSE, which can hide any of them.
  constexpr std::array<std::uint32_t, 13> kShared = {
      0x6969,     0x517B,     0xFF534D42, 0xFE534D42, 0x01021997, 0x0BD00BD0, 0x47504653,
      0x00C36400, 0x5346414F, 0x6B414653, 0x7461636F, 0x01161970, 0x65735546};
  struct statfs facts = {};
  return statfs(path.c_str(), &facts) == 0 &&
         std::ranges::contains(kShared, static_cast<std::uint32_t>(facts.f_type));
}

#else

std::string invocation_name() { return command_line().empty() ? "./netsplit" : command_line().front(); }
std::filesystem::path own_executable() { return search_executable(); }
unsigned bound_cores() { return all_cores(); }
long usable_pages() { return sysconf(_SC_PHYS_PAGES); }
long resident_pages() { return 0; }
std::uintptr_t end_of_stack() { return 0; }
void end_with_parent() {}
ProcessTree process_tree(pid_t) { return {}; }
std::vector<std::filesystem::path> loaded_libraries() { return {}; }
std::filesystem::path descriptor_folder() { return "/dev/fd"; }
std::vector<int> open_descriptors() { return probe_descriptors(); }

std::array<int, 2> socket_pair() {
  std::array pair{-1, -1};
  if (socketpair(AF_UNIX, SOCK_STREAM, 0, pair.data()) != 0) return {-1, -1};
  for (const int socket : pair) fcntl(socket, F_SETFD, FD_CLOEXEC);
  return pair;
}

void enlarge_pipe(int) {}
int open_unnamed(const std::filesystem::path&, mode_t) { return -1; }
int reserve_space(int, off_t) { return EOPNOTSUPP; }
bool has_access_list(const std::filesystem::path&) { return false; }
bool is_network_path(const std::filesystem::path&) { return false; }

#endif

}  // namespace netsplit::platform
