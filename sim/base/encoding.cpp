#include "sim/base/encoding.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include <boost/locale/encoding_utf.hpp>

#include "sim/base/characters.hpp"

namespace netsplit {
namespace {

enum class ByteOrder : std::uint8_t { little, big };

/// The order in which a text in UTF-16 has its bytes: as its mark says or, without one, by where the zeros of
/// its first letter stand.
std::optional<ByteOrder> utf16_order(std::string_view bytes) {
  if (bytes.size() < 2 || bytes.size() % 2 != 0) return std::nullopt;
  const std::string_view first = bytes.substr(0, 2);
  const auto is_letter = [](char c) { return (c >= ' ' && c <= '~') || c == '\t' || c == '\n' || c == '\r'; };
  if (first == "\xFF\xFE" || (is_letter(first[0]) && first[1] == '\0')) return ByteOrder::little;
  if (first == "\xFE\xFF" || (first[0] == '\0' && is_letter(first[1]))) return ByteOrder::big;
  return std::nullopt;
}

std::u16string units_of(std::string_view bytes, ByteOrder order) {
  std::u16string units(bytes.size() / 2, u'\0');
  const std::size_t high = order == ByteOrder::little ? 1 : 0;
  for (std::size_t i = 0; i < units.size(); ++i) {
    const auto byte = [&](std::size_t at) { return static_cast<unsigned char>(bytes[2 * i + at]); };
    units[i] = static_cast<char16_t>((byte(high) << 8U) | byte(1 - high));
  }
  return units;
}

}  // namespace

std::string as_utf8(std::string bytes) {
  constexpr std::string_view kMark = "\xEF\xBB\xBF";
  if (const auto order = utf16_order(bytes)) {
    const std::u16string units = units_of(bytes, *order);
    try {
      bytes = boost::locale::conv::utf_to_utf<char>(units, boost::locale::conv::stop);
    } catch (const boost::locale::conv::conversion_error&) {
      return bytes;  // no UTF-16 after all
    }
  }
  std::size_t marks = 0;  // some editors put a second one before the first
  while (bytes.compare(marks, kMark.size(), kMark) == 0) marks += kMark.size();
  bytes.erase(0, marks);
  return bytes;
}

std::string from_windows_1252(std::string_view bytes) {
  // Bytes 0x80 to 0x9F. The later ones are those of Latin-1.
  constexpr std::string_view kSigns[] = {"€", "?", "‚", "ƒ", "„", "…", "†", "‡", "ˆ", "‰", "Š",
                                         "‹", "Œ", "?", "Ž", "?", "?", "‘", "’", "“", "”", "•",
                                         "–", "—", "˜", "™", "š", "›", "œ", "?", "ž", "Ÿ"};
  std::string text;
  while (!bytes.empty()) {
    const std::size_t length = character_length(bytes);
    const auto byte = static_cast<unsigned char>(bytes.front());
    if (length > 0) text += bytes.substr(0, length);
    else if (byte < 0xA0U) text += kSigns[byte - 0x80U];
    else text += {static_cast<char>(0xC0U | (byte >> 6U)), static_cast<char>(0x80U | (byte & 0x3FU))};
    bytes.remove_prefix(length > 0 ? length : 1);
  }
  return text;
}

std::string_view take_line(std::string_view& text) {
  const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
  const std::string_view line = text.substr(0, end);
  const bool two_bytes = text.substr(end, 2) == "\r\n";
  text.remove_prefix(std::min(end + (two_bytes ? 2 : 1), text.size()));
  return line;
}

}  // namespace netsplit
