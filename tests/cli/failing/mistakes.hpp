#pragma once
// Protocols that go well for 1.5 s; then node 1 makes the mistake that gives the protocol its name.

#include <fcntl.h>
#include <unistd.h>

#include <cstdlib>
#include <ctime>
#include <new>
#include <string_view>
#include <vector>

#include "sim/node/protocol.hpp"
#include "sim/node/registry.hpp"

namespace netsplit::tests {

struct Failing {
  static constexpr std::string_view name = "failing";
  static constexpr Text about{"fails a CHECK after a while", "incumple un CHECK al cabo de un rato"};
  enum class Timer : std::uint8_t { end };
  static constexpr std::string_view timer_names[] = {"end"};

  void on_start(Context<Failing>& ctx) { ctx.arm(Timer::end, std::chrono::milliseconds{1500}); }
  void on_timer(Context<Failing>& ctx, Timer) { CHECK(ctx.self() != NodeId{1}, "node 1 went wrong"); }
};

struct Hello {
  static constexpr std::string_view name = "hello";
};
struct HelloPort {
  static constexpr std::string_view name = "hello";
  using Messages = List<Hello>;
};

/// `M::make(ctx)` makes the mistake, in the handler of a message.
template <class M>
struct Mistaken {
  static constexpr std::string_view name = M::name;
  static constexpr Text about{"makes a mistake", "comete un error"};
  using Serves = List<HelloPort>;
  enum class Timer : std::uint8_t { begin, again, forgotten };
  static constexpr std::string_view timer_names[] = {"begin", "again"};
  static constexpr std::string_view operations[] = {"add"};
  static constexpr std::string_view history = "set";

  void on_start(Context<Mistaken>& ctx) { ctx.arm(Timer::begin, std::chrono::milliseconds{1500}); }
  void on_timer(Context<Mistaken>& ctx, Timer timer) {
    if (timer == Timer::again) ctx.arm(Timer::again, Duration{0});
    else if (ctx.self() == NodeId{1}) ctx.send(NodeId{1}, Hello{});
  }
  void on_message(Context<Mistaken>& ctx, NodeId, const Hello&) { M::make(ctx); }
};

namespace mistakes {

// Read at the time of the run, so that no compiler sees what comes.
inline int* volatile nowhere = nullptr;
inline volatile int zero = 0;
inline volatile bool forever = true;

struct None {
  static constexpr std::string_view name = "no-mistake";
  static void make(auto&) {}
};
struct ThrowsInt {
  static constexpr std::string_view name = "throws-int";
  static void make(auto&) { throw 5; }
};
struct PastVector {
  static constexpr std::string_view name = "past-vector";
  static void make(auto& ctx) { (void)std::vector<int>(3).at(ctx.peers().size() + 7); }
};
struct NullPointer {
  static constexpr std::string_view name = "null-pointer";
  static void make(auto&) { *nowhere = 1; }
};
struct WildPointer {
  static constexpr std::string_view name = "wild-pointer";
  static void make(auto&) { nowhere[std::ptrdiff_t{1} << 40U] = 1; }
};
struct DividesByZero {
  static constexpr std::string_view name = "divides-by-zero";
  static void make(auto&) { zero = 7 / zero; }
};
struct CallsItself {
  static constexpr std::string_view name = "calls-itself";
  static int deeper(volatile int* above) {
    volatile int here = *above + 1;
    return forever ? deeper(&here) + here : here;
  }
  static void make(auto&) {
    volatile int here = 0;
    zero = deeper(&here) * 0;
  }
};
/// Creates the file for which a test waits before it sends a signal.
inline void begun() {
  if (const char* const file = std::getenv("NETSPLIT_TEST_BEGUN")) close(creat(file, 0600));
}
struct LoopsForEver {
  static constexpr std::string_view name = "loops-for-ever";
  static void make(auto&) {
    begun();
    while (forever) {
    }
  }
};
struct Waits {
  static constexpr std::string_view name = "waits";
  static void make(auto&) {
    begun();
    while (forever) sleep(1000);
  }
};
/// Goes on sending itself messages, each of which takes a while.
struct IsSlow {
  static constexpr std::string_view name = "is-slow";
  static void make(auto& ctx) {
    begun();
    const std::clock_t until = std::clock() + CLOCKS_PER_SEC / 50;
    while (std::clock() < until) {
    }
    ctx.send(NodeId{1}, Hello{});
  }
};
struct NoMemory {
  static constexpr std::string_view name = "no-memory";
  static void make(auto&) { throw std::bad_alloc(); }
};
struct NoSuchSize {
  static constexpr std::string_view name = "no-such-size";
  static void make(auto&) { std::vector<int>(static_cast<std::size_t>(-1 - zero)); }
};
struct NoTimeBetween {
  static constexpr std::string_view name = "no-time-between";
  static void make(auto& ctx) { ctx.arm(std::decay_t<decltype(ctx)>::Timer::again, Duration{0}); }
};
struct NamelessTimer {
  static constexpr std::string_view name = "nameless-timer";
  static void make(auto& ctx) {
    ctx.arm(std::decay_t<decltype(ctx)>::Timer::forgotten, std::chrono::seconds{1});
  }
};
struct PastPeers {
  static constexpr std::string_view name = "past-peers";
  static void make(auto& ctx) { ctx.send(ctx.peers()[ctx.peers().size()], Hello{}); }
};
struct TimerInThePast {
  static constexpr std::string_view name = "timer-in-the-past";
  static void make(auto& ctx) {
    ctx.arm(std::decay_t<decltype(ctx)>::Timer::again, std::chrono::seconds{-1});
  }
};
struct ToNobody {
  static constexpr std::string_view name = "to-nobody";
  static void make(auto& ctx) { ctx.send(NodeId{99}, Hello{}); }
};
struct RecordsAWord {
  static constexpr std::string_view name = "records-a-word";
  static void make(auto& ctx) { ctx.invoke(0, 0, std::string_view("milk")); }
};
struct Exits {
  static constexpr std::string_view name = "exits";
  static void make(auto&) { std::exit(0); }
};
struct Aborts {
  static constexpr std::string_view name = "aborts";
  static void make(auto&) { std::abort(); }
};

}  // namespace mistakes

template <class... M>
void add_each(Registry& registry, List<M...>) {
  (registry.add(describe<Mistaken<M>>()), ...);
}

inline void add_mistakes(Registry& registry) {
  using namespace mistakes;
  add_each(registry, List<None, ThrowsInt, PastVector, NullPointer, WildPointer, DividesByZero, CallsItself,
                          LoopsForEver, Waits, NoTimeBetween, NamelessTimer, PastPeers, TimerInThePast,
                          ToNobody, RecordsAWord, Exits, Aborts, IsSlow, NoMemory, NoSuchSize>{});
}

}  // namespace netsplit::tests
