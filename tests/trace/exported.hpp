#pragma once
// What an export writes of a run, for tests of each.

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <optional>
#include <string>
#include <vector>

#include "sim/run/library.hpp"
#include "sim/scenario/json.hpp"
#include "sim/story/run_export.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

namespace netsplit::test {

/// The file of a run from start to end.
inline std::string exported(const ExportFormat& format, const std::shared_ptr<const Blueprint>& blueprint,
                            std::optional<TimeWindow> window = {}, const std::string& ending = "") {
  std::string folder = (std::filesystem::temp_directory_path() / "netsplit-export-XXXXXX").string();
  REQUIRE(mkdtemp(folder.data()) != nullptr);
  const std::string path = folder + "/run" + (ending.empty() ? "." + std::string(format.ending) : ending);
  write_export(format, path, blueprint, window);
  std::ifstream in(path, std::ios::binary);
  std::string text{std::istreambuf_iterator<char>(in), {}};
  std::filesystem::remove_all(folder);
  return text;
}

/// A scenario that is shipped.
inline std::shared_ptr<const Blueprint> shipped(const std::string& name) {
  Problems problems;
  auto blueprint = ScenarioFile(netsplit::tests::source_dir() + "/scenarios/" + name)
                       .blueprint(make_registry(), {}, RunLimits{}, problems);
  INFO(problems.to_text(Language::english));
  REQUIRE(blueprint);
  return blueprint;
}

inline Json parsed_json(const std::string& text) {
  Problems problems;
  auto json = read_json(text, "export", problems);
  INFO(text.substr(0, 500) << "\n" << problems.to_text(Language::english));
  REQUIRE(json);
  REQUIRE(problems.empty());
  return *json;
}

inline std::vector<std::string> lines_of_export(const std::string& text) {
  std::vector<std::string> lines;
  std::size_t at = 0;
  for (std::size_t end = text.find('\n'); end != std::string::npos; end = text.find('\n', at)) {
    lines.push_back(text.substr(at, end - at));
    at = end + 1;
  }
  CHECK(at == text.size());
  return lines;
}

}  // namespace netsplit::test
