// Guesses at a question, compared with the answer that a run gives.

#include <chrono>

#include "sim/course/quiz.hpp"
#include "tests/course/typed_answers.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;
using netsplit::course::is_right;
using namespace std::chrono_literals;

namespace {

Question of_number(double within) {
  return {{"How long?", ""}, Question::Number{{}, Probability{within}}, 1};
}

Answer answer_of(Value value) { return {.right = {"it", ""}, .value = std::move(value)}; }

}  // namespace

TEST_CASE("a time may be typed as people write it, and be off by as much as the question allows") {
  const Question question = of_number(0.1);
  const Answer answer = answer_of(Value::quantity(Unit::duration, Duration{20s}.count()));
  for (const char* right : {"20", "20 s", "19", "21,5 s", "20000ms"})
    CHECK(is_right(question, answer, std::string(right)) == true);
  for (const char* wrong : {"17", "23 s", "20 ms", "20 min"})
    CHECK(is_right(question, answer, std::string(wrong)) == false);
  for (const char* none : {"", "long", "20 MB"}) CHECK_FALSE(is_right(question, answer, std::string(none)));
}

TEST_CASE("a share may be typed with its sign or without") {
  const Question question = of_number(0.2);
  const Answer answer = answer_of(Value::quantity(Unit::proportion, 250'000'000'000));
  CHECK(is_right(question, answer, std::string("25")) == true);
  CHECK(is_right(question, answer, std::string("27 %")) == true);
  CHECK(is_right(question, answer, std::string("50%")) == false);
}

TEST_CASE("a count is right to the unit where nothing else is allowed") {
  const Question question = of_number(0);
  const Answer answer = answer_of(Value::count(50));
  CHECK(is_right(question, answer, std::string("50")) == true);
  CHECK(is_right(question, answer, std::string("51")) == false);
}

TEST_CASE("a price may be typed without its currency") {
  const Question question = of_number(0.1);
  const Answer answer = answer_of(Value::quantity(Unit::money, 21'000'000));
  CHECK(is_right(question, answer, std::string("20")) == true);
  CHECK(is_right(question, answer, std::string("20 USD")) == true);
  CHECK(is_right(question, answer, std::string("30")) == false);
}

TEST_CASE("a point or a comma before three digits of a count separates thousands") {
  const Question question = of_number(0);
  for (const char* typed : {"1.000", "1,000", "1 000"}) {
    CHECK(is_right(question, answer_of(Value::count(1000)), std::string(typed)) == true);
    CHECK(is_right(question, answer_of(Value::count(1)), std::string(typed)) == false);
  }
}

TEST_CASE("each answer of the table of typed answers gets its verdict") {
  for (const tests::TypedAnswer& row : tests::typed_answers()) {
    INFO(row.typed);
    const auto verdict =
        is_right(of_number(0), answer_of(Value::quantity(row.truth.unit, row.truth.value)), row.typed);
    CHECK(row.verdict == (!verdict ? "refused" : *verdict ? "right" : "wrong"));
  }
}
