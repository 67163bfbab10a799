#include "sim/explain/explanation.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <span>

#include "sim/scenario/json.hpp"
#include "sim/words/text_page.hpp"

namespace netsplit {
namespace {

using LineKind = ExplanationLine::Kind;
using ExplanationLines = std::span<const ExplanationLine>;

/// The first lines that are laid out together: a list of events, a table, the operations, or one other line.
ExplanationLines first_block(ExplanationLines lines) {
  const LineKind kind = lines.front().kind;
  const auto continues = [&](const ExplanationLine& line) {
    if (kind == LineKind::event) return line.kind == kind || line.kind == LineKind::remark;
    return line.kind == kind && (kind == LineKind::operation || kind == LineKind::difference ||
                                 kind == LineKind::part || kind == LineKind::step);
  };
  return lines.first(
      static_cast<std::size_t>(std::find_if_not(lines.begin() + 1, lines.end(), continues) - lines.begin()));
}

void write_events(TextPage& page, ExplanationLines events, Language language) {
  std::size_t width = 0;
  for (const ExplanationLine& line : events)
    width = std::max(width, 2 + display_width(line.when.in(language)));
  for (const ExplanationLine& line : events) {
    const std::string number =
        line.number == 0 ? "" : fmt::format("{}{:2}", line.is_highlighted ? "▸" : " ", line.number);
    page.wrapped(
        fmt::format("{}{}  {}", number, pad_left(line.when.in(language), width), line.text.in(language)),
        display_width(number) + width + 2);
  }
}

void write_differences(TextPage& page, ExplanationLines rows, Language language) {
  constexpr std::size_t kLabelWidth = 48;
  Table table;
  for (const ExplanationLine& row : rows) {
    std::vector<std::string> label = lines_within(row.text.in(language), kLabelWidth);
    if (label.empty()) label.emplace_back();
    for (std::size_t i = 1; i < label.size(); ++i) label[i].insert(0, "  ");
    for (std::size_t i = 0; i + 1 < label.size(); ++i) table.add({label[i], ""}, Ink::plain);
    table.add({label.back(), row.cells[0].in(language), row.cells[1].in(language), ""}, Ink::plain);
  }
  table.write(page);
}

void write_block(TextPage& page, ExplanationLines block, const Explanation& explanation, Language language) {
  const ExplanationLine& first = block.front();
  const std::string& text = first.text.in(language);
  switch (first.kind) {
    case LineKind::heading: return page.wrapped(text, 3);
    case LineKind::detail: return page.wrapped("   " + text, 3);
    case LineKind::finding: return page.wrapped(text, 0, Ink::bold);
    case LineKind::text: return page.wrapped(text, 0);
    case LineKind::status: return page.line(text);
    case LineKind::details:
    case LineKind::title: return page.title(text, "");
    case LineKind::event:
    case LineKind::part:
    case LineKind::step:
    case LineKind::remark: return write_events(page, block, language);
    case LineKind::occurrence:
      return page.wrapped("    " + (first.time ? first.when.in(language) + "  " : "") + text, 8);
    case LineKind::omitted: return page.line("  " + text);
    case LineKind::difference: return write_differences(page, block, language);
    case LineKind::operation:
      for (const std::string& line : drawn(explanation.operations, language)) page.line("   " + line);
  }
}

Json in_two_languages(const UserText& text) { return {{"en", text.en}, {"es", text.in(Language::spanish)}}; }

Json name_or_null(const std::string& name) { return name.empty() ? Json() : Json(name); }

Json line_json(const ExplanationLine& line) {
  Json json{{"kind", std::string(name_of(line.kind))}, {"text", in_two_languages(line.text)}};
  if (line.time) json["t"] = ns(*line.time);
  if (line.is_minor) json["minor"] = true;
  if (line.is_highlighted) json["highlighted"] = true;
  if (line.kind == LineKind::part) json["size"] = in_two_languages(line.when);
  for (const UserText& cell : line.cells) json["cells"].push(in_two_languages(cell));
  return json;
}

Json answer_json(const Explanation& explanation) {
  Json json{{"sentence", explanation.sentence.empty() ? Json() : in_two_languages(explanation.sentence)},
            {"steps", Json::array()}};
  for (const AnswerStep& step : explanation.steps) {
    Json messages = Json::array();
    for (const EventId message : step.messages) messages.push(message.value);
    json["steps"].push({{"t", ns(step.time)},
                        {"text", in_two_languages(step.says)},
                        {"nodes", step.nodes},
                        {"messages", messages},
                        {"highlighted", step.is_highlighted},
                        {"subject", name_or_null(subject_key(step.subject))}});
  }
  return json;
}

Json row_or_null(causes::RowId row) { return row == causes::kNoRow ? Json() : Json(row); }

Json group_json(const causes::Analysis::Group& group) {
  Json json{{"amount", group.amount},
            {"end", group.end},
            {"resource", name_or_null(group.resource)},
            {"nodes", group.nodes},
            {"step", name_or_null(group.step)},
            {"text", in_two_languages(group.says)},
            {"path", Json::array()}};
  for (const causes::RowId row : group.path) json["path"].push(row);
  if (!group.parts.empty()) json["took"] = group.took.count();
  for (const auto& part : group.parts)
    json["parts"].push({{"duration", part.time.count()}, {"text", in_two_languages(part.where)}});
  return json;
}

void add_analysis(Json& json, const causes::Analysis& analysis) {
  json["counted"] = name_or_null(analysis.counted);
  for (const char* list : {"groups", "steps", "gaps"}) json[list] = Json::array();
  for (const auto& group : analysis.groups) json["groups"].push(group_json(group));
  for (const auto& step : analysis.steps)
    json["steps"].push({{"row", row_or_null(step.row)},
                        {"parent", row_or_null(step.parent)},
                        {"kind", step.kind},
                        {"t", ns(step.time)},
                        {"duration", step.duration.count()},
                        {"event", step.event == kNoEvent ? Json() : Json(step.event.value)},
                        {"node", name_or_null(step.node)},
                        {"resource", name_or_null(step.resource)},
                        {"step", name_or_null(step.step)}});
  for (const auto& gap : analysis.gaps)
    json["gaps"].push({{"kind", gap.kind},
                       {"protocol", name_or_null(gap.protocol)},
                       {"handler", name_or_null(gap.handler)},
                       {"step", name_or_null(gap.step)},
                       {"text", in_two_languages(gap.says)}});
  const auto& narrow = analysis.bottleneck;
  json["bottleneck"] = !narrow ? Json()
                               : Json{{"resource", narrow->resource},
                                      {"node", narrow->node},
                                      {"peer", name_or_null(narrow->peer)},
                                      {"setting", name_or_null(narrow->setting)}};
}

}  // namespace

std::string_view name_of(ExplanationLine::Kind kind) {
  constexpr std::array kWords{"heading", "detail",     "operation", "finding", "text",
                              "status",  "title",      "event",     "remark",  "occurrence",
                              "omitted", "difference", "part",      "step",    "details"};
  return kWords.at(static_cast<std::size_t>(kind));
}

std::string to_text(const Explanation& explanation, Language language, bool colour) {
  TextPage page(colour);
  for (ExplanationLines rest = explanation.lines; !rest.empty();) {
    const ExplanationLines block = first_block(rest);
    if (block.front().begins_paragraph) page.line("");
    write_block(page, block, explanation, language);
    rest = rest.subspan(block.size());
  }
  return page.text();
}

std::string to_json(const Explanation& explanation) {
  constexpr std::array kOutcomeWords{"held", "failed", "not-reached", "happens", "moves", "partly", "absent"};
  const std::string key = subject_key(explanation.subject);
  Json json{{"explanation", 1},
            {"subject", key.empty() ? Json() : Json(key)},
            {"what", in_two_languages(explanation.what)},
            {"complete", !explanation.progress && !explanation.is_cut_short},
            {"lines", Json::array()},
            {"reruns", Json::array()},
            {"late-by", explanation.late_by ? Json(explanation.late_by->count()) : Json()}};
  for (const ExplanationLine& line : explanation.lines) json["lines"].push(line_json(line));
  for (const RerunResult& rerun : explanation.reruns)
    json["reruns"].push(
        {{"without", rerun.without}, {"outcome", kOutcomeWords.at(static_cast<std::size_t>(rerun.outcome))}});
  for (const Remedy& remedy : explanation.remedies)
    json["reruns"].push({{"setting", remedy.setting},
                         {"on", remedy.on},
                         {"value", remedy.value},
                         {"outcome", remedy.holds ? "held" : "failed"},
                         {"measured", remedy.measured ? Json(*remedy.measured) : Json()},
                         {"set", remedy.sets},
                         {"price", remedy.price.empty() ? Json() : in_two_languages(remedy.price)}});
  json["answer"] = answer_json(explanation);
  add_analysis(json, explanation.analysis);
  return to_report_json(json);
}

}  // namespace netsplit
