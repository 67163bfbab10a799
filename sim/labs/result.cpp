#include "sim/labs/result.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/words/words.hpp"

namespace netsplit::labs {
namespace {

constexpr Text kStagePassed{"{0} {0:run passes|runs pass}.", "Supera {0} {0:ejecución|ejecuciones}."};
constexpr Text kStageFailed{"Run {0} of {1} fails.", "Falla la ejecución {0} de {1}."};
constexpr Text kStageNotRun{"Not run, because stage {} failed.", "No se ejecutó, porque falló la fase {}."};

constexpr int kResultFormat = 1;
/// By StageResult::Status.
constexpr const char* kStatusWords[] = {"passed", "failed", "not-run"};

Json stage_json(const Lab& lab, const StageResult& result, const std::string& feedback, Language language) {
  const Stage& stage = lab.stages[result.stage];
  return {{"number", result.stage + 1},
          {"name", stage.name},
          {"title", stage.title.in(language)},
          {"status", kStatusWords[static_cast<std::size_t>(result.status)]},
          {"points", result.status == StageResult::Status::passed ? stage.points : 0},
          {"max-points", stage.points},
          {"runs", result.runs},
          {"feedback", feedback}};
}

}  // namespace

UserText stage_feedback(const StageResult& result, const Attempt& attempt, const Lab& lab) {
  using Status = StageResult::Status;
  if (result.status == Status::passed) return say(kStagePassed, result.runs);
  if (!attempt.obstacle.empty()) return attempt.obstacle;
  const auto failed = std::ranges::find(attempt.stages, Status::failed, &StageResult::status);
  INVARIANT(failed != attempt.stages.end() && attempt.feedback,
            "only a failure or an obstacle ends an attempt");
  if (result.status == Status::not_run) return say(kStageNotRun, failed->stage + 1);
  UserText reason = say(kStageFailed, result.runs, lab.stages[result.stage].all_runs());
  for (const UserText& sentence : attempt.feedback->verdict) reason = joined(reason, " ", sentence);
  return reason;
}

Json result_json(const Lab& lab, const Attempt& attempt, Language language) {
  Json stages = Json::array();
  for (const StageResult& result : attempt.stages) {
    Json stage = stage_json(lab, result, stage_feedback(result, attempt, lab).in(language), language);
    if (result.status == StageResult::Status::failed) stage.add("events", attempt.feedback.value().events);
    stages.push(std::move(stage));
  }
  return {{"format", kResultFormat},
          {"lab", lab.name},
          {"points", attempt.points},
          {"max-points", attempt.most_points},
          {"summary", attempt.score.in(language)},
          {"stages", stages}};
}

Json result_without_runs(const Lab& lab, std::optional<std::int64_t> points, const UserText& reason,
                         Language language) {
  const Attempt none{.most_points = lab.points(), .score = reason};
  Json result = result_json(lab, none, language).add("points", points ? Json(*points) : Json());
  for (std::size_t stage = 0; stage < lab.stages.size(); ++stage)
    result["stages"].push(stage_json(lab, {stage}, reason.in(language), language));
  return result;
}

}  // namespace netsplit::labs
