#include "sim/trace/file_kind.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <system_error>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"

namespace netsplit {
namespace {

constexpr Text kOtherKind{"this file exists and seems to be {}", "este archivo ya existe y parece ser {}"};
constexpr Text kOtherKindHint{"choose another name, such as {}, or delete the file first",
                              "elija otro nombre, como {}, o borre antes el archivo"};

/// How files begin that netsplit writes and can write again: traces, diagrams, exports, verdicts.
struct OwnFile {
  std::string_view begins, holds;
};
constexpr OwnFile kOwnFiles[] = {{"\n\r\r\n", "netsplit "},  // pcapng
                                 {"{\"t\":", "\"kind\":"},
                                 {"<", "font-family=\"Helvetica, Arial, 'DejaVu Sans'"},
                                 {"{\"displayTimeUnit\":\"ns\",\"otherData\":{"},
                                 {"(?<host>\\S*) (?<clock>{.*})"},
                                 {"{\"client\":", "\"call\":"},
                                 {"{:index ", ":process "},
                                 {"<?xml ", "<key id=\"run\" for=\"graph\""},
                                 {"<?xml ", "<testsuites name=\"netsplit\""},
                                 {"digraph netsplit {"},
                                 {"| id |", "| --- | --- | --- |"},
                                 {"# file\tvariant\tseed\tfingerprint"}};

struct KnownContent {
  std::string_view begins;
  Text name;
};
constexpr KnownContent kKnownContents[] = {{"SQLite format 3", {"a database", "una base de datos"}},
                                           {"\x89PNG", {"an image", "una imagen"}},
                                           {"\xff\xd8\xff", {"an image", "una imagen"}},
                                           {"%PDF", {"a PDF document", "un documento PDF"}},
                                           {"<svg", {"an SVG picture", "un dibujo SVG"}},
                                           {"<!doctype html", {"a web page", "una página web"}},
                                           {"<html", {"a web page", "una página web"}},
                                           {"<?xml", {"XML", "XML"}},
                                           {"{", {"JSON", "JSON"}},
                                           {"[", {"JSON", "JSON"}}};

/// Endings that files of many kinds have.
constexpr std::string_view kSharedEndings[] = {"json", "xml", "log", "txt", "md", "markdown"};

/// In small letters, without its point.
std::string ending_of(const std::string& path) {
  const std::string extension = std::filesystem::path(path).extension().string();
  return extension.empty() ? extension : lower_case(extension.substr(1));
}

bool has_word(std::string_view words, std::string_view wanted) {
  while (!words.empty()) {
    const std::size_t end = std::min(words.find(' '), words.size());
    if (words.substr(0, end) == wanted) return true;
    words.remove_prefix(std::min(end + 1, words.size()));
  }
  return false;
}

std::string beginning_of(const std::string& path) {
  constexpr std::size_t kEnough = std::size_t{1} << 20U;  // a scenario may begin with long texts
  std::ifstream in(path, std::ios::binary);
  std::string text(kEnough, '\0');
  in.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(in.gcount()));
  return text;
}

bool is_own(std::string_view text) {
  constexpr std::size_t kHead = 1000;
  return std::any_of(std::begin(kOwnFiles), std::end(kOwnFiles), [&](const OwnFile& own) {
    return text.starts_with(own.begins) && text.substr(0, kHead).contains(own.holds);
  });
}

Text name_of_content(std::string_view text, std::string_view ending) {
  const std::string head = lower_case(text.substr(0, 20));
  if (head.starts_with("<?xml") && text.substr(0, 1000).contains("<svg"))
    return {"an SVG picture", "un dibujo SVG"};
  for (const KnownContent& known : kKnownContents)
    if (head.starts_with(lower_case(known.begins))) return known.name;
  if (text.contains('\0')) return {"a binary file", "un archivo binario"};
  if (ending == "md" || ending == "markdown") return {"Markdown", "Markdown"};
  return {"text", "texto"};
}

}  // namespace

std::optional<OtherKind> other_kind_at(const std::string& path, const FileKind& written) {
  std::error_code none;
  if (path == "-" || !std::filesystem::is_regular_file(path, none)) return {};
  // A link is written through, so the name of its target counts.
  const std::string ending = ending_of(std::filesystem::weakly_canonical(path, none).string());
  const bool is_shared = std::ranges::contains(kSharedEndings, ending);
  if (!is_shared && has_word(written.endings, ending)) return {};
  const std::string text = beginning_of(path);
  if (text.empty() || is_own(text)) return {};
  if (!written.sign.empty() && text.contains(written.sign)) return {};
  std::filesystem::path other = path;
  other.replace_extension(written.endings.substr(0, written.endings.find(' ')));
  if (other == path) other.replace_filename(other.stem().string() + "-2" + other.extension().string());
  return OtherKind{say(kOtherKind, name_of_content(text, ending)), say(kOtherKindHint, other.string())};
}

}  // namespace netsplit
