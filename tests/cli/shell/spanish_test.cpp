// What is said in Spanish is Spanish throughout, also what protocols call things; what one types keeps its
// name.

#include <string>

#include "tests/cli/program.hpp"

#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit::tests;

namespace {

std::string scenario_told(const std::string& name) { return source_dir() + "/scenarios/" + name + ".json"; }

/// Reports break lines and have columns.
std::string in_spanish(std::vector<std::string> words) {
  words.insert(words.end(), {"--lang", "es"});
  const Ended ended = call(words);
  INFO(ended.err);
  CHECK(ended.err.empty());
  return unwrapped(ended.out);
}

}  // namespace

TEST_CASE("lost messages have their Spanish names, and the sentence agrees with their number and gender") {
  const std::string reliable = scenario_told("fallacies/1-reliable");
  CHECK(has(in_spanish({"run", reliable}), "un recibo se perdió en el enlace"));
  CHECK(has(in_spanish({"why", reliable, "1", "--details"}), "se perdieron en el enlace"));
  CHECK(
      has(in_spanish({"run", scenario_told("lessons/health-checks"), "--set", "server.transport=datagrams"}),
          " peticiones se descartaron por «corte»"));
  const std::string why = in_spanish({"why", scenario_told("netsplits/two-halves"), "1", "--details"});
  CHECK(has(why, "porque no llegaron 3 latidos de «b» a «d»"));
  CHECK(has(why, "los mensajes se descartaron por «corte», que actuó de los 30 s a los 90 s"));
}

TEST_CASE("files and what one types keep the declared names, and describe has both") {
  CHECK(has(in_spanish({"run", scenario_told("fallacies/1-reliable"), "--trace", "-"}),
            "\"message\":\"receipt\""));
  CHECK(has(in_spanish({"describe", "heartbeat"}), "beat (latido)"));
  CHECK(has(call({"describe", "heartbeat", "--lang", "en"}).out, "  heartbeat  beat\n"));
}

TEST_CASE("a strategy's decision is told in words, with the name that Akka and Pekko have for it") {
  const std::string arena = scenario_told("arena/3-2");
  const std::string run = in_spanish({"run", arena});
  CHECK(has(
      run,
      "«a» decide dar de baja a su propio lado: «a» y «b», porque este lado es minoría: 2 de 5 (down-reachable)"));
  CHECK(has(
      run,
      "«c» decide dar de baja a los nodos inalcanzables: «a» y «b», porque este lado es mayoría: 3 de 5 (down-unreachable)"));
}

TEST_CASE("the reason that several nodes share is told of several") {
  const std::string strategy = "split-brain.strategy=keep-oldest";
  const std::vector<std::string> words{"run",   scenario_told("arena/3-2"),      "--set", strategy,
                                       "--set", "membership.transport=datagrams"};
  CHECK(has(in_spanish(words), "«d» y «e» se apagan, porque los dieron de baja"));
  CHECK(has(unwrapped(call(words).out), "d and e shut down, because they were downed"));
}

TEST_CASE("a fault whose title names its node does not name it twice") {
  const std::string run = in_spanish({"run", scenario_told("bank/in-flight")});
  CHECK(has(run, "empieza «muerte de c»"));
  CHECK_FALSE(has(run, "muerte de c c "));
}
