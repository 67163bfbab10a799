#include "sim/explain/explainer.hpp"

#include <string>

#include "sim/explain/reruns.hpp"
#include "sim/report/report_json.hpp"
#include "sim/run/library.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/outage.hpp"

namespace explainer_test {
namespace {

using namespace netsplit;
using namespace std::chrono_literals;

std::shared_ptr<const Blueprint> blueprint_from(const std::string& text) {
  Problems problems;
  auto blueprint = ScenarioFile("test.json", read_json(text, "test.json", problems).value())
                       .blueprint(make_registry(), {}, {}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(blueprint);
  return blueprint;
}

TEST_CASE("paused work continues to the same answer, whatever was asked in between") {
  const auto blueprint = blueprint_from(tests::kOutage);
  Explainer straight(blueprint), paused(blueprint);
  const RunReport report = straight.report();
  paused.play();
  const MarkLine last{{static_cast<std::uint32_t>(paused.story().marks().size() - 1)}};
  const std::vector<WhySubject> subjects{report.expected[0].subject(), report.faults[0].subject(), last};
  int calls = 0;
  const KeepGoing one_slice = [&](const WorkProgress& done) {
    CHECK((done.is_rerun && done.share >= 0 && done.share <= 1));
    return ++calls % 2 == 1;
  };
  CHECK_FALSE(paused.work(report.faults[1].subject(), one_slice));
  for (const WhySubject& subject : subjects) {
    CHECK(paused.explain(subject).progress);
    while (!paused.work(subject, one_slice)) CHECK(paused.explain(subject).progress);
    REQUIRE(straight.work(subject));
    CHECK_FALSE(paused.explain(subject).progress);
    CHECK(to_json(paused.explain(subject)) == to_json(straight.explain(subject)));
  }
  CHECK(straight.explain(subjects[0]).blamed == std::vector{report.faults[0].receipt.fault});
}

TEST_CASE("a cancelled report covers the run so far, and repeats nothing") {
  Explainer explainer(blueprint_from(tests::kOutage));
  CHECK_FALSE(explainer.work(ExpectationIndex{0}, [](const WorkProgress&) { return false; }));
  CHECK(explainer.explain(ExpectationIndex{0}).progress == 0.0);
  const RunReport report = explainer.report({}, [](const WorkProgress& done) { return done.share < 0.3; });
  CHECK(report.ending == RunReport::Ending::interrupted);
  CHECK(report.ended < kStart + report.length);
  CHECK(explainer.work(report.faults[0].subject(), [](const WorkProgress&) { return false; }));
  CHECK(explainer.explain(report.faults[0].subject()).is_cut_short);
}

TEST_CASE("one call reports how late an expectation came true") {
  const RunReport report = run_and_report(blueprint_from(R"({"length": "20s",
    "nodes": {"n": {"names": "a, b", "stack": ["heartbeat"]}},
    "timeline": [{"name": "down", "at": "2s", "crash": "a", "for": "10s"}],
    "expect": [{"after": "down", "within": "4s", "eventually": "a.up"}]})"));
  CHECK(report.expected[0].late_by == Duration{6s});
  CHECK(to_json(report).find("\"late-by\": 6000000000") != std::string::npos);
  // The article is not the node called a.
  CHECK(to_json(report).find("it heartbeat") == std::string::npos);
}

TEST_CASE("the key of a subject reads back, and the run must have the subject") {
  for (const char* key : {"expectation:3", "fault:1", "marks:7", "marks:7,9"})
    CHECK(subject_key(read_subject_key(key).value()) == key);
  for (const char* key :
       {"", "marks", "marks:", "marks:0", "marks:1,", "marks:1:2", "fault:1,2", "cut:1", "marks:99999999999"})
    CHECK_FALSE(read_subject_key(key));
  Explainer explainer(blueprint_from(tests::kOutage));
  for (const char* key : {"expectation:9", "fault:9", "marks:1,999999"})
    CHECK_THROWS_AS(explainer.work(read_subject_key(key).value()), BadInput);
}

TEST_CASE("a report keeps a recorded reason if the run is too long to repeat") {
  Explainer run(blueprint_from(tests::kOutage));
  run.play();
  RunReport report = make_report(run.simulation(), run.story());

  OtherRuns others(run.simulation(), open_expectations(run.simulation(), run.story()), 1000);
  others.play();
  CHECK(others.too_long() == 2);
  add_other_runs(run.simulation(), run.story(), others, report);
  CHECK(report.expected[0].meanwhile.empty());
  CHECK_THAT(report.expected[0].why.en, Catch::Contains("dropped by «line»"));
}

}  // namespace
}  // namespace explainer_test
