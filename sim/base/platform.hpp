#pragma once
// The calls that only Linux has. On other systems, each function uses POSIX or returns the stated fallback.

#include <sys/types.h>

#include <array>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "sim/base/time.hpp"

namespace netsplit::platform {

/// Stores the arguments of main(). Call it before a second thread starts.
void remember_command_line(int count, char** words);
/// The stored arguments, with the program's name first. Empty if main() has not stored them.
const std::vector<std::string>& command_line();
/// argv[0]. Fallback: the stored one, or "./netsplit".
std::string invocation_name();
/// The file of this program, with links followed. Fallback: a search for argv[0]. Empty if that fails.
std::filesystem::path own_executable();
/// The shared libraries of this process, with the dynamic loader. Fallback: none.
std::vector<std::filesystem::path> loaded_libraries();
/// The environment, for posix_spawn().
char** environment();

/// The number of cores that this process is bound to. Fallback: all cores. At least 1.
unsigned bound_cores();
/// The memory of the machine, or the limit of the container. Unit: pages.
long usable_pages();
/// The resident memory of this process. Unit: pages. Safe in a signal handler. Fallback: 0.
long resident_pages();
/// The lowest address of this thread's stack. Fallback: 0.
std::uintptr_t end_of_stack();
/// Kills this process when its parent ends. Fallback: no effect.
void end_with_parent();

struct ProcessTree {
  /// A thread runs, or waits for a processor or a disk.
  bool is_active = false;
  /// Includes the processes that have ended.
  Duration computed{0};
};
/// The state of a process and its descendants. O(processes of the machine). Fallback: not active.
ProcessTree process_tree(pid_t root);

/// The folder that has an entry for each open descriptor.
std::filesystem::path descriptor_folder();
/// The open descriptors of this process. Fallback: those below 1024.
std::vector<int> open_descriptors();
/// Two connected sockets, which exec() closes. On failure, both are -1 and errno is set.
std::array<int, 2> socket_pair();
/// Asks for a buffer of 1 MiB. Fallback: no effect.
void enlarge_pipe(int pipe);

/// Opens a new file without a name. It vanishes unless link_unnamed() names it. Failure and fallback: -1.
int open_unnamed(const std::filesystem::path& folder, mode_t mode);
/// Returns 0, or -1 with errno.
int link_unnamed(int file, const char* name);
/// Reserves disk space for the first bytes of a file. Returns 0 or an errno. Fallback: EOPNOTSUPP.
int reserve_space(int file, off_t bytes);
/// Whether the file has an access control list. Fallback: false.
bool has_access_list(const std::filesystem::path& file);
/// Whether other machines may share the file system of this existing path. Fallback: false.
bool is_network_path(const std::filesystem::path& path);

}  // namespace netsplit::platform
