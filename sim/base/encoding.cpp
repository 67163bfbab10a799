#include "sim/base/encoding.hpp"

#include <iconv.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cerrno>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"

namespace netsplit {
namespace {

using std::string_view_literals::operator""sv;

constexpr Text kNotUtf8Text{"this is not text in UTF-8", "esto no es texto en UTF-8"};
constexpr Text kNotUtf8TextHint{"save the file as UTF-8. In a spreadsheet, choose \"CSV UTF-8\"",
                                "guarde el archivo como UTF-8. En una hoja de cálculo, elija «CSV UTF-8»"};

/// The mark of UTF-32LE begins with that of UTF-16LE, so it comes first.
constexpr std::pair<std::string_view, Encoding> kMarkedEncodings[] = {
    {"\xFF\xFE\0\0"sv, {"UTF-32LE", "\n\0\0\0"sv}},
    {"\0\0\xFE\xFF"sv, {"UTF-32BE", "\0\0\0\n"sv}},
    {"\xFF\xFE"sv, {"UTF-16LE", "\n\0"sv}},
    {"\xFE\xFF"sv, {"UTF-16BE", "\0\n"sv}}};

bool is_all_ascii(std::string_view bytes) {
  unsigned char bits = 0;
  for (const char byte : bytes) bits |= static_cast<unsigned char>(byte);
  return bits < 0x80U;
}

std::uint32_t line_feeds_in(std::string_view text) {
  std::uint32_t count = 0;
  for (auto at = text.find('\n'); at != std::string_view::npos; at = text.find('\n', at + 1)) ++count;
  return count;
}

/// Returns the text, and its first bad line or 0.
std::pair<std::string, std::uint32_t> decode_whole(std::string_view bytes, Encoding encoding) {
  TextDecoder decoder(encoding);
  std::string text;
  decoder.discard(decoder.append(bytes, text), text);
  return {std::move(text), decoder.bad_line()};
}

}  // namespace

ReadError not_text_at(std::uint32_t line) {
  return {ReadError::Kind::not_text, say(kNotUtf8Text), say(kNotUtf8TextHint), line};
}

Encoding marked_encoding(std::string_view head) {
  for (const auto& [mark, encoding] : kMarkedEncodings)
    if (head.starts_with(mark)) return encoding;
  return {};
}

TextDecoder::TextDecoder(Encoding encoding)
    : encoding_(encoding), converter_(nullptr, [](void* converter) { return iconv_close(converter); }) {}

std::string_view TextDecoder::append(std::string_view bytes, std::string& text) {
  // iconv would double the time that `replay` takes to read a log in ASCII.
  if (encoding_.line_feed.size() == 1 && is_all_ascii(bytes)) {
    add(bytes, text);
    return {};
  }
  if (!converter_) {
    const iconv_t opened = iconv_open("UTF-8", encoding_.name);
    INVARIANT(std::bit_cast<std::intptr_t>(opened) != -1, "the C library converts this encoding");
    converter_.reset(opened);
  }
  std::array<char, 4096> buffer{};
  while (!bytes.empty()) {
    char* from = const_cast<char*>(bytes.data());  // NOLINT(*-const-cast): iconv only reads it.
    char* to = buffer.data();
    std::size_t left = bytes.size(), room = buffer.size();
    const int error =
        iconv(converter_.get(), &from, &left, &to, &room) == static_cast<std::size_t>(-1) ? errno : 0;
    add({buffer.data(), to}, text);
    bytes.remove_prefix(bytes.size() - left);
    if (error == EINVAL) break;
    if (error != EILSEQ) continue;
    discard(bytes, text);
    bytes.remove_prefix(std::min(encoding_.line_feed.size(), bytes.size()));
  }
  return bytes;
}

void TextDecoder::discard(std::string_view rest, std::string& text) {
  if (rest.empty()) return;
  if (bad_line_ == 0) bad_line_ = line_;
  add("\uFFFD", text);
}

void TextDecoder::add(std::string_view converted, std::string& text) {
  // Unicode has no such character. It is the CR LF of a line in ASCII that a program has appended to UTF-16.
  constexpr std::string_view kMisreadLineEnd = "\u0A0D";
  if (const auto at =
          encoding_.line_feed.size() == 2 ? converted.find(kMisreadLineEnd) : std::string_view::npos;
      at != std::string_view::npos) {
    add(converted.substr(0, at), text);
    discard(kMisreadLineEnd, text);
    return add(converted.substr(at + kMisreadLineEnd.size()), text);
  }
  // Some editors put a second mark before the first.
  constexpr std::string_view kMark = "\uFEFF";
  while (is_at_start_ && converted.starts_with(kMark)) converted.remove_prefix(kMark.size());
  is_at_start_ = is_at_start_ && converted.empty();
  if (bad_line_ == 0) line_ += line_feeds_in(converted);
  text += converted;
}

std::expected<std::string, ReadError> decode_text(std::string_view bytes) {
  return decode_text(bytes, marked_encoding(bytes));
}

std::expected<std::string, ReadError> decode_text(std::string_view bytes, Encoding encoding) {
  auto [text, bad_line] = decode_whole(bytes, encoding);
  // UTF-16 without its mark is valid UTF-8, with a NUL beside each letter.
  const std::size_t bad = std::min(text.find('\0'), bad_line == 0 ? std::string::npos : text.find("\uFFFD"));
  if (bad != std::string::npos) {
    std::uint32_t line = 0;
    for (std::string_view before = std::string_view(text).substr(0, bad + 1); !before.empty();
         take_line(before))
      ++line;
    return std::unexpected(not_text_at(line));
  }
  return std::move(text);
}

std::string decode_damaged_text(std::string_view bytes) {
  return decode_whole(bytes, marked_encoding(bytes)).first;
}

std::string_view take_line(std::string_view& text) {
  const std::size_t end = std::min(text.find_first_of("\r\n"), text.size());
  const std::string_view line = text.substr(0, end);
  const bool two_bytes = text.substr(end, 2) == "\r\n";
  text.remove_prefix(std::min(end + (two_bytes ? 2 : 1), text.size()));
  return line;
}

}  // namespace netsplit
