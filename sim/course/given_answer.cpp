#include "sim/course/given_answer.hpp"

#include <algorithm>
#include <functional>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/course/words.hpp"
#include "sim/words/words.hpp"

namespace netsplit::course {
namespace {

using QuestionTest = std::function<bool(const Bookmark&)>;

std::optional<std::size_t> only_question(const Quiz& quiz, const QuestionTest& fits) {
  std::optional<std::size_t> found;
  for (std::size_t i = 0; i < quiz.items.size(); ++i)
    if (fits(quiz.items[i].bookmark) && std::exchange(found, i)) return {};
  return found;
}

std::optional<std::size_t> option_with_id(const Question& question, const std::string& id) {
  const auto* options = std::get_if<std::vector<Question::Option>>(&question.answer);
  for (std::size_t i = 0; options != nullptr && i < options->size(); ++i)
    if ((*options)[i].id.matches(id)) return i;
  return {};
}

/// Answer tables have rounded times.
bool is_asked_at(const Bookmark& bookmark, Duration at) {
  return bookmark.at == at || to_three_digits(bookmark.at) == at ||
         duration_text(bookmark.at).en == duration_text(at).en;
}

bool has_wording(const Bookmark& bookmark, const GivenAnswer& given, const Quiz& quiz) {
  return is_text_of(given.question.en, bookmark.question->text, quiz.blueprint->scenario);
}

std::optional<std::size_t> certain_question(const GivenAnswer& given, const Quiz& quiz) {
  const QuestionTest tests[] = {
      [&](const Bookmark& asked) {
        return !given.question_id.empty() && asked.question->id.written == given.question_id;
      },
      [&](const Bookmark& asked) { return is_asked_at(asked, given.at) && has_wording(asked, given, quiz); },
      [&](const Bookmark& asked) { return asked.question->id.matches(given.question_id); },
      [&](const Bookmark& asked) {
        return is_asked_at(asked, given.at) && option_with_id(*asked.question, given.option_id);
      }};
  for (const QuestionTest& test : tests)
    if (const auto found = only_question(quiz, test)) return found;
  return {};
}

/// If so, another question has taken the place of the one that was answered.
bool changes_verdict(const GivenAnswer& given, const Quiz& quiz, const Quiz::Item& item) {
  const auto guess = guess_in(given, *item.bookmark.question, quiz.blueprint->scenario);
  return guess && given.is_right && given.is_right != is_right(*item.bookmark.question, item.answer, *guess);
}

/// Whether a model of the scenario was corrected after the last program that wrote progress of format 1.
bool has_changed_since_format_1(const Scenario& scenario) {
  // A protocol, or "protocol.parameter" if only the scenarios with that parameter have changed.
  constexpr std::string_view kChanged[] = {"heartbeat",
                                           "phi-accrual",
                                           "load",
                                           "visitors",
                                           "bulk",
                                           "register-client",
                                           "bank",
                                           "beam",
                                           "journal-store.sync",
                                           "load-balancer",
                                           "membership",
                                           "orchestrator",
                                           "pod",
                                           "quorum-store.asks",
                                           "quorum-store.reads-ask",
                                           "quorum-store.sync",
                                           "service",
                                           "sharding",
                                           "status-news",
                                           "swim.reconnect",
                                           "visits"};
  for (const Group& group : scenario.groups)
    for (const StackEntry& layer : group.stack) {
      const ProtocolInfo& protocol = *layer.protocol;
      if (std::ranges::contains(kChanged, protocol.name)) return true;
      for (const auto& [position, value] : layer.parameters)
        if (std::ranges::contains(kChanged, protocol.name + "." + protocol.parameters[position].name))
          return true;
    }
  return std::ranges::any_of(scenario.timeline, [](const Step& step) {
    return effect_of(step.verb) == VerbEffect::sets_parameters ||
           effect_of(step.verb) == VerbEffect::removes_nodes;
  });
}

bool is_of_run(const GivenAnswer& given, const Quiz& quiz) {
  if (given.run) return given.run == quiz.fingerprint;
  // Progress of format 1 names no run. Only a corrected model is known to have changed it.
  return !given.question_id.empty() || !has_changed_since_format_1(quiz.blueprint->scenario);
}

}  // namespace

GivenAnswer given_answer(const Bookmark& bookmark, const Scenario& scenario,
                         const std::optional<Guess>& guess) {
  const Question& question = *bookmark.question;
  GivenAnswer given{.question_id = question.id.text(), .at = bookmark.at, .question = question.text};
  if (!guess) return given;
  given.answer = words_of(*guess, question, scenario);
  if (const auto* option = std::get_if<std::size_t>(&*guess))
    given.option_id = std::get<std::vector<Question::Option>>(question.answer)[*option].id.text();
  return given;
}

GivenAnswer given_answer(const Quiz& quiz, const Quiz::Item& item, const std::optional<Guess>& guess) {
  GivenAnswer given = given_answer(item.bookmark, quiz.blueprint->scenario, guess);
  given.run = quiz.fingerprint;
  given.right_answer = item.answer.right;
  if (guess) given.is_right = is_right(*item.bookmark.question, item.answer, *guess);
  return given;
}

void add_answer(Answers& answers, GivenAnswer answer) {
  if (!answer.question_id.empty())
    std::erase_if(answers, [&](const GivenAnswer& old) {
      return old.question_id == answer.question_id && old.question.en == answer.question.en;
    });
  answers.push_back(std::move(answer));
}

std::vector<std::optional<std::size_t>> find_questions(std::span<const GivenAnswer> answers,
                                                       const Quiz& quiz) {
  std::vector<std::optional<std::size_t>> found;
  std::vector<const Bookmark*> unchanged;
  for (const GivenAnswer& given : answers) {
    const auto question = found.emplace_back(certain_question(given, quiz));
    if (question && given.question_id.empty()) unchanged.push_back(&quiz.items[*question].bookmark);
  }
  // Without an id, the wording or the time alone must do.
  for (std::size_t i = 0; i < answers.size(); ++i) {
    const GivenAnswer& given = answers[i];
    if (found[i] || !given.question_id.empty()) continue;
    found[i] = only_question(quiz, [&](const Bookmark& asked) {
      return !std::ranges::contains(unchanged, &asked) && has_wording(asked, given, quiz);
    });
    if (found[i]) continue;
    found[i] = only_question(quiz, [&](const Bookmark& asked) {
      return !std::ranges::contains(unchanged, &asked) && is_asked_at(asked, given.at) &&
             // Without a verdict to compare, a question with an id of its own counts as a new one.
             (given.is_right || asked.question->id.written.empty());
    });
    if (const auto question = found[i]; question && changes_verdict(given, quiz, quiz.items[*question]))
      found[i].reset();
  }
  return found;
}

std::optional<Guess> guess_in(const GivenAnswer& given, const Question& question, const Scenario& scenario) {
  if (given.answer.empty()) return {};
  const auto option = option_with_id(question, given.option_id);
  if (option &&
      std::get<std::vector<Question::Option>>(question.answer)[*option].id.written == given.option_id)
    return *option;
  // The student chose words. They outrank a derived id, because the teacher may have corrected their claim.
  if (auto named = read_guess(given.answer.in(Language::english), question, scenario)) return named;
  return option ? std::optional<Guess>(*option) : std::nullopt;
}

UserText Prediction::heading() const {
  return is_earlier ? with_remark(given.question, say(answer_words::earlier)) : given.question;
}

std::vector<Prediction> predictions_of(const Quiz& quiz, const Answers& answers) {
  std::vector<Prediction> all;
  all.reserve(quiz.items.size());
  for (const Quiz::Item& item : quiz.items) all.push_back({given_answer(quiz, item, {}), false, &item});
  const auto questions = find_questions(answers, quiz);
  for (std::size_t i = 0; i < answers.size(); ++i) {
    const GivenAnswer& given = answers[i];
    const auto question = questions[i];
    if (given.answer.empty()) continue;
    if (!question) {
      all.push_back({given, true});
      continue;
    }
    const Quiz::Item& item = quiz.items[*question];
    const auto guess = guess_in(given, *item.bookmark.question, quiz.blueprint->scenario);
    all[*question] = guess && is_of_run(given, quiz)
                         ? Prediction{given_answer(quiz, item, guess), false, &item, guess}
                         : Prediction{given, true, &item};
  }
  return all;
}

}  // namespace netsplit::course
