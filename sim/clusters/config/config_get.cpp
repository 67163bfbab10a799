#include "sim/clusters/config/config_get.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/formats.hpp"
#include "sim/clusters/config/hocon_parser.hpp"

namespace netsplit::config {
namespace {

constexpr Text kOutOfStep{"the output of CONFIG GET must have a key in this line",
                          "la salida de CONFIG GET debe tener una clave en esta línea"},
    kOutOfStepHint{
        "an empty line is an empty value, so add or remove none. Run `redis-cli CONFIG GET '*' > redis.conf` again",
        "una línea vacía es un valor vacío, así que no añada ni quite ninguna. Ejecute de nuevo `redis-cli CONFIG GET '*' > redis.conf`"};

/// A copy from a terminal has the prompt, the command and the warning of `redis-cli -a` around the output.
bool is_around_output(std::string_view line) {
  return line.empty() || line.starts_with('#') || line.starts_with("Warning:") || line.ends_with('>') ||
         line.ends_with('$') || lower_case(line).contains("config get");
}

bool is_printed_key(std::string_view line) {
  return !line.empty() && is_letter(line[0]) && line != "yes" && line != "no" &&
         std::ranges::all_of(
             line, [](char c) { return is_letter(c) || is_digit(c) || c == '-' || c == '_' || c == '.'; });
}

bool is_redis_key(std::string_view line) {
  return is_printed_key(line) && line != "redis" && line != "sentinel" &&
         database_of({"", std::string(line)}) == Family::redis;
}

/// Recognises a line of redis.conf. Such a file can begin with a key alone, if its value is empty.
bool is_key_with_value(std::string_view line) {
  const std::size_t blank = line.find_first_of(" \t");
  return blank != std::string_view::npos && is_redis_key(line.substr(0, blank));
}

std::string_view without_quotes(std::string_view text) {
  if (text == "(nil)") return "";
  return text.size() >= 2 && text.front() == '"' && text.back() == '"' ? text.substr(1, text.size() - 2)
                                                                       : text;
}

/// Lists keys and values in turn. A terminal gets `1) "key"` and `2) "value"`, or `1# "key" => "value"`.
std::vector<Statement> printed_items(std::string_view text) {
  constexpr std::string_view kArrow = " => ";
  std::vector<Statement> items;
  bool is_numbered = false;
  for (std::uint32_t number = 1; !text.empty(); ++number) {
    const std::string_view line = trimmed(take_line(text));
    std::string_view rest = line;
    if (take_number<unsigned>(rest) && (rest.starts_with(") ") || rest.starts_with("# ")) &&
        (is_numbered || items.empty())) {
      is_numbered = true;
      const std::size_t arrow = rest[0] == '#' ? rest.find(kArrow) : std::string_view::npos;
      items.push_back({without_quotes(rest.substr(0, arrow).substr(2)), number});
      if (arrow != std::string_view::npos)
        items.push_back({without_quotes(rest.substr(arrow + kArrow.size())), number});
    } else if (!is_around_output(line) || (!is_numbered && !items.empty())) {
      items.push_back({line, number});
    }
    if (items.size() == 1 && !is_printed_key(items.front().text)) return {};
  }
  // The last value may be empty, and then needs no line.
  while (!is_numbered && !items.empty() && is_around_output(items.back().text)) items.pop_back();
  return items;
}

}  // namespace

std::optional<SourceFile> config_get_as_lines(const SourceFile& file) {
  const std::vector<Statement> items = printed_items(file.text);
  if (items.size() < 2 || std::ranges::none_of(items, is_redis_key, &Statement::text) ||
      std::ranges::any_of(items, is_key_with_value, &Statement::text))
    return {};
  SourceFile lines{file.path, ""};
  std::uint32_t line = 1;
  for (std::size_t i = 0; i < items.size(); i += 2) {
    if (!is_printed_key(items[i].text))
      refuse_at({file.path, items[i].line}, say(kOutOfStep), say(kOutOfStepHint));
    for (; line < items[i].line; ++line) lines.text += '\n';
    lines.text += fmt::format("{} \"{}\"", items[i].text, i + 1 < items.size() ? items[i + 1].text : "");
  }
  return lines;
}

}  // namespace netsplit::config
