// Work in child processes: all of it comes back, whatever becomes of some of them.

#include "sim/run/process/workers.hpp"

#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <atomic>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <new>

#include "tests/support/catch.hpp"

namespace workers_test {

using namespace netsplit;

std::vector<Workers::Done> all_of(Workers& workers) {
  std::vector<Workers::Done> done;
  while (workers.collect(done)) {
  }
  std::sort(done.begin(), done.end(), [](const auto& a, const auto& b) { return a.number < b.number; });
  return done;
}

}  // namespace workers_test

using namespace workers_test;

TEST_CASE("every number is done once, and its result comes back whole, however large") {
  const auto result = [](std::uint64_t n) { return std::string(n * 1'000, static_cast<char>('a' + n % 26)); };
  Workers workers(3, 400, 3, [&](std::uint64_t n, const Workers&) { return result(n); });
  const auto done = all_of(workers);
  REQUIRE(done.size() == 397);
  for (std::size_t i = 0; i < done.size(); ++i) {
    REQUIRE(done[i].number == i + 3);
    REQUIRE(done[i].result == result(i + 3));
    REQUIRE_FALSE(done[i].mishap);
  }
}

TEST_CASE("a number whose process is killed is tried once more, then it has failed; the others are done") {
  Workers workers(0, 50, 2, [&](std::uint64_t n, const Workers&) {
    if (n % 10 == 7) kill(getpid(), SIGKILL);
    return std::string("done");
  });
  const auto done = all_of(workers);
  REQUIRE(done.size() == 50);
  for (const Workers::Done& one : done) {
    CHECK(one.mishap.has_value() == (one.number % 10 == 7));
    if (one.mishap) CHECK(one.mishap->kind == Mishap::Kind::killed);
  }
}

TEST_CASE("whenever processes are killed, no number is lost and none comes twice", "[slow]") {
  void* const shared =
      mmap(nullptr, sizeof(std::atomic<int>), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  REQUIRE(shared != MAP_FAILED);
  auto& kills = *new (shared) std::atomic<int>(200);
  const auto work = [&](std::uint64_t n, const Workers&) {
    if (n % 50 != 0 || kills-- <= 0) return std::string("done");
    // At some moment of the next numbers, or between two of them.
    sigevent killing = {};
    killing.sigev_notify = SIGEV_SIGNAL;
    killing.sigev_signo = SIGKILL;
    timer_t timer = nullptr;
    timer_create(CLOCK_MONOTONIC, &killing, &timer);
    const itimerspec when = {{}, {0, static_cast<long>(1 + n * 7919 % 200'000)}};
    timer_settime(timer, 0, &when, nullptr);
    return std::string("done");
  };
  Workers workers(0, 20'000, 2, work);
  const auto done = all_of(workers);
  CHECK(kills <= 0);
  munmap(shared, sizeof(std::atomic<int>));
  REQUIRE(done.size() == 20'000);
  for (std::size_t i = 0; i < done.size(); ++i) REQUIRE(done[i].number == i);
}

TEST_CASE("a number for which there is no memory is tried once more, alone") {
  const auto work = [&](std::uint64_t n, const Workers&) {
    if (n == 5) throw std::bad_alloc();
    return std::string("done");
  };
  Workers workers(0, 20, 2, work);
  for (const Workers::Done& one : all_of(workers)) {
    REQUIRE(one.mishap.has_value() == (one.number == 5));
    if (one.mishap) CHECK(one.mishap->kind == Mishap::Kind::no_memory);
  }
}

TEST_CASE("nothing is begun after the end was moved, and what is at hand is finished") {
  Workers workers(0, 1'000'000, 2, [&](std::uint64_t, const Workers&) {
    usleep(1'000);
    return std::string();
  });
  std::vector<Workers::Done> done;
  while (done.empty()) REQUIRE(workers.collect(done));
  workers.stop_at(workers.next());
  const std::uint64_t begun = workers.next();
  while (workers.collect(done)) {
  }
  CHECK(done.size() <= begun + 2);
  std::sort(done.begin(), done.end(), [](const auto& a, const auto& b) { return a.number < b.number; });
  for (std::size_t i = 0; i < done.size(); ++i) REQUIRE(done[i].number == i);
}

TEST_CASE("whoever has enough ends the children at once") {
  {
    Workers workers(0, 1, 1, [&](std::uint64_t, const Workers&) {
      while (true) pause();
      return std::string();
    });
    std::vector<Workers::Done> done;
    CHECK(workers.collect(done));
    CHECK(done.empty());
  }
  // None is left to wait for.
  CHECK(waitpid(-1, nullptr, WNOHANG) == -1);
}
