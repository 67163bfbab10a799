#include "sim/programs/child_process.hpp"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <system_error>

#include "sim/base/invariant.hpp"
#include "sim/base/platform.hpp"
#include "sim/base/say.hpp"
#include "sim/programs/load.hpp"

namespace netsplit::programs {
namespace {

constexpr Text kNoShell{"the program cannot be started: {}", "no se puede iniciar el programa: {}"};
constexpr std::size_t kMostErrorBytes = 16'384;

/// $1 is the command, and $2 the folder of the modules. The first line kills the group when descriptor 3
/// closes. Unlike PR_SET_PDEATHSIG, it also reaches grandchildren, and ignores the end of a thread.
constexpr const char* kLauncher = R"((read -r _ <&3; kill -KILL 0) >/dev/null 2>&1 &
exec 3<&-
export NETSPLIT_MODULES="$2" PYTHONPATH="$2${PYTHONPATH:+:$PYTHONPATH}" PYTHONHASHSEED=0 PYTHONDONTWRITEBYTECODE=1
export ERL_FLAGS="-noinput +fnu +S 1 +sbwt none +sbwtdcpu none +sbwtdio none $ERL_FLAGS"
eval "$1")";

/// Returns 0 or an errno. `ends` become the descriptors 0 to 3.
int spawn_shell(pid_t& child, const std::array<int, 4>& ends, const std::string& command,
                const std::string& modules) {
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  for (std::size_t n = 0; n < ends.size(); ++n)
    posix_spawn_file_actions_adddup2(&actions, ends[n], static_cast<int>(n));
  // The child must not hold the lock of a results file, or the pipe of a worker.
  for (const int other : platform::open_descriptors())
    if (other >= std::ssize(ends)) posix_spawn_file_actions_addclose(&actions, other);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  sigset_t signals;
  sigemptyset(&signals);
  posix_spawnattr_setsigmask(&attributes, &signals);
  sigfillset(&signals);
  posix_spawnattr_setsigdefault(&attributes, &signals);
  posix_spawnattr_setflags(&attributes,
                           POSIX_SPAWN_SETPGROUP | POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
  std::array<std::string, 6> words{"sh", "-c",    fmt::format("{}\n{}", kJavaFunction, kLauncher),
                                   "sh", command, modules};
  std::array<char*, 7> pointers{};
  for (std::size_t w = 0; w < words.size(); ++w) pointers[w] = words[w].data();
  const int error =
      posix_spawn(&child, "/bin/sh", &actions, &attributes, pointers.data(), platform::environment());
  posix_spawnattr_destroy(&attributes);
  posix_spawn_file_actions_destroy(&actions);
  return error;
}

/// Appends what has arrived. False at the end of the stream.
bool receive_from(int socket, std::string& bytes) {
  std::array<char, 65'536> block;
  const ssize_t size = recv(socket, block.data(), block.size(), MSG_DONTWAIT);
  if (size > 0) bytes.append(block.data(), static_cast<std::size_t>(size));
  return size > 0 || (size < 0 && (errno == EAGAIN || errno == EINTR));
}

}  // namespace

Duration OwnTime::elapsed() {
  constexpr Duration kSampleInterval = std::chrono::milliseconds{250};
  const auto now = std::chrono::steady_clock::now();
  if (now - sampled_ < kSampleInterval) return sum_;
  const platform::ProcessTree state = platform::process_tree(root_);
  const Duration computed = std::max(state.computed - computed_.value_or(state.computed), Duration{0});
  // A longer gap means that this process was suspended or starved.
  const Duration passed = std::min<Duration>(now - sampled_, 2 * kSampleInterval);
  sum_ += state.is_active ? std::min(computed, passed) : passed;
  computed_ = state.computed;
  sampled_ = std::chrono::steady_clock::now();
  return sum_;
}

ChildProcess::ChildProcess(const std::string& command, const std::string& modules) : owner_(getpid()) {
  const std::array own{&input_, &output_, &error_output_, &lifeline_};
  std::array<int, 4> ends{};
  int error = 0;
  for (std::size_t n = 0; n < own.size(); ++n) {
    // Unlike a pipe, a socket can be written without the risk of SIGPIPE.
    const std::array pair = platform::socket_pair();
    if (pair[0] < 0) error = errno;
    *own[n] = pair[0];
    ends[n] = pair[1];
  }
  if (error == 0) error = spawn_shell(child_, ends, command, modules);
  for (const int socket : ends) close(socket);
  if (error == 0) return;
  for (const int* socket : own) close(*socket);
  throw CheckFailed(say(kNoShell, std::generic_category().message(error)));
}

ChildProcess::~ChildProcess() {
  // A worker has closed these descriptors, and may have reused their numbers.
  if (!is_own()) return;
  end();
  for (const int socket : {input_, output_, error_output_, lifeline_}) close(socket);
}

bool ChildProcess::is_own() const { return owner_ == getpid(); }

int ChildProcess::end() {
  if (child_ < 0) return 0;
  kill(-child_, SIGKILL);
  int status = 0;
  while (waitpid(child_, &status, 0) < 0 && errno == EINTR) {
  }
  child_ = -1;
  receive_errors();
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

void ChildProcess::write(std::string_view bytes) {
  since_write_ = OwnTime(child_);
  unsent_ += bytes;
  send_some();
}

void ChildProcess::send_some() {
  const ssize_t size = send(input_, unsent_.data(), unsent_.size(), MSG_DONTWAIT | MSG_NOSIGNAL);
  if (size >= 0) unsent_.erase(0, static_cast<std::size_t>(size));
  else if (errno != EAGAIN && errno != EINTR) unsent_.clear();
}

void ChildProcess::receive_errors() {
  if (!receive_from(error_output_, errors_)) close(std::exchange(error_output_, -1));
  if (errors_.size() > kMostErrorBytes) errors_.resize(kMostErrorBytes);
}

ChildProcess::Reading ChildProcess::read_line(std::string& line, Duration patience) {
  constexpr int kPollMilliseconds = 50;
  for (std::size_t searched = 0;;) {
    if (const std::size_t end = received_.find('\n', searched); end <= kLongestLine) {
      line.assign(received_, 0, end);
      received_.erase(0, end + 1);
      return Reading::line;
    }
    searched = received_.size();
    if (searched > kLongestLine) return Reading::too_long;
    if (since_write_.elapsed() > patience) return Reading::late;
    std::array<pollfd, 3> files{
        {{output_, POLLIN, 0}, {error_output_, POLLIN, 0}, {unsent_.empty() ? -1 : input_, POLLOUT, 0}}};
    poll(files.data(), files.size(), kPollMilliseconds);
    if (files[2].revents != 0) send_some();
    if (files[1].revents != 0) receive_errors();
    if (files[0].revents != 0 && !receive_from(output_, received_)) return Reading::ended;
  }
}

}  // namespace netsplit::programs
