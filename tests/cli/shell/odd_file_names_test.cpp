// Files whose names are no UTF-8, as old archives unpack them: each verb reads them, and all that is written
// is UTF-8.

#include <SQLiteCpp/SQLiteCpp.h>

#include <filesystem>
#include <string>
#include <vector>

#include "sim/base/encoding.hpp"
#include "sim/scenario/json_source.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

using namespace netsplit::tests;

namespace odd_file_names_test {
namespace {

constexpr const char* kLatin1 =
    "Espa\xf1"
    "a";

/// A scenario without a name of its own, in a folder that is called like it.
std::string odd_file(const Folder& folder) {
  return folder.file(std::string(kLatin1) + "/" + kLatin1 + ".json",
                     replaced(small_scenario(), "  \"name\": \"small\",\n", ""));
}

Ended works(const std::vector<std::string>& words, const Calling& calling = {}) {
  const Ended ended = call(words, calling);
  INFO(words.front() << ": " << ended.out << ended.err);
  CHECK(ended.code == 0);
  CHECK(netsplit::decode_text(ended.out));
  CHECK(netsplit::decode_text(ended.err));
  return ended;
}

}  // namespace

TEST_CASE("what the verbs write of a file whose name is no UTF-8 can be read") {
  const Folder folder;
  const std::string file = odd_file(folder);
  const auto at = [&](const char* name) { return folder / name; };
  const Ended report = works({"run", file, "--json"});
  CHECK(has(report.out, "\"scenario\": \"Espa\\\\xF1a\""));
  CHECK(has(report.out, "/Espa\\\\xF1a.json\""));
  works({"verify", folder.file("report.json", report.out)});
  works({"run", file, "--trace", at("t.jsonl"), "--svg", at("s.svg"), "--chrome-trace", at("c.json"),
         "--graphml", at("g.graphml"), "--dot", at("d.dot"), "--shiviz", at("v.log")});
  works({"check", file, "--junit", at("j.xml")});
  works({"why", file, "cut"});
  works({"batch", file, "--seeds", "1..2", "-o", at("r.sqlite")});
  for (const char* verb : {"compare", "verify"}) works({verb, at("r.sqlite")});
  works({"batch", at("r.sqlite")});
  works({"compare", file, "--seeds", "1..2", "--out", at("rep")});
  // Its plan names the file, and finds it.
  works({"batch", "--plan", at("rep/plan.json"), "-o", at("again.sqlite")});
  call({"hunt", file, "--break", "1", "--runs", "3", "-o", at("h.json")});
  for (const auto& entry : std::filesystem::recursive_directory_iterator(folder.path())) {
    if (!entry.is_regular_file() || entry.path().extension() == ".sqlite") continue;
    INFO(entry.path().filename().string());
    CHECK(netsplit::decode_text(text_of(entry.path().string())));
  }
}

TEST_CASE("results and reports of earlier versions, which have such a name byte by byte, open") {
  const Folder folder;
  const std::string file = odd_file(folder), results = folder / "r.sqlite";
  works({"batch", file, "--seeds", "1..2", "-o", results});
  {
    SQLite::Database db(results, SQLite::OPEN_READWRITE);
    CHECK(db.exec(R"(UPDATE scenario SET path = replace(path, '\xF1', CAST(x'f1' AS TEXT)),
                                         name = replace(name, '\xF1', CAST(x'f1' AS TEXT)))") == 1);
    CHECK(db.exec(R"(UPDATE batch SET plan = replace(plan, '\\xF1', CAST(x'f1' AS TEXT)))") == 1);
    const std::string plan = db.execAndGet("SELECT plan FROM batch").getString();
    REQUIRE_FALSE(netsplit::decode_text(plan));
  }
  for (const char* verb : {"compare", "verify", "batch"}) works({verb, results});

  std::string report = works({"run", file, "--json"}).out;
  const std::string quoted = "$'" + folder.path() + "/Espa\\\\361a/Espa\\\\361a.json'";
  REQUIRE(has(report, quoted));
  report = replaced(report, quoted, "'" + file + "'");
  REQUIRE_FALSE(netsplit::decode_text(report));
  works({"verify", folder.file("old.json", report)});
}

TEST_CASE("a value that is no UTF-8 is refused before the run") {
  const Folder folder;
  const Ended ended = call({"run", folder.file("small.json", small_scenario()), "--set",
                            "/about=Espa\xf1"
                            "a"});
  CHECK(ended.code == 2);
  CHECK(has(ended.err, "--set: \"/about=Espa\\xF1a\" is not valid UTF-8. Set the terminal to UTF-8"));
}

TEST_CASE("characters that turn the text around them do not reach a terminal, a picture or a table") {
  const Folder folder;
  const std::string file = folder.file(
      "turned.json",
      replaced(small_scenario(), "\"name\": \"small\"", "\"name\": \"a\u202eb\", \"title\": \"c\u2066d\""));
  const std::string all = works({"run", file, "--svg", folder / "s.svg"}).out +
                          works({"compare", file, "--seeds", "1..2", "--out", folder / "rep"}).out +
                          call({"run", file + "\u202e"}).err + text_of(folder / "s.svg") +
                          text_of(folder / "rep/table.md") + text_of(folder / "rep/figure.svg");
  for (const char* turn : {"\u202e", "\u2066"}) CHECK_FALSE(has(all, turn));
  CHECK(has(all, "\\u2066"));
}

}  // namespace odd_file_names_test
