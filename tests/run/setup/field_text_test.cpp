#include "sim/run/setup/field_text.hpp"

#include "sim/run/setup/blueprint.hpp"
#include "tests/run/watchers.hpp"
#include "tests/support/catch.hpp"

namespace {

using namespace netsplit;
using namespace netsplit::test;

constexpr Language kEnglish = Language::english, kSpanish = Language::spanish;

TraceField number(const char* name, std::int64_t value) { return {name, Value::quantity(Unit::none, value)}; }

TEST_CASE("in a sentence the last node of a list follows an \"and\"") {
  const auto blueprint = watchers(9).blueprint();
  const auto first = [](std::uint32_t count) {
    NodeSet nodes;
    for (std::uint32_t n = 0; n < count; ++n) nodes.push_back(NodeId{n});
    return nodes;
  };
  CHECK(list_in_sentence(first(1), *blueprint, kEnglish) == "n1");
  CHECK(list_in_sentence(first(2), *blueprint, kSpanish) == "n1 y n2");
  CHECK(list_in_sentence(first(4), *blueprint, kEnglish) == "n1, n2, n3 and n4");
  CHECK(list_in_sentence(first(4), *blueprint, kSpanish) == "n1, n2, n3 y n4");
  CHECK(list_in_sentence(first(9), *blueprint, kSpanish, 6) == "n1, n2, n3, n4, n5, n6 y 3 más");
  CHECK(list_nodes(first(4), *blueprint, kEnglish) == "n1, n2, n3, n4");
}

TEST_CASE("a sentence has other words if a field names the node itself") {
  const auto blueprint = watchers(2).blueprint();
  const auto told = [&](const char* peer) {
    return fill("{node} downs {peer=node:itself|{peer}}", "n1", {{"peer", Value::text(peer)}}, *blueprint,
                kEnglish);
  };
  CHECK(told("n1") == "n1 downs itself");
  CHECK(told("n2") == "n1 downs n2");
}

TEST_CASE("words of a sentence go with one number, or with two that may be the same") {
  const auto blueprint = watchers(2).blueprint();
  const auto told = [&](std::int64_t done, std::int64_t count) {
    return fill("{done=count:{count:it is|all are}|{done:one is|{done} are|none is}} done", "n1",
                {number("done", done), number("count", count)}, *blueprint, kEnglish);
  };
  CHECK(told(1, 1) == "it is done");
  CHECK(told(5, 5) == "all are done");
  CHECK(told(0, 5) == "none is done");
  CHECK(told(1, 5) == "one is done");
  CHECK(told(4, 5) == "4 are done");
  CHECK(fill("{node}: {nodes:it is|they are} {what} {done=what:a|b}", "n1", {number("done", 1)}, *blueprint,
             kEnglish) == "n1: it is {what} {done=what:a|b}");
}

}  // namespace
