// Who is to blame, by what came out in the same run without each fault.

#include <vector>

#include "sim/explain/blame.hpp"
#include "tests/support/catch.hpp"

namespace culprits_test {
namespace {

using namespace netsplit;

constexpr FaultId kCut{0}, kPause{1};

std::vector<FaultId> blamed(const std::vector<TriedWithout>& tried, bool fails_without_all) {
  return culprits(tried, [=] { return fails_without_all; });
}

TEST_CASE("a fault without which it fails as well is no cause") {
  CHECK(blamed({{kCut, false, 0}, {kPause, true, 9}}, false) == std::vector{kCut});
  CHECK(blamed({{kCut, true, 9}}, false).empty());
  CHECK(blamed({{kCut, true, 9}, {kPause, true, 3}}, true).empty());
  CHECK(blamed({}, true).empty());
}

TEST_CASE("of faults that would each do, or that it took together, the one that cost most is to blame") {
  CHECK(blamed({{kCut, true, 878}, {kPause, true, 0}}, false) == std::vector{kCut});
  CHECK(blamed({{kCut, false, 3}, {kPause, false, 40}}, false) == std::vector{kPause});
  CHECK(blamed({{kCut, false, 0}, {kPause, false, 0}}, false) == std::vector{kCut, kPause});
}

}  // namespace
}  // namespace culprits_test
