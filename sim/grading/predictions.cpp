#include "sim/grading/predictions.hpp"

#include <algorithm>
#include <set>

#include "sim/run/setup/blueprint.hpp"

namespace netsplit::grading {
namespace {

using QuestionInRun = std::pair<std::string, std::optional<std::uint64_t>>;

}  // namespace

PredictionCounter::PredictionCounter(const Key& key, const course::Course& course) {
  const auto is_assigned = [&](const std::string& id) {
    return std::ranges::contains(key.lessons, id, &Key::Lesson::id);
  };
  for (const Key::Lesson& lesson : key.lessons) {
    add_lesson(lesson_of(lesson, course));
    for (const std::string& question : lesson.questions)
      if (!std::ranges::contains(shared_[question], lesson.id, &Asked::lesson))
        shared_[question].push_back({lesson.id});
  }
  for (const course::Lesson& lesson : course.lessons)
    if (!is_assigned(lesson.id)) add_lesson(lesson);
  std::erase_if(shared_, [&](const auto& question) {
    const std::vector<Asked>& places = question.second;
    return !is_assigned(places.front().lesson) || places.front().lesson == places.back().lesson;
  });
  for (auto& [question, places] : shared_)
    for (Asked& place : places)
      if (place.blueprint) place.fingerprint = course::quiz_of(place.blueprint).fingerprint;
}

void PredictionCounter::add_lesson(const course::Lesson& lesson) try {
  for (const course::LessonRun& part : lesson.runs) {
    const auto blueprint = course::prepare(part.run);
    for (const Bookmark& stop : blueprint->scenario.bookmarks)
      if (stop.question) shared_[stop.question->id.text()].push_back({lesson.id, blueprint});
  }
} catch (const BadInput&) {
  return;  // Nobody can have taken a lesson that does not run.
}

course::Answers PredictionCounter::answers_for(const std::string& lesson,
                                               const std::vector<course::SavedAnswer>& file) const {
  course::Answers own;
  std::vector<const Asked*> taken;
  const auto give = [&](const course::SavedAnswer& row, const auto& fits) {
    for (const Asked& place : shared_.at(row.given.question_id)) {
      if (!fits(place) || std::ranges::contains(taken, &place)) continue;
      taken.push_back(&place);
      if (place.lesson == lesson) own.push_back(row.given);
      return;
    }
  };
  std::vector<const course::SavedAnswer*> of_other_versions;
  std::set<QuestionInRun> seen;
  for (const course::SavedAnswer& row : file) {
    if (row.given.answer.empty() || row.is_late) continue;
    const auto has_its_run = [&](const Asked& place) {
      return row.given.run && place.fingerprint == row.given.run;
    };
    const auto places = shared_.find(row.given.question_id);
    if (places == shared_.end()) own.push_back(row.given);
    else if (std::ranges::any_of(places->second, has_its_run)) give(row, has_its_run);
    else if (seen.emplace(row.given.question_id, row.given.run).second) of_other_versions.push_back(&row);
  }
  // Another version of the course or of netsplit has other fingerprints.
  for (const course::SavedAnswer* const row : of_other_versions)
    give(*row, [&](const Asked& place) {
      return !place.blueprint || place.blueprint->scenario.name == row->scenario;
    });
  return own;
}

std::size_t PredictionCounter::answered(const Key::Lesson& lesson, const Submission& submission) const {
  std::multiset<std::string> open(lesson.questions.begin(), lesson.questions.end());
  std::set<QuestionInRun> seen;
  for (const std::vector<course::SavedAnswer>& file : submission.predictions)
    for (const course::GivenAnswer& given : answers_for(lesson.id, file))
      if (const auto question = open.find(given.question_id);
          seen.emplace(given.question_id, given.run).second && question != open.end())
        open.erase(question);
  return lesson.questions.size() - open.size();
}

}  // namespace netsplit::grading
