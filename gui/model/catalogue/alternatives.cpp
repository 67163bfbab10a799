#include "gui/model/catalogue/alternatives.hpp"

#include <algorithm>
#include <utility>

#include "gui/model/catalogue/parallel_rows.hpp"
#include "sim/batch/answer.hpp"
#include "sim/batch/prepare.hpp"
#include "sim/batch/store.hpp"

namespace netsplit::gui {
namespace {

std::optional<batch::Prepared> prepare_alternatives(const Draft& draft, const DeclaredParam& param,
                                                    const Registry& registry, Problems& problems) {
  batch::Plan plan;
  plan.scenarios = {{draft.path(), to_json_text(draft.tree())}};
  plan.variants = {draft.overrides().variant};
  for (const std::string& set : draft.overrides().sets)
    if (!set.starts_with(param.name + "=") && !set.starts_with(param.setting + "=")) plan.sets.push_back(set);
  plan.axes = {{param.setting, {std::string(batch::kAllAlternatives)}}};
  plan.seeds = {1, kAlternativeSeeds};
  return batch::prepare(std::move(plan), registry, problems);
}

}  // namespace

std::vector<AlternativeRun> alternative_runs(const Draft& draft, const DeclaredParam& param) {
  Problems problems;
  const auto prepared = prepare_alternatives(draft, param, registry_with(draft.programs()), problems);
  if (!prepared) return {};
  std::vector<AlternativeRun> runs;
  for (const batch::Configuration& configuration : prepared->configurations) {
    const std::string& value = configuration.values.front();
    const auto choice =
        std::ranges::find(param.choices, value.substr(0, value.find('(')), &DeclaredParam::Choice::value);
    if (choice == param.choices.end()) continue;
    runs.push_back({*choice, configuration.overrides});
    runs.back().overrides.seed = draft.overrides().seed;
  }
  return runs;
}

std::optional<AlternativesTable> compare_alternatives(const Draft& draft, const DeclaredParam& param,
                                                      Language language,
                                                      const std::function<bool(double)>& go_on) {
  const Registry registry = registry_with(draft.programs());
  Problems problems;
  const auto prepared = prepare_alternatives(draft, param, registry, problems);
  if (!prepared) throw BadInput(std::move(problems));
  batch::Store store("", *prepared);
  if (!make_rows(*prepared, draft.programs(), store, go_on)) return {};
  const std::vector<batch::Table> tables{batch::make_default_table(*prepared, store, 0, language)};
  std::vector<std::string> notes;
  for (const batch::AnswerNote& note : batch::answer_notes(tables, *prepared, language, "./netsplit"))
    notes.push_back(note.line());
  return AlternativesTable{batch::answer_of(tables, *prepared, language),
                           batch::overview_of(tables.front(), *prepared, language), std::move(notes)};
}

}  // namespace netsplit::gui
