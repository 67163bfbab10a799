// `why` explains each line of a trace, and each line that it prints itself.

#include <map>
#include <sstream>
#include <string>
#include <vector>

#include "sim/scenario/json.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace why_trace_test {
namespace {

using namespace netsplit::tests;

constexpr const char* kThreeFaults = R"({
  "name": "three-faults",
  "length": "60s",
  "nodes": {
    "n": {"names": "a..c", "stack": [{"heartbeat": {"timeout": "3s"}}, "primary-backup"]},
    "client": {"names": "w", "stack": [{"register-client": {"servers": "a..c"}}]}
  },
  "network": {"delay": {"uniform": ["10ms", "30ms"]}},
  "timeline": [
    {"name": "storm", "at": "10s", "split": "a | b..c, w", "for": "10s"},
    {"name": "outage", "at": "30s", "crash": "b", "for": "5s"},
    {"name": "freeze", "at": "45s", "pause": "c", "for": "5s"}
  ],
  "expect": [{"never": "b in c.suspects", "fails": "b crashes"}]
})";

/// A scenario with its trace.
class Traced {
 public:
  explicit Traced(const std::vector<std::string>& flags = {}) : file_(folder_.file("s.json", kThreeFaults)) {
    std::vector<std::string> words{"run", file_, "--quiet", "--trace", folder_ / "t.jsonl"};
    words.insert(words.end(), flags.begin(), flags.end());
    const Ended ended = call(words);
    INFO(ended.err);
    REQUIRE(ended.code == 0);
    std::istringstream trace(text_of(folder_ / "t.jsonl"));
    for (std::string line; std::getline(trace, line);) lines_.push_back(line);
  }

  const std::vector<std::string>& lines() const { return lines_; }
  std::string first_with(const std::string& part, const std::string& other = {}) const {
    for (const std::string& line : lines_)
      if (has(line, part) && has(line, other)) return line;
    FAIL("the trace has no " << part);
    return {};
  }
  Ended why(const std::string& what, const std::string& language = "en") const {
    return call({"why", file_, what, "--lang", language});
  }

 private:
  Folder folder_;
  std::string file_;
  std::vector<std::string> lines_;
};

/// The faults of the scenario that an answer names.
std::string faults_in(const Ended& answer) {
  std::string named;
  for (const std::string fault : {"storm", "outage", "freeze"})
    if (has(answer.out, "«" + fault + "»")) named += named.empty() ? fault : " " + fault;
  return named;
}

/// The lines of an answer that begin with a time, each unwrapped and without its remark.
std::vector<std::string> listed_events(const std::string& page) {
  std::vector<std::string> events;
  bool is_open = false;
  std::istringstream lines(page);
  for (std::string line; std::getline(lines, line);) {
    if (begins(line, "▸")) line.replace(0, std::string("▸").size(), " ");
    const std::string text = unwrapped(line);
    const bool has_time = begins(line, "  ") && line.find(" s  ") < 14;
    is_open = has_time || (is_open && begins(line, "     ") && !begins(text, "("));
    if (has_time) events.push_back(text);
    else if (is_open) events.back() += " " + text;
  }
  return events;
}

TEST_CASE("why answers each kind of trace line, and the last event of its answer in turn") {
  const Traced run;
  std::map<std::string, std::string> last_of_kind;
  for (const std::string& line : run.lines()) {
    const netsplit::Json record = netsplit::json_or_text(line);
    std::string kind;
    for (const char* const name : {"kind", "drop", "outcome"})
      if (const netsplit::Json* value = record.find(name)) kind += value->text() + " ";
    last_of_kind[kind] = line;
  }
  REQUIRE(last_of_kind.size() >= 15);
  for (const auto& [kind, line] : last_of_kind)
    for (const std::string language : {"en", "es"}) {
      const Ended answer = run.why(line, language);
      INFO(line << "\n" << answer.out << answer.err);
      REQUIRE(answer.code == 0);
      if (begins(kind, "fault")) continue;
      const std::vector<std::string> events = listed_events(answer.out);
      REQUIRE_FALSE(events.empty());
      const Ended again = run.why(events.back(), language);
      INFO(again.out << again.err);
      REQUIRE(again.code == 0);
      // The number of a step may differ.
      const auto from_time = [](const std::string& event) { return event.substr(event.find(" s ") - 5); };
      CHECK(from_time(" " + listed_events(again.out).back()) == from_time(" " + events.back()));
    }
}

TEST_CASE("the answer to a trace line names its own fault and no other") {
  const Traced run;
  for (const std::string language : {"en", "es"}) {
    CHECK(faults_in(run.why(run.first_with(R"("drop":"cut")"), language)) == "storm");
    CHECK(faults_in(run.why(run.first_with(R"("drop":"node-down")"), language)) == "outage");
    CHECK(faults_in(run.why(run.first_with(R"("kind":"restarted")"), language)) == "outage");
    CHECK(faults_in(run.why(run.first_with(R"("kind":"parked")"), language)) == "freeze");
    CHECK(faults_in(run.why(run.first_with(R"("kind":"resumed")"), language)) == "freeze");
    CHECK(faults_in(run.why(run.first_with(R"("t":50000000000,"kind":"timer")", R"("node":"c")"),
                            language)) == "freeze");
    CHECK(faults_in(run.why(run.first_with(R"("kind":"missing")"), language)) == "storm");
    CHECK(faults_in(run.why(run.first_with(R"("kind":"delivered")"), language)).empty());
  }
}

TEST_CASE("why says what became of a sent message") {
  const Traced run;
  const std::string event =
      netsplit::to_json_text(*netsplit::json_or_text(run.first_with(R"("drop":"cut")")).find("event"));
  CHECK(faults_in(run.why(R"({"kind":"sent","event":)" + event + "}")) == "storm");
  CHECK(has(run.why(run.first_with(R"("kind":"sent")")).out, "The message arrived at 0.0"));
}

TEST_CASE("trace lines of marks and faults get the same answer as their names") {
  const Traced run;
  CHECK(run.why(run.first_with(R"("mark":"suspect")")).out == run.why("suspect#1").out);
  CHECK(run.why(run.first_with(R"("kind":"fault-ends")")).out == run.why("storm").out);
}

TEST_CASE("why takes a trace line as grep and jq print it, and with a logical clock") {
  const Traced run, with_clocks({"--clocks", "vector"});
  const std::string line = run.first_with(R"("kind":"crashed")"), answer = run.why(line).out;
  REQUIRE(has(answer, "«outage»"));
  CHECK(run.why("t.jsonl:812:" + line + "\r\n").out == answer);
  CHECK(run.why(netsplit::to_report_json(netsplit::json_or_text(line))).out == answer);
  CHECK(run.why("\x1b[01;31m\x1b[K{\x1b[m\x1b[K" + line.substr(1)).out == answer);
  // A shell removes the inner quotes of a line between double quotes.
  CHECK(run.why("{t:30000000000,kind:crashed}").out == answer);
  CHECK(run.why(R"({"kind":"crashed","from":null})").out == answer);
  CHECK(run.why(with_clocks.first_with(R"("kind":"crashed")")).out == answer);
}

TEST_CASE("why refuses a damaged trace line and a line of another run, and names the fix") {
  const Traced run, other({"--seed", "2"});
  for (const std::string damaged : {R"({"t":30000000000,"kind":"cra)", R"({"t":1})"}) {
    const Ended ended = run.why(damaged);
    CHECK(ended.code == 2);
    CHECK(has(ended.err, "single quotes"));
  }
  const Ended ended = run.why(other.first_with(R"("kind":"delivered")"));
  CHECK(ended.code == 2);
  CHECK(has(ended.err, "--seed"));
}

TEST_CASE("why answers each line of its own answer about an expectation") {
  const Traced run;
  const std::vector<std::string> events = listed_events(run.why("1").out);
  REQUIRE(events.size() >= 2);
  for (const std::string& event : events) {
    const Ended answer = run.why(event);
    INFO(event << "\n" << answer.out << answer.err);
    CHECK(has(faults_in(answer), "outage"));
  }
}

TEST_CASE("a failed operation names the fault that took one of its later attempts") {
  const std::string file = source_dir() + "/scenarios/arena/3-2.json";
  CHECK(has(call({"why", file, R"({"kind":"operation","outcome":"fail","event":7875})", "--set",
                  "membership.transport=datagrams"})
                .out,
            "«cut»"));
}

TEST_CASE("why finds a timer whose number needs all 64 bits") {
  const std::string file = source_dir() + "/scenarios/actors/supervision.json";
  const Ended ended =
      call({"why", file, R"({"kind":"timer","timer":"patience","about":15157213240681017106})"});
  INFO(ended.err);
  CHECK(ended.code == 0);
}

TEST_CASE("why takes the line of one crash of a churn for that churn") {
  const Folder folder;
  const std::string file = folder.file("churn.json", R"({"name": "churn", "length": "60s",
    "nodes": {"n": {"names": "a..c", "stack": ["heartbeat"]}},
    "timeline": [{"name": "wear", "at": "5s", "churn": "a..b", "up": "10s", "down": "5s", "for": "40s"}]})");
  for (const std::string language : {"en", "es"}) {
    const std::string answer = call({"why", file, "wear", "--lang", language}).out;
    std::size_t crashes = 0;
    for (const std::string& line : listed_events(call({"run", file, "-v", "--lang", language}).out)) {
      if (!has(line, " s «wear»: ")) continue;
      ++crashes;
      CHECK(call({"why", file, line, "--lang", language}).out == answer);
    }
    CHECK(crashes >= 2);
  }
}

TEST_CASE("a line whose reason names a fault is not taken for that fault") {
  const std::string file = source_dir() + "/scenarios/actors/location.json";
  const std::string line = "30.00 s node a gets the command “stop”";
  const std::vector<std::string> events = listed_events(call({"why", file, line}).out);
  REQUIRE_FALSE(events.empty());
  CHECK(events.back() == line);
}

}  // namespace
}  // namespace why_trace_test
