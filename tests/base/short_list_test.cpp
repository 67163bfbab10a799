#include "sim/base/short_list.hpp"

#include <cstddef>
#include <random>
#include <vector>

#include "tests/support/catch.hpp"

namespace netsplit {
namespace {

template <std::size_t Inside>
void compare_short_list_with_vector(unsigned seed) {
  std::mt19937 draw(seed);
  ShortList<int, Inside> list;
  std::vector<int> expected;
  for (int step = 0; step < 2000; ++step) {
    // The list grows and shrinks in turns, so that it crosses its inside capacity in both directions.
    const bool grows = step / 25 % 2 == 0;
    if (expected.empty() || draw() % 10 < (grows ? 7U : 2U)) {
      list.push_back(step);
      expected.push_back(step);
    } else if (draw() % 2 == 0) {
      list.pop_front();
      expected.erase(expected.begin());
    } else {
      const auto position = static_cast<std::ptrdiff_t>(draw() % expected.size());
      list.erase(list.begin() + position);
      expected.erase(expected.begin() + position);
    }
    const ShortList<int, Inside> copy = list;
    REQUIRE(copy.to_vector() == expected);
  }
}

TEST_CASE("a short list holds the same elements as a vector after random changes") {
  compare_short_list_with_vector<1>(1);
  compare_short_list_with_vector<3>(2);
}

}  // namespace
}  // namespace netsplit
