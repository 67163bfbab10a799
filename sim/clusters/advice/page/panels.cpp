// Divides a page into the panels that the window shows.

#include "sim/base/say.hpp"
#include "sim/clusters/advice/page/costs.hpp"

namespace netsplit::advice {
namespace {

Json column_heading(const Page::Column& column) { return {{"title", column.role}, {"text", column.setting}}; }

void add_steps(const Page::Fix& fix, Json& panel) {
  for (const Page::Step& step : fix.steps)
    panel["steps"].push(
        {{"title", step.number + (step.number.empty() || step.label.empty() ? "" : " ") + step.label},
         {"text", step.text},
         {"commands", step.commands},
         {"expected", step.expected}});
}

Json risks_panel(const std::string& title, const std::vector<Page::Danger>& dangers) {
  Json panel{{"title", title}};
  for (const Page::Danger& danger : dangers)
    panel["entries"].push({{"title", danger.harm}, {"text", danger.remedy}});
  return panel;
}

Json options_card(const Page& page) {
  Json card = Json::array(), options{{"title", kOtherSettings.in(page.language)}};
  for (const Page::Option& option : page.options())
    options["entries"].push({{"title", option.name}, {"text", option.price}});
  if (options.find("entries") != nullptr) card.push(options);
  return card;
}

Json bars_panel(const Page::Bars& limit, const Page& page) {
  Json panel{{"title", limit.title}};
  panel["notes"].push(limit.about);
  for (std::size_t b = 0; b < limit.bars.size(); ++b) {
    Json bar = column_heading(page.columns[b]);
    int from = 0;
    for (const Page::Stretch& stretch : limit.bars[b])
      bar["cells"].push({{"rank", static_cast<int>(stretch.rank)},
                         {"text", stretch.label + " · " + stretch.range},
                         {"width", stretch.until_seconds - std::exchange(from, stretch.until_seconds)}});
    if (!limit.bars[b].empty()) panel["bars"].push(bar);
  }
  return panel;
}

Json matrix_cell_json(const Page::MatrixCell& cell, bool is_main) {
  Json json{{"rank", static_cast<int>(cell.rank)},
            {"text", cell.ending + (cell.count.empty() ? "" : " · " + cell.count)},
            {"plain", !is_main}};
  if (!cell.scenario.empty())
    json.add("run", {{"scenario", cell.scenario},
                     {"seed", cell.overrides.seed.value_or(1)},
                     {"set", cell.overrides.sets}});
  return json;
}

void add_matrix_panels(const Page& page, Json& report) {
  Json open;
  for (const Page::Column& column : page.columns) open["columns"].push(column_heading(column));
  for (const Page::MatrixGroup& group : page.matrix) {
    Json folded{{"title", group.title}, {"columns", open["columns"]}};
    Json& rows = (group.is_folded ? folded : open)["rows"];
    if (!group.is_folded) rows.push(Json::object().add("title", group.title));
    for (const Page::MatrixRow& row : group.rows) {
      Json line{{"title", row.title}};
      for (std::size_t c = 0; c < row.cells.size(); ++c)
        line["cells"].push(matrix_cell_json(row.cells[c], c < page.main_columns));
      rows.push(line);
    }
    if (group.is_folded) report["folds"].push(folded);
  }
  if (open.find("rows") != nullptr)
    report["cards"].push(Json::array().push(open.add("title", page.matrix_title)));
}

}  // namespace

Json to_json(const Page& page) {
  Json report = clusters::report_top(page.verdict, page.paragraphs(), page.fields), first = Json::array();
  if (!page.fix.lines.empty()) first.push({{"title", page.fix.heading}, {"lines", page.fix.lines}});
  if (!page.risks.empty()) first.push(risks_panel(format(page.language, kStillWrong), page.risks));
  if (!page.further_risks.empty())
    report["folds"].push(
        risks_panel(format(page.language, kFurtherRisks, page.further_risks.size()), page.further_risks));
  if (!page.costs.empty()) report["cards"].push(Json::array().push(costs_panel(page.costs, page.language)));
  for (const StudyTable* table : {&page.study.strategies, &page.study.timeouts})
    if (!table->rows.empty()) report["cards"].push(Json::array().push(study_panel(*table, page.language)));
  report["cards"].push(first);
  if (!page.fix.lines.empty()) {
    Json steps{{"title", page.fix.steps_heading}};
    add_steps(page.fix, steps);
    report["cards"].push(Json::array().push(steps));
  }
  for (const Page::Bars& limit : page.limits)
    report["cards"].push(Json::array().push(bars_panel(limit, page)));
  add_matrix_panels(page, report);
  report["cards"].push(options_card(page));
  for (const Page::Fix& fix : page.remedy_fixes) {
    Json fold{{"title", fix.heading}, {"lines", fix.lines}};
    fold["steps"].push({{"text", fix.steps_heading}});
    add_steps(fix, fold);
    report["folds"].push(fold);
  }
  for (const Page::Fold& fold : page.folds)
    if (!fold.items.empty()) report["folds"].push({{"title", fold.title}, {"notes", fold.items}});
  return report;
}

}  // namespace netsplit::advice
