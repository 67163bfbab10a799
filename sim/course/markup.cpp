#include "sim/course/markup.hpp"

#include <fmt/format.h>

#include <optional>

#include "sim/base/ascii.hpp"
#include "sim/base/escape.hpp"

namespace netsplit::course {
namespace {

using SpanKind = TextSpan::Kind;
constexpr std::string_view kMarkupSigns = "\\*`[";
constexpr std::size_t kNotFound = std::string_view::npos;
/// Keeps the search for a closing sign short.
constexpr std::size_t kLongestSpan = 4000;

struct SpanMatch {
  TextSpan span;
  std::size_t length = 0;
};

std::optional<SpanMatch> between_signs(std::string_view line, std::string_view sign, SpanKind kind) {
  const std::size_t end = line.starts_with(sign) ? line.find(sign, sign.size()) : kNotFound;
  if (end == kNotFound || end == sign.size()) return {};
  const std::string inner(line.substr(sign.size(), end - sign.size()));
  if (kind != SpanKind::code && (inner.front() == ' ' || inner.back() == ' ')) return {};
  return SpanMatch{{kind, inner}, end + sign.size()};
}

std::optional<SpanMatch> link_at(std::string_view line) {
  const std::size_t middle = line.find(']');
  if (middle == kNotFound ||
      (!line.substr(middle).starts_with("](https://") && !line.substr(middle).starts_with("](http://")))
    return {};
  int open = 0;
  for (std::size_t end = middle + 1; end < line.size() && line[end] != ' '; ++end) {
    open += line[end] == '(' ? 1 : line[end] == ')' ? -1 : 0;
    if (open == 0)
      return SpanMatch{{SpanKind::link, std::string(line.substr(1, middle - 1)),
                        std::string(line.substr(middle + 2, end - middle - 2))},
                       end + 1};
  }
  return {};
}

std::optional<SpanMatch> span_at(std::string_view rest, char before) {
  const auto after_newlines = [&](std::size_t from) {
    return std::min(rest.find_first_not_of('\n', from), rest.size());
  };
  if (const std::size_t fence = after_newlines(0);
      (fence > 0 || before == '\n') && rest.substr(fence).starts_with("```")) {
    const std::size_t begin = rest.find('\n', fence), end = rest.find("\n```", fence);
    if (end != kNotFound && end > begin)
      return SpanMatch{{SpanKind::code_block, std::string(rest.substr(begin + 1, end - begin - 1))},
                       after_newlines(end + 4)};
  }
  if (rest.starts_with("\n\n")) return SpanMatch{{SpanKind::paragraph_break}, after_newlines(0)};
  if (kMarkupSigns.find(rest[0]) == kNotFound) return {};
  const std::string_view line = rest.substr(0, rest.find('\n'));
  if (rest[0] == '[') return link_at(line);
  if (rest[0] == '`') return between_signs(line, "`", SpanKind::code);
  // 2*n*m is a product.
  if (is_letter(before) || is_digit(before)) return {};
  return rest.starts_with("**") ? between_signs(line, "**", SpanKind::strong)
                                : between_signs(line, "*", SpanKind::emphasis);
}

}  // namespace

std::vector<TextSpan> spans_of(std::string_view markup) {
  std::vector<TextSpan> spans;
  for (std::size_t at = 0; at < markup.size();) {
    if (auto match = span_at(markup.substr(at, kLongestSpan), at == 0 ? '\n' : markup[at - 1])) {
      spans.push_back(std::move(match->span));
      at += match->length;
      continue;
    }
    if (markup[at] == '\\' && at + 1 < markup.size() && kMarkupSigns.find(markup[at + 1]) != kNotFound) ++at;
    if (spans.empty() || spans.back().kind != SpanKind::plain) spans.emplace_back();
    spans.back().text += markup[at++];
  }
  return spans;
}

UserText as_markup(const UserText& text) {
  const auto escaped = [](const std::string& plain) {
    std::string markup;
    for (const char c : plain) markup.append(kMarkupSigns.find(c) == kNotFound ? 0 : 1, '\\') += c;
    return markup;
  };
  return {escaped(text.en), escaped(text.es)};
}

std::string plain_text(const TextSpan& span) {
  switch (span.kind) {
    case SpanKind::link: return fmt::format("{} ({})", span.text, span.address);
    case SpanKind::code_block: return "\n" + span.text + "\n";
    case SpanKind::paragraph_break: return "\n\n";
    default: return span.text;
  }
}

UserText plain_text(const UserText& markup) {
  UserText plain;
  for (const TextSpan& span : spans_of(markup.en)) plain.en += plain_text(span);
  for (const TextSpan& span : spans_of(markup.es)) plain.es += plain_text(span);
  return plain;
}

std::string html_of(std::string_view markup) {
  // In the order of TextSpan::Kind.
  constexpr std::string_view kElements[] = {"{0}",
                                            "<b>{0}</b>",
                                            "<i>{0}</i>",
                                            "<code>{0}</code>",
                                            "<a href=\"{1}\">{0}</a>",
                                            "</p><pre>{0}</pre><p>",
                                            "</p><p>"};
  std::string html = "<p>";
  for (const TextSpan& span : spans_of(markup))
    html += fmt::format(fmt::runtime(kElements[static_cast<std::size_t>(span.kind)]), html_escaped(span.text),
                        html_escaped(span.address));
  return html + "</p>";
}

}  // namespace netsplit::course
