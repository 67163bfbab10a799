#include "sim/cli/check/run_verdict.hpp"

#include <fmt/ranges.h>

#include <span>

#include "sim/base/display.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/describe/question_words.hpp"
#include "sim/report/expectation_notes.hpp"
#include "sim/report/idle_fault.hpp"
#include "sim/report/warnings/run_warnings.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/sentences.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kCheckOutOfEvents{"stopped after {} {0:event|events}", "detenido tras {} {0:evento|eventos}"};
constexpr Text kCheckIdleFault{"«{}» had no effect", "«{}» no tuvo efecto"};
constexpr Text kCheckUntouched{"«{}» touched nothing", "«{}» no tocó nada"};
constexpr Text kCheckNoneExpected{"ran, nothing was expected", "ejecutado, sin expectativas"};
constexpr Text kCheckStated{"{0} of {1} as stated · {2} of {3} {3:point|points}",
                            "{0} de {1} según lo previsto · {2} de {3} {3:punto|puntos}"};
constexpr Text kCheckNot{" · not {}", " · no {}"};

}  // namespace

Checked verdict_of_run(const Simulation& simulation, const Blueprint& blueprint,
                       const VerdictOptions& options, Language language) {
  if (simulation.state() == Simulation::State::out_of_events) {
    const std::string why = format(language, kCheckOutOfEvents,
                                   count_text(static_cast<std::int64_t>(simulation.counters().events)));
    return {false, exit_code::not_as_stated, why, why};
  }
  Checked checked;
  std::int64_t points = 0, of = 0;
  std::vector<std::size_t> wrong;
  const auto judgements =
      std::span(simulation.judge().judgements()).first(blueprint.scenario.expectations.size());
  for (std::size_t e = 0; e < judgements.size(); ++e) {
    points += judgements[e].points;
    of += judgements[e].of;
    if (!judgements[e].as_stated) wrong.push_back(e + 1);
  }
  checked.words = judgements.empty() ? std::string(kCheckNoneExpected.in(language))
                                     : format(language, kCheckStated, judgements.size() - wrong.size(),
                                              judgements.size(), points, of);
  if (!wrong.empty()) {
    const std::string numbers = fmt::format("{}", fmt::join(wrong, ", "));
    checked.words += format(language, kCheckNot, numbers);
    checked.expectation = wrong.front();
    checked.is_violated = wrong.size() == 1 && judgements[wrong.front() - 1].verdict == Verdict::failed;
    const std::vector<RunReport::Expected> stated = stated_expectations(blueprint);
    checked.sentence = quoted_sentence(stated[wrong.front() - 1], language);
    checked.reason = wrong_lines(wrong, judgements, stated, language);
  }
  const auto add = [&](const std::string& words, const std::string& trouble) {
    checked.words += " · " + words;
    checked.reason += (checked.reason.empty() ? "" : "\n") + trouble;
    checked.is_violated = false;
  };
  const std::vector<Answer> answers = answers_of(simulation, blueprint);
  const std::string troubles = unanswered(answers, blueprint.scenario, language);
  if (!troubles.empty()) {
    const std::string first = troubles.substr(std::string_view(" · ").size());
    add(first, first);
  }
  for (const Receipt& receipt : simulation.receipts())
    if (options.is_strict && !receipt.touched() && !is_ruled_out(receipt.fault, blueprint)) {
      const std::string title = printable(fault_title(receipt.fault, blueprint).in(language));
      const UserText reason = idle_reason(receipt.fault, simulation);
      add(with_because(say(kCheckUntouched, title), reason).in(language),
          with_because(say(kCheckIdleFault, title), reason).in(language));
    }
  for (const UserText& warning : run_warnings(simulation)) {
    const std::string text = printable(warning.in(language));
    if (options.is_strict) add(text, text);
    else checked.notes += format(language, netsplit::sentence::run_warning, text) + "\n";
  }
  for (std::size_t e = 0; e < judgements.size(); ++e)
    for (const UserText& note : claim_notes(simulation, e))
      checked.notes += format(language, netsplit::sentence::note, note) + "\n";
  checked.passed = checked.reason.empty();
  checked.code = checked.passed ? exit_code::as_stated : exit_code::not_as_stated;
  if (options.shows_answers) checked.answers = table(answer_rows(answers, blueprint.scenario, language), 4);
  return checked;
}

}  // namespace netsplit::cli
