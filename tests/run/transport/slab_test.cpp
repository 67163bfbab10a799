#include "sim/run/transport/slab.hpp"

#include <cstdint>
#include <string>

#include "tests/support/catch.hpp"

namespace netsplit {

TEST_CASE("a slab in blocks keeps its numbers, and a copy grows by itself") {
  Slab<std::string, BlockList<std::string>> slab;
  for (std::uint32_t i = 0; i < 70; ++i) REQUIRE(slab.add(std::to_string(i)) == i);
  auto copy = slab;
  CHECK(slab.take(32) == "32");
  CHECK(slab.add("again") == 32);
  for (std::uint32_t i = 70; i < 200; ++i) REQUIRE(copy.add(std::to_string(i)) == i);
  for (std::uint32_t i = 0; i < 200; ++i) CHECK(copy[i] == std::to_string(i));
  CHECK(slab[32] == "again");
  CHECK(slab.add("last") == 70);
}

}  // namespace netsplit
