#include "sim/clusters/logs/log_text.hpp"

#include <algorithm>

namespace netsplit::logs {

LogText::LogText(std::string_view head, const Blocks& rest)
    : rest_(rest),
      line_feed_(marked_encoding(head).line_feed),
      decoder_(marked_encoding(head)),
      pending_(head) {}

std::string_view LogText::next() {
  text_.clear();
  decode_pending();
  while (text_.empty() && !has_ended_) {
    const std::string_view block = rest_();
    has_ended_ = block.empty();
    pending_ += block;
    decode_pending();
  }
  return text_;
}

void LogText::decode_pending() {
  std::string_view bytes = pending_;
  // In UTF-16, a stray byte would shift all later code units. So each line starts afresh, wherever its line
  // feed is.
  if (line_feed_.size() > 1)
    for (auto end = bytes.find(line_feed_); end != std::string_view::npos; end = bytes.find(line_feed_)) {
      decoder_.discard(decoder_.append(bytes.substr(0, end), text_), text_);
      decoder_.append(line_feed_, text_);
      bytes.remove_prefix(end + line_feed_.size());
    }
  // The last bytes may begin a line feed.
  const std::size_t held = has_ended_ ? 0 : std::min(line_feed_.size() - 1, bytes.size());
  const std::string_view incomplete = decoder_.append(bytes.substr(0, bytes.size() - held), text_);
  if (!text_.empty()) ends_in_ascii_ = static_cast<unsigned char>(text_.back()) < 0x80U;
  // Half of the last line feed is no loss. After other characters, it may end lines that were appended in
  // ASCII.
  if (has_ended_ && (incomplete != "\n" || !ends_in_ascii_)) decoder_.discard(incomplete, text_);
  pending_.erase(0, has_ended_ ? pending_.size() : pending_.size() - held - incomplete.size());
}

}  // namespace netsplit::logs
