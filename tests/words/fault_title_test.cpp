// Steps read by their titles wherever people read; programs go on reading their names.

#include <string>

#include "sim/report/report.hpp"
#include "sim/report/report_json.hpp"
#include "sim/report/report_text.hpp"
#include "sim/scenario/json.hpp"
#include "sim/words/fault_text.hpp"
#include "tests/run/watchers.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace {

using namespace netsplit;
using namespace netsplit::test;
using namespace std::chrono_literals;

bool stands_in(std::string_view part, const std::string& text) {
  return text.find(part) != std::string::npos;
}

/// Four nodes, and a split of ten seconds with a title in Spanish alone.
ScenarioBuilder titled_split() {
  ScenarioBuilder builder = watchers(4);
  Step& step = builder.step(10s, verbs::Split{sides({0, 1}, {2, 3})}, "old-cable");
  step.title.es = "cable viejo";
  step.lasts = 10s;
  ExpectationSpec spec;
  spec.mode = ExpectationSpec::Mode::eventually;
  spec.claim.text = "n1.alarmed";
  spec.after = ExpectationSpec::Source{"old-cable.end", {}, {}};
  builder.scenario().expectations.push_back(std::move(spec));
  return builder;
}

TEST_CASE("a report shows a step's title, and its name in a language without one") {
  const Told told(titled_split());
  const RunReport report = make_report(told.simulation, told.story);
  const std::string spanish = to_text(report, {.language = Language::spanish});
  INFO(spanish);
  CHECK(stands_in("empieza «cable viejo»", spanish));
  CHECK(stands_in("tras el fin de «cable viejo»",
                  to_text(report, {.language = Language::spanish, .verbose = true})));
  CHECK_FALSE(stands_in("old-cable", spanish));
  CHECK(stands_in("«old-cable» begins", to_text(report, {})));
}

TEST_CASE("JSON has a step's name where it had it, and its title beside it") {
  const Told told(titled_split());
  Problems problems;
  const auto json = read_json(to_json(make_report(told.simulation, told.story)), "", problems);
  REQUIRE(json);
  CHECK(json->at("/faults/0/name")->text() == "old-cable");
  CHECK(json->at("/faults/0/title/es")->text() == "cable viejo");
  CHECK(json->at("/faults/0/title/en")->text() == "old-cable");
  CHECK(json->at("/lanes/0/name")->text() == "old-cable");
  CHECK(json->at("/happened/0/name")->text() == "old-cable");
}

TEST_CASE("a step that was made by hand reads so in both languages") {
  ScenarioBuilder builder = watchers(4);
  builder.step(10s, verbs::Split{sides({0, 1}, {2, 3})}, "hand-split-1");
  builder.step(20s, verbs::Crash{nodes({1})}, "hand-crash-2");
  builder.step(30s, verbs::Cut{sides({0}, {1})}, "hand-cut-1");
  const auto blueprint = builder.blueprint();
  CHECK(fault_title(FaultId{0}, *blueprint).en == "split by hand");
  CHECK(fault_title(FaultId{0}, *blueprint).es == "corte manual");
  CHECK(fault_title(FaultId{1}, *blueprint).es == "caída manual 2");
  CHECK(fault_title(FaultId{2}, *blueprint).es == "corte manual de enlace");
  CHECK(fault_title(FaultId{3}, *blueprint).es == "paso manual");
  CHECK(is_by_hand(FaultId{3}, *blueprint));
}

}  // namespace
