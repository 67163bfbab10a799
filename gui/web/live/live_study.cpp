#include "gui/web/live/live_study.hpp"

#include <fmt/ranges.h>

#include <boost/algorithm/hex.hpp>
#include <stdexcept>

#include "gui/model/builder/compared_settings.hpp"
#include "gui/web/live/live_question.hpp"
#include "gui/web/pages/run_page_data.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/batch/values.hpp"

namespace netsplit::gui {

builder::Field setting_in(const Json& question, const Json& tree,
                          const std::shared_ptr<const Blueprint>& blueprint) {
  for (const builder::ComparedSetting& setting : builder::compared_settings(tree, blueprint))
    if (setting.field.name == text_in(question, "setting")) return setting.field;
  throw std::invalid_argument("the scenario has no such setting");
}

std::string settings_answer(const Json& question) {
  const AskedScenario asked = scenario_in(question);
  PageJson out;
  out.open('{').key("settings").open('[');
  for (const auto& [group, field, values, is_main] :
       builder::compared_settings(asked.draft.settled_tree(), asked.blueprint)) {
    out.open('{').key("name").text(field.name).key("group").text(group).key("label").text(field.label);
    out.key("help").text(field.help).key("values").text(fmt::to_string(fmt::join(values, ", ")));
    out.key("present")
        .text(field.value.empty() ? field.usual : field.value)
        .key("isMain")
        .number(is_main ? 1 : 0)
        .close('}');
  }
  return out.close(']').close('}').take();
}

std::string study_answer(const Json& question, std::optional<builder::SeedStudy>& study) {
  if (question.find("setting") != nullptr || !study) {
    const AskedScenario asked = scenario_in(question);
    Problems problems;
    const auto values = batch::read_values(text_in(question, "values"), "--values", problems);
    if (!values) throw BadInput(std::move(problems));
    study.emplace(asked.draft, setting_in(question, asked.draft.settled_tree(), asked.blueprint), *values,
                  parse_number<std::size_t>(text_in(question, "seeds")).value_or(0));
  }
  PageJson out;
  if (const Json* const run = question.find("run")) {
    const std::string figures = study->run(static_cast<std::size_t>(run->integer()));
    return out.open('{').key("figures").text(boost::algorithm::hex(figures)).close('}').take();
  }
  if (const Json* const figures = question.find("figures"))
    for (const Json& one : figures->items()) study->take(boost::algorithm::unhex(one.text()));
  out.open('{').key("done").number(static_cast<std::int64_t>(study->done()));
  out.key("total").number(static_cast<std::int64_t>(study->total())).key("values").open('[');
  for (const std::string& value : study->values()) out.text(value);
  out.close(']').key("columns").open('[');
  for (const builder::StudyColumn& column : study->columns()) {
    out.open('{').key("name").text(column.name).key("title").text(column.title).key("cells").open('[');
    for (std::size_t row = 0; row < column.samples.size(); ++row) out.text(mean_text(column, row, *study));
    write_slides(chart_of(column, *study), out.close(']').key("chart"));
    out.close('}');
  }
  return out.close(']').close('}').take();
}

}  // namespace netsplit::gui
