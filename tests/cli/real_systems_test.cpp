// Scenarios whose expectations state the results of real programs. docs/trust/validation.md has the sources.

#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace {

void check_data_folder(const std::string& folder, const std::string& count) {
  const netsplit::tests::Ended ended =
      netsplit::tests::call({"check", netsplit::tests::source_dir() + "/tests/data/" + folder});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 0);
  CHECK(ended.out.find(count) != std::string::npos);
}

}  // namespace

TEST_CASE("services, databases and pods meet faults as the real programs do") {
  check_data_folder("real-systems", "24 runs of 22 scenarios");
}

TEST_CASE("Patroni, repmgr, Sentinel and Mnesia meet faults as the real programs do") {
  check_data_folder("failover", "65 runs of 45 scenarios");
}

TEST_CASE("public incidents of databases end as reported") {
  check_data_folder("failover-incidents", "6 scenarios");
}

TEST_CASE("a restarted minority founds a second cluster exactly where the rules of Bootstrap allow it") {
  check_data_folder("deploys", "12 scenarios");
}

// 27 of 30 pairs of real nodes lost the connection.
TEST_CASE("a cut of 5.5 s usually ends a connection with a net-ticktime of 8 s", "[slow]") {
  const std::string file = netsplit::tests::source_dir() + "/tests/data/real-systems/beam-short-cut.json";
  int lost = 0;
  for (int seed = 1; seed <= 100; ++seed)
    lost += netsplit::tests::call({"check", file, "--seed", std::to_string(seed)}).code == 0 ? 1 : 0;
  CHECK(lost >= 75);
  CHECK(lost < 100);
}
