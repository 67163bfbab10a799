// Services: their steps, limits and defences, and the mistakes that are found before a run.

#include <fmt/format.h>

#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace service_test {

using netsplit::test::check_finally;
using netsplit::test::errors_in;

namespace {

/// Users call `front`. Behind it are a1, a2 and b, which take 100 ms. The network has no delay.
struct Shop {
  std::string steps;
  /// Further parameters, each with a leading comma.
  std::string front;
  std::string load = R"("rate": "1/s", "arrivals": "steady")";
  std::string timeline;

  std::string text() const {
    return fmt::format(R"("length": "20500ms", "network": {{"delay": "0ns"}}, "timeline": [{}],
      "nodes": {{
        "users": {{"stack": [{{"load": {{"targets": "front", {}}}}}]}},
        "front": {{"stack": [{{"service": {{"operations": {{"go": {{"steps": [{}]}}}} {}}}}}]}},
        "a": {{"count": 2, "stack": [{{"service": {{"operations": {{"go": {{"work": "100ms"}}}}}}}}]}},
        "b": {{"stack": [{{"database": {{"query": "100ms", "tables": {{"t": {{}}}}}}}}, {{"service": {{"operations": {{"go": {{"work": "100ms"}}}}}}}}]}}}})",
                       timeline, load, steps, front);
  }
};

constexpr const char* kCallA = R"({"call": {"to": "a"}})";
constexpr const char* kCrashA1 = R"({"at": "1ms", "crash": "a1"})";

bool mentions(const std::string& text, const char* part) {
  INFO(text);
  return text.find(part) != std::string::npos;
}

/// The table `time` of `front` at the end of the run, with times in milliseconds.
std::string phases_of(const Shop& shop) {
  using namespace netsplit;
  const Simulation run = test::run_text("{" + shop.text() + "}");
  const Blueprint& blueprint = run.blueprint();
  const NodeId front{1};
  const LayerId layer = blueprint.wiring->groups[front.index()].bottom;
  const ViewInfo& view = blueprint.protocols[layer.index()]->views.at(0);
  ViewRows rows(view.columns);
  view.read(run.object(front, layer), rows);
  std::string text;
  for (const ViewRows::Row& row : rows.rows())
    text += fmt::format("{}{} {} {}%; ", row[0].word,
                        row[1].nodes.empty() ? "" : " " + blueprint.node_name(row[1].nodes.front()),
                        row[2].number / 1'000'000, row[3].number / 10'000'000'000);
  return text;
}

}  // namespace

TEST_CASE("the table of a service divides the time of its requests among work, calls and waits") {
  CHECK(phases_of({R"({"work": {"takes": "50ms"}}, {"call": {"to": "a1"}}, {"read": {"table": "t"}})",
                   R"(, "database": "b")"}) == "call a1 100 40%; query b 100 40%; work 50 20%; ");
  CHECK(
      phases_of(
          {R"({"call": {"to": "a1"}}, {"call": {"to": "a1", "parallel": true}}, {"call": {"to": "a2", "parallel": true}})"}) ==
      "call a1 200 100%; ");
  const std::string overload = R"("rate": "20/s", "arrivals": "steady")";
  CHECK(phases_of({R"({"read": {"table": "t"}})", R"(, "database": "b", "pool": 1)", overload})
            .starts_with("connection b "));
  CHECK(phases_of({R"({"work": {"takes": "100ms"}})", "", overload}).starts_with("processor "));
  CHECK(phases_of({R"({"work": {"takes": "100ms"}})", R"(, "workers": 1)", overload}).starts_with("worker "));
}

TEST_CASE("calls in sequence add up, and parallel calls take as long as the slowest") {
  check_finally(Shop{R"({"call": {"to": "a1"}}, {"call": {"to": "b"}})"}.text(),
                {"mean(load.response) == 200ms"});
  check_finally(Shop{R"({"call": {"to": "a1"}}, {"call": {"to": "b", "parallel": true}})"}.text(),
                {"mean(load.response) == 100ms"});
  check_finally(Shop{R"({"call": {"to": "a", "each": true}})"}.text(),
                {"mean(load.response) == 100ms", "a1.served == request.ok", "a2.served == request.ok"});
}

TEST_CASE("clones take turns, and the key chooses a shard") {
  check_finally(Shop{kCallA}.text(), {"a1.served >= 10", "a2.served >= 10"});
  check_finally(
      Shop{.steps = R"({"call": {"to": "a", "shards": 2}})", .load = R"("rate": "1/s", "first-key": 7)"}
          .text(),
      {"a1.served == 0", "a2.served > 0"});
}

TEST_CASE("a call that times out leaves the outcome unknown, unless it is optional or retried elsewhere") {
  const std::string quick = R"(, "timeout": "200ms")";
  check_finally(Shop{.steps = kCallA, .front = quick, .timeline = kCrashA1}.text(),
                {"request.unknown >= 9", "request.ok >= 9"});
  check_finally(
      Shop{.steps = R"({"call": {"to": "a", "optional": true}})", .front = quick, .timeline = kCrashA1}
          .text(),
      {"request.unknown == 0", "max(load.response) == 200ms"});
  check_finally(Shop{.steps = kCallA,
                     .front = quick + R"(, "retry": {"retry": {"attempts": 2, "min-backoff": "1ms"}})",
                     .timeline = kCrashA1}
                    .text(),
                {"request.unknown == 0", "request.failed == 0", "front.retried >= 9"});
}

TEST_CASE("an open breaker sends calls to the other clone, or fails them at once") {
  const std::string breaker =
      R"(, "timeout": "200ms", "breaker": {"circuit-breaker": {"max-failures": 2, "reset-timeout": "1min"}})";
  check_finally(Shop{.steps = kCallA, .front = breaker, .timeline = kCrashA1}.text(),
                {"request.unknown == 2", "request.failed == 0"});
  check_finally(Shop{.steps = R"({"call": {"to": "a1"}})", .front = breaker, .timeline = kCrashA1}.text(),
                {"request.unknown == 2", "request.failed >= 17"});
}

TEST_CASE("a bulkhead keeps a dead dependency from taking all workers") {
  Shop shop{.steps = R"({"call": {"to": "a1", "optional": true}})",
            .front = R"(, "workers": 10, "queue": 0, "timeout": "1min")",
            .load = R"("rate": "5/s")",
            .timeline = kCrashA1};
  check_finally(shop.text(), {"front.refused > 50"});
  shop.front += R"(, "bulkhead": {"bulkhead": {"max-concurrent-calls": 3, "max-waiting": 2}})";
  check_finally(shop.text(), {"front.refused == 0", "front.requests == 5"});
}

TEST_CASE("a pool of one connection serves one statement at a time") {
  const Shop shop{.steps = R"({"read": {"table": "t"}})",
                  .front = R"(, "database": "b", "pool": 1, "pool-timeout": "1s")",
                  .load = R"("rate": "20/s")"};
  // The service on b has the other ten connections.
  check_finally(shop.text(), {"b.connections == 11", "request.ok <= 205", "request.ok > 195",
                              "max(service.pool-wait) <= 1s", "request.failed > 100"});
}

TEST_CASE("a service and its database share the processor of their node") {
  check_finally(
      R"("length": "20s", "nodes": {
      "users": {"stack": [{"load": {"targets": "shop", "arrivals": {"closed": {"users": 20, "think": "0s"}}}}]},
      "shop": {"stack": [{"database": {"query": "10ms", "tables": {"t": {}}}},
                         {"service": {"operations": {"go": {"work": "10ms", "steps": [{"read": {"table": "t"}}]}}}}]}})",
      {"mean(request.per-second) >= 49", "mean(request.per-second) <= 51", "shop.service.load == 100%"});
}

TEST_CASE("a balancer passes operation and key on, and with check-first it waits for a server that joins") {
  const auto shop = [](const char* check_first) {
    return fmt::format(R"("length": "30s", "timeline": [{{"at": "10s", "join": "late"}}], "nodes": {{
      "users": {{"stack": [{{"load": {{"rate": "50/s", "targets": "front", "operation": "look", "first-key": 5}}}}]}},
      "front": {{"stack": [{{"load-balancer": {{"timeout": "1s", "health": {{"checks": {{"check-first": {}}}}}}}}}]}},
      "db": {{"stack": [{{"database": {{"tables": {{"t": {{"rows": 1, "first-key": 5}}}}}}}}]}},
      "early": {{"stack": [{{"service": {{"database": "db", "operations": {{"other": {{"work": "1h"}}, "look": {{"steps": [{{"read": {{"table": "t"}}}}]}}}}}}}}]}},
      "late": {{"absent": true, "stack": [{{"service": {{"operations": {{"look": {{}}}}}}}}]}}}})",
                       check_first);
  };
  check_finally(shop("true"), {"request.unknown == 0", "request.failed == 0", "late.served > 300"});
  check_finally(shop("false"), {"request.unknown > 50"});
}

TEST_CASE("mistakes in operations are errors that name the fix") {
  const auto errors = [](const char* steps, const char* front = "") {
    return errors_in(Shop{steps, front}.text());
  };
  CHECK(errors(kCallA).empty());
  CHECK(mentions(errors(kCallA, R"(, "pool": 0)"), "Set it to 1 or more"));
  CHECK(mentions(errors(R"({"call": {"to": "a", "operation": "og"}})"),
                 R"(front asks for the operation "og", but this service has only "go")"));
  CHECK(mentions(errors(R"({"call": {"to": "users"}})"), "users cannot be called"));
  CHECK(mentions(errors(R"({"call": {"to": "a", "shards": 3}})"), "2 targets cannot be divided into 3"));
  CHECK(mentions(errors(R"({"call": {"to": "a", "parallel": true}})"), "does not follow a call"));
  CHECK(mentions(errors(R"({"read": {"table": "t"}})"), "front, which has no database"));
  CHECK(mentions(errors(R"({"read": {"table": "u"}})", R"(, "database": "b")"), R"(has no table "u")"));
  CHECK(mentions(errors(R"("begin")"), R"(has no "commit")"));
  CHECK(mentions(errors(R"("commit")"), R"(has no "begin")"));
  CHECK(mentions(errors(R"("lease")"), "Add a node with the stack"));
  CHECK(mentions(errors(R"({"calll": {"to": "a"}})"), R"(Did you mean "call")"));
  CHECK(mentions(errors(R"({"call": {"to": "front"}})"), "calls itself without end (front → front)"));
}

TEST_CASE("a circle of services needs a timeout somewhere") {
  const auto circle = [](const char* timeout, const char* balancer_timeout) {
    return errors_in(fmt::format(R"("length": "1s", "nodes": {{
      "orders": {{"stack": [{{"service": {{"timeout": "0s", "operations": {{"buy": {{"steps": [{{"call": {{"to": "front"}}}}]}}, "count": {{}}}}}}}}]}},
      "front": {{"stack": [{{"load-balancer": {{"targets": "users", "timeout": "{}"}}}}]}},
      "users": {{"stack": [{{"service": {{"timeout": "{}", "operations": {{"buy": {{"steps": [{{"call": {{"to": "orders", "operation": "count"}}}}]}}}}}}}}]}}}})",
                                 balancer_timeout, timeout));
  };
  CHECK(mentions(circle("0s", "0s"), "in a circle without a timeout (orders → users → orders)"));
  CHECK(circle("1s", "0s").empty());
  CHECK(circle("0s", "1s").empty());
}

}  // namespace service_test
