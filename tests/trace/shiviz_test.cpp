// What ShiViz refuses a log for: a host whose own count does not grow by one, an event that knows less than
// the one before it, and a count of events that are not there.

#include <map>
#include <regex>
#include <string>

#include "tests/run/watchers.hpp"
#include "tests/trace/exported.hpp"

namespace shiviz_test {
namespace {

using namespace netsplit;
using namespace netsplit::test;
using namespace std::chrono_literals;

struct Log {
  std::size_t events = 0, joins = 0;
  std::string text;
};

/// Reads the log as the page does, by the expression of its own first line.
Log checked(const std::string& file) {
  const auto lines = lines_of_export(file);
  REQUIRE(lines.size() >= 2);
  CHECK(lines[0] == "(?<host>\\S*) (?<clock>{.*})\\n(?<event>.*)");
  CHECK(lines[1].empty());
  const std::regex first("(\\S*) (\\{.*\\})");
  std::map<std::string, std::map<std::string, std::int64_t>> clocks;
  std::map<std::string, std::int64_t> most;
  Log log;
  CHECK(lines.size() % 2 == 0);
  for (std::size_t i = 2; i + 1 < lines.size(); i += 2) {
    std::smatch parts;
    INFO(lines[i]);
    REQUIRE(std::regex_match(lines[i], parts, first));
    auto& clock = clocks[parts[1]];
    const Json json = parsed_json(parts[2]);
    std::map<std::string, std::int64_t> now;
    for (const JsonMember& member : json.members()) {
      now[member.key] = member.value.integer();
      most[member.key] = std::max(most[member.key], member.value.integer());
    }
    CHECK(now[parts[1]] == clock[parts[1]] + 1);
    for (const auto& [host, count] : clock) CHECK(now[host] >= count);
    log.joins += now.size() > clock.size() ? 1 : 0;
    clock = now;
    CHECK(!lines[i + 1].empty());
    log.text += lines[i + 1] + "\n";
    ++log.events;
  }
  for (const auto& [host, count] : most) CHECK(clocks.at(host).at(host) >= count);
  return log;
}

}  // namespace

TEST_CASE("shiviz: without a window it is the time around the first fault, as many events as can be read") {
  const Log log = checked(exported(shiviz_format(), shipped("netsplits/two-halves.json")));
  CHECK(log.events > 400);
  CHECK(log.events <= 500);
  CHECK(log.joins > 10);
  CHECK(log.text.find(" s dropped beat a->c (cut)") != std::string::npos);
}

TEST_CASE("shiviz: a window counts afresh, whatever happened before it") {
  const auto blueprint = shipped("netsplits/two-halves.json");
  const Log log = checked(exported(shiviz_format(), blueprint, TimeWindow{SimTime{31s}, SimTime{35s}}));
  CHECK(log.events > 1000);
  CHECK(log.text.find("mark suspect") != std::string::npos);
  CHECK(
      checked(exported(shiviz_format(), watchers().blueprint(), TimeWindow{SimTime{1100ms}, SimTime{1200ms}}))
          .events == 0);
}

TEST_CASE("shiviz: second copies, held messages, crashes and pauses keep the clocks whole") {
  ScenarioBuilder builder = watchers(3);
  builder.duplicate(0.3);
  builder.step(5s, verbs::Hold{sides({0}, {1, 2})}, "hold").lasts = 2s;
  builder.step(10s, verbs::Crash{nodes({1})}, "power").lasts = 4s;
  builder.step(20s, verbs::Pause{nodes({2})}, "gc").lasts = 4s;
  const Log log = checked(exported(shiviz_format(), builder.blueprint(), TimeWindow{}));
  CHECK(log.events > 300);
  CHECK(log.text.find("crashed") != std::string::npos);
}

}  // namespace shiviz_test
