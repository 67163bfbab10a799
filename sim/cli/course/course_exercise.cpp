// The exercise of a lesson in the terminal.

#include <algorithm>
#include <cmath>
#include <sstream>

#include "sim/base/escape.hpp"
#include "sim/base/say.hpp"
#include "sim/cli/course/course_parts.hpp"
#include "sim/course/mystery.hpp"
#include "sim/course/puzzle.hpp"
#include "sim/course/quiz.hpp"
#include "sim/course/words.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kExerciseAgain{"Try again, or press Ctrl-D to stop.",
                              "Inténtelo otra vez, o pulse Ctrl-D para dejarlo."};
constexpr Text kExerciseReport{"The report of this run:", "El informe de esta ejecución:"};
constexpr Text kMysteryTimePrompt{"A time: ", "Un instante: "};
constexpr Text kSheetTimePrompt{"A time in s (Enter skips): ", "Un instante en s (Intro para saltarla): "};
constexpr Text kSheetFilePrompt{"Its file (Enter skips): ", "Su archivo (Intro para saltarla): "};
constexpr Text kSheetKept{"If you skip it, your answer stays: {}",
                          "Si la salta, se conserva su respuesta: {}"};
constexpr Text kMysteryTimeAgain{"Type a time within the run, such as 45 s or 1:30.",
                                 "Escriba un instante de la ejecución, como 45 s o 1:30."};

/// Does what the command of run_line() does.
void print_run_report(const course::Run& run, const Terminal& terminal) {
  std::vector<std::string> words{run.path};
  if (!run.overrides.variant.empty()) words.insert(words.end(), {"--variant", run.overrides.variant});
  if (run.overrides.seed) words.insert(words.end(), {"--seed", fmt::to_string(*run.overrides.seed)});
  for (const std::string& set : run.overrides.sets) words.insert(words.end(), {"--set", set});
  const Command command = run_command();
  command.act(parse(command, words), terminal);
  print(terminal, "\n");
}

void do_puzzle(const course::Exercise& exercise, const Dialogue& dialogue) {
  course::PuzzleJudge judge(exercise);
  for (;;) {
    course::Choice choice;
    for (const course::Puzzle::Setting& setting : std::get<course::Puzzle>(exercise.kind).settings) {
      dialogue.paragraph(setting.title, Ink::bold);
      std::vector<UserText> titles;
      titles.reserve(setting.options.size());
      for (const auto& option : setting.options) titles.push_back(option.title);
      choice.push_back(dialogue.choose(titles, false).value_or(0));
    }
    const course::Attempt attempt = judge.judge(choice);
    const bool is_solved = attempt.result == course::Attempt::Result::solved;
    const course::Run run = judge.report_of(choice);
    print(dialogue.terminal(), "\n");
    if (has_long_command(run)) print_run_report(run, dialogue.terminal());
    for (const course::Attempt::Check& check : attempt.checks)
      dialogue.write(check.says, Ink::plain, std::string(check.sign()) + " ");
    dialogue.write(attempt.verdict, is_solved ? Ink::green : Ink::yellow);
    if (!has_long_command(run)) {
      dialogue.write(say(kExerciseReport), Ink::dim);
      print(dialogue.terminal(), "  " + run_line(run, dialogue.terminal()) + "\n");
    }
    if (is_solved) return;
    dialogue.write(say(kExerciseAgain));
  }
}

/// One character for each interval.
std::string bars_of(const course::Case::Curve& curve, bool is_ascii) {
  constexpr std::string_view kBars[] = {" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"}, kDigits = " 12345678";
  std::string bars;
  for (const double share : curve.shares) {
    const auto level = static_cast<std::size_t>(std::ceil(share * 8));
    bars += is_ascii ? kDigits.substr(level, 1) : kBars[level];
  }
  return bars;
}

void print_curves(const course::Case& mystery, const Dialogue& dialogue) {
  const Terminal& terminal = dialogue.terminal();
  constexpr std::size_t kTickEvery = 10;
  std::string axis;
  for (std::size_t i = 0; i <= course::Case::kIntervals; i += kTickEvery) {
    const Duration time =
        mystery.length / std::int64_t{course::Case::kIntervals} * static_cast<std::int64_t>(i);
    constexpr Duration kSecond = std::chrono::seconds{1};
    const std::string label = mystery.length <= kSecond * 3600 && time % kSecond == Duration{0}
                                  ? count_text(time / kSecond) + " s"
                                  : duration_text(time, terminal.language);
    axis = pad_right(axis, i);
    axis += "|" + label;
  }
  print(terminal, "\n");
  for (const course::Case::Curve& curve : mystery.curves) {
    dialogue.write(with_remark(curve.title, say(course::words::largest, curve.largest)));
    print(terminal, "  |" + bars_of(curve, terminal.ascii) + "|\n");
  }
  print(terminal, "   " + axis + "\n");
}

void do_mystery(const course::Exercise& exercise, const Dialogue& dialogue) {
  const course::Case mystery = course::case_of(exercise);
  print_curves(mystery, dialogue);
  course::Diagnosis diagnosis;
  dialogue.paragraph(say(course::kAskWhere), Ink::bold);
  diagnosis.node = dialogue.choose(mystery.nodes, false).value_or(0);
  dialogue.paragraph(say(course::kAskWhat), Ink::bold);
  diagnosis.kind = dialogue.choose(course::fault_kinds(), false).value_or(0);
  dialogue.paragraph(say(course::kAskWhen), Ink::bold);
  const auto accept = [&](const std::string& line) {
    const auto time = course::time_in(line, mystery.length);
    if (time) diagnosis.begins = *time;
    return time.has_value();
  };
  dialogue.ask(kMysteryTimePrompt, accept, kMysteryTimeAgain);
  print(dialogue.terminal(), "\n");
  const auto findings = course::judge(mystery, diagnosis);
  for (const course::Finding& finding : findings)
    dialogue.compare(finding.asked, finding.said, finding.truth, finding.is_right);
  const auto right = std::count_if(findings.begin(), findings.end(),
                                   [](const course::Finding& one) { return one.is_right; });
  dialogue.write(say(course::words::score, right, findings.size()));
}

/// Nothing if the student skips the field.
std::optional<course::GivenAnswer> ask_field(const course::Handout::Field& field, Duration length,
                                             const Dialogue& dialogue) {
  using Kind = course::Handout::Field::Kind;
  if (field.kind == Kind::choice) {
    const auto option = dialogue.choose(field.options, true);
    return option ? std::optional(course::option_answer(field, *option)) : std::nullopt;
  }
  if (field.kind == Kind::program) {
    while (true) {
      const std::string file = dialogue.ask(kSheetFilePrompt, [](const std::string&) { return true; }, {});
      if (file.empty()) return {};
      const auto program = course::program_answer(file);
      if (program) return *program;
      dialogue.write(program.error(), Ink::yellow);
    }
  }
  const auto accept = [&](const std::string& line) { return line.empty() || course::time_in(line, length); };
  const auto time = course::time_in(dialogue.ask(kSheetTimePrompt, accept, kMysteryTimeAgain), length);
  return time ? std::optional(course::time_answer(*time)) : std::nullopt;
}

}  // namespace

void do_assignment(const course::Handout& handout, const course::Course& course, course::ProgressFile& file,
                   const Dialogue& dialogue, const std::function<void()>& on_answer) {
  dialogue.write(both(handout.name + ": " + handout.student), Ink::bold);
  for (const course::Handout::Task& task : handout.tasks) {
    dialogue.paragraph(task.title, Ink::bold);
    std::istringstream text(task.text.in(dialogue.terminal().language));
    for (std::string line; std::getline(text, line);) {
      // Code keeps its indentation.
      if (line.empty() || line[0] == ' ') print(dialogue.terminal(), printable(line) + "\n");
      else dialogue.write(both(line));
    }
    if (!task.clues.curves.empty()) print_curves(task.clues, dialogue);
    for (const course::Handout::Field& field : task.fields) {
      dialogue.paragraph(field.title, Ink::bold);
      if (const course::GivenAnswer kept = course::answer_to(field, handout, file.progress());
          !kept.answer.empty())
        dialogue.write(field.kind == course::Handout::Field::Kind::program ? course::program_note(kept)
                                                                           : say(kSheetKept, kept.answer),
                       Ink::dim);
      if (const auto answer = ask_field(field, task.clues.length, dialogue)) {
        file.update([&](course::Progress& now) { course::keep_answer(now, handout, field, *answer); });
        on_answer();
      }
    }
    if (const auto run = course::run_of(task, handout, course, file.progress())) {
      dialogue.write(say(kExerciseReport), Ink::dim);
      print(dialogue.terminal(), "  " + run_line(*run, dialogue.terminal()) + "\n");
    }
  }
}

void do_exercise(const course::Exercise& exercise, const Dialogue& dialogue) {
  dialogue.markup(exercise.task);
  if (std::holds_alternative<course::Programming>(exercise.kind))
    return dialogue.markup(course::programming_steps(exercise));
  if (std::holds_alternative<course::Mystery>(exercise.kind)) do_mystery(exercise, dialogue);
  else do_puzzle(exercise, dialogue);
}

bool has_long_command(const course::Run& run) {
  constexpr std::size_t kLongestWords = 200;
  return course::run_words(run).size() > kLongestWords;
}

std::string run_line(const course::Run& run, const Terminal& terminal, std::string_view verb) {
  course::Run from_here = run;
  if (!run.path.empty()) from_here.scenario = scenario_word(run.path);
  return printable(fmt::format("{} {} {}{}", terminal.program, verb, course::run_words(from_here),
                               terminal.language_flag));
}

}  // namespace netsplit::cli
