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

/// The parts of C++23 that g++ 16 has, and libc++ 19 lacks. Source: the headers of emscripten 4.0.9.
constexpr std::string_view kMissingInEmscripten[] = {"views::adjacent",
                                                     "views::adjacent_transform",
                                                     "views::as_const",
                                                     "views::cartesian_product",
                                                     "views::chunk",
                                                     "views::enumerate",
                                                     "views::join_with",
                                                     "views::pairwise",
                                                     "views::pairwise_transform",
                                                     "views::slide",
                                                     "views::stride",
                                                     "views::zip_transform",
                                                     "ranges::fold_left_first",
                                                     "ranges::fold_left_first_with_iter",
                                                     "ranges::fold_right",
                                                     "ranges::fold_right_last",
                                                     "ranges::iota",
                                                     "ranges::shift_left",
                                                     "ranges::shift_right",
                                                     "std::const_iterator",
                                                     "std::flat_map",
                                                     "std::flat_multimap",
                                                     "std::flat_multiset",
                                                     "std::flat_set",
                                                     "std::generator",
                                                     "std::move_only_function",
                                                     "std::stacktrace",
                                                     "std::start_lifetime_as",
                                                     "chrono::parse",
                                                     "chrono::from_stream",
                                                     "chrono::utc_clock",
                                                     "chrono::zoned_time",
                                                     "chrono::locate_zone",
                                                     "chrono::current_zone",
                                                     "<flat_map>",
                                                     "<flat_set>",
                                                     "<generator>",
                                                     "<spanstream>",
                                                     "<stacktrace>",
                                                     "<stdfloat>"};

std::vector<std::string> missing_features(const SourceFile& file) {
  std::vector<std::string> found;
  const std::string code = code_only(file.text);
  const auto lines = lines_of(code);
  for (const std::string_view feature : kMissingInEmscripten) {
    if (!code.contains(feature)) continue;
    for (std::size_t i = 0; i < lines.size(); ++i)
      if (has_word(lines[i], feature)) found.push_back(at(file.path, i, feature));
  }
  return found;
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

TEST_CASE("pages use no part of the C++ library that emscripten lacks") {
  const std::set<std::string> sources = sources_of_pages();
  std::vector<std::string> found;
  for (const SourceFile& file : files_in({"sim/", "gui/"}, {".hpp", ".cpp"})) {
    // The simulator can include any header that has no source of its own.
    const std::string source = file.path.substr(0, file.path.size() - 4) + ".cpp";
    const bool is_left_out = fs::exists(fs::path(source_dir()) / source) && !sources.contains(source);
    if (file.path.starts_with("gui/window/") || (is_left_out && !file.path.starts_with("gui/web/engine/")))
      continue;
    found.append_range(missing_features(file));
  }
  INFO(fmt::format("{}\nThe simulator for browsers has libc++ 19, which lacks these.",
                   fmt::join(found, "\n")));
  CHECK(found.empty());
}

TEST_CASE("a missing feature is found in code and nowhere else") {
  const auto count = [](const char* text) { return missing_features({"sim/net/a.cpp", text}).size(); };
  CHECK(count("for (auto [n, link] : links | std::views::enumerate) {}") == 1);
  CHECK(count("auto parts = views::chunk(links, 2);\nstd::flat_map<int, int> delays;") == 2);
  CHECK(count("#include <generator>") == 1);
  CHECK(count("auto runs = views::chunk_by(links, same);  // not std::generator") == 0);
  CHECK(count("std::expected<int, Error> both = views::zip(a, b);") == 0);
}

}  // namespace page_sources_test
