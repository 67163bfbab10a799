#include "sim/base/characters.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <boost/locale/utf.hpp>

#include "sim/base/parse_number.hpp"

namespace netsplit {
namespace {

unsigned byte_at(std::string_view text, std::size_t i) {
  return i < text.size() ? static_cast<unsigned char>(text[i]) : 0U;
}

}  // namespace

Utf8Character first_character(std::string_view text) {
  namespace utf = boost::locale::utf;
  const char* end = text.data();
  const utf::code_point code = utf::utf_traits<char>::decode(end, text.data() + text.size());
  if (code == utf::illegal || code == utf::incomplete) return {};
  return {code, static_cast<std::size_t>(end - text.data())};
}

std::size_t control_length(std::string_view text) {
  const unsigned first = byte_at(text, 0), second = byte_at(text, 1), third = byte_at(text, 2);
  if (first < 0x20 || first == 0x7F) return text.empty() ? 0 : 1;
  if (first == 0xC2) return second >= 0x80 && second < 0xA0 ? 2 : 0;
  if (first != 0xE2) return 0;
  const bool is_control = (second == 0x80 && third >= 0xA8 && third <= 0xAE) ||  // U+2028 to U+202E
                          (second == 0x81 && third >= 0xA6 && third <= 0xA9);    // U+2066 to U+2069
  return is_control ? 3 : 0;
}

std::string path_text(std::string_view path) {
  std::string text;
  text.reserve(path.size());
  while (!path.empty()) {
    const std::size_t length = path.starts_with("\\x") ? 0 : character_length(path);
    if (length == 0) text += fmt::format("\\x{:02X}", byte_at(path, 0));
    else text += path.substr(0, length);
    path.remove_prefix(length == 0 ? 1 : length);
  }
  return text;
}

std::string path_of_text(std::string_view text) {
  constexpr std::size_t kEscape = 4;  // "\xF1"
  std::string path;
  path.reserve(text.size());
  while (!text.empty()) {
    const bool has_prefix = text.starts_with("\\x") && text.size() >= kEscape;
    const unsigned byte = has_prefix ? parse_number<unsigned>(text.substr(2, 2), 16).value_or(0) : 0;
    const bool is_escape = byte >= 0x80 || byte == '\\';
    path += is_escape ? static_cast<char>(byte) : text.front();
    text.remove_prefix(is_escape ? kEscape : 1);
  }
  return path;
}

std::string json_with_path_texts(std::string_view document) {
  std::string text;
  text.reserve(document.size());
  while (!document.empty()) {
    const std::size_t length = character_length(document);
    if (length == 0) text += fmt::format("\\\\x{:02X}", byte_at(document, 0));
    else text += document.substr(0, length);
    document.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return text;
}

}  // namespace netsplit
