#include "sim/course/quiz.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/course/person.hpp"
#include "sim/course/reader.hpp"
#include "sim/report/typed_answer.hpp"
#include "sim/scenario/latin_letters.hpp"
#include "sim/scenario/title.hpp"
#include "sim/words/words.hpp"

namespace netsplit::course {
namespace {

constexpr Text kAsksAboutNothing{"the questions name a node or a field that this run does not have",
                                 "las preguntas nombran un nodo o un campo que esta ejecución no tiene"};
constexpr Text kNoTrueAnswer{"the question «{0}» has no single true answer: {1}",
                             "la pregunta «{0}» no tiene una única respuesta correcta: {1}"};
constexpr Text kNoTrueAnswerHint{"choose other settings, or change the question in a copy of the scenario",
                                 "elija otros ajustes o cambie la pregunta en una copia del escenario"};

double distance(std::int64_t a, std::int64_t b) {
  return std::abs(static_cast<double>(a) - static_cast<double>(b));
}

void fill_languages(Quiz::Item& item) {
  Question& question = *item.bookmark.question;
  question.text = in_both_languages(question.text);
  item.answer.right = in_both_languages(item.answer.right);
  if (auto* options = std::get_if<std::vector<Question::Option>>(&question.answer))
    for (Question::Option& option : *options) option.says = in_both_languages(option.says);
}

std::string without_blanks(std::string_view text) {
  std::string letters = tidy_spaces(text);
  std::erase(letters, ' ');
  return letters;
}

std::vector<std::string> wordings_of(const UserText& text, const Scenario& scenario) {
  std::vector<std::string> all;
  for (const Language language : {Language::english, Language::spanish})
    all.insert(all.end(),
               {text.in(language), with_display_words(text.in(language), scenario.words, language)});
  return all;
}

}  // namespace

std::optional<std::int64_t> number_in(const std::string& typed, const Value& truth) {
  std::optional<std::int64_t> nearest;
  for (const std::int64_t reading : typed_readings(typed, truth.unit))
    if (!nearest || distance(reading, truth.number) < distance(*nearest, truth.number)) nearest = reading;
  return nearest;
}

std::optional<Duration> time_in(const std::string& typed, Duration latest) {
  for (const std::int64_t reading : typed_readings(typed, Unit::duration))
    if (reading >= 0 && reading <= latest.count()) return Duration{reading};
  return {};
}

std::optional<bool> is_right(const Question& question, const Answer& answer, const Guess& guess) {
  if (answer.option) {
    const auto* option = std::get_if<std::size_t>(&guess);
    return option == nullptr ? std::nullopt : std::optional(*option == *answer.option);
  }
  if (answer.node != kNobody) {
    const auto* node = std::get_if<NodeId>(&guess);
    return node == nullptr ? std::nullopt : std::optional(*node == answer.node);
  }
  const auto* typed = std::get_if<std::string>(&guess);
  const auto* number = std::get_if<Question::Number>(&question.answer);
  if (typed == nullptr || number == nullptr || !answer.value) return std::nullopt;
  const auto given = number_in(*typed, *answer.value);
  if (!given) return std::nullopt;
  return is_near(*given, *answer.value, *number);
}

bool is_near(std::int64_t number, const Value& truth, const Question::Number& question) {
  return distance(number, truth.number) <= distance(truth.number, 0) * question.within.value + 0.5;
}

bool is_text_of(std::string_view text, const UserText& known, const Scenario& scenario) {
  return closest_option(text, {wordings_of(known, scenario)}).has_value();
}

std::optional<std::size_t> closest_option(std::string_view text,
                                          const std::vector<std::vector<std::string>>& options) {
  using Folding = std::string (*)(std::string_view);
  const Folding foldings[] = {
      [](std::string_view words) { return std::string(words); }, without_blanks,
      [](std::string_view words) { return without_blanks(strict_name(words)); },
      [](std::string_view words) { return without_blanks(in_plain_letters(strict_name(words))); }};
  for (const Folding fold : foldings) {
    std::vector<std::size_t> found;
    for (std::size_t i = 0; i < options.size(); ++i)
      if (std::ranges::contains(options[i], fold(text), fold)) found.push_back(i);
    if (!found.empty()) return found.size() == 1 ? std::optional(found.front()) : std::nullopt;
  }
  return {};
}

std::optional<Guess> read_guess(std::string_view text, const Question& question, const Scenario& scenario) {
  std::vector<std::vector<std::string>> wordings;
  if (const auto* options = std::get_if<std::vector<Question::Option>>(&question.answer)) {
    for (const Question::Option& option : *options) wordings.push_back(wordings_of(option.says, scenario));
    return closest_option(text, wordings);
  }
  if (std::holds_alternative<Question::Number>(question.answer)) return std::string(text);
  const auto& names = scenario.node_names;
  if (const auto exact = std::ranges::find(names, text); exact != names.end())
    return NodeId{static_cast<std::uint32_t>(exact - names.begin())};
  wordings.reserve(names.size());
  for (const std::string& name : names) wordings.push_back(wordings_of(both(name), scenario));
  const auto found = closest_option(text, wordings);
  if (!found) return {};
  return NodeId{static_cast<std::uint32_t>(*found)};
}

UserText words_of(const Guess& guess, const Question& question, const Scenario& scenario) {
  if (const auto* typed = std::get_if<std::string>(&guess)) return both(*typed);
  if (const auto* node = std::get_if<NodeId>(&guess)) return both(scenario.node_names[node->index()]);
  return std::get<std::vector<Question::Option>>(question.answer)[std::get<std::size_t>(guess)].says;
}

bool has_questions(const Scenario& scenario) {
  return std::any_of(scenario.bookmarks.begin(), scenario.bookmarks.end(),
                     [](const Bookmark& bookmark) { return bookmark.question.has_value(); });
}

Quiz quiz_of(std::shared_ptr<const Blueprint> blueprint, const std::vector<Answer>& answers,
             std::uint64_t fingerprint) {
  Quiz quiz{std::move(blueprint), fingerprint, {}};
  const std::vector<Bookmark>& bookmarks = quiz.blueprint->scenario.bookmarks;
  auto next = answers.begin();
  for (std::size_t i = 0; i < bookmarks.size(); ++i) {
    if (!bookmarks[i].question) continue;
    const bool is_known = next != answers.end() && next->bookmark == i;
    quiz.items.push_back(
        {bookmarks[i], is_known ? *next++ : Answer{.bookmark = i, .trouble = say(kAsksAboutNothing)}});
  }
  for (Quiz::Item& item : quiz.items) fill_languages(item);
  std::stable_sort(quiz.items.begin(), quiz.items.end(),
                   [](const Quiz::Item& a, const Quiz::Item& b) { return a.bookmark.at < b.bookmark.at; });
  return quiz;
}

Quiz quiz_of(const std::shared_ptr<const Blueprint>& blueprint) {
  Simulation simulation(with_answers(blueprint));
  play(simulation);
  return quiz_of(blueprint, answers_of(simulation, *blueprint), simulation.fingerprint());
}

std::vector<Problem> unanswerable(const Quiz& quiz, const Run& run) {
  std::vector<Problem> problems;
  for (const Quiz::Item& item : quiz.items)
    if (item.answer.right.empty())
      problems.push_back(problem_of(run,
                                    say(kNoTrueAnswer, item.bookmark.question->text, item.answer.trouble),
                                    say(kNoTrueAnswerHint)));
  return problems;
}

}  // namespace netsplit::course
