#include "sim/clusters/advice/results_answer.hpp"

#include <algorithm>

#include "sim/base/say.hpp"

namespace netsplit::advice {
namespace {

constexpr Text kFormerSplits{
    "No recommendation. These results lack the failover times, the rates, and faults such as lasting partitions, a second crash and rollouts. For advice, run review --members.",
    "No hay recomendación. A estos resultados les faltan los tiempos de relevo, las frecuencias y fallos como las particiones duraderas, una segunda caída o los despliegues. Para obtener un consejo, ejecute review --members."};

/// Returns the answer for results of version 0.1.0 that ran the fixed splits of a cluster. They lack what
/// the rule needs. Nothing for any other batch.
std::optional<UserText> answer_to_former_splits(const batch::Prepared& prepared) {
  if (prepared.version != "0.1.0" || with_role(prepared.measures, MetricRole::decided) == nullptr) return {};
  // The last step of a fixed split has the name of its scenario.
  const auto is_fixed_split = [](const batch::ScenarioEntry& scenario) {
    const Json* const steps = scenario.tree.find("timeline");
    const Json* const name = steps != nullptr && steps->is_array() && !steps->items().empty()
                                 ? steps->items().back().find("name")
                                 : nullptr;
    return name != nullptr && *name == Json(scenario.name) &&
           scenario.tree.at("/nodes/west/near") != nullptr && scenario.tree.find("bookmarks") == nullptr;
  };
  if (prepared.scenarios.size() < 2 || !std::ranges::all_of(prepared.scenarios, is_fixed_split)) return {};
  return say(kFormerSplits);
}

}  // namespace

ResultsAnswer answer_results(const batch::Prepared& prepared, const batch::Store& store,
                             const std::vector<batch::Table>& tables, Language language,
                             std::string_view program) {
  if (auto study = study_of(prepared.plan)) return {.advice = advice_for(std::move(*study), prepared, store)};
  if (const auto former = answer_to_former_splits(prepared)) return {.text = former->in(language)};
  return {.text = answer_of(tables, prepared, language),
          .winner = winner_of(tables, prepared),
          .notes = answer_notes(tables, prepared, language, program)};
}

}  // namespace netsplit::advice
