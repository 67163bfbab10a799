// netsplit page COURSE: the files that it writes, and the input that it refuses.

#include <filesystem>
#include <set>
#include <string>

#include "tests/cli/course/small_course.hpp"
#include "tests/cli/program.hpp"
#include "tests/support/catch.hpp"

namespace course_pages_test {

using namespace netsplit::tests;

std::set<std::string> pages_in(const std::string& folder) {
  std::set<std::string> names;
  for (const auto& entry : std::filesystem::directory_iterator(folder))
    if (entry.path().extension() == ".html") names.insert(entry.path().filename().string());
  return names;
}

}  // namespace course_pages_test

using namespace course_pages_test;

TEST_CASE("a course becomes a start page and one page for each distinct run") {
  const Folder folder;
  const std::string file = write_small_course(folder), site = folder / "site";
  REQUIRE(call({"page", file, "-o", site, "--recorded"}).code == 0);
  CHECK(pages_in(site) == std::set<std::string>{"index.html", "cut.html", "cut-try-2.html", "patience.html"});
  CHECK(has(text_of(site + "/cut.html"), "patience.html?as=1.1"));
  CHECK(has(text_of(site + "/cut-try-2.html"), "--set timeout=2s"));
  for (const auto& entry : std::filesystem::directory_iterator(site)) {
    INFO(entry.path().string());
    const std::string text = text_of(entry.path().string());
    CHECK_FALSE(has(text, "For teachers only"));
    CHECK_FALSE(has(text, "</script> stop"));
    // A strict web server allows nothing inline.
    CHECK_FALSE(has(text, "<script>"));
  }
  CHECK(call({"page", file, "-o", site, "--recorded"}).code == 0);
}

TEST_CASE("the pages of a course go to a folder with its name, but not into its own folder") {
  const Folder folder, other;
  const std::string file = write_small_course(folder);
  Calling calling;
  calling.from = other.path();
  REQUIRE(call({"page", file, "--recorded"}, calling).code == 0);
  CHECK(std::filesystem::exists(other / "small/index.html"));
  calling.from = folder.path();
  REQUIRE(call({"page", "small", "--recorded"}, calling).code == 0);
  CHECK(std::filesystem::exists(folder / "small-pages/index.html"));
  CHECK(has(call({"page", "small", "-o", "small", "--recorded"}, calling).err, "do not publish"));
}

TEST_CASE("every broken lesson of a course is reported, and no page is written") {
  const Folder folder;
  const std::string file = write_small_course(folder, R"({"lessons": [
    {"name": "sound", "scenario": "small"},
    {"name": "lost", "scenario": "no-such-scenario"},
    {"name": "odd", "scenario": "small", "try": [{"says": "?", "variant": "no-such-variant"}]},
    {"name": "open", "scenario": "small", "set": {"/timeline/0/split": "b | a, c"}}]})");
  const Ended ended = call({"page", file, "-o", folder / "site", "--recorded"});
  CHECK(ended.code == 2);
  for (const char* part :
       {"lesson 2 \"lost\"", "lesson 3 \"odd\"", "lesson 4 \"open\"", "no single true answer"})
    CHECK(has(unwrapped(ended.err), part));
  CHECK_FALSE(std::filesystem::exists(folder / "site"));
}

TEST_CASE("a further run whose question has no true answer gets its page and a warning") {
  const Folder folder;
  const std::string file = write_small_course(folder, R"({"lessons": [{"name": "open", "scenario": "small",
    "try": [{"says": "?", "set": {"/timeline/0/split": "b | a, c"}}]}]})");
  const Ended ended = call({"page", file, "-o", folder / "site", "--recorded"});
  CHECK(ended.code == 0);
  CHECK(has(unwrapped(ended.err), "no single true answer"));
  CHECK(std::filesystem::exists(folder / "site/open-try-1.html"));
}

TEST_CASE("the pages of a course refuse the options of a scenario, and a foreign start page") {
  const Folder folder;
  const std::string file = write_small_course(folder), site = folder / "site";
  const auto refusal = [&](const std::string& first, const std::string& second) {
    const Ended ended = call({"page", file, "-o", site, "--recorded", first, second});
    CHECK(ended.code == 2);
    return unwrapped(ended.err);
  };
  CHECK(has(refusal("--variant", "patient"), "not for a course"));
  CHECK(has(refusal("--set", "timeout=1s"), "not for a course"));
  CHECK(has(refusal("--seed", "2"), "not for a course"));
  CHECK(has(refusal("--at", "5s"), "not for a course"));
  CHECK(has(refusal(folder / "small/small.json", file), "cannot be combined"));
  CHECK(has(call({"page", file, "-o", folder / "one.html", "--recorded"}).err, "needs a folder"));
  folder.file("site/index.html", "hello");
  CHECK(has(refusal("--lang", "en"), "does not belong to netsplit"));
  CHECK(text_of(site + "/index.html") == "hello");
  CHECK(pages_in(site).size() == 1);
}
