#include "gui/model/playback/quiz.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace netsplit::gui {
namespace {

/// Looks at a run's numbers, of which a class sees no difference between two.
constexpr std::int64_t kLooks = 1000;

const std::string* number_of(const Bookmark& bookmark) {
  const auto* number =
      bookmark.question ? std::get_if<Question::Number>(&bookmark.question->answer) : nullptr;
  return number == nullptr ? nullptr : &number->metric.text;
}

std::shared_ptr<const Blueprint> sampling(const Blueprint& blueprint,
                                          std::vector<ExpectationSpec::Source> numbers) {
  Scenario scenario = blueprint.scenario;
  // The scenario's own samples stay first, for its chart.
  SampleSpec sample = scenario.sample.value_or(SampleSpec{scenario.length, {}});
  sample.every = std::min(sample.every, std::max(scenario.length / kLooks, Duration{1}));
  for (ExpectationSpec::Source& number : numbers) sample.of.push_back(std::move(number));
  scenario.sample = std::move(sample);
  Problems problems;
  return make_blueprint(std::move(scenario), blueprint.seed, blueprint.limits, problems, &blueprint);
}

/// Since when the number in that column has been `last`; nothing if it was so from the start, or never yet.
std::optional<SimTime> settled(const Judge& judge, std::size_t column, std::int64_t last) {
  std::size_t row = judge.sample_rows();
  const auto is_last = [&](std::size_t r) {
    const SampledValue value = judge.sample(r, column);
    return value.known && value.value == last;
  };
  while (row > 0 && is_last(row - 1)) --row;
  if (row == 0 || row == judge.sample_rows()) return {};
  return kStart + judge.plan().sample_every * static_cast<std::int64_t>(row);
}

}  // namespace

std::shared_ptr<const Blueprint> with_numbers(std::shared_ptr<const Blueprint> blueprint) {
  std::vector<ExpectationSpec::Source> numbers;
  for (const Bookmark& bookmark : blueprint->scenario.bookmarks)
    if (const std::string* number = number_of(bookmark)) numbers.push_back(*number);
  if (numbers.empty()) return blueprint;
  if (auto all = sampling(*blueprint, numbers)) return all;
  // Some are known only at the end.
  std::vector<ExpectationSpec::Source> known;
  for (ExpectationSpec::Source& number : numbers)
    if (sampling(*blueprint, {number})) known.push_back(std::move(number));
  auto some = known.empty() ? nullptr : sampling(*blueprint, std::move(known));
  return some != nullptr ? some : blueprint;
}

std::vector<KnownAnswer> known_answers(const Simulation& run, const Blueprint& blueprint) {
  const Judge& judge = run.judge();
  const auto& sampled = run.blueprint().scenario.sample;
  std::vector<KnownAnswer> known;
  for (Answer& answer : answers_of(run, blueprint)) {
    const std::string* number = number_of(blueprint.scenario.bookmarks[answer.bookmark]);
    KnownAnswer& one = known.emplace_back(KnownAnswer{std::move(answer), blueprint.end()});
    if (number == nullptr || !one.value || !sampled) continue;
    const SimTime asked = kStart + blueprint.scenario.bookmarks[one.bookmark].at;
    for (std::size_t column = 0; column < judge.plan().sample_of.size(); ++column) {
      if (sampled->of[column].text != *number) continue;
      const auto since = settled(judge, column, one.value->number);
      if (since && *since > asked) one.settled = *since;
    }
  }
  return known;
}

SimTime shown_at(const Question& question, const KnownAnswer& answer, SimTime asked) {
  const auto* options = std::get_if<std::vector<Question::Option>>(&question.answer);
  if (options != nullptr && answer.option) return std::max(asked, kStart + (*options)[*answer.option].at);
  return std::holds_alternative<Question::Number>(question.answer) ? std::max(asked, answer.settled) : asked;
}

std::string wording(const Bookmark& bookmark) {
  const Question& question = *bookmark.question;
  std::string words = fmt::to_string(bookmark.at.count());
  const auto add = [&words](const std::string& part) { words += '\n' + part; };
  add(question.text.en);
  add(question.text.es);
  if (const auto* options = std::get_if<std::vector<Question::Option>>(&question.answer))
    for (const Question::Option& option : *options) {
      add(option.says.en);
      add(option.says.es);
    }
  for (const ExpectationSpec& claim : claims_of(question, bookmark.at, Duration{0})) {
    add(fmt::to_string(claim.at.count()));
    add(claim.claim.text);
  }
  return words;
}

const KnownAnswer* answer_to(const Bookmark& bookmark, const Blueprint& blueprint,
                             const std::vector<KnownAnswer>& answers) {
  if (!bookmark.question) return nullptr;
  const auto& bookmarks = blueprint.scenario.bookmarks;
  const std::string asked = wording(bookmark);
  for (const KnownAnswer& answer : answers)
    if (bookmarks[answer.bookmark].at == bookmark.at && wording(bookmarks[answer.bookmark]) == asked)
      return &answer;
  return nullptr;
}

}  // namespace netsplit::gui
