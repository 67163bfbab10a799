// Reports of scenarios with many protocols, on a terminal of 80 columns.

#include <sstream>

#include "sim/base/display.hpp"
#include "sim/report/report.hpp"
#include "sim/report/report_text.hpp"
#include "tests/causes/told_file.hpp"

namespace netsplit::test {
namespace {

TEST_CASE("a report of many protocols fits 80 columns, and what it says of its lanes is whole") {
  for (const char* name : {"arena/3-2", "bank/3-2", "fallacies/1-reliable"}) {
    const ToldFile told(name);
    const RunReport report = make_report(told.simulation, told.story);
    for (const Language language : {Language::english, Language::spanish}) {
      std::istringstream text(to_text(report, {.language = language}));
      bool is_head = true;
      for (std::string line; std::getline(text, line);) {
        CAPTURE(name, line);
        // Commands are never broken.
        if (line.find("./netsplit ") == std::string::npos) CHECK(display_width(line) <= kPageWidth);
        is_head = is_head && line != "What happened" && line != "Qué pasó";
        if (is_head && line.find(", ") == std::string::npos) CHECK(line.find("…") == std::string::npos);
      }
    }
  }
}

TEST_CASE("what a fault acts on is whole where the table leaves it room") {
  const ToldFile told("lessons/zones");
  const RunReport report = make_report(told.simulation, told.story);
  REQUIRE_FALSE(report.faults.empty());
  const std::string text = to_text(report);
  for (const RunReport::Fault& fault : report.faults) CHECK(text.find(fault.scope.en) != std::string::npos);
}

TEST_CASE("what was measured ends at the right edge, beside a short sentence and a long one") {
  const ToldFile told("netsplits/two-halves");
  RunReport report = make_report(told.simulation, told.story);
  REQUIRE_FALSE(report.expected.empty());
  RunReport::Expected one = report.expected.front(), other = one;
  one.says = {"they agree", "están de acuerdo"};
  other.says = {"they agree on all that any of them was ever told, however late it came and whoever told it",
                ""};
  one.is_amount = other.is_amount = true;
  one.measured = other.measured = {"2.03 s", "2,03 s"};
  report.expected = {one, other};
  std::istringstream text(to_text(report));
  std::size_t ends = 0;
  for (std::string line; std::getline(text, line);)
    if (line.ends_with("2.03 s") && !line.starts_with("Result"))
      ends += display_width(line) == kPageWidth ? 1 : 0;
  CHECK(ends == 2);
}

}  // namespace
}  // namespace netsplit::test
