// JSON as people save and type it reads as the clean file does; what is wrong in it is told at once.

#include <fmt/format.h>

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/json.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit;

namespace {

constexpr std::string_view kClean =
    "{\n  \"name\": \"señal // #1\",\n  \"a\": [1, 2],\n  \"b\": {\"c\": \"/* no */\"}\n}\n";

Json read_good(std::string_view bytes) {
  Problems problems;
  const auto json = read_json(bytes, "f", problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(json.has_value());
  REQUIRE(problems.empty());
  return *json;
}

std::vector<std::string> lines_about(std::string_view text) {
  Problems problems;
  read_json(text, "f", problems);
  std::vector<std::string> lines;
  for (const Problem& problem : problems.sorted()) lines.push_back(problem.to_text(Language::english));
  return lines;
}

/// Two bytes a unit, the text being within the first plane.
std::string as_utf16(std::u16string_view text, bool big_endian) {
  std::string bytes;
  for (const char16_t unit : text) {
    const char high = static_cast<char>(unit >> 8U);
    const char low = static_cast<char>(unit & 0xFFU);
    bytes += big_endian ? high : low;
    bytes += big_endian ? low : high;
  }
  return bytes;
}

std::string with_line_ends(std::string_view text, std::string_view end) {
  std::string result;
  for (const char c : text) {
    if (c == '\n') result += end;
    else result += c;
  }
  return result;
}

}  // namespace

TEST_CASE("every encoding and line end of one text gives the same value, at the same places") {
  const Json clean = read_good(kClean);
  CHECK(clean.find("name")->text() == "señal // #1");
  for (const std::string_view marks : {"\xEF\xBB\xBF", "\xEF\xBB\xBF\xEF\xBB\xBF"}) {
    const Json marked = read_good(std::string(marks) + std::string(kClean));
    CHECK(marked == clean);
    CHECK(marked.find("b")->place() == clean.find("b")->place());
  }
  for (const std::string_view end : {"\r\n", "\r"}) {
    const Json json = read_good(with_line_ends(kClean, end));
    CHECK(json == clean);
    CHECK(json.find("b")->place() == clean.find("b")->place());
  }
  constexpr std::u16string_view kText = u"{\"a\": \"señal\"}";
  const Json small = read_good("{\"a\": \"señal\"}");
  for (const bool big_endian : {false, true}) {
    Problems without_mark;
    CHECK_FALSE(read_json(as_utf16(kText, big_endian), "f", without_mark));
    CHECK(read_good(as_utf16(u"\xFEFF", big_endian) + as_utf16(kText, big_endian)) == small);
  }
}

TEST_CASE("comments and commas that stay behind change neither the value nor its places") {
  const Json json = read_good(
      "// añadido\n{ # más\n  \"name\": \"señal // #1\", /* ñ\n */ \"a\": [1, 2, /* 3 */],\n"
      "  \"b\": {\"c\": \"/* no */\", // last\n  },\n}\n# end");
  CHECK(json == read_good(kClean));
  CHECK(json.place() == Place{2, 1});
  CHECK(json.find("a")->place() == Place{4, 10});
  CHECK(read_good("[/*ñ*/1]").items()[0].place() == Place{1, 7});
}

TEST_CASE("what we write is strict, whatever was read") {
  CHECK(to_json_text(read_good("{\"a\": [1,], /* x */}")) == R"({"a":[1]})");
}

TEST_CASE("a value on the command line is a text unless it is strict JSON") {
  CHECK(json_or_text("5 // x") == Json("5 // x"));
  CHECK(json_or_text("\xEF\xBB\xBF{}") == Json::object());
  CHECK(json_or_text("[1,]") == Json("[1,]"));
}

TEST_CASE("all that is wrong is told at once, at its own place, where it is plain what was meant") {
  CHECK(lines_about("{name: 'x', \"length\": 20s, \"loss\": .5, \"up\": True,\n \"a\": 1\n \"b\": “z”}") ==
        std::vector<std::string>{
            R"(f:1:2: name is not in double quotes. Write "name".)",
            R"(f:1:8 /name: a string has single quotes. Write double quotes: ")",
            R"(f:1:23 /length: 20s is not a number. Write "20s".)",
            "f:1:36 /loss: .5 is not a number. Write 0.5",
            "f:1:46 /up: True is not a JSON value. Write true.",
            "f:3:2: expected a comma or '}' after the value, found \"b\". A comma is missing on line 2",
            "f:3:7 /b: a string has typographic quotes: “. Write double quotes: \"",
        });
  // Where it is not plain, the reading ends.
  CHECK(lines_about("{a: 1, \"b\"; 2, c: 3}").size() == 2);
  // A line for each, up to a limit, and in no more time than the text deserves.
  std::string many = "[";
  for (int i = 0; i < 1000; ++i) many += fmt::format("{}ms,\n", i);
  CHECK(lines_about(many + "0]").size() == 51);
}

TEST_CASE("comments are told from commas that stay behind") {
  CHECK(has_comments("{\"a\": 1} // one"));
  CHECK(has_comments("/* two */ {}"));
  CHECK_FALSE(has_comments("{\"a\": \"http://x\",}"));
}

TEST_CASE("a file of another kind is called by its name") {
  const auto first = [](std::string_view text) { return lines_about(text).at(0); };
  CHECK(first("# ours\nlength: 20s\nnodes:\n  member: {count: 3}\n") ==
        "f: this is YAML. Write it as JSON. A tool such as yq converts it.");
  CHECK(first("---\nlength: 20s\n").find("f: this is YAML") == 0);
  CHECK(first("# Notes\n\nmy own page\n") == "f: this is plain text. Write a JSON file.");
  CHECK(first("file.json\tbase\t1\n").find("f: this is plain text") == 0);
  CHECK(
      first("HTTP/1.1 200 OK\r\nServer: x\r\n\r\n{}") ==
      "f: the file begins with the headers of an HTTP response. Keep only the part below them. With curl, leave out -i");
  CHECK(first("# My split\n\nSee below.\n\n```json\n{}\n```\n") ==
        "f: this is Markdown. Keep only the part between the ``` lines.");
  CHECK(first("<?xml version=\"1.0\"?>\n<graphml/>")
            .find("f: this is GraphML, a network. Use it as the topology") == 0);
  CHECK(first("<!DOCTYPE html>") == "f: this is XML or HTML. Write a JSON file.");
  CHECK(
      first("{\"a\": 1}\n{\"a\": 2}\n") ==
      "f:2:1: expected nothing more after the end of the value, found '{'. A file contains a single value.");
}
