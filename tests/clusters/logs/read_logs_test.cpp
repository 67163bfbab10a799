// Layouts, messages and clocks of logs.

#include "sim/clusters/logs/read_logs.hpp"

#include <fmt/format.h>

#include "sim/base/random.hpp"
#include "sim/clusters/logs/clocks.hpp"
#include "sim/clusters/logs/event_text.hpp"
#include "sim/clusters/logs/timestamp.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::logs {
namespace {

std::string suspects(std::string_view node, std::string_view peer) {
  return fmt::format(
      "Cluster Node [akka://s@{}:1] - Marking node as UNREACHABLE [Member(akka://s@{}:1, Up)].", node, peer);
}

std::string rows_of(const std::vector<config::SourceFile>& files) {
  Logs logs = read_log_texts(files);
  align_zones({}, logs);
  std::vector<std::string> names;
  names.reserve(logs.nodes.size());
  for (const LogNode& node : logs.nodes) names.push_back(node.name);
  std::string rows;
  for (const Event& event : logs.events)
    rows += clock_text(event.time) + " " + event_text(event, {event.node}, names).en + "\n";
  return rows;
}

TEST_CASE("every layout gives the same time") {
  for (const char* layout :
       {"[pod/a/app] 2026-03-14T14:10:45.521727417Z 15:10:45.521 WARN {}",
        R"({{"message": "{}", "@timestamp": "2026-03-14T15:10:45.5+01:00"}})",
        R"({{"timeMillis":1773497445500,"message":"{}"}})",
        "[WARN] [akkaUnreachable][03/14/2026 14:10:45.913] {}", "a-1  | 2026-03-14 14:10:45,605 {}",
        "[WARNING][14.03.2026 14:10:45] {}", "[WARNING][3/14/2026 2:10:45 PM] {}",
        "[14/03/2026 14:10:45] {}\r\n", "=REPORT==== 14-Mar-2026::14:10:45.681507 ===\n{}",
        "Mar 14 15:10:50 a java[812]: 2026-03-14 15:10:45.204518+01:00 {}",
        "\x1b[33m2026-03-14\x1b[0m 14:10:45 {}"}) {
    INFO(layout);
    const Logs logs = read_log_texts({{"x.log", fmt::format(fmt::runtime(layout), suspects("a", "b"))}});
    REQUIRE(logs.events.size() == 1);
    CHECK(date_text(logs.events[0].time) + " " + clock_text(logs.events[0].time) == "2026-03-14 14:10:45");
  }
}

TEST_CASE("key words are found at every offset") {
  for (std::size_t spaces = 0; spaces < 20; ++spaces)
    CHECK(read_log_texts({{"x", std::string(spaces, ' ') + "SBR started"}}).events.size() == 1);
}

TEST_CASE("logs without dates keep their order across midnight") {
  CHECK(
      rows_of({{"b", "00:00:01 " + suspects("b", "c")},
               {"a", "23:59:59 " + suspects("a", "c") + "\n00:00:09 " + suspects("a", "d")}}) ==
      "23:59:59 a marks c as unreachable\n00:00:01 b marks c as unreachable\n00:00:09 a marks d as unreachable\n");
}

TEST_CASE("a time zone that no line states is corrected, but a stated one is trusted") {
  const config::SourceFile first{"a", "2026-03-14T02:10:45Z " + suspects("a", "b")};
  CHECK(rows_of({first, {"b", "2026-03-14 07:40:46 " + suspects("b", "a")}})
            .ends_with("02:10:46 b marks a as unreachable\n"));
  CHECK(rows_of({first, {"b", "2026-03-14 07:40:46Z " + suspects("b", "a")}})
            .ends_with("07:40:46 b marks a as unreachable\n"));
}

TEST_CASE("a wrapped line and a doubled line give one event") {
  const std::string line =
      "10:00:00\nCluster Node [akka.tcp://s@a:1] - Marking node(s) as UNREACHABLE [\n  Member(address = akka.tcp://s@b:1, status = Up)\n]\n";
  CHECK(rows_of({{"x", line + line}}) == "10:00:00 a marks b as unreachable\n");
}

TEST_CASE("the writer of a decision in a mixed stream is not guessed") {
  CHECK(rows_of({{"x", "10:00:00 " + suspects("a", "c") + "\n10:00:00 " + suspects("b", "c") +
                           "\n10:00:20 SBR took decision DownUnreachable and is downing [akka://s@c:1]"}})
            .ends_with("an unnamed node decides to down the unreachable nodes: c\n"));
}

TEST_CASE("an Erlang log belongs to the node of its file name") {
  CHECK(
      rows_of(
          {{"mq1.log",
            "10:00:00.1 ** Node rabbit@mq2 not responding **\n10:00:00.2 node rabbit@mq2 down: net_tick_timeout"},
           {"mq2.log", "10:01:00 node 'rabbit@mq1' up"}}) ==
      "10:00:00 mq1 hears no tick from mq2, and disconnects\n10:01:00 mq2 is connected to mq1\n");
}

TEST_CASE("a rotation at midnight keeps the order and the writer") {
  CHECK(
      rows_of(
          {{"a.log", "00:00:04 ** Node x@c not responding **"},
           {"a.2026-03-14.log", "00:01:09 hello\n12:00:00 hello\n23:59:55 ** Node x@b not responding **"}}) ==
      "23:59:55 a hears no tick from b, and disconnects\n00:00:04 a hears no tick from c, and disconnects\n");
}

TEST_CASE("a negation is no event") {
  CHECK(
      rows_of({{"x", "10:00:00 Singleton manager NOT starting singleton actor [akka://s/user/a]"}}).empty());
}

TEST_CASE("the parts of a container's line are joined") {
  CHECK(rows_of({{"a.log", "10:00:00Z stdout P ** Node x@b not res\n10:00:00Z stdout F ponding **"}}) ==
        "10:00:00 a hears no tick from b, and disconnects\n");
}

TEST_CASE("pods with other names than their nodes are not counted twice") {
  const auto loses = [](int host) {
    return fmt::format("10:00:00 ** Node x@10.0.0.{} not responding **\n", host);
  };
  CHECK(read_log_texts({{"p.log", loses(3)}, {"q.log", loses(3)}, {"r.log", loses(1) + loses(2)}})
            .nodes.size() == 3);
}

TEST_CASE("damaged lines never put control characters into a row") {
  const std::string whole =
      "2026-03-14T02:10:45Z " + suspects("a", "[::1]") +
      "\n02:11:00 SBR took decision DownAll and is downing [akka://s@c:1], [akka://s@a:1 -> akka://s@c:1: Unreachable]\n"
      "==> x <==\n{\"ts\":1773497445,\"m\":\"node rabbit@b up\"}";
  constexpr std::string_view kDamage = "\x1b\x07[]@:\\9 \n\"";
  Stream random(1);
  for (int round = 0; round < 500; ++round) {
    std::string text = whole;
    for (int edit = 0; edit < 6; ++edit)
      text.replace(random.below(text.size()), random.below(4), 1, kDamage[random.below(kDamage.size())]);
    CHECK(rows_of({{"x", text}}).find_first_of("\x1b\x07") == std::string::npos);
  }
}

}  // namespace
}  // namespace netsplit::logs
