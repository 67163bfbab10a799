#include "sim/run/process/workers.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <new>
#include <system_error>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/base/platform.hpp"

namespace netsplit {
namespace detail {

/// Where a child leaves word of its mishap.
struct LastWord {
  std::atomic<bool> is_there{false};
  Mishap mishap;
};

}  // namespace detail

namespace {

constexpr std::uint64_t kNothing = ~std::uint64_t{0};
/// How long collect() waits for something. Unit: milliseconds.
constexpr int kWait = 100;
/// Once something has come, the parent lets more of it gather: waking it costs the children time. Unit:
/// microseconds.
constexpr useconds_t kGather = 25'000;

/// Goes before each result.
struct Head {
  std::uint64_t number = 0, size = 0;
};

[[noreturn]] void fail(const char* what) { throw std::system_error(errno, std::generic_category(), what); }

void write_all(int file, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(file, bytes.data(), bytes.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) _exit(0);  // Nobody is left who wants it.
    bytes.remove_prefix(static_cast<std::size_t>(written));
  }
}

/// Until the child is gone. A signal to this process, Ctrl-C say, does not end the wait.
void wait_for(pid_t child) {
  while (waitpid(child, nullptr, 0) < 0 && errno == EINTR) {
  }
}

// That of this process: a signal handler gets no arguments of ours.
detail::LastWord* last_word = nullptr;

[[noreturn]] void leave_word(const Mishap& mishap) {
  last_word->mishap = mishap;
  last_word->is_there = true;
  _exit(0);
}

/// Closes what belongs to the parent: the lock of a results file, the pipes of others.
void keep_only(int file) {
  for (const int other : platform::open_descriptors())
    if (other > STDERR_FILENO && other != file) close(other);
}

}  // namespace

struct Workers::Seat {
  /// What its child is busy with.
  std::atomic<std::uint64_t> number{kNothing};
  detail::LastWord last_word;
};

struct Workers::Board {
  std::atomic<std::uint64_t> next{0}, end{0};
  static_assert(std::atomic<std::uint64_t>::is_always_lock_free, "processes share no locks");

  Seat* seats() { return std::launder(reinterpret_cast<Seat*>(this + 1)); }
  static std::size_t bytes(std::size_t seats) { return sizeof(Board) + seats * sizeof(Seat); }
};

struct Workers::Child {
  pid_t process = -1;
  int pipe = -1;
  /// Came through the pipe, and is no whole result yet.
  std::string bytes;
  std::uint64_t last = kNothing;
};

Workers::Workers(std::uint64_t first, std::uint64_t end, unsigned jobs, Work work)
    : work_(std::move(work)), through_(first) {
  const std::uint64_t numbers = end > first ? end - first : 0;
  children_.resize(static_cast<std::size_t>(std::min<std::uint64_t>(std::max(jobs, 1U), numbers)));
  void* const memory = mmap(nullptr, Board::bytes(children_.size()), PROT_READ | PROT_WRITE,
                            MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (memory == MAP_FAILED) fail("mmap");
  board_ = new (memory) Board;
  board_->next = first;
  board_->end = end;
  for (std::size_t s = 0; s < children_.size(); ++s) new (board_->seats() + s) Seat;
  try {
    for (std::size_t s = 0; s < children_.size(); ++s) fill(s, kNothing);
  } catch (...) {
    end_all();
    throw;
  }
}

Workers::~Workers() { end_all(); }

void Workers::end_all() {
  for (const Child& child : children_) {
    if (child.process < 0) continue;
    kill(child.process, SIGKILL);
    wait_for(child.process);
    close(child.pipe);
  }
  munmap(board_, Board::bytes(children_.size()));
}

void Workers::stop_at(std::uint64_t number) {
  if (number < board_->end) board_->end = number;
}
bool Workers::is_wanted(std::uint64_t number) const { return number < board_->end; }
std::uint64_t Workers::next() const { return board_->next; }

/// Puts a child on a seat; it begins with `first`, if that is a number.
void Workers::fill(std::size_t seat, std::uint64_t first) {
  std::array<int, 2> ends{};
  if (pipe(ends.data()) != 0) fail("pipe");
  platform::enlarge_pipe(ends[1]);
  board_->seats()[seat].number = first;
  const pid_t parent = getpid();
  const pid_t process = fork();
  if (process < 0) fail("fork");
  if (process == 0) {
    platform::end_with_parent();
    if (getppid() != parent) _exit(0);
    sit(seat, ends[1], first);
  }
  close(ends[1]);
  fcntl(ends[0], F_SETFL, O_NONBLOCK);
  children_[seat] = {process, ends[0], {}, kNothing};
}

/// The life of a child.
void Workers::sit(std::size_t number_of_seat, int pipe, std::uint64_t first) {
  keep_only(pipe);
  // The parent decides what a Ctrl-C ends; a child that writes to nobody ends too.
  std::signal(SIGINT, SIG_IGN);
  std::signal(SIGTERM, SIG_IGN);
  std::signal(SIGPIPE, SIG_DFL);
  Seat& seat = board_->seats()[number_of_seat];
  last_word = &seat.last_word;
  watch_for_mishaps(leave_word, 0.5 / static_cast<double>(children_.size()));
  const auto turn = [&] { return first != kNothing ? std::exchange(first, kNothing) : board_->next++; };
  for (std::uint64_t number = turn(); is_wanted(number); number = turn()) {
    seat.number = number;
    const std::string result = result_of(number);
    const Head head{number, result.size()};
    write_all(pipe, {reinterpret_cast<const char*>(&head), sizeof head});
    write_all(pipe, result);
    seat.number = kNothing;
  }
  _exit(0);
}

std::string Workers::result_of(std::uint64_t number) const {
  try {
    return work_(number, *this);
  } catch (const std::bad_alloc&) {
    leave_word({.kind = Mishap::Kind::no_memory});
  }
}

bool Workers::collect(std::vector<Done>& done) {
  std::vector<pollfd> files;
  std::vector<std::size_t> seats;
  for (std::size_t s = 0; s < children_.size(); ++s) {
    if (children_[s].process < 0) continue;
    files.push_back({children_[s].pipe, POLLIN, 0});
    seats.push_back(s);
  }
  if (files.empty()) {
    const std::uint64_t lost = through_.next();
    if (lost >= next() || !is_wanted(lost)) return false;
    alone_ = lost;
    fill(0, lost);
    return true;
  }
  if (poll(files.data(), files.size(), kWait) <= 0) return true;
  if (board_->next < board_->end) usleep(kGather);
  for (const std::size_t s : seats) {
    read_from(children_[s], done);
    if (children_[s].pipe < 0) bury(s, done);
  }
  return true;
}

/// Takes what is in the pipe, and closes it at its end.
void Workers::read_from(Child& child, std::vector<Done>& done) {
  std::array<char, 65536> buffer;
  while (true) {
    const ssize_t size = ::read(child.pipe, buffer.data(), buffer.size());
    if (size < 0 && errno == EINTR) continue;
    if (size > 0) {
      child.bytes.append(buffer.data(), static_cast<std::size_t>(size));
      continue;
    }
    if (size == 0 || errno != EAGAIN) close(std::exchange(child.pipe, -1));
    break;
  }
  std::size_t at = 0;
  Head head;
  while (child.bytes.size() - at >= sizeof head) {
    std::memcpy(&head, child.bytes.data() + at, sizeof head);
    if (child.bytes.size() - at - sizeof head < head.size) break;
    hand_over({head.number, child.bytes.substr(at + sizeof head, head.size), {}}, done);
    child.last = head.number;
    at += sizeof head + head.size;
  }
  child.bytes.erase(0, at);
}

/// A child has come to its end: at that of the work, or before.
void Workers::bury(std::size_t s, std::vector<Done>& done) {
  Child& child = children_[s];
  Seat& seat = board_->seats()[s];
  wait_for(std::exchange(child.process, -1));
  const std::uint64_t number = seat.number.exchange(kNothing);
  const bool has_told = seat.last_word.is_there.exchange(false);
  const Mishap mishap = has_told ? seat.last_word.mishap : Mishap{};
  const bool is_done = number == kNothing || number == child.last;
  if (!is_done && (!is_of_machine(mishap.kind) || number == alone_)) hand_over({number, {}, mishap}, done);
  if (is_wanted(next())) fill(s, kNothing);
}

void Workers::hand_over(Done one, std::vector<Done>& done) {
  through_.add(one.number);
  done.push_back(std::move(one));
}

std::optional<Workers::Done> apart(const std::function<std::string()>& work,
                                   const std::function<bool()>& go_on) {
  Workers workers(0, 1, 1, [&](std::uint64_t, const Workers&) { return work(); });
  std::vector<Workers::Done> done;
  while (workers.collect(done))
    if (done.empty() && go_on && !go_on()) return {};
  INVARIANT(done.size() == 1, "a child process neither did its work nor failed");
  return std::move(done.front());
}

}  // namespace netsplit
