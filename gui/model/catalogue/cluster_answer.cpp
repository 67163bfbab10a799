#include "gui/model/catalogue/cluster_answer.hpp"

#include "gui/model/catalogue/parallel_rows.hpp"
#include "sim/run/library.hpp"

namespace netsplit::gui {
namespace {

/// `warnings` can grow while the inquiry runs.
ClusterAnswer finished(inquiry::Inquiry& asked, const Problems& warnings, const ClusterTask& task) {
  if (!asked.finish()) return {};
  ClusterAnswer answer{asked.panels({.language = task.language, .form = task.form}), "",
                       asked.html({task.language}), asked.runs(task.language),
                       asked.assumed_values(task.language)};
  // Warnings stand below the verdict, because they limit it.
  for (const Problem& warning : warnings.sorted()) answer.page["notes"].push(warning.to_text(task.language));
  return answer;
}

}  // namespace

ClusterAnswer answer_files(const std::vector<std::string>& paths, const ClusterTask& task) {
  Problems warnings;
  try {
    const inquiry::Input input =
        inquiry::read_input(inquiry::job_for(paths), paths, {.paths = {}, .names = form_names()});
    warnings = input.warnings();
    const inquiry::Request request = read_request(input.job, task.typed, form_names(cluster_fields(input)));
    if (lacks_size(input, request)) return {.message = std::string(kAskMembers.in(task.language))};
    const Registry registry = registry_with({});
    inquiry::Means means = on_threads({}, task.go_on);
    means.warn = [&](const Problems& more) { warnings.add(more); };
    inquiry::Inquiry asked(input, request, registry, means);
    return finished(asked, warnings, task);
  } catch (const BadInput& error) {
    return {.message = warnings.to_text(task.language) + error.problems().to_text(task.language)};
  }
}

ClusterAnswer answer_plan(const std::function<batch::Plan(const advice::ClusterRequest&)>& plan_for,
                          const LoadedPrograms& programs, const ClusterTask& task) try {
  std::string system;
  for (const auto& [field, value] : task.typed)
    if (field == config::Field::system) system = value;
  const config::FieldNames names = form_names(cluster_fields({inquiry::Job::compare}, system));
  const inquiry::Request request = read_request(inquiry::Job::compare, task.typed, names);
  const Registry registry = registry_with(programs);
  Problems problems;
  const auto prepared = batch::prepare(plan_for(request.cluster), registry, problems);
  if (!prepared) throw BadInput(std::move(problems));
  advice::Study study = advice::study_of(prepared->plan).value();
  study.names = names;
  inquiry::Inquiry asked(*prepared, std::move(study), {}, registry, on_threads(programs, task.go_on));
  return finished(asked, {}, task);
} catch (const BadInput& error) {
  return {.message = error.problems().to_text(task.language)};
}

}  // namespace netsplit::gui
