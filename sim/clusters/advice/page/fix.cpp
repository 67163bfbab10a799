#include "sim/clusters/advice/page/fix.hpp"

#include <fmt/ranges.h>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/advice/subject.hpp"

namespace netsplit::advice {
namespace {

using StepKind = config::ProcedureStep::Kind;

/// By Rollout.
constexpr Text kStepHeadings[] = {{"On a running cluster, this needs no restart.",
                                   "En un clúster en marcha, esto no exige ningún reinicio."},
                                  {"On a running cluster, this needs a rolling restart.",
                                   "En un clúster en marcha, esto exige un reinicio gradual."},
                                  {"On a running cluster, this needs a full restart.",
                                   "En un clúster en marcha, esto exige un reinicio completo."}};
constexpr Text kStopUnless{"{} Begin only if each condition holds.",
                           "{} Empiece solo si se cumplen todas las condiciones."};
/// By StepPlace: alone, and after the kind of the step.
constexpr std::pair<Text, Text> kStepPlaceWords[] = {
    {},
    {{"On one node", "En un nodo"}, {", on one node", ", en un nodo"}},
    {{"On the primary", "En el primario"}, {", on the primary", ", en el primario"}},
    {{"On each server", "En cada servidor"}, {", on each server", ", en cada servidor"}},
    {{"On each sentinel", "En cada centinela"}, {", on each sentinel", ", en cada centinela"}},
    {{"On each replica", "En cada réplica"}, {", on each replica", ", en cada réplica"}}};
/// By ProcedureStep::Kind.
constexpr Text kStepKindWords[] = {
    {"Condition", "Condición"}, {}, {}, {"Check", "Comprobación"}, {"To undo", "Para deshacerlo"}};
constexpr Text kMustShow{"The output must show {}.", "La salida debe mostrar {}."},
    kQuotedOutput{"“{}”", "«{}»"};

std::string step_label(const config::ProcedureStep& step, Language language) {
  std::string label(kStepKindWords[static_cast<std::size_t>(step.kind)].in(language));
  const auto& [alone, after_kind] = kStepPlaceWords[static_cast<std::size_t>(step.place)];
  label += (label.empty() ? alone : after_kind).in(language);
  return label;
}

std::string expected_output(const config::ProcedureStep& step, Language language) {
  std::vector<std::string> quoted;
  quoted.reserve(step.shows.size());
  for (const std::string& part : step.shows) quoted.push_back(format(language, kQuotedOutput, part));
  return quoted.empty() ? "" : format(language, kMustShow, fmt::to_string(fmt::join(quoted, ", ")));
}

}  // namespace

Page::Fix fix_with(std::string heading, std::vector<std::string> lines, const config::Procedure& procedure,
                   Language language) {
  INVARIANT(lines.empty() || !procedure.steps.empty(), "lines come with their steps");
  Page::Fix fix{std::move(heading), std::move(lines),
                format(language, kStepHeadings[static_cast<std::size_t>(procedure.rollout)])};
  if (!procedure.steps.empty() && procedure.steps.front().kind == StepKind::condition)
    fix.steps_heading = format(language, kStopUnless, fix.steps_heading);
  for (const config::ProcedureStep& step : procedure.steps)
    fix.steps.push_back({step.kind == StepKind::undo ? "" : fmt::format("{}.", fix.steps.size() + 1),
                         step.text.in(language), step.commands, step_label(step, language),
                         expected_output(step, language)});
  return fix;
}

config::Procedure procedure_of_focus(const Advice& advice) {
  const auto present = present_row(advice);
  const bool differs = present && *present != advice.focus;
  const Subject& subject = subject_of(advice.study.system);
  const config::Parameters& to = advice.rows[advice.focus].candidate.settings;
  const KeyChanges known =
      subject.key_changes(to, differs ? &advice.rows[*present].candidate.settings : nullptr, advice.study);
  return (known.changes.empty() ? subject.key_changes(to, nullptr, advice.study) : known).procedure();
}

Json to_json(const config::Procedure& procedure, Language language) {
  Json steps = Json::array();
  for (const config::ProcedureStep& step : procedure.steps)
    steps.push({{"kind", config::kStepKinds[static_cast<std::size_t>(step.kind)]},
                {"on", config::kStepPlaces[static_cast<std::size_t>(step.place)]},
                {"text", step.text.in(language)},
                {"commands", step.commands},
                {"shows", step.shows}});
  return {{"apply", config::kRollouts[static_cast<std::size_t>(procedure.rollout)]}, {"list", steps}};
}

}  // namespace netsplit::advice
