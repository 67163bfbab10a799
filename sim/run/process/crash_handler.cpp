#include "sim/run/process/crash_handler.hpp"

#include <pthread.h>
#include <sys/time.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstddef>
#include <cstdlib>
#include <ctime>
#include <string>

#include "sim/base/platform.hpp"
#include "sim/run/run_briefly.hpp"
#include "sim/run/simulation.hpp"

namespace netsplit {
namespace {

/// Between two looks at a handler call. Unit: microseconds of processor time.
constexpr int kLookEvery = 250'000;
constexpr int kMostLooks = Mishap::kMostSeconds * 1'000'000 / kLookEvery;
/// An event may go on for so many looks after a signal that ends the program: 1 s of processor time.
constexpr int kLooksAtTheEnd = 1'000'000 / kLookEvery - 1;
/// An event that waits for something takes no processor time: then the clock on the wall counts. Unit:
/// seconds.
constexpr unsigned kLongestWait = 2;
/// An event that took less in that time was waiting. On the busiest machine, a process that has work gets
/// more. Unit: nanoseconds of processor time.
constexpr std::int64_t kTakenByWaiting = 1'000'000;
/// A pointer to nothing, with the place of a member added.
constexpr std::uintptr_t kNearNull = std::uintptr_t{1} << 16U;

#if defined(__SANITIZE_ADDRESS__)
constexpr bool kSanitized = true;
#elif defined(__has_feature)
constexpr bool kSanitized = __has_feature(address_sanitizer);
#else
constexpr bool kSanitized = false;
#endif

// What the signal handlers know: they get no arguments of ours.
void (*teller)(const Mishap&) = nullptr;
std::uintptr_t stack_end = 0;
long most_pages = 0;
volatile std::sig_atomic_t telling = 0, asked_to_end = 0;

[[noreturn]] void tell(Mishap::Kind kind, int signal = 0) {
  if (telling != 0) {
    constexpr std::string_view text = "netsplit: the run crashed. Its state is too damaged to report where\n";
    if (write(STDERR_FILENO, text.data(), text.size()) < 0) _exit(4);
    _exit(4);
  }
  telling = 1;
  Mishap mishap;
  mishap.kind = kind;
  mishap.signal = signal;
  if (const Simulation* const simulation = running().simulation) {
    mishap.in_run = true;
    mishap.at = whereabouts(*simulation);
  }
  teller(mishap);
  _exit(4);
}

extern "C" void on_fault(int signal, siginfo_t* info, void*) {
  const auto address = reinterpret_cast<std::uintptr_t>(info->si_addr);
  constexpr std::uintptr_t kAround = std::uintptr_t{1} << 20U;
  switch (signal) {
    case SIGFPE: tell(Mishap::Kind::division);
    case SIGILL: tell(Mishap::Kind::instruction);
    case SIGABRT: tell(Mishap::Kind::abort);
    default: break;
  }
  // A processor gives no address for some that cannot be one.
  const bool known = info->si_code > 0 && info->si_code != SI_KERNEL;
  if (known && address < kNearNull) tell(Mishap::Kind::null_pointer);
  if (known && address + kAround > stack_end && address < stack_end + kAround) tell(Mishap::Kind::stack);
  tell(Mishap::Kind::foreign_memory);
}

/// An event, as far as looks from outside can tell it from others.
struct EventSeen {
  std::uint64_t times = 0, events = 0;
  friend bool operator==(const EventSeen&, const EventSeen&) = default;
};

/// The event that is going on; an empty one outside any run.
EventSeen event_at_hand() {
  const Running& now = running();
  return now.simulation == nullptr ? EventSeen{} : EventSeen{now.times, now.simulation->counters().events};
}

/// Counts the looks that find the same event again.
class SameEvent {
 public:
  int looks(const EventSeen& seen) {
    looks_ = seen == last_ && seen != EventSeen{} ? looks_ + 1 : 0;
    last_ = seen;
    return looks_;
  }

 private:
  EventSeen last_;
  int looks_ = 0;
};

/// Unit: nanoseconds.
std::int64_t processor_time() {
  constexpr std::int64_t kSecond = 1'000'000'000;
  timespec taken = {};
  clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &taken);
  return taken.tv_sec * kSecond + taken.tv_nsec;
}

/// What was going on when the clock on the wall was last looked at, after a signal that ends the program.
struct AtTheEnd {
  EventSeen event;
  std::int64_t processor_time = 0;
  static AtTheEnd now() { return {event_at_hand(), netsplit::processor_time()}; }
};
AtTheEnd at_the_end;

/// Comes each time that the process has taken a quarter of a second of processor time.
extern "C" void on_look(int) {
  static SameEvent handled, ending;
  const Simulation* const simulation = running().simulation;
  const EventSeen now = event_at_hand();
  const int looks =
      handled.looks(simulation != nullptr && simulation->busy().with_handler() ? now : EventSeen{});
  if (looks >= kMostLooks) tell(Mishap::Kind::endless);
  if (looks > 0 && most_pages > 0 && platform::resident_pages() > most_pages) tell(Mishap::Kind::memory);
  if (ending.looks(asked_to_end != 0 ? now : EventSeen{}) >= kLooksAtTheEnd)
    tell(Mishap::Kind::ended, asked_to_end);
  end_brief_run();
}

/// Comes by the clock on the wall, after a signal that ends the program.
extern "C" void on_long_wait(int) {
  if (asked_to_end == 0) return;
  const AtTheEnd before = at_the_end;
  at_the_end = AtTheEnd::now();
  const bool has_waited = at_the_end.processor_time - before.processor_time < kTakenByWaiting;
  if (has_waited && at_the_end.event == before.event && before.event != EventSeen{})
    tell(Mishap::Kind::ended, asked_to_end);
  alarm(kLongestWait);
}

void on_exit_of_process() {
  if (running().simulation != nullptr) tell(Mishap::Kind::exit);
}

void handle(int signal, void (*handler)(int)) {
  struct sigaction action = {};
  action.sa_handler = handler;
  action.sa_flags = SA_ONSTACK | SA_RESTART;
  sigemptyset(&action.sa_mask);
  sigaction(signal, &action, nullptr);
}

/// Room in which this thread can tell that its stack has run out.
void use_own_stack() {
  alignas(std::max_align_t) thread_local std::array<std::byte, std::size_t{1} << 16U> own_stack;
  stack_t stack = {};
  stack.ss_sp = own_stack.data();
  stack.ss_size = own_stack.size();
  sigaltstack(&stack, nullptr);
}

void handle_faults() {
  use_own_stack();
  struct sigaction action = {};
  action.sa_sigaction = on_fault;
  // A second fault while the first is told of comes here again.
  action.sa_flags = SA_SIGINFO | SA_ONSTACK | SA_NODEFER;
  sigemptyset(&action.sa_mask);
  for (const int signal : {SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT}) sigaction(signal, &action, nullptr);
}

/// Has this thread take the signal by which handler calls are looked at, or leave it to others.
void take_looks(int how) {
  sigset_t looks;
  sigemptyset(&looks);
  sigaddset(&looks, SIGPROF);
  pthread_sigmask(how, &looks, nullptr);
}

}  // namespace

Text says(Mishap::Kind kind) {
  switch (kind) {
    case Mishap::Kind::null_pointer:
      return {"it dereferenced a null pointer", "desreferenció un puntero nulo"};
    case Mishap::Kind::foreign_memory:
      return {
          "it accessed invalid memory. Look for an index out of range or a dangling pointer",
          "accedió a memoria no válida. Busque un índice fuera de rango o un puntero a un objeto destruido"};
    case Mishap::Kind::stack:
      return {"the stack overflowed. Look for endless recursion",
              "se desbordó la pila. Busque una recursión infinita"};
    case Mishap::Kind::division:
      return {"it divided an integer by zero", "dividió un número entero por cero"};
    case Mishap::Kind::instruction:
      return {"it executed an illegal instruction. Look for a missing return",
              "ejecutó una instrucción no válida. Compruebe si falta un return"};
    case Mishap::Kind::abort: return {"it called abort()", "llamó a abort()"};
    case Mishap::Kind::endless:
      return {"it did not return within 10 s of processor time. Look for an endless loop",
              "no terminó en 10 s de procesador. Busque un bucle infinito"};
    case Mishap::Kind::memory:
      return {"it used too much memory and did not return. Look for an endless loop",
              "usó demasiada memoria y no terminó. Busque un bucle infinito"};
    case Mishap::Kind::exit: return {"it called exit()", "llamó a exit()"};
    case Mishap::Kind::ended:
      return {"this event did not finish, so there is no report",
              "este evento no terminó, así que no hay informe"};
    case Mishap::Kind::no_memory: return {"memory ran out", "se acabó la memoria"};
    case Mishap::Kind::killed:
      return {"its process was killed. The machine may have run out of memory",
              "su proceso fue eliminado. Puede que la máquina se quedara sin memoria"};
  }
  return {};
}

bool is_of_machine(Mishap::Kind kind) {
  return kind == Mishap::Kind::no_memory || kind == Mishap::Kind::killed;
}

RunFailure failure_of(const Mishap& mishap) {
  const Whereabouts& at = mishap.at;
  const Text said = says(mishap.kind);
  return {at.time,
          at.events,
          std::string(at.node.view()),
          at.seed,
          std::string(said.en),
          std::string(at.code.view()),
          std::string(said.es)};
}

void watch_for_mishaps(void (*told)(const Mishap&), double share) {
  static_assert(Mishap::kMostSeconds == 10, "says() names it");
  const bool first = teller == nullptr;
  teller = told;
  telling = 0;
  stack_end = platform::end_of_stack();
  most_pages = static_cast<long>(static_cast<double>(platform::usable_pages()) * share);
  if (!kSanitized) handle_faults();
  handle(SIGPROF, on_look);
  handle(SIGALRM, on_long_wait);
  const itimerval look = {{0, kLookEvery}, {0, kLookEvery}};
  setitimer(ITIMER_PROF, &look, nullptr);
  if (first) std::atexit(on_exit_of_process);
}

void watch_runs_of_this_thread() {
  stack_end = platform::end_of_stack();
  if (!kSanitized) use_own_stack();
  take_looks(SIG_UNBLOCK);
}

void leave_runs_to_another_thread() { take_looks(SIG_BLOCK); }

void end_soon(int signal) {
  asked_to_end = signal;
  end_brief_run();
  if (teller == nullptr) return;
  at_the_end = AtTheEnd::now();
  alarm(kLongestWait);
}

void no_end() {
  asked_to_end = 0;
  if (teller != nullptr) alarm(0);
}

}  // namespace netsplit
