// Files of other programs, and of netsplit itself, that are given as a scenario.

#include <string>
#include <string_view>

#include "sim/run/library.hpp"
#include "sim/scenario/reader.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;

namespace {

std::string complaint(std::string_view text, Language language = Language::english) {
  Problems problems;
  const auto json = read_json(text, "f", problems);
  if (json) read_scenario(*json, "f", make_registry(), {}, problems);
  return problems.to_text(language);
}

constexpr std::string_view kNewScenario =
    ". It cannot be converted. To write a scenario, begin with `./netsplit new scenario NAME`; docs/reference/scenario-format.md describes the format.\n";

}  // namespace

TEST_CASE("a file of Docker Compose or Kubernetes is called so, in YAML and in JSON") {
  const std::string compose = "f: this is a Docker Compose file" + std::string(kNewScenario);
  CHECK(complaint("services:\n  db1: {image: postgres}\n") == compose);
  CHECK(complaint("# two databases\nversion: '3.8'\n\nservices:\n  db1:\n    image: postgres\n") == compose);
  CHECK(complaint(R"({"version": "3.8", "services": {"db1": {"image": "postgres"}}})") == compose);
  const std::string kubernetes = "f: this is a Kubernetes file" + std::string(kNewScenario);
  CHECK(complaint("---\napiVersion: v1\nkind: Pod\n") == kubernetes);
  CHECK(complaint(R"({"apiVersion": "apps/v1", "kind": "Deployment", "spec": {}})") == kubernetes);
  // A scenario in YAML only has to be converted.
  CHECK(complaint("length: 20s\nnodes:\n  services: {count: 3}\n").find("this is YAML. Write it as JSON.") !=
        std::string::npos);
}

TEST_CASE("a printed report and a trace are recognised") {
  CHECK(complaint("two halves: five nodes\nSeed 1, fingerprint a7fc (what the signs mean: --legend)\n")
            .starts_with("f: this is the printed report of a run"));
  CHECK(complaint("{\"t\":0,\"kind\":\"start\"}\n{\"t\":1,\"kind\":\"sent\"}\n")
            .starts_with("f: this is a trace"));
}

TEST_CASE("a history in EDN is not read") {
  for (const char* text : {"{:type :invoke, :f :write, :value [0 1], :process 0}\n{:type :ok}\n",
                           "[{:type :ok}]", "\n{ :index 0 }"})
    CHECK(
        complaint(text) ==
        "f: this is EDN, a history in the format of Jepsen. Such a history can be written (`run --history`), but not read.\n");
}

TEST_CASE("what another command reads is said to be that, in one line") {
  CHECK(complaint(R"({"format": 1, "fingerprint": "0", "replay": "netsplit run x.json", "groups": []})") ==
        "f: this is a report of `run --json`, not a scenario. `verify` repeats its run. So does the command "
        "under \"replay\".\n");
  CHECK(complaint(R"({"selfNode": "x@a:1", "members": []})").find("Use it with `decide`") !=
        std::string::npos);
  CHECK(complaint(R"({"self-address": "x@a:1", "members": []})").find("Use it with `decide`") !=
        std::string::npos);
  CHECK(complaint(R"({"sections": {}})").find("Run them with `conform`") != std::string::npos);
  CHECK(complaint(R"({"scenarios": ["a.json"]})").find("Run it with `batch --plan`") != std::string::npos);
  CHECK(complaint(R"({"sections": {}})", Language::spanish).find("Ejecútelos con `conform`") !=
        std::string::npos);
  // With nodes it is a scenario with a wrong name in it.
  CHECK(complaint(R"({"length": "20s", "nodes": {}, "services": {}})").find("/services") !=
        std::string::npos);
}
