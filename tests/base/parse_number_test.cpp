#include "sim/base/parse_number.hpp"

#include <cstdint>

#include "tests/support/catch.hpp"

TEST_CASE("a number is the whole text, and fits its type") {
  using netsplit::parse_number;
  CHECK(parse_number<std::uint8_t>("255") == 255);
  CHECK(parse_number<int>("-ff", 16) == -255);
  CHECK(parse_number<double>("2.5e1") == 25.0);
  for (const char* text : {"", "256", "-1", "1-9", " 1", "1 ", "+1", "1.0"})
    CHECK_FALSE(parse_number<std::uint8_t>(text));
}

TEST_CASE("taking a number leaves the rest, and a failure leaves everything") {
  std::string_view text = "300ms";
  CHECK_FALSE(netsplit::take_number<std::uint8_t>(text));
  CHECK(text == "300ms");
  CHECK(netsplit::take_number<int>(text) == 300);
  CHECK(text == "ms");
}
