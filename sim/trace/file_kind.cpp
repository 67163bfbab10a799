#include "sim/trace/file_kind.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <system_error>

#include "sim/base/fingerprint.hpp"
#include "sim/base/invariant.hpp"

namespace netsplit {
namespace {

using namespace std::string_view_literals;

/// A file of that kind begins with `begins`, and contains both other texts.
struct OwnFile {
  FileKind kind;
  std::string_view begins, holds, also_holds;
};
constexpr OwnFile kOwnFiles[] = {
    {FileKind::trace, "{\"t\":", ",\"kind\":\"", ",\"event\":"},
    {FileKind::pcapng, "\n\r\r\n", "netsplit "},
    {FileKind::chrome_trace, "{\"displayTimeUnit\":\"ns\",\"otherData\":{"},
    {FileKind::shiviz, "(?<host>\\S*) (?<clock>{.*})"},
    {FileKind::history, "{\"client\":", "\"call\":"},
    {FileKind::history, "{:index ", ":process "},
    {FileKind::graphml, "<?xml ", "<key id=\"run\" for=\"graph\""},
    {FileKind::dot, "digraph netsplit {"},
    {FileKind::picture, "<svg ", "/2000/svg\" width=", "sans-serif\" stroke-linejoin=\"round\""},
    {FileKind::picture, "<?xml ", "/2000/svg\" width=", "sans-serif\" stroke-linejoin=\"round\""},
    {FileKind::picture, "<?xml ", "<desc>netsplit</desc>"},
    {FileKind::picture, "\x89PNG", "Software\0netsplit"sv},
    {FileKind::picture, "\xff\xd8\xff", "Software: netsplit"},
    {FileKind::picture, "%PDF", "/Creator (\xfe\xff\0n\0e\0t\0s\0p\0l\0i\0t)"sv},
    {FileKind::run_page, "<!DOCTYPE html>", "<body class=\"lesson\" data-tab=\"watch\">"},
    {FileKind::report, "<!doctype html>", "<meta name=\"generator\" content=\"netsplit report\">"},
    {FileKind::comparison, "<!doctype html>", "<meta name=\"generator\" content=\"netsplit report\">"},
    {FileKind::comparison, "<!doctype html>", "<title>netsplit compare</title>"},
    {FileKind::marks_page, "<!DOCTYPE html>", "<a href=\"marks.csv\">", "<main><p class=\"talk\">"},
    {FileKind::marks_table, "\xEF\xBB\xBF\"student\",\"name\",\"points\",\"out of\",",
     "\"remarks\",\"reasons\""},
    {FileKind::marks_table, "\xEF\xBB\xBF\"estudiante\";\"nombre\";\"puntos\";",
     "\"observaciones\";\"motivos\""},
    // The batch checks the rest, because it also continues the file.
    {FileKind::results, "SQLite format 3"},
    {FileKind::junit, "<?xml ", "<testsuites name=\"netsplit\""},
    {FileKind::golden, "# file\tvariant\tseed\tfingerprint"},
    {FileKind::validation, "| id |", "| --- | --- | --- |"},
    // Only the table between these lines changes.
    {FileKind::validation, "", "<!-- generated: validation -->", "<!-- end -->"}};

std::string beginning_of(const std::string& path, std::size_t bytes) {
  std::ifstream in(path, std::ios::binary);
  std::string text(bytes, '\0');
  in.read(text.data(), std::ssize(text));
  text.resize(static_cast<std::size_t>(in.gcount()));
  return text;
}

bool has_valid_stamp(std::string_view text) {
  const std::size_t end = text.find('\n', 2);
  return text.starts_with("{\n") && end != std::string_view::npos &&
         stamped_scenario(fmt::format("{{{}", text.substr(end))) == text;
}

}  // namespace

bool is_own_file(const std::string& path, FileKind kind) {
  if (is_free_path(path)) return false;
  // A page has its style sheet before its body. A scenario's stamp covers all of it.
  constexpr std::size_t kEnough = std::size_t{4} << 20U;
  const std::string text = beginning_of(path, kEnough);
  if (kind == FileKind::scenario) return has_valid_stamp(text);
  return std::ranges::any_of(kOwnFiles, [&](const OwnFile& own) {
    return own.kind == kind && text.starts_with(own.begins) && text.contains(own.holds) &&
           text.contains(own.also_holds);
  });
}

bool is_free_path(const std::string& path) {
  std::error_code none;
  return path == "-" || !std::filesystem::is_regular_file(path, none) ||
         std::filesystem::is_empty(path, none);
}

std::string stamped_scenario(std::string_view text) {
  INVARIANT(text.starts_with("{\n"), "a stamp needs a pretty-printed object");
  return fmt::format("{{\n  \"{}\": \"netsplit {:016x}\",{}", kStampKey, hash_name(text), text.substr(1));
}

}  // namespace netsplit
