// Links and sides as people type and paste them.

#include <string>

#include "sim/scenario/pairs.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;

namespace {

std::string hint_for(std::string_view text, PairForms forms) {
  NodeNames names;
  for (const char* name : {"a", "b", "c", "d", "e"}) names.add(name);
  const auto pairs = parse_pairs(text, names, forms);
  return pairs ? "read" : pairs.error().hint.en;
}

}  // namespace

TEST_CASE("links with typeset signs are refused with the text that has plain ones") {
  constexpr PairForms kLinks{.sides = false, .nodes = true};
  CHECK(hint_for("a - c", kLinks) == "read");
  for (const char* typed : {"a – c", "a—c", "a <-> c", "a ↔ c", "a <=> c"}) {
    INFO(typed);
    CHECK(hint_for(typed, kLinks) == "write \"a - c\"");
  }
  for (const char* typed : {"a → c", "a→c", "a => c", "a –> c", "a --> c"}) {
    INFO(typed);
    CHECK(hint_for(typed, kLinks) == "write \"a -> c\"");
  }
  CHECK(hint_for("a…e", kLinks) == "write \"a..e\"");
}

TEST_CASE("between sides a dash is proposed as a bar where no link can stand") {
  constexpr PairForms kSides{.one_way = false, .between = false};
  CHECK(hint_for("a…b – c…e", kSides) == "write \"a..b | c..e\"");
  CHECK(hint_for("a, b │ c..e", kSides) == "write \"a, b | c..e\"");
  CHECK(hint_for("a – x", kSides).find("a | x") == std::string::npos);
  CHECK(hint_for("a – c | d..e", kSides) == "write \"a..c | d..e\"");
}
