// The comparison of two sets of runs, on values that the test makes up.

#include "sim/batch/shifts.hpp"

#include <string>

#include "sim/base/random.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::batch::shifts_test {

Series series(const char* key, const std::vector<double>& values, Gravity gravity = Gravity::none,
              std::uint64_t seed = 1) {
  Series made{{.key = key, .better = Better::less}, gravity};
  for (const double value : values) made.by_seed[seed++] = {value};
  return made;
}

Change change(std::vector<Series> before, std::vector<Series> after) {
  return changes_between({{"a", "", std::move(before)}}, {{"a", "", std::move(after)}}).at(0);
}

TEST_CASE("pairs show a small shift that the spread between seeds would hide") {
  const Series before = series("outage", {10, 30, 50, 70, 90});
  const std::vector<double> later = {11, 31.1, 50.9, 71, 91.05};
  CHECK(change({before}, {series("outage", later)}).direction == Direction::worse);
  CHECK(change({series("outage", later)}, {before}).direction == Direction::better);
  CHECK(change({before}, {series("outage", later, Gravity::none, 6)}).direction == Direction::same);
}

TEST_CASE("one new harm makes a fault worse, and outweighs a shorter outage") {
  const std::vector before{series("lost", {0, 0, 0, 0}, Gravity::lost_data),
                           series("outage", {40, 41, 42, 43})};
  const std::vector after{series("lost", {0, 0, 7, 0}, Gravity::lost_data),
                          series("outage", {20, 21, 22, 23})};
  CHECK(change(before, after).direction == Direction::worse);
  CHECK_FALSE(change(before, after).shifts.at(0).is_significant);
}

TEST_CASE("the gravest harm decides, and a fault whose harm may have grown is not better") {
  const Series never = series("lost", {0, 0, 0, 0}, Gravity::lost_data),
               lost = series("lost", {50, 60, 55, 58}, Gravity::lost_data);
  const Series whole = series("split", {0, 0, 0, 0}, Gravity::violation),
               split = series("split", {99, 98, 97, 99}, Gravity::violation);
  CHECK(change({split, never}, {whole, lost}).direction == Direction::better);
  CHECK(change({whole, lost}, {split, never}).direction == Direction::worse);
  CHECK(change({series("split", {1, 0, 0, 0}, Gravity::violation), series("outage", {40, 41, 42, 43})},
               {series("split", {1, 9, 0, 0}, Gravity::violation), series("outage", {20, 21, 22, 23})})
            .direction == Direction::same);
}

TEST_CASE("an expectation that always held, and now fails once, is worse") {
  const auto held = [](const std::vector<double>& values) {
    Series made = series("as-stated", values, Gravity::violation);
    made.column = {
        .kind = Column::Kind::as_stated, .key = "as-stated", .better = Better::more, .is_flag = true};
    return made;
  };
  CHECK(change({held({1, 1, 1})}, {held({1, 0, 1})}).direction == Direction::worse);
  CHECK(change({held({1})}, {held({0})}).direction == Direction::worse);
  CHECK(change({held({1, 0, 1})}, {held({1, 1, 1})}).direction == Direction::same);
}

TEST_CASE("equal sides differ in at most about 5 of 100 comparisons, however many measures they have") {
  constexpr int kTrials = 600;
  Stream random(3);
  for (const std::uint64_t other_seed : {1U, 100U}) {
    int alarms = 0;
    for (int trial = 0; trial < kTrials; ++trial) {
      const auto side = [&](std::uint64_t seed) {
        std::vector<Series> all;
        for (const char* key : {"a", "b", "c", "d", "e", "f", "g", "h"}) {
          std::vector<double> values(6);
          for (double& value : values) value = random.unit() + random.unit() + random.unit();
          all.push_back(series(key, values, Gravity::none, seed));
        }
        return all;
      };
      const std::vector<Series> before = side(1);
      alarms += change(before, side(other_seed)).direction == Direction::same ? 0 : 1;
    }
    CHECK(alarms < 0.08 * kTrials);
    CHECK(alarms > 0);
  }
}

}  // namespace netsplit::batch::shifts_test
