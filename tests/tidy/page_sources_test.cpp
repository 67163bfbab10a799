// Live pages are built of a part of the sources (gui/web/engine/sources.cmake), by a compiler that not every
// build has: none of them may need what is left out.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/sources.hpp"

namespace page_sources_test {
namespace {

namespace fs = std::filesystem;
using namespace netsplit::tests;

/// gui/web/engine replaces these. Of sim/batch, the linker drops all that needs a results file.
bool is_replaced(const std::string& header) {
  return header == "sim/net/graphml.hpp" || header == "sim/clusters/logs/unpack.hpp" ||
         header == "sim/programs/child_process.hpp" || header == "sim/run/process/workers.hpp" ||
         header.starts_with("sim/batch/");
}

std::set<std::string> sources_of_pages() {
  std::ifstream list(build_dir() + "/generated/pages/sources.txt");
  std::set<std::string> sources;
  for (std::string line; std::getline(list, line);)
    sources.insert(fs::path(line).lexically_relative(source_dir()).generic_string());
  return sources;
}

/// "sim/net/link.hpp" of a line that includes it.
std::string own_include(std::string_view line) {
  constexpr std::string_view kBegin = "#include \"";
  if (line.substr(0, kBegin.size()) != kBegin) return "";
  line.remove_prefix(kBegin.size());
  return std::string(line.substr(0, line.find('"')));
}

}  // namespace

TEST_CASE("what a page is built of includes nothing that is left out of it") {
  const std::set<std::string> sources = sources_of_pages();
  REQUIRE(sources.size() > 100);
  std::vector<std::string> found;
  for (const SourceFile& file : files_in({"sim/", "gui/"}, {".hpp", ".cpp"})) {
    const std::string source = file.path.substr(0, file.path.size() - 4) + ".cpp";
    if (sources.count(source) == 0) continue;
    const auto lines = lines_of(file.text);
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const std::string include = own_include(lines[i]);
      if (include.empty() || is_replaced(include)) continue;
      const std::string needed = include.substr(0, include.size() - 4) + ".cpp";
      if (fs::exists(fs::path(source_dir()) / needed) && sources.count(needed) == 0)
        found.push_back(at(file.path, i, include));
    }
  }
  INFO(fmt::format("{}", fmt::join(found, "\n")));
  CHECK(found.empty());
}

TEST_CASE("pages use only those algorithms of std::ranges that Debian 12's emscripten is given") {
  const std::set<std::string> sources = sources_of_pages();
  const std::string given = files_in({"gui/web/engine/older_libcxx"}, {".hpp"}).at(0).text;
  constexpr std::string_view kRanges = "std::ranges::";
  std::vector<std::string> found;
  for (const SourceFile& file : files_in({"sim/", "gui/"}, {".hpp", ".cpp"})) {
    const std::string source = file.path.substr(0, file.path.size() - 4) + ".cpp";
    if (!sources.contains(source) && !file.path.starts_with("sim/protocols/")) continue;
    for (auto use = file.text.find(kRanges); use != std::string::npos;
         use = file.text.find(kRanges, use + 1)) {
      const std::size_t begin = use + kRanges.size(), end = file.text.find_first_of("(<", begin);
      const std::string name = file.text.substr(begin, end - begin);
      if (file.text[end] == '(' && given.find(" " + name + "(R&& r") == std::string::npos)
        found.push_back(file.path + ": " + name);
    }
  }
  INFO(fmt::format("{}\nAdd them to gui/web/engine/older_libcxx.hpp.", fmt::join(found, "\n")));
  CHECK(found.empty());
}

}  // namespace page_sources_test
