#pragma once
// Turns the blocks of a log into UTF-8. Damage costs only its own line.

#include <cstdint>
#include <string>
#include <string_view>

#include "sim/base/encoding.hpp"
#include "sim/clusters/logs/unpack.hpp"

namespace netsplit::logs {

class LogText {
 public:
  /// `rest` must outlive it.
  LogText(std::string_view head, const Blocks& rest);

  /// Returns the next block, as Blocks does. It is valid until the next call.
  std::string_view next();
  /// The first line with bytes that are no text. 0 if there was none so far.
  std::uint32_t bad_line() const { return decoder_.bad_line(); }
  /// In UTF-16, one bad line can hide any number of lines in another encoding.
  bool may_lack_lines() const { return bad_line() != 0 && line_feed_.size() > 1; }

 private:
  void decode_pending();

  const Blocks& rest_;
  std::string_view line_feed_;
  TextDecoder decoder_;
  /// The bytes that are read but not decoded. They begin with a character.
  std::string pending_;
  std::string text_;
  bool has_ended_ = false, ends_in_ascii_ = true;
};

}  // namespace netsplit::logs
