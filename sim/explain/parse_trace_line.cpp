#include "sim/explain/parse_trace_line.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/name_marks.hpp"
#include "sim/base/say.hpp"
#include "sim/causes/why_record.hpp"
#include "sim/run/setup/trace_names.hpp"
#include "sim/scenario/json.hpp"
#include "sim/trace/json_lines.hpp"

namespace netsplit::pasted {
namespace {

constexpr Text kNoTraceLine{"{} is not one complete line of a trace",
                            "{} no es una línea completa de una traza"};
constexpr Text kQuoteTraceLine{"copy one whole line, and put it between single quotes",
                               "copie una sola línea entera y póngala entre comillas simples"};
constexpr Text kNotInThisRun{"this run has no such line in its trace",
                             "esa línea no está en la traza de esta ejecución"};
constexpr Text kUseSameFlags{
    "give the same scenario, --seed, --variant and --set as for the run that wrote the trace",
    "indique el mismo escenario y las mismas opciones --seed, --variant y --set que al escribir la traza"};

constexpr std::array<std::string_view, 11> kAddedByScreens{"node ", "“", "”", " ", "\n", "\t",
                                                           "\r",    "«", "»", "✂", "·"};

constexpr std::int64_t kMostExactInJq = std::int64_t{1} << 53;

/// Whether a member is absent, or has this value. Comparing it saves writing the record as JSON.
bool may_be(const Json* member, std::int64_t value) {
  return member == nullptr || !member->is_integer() || member->integer() == value;
}

/// Whether a member of a line says something about its record. A logical clock is no part of a record. jq
/// prints null for a member that is missing, and rounds a large `about`.
bool identifies(const JsonMember& member) {
  return member.key != "clock" && !member.value.is_null() &&
         (member.key != "about" || (member.value.is_integer() && member.value.integer() < kMostExactInJq));
}

/// Reads JSON despite whole numbers beyond 63 bits, which the `about` of a timer may be.
std::optional<Json> read_trace_line(std::string_view text) {
  Problems ignored;
  return read_json(text, "why", ignored);
}

/// Removes the colours that grep and jq print: ESC, "[", and the rest up to a letter.
std::string without_colours(std::string text) {
  for (auto at = text.find("\x1b["); at != std::string::npos; at = text.find("\x1b[", at))
    text.erase(at, std::min(text.find_first_not_of("0123456789;", at + 2), text.size() - 1) + 1 - at);
  return text;
}

/// Matches a record that has all members of the line.
RecordTest trace_line_test(Json line, std::shared_ptr<const Blueprint> blueprint) {
  return [line = std::move(line), names = BlueprintNames(std::move(blueprint))](const Record& record) {
    if (!may_be(line.find("t"), ns(record.time)) || line.find("kind")->text() != name_of(record.kind))
      return false;
    if (record.event != kNoEvent &&
        !may_be(line.find("event"), static_cast<std::int64_t>(record.event.value)))
      return false;
    const Json own = read_trace_line(to_json_line(record, names)).value_or(Json());
    return std::ranges::all_of(line.members(), [&](const JsonMember& wanted) {
      const Json* const value = own.find(wanted.key);
      // In traces of version 0.1.0, a timer is its own cause.
      if (wanted.key == "cause" && wanted.value == Json(record.cause.value)) return true;
      return !identifies(wanted) || (value != nullptr && *value == wanted.value);
    });
  };
}

}  // namespace

std::string bare(std::string_view shown) {
  const std::string plain = set_names_off(shown, "", "");
  std::string_view text = plain;
  std::string rest;
  while (!text.empty()) {
    const auto is_next = [&](std::string_view piece) { return text.starts_with(piece); };
    const auto added = std::find_if(kAddedByScreens.begin(), kAddedByScreens.end(), is_next);
    if (added == kAddedByScreens.end()) rest += text.front();
    text.remove_prefix(added == kAddedByScreens.end() ? 1 : added->size());
  }
  return rest;
}

std::string_view behind_time(std::string_view text) {
  const std::size_t unit = text.find_first_not_of("0123456789.,min");
  const bool has_time =
      unit != 0 && unit != std::string_view::npos && text[unit] == 's' && is_digit(text.front());
  return has_time ? text.substr(unit + 1) : std::string_view{};
}

std::string without_step_number(std::string text) {
  std::size_t number = std::min(text.find_first_not_of(' '), text.size());
  for (const std::string_view sign : {"▸", ">"})
    if (text.compare(number, sign.size(), sign) == 0) number += sign.size();
  number = std::min(text.find_first_not_of(' ', number), text.size());
  const std::size_t end = std::min(text.find_first_not_of("0123456789", number), text.size()),
                    time = text.find_first_not_of(' ', end);
  if (time != std::string::npos && time > end && end > number && end - number <= 2 && is_digit(text[time]))
    text.erase(0, time);
  return text;
}

bool begins_with_time(const std::string& bare_text, SimTime time, Duration length) {
  const int decimals = moment_decimals(length);
  return std::ranges::any_of(std::array{Language::english, Language::spanish}, [&](Language language) {
    return bare_text.starts_with(bare(seconds_text(time - kStart, language, decimals))) ||
           bare_text.starts_with(bare(moment_text(time - kStart, language, decimals)));
  });
}

bool is_trace_line(std::string_view shown) {
  const std::string text = without_colours(std::string(shown));
  const std::size_t brace = text.find('{');
  if (brace == std::string_view::npos) return false;
  const std::size_t key = text.find_first_not_of(" \t\r\n", brace + 1);
  // A shell removes the inner quotes of a line between double quotes.
  return key != std::string_view::npos && (text[key] == '"' || text.substr(key).starts_with("t:"));
}

RecordTest record_in_trace(const std::string& text, std::shared_ptr<const Blueprint> blueprint) {
  // grep prints a file name or a line number before the line.
  const std::string plain = without_colours(text);
  std::optional<Json> line = read_trace_line(std::string_view(plain).substr(plain.find('{')));
  const Json* const kind = line ? line->find("kind") : nullptr;
  if (kind == nullptr || !kind->is_string())
    throw BadInput("why", say(kNoTraceLine, shown(plain)), say(kQuoteTraceLine));
  return trace_line_test(std::move(*line), std::move(blueprint));
}

void refuse_trace_line() { throw BadInput("why", say(kNotInThisRun), say(kUseSameFlags)); }

RecordTest record_in_sentence(const std::string& text, std::shared_ptr<const Blueprint> blueprint) {
  const std::string wanted = bare(text);
  if (behind_time(wanted).empty()) return {};
  const Duration length = blueprint->scenario.length;
  // A printed time is the same for all times within half of its last digit.
  std::int64_t cell_length = 500'000'000;
  for (int i = 0; i < moment_decimals(length); ++i) cell_length /= 10;
  return [wanted, length, cell_length, names = BlueprintNames(std::move(blueprint)), cell = std::int64_t{-1},
          is_the_time = false](const Record& record) mutable {
    if (const std::int64_t now = ns(record.time) / cell_length; now != cell) {
      cell = now;
      is_the_time = begins_with_time(wanted, record.time, length);
    }
    if (!is_the_time || record.kind == RecordKind::mark) return false;
    const UserText sentence = record_text(record, names);
    return behind_time(wanted).starts_with(bare(sentence.en)) ||
           behind_time(wanted).starts_with(bare(sentence.es));
  };
}

}  // namespace netsplit::pasted
