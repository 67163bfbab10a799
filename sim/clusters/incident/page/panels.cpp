// Divides the page of `replay` into the panels that the window shows.

#include <fmt/ranges.h>

#include "sim/clusters/advice/page/costs.hpp"
#include "sim/clusters/incident/page/page.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

Json lane_json(const Page::Lane& lane, const Period& axis) {
  Json json{{"title", lane.name}, {"text", lane.about}};
  for (const Page::Band& band : lane.bands)
    json["bands"].push({{"from", position_of(band.period.from, axis)},
                        {"until", position_of(band.period.until, axis)},
                        {"look", kLookClasses[static_cast<std::size_t>(band.look)]},
                        {"text", band.label}});
  const std::vector<double> extents = label_extents(lane.dots, axis);
  for (std::size_t d = 0; d < lane.dots.size(); ++d) {
    const Page::Dot& dot = lane.dots[d];
    json["dots"].push({{"at", position_of(dot.time, axis)},
                       {"extent", extents[d]},
                       {"title", dot.label},
                       {"text", dot.detail},
                       {"harm", dot.is_harm}});
  }
  return json;
}

Json lanes_panel(const Page& page) {
  Json panel{{"title", kWhatHappened.in(page.language)}, {"hint", kChooseDot.in(page.language)}};
  for (const auto& [look, meaning] : kLegend)
    panel["legend"].push({{"look", look}, {"text", meaning.in(page.language)}});
  for (const double time : ticks_of(page.axis))
    panel["ticks"].push({{"at", position_of(time, page.axis)}, {"text", logs::clock_text(time)}});
  for (const Page::Lane& lane : page.lanes) panel["lanes"].push(lane_json(lane, page.axis));
  return panel;
}

Json settings_panel(const Page& page) {
  Json panel{{"title", kWhatIfHeading.in(page.language)}, {"notes", page.notes}};
  for (const std::string& condition : page.conditions)
    panel["columns"].push(Json::object().add("title", condition));
  for (const Page::Row& row : page.rows) {
    Json line{{"title", row.change}};
    for (const Page::Cell& cell : row.cells)
      line["cells"].push({{"rank", static_cast<int>(cell.rank.value_or(advice::Rank::unharmed))},
                          {"plain", !cell.rank},
                          {"text", fmt::to_string(fmt::join(cell.endings, "; "))}});
    panel["rows"].push(line);
  }
  return panel;
}

}  // namespace

Json to_json(const Page& page) {
  Json report = clusters::report_top(page.verdict, page.leads, page.fields), card = Json::array();
  if (!page.lanes.empty()) report["cards"].push(Json::array().push(lanes_panel(page)));
  Json ties{{"title", page.about_ties.title}, {"notes", page.about_ties.items}};
  for (const Page::Tie& tie : page.ties) ties["entries"].push({{"title", tie.text}, {"text", tie.sign}});
  if (!page.about_ties.items.empty()) card.push(ties);
  if (!page.notes.empty()) card.push(settings_panel(page));
  report["cards"].push(card);
  if (!page.costs.empty())
    report["cards"].push(Json::array().push(advice::costs_panel(page.costs, page.language)));
  for (const TitledList& fold : page.folds)
    if (!fold.items.empty()) report["folds"].push({{"title", fold.title}, {"notes", fold.items}});
  return report;
}

}  // namespace netsplit::incident
