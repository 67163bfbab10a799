#include "sim/clusters/config/hocon_parser.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::config {
namespace {

constexpr Text kNeverClosed{"this {} is never closed", "no se cierra este signo: {}"};
constexpr Text kNeverOpened{"this line closes a bracket that is not open",
                            "esta línea cierra una llave o un corchete que no se abrió"};
constexpr Text kKeyExpected{"a key is missing here, or a part of it is empty",
                            "aquí falta una clave, o una de sus partes está vacía"};
constexpr Text kMayBeOtherFile{
    "netsplit reads only the settings of Akka, Pekko, Erlang, Patroni, repmgr, Redis and Sentinel",
    "netsplit solo lee los ajustes de Akka, Pekko, Erlang, Patroni, repmgr, Redis y Sentinel"};
constexpr Text kSeparatorExpected{"=, : or {{ must follow this key", "tras esta clave debe ir =, : o {{"};
constexpr Text kValueExpected{"a value is missing here", "aquí falta un valor"};
constexpr Text kReserved{"HOCON allows a character of this line only in quotes",
                         "esta línea tiene un carácter que HOCON solo admite entre comillas"};
constexpr Text kReservedHint{"put values with : = @ $ + * ? ! & ^ or \\ in double quotes",
                             "ponga entre comillas dobles los valores con : = @ $ + * ? ! & ^ o \\"};
constexpr Text kBadEscape{"a quoted text has an unknown escape or a control character",
                          "un texto entre comillas tiene un escape desconocido o un carácter de control"};
constexpr Text kBadEscapeHint{"write a backslash as \\\\", "escriba la barra inversa como \\\\"};
constexpr Text kTemplate{"this is a placeholder of a template", "esto es un marcador de una plantilla"};
constexpr Text kTemplateHint{"render the template first",
                             "genere primero el archivo a partir de la plantilla"};
constexpr Text kBadInclude{"include needs a file name in double quotes",
                           "include necesita un nombre de archivo entre comillas dobles"};
constexpr Text kIncludeMissing{"the include {} was not found, and it may change the settings",
                               "no se encontró el include {}, que podría cambiar los ajustes"};
constexpr Text kIncludeMissingHint{"copy it beside this file", "cópielo junto a este archivo"};
constexpr Text kIncludeUrl{"netsplit does not fetch this included URL, and it may change the settings",
                           "netsplit no descarga la URL de este include, que podría cambiar los ajustes"};
constexpr Text kIncludeCycle{"the include {} makes a cycle", "el include {} forma un ciclo"};
constexpr Text kTooDeep{"this is nested more than {} levels deep, or its key is longer than {} bytes",
                        "esto tiene más de {} niveles de anidamiento, o su clave pasa de {} bytes"};
constexpr Text kTooMuch{"the settings have more than {} MiB, {} values or {} includes",
                        "los ajustes tienen más de {} MiB, {} valores o {} includes"};
constexpr Text kObjectWithText{"an object cannot be joined with a text or a list",
                               "un objeto no se puede unir con un texto ni con una lista"};

constexpr std::size_t kLongestPath = 1000;  // bytes
constexpr std::string_view kForbidden = "$\"{}[]:=,+#`^?!@*&\\\n";

/// The state that all files share.
struct Parsing {
  const HoconOptions& options;
  Problems& warnings;
  std::vector<Assignment> rows;
  std::vector<std::string> open_files;
  std::size_t bytes = 0, includes = 0, depth = 0, values = 0;
};

class HoconParser {
 public:
  HoconParser(const SourceFile& file, std::string scope, Parsing& all)
      : all_(all), here_{file.path, 1}, scope_(std::move(scope)) {
    all_.bytes += file.text.size();
    check_limits();
    for (std::string_view rest = file.text; !rest.empty();) text_.append(take_line(rest)) += '\n';
    rest_ = text_;
    // Typesafe Config goes by the extension too, but properties have no blocks.
    has_properties_ = file.syntax == SourceFile::Syntax::properties ||
                      (file.syntax == SourceFile::Syntax::by_extension &&
                       file.path.ends_with(".properties") && !text_.contains("{\n"));
  }

  void parse() {
    all_.open_files.push_back(std::filesystem::path(here_.file).lexically_normal().string());
    if (has_properties_) properties();
    skip_blank_lines();
    if (rest_.starts_with('{')) object(scope_);
    else fields(scope_);
    skip_blank_lines();
    if (!rest_.empty()) refuse_at(here_, say(kNeverOpened));
    all_.open_files.pop_back();
  }

 private:
  void check_limits() const {
    if (all_.bytes > kMostConfigBytes || all_.values > kMostAssignments || all_.includes > kMostIncludes)
      refuse_at(here_, say(kTooMuch, kMostConfigBytes >> 20U, kMostAssignments, kMostIncludes));
  }

  void check_depth(const std::string& path) const {
    if (all_.depth > kDeepestNesting || path.size() > kLongestPath ||
        std::cmp_greater(std::ranges::count(path, kKeyEnd), kDeepestNesting))
      refuse_at(here_, say(kTooDeep, kDeepestNesting, kLongestPath));
  }

  std::string_view take(std::size_t bytes) {
    const std::string_view taken = rest_.substr(0, bytes);
    here_.line += static_cast<std::uint32_t>(std::ranges::count(taken, '\n'));
    rest_.remove_prefix(taken.size());
    return taken;
  }
  bool accept(std::string_view token) { return rest_.starts_with(token) && !take(token.size()).empty(); }

  /// Returns the length of the white space character at this offset, or 0. A line feed does not count.
  std::size_t space_at(std::size_t at) const {
    const std::string_view text = rest_.substr(at, 3);
    if (text.empty() || (text[0] > ' ' && text[0] <= '~')) return 0;
    if (text >= "\u2000" && text <= "\u200a") return 3;
    for (const std::string_view space :
         {" ", "\t", "\f", "\v", "\u00a0", "\ufeff", "\u202f", "\u2028", "\u2029", "\u3000"})
      if (text.starts_with(space)) return space.size();
    return 0;
  }
  std::string_view spaces() {
    std::size_t end = 0;
    while (const std::size_t size = space_at(end)) end += size;
    return take(end);
  }
  bool at_comment() const { return rest_.starts_with('#') || rest_.starts_with("//"); }
  bool at_close() const { return rest_.empty() || rest_[0] == '}' || rest_[0] == ']'; }
  bool at_end_of_value() const { return at_close() || at_comment() || rest_[0] == '\n' || rest_[0] == ','; }
  void skip_blank_lines() {
    do {
      spaces();
      if (at_comment()) take(rest_.find('\n'));
    } while (accept("\n"));
  }
  void skip_separator() {
    skip_blank_lines();
    if (accept(",")) skip_blank_lines();
  }

  std::string_view word() {
    std::size_t end = 0;
    const auto is_exponent = [&] {
      return rest_[end] == '+' && end > 1 && is_digit(rest_[end - 2]) && lower_case(rest_[end - 1]) == 'e';
    };
    while (end < rest_.size() && space_at(end) == 0 && rest_.substr(end, 2) != "//" &&
           (!kForbidden.contains(rest_[end]) || is_exponent()))
      ++end;
    return take(end);
  }

  std::string quoted() {
    if (accept(R"(""")")) {
      const std::size_t close = rest_.find(R"(""")");
      if (close == std::string_view::npos) refuse_at(here_, say(kNeverClosed, R"(""")"));
      // Quotes beyond the last three belong to the text.
      const std::string_view text = take(rest_.find_first_not_of('"', close));
      return std::string(text.substr(0, text.size() - 3));
    }
    std::size_t end = 1;
    while (end < rest_.size() && rest_[end] != '"' && rest_[end] != '\n') end += rest_[end] == '\\' ? 2U : 1U;
    if (end >= rest_.size() || rest_[end] != '"') refuse_at(here_, say(kNeverClosed, '"'));
    const std::string_view text = take(end + 1);
    if (!text.contains('\\')) return std::string(text.substr(1, end - 1));
    Problems with_secrets;
    const auto json = read_json(text, "", with_secrets);
    if (!json || with_secrets.has_errors()) refuse_at(here_, say(kBadEscape), say(kBadEscapeHint));
    return json->text();
  }

  std::string path() {
    std::string keys;
    bool has_key = false;
    const auto end_key = [&] {
      if (!std::exchange(has_key, false)) refuse_at(here_, say(kKeyExpected));
      keys += kKeyEnd;
    };
    spaces();
    refuse_template();
    for (std::string_view gap;; gap = spaces()) {
      const bool is_quoted = rest_.starts_with('"');
      const std::string part = is_quoted ? quoted() : std::string(word());
      if (!is_quoted && part.empty()) break;
      keys += gap;
      has_key = has_key || is_quoted;
      for (const char c : part) {
        if (c == '.' && !is_quoted) {
          end_key();
          continue;
        }
        keys += c;
        has_key = true;
      }
    }
    end_key();
    check_depth(keys);
    return keys;
  }

  void refuse_template() const {
    if (rest_.starts_with("{{") || rest_.starts_with("{%") || rest_.starts_with("<%"))
      refuse_at(here_, say(kTemplate), say(kTemplateHint));
  }

  void object(const std::string& at) {
    refuse_template();
    const Origin opened = here_;
    take(1);
    fields(at);
    if (!accept("}")) refuse_at(opened, say(kNeverClosed, '{'));
  }

  void fields(const std::string& parent) {
    ++all_.depth;
    check_depth(parent);
    for (skip_blank_lines(); !at_close(); skip_separator())
      if (!include(parent)) field(parent);
    --all_.depth;
  }

  void field(const std::string& parent) {
    Assignment row{parent + path(), {}, here_, all_.rows.size()};
    check_depth(row.path);
    skip_blank_lines();
    const bool appends = accept("+=");
    if (!appends && !accept("=") && !accept(":") && !rest_.starts_with('{'))
      refuse_at(row.origin, say(kSeparatorExpected), all_.rows.empty() ? say(kMayBeOtherFile) : UserText{});
    skip_blank_lines();
    if (appends)
      row.value = {{Piece::Kind::optional, row.path}, {.kind = Piece::Kind::list, .items = {element()}}};
    else row.value = value(row);
    if (!row.value.empty()) all_.rows.push_back(std::move(row));
  }

  std::vector<Piece> element() {
    const Assignment row{kUnnamed + fmt::to_string(++all_.values) + kKeyEnd, {}, here_, all_.rows.size()};
    std::vector<Piece> pieces = value(row);
    if (pieces.empty()) pieces.push_back({Piece::Kind::required, row.path});
    return pieces;
  }

  /// Returns the pieces of a value. Objects merge, so a value with an object becomes one assignment for each
  /// piece instead, and the result is empty.
  std::vector<Piece> value(const Assignment& row) {
    std::vector<Piece> pieces;
    bool has_object = false;
    const auto assign = [&] {
      for (Piece& one : std::exchange(pieces, {})) {
        if (one.kind == Piece::Kind::space) continue;
        if (one.kind < Piece::Kind::empty_object) refuse_at(here_, say(kObjectWithText));
        all_.rows.push_back({row.path, {std::move(one)}, row.origin, row.earlier});
      }
    };
    if (at_end_of_value()) refuse_at(row.origin, say(kValueExpected));
    for (std::string_view gap; !at_end_of_value(); gap = spaces()) {
      ++all_.values;
      check_limits();
      refuse_template();
      if (!gap.empty()) pieces.push_back({Piece::Kind::space, std::string(gap)});
      if (!rest_.starts_with('{')) {
        pieces.push_back(piece());
        continue;
      }
      has_object = true;
      pieces.push_back({Piece::Kind::empty_object});
      assign();
      object(row.path);
    }
    if (has_object) assign();
    return pieces;
  }

  Piece piece() {
    const Origin opened = here_;
    if (rest_.starts_with('"')) return {Piece::Kind::quoted, quoted()};
    if (accept("${")) {
      Piece substitution{accept("?") ? Piece::Kind::optional : Piece::Kind::required, path(), scope_};
      if (!accept("}")) refuse_at(opened, say(kNeverClosed, "${"));
      return substitution;
    }
    if (accept("[")) {
      Piece list{Piece::Kind::list};
      ++all_.depth;
      check_depth("");
      for (skip_blank_lines(); !at_close(); skip_separator()) list.items.push_back(element());
      --all_.depth;
      if (!accept("]")) refuse_at(opened, say(kNeverClosed, '['));
      return list;
    }
    const std::string_view text = word();
    if (text.empty()) refuse_at(here_, say(kReserved), say(kReservedHint));
    return {Piece::Kind::word, std::string(text)};
  }

  /// Returns false if no include begins here.
  bool include(const std::string& parent) {
    const std::string_view before = rest_;
    if (word() != "include") {
      rest_ = before;
      return false;
    }
    skip_blank_lines();
    std::string opening;
    for (std::string_view part = word(); !part.empty(); spaces(), part = word()) opening += part;
    if (!rest_.starts_with('"')) refuse_at(here_, say(kBadInclude));
    std::string name = quoted();
    for (auto open = std::ranges::count(opening, '('); open > 0; --open)
      if (spaces(); !accept(")")) refuse_at(here_, say(kNeverClosed, '('));
    ++all_.includes;
    check_limits();
    if (opening.ends_with("classpath(") && name.starts_with('/')) name.erase(0, 1);
    if (opening.ends_with("url(") || name.contains("://"))
      all_.warnings.add(warning_at(here_, say(kIncludeUrl)));
    else if (!include_file(name, parent))
      all_.warnings.add(warning_at(here_, say(kIncludeMissing, shown(name, 80)), say(kIncludeMissingHint)));
    return true;
  }

  /// Looks beside this file, and then beside the first file, which stands for the root of the class path.
  bool include_file(const std::string& name, const std::string& parent) {
    bool is_found = false;
    for (const std::string& beside : {here_.file, all_.open_files.front()}) {
      for (const char* ending : {".properties", ".json", ".conf", ""}) {
        const std::string file =
            (std::filesystem::path(beside).parent_path() / (name + ending)).lexically_normal().string();
        auto text = all_.options.load && !(is_found && *ending == 0) ? all_.options.load(file) : std::nullopt;
        if (!text) continue;
        if (std::ranges::contains(all_.open_files, file))
          refuse_at(here_, say(kIncludeCycle, shown(name, 80)));
        HoconParser({file, std::move(*text)}, parent, all_).parse();
        is_found = true;
      }
      if (is_found) break;
    }
    return is_found;
  }

  void properties() {
    for (skip_blank_lines(); !rest_.empty(); skip_blank_lines()) {
      std::string key = std::string(take(rest_.find_first_of("=: \t\n"))) + '.';
      std::ranges::replace(key, '.', kKeyEnd);
      ++all_.values;
      check_limits();
      check_depth(scope_ + key);
      take(rest_.find_first_not_of("=: \t"));
      all_.rows.push_back(
          {scope_ + key, {{Piece::Kind::quoted, std::string(take(rest_.find('\n')))}}, here_});
    }
  }

  Parsing& all_;
  Origin here_;
  std::string scope_, text_;
  std::string_view rest_;
  bool has_properties_ = false;
};

}  // namespace

Problem warning_at(const Origin& origin, UserText message, UserText hint) {
  return {printable(origin.file), {origin.line, 0}, "",
          std::move(message),     std::move(hint),  Severity::warning};
}

void refuse_at(const Origin& origin, UserText message, UserText hint) {
  Problem problem = warning_at(origin, std::move(message), std::move(hint));
  problem.severity = Severity::error;
  Problems problems;
  problems.add(std::move(problem));
  throw BadInput(std::move(problems));
}

std::vector<Assignment> parse_hocon(const std::vector<SourceFile>& files, const HoconOptions& options,
                                    Problems& warnings) {
  Parsing all{options, warnings};
  for (auto file = files.rbegin(); file != files.rend(); ++file) HoconParser(*file, "", all).parse();
  return std::move(all.rows);
}

}  // namespace netsplit::config
