// Sentences are read as text, wherever they stand: whatever is added is held to the same rules.

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/sources.hpp"

namespace {

using namespace netsplit::tests;

struct Entry {
  std::string where;
  std::vector<std::string> texts;
};

/// The string literals of each `constexpr Text NAME{…};`, adjacent ones joined.
std::vector<Entry> entries_of(const SourceFile& file) {
  constexpr std::string_view kBegin = "constexpr Text ";
  std::vector<Entry> entries;
  for (std::size_t at = file.text.find(kBegin); at != std::string::npos;
       at = file.text.find(kBegin, at + 1)) {
    const std::size_t name = at + kBegin.size();
    std::size_t i = file.text.find_first_of("{[=;,)", name);
    if (file.text[i] != '{') continue;  // a table of them, a parameter
    Entry entry{file.path + " " + file.text.substr(name, i - name), {}};
    bool joins = false;
    for (++i; file.text[i] != '}'; ++i) {
      if (file.text[i] == ',') joins = false;
      if (file.text[i] != '"') continue;
      std::string text;
      for (++i; file.text[i] != '"'; ++i) {
        if (file.text[i] == '\\') ++i;
        text += file.text[i];
      }
      if (joins) entry.texts.back() += text;
      else entry.texts.push_back(text);
      joins = true;
    }
    entries.push_back(entry);
  }
  return entries;
}

/// The gaps of a sentence: which arguments it shows. {0:run|runs} shows none: it follows one, in its
/// language.
std::set<std::string> gaps(const std::string& text) {
  std::set<std::string> found;
  std::size_t unnumbered = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '{') continue;
    if (text[i + 1] == '{') {
      ++i;
      continue;
    }
    const std::size_t end = std::min(text.find_first_of(":}", i), text.size());
    if (text[end] == ':' && text.find('|', end) < text.find('}', end)) continue;
    const std::string gap = text.substr(i + 1, end - i - 1);
    found.insert(gap.empty() ? fmt::format("{}", unnumbered++) : gap);
  }
  return found;
}

}  // namespace

TEST_CASE("every sentence is there in both languages, with the same gaps") {
  std::size_t seen = 0;
  for (const SourceFile& file : files_in({"sim/", "gui/"}, {".hpp", ".cpp"})) {
    for (const Entry& entry : entries_of(file)) {
      INFO(entry.where);
      ++seen;
      REQUIRE(entry.texts.size() == 2);
      CHECK(!entry.texts[0].empty());
      CHECK(!entry.texts[1].empty());
      CHECK(gaps(entry.texts[0]) == gaps(entry.texts[1]));
    }
  }
  CHECK(seen > 1000);
}

TEST_CASE("the reader of catalogues sees a missing language and a missing gap") {
  const auto one = entries_of({"x.hpp", "inline constexpr Text a{\"one {}\", \"\"};"});
  REQUIRE(one.size() == 1);
  CHECK(one[0].texts == std::vector<std::string>{"one {}", ""});
  CHECK(gaps("{0} of {1}") != gaps("{0} de {0}"));
  CHECK(gaps("{} {}") == gaps("{1} {0}"));
  CHECK(gaps("{{ {} }}").size() == 1);
  CHECK(gaps("{0:run|runs}").empty());
  CHECK(gaps("{0:one|all {0}}") == gaps("{}"));
}
