#pragma once
// Turns bytes into text. A byte-order mark names the encoding, and bytes without one are UTF-8.

#include <cstdint>
#include <expected>
#include <memory>
#include <string>
#include <string_view>

#include "sim/base/text.hpp"

namespace netsplit {

/// Why a file gives no bytes, or no text.
struct ReadError {
  enum class Kind : std::uint8_t { missing, unreadable, too_large, not_text };
  Kind kind = Kind::unreadable;
  UserText message{};
  /// May be empty.
  UserText hint{};
  /// From 1. It is 0 unless the kind is not_text.
  std::uint32_t line = 0;
};

/// The one error for bytes that are no text in their encoding.
ReadError not_text_at(std::uint32_t line);

struct Encoding {
  /// The name in iconv.
  const char* name = "UTF-8";
  /// Its length is that of a code unit.
  std::string_view line_feed = "\n";
};

/// The encoding that the first bytes name.
Encoding marked_encoding(std::string_view head);

/// Converts a stream to UTF-8, piece by piece. It drops the byte-order marks at the start.
class TextDecoder {
 public:
  explicit TextDecoder(Encoding encoding);

  /// Appends the characters of `bytes`, with U+FFFD for each invalid code unit. Returns the bytes of an
  /// incomplete last character. Pass them again with the next piece, or to discard(). O(bytes).
  std::string_view append(std::string_view bytes, std::string& text);
  /// Counts an incomplete character as invalid, unless `rest` is empty.
  void discard(std::string_view rest, std::string& text);
  /// The line of the first invalid code unit. 0 if there was none.
  std::uint32_t bad_line() const { return bad_line_; }

 private:
  void add(std::string_view converted, std::string& text);

  Encoding encoding_;
  std::unique_ptr<void, int (*)(void*)> converter_;
  bool is_at_start_ = true;
  std::uint32_t line_ = 1, bad_line_ = 0;
};

/// Returns UTF-8 without a byte-order mark. Fails at the first invalid code unit or NUL. O(bytes).
std::expected<std::string, ReadError> decode_text(std::string_view bytes);
/// The same for a format that names its encoding.
std::expected<std::string, ReadError> decode_text(std::string_view bytes, Encoding encoding);

/// Puts U+FFFD for each invalid code unit. Use it to find out what a damaged or truncated file is.
std::string decode_damaged_text(std::string_view bytes);

/// Takes the first line off a text and returns it without its end, which may be LF, CR LF or, as on old Macs,
/// CR.
std::string_view take_line(std::string_view& text);

}  // namespace netsplit
