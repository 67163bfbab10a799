#include "sim/course/quiz.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <cmath>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/base/typed_time.hpp"
#include "sim/course/reader.hpp"
#include "sim/scenario/title.hpp"
#include "sim/story/words.hpp"

namespace netsplit::course {
namespace {

constexpr Text kAsksAboutNothing{"the questions name a node or a field that this run does not have",
                                 "las preguntas nombran un nodo o un campo que esta ejecución no tiene"};
constexpr Text kNoTrueAnswer{"the question «{0}» has no single true answer: {1}",
                             "la pregunta «{0}» no tiene una única respuesta correcta: {1}"};
constexpr Text kNoTrueAnswerHint{"choose other settings, or change the question in a copy of the scenario",
                                 "elija otros ajustes o cambie la pregunta en una copia del escenario"};

/// As people type it, in the base unit of `wanted`.
std::optional<std::int64_t> read_number(std::string text, Unit wanted) {
  std::replace(text.begin(), text.end(), ',', '.');
  if (wanted == Unit::duration) {
    const auto read = read_time(text);
    const auto* time = std::get_if<Duration>(&read);
    return time == nullptr ? std::nullopt : std::optional(time->count());
  }
  const std::size_t digits = text.find_last_of("0123456789");
  const bool is_bare =
      digits != std::string::npos && text.find_first_not_of(' ', digits + 1) == std::string::npos;
  // "20" means 20 % as a share, and 20 dollars as an amount of money.
  if (is_bare && wanted == Unit::proportion) text += "%";
  if (is_bare && wanted == Unit::money) text += "USD";
  const auto quantity = parse_quantity(text, {.wanted = wanted});
  if (const auto* read = std::get_if<Quantity>(&quantity); read != nullptr && read->unit == wanted)
    return read->value;
  if (!is_bare) return std::nullopt;
  double number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool fits = error == std::errc{} && std::abs(number) < 9e18;
  return fits ? std::optional(static_cast<std::int64_t>(std::llround(number))) : std::nullopt;
}

/// Turns "6.200", "6,200" and "6 200" into "6200".
std::string without_thousands(const std::string& typed) {
  const auto has_digit = [&](std::size_t at) { return at < typed.size() && is_digit(typed[at]); };
  std::string whole;
  for (std::size_t i = 0; i < typed.size(); ++i) {
    const bool is_mark = (typed[i] == '.' || typed[i] == ',' || typed[i] == ' ') && i > 0 &&
                         has_digit(i - 1) && has_digit(i + 1) && has_digit(i + 2) && has_digit(i + 3) &&
                         !has_digit(i + 4);
    if (!is_mark) whole += typed[i];
  }
  return whole;
}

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

}  // namespace

std::optional<std::int64_t> number_in(const std::string& typed, const Value& truth) {
  // "6.200" is six thousand in Spain and about six in England.
  const auto plain = read_number(typed, truth.unit),
             grouped = read_number(without_thousands(typed), truth.unit);
  // A count has no decimals.
  if (grouped && (!plain || truth.unit == Unit::none)) return grouped;
  if (!grouped) return plain;
  return distance(*grouped, truth.number) < distance(*plain, truth.number) ? grouped : plain;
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
  const std::int64_t truth = answer.value->number;
  return distance(*given, truth) <= distance(truth, 0) * number->within.value + 0.5;
}

bool is_text_of(std::string_view text, const UserText& known, const Scenario& scenario) {
  const std::string wanted = lower_case(text);
  const auto fits = [&](Language language) {
    const std::string& plain = known.in(language);
    return wanted == lower_case(plain) ||
           wanted == lower_case(with_display_words(plain, scenario.words, language));
  };
  return fits(Language::english) || fits(Language::spanish);
}

std::optional<Guess> read_guess(std::string_view text, const Question& question, const Scenario& scenario) {
  if (const auto* options = std::get_if<std::vector<Question::Option>>(&question.answer)) {
    for (std::size_t i = 0; i < options->size(); ++i)
      if (is_text_of(text, (*options)[i].says, scenario)) return i;
    return {};
  }
  if (std::holds_alternative<Question::Number>(question.answer)) return std::string(text);
  const auto& names = scenario.node_names;
  // Nodes "a" and "A" may both exist.
  auto found = std::find(names.begin(), names.end(), text);
  if (found == names.end())
    found = std::find_if(names.begin(), names.end(),
                         [&](const std::string& name) { return is_text_of(text, both(name), scenario); });
  if (found == names.end()) return {};
  return NodeId{static_cast<std::uint32_t>(found - names.begin())};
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

std::string key_of(const Bookmark& bookmark) {
  return fmt::format("{} {}", to_text(to_quantity(bookmark.at)),
                     bookmark.question->text.in(Language::english));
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

Prediction prediction_of(const Quiz& quiz, const Quiz::Item& item, const Guesses& guesses) {
  const Question& question = *item.bookmark.question;
  const Scenario& scenario = quiz.blueprint->scenario;
  const auto found = guesses.find(key_of(item.bookmark));
  const auto guess = found == guesses.end() ? std::nullopt : read_guess(found->second, question, scenario);
  if (!guess) return {};
  Prediction prediction{words_of(*guess, question, scenario), is_right(question, item.answer, *guess), {}};
  if (item.answer.value) prediction.number = number_in(found->second, *item.answer.value);
  return prediction;
}

}  // namespace netsplit::course
