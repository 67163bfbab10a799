#include "sim/cli/describe/question_words.hpp"

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kQuestionPoints{"{0} ({1} {1:point|points})", "{0} ({1} {1:punto|puntos})"};
constexpr Text kAskedNumber{"a number", "un número"};
constexpr Text kAskedNode{"a node", "un nodo"};
constexpr Text kUnanswered{" · question at {0} «{1}»: {2}", " · pregunta a los {0} «{1}»: {2}"};

std::string question_text(const Question& question, Language language) {
  const std::string text = printable(question.text.in(language));
  return question.points == 1 ? text : format(language, kQuestionPoints, text, question.points);
}

/// A line each: what may be answered.
std::vector<std::string> choices(const Question& question, Language language) {
  if (std::holds_alternative<Question::Number>(question.answer))
    return {std::string(kAskedNumber.in(language))};
  if (std::holds_alternative<Question::Node>(question.answer)) return {std::string(kAskedNode.in(language))};
  const auto& options = std::get<std::vector<Question::Option>>(question.answer);
  std::vector<std::string> lines;
  lines.reserve(options.size());
  for (const Question::Option& option : options) lines.push_back(printable(option.says.in(language)));
  return lines;
}

}  // namespace

Rows question_rows(const Scenario& scenario, Language language) {
  Rows rows;
  for (const Bookmark& bookmark : scenario.bookmarks) {
    if (!bookmark.question) continue;
    rows.push_back({duration_text(bookmark.at, language), question_text(*bookmark.question, language)});
    for (const std::string& line : choices(*bookmark.question, language)) rows.push_back({"", "– " + line});
  }
  return rows;
}

Rows answer_rows(const std::vector<Answer>& answers, const Scenario& scenario, Language language) {
  Rows rows;
  for (const Answer& answer : answers) {
    const Bookmark& bookmark = scenario.bookmarks[answer.bookmark];
    const bool is_known = !answer.right.empty();
    rows.push_back({duration_text(bookmark.at, language), question_text(*bookmark.question, language)});
    rows.push_back(
        {"", (is_known ? "→ " : "✘ ") + printable((is_known ? answer.right : answer.trouble).in(language))});
  }
  return rows;
}

std::string unanswered(const std::vector<Answer>& answers, const Scenario& scenario, Language language) {
  std::string words;
  for (const Answer& answer : answers) {
    if (answer.trouble.empty()) continue;
    const Bookmark& bookmark = scenario.bookmarks[answer.bookmark];
    words += format(language, kUnanswered, duration_text(bookmark.at, language),
                    printable(bookmark.question->text.in(language)), printable(answer.trouble.in(language)));
  }
  return words;
}

}  // namespace netsplit::cli
