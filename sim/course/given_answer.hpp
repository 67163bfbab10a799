#pragma once
// A student's answer as progress files and answer tables store it, and its meaning after the scenario has
// changed. Pages follow the same rules (gui/web/assets/run/kept_answers.js).

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "sim/course/quiz.hpp"

namespace netsplit::course {

/// Contains all that a row of the answer table needs, so it outlives its question and its run. Files of
/// version 0.1.0 have no ids. Its progress files have only the time, the question and the answer.
struct GivenAnswer {
  std::string question_id{};
  /// Empty for a number or a node.
  std::string option_id{};
  Duration at{0};
  UserText question{};
  /// Empty if the student gave none.
  UserText answer{};
  /// The fingerprint of the run that the student saw, with that run's true answer and verdict.
  std::optional<std::uint64_t> run{};
  UserText right_answer{};
  std::optional<bool> is_right{};
};

/// The oldest first.
using Answers = std::vector<GivenAnswer>;

/// A guess whose run has not been judged yet. Requires a bookmark with a question.
GivenAnswer given_answer(const Bookmark& bookmark, const Scenario& scenario,
                         const std::optional<Guess>& guess);
GivenAnswer given_answer(const Quiz& quiz, const Quiz::Item& item, const std::optional<Guess>& guess);

/// Appends the answer, and removes an older one with the same id and wording.
void add_answer(Answers& answers, GivenAnswer answer);

/// For each answer, the position of its question in `quiz.items`, or nothing if the question is gone. A
/// written id decides first, then time and wording, then a derived id. O(answers × questions).
std::vector<std::optional<std::size_t>> find_questions(std::span<const GivenAnswer> answers,
                                                       const Quiz& quiz);

/// Nothing if the question no longer offers this answer.
std::optional<Guess> guess_in(const GivenAnswer& given, const Question& question, const Scenario& scenario);

/// A question with the student's newest answer.
struct Prediction {
  GivenAnswer given;
  /// The run, the question or the option has changed, so `given` has the stored words and verdict. Otherwise
  /// it has those of the quiz.
  bool is_earlier = false;
  /// Null if the question is gone.
  const Quiz::Item* item = nullptr;
  /// Nothing without an answer, and for an earlier one.
  std::optional<Guess> guess{};

  /// The question, with a remark if the answer is an earlier one.
  UserText heading() const;
};

/// One for each item of the quiz, and then one for each answer whose question is gone.
std::vector<Prediction> predictions_of(const Quiz& quiz, const Answers& answers);

}  // namespace netsplit::course
