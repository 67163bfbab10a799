#include "sim/words/drop_text.hpp"

#include "tests/support/catch.hpp"

namespace {

using namespace netsplit;

TEST_CASE("a lost message is told with the fault or the target, and in Spanish its verb agrees") {
  const UserText cut{"«cable»", "«cable»"}, b{"«b»", "«b»"};
  CHECK(drop_text(Drop::cut, 1, cut).es == "se descartó por «cable»");
  CHECK(drop_text(Drop::cut, 3, cut).es == "se descartaron por «cable»");
  CHECK(drop_text(Drop::node_down, 2, {}, b).en == "dropped because «b» was down");
  CHECK(drop_text(Drop::node_down, 2).en == "dropped because the target was down");
  for (std::size_t drop = 0; drop < kDropKinds; ++drop) {
    const UserText text = drop_text(static_cast<Drop>(drop), 2, cut, b);
    CHECK_FALSE(text.en.empty());
    CHECK_FALSE(text.es.empty());
  }
}

}  // namespace
