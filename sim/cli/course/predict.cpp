#include "sim/cli/course/predict.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/base/name_marks.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/course/answers_output.hpp"
#include "sim/cli/course/dialogue.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/course/answer_file.hpp"
#include "sim/course/display_names.hpp"
#include "sim/course/words.hpp"
#include "sim/report/report.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kPredictQuestion{"Question {0} of {1}, at {2}", "Pregunta {0} de {1}, a los {2}"};
constexpr Text kPredictStop{"At {}", "A los {}"};
constexpr Text kPredictEarlier{"({0} earlier {0:event|events} not shown)",
                               "({0} {0:suceso anterior|sucesos anteriores} sin mostrar)"};
constexpr Text kPredictNumber{"A number (Enter skips): ", "Un número (Intro para saltarla): "};
constexpr Text kPredictNumberIn{"A number in {} (Enter skips): ", "Un número en {} (Intro para saltarla): "};
constexpr Text kPredictNumberAgain{"Type one number. A unit must fit the question.",
                                   "Escriba un solo número. La unidad debe corresponder a la pregunta."};
constexpr Text kPredictNode{"A node (Enter skips): ", "Un nodo (Intro para saltarla): "};
constexpr Text kPredictNodeAgain{"Type the name of a node.", "Escriba el nombre de un nodo."};
constexpr Text kPredictKept{"You answered: {}", "Su respuesta: {}"};
constexpr Text kPredictUnanswerable{"In this run the question has no answer: {}",
                                    "En esta ejecución la pregunta no tiene respuesta: {}"};
constexpr Text kPredictResults{"Your predictions", "Sus predicciones"};
constexpr Text kPredictNothing{"this scenario asks no question", "este escenario no hace ninguna pregunta"};
constexpr Text kPredictNothingHint{"add a bookmark with \"ask\", or leave the flag out",
                                   "añada un marcador con \"ask\" o quite la opción"};
constexpr Text kPredictNameAlone{"this flag needs --answers", "esta opción necesita --answers"};
constexpr Text kPredictOtherAnswers{"this file has your answers to another run, of {}",
                                    "este archivo tiene sus respuestas a otra ejecución, de {}"};
constexpr Text kPredictOtherAnswersHint{"use one file for each lesson", "use un archivo para cada lección"};
constexpr Text kPredictInputEnded{"The input ended before the last question.",
                                  "La entrada terminó antes de la última pregunta."};

/// Lines of the story before one stop, and nodes that are offered as an answer.
constexpr std::size_t kLinesPerStop = 8, kOfferedNodes = 40;
/// The story of a run up to this length shows milliseconds.
constexpr Duration kShortRun = std::chrono::seconds{3};

using Happening = RunReport::Happening;

ShownMoment with_names(ShownMoment moment, const DisplayWords& words, Language language) {
  for (std::vector<ShownTable>& side_by_side : moment.tables)
    for (ShownTable& table : side_by_side) {
      table.title = with_display_words(table.title, words, language);
      for (ShownTable::Column& column : table.columns)
        column.name = with_display_words(column.name, words, language);
      for (std::vector<UserText>& row : table.rows)
        for (UserText& cell : row) cell = course::with_display_names(cell, words);
    }
  return moment;
}

/// What a run has shown until each of its stops.
class Walk {
 public:
  Walk(const Blueprint& blueprint, const Dialogue& dialogue)
      : dialogue_(dialogue), decimals_(blueprint.scenario.length <= kShortRun ? 3 : 2) {
    for (const Bookmark& bookmark : blueprint.scenario.bookmarks)
      if (!bookmark.words().empty() || !bookmark.tables.empty()) stops_.push_back(&bookmark);
    std::stable_sort(stops_.begin(), stops_.end(),
                     [](const Bookmark* a, const Bookmark* b) { return a->at < b->at; });
    Explainer explainer(with_quoted_names(blueprint));
    run_to_end(explainer, dialogue.terminal());
    tables_.resize(stops_.size());
    auto shown = explainer.tables().begin();
    for (std::size_t i = 0; i < stops_.size() && shown != explainer.tables().end(); ++i)
      if (!stops_[i]->tables.empty())
        tables_[i] = with_names(*shown++, blueprint.scenario.words, dialogue.terminal().language);
    happened_ = make_happenings(explainer.simulation(), explainer.story(), true);
  }

  const std::vector<const Bookmark*>& stops() const { return stops_; }

  /// Prints what happened since the last call, but nothing that lies after this time.
  void tell_until(Duration time) {
    const std::size_t first = told_;
    while (told_ < happened_.size() && happened_[told_].time <= kStart + time) ++told_;
    if (told_ > first) print(dialogue_.terminal(), "\n");
    const std::size_t skipped = told_ - first > kLinesPerStop + 1 ? told_ - first - kLinesPerStop : 0;
    const auto is_skipped = [&](std::size_t i) { return i < first + skipped && !happened_[i].is_fault(); };
    std::size_t left_out = 0;
    for (std::size_t i = first; i < told_; ++i) left_out += is_skipped(i) ? 1 : 0;
    if (left_out > 0) dialogue_.write(say(kPredictEarlier, left_out), Ink::dim, "  ");
    for (std::size_t i = first; i < told_; ++i)
      if (!is_skipped(i)) tell(happened_[i], kStart + time);
  }

  void show_tables_of(std::size_t stop) const {
    TextPage page(dialogue_.terminal().colour);
    write_tables(page, tables_[stop], dialogue_.terminal().language, 2);
    print(dialogue_.terminal(), page.text());
  }

 private:
  void tell(const Happening& line, SimTime now) const {
    constexpr std::size_t kTimeWidth = 14;
    const auto so_far = std::find_if(line.so_far.begin(), line.so_far.end(),
                                     [now](const auto& told) { return now < told.until; });
    const UserText& says = line.is_fault()               ? line.whole
                           : so_far != line.so_far.end() ? so_far->says
                                                         : line.says;
    const std::string time =
        moment_text(line.time.time_since_epoch(), dialogue_.terminal().language, decimals_);
    dialogue_.write({plain_names(says.en), plain_names(says.es)}, line.is_fault() ? Ink::yellow : Ink::plain,
                    pad_left(time, kTimeWidth) + "  ");
  }

  const Dialogue& dialogue_;
  int decimals_;
  std::vector<const Bookmark*> stops_;
  /// For each stop.
  std::vector<ShownMoment> tables_;
  std::vector<Happening> happened_;
  std::size_t told_ = 0;
};

std::string short_names_of(const Scenario& scenario) {
  const auto& names = scenario.node_names;
  const auto shown_end = names.begin() + static_cast<std::ptrdiff_t>(std::min(names.size(), kOfferedNodes));
  return fmt::format("{}{}", fmt::join(names.begin(), shown_end, ", "), shown_end == names.end() ? "" : " …");
}

/// Nothing if the student skips the question.
std::optional<course::Guess> ask_guess(const course::Quiz::Item& item, const Scenario& scenario,
                                       const Dialogue& dialogue) {
  const Question& question = *item.bookmark.question;
  if (std::holds_alternative<Question::Number>(question.answer)) {
    const auto accept = [&](const std::string& line) {
      return line.empty() || course::is_right(question, item.answer, line).has_value();
    };
    const std::string_view unit =
        course::words::bare_unit(item.answer.value ? item.answer.value->unit : Unit::none);
    const UserText prompt = unit.empty() ? say(kPredictNumber) : say(kPredictNumberIn, unit);
    const std::string typed = dialogue.ask({prompt.en, prompt.es}, accept, kPredictNumberAgain);
    return typed.empty() ? std::nullopt : std::optional<course::Guess>(typed);
  }
  if (std::holds_alternative<Question::Node>(question.answer)) {
    dialogue.write(both(short_names_of(scenario)), Ink::plain, "  ");
    const auto accept = [&](const std::string& line) {
      return line.empty() || course::read_guess(line, question, scenario).has_value();
    };
    return course::read_guess(dialogue.ask(kPredictNode, accept, kPredictNodeAgain), question, scenario);
  }
  std::vector<UserText> offers;
  for (const Question::Option& option : std::get<std::vector<Question::Option>>(question.answer))
    offers.push_back(option.says);
  const auto chosen = dialogue.choose(offers, true);
  return chosen ? std::optional<course::Guess>(*chosen) : std::nullopt;
}

void ask_question(const course::Quiz& quiz, const course::Prediction& before, const Dialogue& dialogue,
                  const PredictionListener& listener) {
  const course::Quiz::Item& item = *before.item;
  dialogue.write(item.bookmark.question->text);
  if (item.answer.right.empty())
    return dialogue.write(say(kPredictUnanswerable, item.answer.trouble), Ink::yellow);
  if (before.guess) return dialogue.write(say(kPredictKept, before.given.answer), Ink::dim);
  if (const auto guess = ask_guess(item, quiz.blueprint->scenario, dialogue))
    listener.on_answer(course::given_answer(quiz, item, guess));
}

/// "50 s" for a wrong "50" if the true time is below a second, which would otherwise look right.
UserText typed_answer(const course::Prediction& prediction) {
  const UserText& typed = prediction.given.answer;
  const auto truth = prediction.item != nullptr ? prediction.item->answer.value : std::nullopt;
  const bool is_short =
      truth && truth->unit == Unit::duration && Duration{truth->number} < std::chrono::seconds{1};
  const auto* const guess = prediction.guess ? std::get_if<std::string>(&*prediction.guess) : nullptr;
  const bool is_bare = guess != nullptr && guess->find_first_not_of("0123456789.,") == std::string::npos;
  return is_short && is_bare ? joined(typed, " ", both("s")) : typed;
}

void print_predictions(const std::vector<course::Prediction>& predictions, const Dialogue& dialogue) {
  if (predictions.empty()) return;
  dialogue.paragraph(say(kPredictResults), Ink::bold);
  std::size_t right = 0, asked = 0;
  for (const course::Prediction& prediction : predictions) {
    const course::GivenAnswer& given = prediction.given;
    if (given.right_answer.empty() && given.answer.empty()) continue;
    asked += given.right_answer.empty() ? 0 : 1;
    right += given.is_right.value_or(false) ? 1 : 0;
    dialogue.compare(prediction.heading(), typed_answer(prediction), given.right_answer, given.is_right);
  }
  dialogue.write(say(course::words::score, right, asked));
}

}  // namespace

void check_answer_flags(const Arguments& arguments) {
  const auto file = arguments.value("--answers");
  if (!file && arguments.has("--name")) throw BadInput("--name", say(kPredictNameAlone));
  if (file) check_answers_output(arguments, *file);
}

void check_answer_file(std::span<const course::Quiz> quizzes, const Arguments& arguments) {
  check_answer_flags(arguments);
  const auto file = arguments.value("--answers");
  if (!file) return;
  for (const course::SavedAnswer& row :
       earlier_answers(arguments, *file, arguments.value("--name").value_or("")))
    if (row.given.run && !std::ranges::contains(quizzes, *row.given.run, &course::Quiz::fingerprint))
      throw BadInput("--answers " + printable(*file), say(kPredictOtherAnswers, shown(row.scenario)),
                     say(kPredictOtherAnswersHint));
}

void ask_predictions(const course::Quiz& quiz, const course::Answers& given, const Terminal& terminal,
                     const PredictionListener& listener) {
  const std::vector<course::Prediction> before = course::predictions_of(quiz, given);
  const Scenario& scenario = quiz.blueprint->scenario;
  const Dialogue dialogue(terminal, scenario.words);
  Walk walk(*quiz.blueprint, dialogue);
  std::size_t asked = 0;
  for (std::size_t i = 0; i < walk.stops().size(); ++i) {
    const Bookmark* stop = walk.stops()[i];
    walk.tell_until(stop->at);
    const UserText time = both(stop->at);
    dialogue.paragraph(
        stop->question ? say(kPredictQuestion, asked + 1, quiz.items.size(), time) : say(kPredictStop, time),
        Ink::bold);
    if (!stop->says.empty()) dialogue.write(stop->says);
    walk.show_tables_of(i);
    if (listener.on_stop) listener.on_stop(stop->at);
    if (stop->question) ask_question(quiz, before[asked++], dialogue, listener);
  }
  walk.tell_until(scenario.length);
}

void conclude_predictions(const course::Quiz& quiz, const course::Answers& answers,
                          const Arguments& arguments, const Terminal& terminal) {
  print_predictions(course::predictions_of(quiz, answers),
                    Dialogue(terminal, quiz.blueprint->scenario.words));
  const auto file = arguments.value("--answers");
  if (!file) return;
  const std::string who = arguments.value("--name").value_or("");
  course::Answers all;
  for (const course::SavedAnswer& row : earlier_answers(arguments, *file, who))
    if (!row.is_late && !row.is_earlier) all.push_back(row.given);
  for (const course::GivenAnswer& given : answers) course::add_answer(all, given);
  write_file(*file, course::answer_table(who, quiz, all, terminal.language));
  // The name of a file has no display names.
  Dialogue(terminal).write(say(course::words::answers_saved, *file));
}

void predict_run(const std::shared_ptr<const Blueprint>& blueprint, const Arguments& arguments,
                 const Terminal& terminal) {
  if (!course::has_questions(blueprint->scenario))
    throw BadInput("--predict", say(kPredictNothing), say(kPredictNothingHint));
  const Dialogue dialogue(terminal, blueprint->scenario.words);
  const course::Quiz quiz = course::quiz_of(blueprint);
  check_answer_file({&quiz, 1}, arguments);
  course::Answers answers;
  // The description of a variant often gives the answers away.
  const Scenario& scenario = blueprint->scenario;
  Dialogue(terminal).write(with_remark(scenario.called(), scenario.variant_called()), Ink::bold);
  if (!scenario.about.empty()) dialogue.write(scenario.about);
  try {
    ask_predictions(quiz, {}, terminal,
                    {{}, [&](const course::GivenAnswer& given) { answers.push_back(given); }});
  } catch (const EndOfInput&) {
    dialogue.write(say(kPredictInputEnded), Ink::yellow);
  }
  conclude_predictions(quiz, answers, arguments, terminal);
  print(terminal, "\n");
}

}  // namespace netsplit::cli
