#include "sim/report/quiz_answers.hpp"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kAnswerNoOption{"none of its options comes true", "no se cumple ninguna de sus opciones"};
constexpr Text kAnswerWithin{"{0} (allowed error: ± {1})", "{0} (error admitido: ± {1})"};
constexpr Text kAnswerRange{"{0} (accepted: {1} to {2})", "{0} (se admite de {1} a {2})"};
/// 100 % as the number of a Value.
constexpr std::int64_t kWholeShare = 1'000'000'000'000;
constexpr Text kAnswerTwoOptions{"«{}» and «{}» both come true", "se cumplen «{}» y «{}»"};
constexpr Text kAnswerNotMeasured{"{} has no value in this run", "{} no tiene valor en esta ejecución"};
constexpr Text kAnswerNobody{"no node has {} on", "ningún nodo tiene {} activo"};
constexpr Text kAnswerSeveral{"more than one node has {} on: {}", "más de un nodo tiene {} activo: {}"};

using Judgements = std::span<const Judgement>;

/// Finds the answer by the judgements on the question's claims.
struct AnswerFinder {
  const Blueprint& blueprint;
  Judgements judgements;

  Answer operator()(const std::vector<Question::Option>& options) const {
    std::optional<std::size_t> right;
    for (std::size_t i = 0; i < options.size(); ++i) {
      if (judgements[i].verdict != Verdict::held) continue;
      if (right) return {.trouble = say(kAnswerTwoOptions, options[*right].says, options[i].says)};
      right = i;
    }
    if (!right) return {.trouble = say(kAnswerNoOption)};
    return {.right = options[*right].says, .option = right};
  }

  Answer operator()(const Question::Number& number) const {
    const auto& witness = judgements[0].witness;
    if (!witness || !witness->readings[0].value)
      return {.trouble = say(kAnswerNotMeasured, number.metric.text)};
    const Value& value = *witness->readings[0].value;
    const UserText right{words_of(value, blueprint, Language::english),
                         words_of(value, blueprint, Language::spanish)};
    // A share of nothing is nothing.
    if (number.within.value <= 0 || value.number == 0) return {.right = right, .value = value};
    // Beside a percentage, a relative error would be read as percentage points.
    if (value.unit == Unit::proportion) {
      const auto bound = [&](double factor) {
        Value limit = value;
        limit.number = std::llround(static_cast<double>(value.number) * factor);
        if (value.number <= kWholeShare) limit.number = std::min(limit.number, kWholeShare);
        return UserText{words_of(limit, blueprint, Language::english),
                        words_of(limit, blueprint, Language::spanish)};
      };
      return {.right = say(kAnswerRange, right, bound(std::max(0.0, 1 - number.within.value)),
                           bound(1 + number.within.value)),
              .value = value};
    }
    return {.right = say(kAnswerWithin, right, both_percent(number.within.value)), .value = value};
  }

  Answer operator()(const Question::Node& node) const {
    INVARIANT(judgements[0].witness != nullptr, "a flag is on or off at any time");
    const Finding::Nodes& found = *judgements[0].witness->readings[0].nodes;
    const std::string& flag = node.flag.text;
    if (found.having == 0) return {.trouble = say(kAnswerNobody, flag)};
    const UserText names{list_nodes(found.first_having, blueprint, Language::english),
                         list_nodes(found.first_having, blueprint, Language::spanish)};
    if (found.having > 1) return {.trouble = say(kAnswerSeveral, flag, names)};
    return {.right = names, .node = found.first_having.front()};
  }
};

std::vector<ExpectationSpec> claims_at(const Bookmark& bookmark, const Blueprint& blueprint) {
  return claims_of(*bookmark.question, bookmark.at, blueprint.scenario.length);
}

}  // namespace

std::shared_ptr<const Blueprint> with_answers(std::shared_ptr<const Blueprint> blueprint) {
  std::vector<ExpectationSpec> claims;
  for (const Bookmark& bookmark : blueprint->scenario.bookmarks) {
    if (!bookmark.question) continue;
    for (ExpectationSpec& claim : claims_at(bookmark, *blueprint)) claims.push_back(std::move(claim));
  }
  if (claims.empty()) return blueprint;
  Scenario scenario = blueprint->scenario;
  for (ExpectationSpec& claim : claims) {
    claim.is_option = true;
    scenario.expectations.push_back(std::move(claim));
  }
  Problems problems;
  auto asking =
      make_blueprint(std::move(scenario), blueprint->seed, blueprint->limits, problems, blueprint.get());
  return asking != nullptr ? asking : blueprint;
}

std::vector<Answer> answers_of(const Simulation& run, const Blueprint& blueprint) {
  Judgements left = run.judge().judgements();
  left = left.subspan(std::min(left.size(), blueprint.scenario.expectations.size()));
  if (left.empty()) return {};
  std::vector<Answer> answers;
  const auto& bookmarks = blueprint.scenario.bookmarks;
  for (std::size_t b = 0; b < bookmarks.size(); ++b) {
    if (!bookmarks[b].question) continue;
    const std::size_t claims = claims_at(bookmarks[b], blueprint).size();
    answers.push_back(std::visit(AnswerFinder{blueprint, left.first(claims)}, bookmarks[b].question->answer));
    answers.back().bookmark = b;
    left = left.subspan(claims);
  }
  return answers;
}

}  // namespace netsplit
