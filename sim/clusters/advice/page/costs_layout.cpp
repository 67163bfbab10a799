// Lays the table of a change out for a terminal, as HTML, and for the window.

#include <span>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/page/costs.hpp"
#include "sim/words/text_page.hpp"
#include "sim/words/wrapped_table.hpp"

namespace netsplit::advice {
namespace {

constexpr std::string_view kTie = "\u00a0";

/// Ties each number to the next word, so that no line of a narrow cell ends before a unit.
std::string with_tied_numbers(std::string text) {
  for (std::size_t at = text.find(' ', 1); at != std::string::npos; at = text.find(' ', at + 1))
    if (text[at - 1] >= '0' && text[at - 1] <= '9') text.replace(at, 1, kTie);
  return text;
}

std::string without_ties(std::string text) {
  for (std::size_t at = text.find(kTie); at != std::string::npos; at = text.find(kTie, at))
    text.replace(at, kTie.size(), " ");
  return text;
}

std::vector<std::string> footnotes_of(const std::vector<Page::CostGroup>& groups) {
  std::vector<std::string> notes;
  for (const Page::CostGroup& group : groups)
    for (const Page::Cost& row : group.rows)
      if (!row.note.empty()) notes.push_back(row.note);
  return notes;
}

}  // namespace

std::string costs_text(const std::vector<Page::CostGroup>& groups, bool is_whole, Language language) {
  if (groups.empty()) return "";
  const auto cell = [](const std::string& text) {
    return with_tied_numbers(shorten(printable(text), 2 * kPageWidth));
  };
  TextRows rows{{"", format(language, kCostsNow), format(language, kCostsChanged)}};
  for (const Page::CostGroup& group : groups) {
    rows.push_back({group.title});
    const std::size_t shown = is_whole ? group.rows.size() : group.shown;
    for (const Page::Cost& row : std::span(group.rows).first(shown))
      rows.push_back({"  " + cell(row.title), cell(row.now.text), cell(row.changed.text)});
    if (shown < group.rows.size())
      rows.push_back({"  " + format(language, kMoreRows, group.rows.size() - shown)});
  }
  TextPage notes(false);
  for (const std::string& note : footnotes_of(groups)) notes.wrapped(printable(note), 0);
  return without_ties(wrapped_table(rows)) + notes.text();
}

std::string costs_html(const std::vector<Page::CostGroup>& groups, Language language) {
  using clusters::html_element;
  using clusters::html_text;
  using clusters::with_class;
  if (groups.empty()) return "";
  const auto cell = [](const Page::CostCell& one) {
    return html_element(
        "td", with_class("div", fmt::format("cell rank{}", static_cast<int>(one.rank)), html_text(one.text)));
  };
  const auto heading = [&](std::string_view tag, const Text& text) {
    return html_element(tag, html_text(text.in(language)));
  };
  std::string rows, notes;
  for (const Page::CostGroup& group : groups) {
    rows += html_element("tr", html_element(R"(th colspan="3" class="fault")", html_text(group.title)));
    for (const Page::Cost& row : group.rows)
      rows += html_element(
          "tr", with_class("td", "fault", html_text(row.title)) + cell(row.now) + cell(row.changed));
  }
  for (const std::string& note : footnotes_of(groups)) notes += with_class("p", "dim", html_text(note));
  const std::string head =
      html_element("tr", "<td></td>" + heading("th", kCostsNow) + heading("th", kCostsChanged));
  return with_class("section", "card costs",
                    heading("h2", kCostsTitle) +
                        html_element("table", html_element("thead", head) + html_element("tbody", rows)) +
                        notes);
}

Json costs_panel(const std::vector<Page::CostGroup>& groups, Language language) {
  const auto cell = [](const Page::CostCell& one) {
    return Json{{"rank", static_cast<int>(one.rank)}, {"text", one.text}};
  };
  Json panel{{"title", kCostsTitle.in(language)}, {"notes", footnotes_of(groups)}};
  for (const Text& heading : {kCostsNow, kCostsChanged})
    panel["columns"].push(Json::object().add("title", heading.in(language)));
  for (const Page::CostGroup& group : groups) {
    panel["rows"].push(Json::object().add("title", group.title));
    for (const Page::Cost& row : group.rows)
      panel["rows"].push({{"title", row.title}, {"cells", Json::array({cell(row.now), cell(row.changed)})}});
  }
  return panel;
}

}  // namespace netsplit::advice
