#include "sim/base/probable_unit.hpp"

#include <algorithm>
#include <initializer_list>
#include <iterator>
#include <optional>
#include <vector>

#include "sim/base/ascii.hpp"
#include "sim/base/quantity_units.hpp"
#include "sim/base/suggest.hpp"

namespace netsplit {
namespace {

using namespace quantity_units;

struct Alias {
  std::string_view typed;
  std::string_view meant;
};

/// Habits from elsewhere that are too far from our spelling to be found as near.
constexpr Alias kAliases[] = {
    {"m", "min"},       {"sec", "s"},       {"secs", "s"},   {"second", "s"}, {"seconds", "s"},
    {"minute", "min"},  {"minutes", "min"}, {"mins", "min"}, {"hr", "h"},     {"hour", "h"},
    {"hours", "h"},     {"day", "d"},       {"days", "d"},   {"msec", "ms"},  {"millis", "ms"},
    {"usec", "us"},     {"micros", "us"},   {"nanos", "ns"}, {"k", "kB"},     {"g", "GB"},
    {"percent", "%"},   {"pct", "%"},       {"$", "USD"},    {"usd", "USD"},  {"segundos", "s"},
    {"minutos", "min"}, {"horas", "h"},     {"dias", "d"},   {"hz", "/s"},
};

/// Takes the first of these endings off the text that it has.
bool take_ending(std::string_view& text, std::initializer_list<std::string_view> endings) {
  for (const std::string_view ending : endings) {
    if (text.size() < ending.size() || lower_case(text.substr(text.size() - ending.size())) != ending)
      continue;
    text.remove_suffix(ending.size());
    return true;
  }
  return false;
}

/// Sizes and bandwidths by their parts: a prefix, bits (b) or bytes (B), a second. Nothing if the text is no
/// such unit; empty if it is one that cannot be wanted here, as bits are no size.
std::optional<std::string> data_unit(std::string_view typed, Unit wanted) {
  const bool may_be_size = wanted == Unit::none || wanted == Unit::bytes;
  const bool may_be_bandwidth = wanted == Unit::none || wanted == Unit::bandwidth;
  const bool a_second = take_ending(typed, {"/second", "/sec", "/s", "ps"});
  if (typed.empty()) return std::nullopt;
  std::string prefix;
  if (std::string_view("kKmMgGtT").contains(typed[0])) {
    const bool kilo = typed[0] == 'k' || typed[0] == 'K';
    prefix = kilo ? "k" : std::string(1, static_cast<char>(typed[0] & ~0x20));
    typed.remove_prefix(1);
  }
  const bool binary = !prefix.empty() && !typed.empty() && typed[0] == 'i';
  if (binary) {
    typed.remove_prefix(1);
    prefix = (prefix == "k" ? "K" : prefix) + "i";
  }
  const std::string word = lower_case(typed);
  const bool bytes =
      typed == "B" || word == "byte" || word == "bytes" || (binary && (typed == "b" || typed.empty()));
  const bool bits = !bytes && (typed == "b" || word == "bit" || word == "bits");
  // 10M is what speeds and sizes are called where nothing else can be meant.
  const bool nothing = typed.empty() && !prefix.empty() && wanted != Unit::none;
  if (!bytes && !bits && !nothing) return std::nullopt;
  if (bits && binary) return "";
  if (may_be_bandwidth && (a_second || wanted == Unit::bandwidth)) return prefix + (bytes ? "B/s" : "bit/s");
  if (!may_be_size || a_second || bits) return "";
  return prefix + "B";
}

}  // namespace

std::string probable_unit(std::string_view typed, Unit wanted) {
  const bool may_be_data = wanted == Unit::none || wanted == Unit::bytes || wanted == Unit::bandwidth;
  if (may_be_data) {
    if (const auto data = data_unit(typed, wanted)) return *data;
  }
  const std::string small = lower_case(typed);
  const auto* alias = std::find_if(std::begin(kAliases), std::end(kAliases),
                                   [&](const Alias& a) { return a.typed == small; });
  if (alias != std::end(kAliases)) return std::string(alias->meant);
  std::vector<std::string_view> names;
  for (const UnitName& u : kUnits) {
    if (wanted == Unit::none || u.unit == wanted) names.push_back(u.text);
  }
  return nearest(typed, names).value_or("");
}

}  // namespace netsplit
