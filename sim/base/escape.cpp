#include "sim/base/escape.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <system_error>

#include "sim/base/characters.hpp"
#include "sim/base/parse_number.hpp"

namespace netsplit {

std::string html_escaped(std::string_view text) {
  std::string out;
  for (const char c : text) {
    switch (c) {
      case '&': out += "&amp;"; break;
      case '<': out += "&lt;"; break;
      case '>': out += "&gt;"; break;
      case '"': out += "&quot;"; break;
      default: out += c;
    }
    // XML lacks U+FFFE and U+FFFF. They become U+FFFD.
    if (out.ends_with("\xEF\xBF\xBE") || out.ends_with("\xEF\xBF\xBF")) out.back() = '\xBD';
  }
  return out;
}

std::string xml_escaped(std::string_view text) { return html_escaped(one_line(text)); }

void add_quoted(std::string& out, std::string_view text, JsonPlace place) {
  const bool is_in_script = place == JsonPlace::script;
  out += '"';
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    switch (c) {
      case '"': out += "\\\""; break;
      case '\\': out += "\\\\"; break;
      case '\n': out += "\\n"; break;
      case '\r': out += "\\r"; break;
      case '\t': out += "\\t"; break;
      default:
        if (byte < 0x20 || (is_in_script && (c == '<' || c == '>' || c == '&')))
          out += fmt::format("\\u{:04x}", byte);
        else out += c;
    }
    if (is_in_script && byte >= 0x80 && (out.ends_with("\u2028") || out.ends_with("\u2029")))
      out.replace(out.size() - 3, 3, out.ends_with("\u2028") ? "\\u2028" : "\\u2029");
  }
  out += '"';
}

std::string one_line(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const std::size_t control = control_length(text);
    out += control != 0 ? ' ' : text.front();
    text.remove_prefix(std::max<std::size_t>(control, 1));
  }
  return out;
}

std::string markdown_cell(std::string_view text) {
  const auto is_word = [&](std::size_t i) {
    return i < text.size() &&
           (std::isalnum(static_cast<unsigned char>(text[i])) != 0 || (text[i] & 0x80) != 0);
  };
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    // An underscore inside a word is no markup.
    const bool edge = text[i] == '_' && !(i > 0 && is_word(i - 1) && is_word(i + 1));
    if (edge || std::string_view("|\\<*`[]&~").contains(text[i])) out += '\\';
    out += text[i];
  }
  return one_line(out);
}

std::string markdown_text(std::string_view text) {
  std::string out = markdown_cell(text);
  // "1." and "1)" begin a list.
  const std::size_t begin = out.find_first_not_of("0123456789 ");
  if (begin == std::string::npos) return out;
  const bool is_number = begin > 0 && out[begin - 1] != ' ' && (out[begin] == '.' || out[begin] == ')') &&
                         (begin + 1 == out.size() || out[begin + 1] == ' ');
  const bool is_first = out.find_first_not_of(' ') == begin;
  if (is_number || (is_first && std::string_view("#+->=").contains(out[begin]))) out.insert(begin, "\\");
  return out;
}

std::string markdown_code(std::string_view code) {
  std::string ticks = "`";
  while (code.contains(ticks)) ticks += '`';
  // A backtick at an end needs a space, which readers take off again.
  const std::string_view space = ticks.size() > 1 ? " " : "";
  return fmt::format("{0}{1}{2}{1}{0}", ticks, space, code);
}

std::string latex_escaped(std::string_view text) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    switch (c) {
      case '\\': out += "\\textbackslash{}"; break;
      case '~': out += "\\textasciitilde{}"; break;
      case '^': out += "\\textasciicircum{}"; break;
      case '<': out += "\\textless{}"; break;
      case '>': out += "\\textgreater{}"; break;
      case '|': out += "\\textbar{}"; break;
      case '[':
      case '*':
        if (i == 0) out += "{}";
        out += c;
        break;
      case '-':  // two of them would become a dash
        out += i > 0 && text[i - 1] == '-' ? "{}-" : "-";
        break;
      default:
        if (std::string_view("&%$#_{}").contains(c)) out += '\\';
        out += c;
    }
  }
  return out;
}

std::string csv_field(std::string_view text) {
  const bool is_number = parse_number<double>(text).has_value();
  const bool is_formula = !text.empty() && std::string_view("=+-@\t\r").contains(text[0]);
  std::string out = is_formula && !is_number ? "'" : "";
  out += text;
  if (out.find_first_of(",\"\r\n") == std::string::npos) return out;
  std::string quoted = "\"";
  for (const char c : out) quoted.append(c == '"' ? 2 : 1, c);
  return quoted + "\"";
}

}  // namespace netsplit
