// The moments of windows: times, faults and marks.

#include <fmt/format.h>

#include <algorithm>
#include <expected>
#include <optional>

#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/check/lookup.hpp"
#include "sim/check/parser.hpp"
#include "sim/check/sentences.hpp"

namespace netsplit {
namespace {

constexpr Text kWindowNoMoment{"this scenario has no time, fault or mark {}",
                               "este escenario no tiene ningún tiempo, fallo ni marca {}"};
constexpr Text kWindowNoMomentHint{
    "write a time (20s), a fault (cut), its end (cut.end) or a mark (promote, promote#2)",
    "escriba un tiempo (20s), un fallo (cut), su fin (cut.end) o una marca (promote, promote#2)"};
constexpr Text kWindowFaultAndMarkHint{"rename the step, or write LAYER.MARK",
                                       "cambie el nombre del paso, o escriba CAPA.MARCA"};
constexpr Text kWindowNoOccurrence{"\"#\" needs a number after it, from 1",
                                   "\"#\" necesita detrás un número, desde 1"};

constexpr std::string_view kEnd = ".end";

bool ends_with_end(std::string_view text) {
  return text.size() > kEnd.size() && text.substr(text.size() - kEnd.size()) == kEnd;
}

std::optional<FaultId> fault_named(const Vocabulary& vocabulary, std::string_view name) {
  const auto& faults = vocabulary.faults();
  const auto found = std::find(faults.begin(), faults.end(), name);
  if (found == faults.end()) return {};
  return FaultId{static_cast<std::uint32_t>(found - faults.begin())};
}

std::expected<WindowMoment, ClaimError> time_moment(std::string_view text) {
  const auto quantity = parse_quantity(text, {Unit::duration, false});
  if (!quantity) {
    return std::unexpected(ClaimError{0, describe(quantity.error()), {}});
  }
  WindowMoment moment;
  moment.time = SimTime{duration_of(quantity.value())};
  return moment;
}

ClaimError unknown_moment(std::string_view text, const Vocabulary& vocabulary) {
  std::vector<std::string> known = vocabulary.faults();
  for (const MarkEntry& mark : vocabulary.marks()) known.push_back(mark.name);
  const auto near = nearest(text, std::span<const std::string>(known));
  return {0, say(kWindowNoMoment, in_quotes(text)),
          near ? say(sentence::claim_did_you_mean, *near) : say(kWindowNoMomentHint)};
}

/// A fault or a mark without its number.
std::expected<WindowMoment, ClaimError> named_moment(std::string_view name, const Vocabulary& vocabulary) {
  WindowMoment moment;
  const auto fault = fault_named(vocabulary, name);
  const NameLookup lookup(vocabulary, nullptr);
  if (fault && lookup.is_mark(name)) {
    return std::unexpected(
        ClaimError{0, say(sentence::claim_ambiguous, in_quotes(name)), say(kWindowFaultAndMarkHint)});
  }
  if (fault) {
    moment.kind = WindowMoment::Kind::fault;
    moment.fault = *fault;
    return moment;
  }
  if (lookup.is_mark(name)) {
    auto marks = lookup.marks({name, 0});
    if (!marks) return std::unexpected(std::move(marks.error()));
    moment.kind = WindowMoment::Kind::mark;
    moment.marks = std::move(marks).value();
    return moment;
  }
  if (ends_with_end(name)) {
    if (const auto ending = fault_named(vocabulary, name.substr(0, name.size() - kEnd.size()))) {
      moment.kind = WindowMoment::Kind::fault_end;
      moment.fault = *ending;
      return moment;
    }
  }
  return std::unexpected(unknown_moment(name, vocabulary));
}

}  // namespace

std::expected<WindowMoment, ClaimError> parse_moment(std::string_view text, const Vocabulary& vocabulary) {
  const bool is_time =
      !text.empty() && ((text[0] >= '0' && text[0] <= '9') || text[0] == '-' || text[0] == '+');
  if (is_time) return time_moment(text);
  const std::size_t hash = text.find('#');
  if (hash == std::string_view::npos) return named_moment(text, vocabulary);
  // "cut#2.end" or "cut.end#2"
  const std::string_view tail = text.substr(hash + 1);
  const bool end_behind = ends_with_end(tail);
  const std::string_view digits = end_behind ? tail.substr(0, tail.size() - kEnd.size()) : tail;
  const std::uint32_t occurrence = parse_number<std::uint32_t>(digits).value_or(0);
  if (occurrence == 0) {
    return std::unexpected(ClaimError{hash, say(kWindowNoOccurrence), {}});
  }
  const std::string name = fmt::format("{}{}", text.substr(0, hash), end_behind ? kEnd : std::string_view{});
  auto moment = named_moment(name, vocabulary);
  if (moment) moment->occurrence = occurrence;
  return moment;
}

}  // namespace netsplit
