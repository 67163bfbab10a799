// A protocol names one of several marks of an event as the reason of a later one.

#include "sim/story/story.hpp"
#include "tests/run/watchers.hpp"
#include "tests/support/catch.hpp"

namespace named_marks_test {
namespace {

using namespace netsplit;
using namespace netsplit::test;
using namespace std::chrono_literals;

struct Order {
  static constexpr std::string_view name = "order";
  static constexpr Text says{"{node} takes order {number}", "{node} toma el pedido {number}"};
  std::uint64_t number = 0;
  static void fields(Fields<Order>& f) { f("number", &Order::number, {"its number", "su número"}); }
};
struct Served {
  static constexpr std::string_view name = "served";
  static constexpr Text says{"{node} serves an order", "{node} sirve un pedido"};
};
struct Reminded {
  static constexpr std::string_view name = "reminded";
  static constexpr Text says{"{node} remembers an order", "{node} recuerda un pedido"};
};

/// Takes three orders in one event. A timer is armed after the second one, and the first one is served later.
struct Waiter {
  static constexpr std::string_view name = "waiter";
  static constexpr Text about{"takes orders", "toma pedidos"};
  using Marks = List<Order, Served, Reminded>;
  enum class Timer : std::uint8_t { come, remind, serve };
  static constexpr std::string_view timer_names[] = {"come", "remind", "serve"};

  void on_start(Context<Waiter>& ctx) {
    CHECK(ctx.last_mark() == MarkId{});
    ctx.arm(Timer::serve, 5s);
    ctx.arm(Timer::come, 1s);
  }
  void on_timer(Context<Waiter>& ctx, Timer timer, About) {
    switch (timer) {
      case Timer::come:
        ctx.mark(Order{1});
        first = ctx.last_mark();
        ctx.mark(Order{2});
        ctx.arm(Timer::remind, 1s);
        ctx.mark(Order{3});
        return;
      case Timer::remind: return ctx.mark(Reminded{});
      case Timer::serve: return ctx.mark(Served{}, {.says = {"it is ready", "está listo"}, .marks = {first}});
    }
  }
  MarkId first;
};

TEST_CASE("a reason names one of several marks of an event, and a timer the last one before it was armed") {
  ScenarioBuilder builder(10s);
  builder.group("n", 1, {describe<Waiter>()});
  const Told told(builder);
  const auto& marks = told.story.marks();
  REQUIRE(marks.size() == 5);
  CHECK(marks[3].reason.kind == Reason::Kind::timer);
  CHECK(marks[3].reason.mark == 1);
  CHECK(marks[4].reason.kind == Reason::Kind::mark);
  CHECK(marks[4].reason.mark == 0);
  CHECK(told.story.position_of(marks[2].id) == 2);
}

}  // namespace
}  // namespace named_marks_test
