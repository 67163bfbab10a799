#include "sim/cli/batch/out_folder.hpp"

#include <filesystem>

#include "sim/base/say.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kOutIsFile{"it is a file", "es un archivo"};

}  // namespace

void make_folder(const std::string& folder) {
  std::error_code error;
  if (std::filesystem::exists(folder, error) && !std::filesystem::is_directory(folder, error))
    throw BadInput("--out " + printable(folder), say(kOutIsFile));
  std::filesystem::create_directories(folder, error);
  if (error) throw BadInput("--out " + printable(folder), say(sentence::file_not_writable, error.message()));
}

void check_folder(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code none;
  std::vector<fs::path> made;
  for (fs::path path = folder; !path.empty() && !fs::exists(path, none); path = path.parent_path())
    made.push_back(path);
  make_folder(folder);
  for (const fs::path& path : made) fs::remove(path, none);
}

void check_report_folder(const Arguments& arguments, const std::string& folder) {
  check_folder(folder);
  const std::string report = folder + "/report.html";
  if (std::error_code none; std::filesystem::exists(report, none)) check_writable("--out", report);
  check_replaceable(arguments, "--out", report,
                    is_own_file(report, FileKind::report) && !is_comparison_folder(folder));
}

bool is_comparison_folder(const std::string& folder) {
  return is_own_file(folder + "/report.html", FileKind::comparison) && !is_free_path(folder + "/plan.json");
}

void write_report(const std::string& folder, const std::string& html) {
  make_folder(folder);
  write_file(folder + "/report.html", html);
}

}  // namespace netsplit::cli
