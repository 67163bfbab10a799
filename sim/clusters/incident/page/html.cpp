// Lays the page of `replay` out as HTML.

#include <fmt/ranges.h>

#include "sim/clusters/advice/page/costs.hpp"
#include "sim/clusters/incident/page/page.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

using clusters::html_element;
using clusters::html_text;
using clusters::with_class;

std::string dots_html(const std::vector<Page::Dot>& dots, const Period& axis) {
  std::string html;
  const std::vector<double> extents = label_extents(dots, axis);
  for (std::size_t d = 0; d < dots.size(); ++d) {
    const double at = position_of(dots[d].time, axis);
    if (const bool is_right = extents[d] > 0; extents[d] != 0)
      html += html_element(fmt::format(R"(span class="label" style="{}:{:.2f}%")",
                                       is_right ? "left" : "right", is_right ? at : 100 - at),
                           html_text(dots[d].label));
    html += html_element(fmt::format(R"(i class="logged{}" tabindex="0" style="left:{:.2f}%" title="{}")",
                                     dots[d].is_harm ? " fatal" : "", at, html_text(dots[d].detail)),
                         "");
  }
  return html;
}

std::string lane_html(const Page::Lane& lane, const Period& axis) {
  std::string track;
  for (const Page::Band& band : lane.bands)
    if (const double from = position_of(band.period.from, axis), until = position_of(band.period.until, axis);
        until > from)
      track +=
          html_element(fmt::format(R"(span class="band {}" style="left:{:.2f}%;width:{:.2f}%" title="{}")",
                                   kLookClasses[static_cast<std::size_t>(band.look)], from, until - from,
                                   html_text(band.label)),
                       html_text(band.label));
  return html_element(
             "div", html_element("b", html_text(lane.name)) + html_element("small", html_text(lane.about))) +
         html_element(R"(div class="track")", track + dots_html(lane.dots, axis)) + "\n";
}

std::string lanes_html(const Page& page) {
  if (page.lanes.empty()) return "";
  std::string ticks, legend, lanes;
  for (const double time : ticks_of(page.axis)) {
    ticks += html_element(fmt::format(R"(span style="left:{:.2f}%")", position_of(time, page.axis)),
                          logs::clock_text(time));
  }
  for (const auto& [look, meaning] : kLegend)
    legend += fmt::format(R"(<span><i class="{}"></i>{}</span>)", look, meaning.in(page.language));
  for (const Page::Lane& lane : page.lanes) lanes += lane_html(lane, page.axis);
  return with_class(
      "section", "card",
      with_class(
          "div", "head",
          html_element("h2", kWhatHappened.in(page.language)) + with_class("p", "legend dim", legend)) +
          html_element(
              R"(div class="lanes" onkeyup="this.onclick(event);" onclick="if (event.target.title) this.nextElementSibling.textContent = event.target.title")",
              with_class("div", "ticks", ticks) + lanes) +
          with_class("p", "place", kChooseDot.in(page.language)));
}

std::string notes_html(const std::vector<std::string>& notes) {
  std::string html;
  for (const std::string& note : notes) html += html_element("p", html_text(note));
  return with_class("div", "dim entry", html);
}

std::string ties_html(const Page& page) {
  if (page.about_ties.items.empty()) return "";
  std::string cards;
  for (const Page::Tie& tie : page.ties) {
    const std::string arrows = std::string(tie.passes_to_right ? "⟶" : "<em>×→</em>") + "<br>" +
                               (tie.passes_to_left ? "⟵" : "<em>←×</em>");
    const std::string sides = tie.left.empty()
                                  ? ""
                                  : html_element("b", html_text(tie.left)) + html_element("span", arrows) +
                                        html_element("b", html_text(tie.right));
    cards += html_element("div", with_class("div", "sides", sides) + html_text(tie.text) +
                                     html_element("small", html_text(tie.sign)));
  }
  return html_element("div", html_element("h2", html_text(page.about_ties.title)) +
                                 with_class("div", "ties", cards) + notes_html(page.about_ties.items));
}

std::string settings_html(const Page& page) {
  if (page.notes.empty()) return "";
  std::string head = "<th></th>", rows;
  for (const std::string& condition : page.conditions) head += html_element("th", html_text(condition));
  for (const Page::Row& row : page.rows) {
    std::string cells = html_element("td", html_text(row.change));
    for (const Page::Cell& cell : row.cells)
      cells += html_element(
          "td", with_class("div",
                           cell.rank ? fmt::format("cell rank{}", static_cast<int>(*cell.rank)) : "cell same",
                           html_text(fmt::to_string(fmt::join(cell.endings, "; ")))));
    rows += html_element("tr", cells);
  }
  return html_element(
      "div", html_element("h2", kWhatIfHeading.in(page.language)) +
                 with_class("table", "settings", rows.empty() ? "" : html_element("tr", head) + rows) +
                 notes_html(page.notes));
}

}  // namespace

std::string to_html(const Page& page) {
  std::string folds;
  for (const TitledList& fold : page.folds) folds += clusters::html_fold(fold.title, fold.items);
  return clusters::html_report(
      page.kind, page.title,
      clusters::html_top(page.verdict, page.leads, page.fields, page.language) + lanes_html(page) +
          with_class("section", "card panels", ties_html(page) + settings_html(page)) +
          advice::costs_html(page.costs, page.language) + with_class("section", "card folds", folds),
      page.language);
}

}  // namespace netsplit::incident
