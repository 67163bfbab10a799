// Recognises the record that `why` was asked about: by a line of a trace, or by the sentence that `why`
// prints for it.

#include <algorithm>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "sim/base/say.hpp"
#include "sim/cli/asked_about.hpp"
#include "sim/run/trace_names.hpp"
#include "sim/scenario/json.hpp"
#include "sim/story/why_record.hpp"
#include "sim/trace/json_lines.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNoTraceLine{"{} is not one complete line of a trace",
                            "{} no es una línea completa de una traza"};
constexpr Text kQuoteTraceLine{"copy the whole line, and put it between single quotes",
                               "copie la línea entera y póngala entre comillas simples"};
constexpr Text kNotInThisRun{"this run has no such line in its trace",
                             "esa línea no está en la traza de esta ejecución"};
constexpr Text kUseSameFlags{
    "give the same scenario, --seed, --variant and --set as for the run that wrote the trace",
    "indique el mismo escenario y las mismas opciones --seed, --variant y --set que al escribir la traza"};

/// Whether a member is absent, or has this value. Comparing it saves writing the record as JSON.
bool may_be(const Json* member, std::int64_t value) {
  return member == nullptr || !member->is_integer() || member->integer() == value;
}

/// Matches a record that has all members of the line. A logical clock is no part of a record.
RecordTest trace_line_test(Json line, std::shared_ptr<const Blueprint> blueprint) {
  return [line = std::move(line), names = BlueprintNames(std::move(blueprint))](const Record& record) {
    if (!may_be(line.find("t"), ns(record.time)) || line.find("kind")->text() != name_of(record.kind))
      return false;
    if (record.event != kNoEvent &&
        !may_be(line.find("event"), static_cast<std::int64_t>(record.event.value)))
      return false;
    const Json own = json_or_text(to_json_line(record, names));
    return std::ranges::all_of(line.members(), [&](const JsonMember& wanted) {
      const Json* const value = own.find(wanted.key);
      return wanted.key == "clock" || (value != nullptr && *value == wanted.value);
    });
  };
}

}  // namespace

bool is_trace_line(std::string_view text) {
  const std::size_t brace = text.find('{');
  if (brace == std::string_view::npos) return false;
  const std::size_t key = text.find_first_not_of(" \t\r\n", brace + 1);
  // A shell removes the inner quotes of a line between double quotes.
  return key != std::string_view::npos && (text[key] == '"' || text.substr(key).starts_with("t:"));
}

RecordTest record_in_trace(const std::string& text, std::shared_ptr<const Blueprint> blueprint) {
  // grep prints a file name or a line number before the line.
  Problems problems;
  std::optional<Json> line = read_json(std::string_view(text).substr(text.find('{')), "why", problems);
  const Json* const kind = line ? line->find("kind") : nullptr;
  if (problems.has_errors() || kind == nullptr || !kind->is_string())
    throw BadInput("why", say(kNoTraceLine, shown(text)), say(kQuoteTraceLine));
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

}  // namespace netsplit::cli
