// Connections that protocols open: both ends hear how they begin and end.

#include <fmt/format.h>

#include "sim/node/describe.hpp"
#include "tests/support/scenario_builder.hpp"

#include "tests/support/catch.hpp"

namespace netsplit::test {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

struct Phrase {
  static constexpr std::string_view name = "phrase";
  std::uint32_t number = 0;
  std::uint32_t size = 1;
  std::uint32_t wire_bytes() const { return size; }
};
struct PhonePort {
  static constexpr std::string_view name = "phone";
  using Messages = List<Phrase>;
};
enum class Press : std::uint8_t { dial, talk, hang_up, block };
struct Button {
  static constexpr std::string_view name = "button";
  static constexpr Text help{"press a button", "pulsa un botón"};
  std::uint32_t what = 0;
  NodeId to = kNobody;
  std::uint32_t number = 0;
  Bytes size{100};
  static void fields(Fields<Button>& f) {
    f("what", &Button::what, {"which", "cuál"});
    f("to", &Button::to, {"to whom", "a quién"});
    f("number", &Button::number, {"number", "número"});
    f("size", &Button::size, {"bytes", "bytes"});
  }
};

constexpr Lane kLine{"line"};

/// Does what it is told, and writes down all that it hears, each with the millisecond.
struct Phone {
  static constexpr std::string_view name = "phone";
  static constexpr Text about{"calls", "llama"};
  using Serves = List<PhonePort>;
  using Commands = List<Button>;
  struct Config {
    Bytes buffer{0};
    bool redials = false;
    static void fields(Fields<Config>& f) {
      f("buffer", &Config::buffer, {"its buffer", "su búfer"});
      f("redials", &Config::redials, {"whether it dials again", "si llama otra vez"});
    }
  };

  void on_command(Context<Phone>& ctx, const Button& b) {
    switch (static_cast<Press>(b.what)) {
      case Press::dial: return ctx.open(b.to, kLine, {.buffer = ctx.config().buffer});
      case Press::talk:
        return ctx.send(b.to, Phrase{b.number, static_cast<std::uint32_t>(b.size.count)}, kLine);
      case Press::hang_up: return ctx.close(b.to, kLine);
      case Press::block: return ctx.quarantine(b.to);
    }
  }
  void on_message(Context<Phone>& ctx, NodeId, const Phrase& p) {
    numbers.push_back(p.number);
    note(ctx, fmt::format("{}", p.number));
  }
  void on_connected(Context<Phone>& ctx, NodeId peer, Lane) {
    open.push_back(peer);
    note(ctx, fmt::format("connected {}", peer.value));
  }
  void on_ended(Context<Phone>& ctx, NodeId peer, Lane lane, ConnectionEnd why) {
    std::erase(open, peer);
    note(ctx, fmt::format("{} {}", name_of(why), peer.value));
    if (ctx.config().redials && why != ConnectionEnd::closed) ctx.open(peer, lane);
  }
  void on_room(Context<Phone>& ctx, NodeId peer, Lane lane) {
    note(ctx, fmt::format("room {}", ctx.connection(peer, lane).queued.count));
  }
  void note(Context<Phone>& ctx, const std::string& what) {
    log += fmt::format("{}{}@{}", log.empty() ? "" : ", ", what, ns(ctx.now()) / 1'000'000);
  }

  std::string log;
  std::vector<NodeId> open;
  std::vector<std::uint32_t> numbers;
};

ScenarioBuilder phones(std::uint32_t nodes, Duration length = seconds{30}) {
  ScenarioBuilder builder(length);
  builder.group("t", nodes, {describe<Phone>()});
  return builder;
}

Step& press(ScenarioBuilder& builder, Duration at, Press what, std::uint32_t from, std::uint32_t to,
            std::uint32_t number = 0, std::int64_t size = 100) {
  FieldValues values{{0, std::int64_t{static_cast<std::uint8_t>(what)}},
                     {1, nodes({to})},
                     {2, std::int64_t{number}},
                     {3, size}};
  return builder.step(at, verbs::Do{nodes({from}), "phone", 0, std::move(values), ""});
}

const Phone& phone(const Simulation& s, std::uint32_t node) {
  return *static_cast<const Phone*>(s.stacks().population(LayerId{0}).observed(node));
}

/// What both ends have written down at the end, on links of 10 ms.
std::pair<std::string, std::string> logs(const ScenarioBuilder& builder) {
  Simulation s = builder.simulation();
  s.run();
  CHECK(s.counters().in_flight() == 0);
  CHECK(s.bodies().live() == 0);
  return {phone(s, 0).log, phone(s, 1).log};
}

}  // namespace

TEST_CASE("both ends of a connection are told, carry messages, and hear of its end") {
  ScenarioBuilder builder = phones(2);
  press(builder, seconds{1}, Press::dial, 0, 1);
  press(builder, seconds{1}, Press::talk, 0, 1, 7);
  press(builder, seconds{2}, Press::talk, 1, 0, 8);
  press(builder, seconds{3}, Press::talk, 0, 1, 9, 200'000);
  press(builder, seconds{3}, Press::hang_up, 0, 1);
  press(builder, seconds{4}, Press::talk, 0, 1, 10);  // lost: nobody has dialled again
  const auto [a, b] = logs(builder);
  CHECK(a == "connected 1@1020, 8@2010, closed 1@3000");
  // In slow start, 200 kB take three more round trips.
  CHECK(b == "connected 0@1030, 7@1030, 9@3070, closed 0@3070");
}

TEST_CASE("a process that dies closes its connections at once, a host that dies says nothing") {
  for (const bool is_process : {true, false}) {
    ScenarioBuilder builder = phones(2);
    press(builder, seconds{1}, Press::dial, 0, 1);
    builder.step(seconds{2}, verbs::Crash{nodes({1}), false, is_process}).lasts = seconds{3};
    press(builder, seconds{6}, Press::talk, 0, 1, 1);
    const auto [a, b] = logs(builder);
    CHECK(a == (is_process ? "connected 1@1020, closed 1@2010" : "connected 1@1020, reset 1@6020"));
    CHECK(b.empty());
  }
}

TEST_CASE("who asks for a connection hears why there is none") {
  const auto dialled = [](auto&& change) {
    ScenarioBuilder builder = phones(2);
    press(builder, seconds{1}, Press::dial, 0, 1);
    change(builder);
    return logs(builder);
  };
  using Logs = std::pair<std::string, std::string>;
  CHECK(dialled([](ScenarioBuilder& b) {
          b.step(milliseconds{500}, verbs::Crash{nodes({1}), false, true});
        }) == Logs{"refused 1@1020", ""});
  CHECK(dialled([](ScenarioBuilder& b) { b.step(milliseconds{500}, verbs::Crash{nodes({1})}); }) ==
        Logs{"timed-out 1@8000", ""});
  // One way is not enough for either end.
  CHECK(dialled([](ScenarioBuilder& b) {
          b.step(milliseconds{500}, verbs::Cut{sides({1}, {0}, Pairs::Kind::one_way)});
        }) == Logs{"timed-out 1@8000", ""});
}

TEST_CASE("two that dial each other at once have one connection") {
  ScenarioBuilder builder = phones(2);
  press(builder, seconds{1}, Press::dial, 0, 1);
  press(builder, seconds{1}, Press::dial, 1, 0);
  press(builder, seconds{1}, Press::talk, 0, 1, 1);
  press(builder, seconds{1}, Press::talk, 1, 0, 2);
  press(builder, seconds{2}, Press::hang_up, 1, 0);
  const auto [a, b] = logs(builder);
  CHECK(a == "connected 1@1020, 2@1040, closed 1@2010");
  CHECK(b == "connected 0@1030, 1@1030, closed 0@2000");
}

TEST_CASE("who comes back and connects again replaces the connection of its former life") {
  ScenarioBuilder builder = phones(2);
  press(builder, seconds{1}, Press::dial, 0, 1);
  builder.step(seconds{2}, verbs::Crash{nodes({0})}).lasts = seconds{1};
  press(builder, seconds{4}, Press::dial, 0, 1);
  const auto [a, b] = logs(builder);
  CHECK(a == "connected 1@4020");
  CHECK(b == "connected 0@1030, replaced 0@4010, connected 0@4030");
}

TEST_CASE("with a full buffer a protocol goes on, and hears when there is room") {
  ScenarioBuilder builder(seconds{30});
  builder.scenario().network.base.bandwidth = Bandwidth{8'000'000};  // 1 MB/s
  builder.group("t", 2, {describe<Phone>()});
  builder.scenario().groups[0].stack[0].parameters = {{0, std::int64_t{1'000'000}}};
  builder.scenario().network.streams.congestion = Congestion::none;
  press(builder, seconds{1}, Press::dial, 0, 1);
  press(builder, seconds{2}, Press::talk, 0, 1, 1, 3'000'000);
  press(builder, seconds{3}, Press::talk, 1, 0, 2);
  const auto [a, b] = logs(builder);
  CHECK(a.find("2@3010, room ") != std::string::npos);  // at half of the buffer
  CHECK(b.find("1@50") != std::string::npos);
}

TEST_CASE("a buffer that is filled exactly, or nearly, gives room again") {
  for (const std::int64_t size : {1'000'000, 900'000}) {
    ScenarioBuilder builder = phones(2);
    builder.scenario().groups[0].stack[0].parameters = {{0, std::int64_t{1'000'000}}};
    press(builder, seconds{1}, Press::dial, 0, 1);
    press(builder, seconds{2}, Press::talk, 0, 1, 1, size);
    CHECK(logs(builder).first.find("room") != std::string::npos);
  }
}

TEST_CASE("the system of a dead process says goodbye until it is heard; that of a dead host does not") {
  for (const bool host_dies : {false, true}) {
    ScenarioBuilder builder = phones(2);
    press(builder, seconds{1}, Press::dial, 0, 1);
    press(builder, milliseconds{2500}, Press::talk, 1, 0, 5);
    builder.step(seconds{2}, verbs::Split{sides({0}, {1})}).lasts = seconds{4};
    builder.step(seconds{3}, verbs::Crash{nodes({1}), false, true});
    if (host_dies) builder.step(seconds{4}, verbs::Crash{nodes({1})});
    press(builder, seconds{20}, Press::dial, 0, 1);
    press(builder, seconds{21}, Press::hang_up, 0, 1);
    press(builder, seconds{22}, Press::dial, 0, 1);
    const std::string a = logs(builder).first;
    INFO(a);
    CHECK((a.find("5@") != std::string::npos) == !host_dies);
    CHECK((a.find("refused 1@") != std::string::npos) == !host_dies);
    CHECK((a.find("timed-out 1@29") != std::string::npos) == host_dies);
  }
}

TEST_CASE("a connection is given up when nothing was acknowledged for that long, not later") {
  ScenarioBuilder builder = phones(2, seconds{60});
  builder.scenario().network.streams.give_up = seconds{10};
  press(builder, seconds{1}, Press::dial, 0, 1);
  builder.step(seconds{2}, verbs::Crash{nodes({1})});
  press(builder, seconds{3}, Press::talk, 0, 1, 1);
  CHECK(logs(builder).first == "connected 1@1020, timed-out 1@13000");
}

TEST_CASE("a life in quarantine is not connected with; the next one is") {
  ScenarioBuilder builder = phones(2);
  press(builder, seconds{1}, Press::dial, 0, 1);
  press(builder, seconds{2}, Press::block, 1, 0);
  press(builder, seconds{3}, Press::dial, 0, 1);
  press(builder, seconds{4}, Press::dial, 1, 0);
  builder.step(seconds{5}, verbs::Crash{nodes({0})}).lasts = seconds{1};
  press(builder, seconds{7}, Press::dial, 0, 1);
  const auto [a, b] = logs(builder);
  CHECK(a == "connected 1@7020");
  CHECK(b == "connected 0@1030, closed 0@2000, refused 0@4020, connected 0@7030");
}

TEST_CASE("a connection with nobody ends the run with its protocol and node") {
  ScenarioBuilder builder = phones(2);
  press(builder, seconds{1}, Press::dial, 1, 1);
  Simulation s = builder.simulation();
  CHECK_THROWS_AS(s.run(), CheckFailed);
}

TEST_CASE("whatever happens, each end hears of beginnings and ends by turns, and nothing is left over") {
  for (std::uint64_t seed = 1; seed <= 80; ++seed) {
    Stream draw(combine(seed, 23));
    ScenarioBuilder builder = phones(4, seconds{400});
    builder.scenario().seed = seed;
    builder.scenario().groups[0].stack[0].parameters = {{0, static_cast<std::int64_t>(draw.below(3) * 900)},
                                                        {1, draw.below(2) == 0}};
    if (draw.below(2) == 0) builder.scenario().network.topology = topologies::Ring{};
    Link& link = builder.scenario().network.base;
    link.loss = Probability{0.2 * draw.unit()};
    link.duplicate = Probability{0.05};
    if (draw.below(2) == 0) link.reorder = Reordering{Probability{0.2}, Constant{milliseconds{300}}};
    StreamSettings& streams = builder.scenario().network.streams;
    streams.fragment = Bytes{static_cast<std::int64_t>(200 + draw.below(2000))};
    streams.give_up = seconds{static_cast<std::int64_t>(1 + draw.below(20))};
    const auto when = [&] { return milliseconds{static_cast<std::int64_t>(draw.below(30'000))}; };
    for (std::uint32_t i = 0; i < 150; ++i) {
      const auto from = static_cast<std::uint32_t>(draw.below(4));
      const std::uint32_t to = (from + 1 + static_cast<std::uint32_t>(draw.below(3))) % 4;
      constexpr Press kPresses[] = {Press::dial, Press::dial, Press::talk,
                                    Press::talk, Press::talk, Press::hang_up};
      press(builder, when(), kPresses[draw.below(6)], from, to, i,
            static_cast<std::int64_t>(1 + draw.below(5000)));
    }
    for (int i = 0; i < 8; ++i) {
      const auto a = static_cast<std::uint32_t>(draw.below(4)), b = (a + 1) % 4;
      const auto kind = draw.below(4);
      Step& step = kind == 0   ? builder.step(when(), verbs::Cut{sides({a}, {b}, Pairs::Kind::one_way)})
                   : kind == 1 ? builder.step(when(), verbs::Crash{nodes({a}), false, true})
                   : kind == 2 ? builder.step(when(), verbs::Crash{nodes({a})})
                               : builder.step(when(), verbs::Pause{nodes({a})});
      step.lasts = milliseconds{static_cast<std::int64_t>(100 + draw.below(9000))};
    }
    INFO("seed " << seed);
    Simulation s = builder.simulation();
    while (s.run(200, s.blueprint().end()) == Simulation::State::running) {
      for (std::uint32_t n = 0; n < 4; ++n) {
        NodeSet open(phone(s, n).open.begin(), phone(s, n).open.end());
        std::sort(open.begin(), open.end());
        REQUIRE(std::adjacent_find(open.begin(), open.end()) == open.end());
      }
    }
    Simulation half = builder.simulation();
    half.run(1000, half.blueprint().end());
    Simulation resumed = half;
    half = builder.simulation();
    resumed.run();
    CHECK(resumed.fingerprint() == s.fingerprint());
    CHECK(s.counters().in_flight() == 0);
    CHECK(s.bodies().live() == 0);
  }
}

}  // namespace netsplit::test
