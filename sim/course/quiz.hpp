#pragma once
// The questions of a run with their true answers, and the verdict on what a student predicted.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/course/course.hpp"
#include "sim/report/quiz_answers.hpp"

namespace netsplit::course {

/// The position of an option, a node, or a number as it was typed: "12", "12 s", "3,5 %".
using Guess = std::variant<std::size_t, NodeId, std::string>;

/// Whether a guess is right. Nothing if it is not of the kind that the question asks for.
std::optional<bool> is_right(const Question& question, const Answer& answer, const Guess& guess);

/// Whether a number is within the tolerance of the question.
bool is_near(std::int64_t number, const Value& truth, const Question::Number& question);
/// A typed number in the base unit of the true value. Of two readings, as in "6.200", it is the nearer one.
std::optional<std::int64_t> number_in(const std::string& typed, const Value& truth);

/// A typed time from 0 to `latest`. Of two readings it is the smaller one.
std::optional<Duration> time_in(const std::string& typed, Duration latest);

/// The guess that a text names: an option or a node in either language, or a number. Nothing if the text
/// names no option or node.
std::optional<Guess> read_guess(std::string_view text, const Question& question, const Scenario& scenario);

/// What read_guess() reads.
UserText words_of(const Guess& guess, const Question& question, const Scenario& scenario);

/// Whether `text` is `known` in some language, with or without the scenario's display names. Case does not
/// count.
bool is_text_of(std::string_view text, const UserText& known, const Scenario& scenario);
/// Finds the option that has this text among its wordings. An exact match comes first. Then it ignores
/// blanks, case and accents, in this order. Nothing if several options fit equally well.
std::optional<std::size_t> closest_option(std::string_view text,
                                          const std::vector<std::vector<std::string>>& options);

bool has_questions(const Scenario& scenario);

struct Quiz {
  struct Item {
    /// Has a question.
    Bookmark bookmark;
    Answer answer;
  };
  std::shared_ptr<const Blueprint> blueprint;
  std::uint64_t fingerprint = 0;
  /// In the order of time.
  std::vector<Item> items;
};

/// From the answers of a finished run. A question without one gets a reason in Answer::trouble.
Quiz quiz_of(std::shared_ptr<const Blueprint> blueprint, const std::vector<Answer>& answers,
             std::uint64_t fingerprint);
/// Runs the scenario. Throws RunFailed.
Quiz quiz_of(const std::shared_ptr<const Blueprint>& blueprint);

/// One error for each question that has no true answer in this run of a lesson.
std::vector<Problem> unanswerable(const Quiz& quiz, const Run& run);

}  // namespace netsplit::course
