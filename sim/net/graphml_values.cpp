#include "sim/net/graphml_values.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/quantity_units.hpp"

namespace netsplit {
namespace {

/// A word for what we call otherwise, in small letters.
struct GraphmlWord {
  std::string_view theirs;
  std::string_view ours;
};

constexpr GraphmlWord kDurationWords[] = {
    {"nanosecond", "ns"}, {"nsec", "ns"},    {"microsecond", "us"}, {"microsegundo", "us"},
    {"usec", "us"},       {"ms", "ms"},      {"millisecond", "ms"}, {"milisegundo", "ms"},
    {"msec", "ms"},       {"milli", "ms"},   {"sec", "s"},          {"second", "s"},
    {"segundo", "s"},     {"minute", "min"}, {"minuto", "min"}};

constexpr std::string_view kBitWords[] = {"bit/s", "bit", "bits",    "bits/s",  "b/s",
                                          "bps",   "b",   "bit/sec", "bits/sec"};
constexpr std::string_view kByteWords[] = {"B/s", "Bps", "byte/s", "bytes/s", "Byte/s", "Bytes/s"};

struct GraphmlPrefix {
  std::string_view text;
  double factor;
};
/// Long ones first: "M" begins "Mi" too.
constexpr GraphmlPrefix kPrefixes[] = {
    {"kilo", 1e3},    {"mega", 1e6},    {"giga", 1e9},  {"tera", 1e12}, {"kibi", 0x1p10}, {"mebi", 0x1p20},
    {"gibi", 0x1p30}, {"tebi", 0x1p40}, {"Ki", 0x1p10}, {"Mi", 0x1p20}, {"Gi", 0x1p30},   {"Ti", 0x1p40},
    {"k", 1e3},       {"K", 1e3},       {"M", 1e6},     {"G", 1e9},     {"T", 1e12},      {"m", 1e6},
    {"g", 1e9},       {"t", 1e12},      {"", 1}};

struct GraphmlKeyWord {
  std::string_view word;
  Unit unit;
  /// Null: not read.
  std::optional<std::string> GraphmlEdge::* value;
};
/// Names of keys in small letters, without what stands between the words. A unit may follow.
constexpr GraphmlKeyWord kKeyWords[] = {{"delay", Unit::duration, &GraphmlEdge::delay},
                                        {"latency", Unit::duration, &GraphmlEdge::delay},
                                        {"linkdelay", Unit::duration, &GraphmlEdge::delay},
                                        {"linklatency", Unit::duration, &GraphmlEdge::delay},
                                        {"onewaydelay", Unit::duration, &GraphmlEdge::delay},
                                        {"propagationdelay", Unit::duration, &GraphmlEdge::delay},
                                        {"retardo", Unit::duration, &GraphmlEdge::delay},
                                        {"latencia", Unit::duration, &GraphmlEdge::delay},
                                        {"bandwidth", Unit::bandwidth, &GraphmlEdge::bandwidth},
                                        {"linkbandwidth", Unit::bandwidth, &GraphmlEdge::bandwidth},
                                        {"bw", Unit::bandwidth, &GraphmlEdge::bandwidth},
                                        {"capacity", Unit::bandwidth, &GraphmlEdge::bandwidth},
                                        {"linkcapacity", Unit::bandwidth, &GraphmlEdge::bandwidth},
                                        {"speed", Unit::bandwidth, &GraphmlEdge::bandwidth},
                                        {"linkspeed", Unit::bandwidth, &GraphmlEdge::bandwidth},
                                        {"datarate", Unit::bandwidth, &GraphmlEdge::bandwidth},
                                        {"bitrate", Unit::bandwidth, &GraphmlEdge::bandwidth},
                                        {"anchodebanda", Unit::bandwidth, &GraphmlEdge::bandwidth},
                                        {"capacidad", Unit::bandwidth, &GraphmlEdge::bandwidth},
                                        {"loss", Unit::proportion, &GraphmlEdge::loss},
                                        {"packetloss", Unit::proportion, &GraphmlEdge::loss},
                                        {"linkloss", Unit::proportion, &GraphmlEdge::loss},
                                        {"lossrate", Unit::proportion, &GraphmlEdge::loss},
                                        {"packetlossrate", Unit::proportion, &GraphmlEdge::loss},
                                        {"perdida", Unit::proportion, &GraphmlEdge::loss},
                                        {"rtt", Unit::duration, nullptr},
                                        {"roundtriptime", Unit::duration, nullptr},
                                        {"ping", Unit::duration, nullptr},
                                        {"jitter", Unit::duration, &GraphmlEdge::jitter}};

template <class Words>
bool has(const Words& words, std::string_view word) {
  return std::ranges::contains(words, word);
}

std::optional<double> factor_of_speed(std::string_view word) {
  for (const GraphmlPrefix& prefix : kPrefixes) {
    if (word.substr(0, prefix.text.size()) != prefix.text) continue;
    const std::string_view rest = word.substr(prefix.text.size());
    // "155M" is a speed among network people, "155m" nothing.
    const bool stands_alone = rest.empty() && prefix.text.size() == 1 && (word == "k" || word[0] < 'a');
    if (has(kBitWords, rest) || stands_alone) return prefix.factor;
    if (has(kByteWords, rest)) return 8 * prefix.factor;
  }
  return {};
}

/// How much of what is counted here one of that unit is.
std::optional<double> factor_of(std::string_view word, Unit unit) {
  const auto ours = [&](std::string_view name) -> std::optional<double> {
    const auto one = parse_quantity("1" + std::string(name), {unit, false});
    if (one) return static_cast<double>(one->value);
    return {};
  };
  // "1.2.3ms" would go on with a number.
  if (word.empty() || is_digit(word[0]) || word[0] == '.') return {};
  if (const auto factor = ours(word)) return factor;
  if (unit == Unit::bandwidth) return factor_of_speed(word);
  std::string name = lower_case(word);
  if (unit == Unit::proportion) return name == "percent" || name == "pct" ? ours("%") : std::nullopt;
  if (name.size() > 3 && name.back() == 's') name.pop_back();
  for (const GraphmlWord& known : kDurationWords)
    if (known.theirs == name) return ours(known.ours);
  return {};
}

std::string_view without_blanks_around(std::string_view text) {
  const auto is_blank = [](char c) { return c == ' ' || c == '\t' || c == '\n' || c == '\r'; };
  while (!text.empty() && is_blank(text.front())) text.remove_prefix(1);
  while (!text.empty() && is_blank(text.back())) text.remove_suffix(1);
  return text;
}

/// Whether a number stands there alone, or one with a unit of a link's among other words.
bool may_be_a_value(std::string_view text) {
  bool begins_word = true;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::string_view rest = text.substr(i);
    if (begins_word && is_digit(text[i])) {
      const std::size_t end = std::min(rest.find_first_not_of("0123456789."), rest.size());
      if (i == 0 && (end == rest.size() || rest.substr(end) == "%")) return true;
      std::size_t unit_end = end;
      if (unit_end < rest.size() && rest[unit_end] == ' ') ++unit_end;
      while (unit_end < rest.size() && (is_letter(rest[unit_end]) || rest[unit_end] == '/')) ++unit_end;
      const std::string_view value = rest.substr(0, unit_end);
      for (const Unit unit : {Unit::duration, Unit::bandwidth})
        if (is_letter(value.back()) && read_outside_quantity(value, unit).has_value()) return true;
    }
    begins_word = !is_letter(text[i]) && !is_digit(text[i]) && text[i] != '.' && text[i] != '-';
  }
  return false;
}

}  // namespace

std::optional<GraphmlKeyMeaning> meaning_of_edge_key(std::string_view name) {
  std::string letters;
  for (const char c : name)
    if (is_letter(c) || is_digit(c)) letters += c;
  const std::string folded = lower_case(letters);
  for (const GraphmlKeyWord& known : kKeyWords) {
    if (folded.substr(0, known.word.size()) != known.word) continue;
    const std::string unit = letters.substr(known.word.size());
    // "delays" are several, "delay_s" counts seconds.
    const bool is_plural = unit == "s" && name.size() > 1 && is_letter(name[name.size() - 2]);
    GraphmlKeyMeaning meaning{known.unit, {}, known.value != nullptr, known.value};
    if (unit.empty() || is_plural) return meaning;
    // The Topology Zoo's "LinkSpeed" goes with "LinkSpeedUnits"; "LinkSpeedRaw" is their product.
    meaning.counts = folded == "linkspeedraw" ? "bit/s" : unit;
    if (factor_of(meaning.counts, known.unit)) return meaning;
  }
  return {};
}

QuantityOrError read_outside_quantity(std::string_view text, Unit unit, std::string_view counts) {
  text = without_blanks_around(text);
  auto exactly = parse_quantity(text, {unit, false});
  const auto in_range = [&](const Quantity& quantity) -> QuantityOrError {
    if (unit != Unit::proportion || quantity.value <= quantity_units::kWhole) return quantity;
    return std::unexpected(QuantityError{QuantityError::Kind::out_of_range, std::string(text), {}, unit});
  };
  if (exactly) return in_range(*exactly);
  std::string_view rest = text;
  const double number = take_number<double>(rest).value_or(-1);
  const bool is_number = number >= 0 && number - number == 0.0;
  if (!is_number) return exactly;
  const auto word = without_blanks_around(rest);
  if (word.empty() && number == 0) return Quantity{unit, 0};
  if (word.empty() && counts.empty() && unit == Unit::proportion) return from_number(number, unit);
  const auto factor = factor_of(word.empty() ? counts : word, unit);
  constexpr double kMost = 0x1p62;
  if (!factor || number * *factor > kMost) return exactly;
  return in_range({unit, std::llround(number * *factor)});
}

GraphmlLabel read_edge_label(std::string_view text) {
  GraphmlLabel label;
  const auto read = [](std::string_view part, Unit unit) -> std::optional<Quantity> {
    const auto found = read_outside_quantity(part, unit);
    if (found) return *found;
    return {};
  };
  while (!text.empty()) {
    std::size_t end = std::min(text.find_first_of(",;|"), text.size());
    // "1,5ms" is one value.
    while (end > 0 && end + 1 < text.size() && text[end] == ',' && is_digit(text[end - 1]) &&
           is_digit(text[end + 1]))
      end = std::min(text.find_first_of(",;|", end + 1), text.size());
    const std::string_view part = without_blanks_around(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
    // A bare number may be anything, and so may a share.
    const bool has_unit = !part.empty() && is_letter(part.back());
    const auto delay = has_unit ? read(part, Unit::duration) : std::nullopt;
    const auto bandwidth = has_unit ? read(part, Unit::bandwidth) : std::nullopt;
    if (delay && !label.delay) label.delay = delay;
    else if (bandwidth && !label.bandwidth) label.bandwidth = bandwidth;
    else if (may_be_a_value(part)) label.is_clear = false;
  }
  return label;
}

std::optional<GraphmlUnread> GraphmlColumn::settle() {
  std::vector<std::string> ours;
  ours.reserve(values.size());
  for (const Value& value : values) {
    if (!meaning.is_sure) {
      const auto time = read_outside_quantity(value.text, Unit::duration);
      if (time && time->value == 0) continue;
      return GraphmlUnread{name, value.text, {}, value.line};
    }
    const auto read = read_outside_quantity(value.text, meaning.unit, meaning.counts);
    if (!read) {
      return GraphmlUnread{name, value.text, describe(read.error()), value.line};
    }
    ours.push_back(to_text(read.value()));
  }
  for (std::size_t i = 0; i < ours.size(); ++i) values[i].text = std::move(ours[i]);
  return {};
}

}  // namespace netsplit
