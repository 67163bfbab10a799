// The pages of --help are reached in both ways that people try.

#include "tests/cli/program.hpp"

#include "tests/support/catch.hpp"

using namespace netsplit::tests;

TEST_CASE("help VERB is VERB --help") {
  CHECK(call({"help", "run"}).out == call({"run", "--help"}).out);
  CHECK(call({"--lang", "es", "help", "why"}).out == call({"why", "--help", "--lang", "es"}).out);
  CHECK(call({"help", "help"}).out == call({"--help"}).out);
  CHECK(has(call({"help", "rnu"}).err, "Did you mean run?"));
}
