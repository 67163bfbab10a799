// Lays the tables of a study out for a terminal, as HTML, for the window, and for documents.

#include <algorithm>
#include <numeric>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/advice/page/study_chart.hpp"
#include "sim/clusters/advice/risks.hpp"
#include "sim/clusters/report_page.hpp"
#include "sim/words/text_table.hpp"

namespace netsplit::advice {
namespace {

using clusters::html_element;
using clusters::html_text;
using clusters::with_class;

// A bar divides a heading into the two lines of a terminal.
constexpr Text kOutageHeading{"outage,|min a year", "sin servicio,|min al año"},
    kWhyNotHeading{"why not", "por qué no"}, kPassesCheck{"yes", "sí"},
    kWithInterval{"{}, with its 95\u00a0% interval", "{}, con su intervalo del 95\u00a0%"},
    kAboutIntervals{"Intervals cover the seeds, not the rates.",
                    "Los intervalos cubren las semillas, no las frecuencias."};

std::pair<std::string, std::string> two_lines(const std::string& heading) {
  const std::size_t bar = heading.find('|');
  if (bar == std::string::npos) return {"", heading};
  return {heading.substr(0, bar), heading.substr(bar + 1)};
}

std::string one_line(const std::string& heading) {
  const auto [first, second] = two_lines(heading);
  if (first.ends_with('-')) return first.substr(0, first.size() - 1) + second;
  return first.empty() ? second : first + " " + second;
}

std::string outage_of(const StudyTable::Row& row) {
  return row.interval.empty() ? row.outage : row.outage + " " + row.interval;
}

/// The reasons wrap in the last column. If that has too little room, each gets lines of its own.
std::string table_text(const StudyTable& table, Language language) {
  constexpr std::size_t kLeastRoom = 24, kLongestName = 40, kOwnIndent = 4;
  TextRows rows{{""}, {"  " + printable(table.name_heading)}};
  std::vector<std::string> headings = table.headings;
  headings.insert(headings.begin(), format(language, kOutageHeading));
  for (const std::string& heading : headings) {
    rows[0].push_back(two_lines(heading).first);
    rows[1].push_back(two_lines(heading).second);
  }
  std::vector<std::string> reasons{"", format(language, kWhyNotHeading)};
  for (const StudyTable::Row& row : table.rows) {
    rows.push_back(
        {(row.is_chosen && !row.is_rejected ? "> " : "  ") + shorten(printable(row.name), kLongestName),
         outage_of(row)});
    rows.back().append_range(row.figures);
    reasons.push_back(printable(row.why_not));
  }
  const std::vector<std::size_t> widths = column_widths(rows);
  std::string text;
  for (std::size_t r = 0; r < rows.size(); ++r) {
    std::string line = aligned_row(rows[r], widths, [](std::size_t c) { return c == 0; });
    std::size_t indent = std::reduce(widths.begin(), widths.end(), kColumnGap * widths.size());
    const auto end_line = [&] { text.append(trimmed_end(std::exchange(line, ""), " ")).append("\n"); };
    if (indent + kLeastRoom > kPageWidth) {
      indent = kOwnIndent;
      end_line();
      if (r < 2 || reasons[r].empty()) continue;
      reasons[r].insert(0, reasons[1] + ": ");
    }
    if (reasons[r].empty()) end_line();
    else
      for (const std::string& part : lines_within(reasons[r], kPageWidth - indent)) {
        line = pad_right(line, indent).append(part);
        end_line();
      }
  }
  return text;
}

std::string table_html(const StudyTable& table, Language language) {
  std::string head = "<td></td>", body;
  std::size_t number = 0;
  const auto heading = [&](std::string_view opening, const std::string& text) {
    return html_element(opening, (table.checks.empty() ? "" : fmt::format("{}. ", ++number)) +
                                     html_element("span", html_text(text)));
  };
  for (const std::string& check : table.checks) head += heading("th", check);
  head += heading(R"(th colspan="2")", format(language, kWithInterval, kOutageTitle));
  for (const std::string& figure : table.headings)
    head += with_class("th", "number", html_element("span", html_text(one_line(figure))));
  for (const StudyTable::Row& row : table.rows) {
    std::string cells = html_element("th", html_text(row.name));
    for (const std::string& flaw : row.flaws)
      cells +=
          html_element(flaw.empty() ? R"(td class="passes")"
                                    : fmt::format(R"(td class="fails" title="{}")", html_text(row.why_not)),
                       html_text(flaw.empty() ? format(language, kPassesCheck) : flaw));
    cells += html_element(fmt::format(R"(td class="number" title="{}")", html_text(row.why_not)),
                          html_element("b", row.outage) + " " + with_class("span", "dim", row.interval)) +
             with_class("td", "whisker", whisker_picture(table, row));
    for (const std::string& figure : row.figures) cells += with_class("td", "number", html_text(figure));
    body += html_element(row.is_chosen && !row.is_rejected ? R"(tr class="winner")" : "tr", cells);
  }
  const std::string foot =
      html_element(fmt::format(R"(td class="dim" colspan="{}")", table.checks.size() + 2),
                   html_text(format(language, kAboutIntervals))) +
      with_class("td", "whisker", whisker_scale(table, language));
  return with_class("div", "wide",
                    with_class("table", "checks",
                               html_element("thead", html_element("tr", head)) + html_element("tbody", body) +
                                   html_element("tfoot", html_element("tr", foot))));
}

std::string study_card(const StudyTable& table, std::string_view classes, const std::string& content) {
  return with_class("section", classes, clusters::card_head(table.title, table.about) + content);
}

}  // namespace

std::string study_text(const StudyView& view, Language language) {
  std::string text;
  for (const StudyTable* table : {&view.strategies, &view.timeouts})
    if (!table->rows.empty()) text += (text.empty() ? "" : "\n") + table_text(*table, language);
  return text;
}

std::string study_html(const StudyView& view, Language language) {
  std::string html;
  if (!view.strategies.rows.empty())
    html += study_card(view.strategies, "card", table_html(view.strategies, language));
  if (view.has_timeout_chart())
    html += study_card(view.timeouts, "card chart", timeout_picture(view, language));
  else if (!view.timeouts.rows.empty())
    html += study_card(view.timeouts, "card", table_html(view.timeouts, language));
  return with_class("div", "deciding", html);
}

Json study_panel(const StudyTable& table, Language language) {
  const batch::Grid grid = study_grid(table, language);
  Json panel{{"title", table.title}};
  for (std::size_t c = 1; c < grid.headings.size(); ++c)
    panel["columns"].push(Json::object().add("title", grid.headings[c]));
  for (std::size_t r = 0; r < table.rows.size(); ++r) {
    const StudyTable::Row& row = table.rows[r];
    Json line{{"title", row.name}};
    for (std::size_t c = 1; c < grid.headings.size(); ++c) {
      const bool is_flaw = row.is_rejected && c == 1;
      const Rank rank = is_flaw ? Rank::unsafe : row.is_chosen ? Rank::recovered : Rank::unharmed;
      line["cells"].push(
          {{"rank", static_cast<int>(rank)}, {"text", grid.cells[r][c]}, {"plain", rank != Rank::recovered}});
    }
    panel["rows"].push(line);
  }
  return panel;
}

batch::Grid study_grid(const StudyTable& table, Language language) {
  constexpr Text kChosenRow{"the best", "la mejor opción"};
  constexpr Text kVerdictHeading{"verdict", "veredicto"};
  batch::Grid grid{.headings = {table.name_heading, format(language, kVerdictHeading),
                                one_line(format(language, kOutageHeading))},
                   .labels = 2};
  for (const std::string& heading : table.headings) grid.headings.push_back(one_line(heading));
  for (const StudyTable::Row& row : table.rows) {
    const std::string verdict =
        row.is_chosen && !row.is_rejected ? format(language, kChosenRow) : row.why_not;
    grid.cells.emplace_back(std::vector{row.name, verdict, outage_of(row)}).append_range(row.figures);
  }
  return grid;
}

}  // namespace netsplit::advice
