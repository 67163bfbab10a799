// How files look: short, with a sentence that says what they are for.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/sources.hpp"

namespace {

using namespace netsplit::tests;

/// A longer file usually has two jobs.
constexpr std::size_t kLongest = 450;
/// A shorter header with one user next door belongs into that user, unless it has a source of some size.
constexpr std::size_t kTinyHeader = 40, kTinyPair = 80;

/// Long files that have one job, and that job.
const std::map<std::string, std::string> kOneJob = {
    {"gui/window/main_window/main_window.cpp", "assembles the main window"},
    {"sim/base/node_selection.cpp", "parses a set of nodes"},
    {"sim/check/expectations.cpp", "plans what the judge follows"},
    {"sim/node/fields.hpp", "declares the fields of a struct"},
    {"sim/scenario/language.cpp", "lists the keys of a scenario"}};

bool begins(std::string_view text, std::string_view prefix) {
  return text.substr(0, prefix.size()) == prefix;
}

/// Kept byte by byte: data, and what users of earlier versions wrote and stored.
bool is_data(std::string_view path) {
  return begins(path, "tests/data/") || begins(path, "docs/examples/") || begins(path, "tests/compat/");
}

/// A header opens with `#pragma once` and, in the next two lines, a comment.
bool opens_well(std::string_view header) {
  const auto lines = lines_of(header);
  if (lines.size() < 3 || lines[0] != "#pragma once") return false;
  return begins(lines[1], "//") || begins(lines[2], "//");
}

std::string_view folder_of(std::string_view path) { return path.substr(0, path.rfind('/')); }

/// Reports long files without a stated job, and tiny headers with one user in their folder.
std::vector<std::string> faults_of_size(const std::vector<SourceFile>& files) {
  constexpr std::string_view kInclude = "#include \"";
  std::map<std::string, std::size_t> lengths;
  std::map<std::string, std::vector<std::string>> users;
  for (const SourceFile& file : files) {
    if (is_data(file.path)) continue;
    const auto lines = lines_of(file.text);
    lengths[file.path] = lines.size();
    for (const std::string_view line : lines)
      if (begins(line, kInclude))
        users[std::string(line.substr(kInclude.size(), line.rfind('"') - kInclude.size()))].push_back(
            file.path);
  }
  std::vector<std::string> found;
  for (const auto& [path, length] : lengths) {
    if (length > kLongest && !kOneJob.contains(path))
      found.push_back(fmt::format("{}: {} lines. Split off its second job, or name its one job in kOneJob",
                                  path, length));
    // Protocol authors include the headers of sim/node and sim/base, and the value types of partitioner.
    const bool is_public =
        begins(path, "sim/node/") || begins(path, "sim/base/") || begins(path, "sim/protocols/partitioner/");
    if (!path.ends_with(".hpp") || length >= kTinyHeader || is_public) continue;
    const std::string source = path.substr(0, path.size() - 3) + "cpp";
    std::vector<std::string>& of = users[path];
    std::erase(of, source);
    const std::size_t together = length + (lengths.contains(source) ? lengths.at(source) : 0);
    if (of.size() == 1 && folder_of(of.front()) == folder_of(path) && together < kTinyPair)
      found.push_back(
          fmt::format("{}: {} lines with one user. Move them into {}", path, together, of.front()));
  }
  return found;
}

}  // namespace

TEST_CASE("a file has one job, and one idea is not spread over tiny files") {
  const auto found = faults_of_size(files_in({"sim/", "gui/", "tests/"}, {".hpp", ".cpp", ".txt", ".sh"}));
  INFO(fmt::format("{}", fmt::join(found, "\n")));
  CHECK(found.empty());
  const SourceFile tiny{"sim/x/a.hpp", "int a();\n"}, user{"sim/x/b.cpp", "#include \"sim/x/a.hpp\"\n"};
  CHECK(faults_of_size({tiny, user}).size() == 1);
  CHECK(faults_of_size({tiny, user, {"sim/y/c.cpp", user.text}}).empty());
  CHECK(faults_of_size({{"sim/x/long.cpp", std::string(kLongest + 1, '\n')}}).size() == 1);
}

TEST_CASE("every header says what it is for") {
  std::vector<std::string> found;
  for (const SourceFile& file : files_in({"sim/", "gui/", "tests/"}, {".hpp"})) {
    if (!opens_well(file.text)) found.push_back(file.path);
  }
  INFO(fmt::format("#pragma once, then a comment of a sentence or two:\n{}", fmt::join(found, "\n")));
  CHECK(found.empty());
  CHECK(opens_well("#pragma once\n// What it is.\n\nint x;\n"));
  CHECK_FALSE(opens_well("#pragma once\n\n#include <vector>\n// Late.\n"));
  CHECK_FALSE(opens_well("// What it is.\nint x;\nint y;\n"));
}

TEST_CASE("a file that calls fmt::join includes the header that has it since fmt 11") {
  for (const SourceFile& file : files_in({"sim/", "gui/", "tests/"}, {".hpp", ".cpp"})) {
    if (file.text.find("fmt::join(") == std::string::npos) continue;
    INFO(file.path);
    CHECK(file.text.find("#include <fmt/ranges.h>") != std::string::npos);
  }
}

TEST_CASE("text is UTF-8 without tabs, carriage returns or blanks at the ends of lines") {
  std::vector<std::string> found;
  for (const SourceFile& file : files_in({"sim/", "gui/", "tests/", "scenarios/", "docs/"},
                                         {".hpp", ".cpp", ".md", ".json", ".txt", ".sh", ".cmake"})) {
    if (is_data(file.path)) continue;
    const auto lines = lines_of(file.text);
    for (std::size_t i = 0; i < lines.size(); ++i) {
      if (lines[i].find_first_of("\t\r") != std::string_view::npos)
        found.push_back(at(file.path, i, "tab or CR"));
      if (!lines[i].empty() && lines[i].back() == ' ') found.push_back(at(file.path, i, "blank at the end"));
    }
  }
  INFO(fmt::format("{}", fmt::join(found, "\n")));
  CHECK(found.empty());
}
