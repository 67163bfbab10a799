#pragma once
// The questions of a scenario in words.

#include <string>
#include <vector>

#include "sim/cli/describe/field_words.hpp"
#include "sim/report/quiz_answers.hpp"

namespace netsplit::cli {

/// What is asked, when, and what there is to choose from; without the answers.
Rows question_rows(const Scenario& scenario, Language language);

/// What is asked and when, each with its answer, or why there is none.
Rows answer_rows(const std::vector<Answer>& answers, const Scenario& scenario, Language language);

/// " · question at 50 s «Who goes on?»: none of its options comes true", for each without an answer.
std::string unanswered(const std::vector<Answer>& answers, const Scenario& scenario, Language language);

}  // namespace netsplit::cli
