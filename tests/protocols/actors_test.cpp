// Mailbox, dispatcher, supervision and delivery as plain values.

#include <algorithm>
#include <map>
#include <set>
#include <vector>

#include "sim/protocols/actors/delivery.hpp"
#include "sim/protocols/actors/dispatcher.hpp"
#include "sim/protocols/actors/mailbox.hpp"
#include "sim/protocols/actors/supervision.hpp"
#include "tests/support/catch.hpp"

namespace actors_test {

using namespace netsplit;
using namespace netsplit::actors;
using namespace std::chrono_literals;

namespace {

struct Note {
  static constexpr std::string_view name = "note";
  int number = 0;
};

Envelope note(int number) { return {ActorRef{NodeId{1}, Label("sender")}, Parcel::of(Note{number})}; }
int number_of(const Envelope& envelope) { return envelope.parcel.open<Note>().number; }
std::vector<int> drain(Mailbox& mailbox) {
  std::vector<int> numbers;
  while (!mailbox.empty()) numbers.push_back(number_of(mailbox.take()));
  return numbers;
}
LocalTime at(Duration time) { return LocalTime{time}; }
Parcel nothing(DeliveryId) { return {}; }

}  // namespace

TEST_CASE("a reference reaches one incarnation, a path whoever lives there") {
  const ActorRef actor{NodeId{1}, Label("cart"), 7};
  CHECK(actor.reaches(actor));
  CHECK_FALSE(actor.reaches({NodeId{1}, Label("cart"), 8}));
  CHECK_FALSE(actor.reaches({NodeId{2}, Label("cart"), 7}));
  CHECK(ActorRef{NodeId{1}, Label("cart")}.reaches(actor));
  CHECK_FALSE(ActorRef{NodeId{1}, Label("bill")}.reaches(actor));
}

TEST_CASE("a full mailbox drops the new message, the oldest, or tells the sender") {
  const auto fill = [](Overflow overflow) {
    Mailbox mailbox;
    const MailboxBound bound = Bounded{.capacity = 2, .overflow = overflow};
    REQUIRE_FALSE(mailbox.put(note(1), bound));
    REQUIRE_FALSE(mailbox.put(note(2), bound));
    const auto lost = mailbox.put(note(3), bound);
    REQUIRE(lost);
    return std::tuple(number_of(lost->envelope), lost->tells_sender, drain(mailbox));
  };
  CHECK(fill(Overflow::drop_new) == std::tuple(3, false, std::vector{1, 2}));
  CHECK(fill(Overflow::drop_oldest) == std::tuple(1, false, std::vector{2, 3}));
  CHECK(fill(Overflow::refuse) == std::tuple(3, true, std::vector{1, 2}));
}

TEST_CASE("a mailbox keeps the order, never holds more than its bound, and loses nothing unsaid") {
  for (std::uint64_t seed = 0; seed < 1'000; ++seed) {
    Stream draws(seed);
    const auto capacity = static_cast<std::uint32_t>(1 + draws.below(8));
    const auto overflow = static_cast<Overflow>(draws.below(3));
    MailboxBound bound;
    if (draws.chance(Probability{0.8})) bound = Bounded{capacity, overflow};
    Mailbox mailbox;
    std::vector<int> taken, lost;
    int sent = 0;
    for (int step = 0; step < 200; ++step) {
      if (draws.chance(Probability{0.6})) {
        if (const auto gone = mailbox.put(note(sent++), bound)) lost.push_back(number_of(gone->envelope));
      } else if (!mailbox.empty()) {
        taken.push_back(number_of(mailbox.take()));
      }
      if (bound.index() == 1) REQUIRE(mailbox.size() <= capacity);
      else REQUIRE(lost.empty());
    }
    for (const int number : drain(mailbox)) taken.push_back(number);
    REQUIRE(std::is_sorted(taken.begin(), taken.end()));
    std::set<int> all(taken.begin(), taken.end());
    all.insert(lost.begin(), lost.end());
    REQUIRE(static_cast<int>(all.size()) == sent);
    REQUIRE(static_cast<int>(taken.size() + lost.size()) == sent);
  }
}

TEST_CASE("a dispatcher gives a thread to as many actors as it has threads, and to each in its turn") {
  Dispatcher dispatcher(Label("default"), 2, 1);
  for (const ActorNumber actor : {1U, 2U, 3U}) dispatcher.submit(actor);
  CHECK(dispatcher.begin() == 1U);
  CHECK(dispatcher.begin() == 2U);
  CHECK_FALSE(dispatcher.begin());
  CHECK(dispatcher.waiting() == 1);
  CHECK_FALSE(dispatcher.finish(1, true));
  CHECK(dispatcher.begin() == 3U);
  CHECK_FALSE(dispatcher.finish(2, false));
  CHECK(dispatcher.begin() == 1U);
  CHECK(dispatcher.busy() == 2);
}

TEST_CASE("an actor keeps its thread for as many messages as the throughput says") {
  Dispatcher dispatcher(Label("default"), 1, 3);
  dispatcher.submit(1);
  dispatcher.submit(2);
  REQUIRE(dispatcher.begin() == 1U);
  CHECK(dispatcher.finish(1, true));
  CHECK(dispatcher.finish(1, true));
  CHECK_FALSE(dispatcher.finish(1, true));
  CHECK(dispatcher.begin() == 2U);
}

TEST_CASE("no message waits while a thread of its dispatcher is free and its actor is idle") {
  for (std::uint64_t seed = 0; seed < 1'000; ++seed) {
    Stream draws(seed);
    const auto threads = static_cast<std::uint32_t>(1 + draws.below(4));
    Dispatcher dispatcher(Label("default"), threads, static_cast<std::uint32_t>(1 + draws.below(6)));
    std::map<ActorNumber, int> mail;  // what waits, and is in work
    std::vector<ActorNumber> running;
    int sent = 0, handled = 0;
    const auto begin = [&] {
      while (const auto actor = dispatcher.begin()) {
        REQUIRE(std::find(running.begin(), running.end(), *actor) == running.end());
        running.push_back(*actor);
      }
    };
    for (int step = 0; step < 300 || handled < sent; ++step) {
      if (step < 300 && draws.chance(Probability{0.5})) {
        const ActorNumber actor = draws.below(6);
        ++sent;
        if (mail[actor]++ == 0) dispatcher.submit(actor);
      } else if (!running.empty()) {
        const auto which = static_cast<std::ptrdiff_t>(draws.below(running.size()));
        const ActorNumber actor = running[static_cast<std::size_t>(which)];
        ++handled;
        if (!dispatcher.finish(actor, --mail[actor] > 0)) running.erase(running.begin() + which);
      }
      begin();
      const auto with_mail =
          std::count_if(mail.begin(), mail.end(), [](const auto& m) { return m.second > 0; });
      REQUIRE(running.size() == std::min<std::size_t>(threads, static_cast<std::size_t>(with_mail)));
    }
  }
}

TEST_CASE("an actor that is restarted too often in a while is stopped") {
  const SupervisorStrategy limited = Restart{.max_retries = 2, .within = 10s};
  Supervision supervision;
  Stream stream(1);
  const auto fail = [&](Duration time) { return supervision.fail(limited, at(time), stream).directive; };
  CHECK(fail(1s) == Directive::restart);
  CHECK(fail(2s) == Directive::restart);
  CHECK(fail(12s) == Directive::restart);  // the count begins anew
  CHECK(fail(13s) == Directive::restart);
  CHECK(fail(14s) == Directive::stop);
}

TEST_CASE("restarts without a limit of time add up, and without a number never end") {
  Stream stream(1);
  Supervision counted, endless, none, window;
  for (int i = 0; i < 3; ++i)
    CHECK(counted.fail(Restart{.max_retries = 3}, at(i * 1h), stream).directive == Directive::restart);
  CHECK(counted.fail(Restart{.max_retries = 3}, at(9h), stream).directive == Directive::stop);
  for (int i = 0; i < 1'000; ++i)
    REQUIRE(endless.fail(SupervisorStrategy{}, at(i * 1ms), stream).directive == Directive::restart);
  CHECK(none.fail(Restart{.max_retries = 0}, at(1s), stream).directive == Directive::stop);
  CHECK(window.fail(Restart{.within = 1s}, at(1s), stream).directive == Directive::restart);
  CHECK(window.fail(Restart{.within = 1s}, at(2s), stream).directive == Directive::stop);
}

TEST_CASE("with back-off an actor stays away longer each time, until it has held out for a while") {
  RestartWithBackoff strategy;  // 3 s to 30 s: forgotten after 16.5 s
  strategy.random_factor = Probability{0.0};
  strategy.max_restarts = 3;
  Supervision supervision;
  Stream stream(1);
  const auto fail = [&](Duration time) { return supervision.fail(strategy, at(time), stream); };
  CHECK(fail(1s).after == Duration{3s});
  CHECK(fail(5s).after == Duration{6s});
  CHECK(fail(11s + 16'500ms).after == Duration{3s});
  CHECK(fail(31s).after == Duration{6s});
  CHECK(fail(38s).after == Duration{12s});
  CHECK(fail(51s).directive == Directive::stop);
}

TEST_CASE("the other strategies do what they are called") {
  Supervision supervision;
  Stream stream(1);
  CHECK(supervision.fail(actors::Stop{}, at(1s), stream).directive == Directive::stop);
  CHECK(supervision.fail(Escalate{}, at(1s), stream).directive == Directive::escalate);
  CHECK(supervision.fail(Resume{}, at(1s), stream).directive == Directive::resume);
}

TEST_CASE("an outbox sends again what is overdue, so many at once, and takes no more than it may") {
  const AtLeastOnce settings{
      .redeliver_interval = 5s, .redelivery_burst_limit = 2, .max_unconfirmed_messages = 3};
  Outbox outbox;
  const ActorRef to{NodeId{1}, Label("till")};
  for (const DeliveryId id : {1U, 2U, 3U}) REQUIRE(outbox.deliver(to, nothing, at(0s), settings) == id);
  CHECK_FALSE(outbox.deliver(to, nothing, at(0s), settings));
  CHECK(outbox.redeliver(at(4s), settings).empty());
  CHECK(outbox.redeliver(at(5s), settings) == std::vector<DeliveryId>{1, 2});
  CHECK(outbox.redeliver(at(6s), settings) == std::vector<DeliveryId>{3});
  CHECK(outbox.unconfirmed().at(1).attempts == 2);
  CHECK(outbox.settled() == 1);
  CHECK(outbox.confirm(1));
  CHECK_FALSE(outbox.confirm(1));
  CHECK(outbox.settled() == 2);
  CHECK(outbox.deliver(to, nothing, at(7s), settings) == DeliveryId{4});
}

TEST_CASE("at least once and deduplication make exactly once, whatever the network does") {
  struct Message {
    DeliveryId id;
    DeliveryId settled;
    bool is_confirmation;
  };
  const AtLeastOnce settings{.redeliver_interval = 3s};
  for (std::uint64_t seed = 0; seed < 500; ++seed) {
    Stream draws(seed);
    Outbox outbox;
    Deduplication seen;
    std::vector<Message> network;
    std::map<DeliveryId, int> effects;
    std::size_t most_remembered = 0;
    const auto send = [&](const Message& message) {
      if (!draws.chance(Probability{0.3})) network.push_back(message);
      if (draws.chance(Probability{0.2})) network.push_back(message);
    };
    constexpr DeliveryId kMessages = 60;
    DeliveryId sent = 0;
    for (int second = 0; sent < kMessages || !outbox.unconfirmed().empty(); ++second) {
      REQUIRE(second < 10'000);
      if (sent < kMessages) {
        sent = outbox.deliver({}, nothing, at(second * 1s), settings).value();
        send({sent, outbox.settled(), false});
      }
      for (const DeliveryId id : outbox.redeliver(at(second * 1s), settings))
        send({id, outbox.settled(), false});
      for (std::uint64_t arrivals = draws.below(6); arrivals > 0 && !network.empty(); --arrivals) {
        const auto which = static_cast<std::ptrdiff_t>(draws.below(network.size()));  // in any order
        const Message message = network[static_cast<std::size_t>(which)];
        network.erase(network.begin() + which);
        if (message.is_confirmation) {
          outbox.confirm(message.id);
          continue;
        }
        if (!seen.has(message.id)) {
          if (draws.chance(Probability{0.1})) continue;  // the actor fails on it
          ++effects[message.id];
          seen.handled(message.id, message.settled);
        }
        send({message.id, 0, true});
        most_remembered = std::max(most_remembered, seen.size());
      }
    }
    INFO("seed " << seed);
    REQUIRE(effects.size() == kMessages);
    REQUIRE(std::all_of(effects.begin(), effects.end(), [](const auto& e) { return e.second == 1; }));
    REQUIRE(most_remembered < kMessages);
  }
}

}  // namespace actors_test
