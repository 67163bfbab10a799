#include "sim/cli/batch/out_folder.hpp"

#include <filesystem>
#include <fstream>

#include "sim/base/say.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/clusters/report_page.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kOutIsFile{"it is a file", "es un archivo"};
constexpr Text kOtherReport{"this folder has another report.html. Choose another folder, or move the file",
                            "esta carpeta tiene otro report.html. Elija otra carpeta, o mueva el archivo"};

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

void check_report_folder(const std::string& folder) {
  check_folder(folder);
  std::error_code none;
  if (!std::filesystem::exists(folder + "/report.html", none)) return;
  std::string start(200, ' ');
  if (std::filesystem::is_regular_file(folder + "/report.html", none))
    std::ifstream(folder + "/report.html").read(start.data(), std::ssize(start));
  // A report beside a plan belongs to a comparison.
  if (!start.contains(clusters::kReportGenerator) || std::filesystem::exists(folder + "/plan.json", none))
    throw BadInput("--out " + printable(folder), say(kOtherReport));
}

void write_report(const std::string& folder, const std::string& html) {
  make_folder(folder);
  write_file(folder + "/report.html", html);
}

}  // namespace netsplit::cli
