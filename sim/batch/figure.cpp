#include "sim/batch/figure.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/display.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/say.hpp"
#include "sim/base/svg.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/drawing.hpp"
#include "sim/batch/sentences.hpp"
#include "sim/batch/table_words.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kReportCaption{"means and 95 % intervals; green: best, red: worst",
                              "medias e intervalos del 95 %; verde: mejor, rojo: peor"};
constexpr Text kReportAgain{"Again", "Otra vez"};
constexpr Text kReportPlan{"Plan", "Plan"};
constexpr Text kReportScenarios{"Scenarios", "Escenarios"};

// Lengths in pixels.
constexpr double kPanel = 250, kGap = 52, kLine = 22, kHead = 40, kAxis = 30, kMargin = 16, kCharacter = 6.6,
                 kTitleCharacter = 9;
constexpr std::size_t kPanelsInARow = 3, kLongestLabel = 60, kTitleWidth = 100;

std::string dot(double x, double y, const TableCell& cell) {
  if (cell.is_best) return svg::circle({x, y}, 4.5, {.fill = "#15803d"});
  if (cell.is_worst) return svg::path("M0 -5l5 8h-10z", {.fill = "#b91c1c"}, {x, y});
  return svg::circle({x, y}, 4, {.fill = "#555"});
}

std::string panel(const Table& table, std::size_t c, double left, double top, double labels, bool with_labels,
                  Language language) {
  const Column& column = table.columns[c];
  const Span span = span_of(table, c);
  const double begin = left + labels, bottom = top + kHead + kLine * static_cast<double>(table.rows.size());
  const auto x_of = [&](double value) { return begin + span.share(value) * kPanel; };
  std::string svg = words(begin, top + 24, "start", "head", column.heading.in(language));
  for (double at = span.low; at <= span.high + span.step / 2; at += span.step) {
    const double x = x_of(at);
    svg += svg::line({x, top + kHead - 6}, {x, bottom}, {.stroke = "#ddd"});
    svg += words(x, bottom + 15, "middle", "tick", step_text(at, span, column, language));
  }
  for (std::size_t r = 0; r < table.rows.size(); ++r) {
    const TableCell& cell = table.rows[r].cells[c];
    const double y = top + kHead + kLine * (static_cast<double>(r) + 0.5);
    if (with_labels) {
      std::string label;
      for (const std::string& part : table.rows[r].labels) label += (label.empty() ? "" : " ") + part;
      svg += words(begin - 10, y + 4, "end", "label", shorten(label, kLongestLabel));
    }
    if (cell.estimate) {
      const double mean = cell.estimate->mean, half = cell.estimate->half_width;
      svg += svg::line({std::max(begin, x_of(mean - half)), y}, {x_of(mean + half), y},
                       {.stroke = "#555", .stroke_width = 2});
      svg += dot(x_of(mean), y, cell);
    }
    if (const std::string left_out = left_out_text(cell, column, language); !left_out.empty())
      svg += words(begin + kPanel, y + 4, "end", "tick", left_out);
  }
  return svg;
}

/// Escapes a text and keeps its lines.
std::string escaped_lines(std::string_view text) {
  std::string all;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find('\n', at), text.size());
    all += xml_escaped(text.substr(at, end - at)) + "\n";
    at = end + 1;
  }
  return all;
}

}  // namespace

std::string figure(const std::vector<Table>& tables, const Prepared& prepared, Language language,
                   const std::optional<Abscissa>& x) {
  if (x) return lines(tables, prepared, *x, language);
  std::string body;
  double width = 400, y = kMargin;
  for (const Table& table : tables) {
    std::size_t longest = 0;
    for (const TableRow& row : table.rows) {
      std::size_t length = row.labels.size() - 1;
      for (const std::string& part : row.labels) length += display_width(part);
      longest = std::max(longest, std::min(length, kLongestLabel));
    }
    const double labels = static_cast<double>(longest) * kCharacter + 20;
    for (const std::string& line :
         lines_within(title_of(prepared, table.scenario, language, " · "), kTitleWidth)) {
      body += words(kMargin, y + 16, "start", "title", line);
      width = std::max(width, 2 * kMargin + kTitleCharacter * static_cast<double>(display_width(line)));
      y += 20;
    }
    y += 8;
    std::size_t drawn = 0;
    const double height = kHead + kLine * static_cast<double>(table.rows.size()) + kAxis;
    for (std::size_t c = 0; c < table.columns.size(); ++c) {
      if (!has_values(table, c)) continue;
      const std::size_t place = drawn % kPanelsInARow;
      if (drawn > 0 && place == 0) y += height;
      const double left = kMargin + static_cast<double>(place) * (kPanel + kGap);
      body += panel(table, c, left, y, labels, place == 0, language);
      width = std::max(width, left + labels + kPanel + 3 * kMargin);
      ++drawn;
    }
    y += height + kMargin;
  }
  return svg::picture({{width, y + 24}},
                      body + words(kMargin, y + 8, "start", "tick", kReportCaption.in(language)));
}

std::string page(const std::vector<Table>& tables, const Prepared& prepared, const Page& page,
                 Language language) {
  std::string body = page.picture;
  const auto table_of = [&](const Grid& grid) {
    body += "<table><thead><tr>";
    for (std::size_t c = 0; c < grid.headings.size(); ++c)
      body += fmt::format("<th{}>{}</th>", c < grid.labels ? " class=\"label\"" : "",
                          xml_escaped(printable(grid.headings[c])));
    body += "<th></th></tr></thead><tbody>\n";
    for (std::size_t r = 0; r < grid.cells.size(); ++r) {
      body += "<tr>";
      for (std::size_t c = 0; c < grid.cells[r].size(); ++c)
        body += fmt::format("<td{}>{}</td>", c < grid.labels ? " class=\"label\"" : "",
                            xml_escaped(printable(grid.signed_cell(r, c))));
      body += fmt::format("<td class=\"{}\">{}</td></tr>\n",
                          grid.marks[r] == sentence::table_best.in(language) ? "best" : "worst",
                          xml_escaped(grid.marks[r]));
    }
    body += "</tbody></table>\n";
  };
  if (!page.answer.empty()) body += "<p><strong>" + xml_escaped(printable(page.answer)) + "</strong></p>\n";
  if (!page.matrix.empty()) body += "<pre>" + escaped_lines(page.matrix) + "</pre>\n";
  if (page.overview) table_of(*page.overview);
  for (const std::string& remark : page.remarks) body += "<p>" + xml_escaped(printable(remark)) + "</p>\n";
  for (std::size_t t = 0; t < tables.size(); ++t) {
    body += fmt::format("<h2>{}</h2>\n",
                        xml_escaped(printable(title_of(prepared, tables[t].scenario, language, " · "))));
    table_of(grid_of(tables[t], language));
    for (const Grid& more : grids_beside(tables[t], language)) table_of(more);
    for (const std::string& note : page.notes[t]) body += "<p>" + xml_escaped(printable(note)) + "</p>\n";
    body += figure({tables[t]}, prepared, language, page.x);
  }
  body += fmt::format("<p>{}</p>\n<h2>{}</h2>\n<pre>{}</pre>\n", xml_escaped(page.closing),
                      kReportAgain.in(language), xml_escaped(page.command));
  body += fmt::format("<details><summary>{}</summary><pre>{}</pre></details>\n", kReportPlan.in(language),
                      escaped_lines(to_json(prepared.plan)));
  body += fmt::format("<h2>{}</h2>\n", kReportScenarios.in(language));
  for (const PlannedScenario& scenario : prepared.plan.scenarios)
    body += fmt::format("<details><summary>{}</summary><pre>{}</pre></details>\n",
                        xml_escaped(printable(scenario.path)), escaped_lines(scenario.text));
  return fmt::format(
      "<!doctype html>\n<html lang=\"{}\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" "
      "content=\"width=device-width\">\n"
      "<title>netsplit compare</title>\n<style>body{{font:15px/1.5 sans-serif;max-width:70em;margin:2em "
      "auto;padding:0 1em;color:#222}}"
      "table{{border-collapse:collapse;margin:1em 0}}th,td{{padding:.2em "
      ".8em;text-align:right;white-space:nowrap}}th{{border-bottom:2px solid #555;"
      "white-space:normal;vertical-align:bottom}}.label{{text-align:left}}.best{{color:#15803d}}.worst{{"
      "color:#b91c1c}}"
      "pre{{background:#f5f5f5;padding:1em;overflow-x:auto}}svg{{max-width:100%;height:auto}}</style></"
      "head>\n<body>\n{}</body></html>\n",
      language == Language::spanish ? "es" : "en", body);
}

}  // namespace netsplit::batch
