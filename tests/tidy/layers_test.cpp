// The layer table of docs/developing/architecture.md, held against every #include of sim/ and gui/.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/layers.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/sources.hpp"

namespace layers_test {

namespace {

using namespace netsplit::tests;

/// Heavy libraries, and where they may be included.
struct Library {
  std::string_view prefix;
  std::vector<std::string_view> homes;
};
const std::vector<Library>& libraries() {
  static const std::vector<Library> table = {
      {"nlohmann/",
       {"sim/scenario/json_read.cpp", "sim/programs/values.hpp", "sim/clusters/logs/json_records.cpp"}},
      {"CLI/", {"sim/cli/"}},
      {"SQLiteCpp/", {"sim/batch/"}},
      {"sqlite3", {"sim/batch/"}},
      {"boost/",
       {"sim/net/", "sim/base/characters.cpp", "sim/programs/load.cpp", "gui/web/live/",
        "gui/web/sites/course_data.cpp"}},
      {"iconv", {"sim/base/encoding.cpp"}},
      {"pugixml", {"sim/net/", "sim/course/picture_check.cpp"}},
      {"zlib", {"sim/clusters/logs/gzip.cpp"}},
      {"archive", {"sim/course/stored_files.cpp", "sim/clusters/logs/unpack.cpp"}},
      {"utf8proc", {"sim/course/person.cpp", "tests/base/width_test.cpp"}},
      {"yaml-cpp/", {"sim/clusters/config/yaml_parser.cpp"}},
      {"Q", {"gui/window/"}},
  };
  return table;
}

bool begins(std::string_view text, std::string_view prefix) {
  return text.substr(0, prefix.size()) == prefix;
}

/// "net" of "sim/net/link.hpp", "gui/web" of "gui/web/pages/run_page.hpp"; empty for what is in no layer.
std::string layer_of(std::string_view path) {
  if (!begins(path, "sim/") && !begins(path, "gui/")) return "";
  if (const Layer* layer = layer_with(path)) return layer->name;
  if (begins(path, "gui/")) return "gui";
  path.remove_prefix(4);
  return std::string(path.substr(0, path.find('/')));
}

/// Tells what is wrong with that include in that file; empty when it is allowed.
std::string layer_error(std::string_view file, std::string_view include) {
  const std::string layer = layer_of(file);
  const bool in_header = file.size() > 4 && file.substr(file.size() - 4) == ".hpp";
  for (const Library& library : libraries()) {
    if (!begins(include, library.prefix)) continue;
    const bool at_home = std::any_of(library.homes.begin(), library.homes.end(),
                                     [&](std::string_view home) { return begins(file, home); });
    if (!at_home) return fmt::format("{} is for {} only", include, fmt::join(library.homes, ", "));
    // Such headers of these two layers are not installed, so users need no such library.
    if (in_header && layer != "gui/window" && !begins(file, "sim/programs/"))
      return fmt::format("{} belongs in a .cpp", include);
  }
  if (begins(include, "tests/")) return fmt::format("{} includes a test", layer);
  const std::string target = layer_of(include);
  if (target.empty() || target == layer) return "";
  const Layer* rule = find_layer(layer);
  if (rule == nullptr) return fmt::format("{} is a layer without a rule", layer);
  return rule->may_include(include) ? "" : fmt::format("{} may not include {}", layer, include);
}

std::string include_of(std::string_view line) {
  if (!begins(line, "#include ")) return "";
  const auto open = line.find_first_of("\"<");
  const auto close = line.find_first_of("\">", open + 1);
  if (open == std::string_view::npos || close == std::string_view::npos) return "";
  return std::string(line.substr(open + 1, close - open - 1));
}

std::vector<std::string> violations(const std::vector<SourceFile>& files) {
  std::vector<std::string> found;
  for (const SourceFile& file : files) {
    const auto lines = lines_of(file.text);
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const std::string include = include_of(lines[i]);
      const std::string error = include.empty() ? "" : layer_error(file.path, include);
      if (!error.empty()) found.push_back(at(file.path, i, error));
    }
  }
  return found;
}

}  // namespace

TEST_CASE("no file includes a layer above its own") {
  const auto files = files_in({"sim/", "gui/"}, {".hpp", ".cpp"});
  REQUIRE(files.size() > 10);
  const auto found = violations(files);
  INFO(fmt::format("{}", fmt::join(found, "\n")));
  CHECK(found.empty());
}

TEST_CASE("every include of ours is a file where it says, not the old place of one that moved") {
  std::vector<std::string> found;
  for (const SourceFile& file : files_in({"sim/", "gui/", "tests/"}, {".hpp", ".cpp"})) {
    if (begins(file.path, "tests/compat/")) continue;
    const auto lines = lines_of(file.text);
    for (std::size_t i = 0; i < lines.size(); ++i) {
      const std::string include = include_of(lines[i]);
      if (!begins(include, "sim/") && !begins(include, "gui/") && !begins(include, "tests/")) continue;
      if (!std::filesystem::exists(std::filesystem::path(source_dir()) / include))
        found.push_back(at(file.path, i, include));
    }
  }
  INFO(fmt::format("{}", fmt::join(found, "\n")));
  CHECK(found.empty());
}

TEST_CASE("the layer rule finds each kind of bad include") {
  const auto wrong = [](const char* file, const char* line) {
    return violations({SourceFile{file, std::string("#pragma once\n") + line + "\n"}}).size() == 1;
  };
  CHECK(wrong("sim/base/time.hpp", "#include \"sim/engine/event.hpp\""));
  CHECK(wrong("sim/engine/scheduler.cpp", "#include \"sim/net/network.hpp\""));
  CHECK(wrong("sim/net/network.cpp", "#include \"sim/node/protocol.hpp\""));
  CHECK(wrong("sim/node/context.hpp", "#include \"sim/net/network.hpp\""));
  CHECK(wrong("sim/check/properties.cpp", "#include \"sim/scenario/scenario.hpp\""));
  CHECK(wrong("sim/scenario/reader.cpp", "#include \"sim/run/session.hpp\""));
  CHECK(wrong("sim/scenario/reader.cpp", "#include \"sim/protocols/heartbeat/heartbeat.hpp\""));
  CHECK(wrong("sim/protocols/heartbeat/heartbeat.cpp", "#include \"sim/engine/scheduler.hpp\""));
  CHECK(wrong("sim/protocols/heartbeat/heartbeat.cpp", "#include \"sim/net/network.hpp\""));
  CHECK(wrong("sim/run/simulation.cpp", "#include \"sim/protocols/heartbeat/heartbeat.hpp\""));
  CHECK(wrong("sim/run/simulation.cpp", "#include \"sim/cli/run.hpp\""));
  CHECK(wrong("sim/cli/run/run.cpp", "#include \"sim/engine/scheduler.hpp\""));
  CHECK(wrong("sim/cli/run/run.cpp", "#include \"tests/support/catch.hpp\""));
  CHECK(wrong("sim/newcomer/thing.hpp", "#include \"sim/base/time.hpp\""));
  CHECK(wrong("sim/scenario/json.hpp", "#include <nlohmann/json.hpp>"));
  CHECK(wrong("sim/scenario/schema.cpp", "#include <nlohmann/json.hpp>"));
  CHECK(wrong("sim/base/value.cpp", "#include <nlohmann/json.hpp>"));
  CHECK(wrong("sim/run/audit.cpp", "#include <CLI/CLI.hpp>"));
  CHECK(wrong("sim/batch/store.hpp", "#include <SQLiteCpp/SQLiteCpp.h>"));
  CHECK(wrong("sim/cli/batch/batch.cpp", "#include <SQLiteCpp/SQLiteCpp.h>"));
  CHECK(wrong("sim/run/session.cpp", "#include \"sim/batch/plan.hpp\""));
  CHECK(wrong("sim/run/session.cpp", "#include \"sim/story/story.hpp\""));
  CHECK(wrong("sim/causes/why.cpp", "#include \"sim/hunt/target.hpp\""));
  CHECK(wrong("sim/clusters/decide.cpp", "#include \"sim/clusters/advice/rule.hpp\""));
  CHECK(wrong("sim/conformance/cases.cpp", "#include \"sim/clusters/advice/rule.hpp\""));
  CHECK(wrong("sim/hunt/search.cpp", "#include \"sim/cli/shell/progress_bar.hpp\""));
  CHECK(wrong("gui/model/scene/scene.cpp", "#include <QString>"));
  CHECK(wrong("gui/web/pages/run_page.cpp", "#include <QString>"));
  CHECK(wrong("gui/model/scene/scene.cpp", "#include \"gui/web/pages/page_json.hpp\""));
  CHECK(wrong("gui/web/pages/run_page.cpp", "#include \"gui/window/look/theme.hpp\""));
  CHECK(wrong("gui/web/live/live_run.cpp", "#include \"gui/web/program/site_files.hpp\""));
  CHECK(wrong("gui/window/main.cpp", "#include \"gui/web/live/live_run.hpp\""));
  CHECK(wrong("gui/loose.cpp", "#include \"sim/base/time.hpp\""));
}

TEST_CASE("the layer rule lets good includes pass") {
  const auto right = [](const char* file, const char* line) {
    return violations({SourceFile{file, std::string(line) + "\n"}}).empty();
  };
  CHECK(right("sim/base/time.hpp", "#include <chrono>"));
  CHECK(right("sim/base/value.cpp", "#include \"sim/base/value.hpp\""));
  CHECK(right("sim/net/network.hpp", "#include \"sim/engine/event.hpp\""));
  CHECK(right("sim/scenario/json_read.cpp", "#include <nlohmann/json.hpp>"));
  CHECK(right("sim/protocols/phi_accrual/phi_accrual.hpp",
              "#include \"sim/protocols/services/failure_detector.hpp\""));
  CHECK(right("sim/run/simulation.cpp", "#include \"sim/node/registry.hpp\""));
  CHECK(right("gui/window/main.cpp", "#include \"gui/web/pages/run_page.hpp\""));
  CHECK(right("sim/cli/describe/list.cpp", "#include \"sim/node/registry.hpp\""));
}

}  // namespace layers_test
