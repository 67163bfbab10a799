#include "sim/base/typed_time.hpp"

#include <algorithm>
#include <cstdint>
#include <expected>
#include <string>
#include <vector>

#include "sim/base/ascii.hpp"
#include "sim/base/quantity.hpp"
#include "sim/base/say.hpp"
#include "sim/base/typed_quantity.hpp"

namespace netsplit {
namespace {

constexpr Text kNoTypedTime{"write a time, such as 45s, 2 min 30 s or 1:30",
                            "escriba un tiempo, como 45s, 2 min 30 s o 1:30"};
constexpr Text kTypedTimeTooLong{"that is too long", "es demasiado largo"};

using TypedTime = std::expected<Duration, UserText>;

/// One number with its unit.
TypedTime read_time_piece(const std::string& text) {
  const auto read = parse_quantity(text, {.wanted = Unit::duration, .allow_negative = false});
  if (!read) return std::unexpected(describe(read.error()));
  return duration_of(read.value());
}

/// "2 min 30 s" in its two; empty if a piece does not begin with a digit.
std::vector<std::string> time_pieces(const std::string& text) {
  std::vector<std::string> pieces;
  std::size_t at = 0;
  while (at < text.size()) {
    std::string number, unit;
    while (at < text.size() && (is_digit(text[at]) || text[at] == '.')) number += text[at++];
    while (at < text.size() && text[at] == ' ') ++at;
    while (at < text.size() && !is_digit(text[at]) && text[at] != ' ') unit += text[at++];
    while (at < text.size() && text[at] == ' ') ++at;
    if (number.empty()) return {};
    pieces.push_back(number + unit);
  }
  // A bare number alone is seconds.
  if (pieces.size() == 1 && (is_digit(pieces[0].back()) || pieces[0].back() == '.')) pieces[0] += "s";
  return pieces;
}

/// "1:30" as "1min", "30s"; empty if it is not of that form.
std::vector<std::string> pieces_of_clock(const std::string& text) {
  std::vector<std::string> parts(1);
  for (const char c : text) {
    if (c == ':') parts.emplace_back();
    else if (is_digit(c) || c == '.') parts.back() += c;
    else return {};
  }
  const bool is_whole =
      std::none_of(parts.begin(), parts.end(), [](const std::string& p) { return p.empty(); });
  if (!is_whole || parts.size() > 3) return {};
  const std::vector<const char*> units = {"s", "min", "h"};
  for (std::size_t i = 0; i < parts.size(); ++i) parts[i] += units[parts.size() - 1 - i];
  return parts;
}

/// Whether a comma may separate thousands or decimals, as in "1,000 ms". In seconds it separates decimals,
/// because the window itself writes "1,250 s" in Spanish.
bool has_ambiguous_comma(std::string_view text) {
  const bool is_below_seconds = text.size() > 1 && text.back() == 's' && text[text.size() - 2] != ' ' &&
                                !is_digit(text[text.size() - 2]);
  return is_below_seconds && probable_quantities(text, {.wanted = Unit::duration}).size() > 1;
}

}  // namespace

std::expected<Duration, UserText> read_time(std::string_view written) {
  std::string text(written);
  // The no-break space, which may come with what was copied from elsewhere.
  for (std::size_t at = text.find("\xc2\xa0"); at != std::string::npos; at = text.find("\xc2\xa0"))
    text.replace(at, 2, " ");
  text = std::string(trimmed(text));
  if (text.empty()) return std::unexpected(say(kNoTypedTime));
  if (has_ambiguous_comma(text)) return std::unexpected(read_time_piece(text).error());
  std::replace(text.begin(), text.end(), ',', '.');
  const bool is_clock = text.find(':') != std::string::npos;
  const auto pieces = is_clock ? pieces_of_clock(text) : time_pieces(text);
  if (pieces.empty()) return std::unexpected(say(kNoTypedTime));
  Duration sum{0};
  for (const std::string& piece : pieces) {
    const TypedTime read = read_time_piece(piece);
    if (!read) return std::unexpected(read.error());
    const Duration more = read.value();
    if (more.count() > INT64_MAX - sum.count()) return std::unexpected(say(kTypedTimeTooLong));
    sum += more;
  }
  return sum;
}

}  // namespace netsplit
