// check and describe on scenarios that ask.

#include "tests/cli/program.hpp"

#include "tests/support/catch.hpp"

using namespace netsplit::tests;

namespace {

/// small_scenario() with a question at 12 s: whether b suspects a, c or nobody at this time.
std::string asking(const std::string& at, const std::string& more = "") {
  const std::string options = R"({"says": {"en": "only a", "es": "solo de a"}, "if": {"at": ")" + at +
                              R"(", "that": "b.suspects == {a}"}},
         {"says": {"en": "a and c", "es": "de a y c"}, "if": {"at": ")" +
                              at + R"(", "that": "b.suspects == {a, c}"}})";
  return replaced(
      small_scenario(), "  \"variants\"",
      R"(  "bookmarks": [{"at": "12s", "ask": {"en": "Whom will b suspect?", "es": "¿De quién sospechará b?"},
      "options": [)" +
          options + more + "]}],\n  \"variants\"");
}

const std::string kOrNobody =
    R"(, {"says": {"en": "nobody", "es": "de nadie"}, "if": {"at": "18s", "that": "b.suspects == {}"}})";

}  // namespace

TEST_CASE("check fails where a question has no answer, and names it and the cause") {
  const Folder folder;
  const std::string file = folder.file("asks.json", asking("18s"));
  const Ended ended = call({"check", file});
  INFO(ended.out << ended.err);
  CHECK(ended.code == 1);
  CHECK(has(unwrapped(ended.out), "question at 12 s «Whom will b suspect?»: none of"));
  CHECK(begins(ended.out, "FAILED  asks  variant patient  question"));  // there b suspects nobody
  CHECK(ends(ended.out, "\n1 of 2 runs failed.\n"));
  CHECK(has(unwrapped(call({"check", file, "--lang", "es"}).out), "«¿De quién sospechará b?»: no se"));
}

TEST_CASE("check passes where each variant has its own answer, and shows it to who asks for it") {
  const Folder folder;
  const std::string file = folder.file("asks.json", asking("18s", kOrNobody));
  const Ended silent = call({"check", file});
  INFO(silent.out << silent.err);
  CHECK(silent.code == 0);
  CHECK(silent.out == "2 runs of 1 scenario: all as expected\n");
  CHECK_FALSE(has(silent.out, "only a"));
  const Ended told = call({"check", file, "--answers"});
  CHECK(told.code == 0);
  CHECK(has(told.out, "12 s  Whom will b suspect?\n          → only a\n"));
  CHECK(has(told.out, "→ nobody"));
  CHECK(has(call({"check", file, "--answers", "--lang", "es"}).out, "→ solo de a"));
}

TEST_CASE("answers come of a run") {
  const Folder folder;
  const Ended ended = call({"check", folder.file("asks.json", asking("18s")), "--answers", "--static"});
  CHECK(ended.code == 2);
  CHECK(has(ended.err, "--static runs nothing"));
}

TEST_CASE("a mistake in a question is one of the scenario, for every verb") {
  const Folder folder;
  const std::string file =
      folder.file("wrong.json", replaced(asking("18s"), "b.suspects == {a}\"", "b.suspect == {a}\""));
  for (const std::string verb : {"run", "check", "describe"}) {
    const Ended ended = call({verb, file});
    INFO(ended.err);
    CHECK(ended.code == 2);
    CHECK(has(ended.err, "/bookmarks/0/options/0/if/that"));
    CHECK(has(ended.err, "Did you mean suspects?"));
  }
}

TEST_CASE("describe lists the questions without their answers, and a run passes over them") {
  const Folder folder;
  const std::string asks = folder.file("asks.json", asking("18s", kOrNobody));
  const Ended ended = call({"describe", asks});
  INFO(ended.out << ended.err);
  CHECK(has(
      ended.out,
      "\nQuestions\n  12 s  Whom will b suspect?\n        – only a\n        – a and c\n        – nobody\n"));
  CHECK(has(call({"describe", asks, "--lang", "es"}).out, "– de nadie"));
  const std::string silent = folder.file("other/asks.json", small_scenario());
  const auto told = [](const std::string& file) {
    return call({"run", file}, {.from = std::filesystem::path(file).parent_path().string()});
  };
  CHECK(told(asks).code == told(silent).code);
  CHECK_FALSE(has(told(asks).out, "Whom"));
}
