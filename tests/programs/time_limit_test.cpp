#include "sim/course/given_answer.hpp"
#include "sim/grading/marking.hpp"
#include "tests/support/catch.hpp"

namespace time_limit_test {

using namespace netsplit;
using namespace netsplit::grading;

TEST_CASE("a program that exceeds the time limit of grade stays unmarked") {
  const course::GivenAnswer program{.option_id = ".py", .answer = UserText("import sys; sys.stdin.read()")};
  const ProgramRules rules{.mode = ProgramRules::Mode::unconfined,
                           .clock = [seconds = 0.0]() mutable { return seconds += 1000; }};
  const Mark mark = mark_program({}, program, rules);
  CHECK(mark.state == Mark::State::unmarked);
  CHECK(mark.reason.en.starts_with("not marked: the program did not finish within 120 s."));
}

}  // namespace time_limit_test
