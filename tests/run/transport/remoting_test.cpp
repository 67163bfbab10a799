// The rules of Artery TCP, and the short path against the full one.

#include <fmt/format.h>

#include <map>
#include <numeric>
#include <vector>

#include "sim/node/describe.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/scenario_builder.hpp"

namespace netsplit::test::remoting {
namespace {

using namespace std::chrono_literals;

struct Letter {
  static constexpr std::string_view name = "letter";
  std::uint32_t number = 0;
};
struct Express {
  static constexpr std::string_view name = "express";
  static constexpr RemoteStream remote_stream = RemoteStream::control;
  std::uint32_t number = 0;
};
struct MailPort {
  static constexpr std::string_view name = "mail";
  static constexpr RemoteStream remote_stream = RemoteStream::ordinary;
  using Messages = List<Letter, Express>;
};
struct Post {
  static constexpr std::string_view name = "post";
  std::uint32_t count = 1;
  bool is_express = false;
  static void fields(Fields<Post>& f) {
    f("count", &Post::count, {"how many", "cuántos"});
    f("express", &Post::is_express, {"on the control stream", "por el flujo de control"});
  }
};

/// Two nodes send each other messages, which they number from 0.
struct Mailer {
  static constexpr std::string_view name = "mailer";
  static constexpr Text about{"sends letters", "envía cartas"};
  using Serves = List<MailPort>;
  using Commands = List<Post>;
  static std::optional<RemotingSettings> remoting(const auto& /*config*/) { return RemotingSettings{}; }

  void on_command(Context<Mailer>& ctx, const Post& post) {
    const NodeId peer{1 - ctx.self().value};
    for (std::uint32_t i = 0; i < post.count; ++i)
      post.is_express ? ctx.send(peer, Express{sent++}) : ctx.send(peer, Letter{sent++});
  }
  void on_message(Context<Mailer>& ctx, NodeId /*from*/, const Letter& letter) {
    order.push_back(letter.number);
    arrival_ms[letter.number] = ns(ctx.now()) / 1'000'000;
  }
  void on_message(Context<Mailer>& ctx, NodeId /*from*/, const Express& express) {
    arrival_ms[express.number] = ns(ctx.now()) / 1'000'000;
  }

  std::uint32_t sent = 0;
  std::vector<std::uint32_t> order;
  std::map<std::uint32_t, std::int64_t> arrival_ms;
};
using Arrivals = std::map<std::uint32_t, std::int64_t>;

/// Two mailers on a link of 1 ms.
struct Mail {
  ScenarioBuilder builder;

  explicit Mail(std::uint64_t seed = 1) : builder(30min, seed) {
    builder.group("m", 2, {describe<Mailer>()}).delay(Constant{1ms});
  }
  Mail& post(Duration at, Post what = {}, std::uint32_t from = 0) {
    builder.step(
        at, verbs::Do{nodes({from}), "mailer", 0, {{0, std::int64_t{what.count}}, {1, what.is_express}}, ""});
    return *this;
  }
  Mail& express(Duration at) { return post(at, {.is_express = true}); }
  Mail& fault(Duration at, Verb verb, Duration lasts) {
    builder.step(at, std::move(verb)).lasts = lasts;
    return *this;
  }
  Mail& cut(Duration at, Duration lasts) { return fault(at, verbs::Cut{sides({0}, {1})}, lasts); }
  Simulation run() const {
    Simulation simulation = builder.simulation();
    simulation.run();
    return simulation;
  }
  Mailer at(std::uint32_t node) const {
    return *static_cast<const Mailer*>(run().stacks().population(LayerId{0}).observed(node));
  }
  Arrivals arrivals() const { return at(1).arrival_ms; }
};

Verb kill_target() { return verbs::Crash{.nodes = nodes({1}), .closes_connections = true}; }

}  // namespace

TEST_CASE("the first remote message waits for two connects and a handshake") {
  // The second stream needs only its own connect.
  CHECK(Mail().post(1s).post(2s).express(3s).express(4s).arrivals() ==
        Arrivals{{0, 1007}, {1, 2001}, {2, 3003}, {3, 4001}});
}

TEST_CASE("a healthy remote message is one event") {
  const auto events = [](std::uint32_t count) {
    return Mail().post(1s).post(2s, {count}).run().counters().events;
  };
  // They fit into the first congestion window.
  CHECK(events(9) - events(1) == 8);
}

// The times were measured on Linux with ss -o.
TEST_CASE("after a cut, a stream waits for the next retransmission of Linux") {
  for (const auto& [cut, measured] :
       {std::pair{4s, 6500}, {8s, 13'000}, {15s, 27'000}, {25s, 27'000}, {30s, 53'000}}) {
    const Arrivals arrivals =
        Mail().post(1s).cut(10s, cut).post(10s).post(10s + cut).express(10s + cut).arrivals();
    CHECK(std::abs(arrivals.at(1) - 10'000 - measured) < measured / 12);
    CHECK(arrivals.at(2) == arrivals.at(1) + 2);
    // The other stream has its own timer.
    CHECK(arrivals.at(3) == (10s + cut + 3ms) / 1ms);
  }
}

TEST_CASE("a sudden delay stalls a stream only until its first acknowledgement") {
  Mail mail;
  mail.post(1s).fault(10s, verbs::Degrade{sides({0}, {1}), {.delay = Constant{1s}}}, 1min);
  mail.post(10s).post(11s).post(13s);
  CHECK(mail.arrivals() == Arrivals{{0, 1007}, {1, 11'000}, {2, 13'000}, {3, 14'000}});
}

TEST_CASE("connects do not back off, and each failed one loses a message") {
  // An attempt takes 5 s, and the next one begins 1 to 1.1 s later.
  const Arrivals arrivals = Mail().express(1s).cut(10s, 62s).post(10s, {12}).arrivals();
  CHECK(arrivals.size() == 3);
  CHECK(arrivals.at(11) <= 73'010);
}

TEST_CASE("refused connects are repeated after 1, 2, 4 and 5 s") {
  for (const auto& [down, attempt] :
       {std::pair{500ms, 1000}, {2s, 3000}, {4s, 7000}, {8s, 12'000}, {14s, 17'000}}) {
    const std::int64_t waited =
        Mail().express(1s).fault(10s, kill_target(), down).post(10'100ms, {9, true}).arrivals().at(9) -
        10'000;
    CHECK(waited >= attempt);
    CHECK(waited <= attempt * 11 / 10 + 20);
  }
  // The ordinary stream gives up after three restarts.
  CHECK(Mail().post(1s).fault(10s, kill_target(), 9s).post(10'100ms, {9}).arrivals().empty());
}

TEST_CASE("the first message to a rebooted host is lost, but not that to a restarted process") {
  CHECK(Mail().post(1s).fault(2s, verbs::Crash{nodes({1})}, 1s).post(10s).post(20s).arrivals() ==
        Arrivals{{2, 20'003}});
  CHECK(Mail().post(1s).fault(2s, kill_target(), 1s).post(10s).arrivals() == Arrivals{{1, 10'003}});
}

TEST_CASE("a handshake needs the peer's control stream, and fails after 20 s") {
  const auto arrivals_after = [](Duration down) {
    return Mail()
        .express(1s)
        .fault(10s, verbs::Crash{nodes({1})}, down)
        .express(10s)
        .post(11s + down, {}, 1)
        .at(0)
        .arrival_ms;
  };
  CHECK(arrivals_after(15s).at(0) > 37'000);
  CHECK(arrivals_after(30s).empty());
}

TEST_CASE("a node with a new address gets new streams") {
  Mail mail;
  mail.express(1s).builder.step(10s, verbs::Move{nodes({1}), 30s});
  CHECK(mail.express(11s).post(41s, {}, 1).express(42s).arrivals() == Arrivals{{2, 42'001}});
}

TEST_CASE("a full remote queue drops the new messages, and does not block") {
  Mail mail;
  mail.post(1s).cut(10s, 5s).post(10s).post(12s, {4000}).post(13s, {4000, true});
  // The socket's buffer takes 69 120 bytes, at 104 a message.
  constexpr std::uint32_t kHeld = 3072 + 664;
  CHECK(mail.run().counters().dropped[static_cast<std::size_t>(Drop::queue_full)] == 4000 - kHeld);
  CHECK(mail.at(1).order.back() == kHeld + 1);
  CHECK(mail.arrivals().size() == 2 + kHeld + 4000);
}

TEST_CASE("Linux gives up after 15 minutes, and an idle association stops after 5") {
  CHECK(linux_give_up(120s) == 924'600ms);
  CHECK(Mail().post(1s).post(300s).post(601s).arrivals() == Arrivals{{0, 1007}, {1, 300'001}, {2, 601'003}});
  for (const Duration cut : {12min, 18min}) {
    Mail mail;
    mail.post(1s).cut(10s, cut);
    for (Duration at = 10s; at < 20min; at += 1min) mail.post(at);
    CHECK(mail.arrivals().contains(1) == (cut == 12min));
  }
}

TEST_CASE("the host of a paused process acknowledges, so nothing backs off") {
  Mail mail;
  mail.builder.scenario().network.base.mtu = Bytes{1500};
  mail.post(1s).fault(10s, verbs::Pause{nodes({1})}, 15s).post(11s).post(20s);
  CHECK(mail.arrivals() == Arrivals{{0, 1007}, {1, 25'000}, {2, 25'000}});
  CHECK(Mail().fault(10s, verbs::Pause{nodes({1})}, 5500ms).post(11s).arrivals() == Arrivals{{0, 15'504}});
}

TEST_CASE("quiet streams deliver at the same times as connections that simulate each packet") {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    INFO("seed " << seed);
    Stream random(seed);
    const auto below = [&](std::uint32_t bound) { return static_cast<std::uint32_t>(random.below(bound)); };
    const Verb faults[] = {verbs::Cut{sides({0}, {1})}, verbs::Hold{sides({0}, {1})},
                           verbs::Pause{nodes({1})}, verbs::Crash{nodes({1})}, kill_target()};
    Mail mail(seed);
    for (Duration at = 1s; at < 60s; at += 500ms) mail.post(at, {1 + below(3), below(2) == 0}, below(2));
    // Half of the faults meet messages in flight. None meets only an acknowledgement.
    const Duration begin = 10s + (below(2) == 0 ? 500us : 100ms);
    mail.fault(begin, faults[seed % std::size(faults)], 100ms * (1 + below(200)));
    Mail full = mail;
    full.builder.scenario().network.base.mtu = Bytes{1'000'000};
    CHECK(mail.at(0).arrival_ms == full.at(0).arrival_ms);
    CHECK(mail.at(1).arrival_ms == full.at(1).arrival_ms);
    CHECK(mail.run().counters().events < full.run().counters().events);
  }
}

TEST_CASE("a stream that changes between both paths keeps its order, and loses nothing") {
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    INFO("seed " << seed);
    Stream random(seed);
    Mail mail(seed);
    mail.builder.delay(Exponential{60ms});
    for (int i = 0; i < 100; ++i) mail.post(1s + 400ms * i, {3});
    for (Duration at = 5s; at < 40s; at += 4s)
      mail.cut(at + 1ms * random.below(200), 1ms * (1 + random.below(900)));
    std::vector<std::uint32_t> all(300);
    std::iota(all.begin(), all.end(), 0U);
    CHECK(mail.at(1).order == all);
    CHECK(mail.run().transport().held_messages() == 0);
  }
}

}  // namespace netsplit::test::remoting
