// Sizes of nodes: their speed, their price, and the step that changes them.

#include <fmt/format.h>

#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/run_text.hpp"

namespace sizes_test {

using netsplit::test::check_finally;
using netsplit::test::errors_in;

namespace {

constexpr const char* kPriceList =
    R"("cost": {"node-hour": "1USD", "sizes": {"small": {"cores": 1, "hour": "10USD"}, "big": {"cores": 8, "hour": "100USD"}}},)";

/// One request in 10 s, for an hour, to a server that needs 1 s on one core.
std::string one_server(const std::string& group, const std::string& timeline = "",
                       const std::string& cost = kPriceList) {
  return fmt::format(R"("length": "1h", "network": {{"delay": "0ns"}}, {} "timeline": [{}], "nodes": {{
    "users": {{"stack": [{{"load": {{"rate": "6/min", "arrivals": "steady", "targets": "web"}}}}]}},
    "web": {{{} "stack": [{{"server": {{"service": "1s"}}}}]}}}})",
                     cost, timeline, group);
}

}  // namespace

TEST_CASE("cores shorten all work but the serial share, and crosstalk adds to it") {
  check_finally(one_server(R"("size": "big",)"), {"mean(load.response) == 125ms"});
  check_finally(one_server(R"("size": "big", "serial": "20%",)"), {"mean(load.response) == 300ms"});
  check_finally(one_server(R"("size": "big", "serial": "20%", "crosstalk": "1%",)"),
                {"mean(load.response) == 370ms"});
  check_finally(one_server(R"("size": "big",)", R"({"at": "0s", "slow": "web", "factor": 2})"),
                {"max(load.response) == 250ms"});
}

TEST_CASE("a node with a size costs its own price, and only while it is up") {
  check_finally(one_server(R"("size": "small",)"), {"cost.nodes == 11USD", "cost.hourly == 11USD"});
  check_finally(one_server(R"("size": "small",)", R"({"at": "30min", "crash": "web"})"),
                {"cost.nodes == 6USD", "cost.hourly == 1USD"});
  check_finally(one_server(R"("size": "small", "absent": true,)", R"({"at": "45min", "join": "web"})"),
                {"cost.nodes == 3.5USD"});
  check_finally(one_server(R"("size": "48xlarge",)", "", R"("cost": {"sizes": "aws-m7i"},)"),
                {"cost.nodes == 9.6768USD"});
}

TEST_CASE("a resize takes the node out of service, and it comes back with the new speed and price") {
  check_finally(
      one_server(R"("size": "small",)", R"({"at": "30min", "resize": "web", "to": "big", "away": "6min"})"),
      {"cost.nodes == 46USD", "cost.hourly == 101USD", "request.unknown >= 35", "request.unknown <= 37",
       "min(load.response) == 125ms", "max(load.ok.response) == 1s"});
  check_finally(
      one_server(
          "",
          R"({"at": "10min", "crash": "web", "for": "20min"}, {"at": "15min", "resize": "web", "to": "big", "away": "1h"})"),
      {"web.up", "cost.hourly == 101USD"});
}

TEST_CASE("a size that the price list lacks is an error that names the fix") {
  const auto has = [](const std::string& errors, const char* part) {
    return errors.find(part) != std::string::npos;
  };
  CHECK(has(errors_in(one_server(R"("size": "huge",)")),
            R"(Choose one of "small", "big", or write a price list with "huge")"));
  CHECK(has(errors_in(one_server("", R"({"at": "1s", "resize": "web", "to": "huge"})")),
            R"(has no size "huge")"));
  CHECK(has(errors_in(one_server(R"("size": "big",)", "", "")), "needs a price list"));
  CHECK(has(errors_in(one_server("", "", R"("cost": {"sizes": "aws"},)")), "aws-m7i"));
  CHECK(has(errors_in(one_server("", "", R"("cost": {"sizes": {"none": {"cores": 0}}},)")),
            "/cost/sizes/none/cores"));
}

}  // namespace sizes_test
