#pragma once
// The markup of a course's texts: emphasis, code, links and paragraphs. Everything else is text.

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/text.hpp"

namespace netsplit::course {

struct TextSpan {
  enum class Kind : std::uint8_t { plain, strong, emphasis, code, link, code_block, paragraph_break };
  Kind kind = Kind::plain;
  std::string text{};
  /// The target of a link. It begins with http:// or https://.
  std::string address{};
};

/// Spans do not nest. A sign without a partner is text, and so is a sign after a backslash.
std::vector<TextSpan> spans_of(std::string_view markup);
/// The markup that shows exactly this text.
UserText as_markup(const UserText& text);
/// A link's address follows its words.
std::string plain_text(const TextSpan& span);
UserText plain_text(const UserText& markup);
std::string html_of(std::string_view markup);

}  // namespace netsplit::course
