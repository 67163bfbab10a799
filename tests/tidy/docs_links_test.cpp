// Every relative link of every Markdown file leads to a file of the repository, and to a heading of it.
// The pages of protocols have the same headings.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <regex>
#include <set>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/markdown.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/sources.hpp"

namespace {

using namespace netsplit::tests;
namespace fs = std::filesystem;

bool leaves_the_repository(const std::string& target) {
  return target.find("://") != std::string::npos || target.substr(0, 7) == "mailto:";
}

/// Returns the problem with a link of this page, or an empty string if the link is valid.
std::string link_error(const SourceFile& page, const Link& link) {
  const auto hash = link.target.find('#');
  const std::string to = link.target.substr(0, hash);
  const std::string anchor = hash == std::string::npos ? "" : link.target.substr(hash + 1);
  const std::string path =
      to.empty() ? page.path : (fs::path(page.path).parent_path() / to).lexically_normal().generic_string();
  if (!to.empty() && !fs::exists(fs::path(source_dir()) / path)) return fmt::format("no file {}", path);
  if (anchor.empty()) return "";
  const auto& files = repository();
  const auto target =
      std::find_if(files.begin(), files.end(), [&](const SourceFile& file) { return file.path == path; });
  std::string_view text = page.text;
  if (!to.empty()) text = target == files.end() ? std::string_view() : target->text;
  return anchors_of(text).count(anchor) > 0 ? "" : fmt::format("{} has no heading #{}", path, anchor);
}

std::vector<std::string> broken_links(const std::vector<SourceFile>& pages) {
  std::vector<std::string> found;
  for (const SourceFile& page : pages) {
    for (const Link& link : links_of(page.text)) {
      const std::string error = leaves_the_repository(link.target) ? "" : link_error(page, link);
      if (!error.empty()) found.push_back(at(page.path, link.line, error));
    }
  }
  return found;
}

/// Returns the headers that a page includes or names in backquotes, and that do not exist.
std::vector<std::string> missing_headers(const SourceFile& page) {
  static const std::regex kHeader(R"(["`](sim/[a-z0-9_/]+\.hpp)["`])");
  std::vector<std::string> missing;
  for (std::sregex_iterator found(page.text.begin(), page.text.end(), kHeader), end; found != end; ++found)
    if (!fs::exists(fs::path(source_dir()) / (*found)[1].str()))
      missing.push_back(page.path + ": " + (*found)[1].str());
  return missing;
}

}  // namespace

TEST_CASE("every header that the docs name is there") {
  std::vector<std::string> missing;
  for (const SourceFile& page : files_in({"docs/"}, {".md"})) {
    // These pages name headers that the reader creates.
    if (page.path == "docs/extending/protocol.md" || page.path == "docs/extending/strategy.md") continue;
    for (std::string& header : missing_headers(page)) missing.push_back(std::move(header));
  }
  INFO(fmt::format("{}", fmt::join(missing, "\n")));
  CHECK(missing.empty());
  CHECK(missing_headers({"page.md", "`sim/trace/record.hpp` and `sim/trace/no_such.hpp`"}).size() == 1);
}

TEST_CASE("every link of the docs leads somewhere") {
  const auto pages = files_in({""}, {".md"});
  REQUIRE(pages.size() > 3);
  const auto found = broken_links(pages);
  INFO(fmt::format("{}", fmt::join(found, "\n")));
  CHECK(found.empty());
}

TEST_CASE("the index links every page of the manual") {
  const auto index = files_in({"docs/README.md"}, {".md"});
  REQUIRE(index.size() == 1);
  for (const SourceFile& page : files_in({"docs/"}, {".md"})) {
    // A folder with a README.md has an index of its own.
    const fs::path path = fs::path(page.path).lexically_relative("docs"),
                   own_index = path.parent_path() / "README.md";
    const bool has_own = path.has_parent_path() && fs::exists(fs::path(source_dir()) / "docs" / own_index);
    INFO(page.path);
    if (path != "README.md")
      CHECK(index[0].text.find("(" + (has_own ? own_index : path).string() + ")") != std::string::npos);
  }
}

TEST_CASE("the guide shows every recipe as its file has it") {
  const auto guide = files_in({"docs/guides/recipes.md"}, {".md"}),
             recipes = files_in({"sim/scenario/recipes/"}, {".json"});
  REQUIRE(guide.size() == 1);
  REQUIRE_FALSE(recipes.empty());
  for (const SourceFile& recipe : recipes) {
    INFO(recipe.path);
    CHECK(guide[0].text.find(recipe.text) != std::string::npos);
  }
}

TEST_CASE("every protocol page has the same sections in the same order") {
  const std::vector<std::string> expected = {"When to use it",        "Parameters", "What it shows",
                                             "Guarantees and limits", "Left out",   "Source"};
  const auto pages = files_in({"sim/protocols/"}, {".md"});
  REQUIRE(pages.size() > 50);
  for (const SourceFile& page : pages) {
    std::vector<std::string> sections;
    std::istringstream lines(page.text);
    for (std::string line; std::getline(lines, line);)
      if (line.starts_with("## ") && line != "## How it works") sections.push_back(line.substr(3));
    INFO(page.path);
    CHECK(sections == expected);
  }
}

TEST_CASE("a broken link is found, a good one is not") {
  const auto count = [](const char* text) { return broken_links({SourceFile{"docs/page.md", text}}).size(); };
  CHECK(count("see [here](no-such-page.md)") == 1);
  CHECK(count("see [here](../README.md#no-such-heading)") == 1);
  CHECK(count("see [here](../README.md)") == 0);
  CHECK(count("# A b, c\nsee [here](#a-b-c)") == 0);
  CHECK(count("# A\nsee [one](#a) and [two](#b)") == 1);
  CHECK(count("see [here](https://example.org/x)") == 0);
  CHECK(count("`[code](nowhere)`\n```\n[code](nowhere)\n```") == 0);
}

TEST_CASE("headings get the anchors that GitHub gives them") {
  const std::set<std::string> expected = {"exit-codes-all", "same", "same-1", "qué-pasó"};
  CHECK(anchors_of("# Exit codes, all\n## Same\n## Same\n```sh\n# comment\n```\n### Qué pasó\n#hashtag\n") ==
        expected);
}
