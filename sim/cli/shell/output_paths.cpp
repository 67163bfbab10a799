#include "sim/cli/shell/output_paths.hpp"

#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/trace/exports/export.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kFileNoName{"the name of the file is missing", "falta el nombre del archivo"};
constexpr Text kFileIsDirectory{"this is a directory, not a file", "es un directorio, no un archivo"};
constexpr Text kFileNoDirectory{"there is no directory {}", "no existe el directorio {}"};
constexpr Text kFileOverwritesScenario{"this is the scenario itself, which would be overwritten",
                                       "es el propio escenario, que se sobrescribiría"};
constexpr Text kFileOverwritesInput{"this is the input file, which would be overwritten",
                                    "es el archivo de entrada, que se sobrescribiría"};
constexpr Text kFileStdoutOnce{"only one of {} can go to standard output",
                               "solo uno de {} puede ir a la salida estándar"};
constexpr Text kFileSameTwice{"this is also the file of {}", "es también el archivo de {}"};

namespace fs = std::filesystem;

[[noreturn]] void refuse(std::string_view flag, const std::string& path, UserText why, UserText hint = {}) {
  throw BadInput(fmt::format("{} {}", flag, printable(path)), std::move(why), std::move(hint));
}

bool same_file(const std::string& a, const std::string& b) {
  std::error_code none;
  // Of a file that is not there, only an absolute path has its folder, and no link is followed.
  const auto place = [&](const std::string& path) {
    return fs::weakly_canonical(fs::absolute(written_path(path), none), none);
  };
  return place(a) == place(b) || fs::equivalent(a, b, none);
}

/// Not so standard output, devices and pipes, which several may share; what is not there will be one.
bool is_file(const std::string& path) {
  std::error_code none;
  return path != "-" && (!fs::exists(path, none) || fs::is_regular_file(path, none));
}

struct RunOutput {
  std::string_view flag;
  std::string path;
  FileKind kind;
};

std::vector<RunOutput> outputs_of(const Arguments& arguments) {
  std::vector<RunOutput> outputs;
  const auto add = [&](std::string_view flag, FileKind kind) {
    if (auto path = arguments.value(flag)) outputs.push_back({flag, std::move(*path), kind});
  };
  add("--trace", FileKind::trace);
  for (const char* flag : {"--svg", "--plot", "--diagram"}) add(flag, FileKind::picture);
  for (const ExportFormat& format : export_formats()) add(format.flag, format.kind);
  return outputs;
}

}  // namespace

void check_writable(std::string_view flag, const std::string& path) {
  if (path == "-") return;
  if (path.empty()) throw BadInput(std::string(flag), say(kFileNoName));
  std::error_code none;
  const fs::path folder = fs::path(path).parent_path();
  if (fs::is_directory(path, none)) refuse(flag, path, say(kFileIsDirectory));
  if (!folder.empty() && !fs::is_directory(folder, none))
    refuse(flag, path, say(kFileNoDirectory, shown(folder.string(), 200)));
  const std::string asked = fs::exists(path, none) ? path : folder.empty() ? "." : folder.string();
  if (access(asked.c_str(), W_OK) != 0)
    refuse(flag, path, say(sentence::file_not_writable, std::generic_category().message(errno)));
}

void check_replaceable(const Arguments& arguments, std::string_view flag, const std::string& path,
                       bool is_own) {
  if (!is_own && !is_free_path(path) && !arguments.has(kForceFlag.name))
    refuse(flag, path, say(kOtherFile), say(kOtherFileHint));
}

void check_output_path(const Arguments& arguments, std::string_view flag, const std::string& path,
                       FileKind kind) {
  check_writable(flag, path);
  check_replaceable(arguments, flag, path, is_own_file(path, kind));
}

void check_not_input(std::string_view flag, const std::string& path, const std::string& input, Input kind) {
  if (replaces_input(path, input))
    refuse(flag, path, say(kind == Input::scenario ? kFileOverwritesScenario : kFileOverwritesInput));
}

void check_output_paths(const std::string& input, const Arguments& arguments) {
  const std::vector<RunOutput> outputs = outputs_of(arguments);
  std::string to_stdout = arguments.has("--json") ? "--json" : "";
  bool is_taken_twice = false;
  for (const RunOutput& output : outputs) {
    check_not_input(output.flag, output.path, input);
    check_output_path(arguments, output.flag, output.path, output.kind);
    constexpr Text kOnlySvg{"this flag writes SVG. For PNG or PDF, use gui --slide diagram",
                            "esta opción escribe SVG. Para PNG o PDF, use gui --slide diagram"};
    if (output.flag == "--diagram" && (output.path.ends_with(".png") || output.path.ends_with(".pdf")))
      refuse(output.flag, output.path, say(kOnlySvg));
    if (output.path != "-") continue;
    is_taken_twice = is_taken_twice || !to_stdout.empty();
    to_stdout += fmt::format("{}{}", to_stdout.empty() ? "" : ", ", output.flag);
  }
  if (is_taken_twice) throw BadInput("run", say(kFileStdoutOnce, to_stdout));
  for (std::size_t i = 0; i < outputs.size(); ++i)
    for (std::size_t j = 0; j < i; ++j)
      if (is_file(outputs[j].path) && same_file(outputs[i].path, outputs[j].path))
        refuse(outputs[i].flag, outputs[i].path, say(kFileSameTwice, outputs[j].flag));
}

void check_outputs_keep(const std::string& input, const Arguments& arguments) {
  for (const RunOutput& output : outputs_of(arguments))
    check_not_input(output.flag, output.path, input, Input::other);
}

bool takes_stdout(const Arguments& arguments) {
  const std::vector<RunOutput> outputs = outputs_of(arguments);
  return std::any_of(outputs.begin(), outputs.end(),
                     [](const RunOutput& output) { return output.path == "-"; });
}

}  // namespace netsplit::cli
