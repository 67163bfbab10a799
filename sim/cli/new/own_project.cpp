#include "sim/cli/new/own_project.hpp"

#include <fmt/format.h>

#include <cstdlib>
#include <string_view>

#include "sim/base/installed.hpp"
#include "sim/run/version.hpp"

namespace netsplit::cli {
namespace {

namespace fs = std::filesystem;

struct Place {
  std::string_view in_checkout, in_project;
};
/// The more particular ones first.
constexpr Place kPlaces[] = {{"sim/protocols/split_brain/strategies/", "strategies/"},
                             {"sim/protocols/", "protocols/"},
                             {"tests/protocols/", "tests/"},
                             {"scenarios/protocols/", "scenarios/"}};

constexpr std::string_view kInstalled = R"cmake(find_package(netsplit {0}.{1} REQUIRED)
)cmake";
constexpr std::string_view kFromSources = R"cmake(include(FetchContent)
FetchContent_Declare(netsplit SOURCE_DIR "{0}")
FetchContent_MakeAvailable(netsplit)
)cmake";
constexpr std::string_view kLists = R"cmake(cmake_minimum_required(VERSION 4.4)
project(mine LANGUAGES CXX)

{0}enable_testing()
netsplit_program(mine)  # protocols/, strategies/ and tests/ are found by themselves
)cmake";

bool is_folder(const fs::path& path) {
  std::error_code none;
  return fs::is_directory(path, none);
}

fs::path home() {
  const char* home = std::getenv("NETSPLIT_HOME");
  return home == nullptr ? "" : home;
}

fs::path installed_headers() { return installed("include/netsplit"); }

}  // namespace

bool is_checkout(const fs::path& root) { return is_folder(root / "sim/protocols"); }

std::string project_path(std::string path) {
  for (const Place& place : kPlaces)
    if (path.compare(0, place.in_checkout.size(), place.in_checkout) == 0)
      return std::string(place.in_project) + path.substr(place.in_checkout.size());
  return path;
}

std::string project_lists() {
  const std::string number(version());
  const auto minor = number.find('.') + 1;
  const bool from_sources = !home().empty() && installed_headers().empty();
  return fmt::format(kLists, from_sources
                                 ? fmt::format(kFromSources, home().string())
                                 : fmt::format(kInstalled, number.substr(0, minor - 1),
                                               number.substr(minor, number.find('.', minor) - minor)));
}

std::optional<fs::path> library_headers() {
  for (const fs::path& root : {home(), installed_headers()})
    if (!root.empty() && is_checkout(root)) return root;
  return {};
}

}  // namespace netsplit::cli
