#pragma once
// Formats the questions of a scenario as text.

#include <string>
#include <vector>

#include "sim/cli/describe/field_words.hpp"
#include "sim/report/quiz_answers.hpp"

namespace netsplit::cli {

/// Lists each question with its time and options, without the answer.
Rows question_rows(const Scenario& scenario, Language language);

/// Lists each question with its time and its answer, or the reason why it has none.
Rows answer_rows(const std::vector<Answer>& answers, const Scenario& scenario, Language language);

/// Lists the questions without an answer: " · question at 50 s «Who goes on?»: none of its options comes
/// true".
std::string unanswered(const std::vector<Answer>& answers, const Scenario& scenario, Language language);

}  // namespace netsplit::cli
