// The HOCON reader against the specification, and its limits.

#include "sim/clusters/config/hocon.hpp"

#include <fmt/format.h>

#include "sim/scenario/json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace netsplit::config {
namespace {

using Catch::Matchers::StartsWith;
using Files = std::map<std::string, std::string>;

Json as_json(const Hocon& value) {
  if (value.kind == Hocon::Kind::unresolved) throw BadInput("unresolved", {});
  if (value.kind == Hocon::Kind::null) return {};
  if (value.kind == Hocon::Kind::text) return value.text;
  Json json = value.kind == Hocon::Kind::list ? Json::array() : Json::object();
  for (const Hocon& item : value.items) json.push(as_json(item));
  for (const auto& [key, member] : value.members)
    if (member.kind != Hocon::Kind::absent) json.add(key, as_json(member));
  return json;
}

/// Returns the warnings and the value, or the error.
std::string result_of(const std::string& text, const Files& others = {}) {
  const auto load = [&](const std::string& path) {
    return others.contains(path) ? std::optional(others.at(path)) : std::nullopt;
  };
  try {
    Problems warnings;
    const Json json = as_json(read_hocon({{"conf/main.conf", text}}, {load, {{"GIVEN", "7s"}}}, warnings));
    return warnings.to_text(Language::english) + to_json_text(json);
  } catch (const BadInput& error) {
    return "refused: " + error.problems().to_text(Language::english);
  }
}

bool says(const std::string& text, const std::string& part) { return text.find(part) != std::string::npos; }

TEST_CASE("the cases of the specification give the values of Typesafe Config") {
  Problems problems;
  const auto file = read_json_file(tests::source_dir() + "/tests/data/hocon/cases.json", problems);
  REQUIRE(file);
  REQUIRE(file->find("cases")->items().size() > 50);
  for (const Json& one : file->find("cases")->items()) {
    INFO(to_json_text(one));
    const std::string result = result_of(one.items()[1].text());
    if (one.items()[2].is_null()) CHECK_THAT(result, StartsWith("refused"));
    else CHECK(result == to_json_text(one.items()[2]));
  }
}

TEST_CASE("an include merges at its place, and its substitutions look there first") {
  const Files files{{"conf/part.conf", "x = 1, y = ${x}, z = ${top}"},
                    {"conf/part.properties", "w.v=a:b\nx=0"}};
  CHECK(result_of("top = t, a { y = 0, include \"part\" }, a.x = 2", files) ==
        R"({"a":{"w":{"v":"a:b"},"x":"2","y":"2","z":"t"},"top":"t"})");
  CHECK(result_of("top = t, include required(classpath(\"/part.conf\"))", files) ==
        R"({"top":"t","x":"1","y":"1","z":"t"})");
}

TEST_CASE("a missing include is a warning, and a URL is neither fetched nor shown") {
  CHECK(says(result_of("include required(\"gone\")"), "the include \"gone\" was not found"));
  const std::string result = result_of("include url(\"http://me:hunter2@example.invalid/\")\na = 1");
  CHECK(says(result, "does not fetch"));
  CHECK(result.ends_with(R"({"a":"1"})"));
  CHECK(!says(result, "hunter2"));
}

TEST_CASE("variables come from the caller, and not from the environment") {
  CHECK(result_of("a = ${GIVEN}, b = ${?PATH}") == R"({"a":"7s"})");
}

TEST_CASE("cycles, deep nesting and exploding substitutions are refused") {
  CHECK(says(result_of("include \"a\"", {{"conf/a.conf", "include \"../conf/a\""}}), "makes a cycle"));
  CHECK(says(result_of("a = " + std::string(100'000, '[')), "levels deep"));
  std::string objects, doubling = "a0 = x\n", chain = doubling;
  for (int i = 0; i < 1000; ++i) objects += "a { ";
  for (int i = 1; i < 60; ++i) doubling += fmt::format("a{0} = ${{a{1}}}${{a{1}}}\n", i, i - 1);
  for (int i = 1; i < 1000; ++i) chain += fmt::format("a{} = ${{a{}}}\n", i, i - 1);
  CHECK(says(result_of(objects), "levels deep"));
  CHECK(says(result_of(doubling), "too large"));
  CHECK(says(result_of(chain), "too deeply"));
}

TEST_CASE("a duration without a unit is in milliseconds, and m means minutes") {
  using namespace std::chrono_literals;
  CHECK(hocon_duration("20") == 20ms);
  CHECK(hocon_duration("30m") == 30min);
  CHECK(hocon_duration(" 1.5 seconds") == 1500ms);
  for (const char* wrong : {"", "s", "2min", "3 S", "-1s", "1e30d", "nan"}) CHECK(!hocon_duration(wrong));
}

}  // namespace
}  // namespace netsplit::config
