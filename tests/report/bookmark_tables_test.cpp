// The tables of bookmarks: which ones, whose, which columns, and how they stand beside each other.

#include "sim/report/bookmark_tables.hpp"

#include <fmt/format.h>

#include <string>
#include <string_view>

#include "tests/support/run_text.hpp"

#include "tests/support/catch.hpp"

namespace netsplit::test::shown_tables {
namespace {

/// Two boards with two notes, and a bookmark at the end that shows these.
Simulation boards(std::string_view tables) {
  return run_text(fmt::format(R"({{"name": "b", "length": "10s",
    "nodes": {{"n": {{"names": "ana, ben, eva", "stack": ["reliable-broadcast", "notice-board"]}}}},
    "timeline": [{{"at": "1s", "do": "notice-board.post", "on": "ana", "text": "hola"}},
                 {{"at": "2s", "do": "notice-board.post", "on": "ben", "text": "adiós"}},
                 {{"at": "3s", "crash": "eva"}}],
    "bookmarks": [{{"at": "10s", "says": "look", "tables": [{}]}}]}})",
                              tables));
}

std::string drawn(const Simulation& s, Language language = Language::english) {
  TextPage page(false);
  write_tables(page, show_tables(s.blueprint().scenario.bookmarks[0], s), language, 2);
  return page.text();
}

}  // namespace

TEST_CASE("a bookmark shows tables of nodes side by side, with the columns that it names") {
  CHECK(drawn(boards(R"({"table": "notes", "on": "ana, ben", "columns": ["author", "text"]})")) ==
        "  ana · notes      ben · notes\n"
        "  author  text     author  text\n"
        "  ana     hola     ana     hola\n"
        "  ben     adiós    ben     adiós\n");
  const std::string all = drawn(boards(R"({"table": "notice-board.notes", "on": "ana"})"));
  INFO(all);
  CHECK(all.find("position  text   author  answers") != std::string::npos);
}

TEST_CASE("of a node that is down its table says so") {
  const Simulation s = boards(R"({"table": "notes", "on": "eva", "columns": ["text"]})");
  CHECK(drawn(s) == "  eva · notes\n  text\n  does not run\n");
  CHECK(drawn(s, Language::spanish) == "  eva · notes\n  text\n  no se ejecuta\n");
}

TEST_CASE("tables that do not fit beside each other stand below, and many nodes are only counted") {
  const Simulation s = run_text(R"({"name": "b", "length": "1s",
    "nodes": {"site": {"count": 20, "stack": [{"tsae": {"interval": "0s"}}]}},
    "bookmarks": [{"at": "1s", "tables": [{"table": "log", "on": "all", "columns": ["site", "entries", "summary"]}]}]})");
  const std::string text = drawn(s);
  INFO(text);
  CHECK(text.find("site1 · log") != std::string::npos);
  CHECK(text.find("site12 · log") != std::string::npos);
  CHECK(text.find("site13 · log") == std::string::npos);
  CHECK(text.find("8 nodes more") != std::string::npos);
  for (std::size_t begin = 0; begin < text.size(); begin = text.find('\n', begin) + 1)
    REQUIRE(display_width(text.substr(begin, text.find('\n', begin) - begin)) <= kPageWidth);
}

TEST_CASE("how far a log has come stands at the rows that it has reached") {
  const Simulation s = run_text(R"({"name": "b", "length": "20s",
    "nodes": {"site": {"names": "A, B", "stack": [{"tsae": {"interval": "0s", "purge": false}}]}}, "network": {"delay": "1ms"},
    "timeline": [{"at": "1s", "do": "tsae.write", "on": "A", "text": "a1"}, {"at": "2s", "do": "tsae.meet", "on": "A", "with": "B"},
                 {"at": "3s", "do": "tsae.meet", "on": "A", "with": "B"}, {"at": "4s", "do": "tsae.write", "on": "A", "text": "a2"}],
    "bookmarks": [{"at": "20s", "tables": [{"table": "entries", "on": "A", "columns": ["entry"]}]}]})");
  CHECK(drawn(s) ==
        "  A · entries\n"
        "  entry\n"
        "  a1     ✔ every site has it\n"
        "  a2\n"
        "  every site has it up to 1\n");
}

}  // namespace netsplit::test::shown_tables
