#pragma once
// Counts the questions of a lesson that a student has answered. Several lessons can ask a question with the
// same id, and a saved row does not name its lesson.

#include <map>

#include "sim/grading/submissions.hpp"

namespace netsplit::grading {

class PredictionCounter {
 public:
  /// Repeats each run that shares a question with another lesson. Throws RunFailed.
  PredictionCounter(const Key& key, const course::Course& course);

  /// Two runs may ask the same question, so each run counts. A row counts for one lesson at most.
  std::size_t answered(const Key::Lesson& lesson, const Submission& submission) const;

 private:
  /// A place where the course asks a question.
  struct Asked {
    std::string lesson;
    /// Null if only the key still has the question.
    std::shared_ptr<const Blueprint> blueprint{};
    std::optional<std::uint64_t> fingerprint{};
  };

  void add_lesson(const course::Lesson& lesson);
  course::Answers answers_for(const std::string& lesson, const std::vector<course::SavedAnswer>& file) const;

  /// By the id of a question that several lessons ask. The assigned lessons come first.
  std::map<std::string, std::vector<Asked>> shared_;
};

}  // namespace netsplit::grading
