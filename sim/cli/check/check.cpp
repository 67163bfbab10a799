// netsplit check FILES…: every file with all its variants; lists what fails.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <sstream>

#include "sim/base/display.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/check/check_result.hpp"
#include "sim/cli/check/junit.hpp"
#include "sim/cli/describe/question_words.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/report/expectation_notes.hpp"
#include "sim/report/idle_fault.hpp"
#include "sim/report/report.hpp"
#include "sim/report/warnings/run_warnings.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/run/process/workers.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/sentences.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kCheckOk{"ok", "bien"}, kCheckFailed{"FAILED", "FALLA"};
constexpr Text kCheckBad{"cannot be read: {} {0:error|errors}", "no se puede leer: {} {0:error|errores}"};
constexpr Text kCheckVariant{"variant {}", "variante {}"};
constexpr Text kCheckSetInVariant{"with your --set in place of this variant's {}, ",
                                  "con --set en lugar del valor {} de esta variante, "};
constexpr Text kCheckSetBreaks{
    "your --set replaced this variant's {1}. Expectation {0} should hold in this variant, but failed: ",
    "--set ha sustituido el {1} de esta variante, y no se cumplió la expectativa {0}: "};
constexpr Text kCheckBroken{"crashed", "abortó"};
constexpr Text kCheckOutOfEvents{"stopped after {} {0:event|events}", "detenido tras {} {0:evento|eventos}"};
constexpr Text kCheckIdleFault{"«{}» had no effect", "«{}» no tuvo efecto"};
constexpr Text kCheckAnswersStatic{"--static runs nothing, but only a run has answers",
                                   "--static no ejecuta nada, y solo una ejecución tiene respuestas"};
constexpr Text kCheckProgress{"{0} of {1} scenarios", "{0} de {1} escenarios"};
constexpr Text kCheckAllPassed{
    "{0} {0:run|runs} of {1} {1:scenario|scenarios}: {0:as expected|all as expected}\n",
    "{0} {0:ejecución|ejecuciones} de {1} {1:escenario|escenarios}: {0:según|todas "
    "según} lo previsto\n"};
constexpr Text kCheckSomeFailed{"{0} of {1} {1:run|runs} failed.",
                                "{0:Falla|Fallan} {0} de {1} {1:ejecución|ejecuciones}."};
constexpr Text kCheckWhy{" Why: {}", " Por qué: {}"};
constexpr Text kCheckAllValid{"{0} {0:scenario has|scenarios have} no errors. Nothing was run.\n",
                              "{0} {0:escenario|escenarios} sin errores. No se ha ejecutado nada.\n"};
constexpr Text kCheckSomeInvalid{"{0} of {1} scenarios and variants {0:has|have} errors.",
                                 "{0} de {1} escenarios y variantes {0:tiene|tienen} errores."};
constexpr Text kCheckInterrupted{
    "Interrupted after {0} {0:run|runs}, of which {1} failed.\n",
    "Interrumpido tras {0} {0:ejecución|ejecuciones}, de las que {1:falla|fallan} {1}.\n"};
// What JUnit files have, which other programs read.
constexpr Text kCheckNotRead{"does not read: {} {0:error|errors}", "no se puede leer: {} {0:error|errores}"};
constexpr Text kCheckBrokeOff{"broke off", "abortó"};
constexpr Text kCheckUntouched{"«{}» touched nothing", "«{}» no tocó nada"};
constexpr Text kCheckNoneExpected{"ran, nothing was expected", "ejecutado, sin expectativas"};
constexpr Text kCheckStated{"{0} of {1} as stated · {2} of {3} {3:point|points}",
                            "{0} de {1} según lo previsto · {2} de {3} {3:punto|puntos}"};
constexpr Text kCheckNot{" · not {}", " · no {}"};

Checked failed(int code, const std::string& words, const std::string& reason) {
  return {false, code, words, reason};
}

/// The worst of two exit codes: 4, else 2, else 1, else 0.
int worse(int a, int b) {
  const auto rank = [](int code) { return code == exit_code::check_failed ? 3 : code; };
  return rank(a) >= rank(b) ? a : b;
}

class Checker {
 public:
  Checker(const Arguments& arguments, const Terminal& terminal)
      : terminal_(terminal),
        limits_(limits_of(arguments)),
        overrides_(overrides_of(arguments)),
        is_static_(arguments.has("--static")),
        strict_(arguments.has("--strict")),
        shows_answers_(arguments.has("--answers")) {}

  /// Prints the runs of a file that failed, or that have answers to show.
  void check_file(const std::string& path, const std::string& name, std::size_t width, bool several) {
    path_ = path;
    rows_.clear();
    check_variants();
    ++files_;
    // A scenario that fails while its variants pass needs an explanation.
    std::map<std::string, std::vector<std::string>> passed;
    for (const Row& row : rows_)
      if (!is_static_ && !rows_.front().checked.passed && row.checked.passed)
        passed[row.difference].push_back(printable(row.variant));
    std::erase_if(rows_, [](const Row& row) { return row.checked.passed && row.checked.answers.empty(); });
    std::size_t variants = several ? 10 : 0;
    for (const Row& row : rows_) variants = std::max(variants, display_width(variant_of(row)));
    for (const Row& row : rows_) print_row(row, name, width, variants);
    for (const auto& [difference, names] : passed)
      print(terminal_, passed_variants_text(names, difference, !overrides_.sets.empty(), terminal_.language));
  }

  /// The result of all files.
  std::string closing() const {
    const Language language = terminal_.language;
    const auto count = [](std::size_t n) { return count_text(static_cast<std::int64_t>(n)); };
    if (signal_ != 0) return format(language, kCheckInterrupted, count(runs_), count(failed_));
    if (failed_ == 0)
      return is_static_ ? format(language, kCheckAllValid, count(files_))
                        : format(language, kCheckAllPassed, count(runs_), count(files_));
    const std::string text =
        format(language, is_static_ ? kCheckSomeInvalid : kCheckSomeFailed, count(failed_), count(runs_));
    if (why_.empty()) return text + "\n";
    const std::string why = format(language, kCheckWhy, why_);
    return text + (display_width(text + why) > kPageWidth ? "\n" + why.substr(1) : why) + "\n";
  }

  int signal() const { return signal_; }
  int code() const { return signal_ != 0 ? exit_code::interrupted(signal_) : code_; }
  const JUnit& junit() const { return junit_; }

 private:
  struct Row {
    std::string variant;
    Checked checked;
    /// From expected_difference().
    std::string difference{};
  };

  void check_variants() {
    const ScenarioFile file = scenario_file(path_);
    Problems problems;
    const auto base = file.blueprint(registry_, overrides_, limits_, problems);
    if (!problems.empty()) complain(terminal_, problems);
    if (!base) return add(overrides_.variant, unreadable(problems));
    std::set<std::string> said;
    add(overrides_.variant, judge(base, problems.count() + give_advice(*base, said)));
    if (!overrides_.variant.empty()) return;
    for (const VariantSpec& variant : base->scenario.variants) {
      if (signal_ != 0) return;
      Overrides overrides = overrides_;
      overrides.variant = variant.name;
      Problems of_variant;
      const ScenarioFile only = file.with_only(variant.name);
      const auto blueprint = only.blueprint(registry_, overrides, limits_, of_variant);
      if (!blueprint) complain(terminal_, of_variant);
      add(variant.name, blueprint ? judge(blueprint, of_variant.count() + give_advice(*blueprint, said))
                                  : unreadable(of_variant));
      if (blueprint && signal_ == 0)
        rows_.back().difference =
            expected_difference(base->scenario, blueprint->scenario, terminal_.language);
    }
  }

  Checked unreadable(const Problems& problems) const {
    return failed(exit_code::bad_input, format(terminal_.language, kCheckNotRead, problems.errors()),
                  format(terminal_.language, kCheckBad, problems.errors()));
  }

  /// Prints advice, but not again for a variant what was `said` of the file already. Returns the number of
  /// warnings.
  std::size_t give_advice(const Blueprint& blueprint, std::set<std::string>& said) const {
    const Problems all = advice_for(blueprint);
    Problems fresh;
    for (const Problem& problem : all.sorted())
      if (said.insert(problem.to_text(terminal_.language)).second) fresh.add(problem);
    if (!fresh.empty()) complain(terminal_, fresh);
    return all.count();
  }

  /// In a process of its own: a protocol that crashes takes no other verdict with it.
  Checked judge(const std::shared_ptr<const Blueprint>& blueprint, std::size_t warnings) {
    const Language language = terminal_.language;
    if (strict_ && warnings != 0) {
      const std::string why = format(language, sentence::model_warnings, warnings);
      return failed(exit_code::not_as_stated, why, why);
    }
    if (is_static_) return {true, exit_code::as_stated, ""};
    const Interrupts interrupts;
    const auto done =
        apart([&] { return to_bytes(run(blueprint)); }, [] { return Interrupts::signal() == 0; });
    signal_ = Interrupts::signal();
    if (!done || signal_ != 0) return {};
    if (done->mishap && is_of_machine(done->mishap->kind)) {
      const std::string why(says(done->mishap->kind).in(language));
      return failed(exit_code::bad_input, why, why);
    }
    if (done->mishap) return broken_off(*blueprint, failure_of(*done->mishap));
    return checked_of(done->result);
  }

  Checked run(const std::shared_ptr<const Blueprint>& blueprint) const {
    try {
      Simulation simulation(with_answers(blueprint));
      run_to_end(simulation, terminal_);
      return verdict(simulation, *blueprint);
    } catch (const RunFailed& error) {
      return broken_off(*blueprint, error.failure());
    } catch (...) {
      return broken_off(*blueprint, locate_exception(nullptr, blueprint->seed));
    }
  }

  Checked broken_off(const Blueprint& blueprint, const RunFailure& failure) const {
    complain(terminal_, run_failure_text(
                            failure, terminal_,
                            replay_line(terminal_, blueprint.scenario.file,
                                        {{}, overrides_.sets, blueprint.scenario.variant}, blueprint.seed)));
    return failed(exit_code::check_failed, std::string(kCheckBrokeOff.in(terminal_.language)),
                  std::string(kCheckBroken.in(terminal_.language)));
  }

  /// The judge of the run has the claims of questions too, after the expectations of `blueprint`.
  Checked verdict(const Simulation& simulation, const Blueprint& blueprint) const {
    const Language language = terminal_.language;
    if (simulation.state() == Simulation::State::out_of_events) {
      const std::string why = format(language, kCheckOutOfEvents,
                                     count_text(static_cast<std::int64_t>(simulation.counters().events)));
      return failed(exit_code::not_as_stated, why, why);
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
      if (strict_ && !receipt.touched() && !is_ruled_out(receipt.fault, blueprint)) {
        const std::string title = printable(fault_title(receipt.fault, blueprint).in(language));
        const UserText reason = idle_reason(receipt.fault, simulation);
        add(with_because(say(kCheckUntouched, title), reason).in(language),
            with_because(say(kCheckIdleFault, title), reason).in(language));
      }
    for (const UserText& warning : run_warnings(simulation)) {
      const std::string text = printable(warning.in(language));
      if (strict_) add(text, text);
      else checked.notes += format(language, netsplit::sentence::run_warning, text) + "\n";
    }
    for (std::size_t e = 0; e < judgements.size(); ++e)
      for (const UserText& note : claim_notes(simulation, e))
        checked.notes += format(language, netsplit::sentence::note, note) + "\n";
    checked.passed = checked.reason.empty();
    checked.code = checked.passed ? exit_code::as_stated : exit_code::not_as_stated;
    if (shows_answers_) checked.answers = table(answer_rows(answers, blueprint.scenario, language), 4);
    return checked;
  }

  void add(const std::string& variant, Checked checked) {
    if (signal_ != 0) return;
    ++runs_;
    for (std::string_view notes = checked.notes; !notes.empty();)
      complain(terminal_,
               fmt::format("{}: {}",
                           printable(variant.empty() ? path_ : path_ + " --variant " + shell_word(variant)),
                           take_line(notes)));
    if (!checked.passed) ++failed_;
    code_ = worse(code_, checked.code);
    if (why_.empty() && checked.expectation != 0) why_ = why_line(variant, checked.expectation);
    junit_.add(path_, variant.empty() ? "base" : variant, checked.passed, checked.words);
    rows_.push_back({variant, std::move(checked)});
  }

  /// The command that explains an expectation of this run.
  std::string why_line(const std::string& variant, std::uint64_t expectation) const {
    std::string line =
        fmt::format("{} why {} {}", terminal_.program, shell_file(scenario_word(path_)), expectation);
    if (!variant.empty()) line += " --variant " + shell_word(variant);
    for (const std::string& word : given_overrides(overrides_)) line += " " + shell_word(word);
    return line + terminal_.language_flag;
  }

  std::string variant_of(const Row& row) const {
    return row.variant.empty() ? "" : format(terminal_.language, kCheckVariant, printable(row.variant));
  }

  void print_row(const Row& row, const std::string& name, std::size_t width, std::size_t variants) const {
    const Checked& checked = row.checked;
    const Language language = terminal_.language;
    std::string sign =
        pad_right((checked.passed ? kCheckOk : kCheckFailed).in(language), kCheckFailed.in(language).size());
    if (terminal_.colour) sign = (checked.passed ? "\x1b[32m" : "\x1b[31m") + sign + "\x1b[0m";
    std::string line = "  " + pad_right(name, width);
    if (variants != 0) line += "  " + pad_right(variant_of(row), variants);
    const std::size_t begin = kCheckFailed.in(language).size() + display_width(line) + 2;
    const std::size_t room = std::max(kPageWidth, begin + 30) - begin;
    std::string reason = checked.reason;
    if (const std::string own = replaced_settings(path_, row.variant, overrides_.sets);
        !checked.passed && !own.empty())
      reason = checked.is_violated
                   ? format(language, kCheckSetBreaks, checked.expectation, printable(own)) + checked.sentence
                   : format(language, kCheckSetInVariant, printable(own)) + reason;
    const std::string next = "\n" + std::string(begin, ' ');
    std::vector<std::string> lines;
    std::istringstream troubles(reason);
    for (std::string trouble; std::getline(troubles, trouble);)
      std::ranges::move(lines_within(trouble, room), std::back_inserter(lines));
    line += "  " + fmt::format("{}", fmt::join(lines, next));
    line.erase(line.find_last_not_of(' ') + 1);
    print(terminal_, sign + line + "\n" + checked.answers);
  }

  const Terminal& terminal_;
  Registry registry_ = registry_with(terminal_.programs);
  RunLimits limits_;
  Overrides overrides_;
  bool is_static_, strict_, shows_answers_;
  std::string path_;
  std::vector<Row> rows_;
  std::size_t files_ = 0, runs_ = 0, failed_ = 0;
  /// Of the first expectation that failed.
  std::string why_;
  int code_ = exit_code::as_stated, signal_ = 0;
  JUnit junit_;
};

int check(const Arguments& arguments, const Terminal& terminal) {
  if (arguments.has("--answers") && arguments.has("--static"))
    throw BadInput("--answers", say(kCheckAnswersStatic));
  const auto junit = arguments.value("--junit");
  if (junit) check_output_path(arguments, "--junit", *junit, FileKind::junit);
  const std::vector<std::string> files = scenario_files(arguments.words());
  if (junit)
    for (const std::string& file : files) check_not_input("--junit", *junit, file);
  const std::vector<std::string> names = short_names(files);
  std::size_t width = 0;
  for (const std::string& name : names) width = std::max(width, display_width(name));
  Checker checker(arguments, terminal);
  ProgressBar bar(terminal, !terminal.progress);
  for (std::size_t f = 0; f < files.size() && checker.signal() == 0; ++f) {
    bar.show_line(format(terminal.language, kCheckProgress, f, files.size()));
    checker.check_file(files[f], names[f], std::min<std::size_t>(width, 40), files.size() > 1);
  }
  bar.clear();
  if (junit) write_file(*junit, checker.junit().xml());
  print(terminal, checker.closing());
  return checker.code();
}

}  // namespace

Command check_command() {
  Command command;
  command.word = "check";
  command.about = {"Run scenarios with all their variants, and list those that fail.",
                   "Ejecuta escenarios con todas sus variantes y enumera las que fallan."};
  command.usage = "FILES… [flags]";
  command.more = {
      "A directory means all scenarios in it. Each scenario runs once without a variant, and once with each. Failed runs are listed. "
      "Exit code: 0 if all is as expected, 1 if something is not, 2 if a file cannot be read, 4 if a "
      "run crashed. If several apply: 4 before 2 before 1.",
      "Un directorio equivale a todos los escenarios que contiene. Cada escenario se ejecuta una vez sin variante y otra con cada una. "
      "Se enumeran las ejecuciones que fallan. Código de salida: 0 si todo va según lo previsto, 1 si algo no, 2 "
      "si un archivo no se puede leer, 4 si una ejecución abortó. Si se dan varios: 4 antes que 2 y 2 "
      "antes que 1."};
  command.flags = {{"--static",
                    "",
                    "",
                    {"read the files and check every condition, but run nothing",
                     "lee los archivos y comprueba cada condición, sin ejecutar nada"}},
                   {"--junit",
                    "",
                    "FILE",
                    {"write the results as JUnit XML, for a CI server",
                     "escribe los resultados como XML de JUnit, para un servidor de CI"}},
                   {"--strict",
                    "",
                    "",
                    {"a run also fails for a warning or an idle fault",
                     "una ejecución falla también por un aviso o un fallo sin efecto"}},
                   {"--answers",
                    "",
                    "",
                    {"print the questions of the bookmarks with their answers, for teachers",
                     "muestra las preguntas de los marcadores con sus respuestas, para docentes"}}};
  for (Flag& flag : scenario_flags()) command.flags.push_back(std::move(flag));
  command.examples = {
      {"check scenarios", {"all shipped scenarios", "todos los escenarios incluidos"}},
      {"check scenarios/netsplits --static", {"only read them", "solo leerlos"}},
      {"check scenarios/netsplits --junit netsplits.xml --strict",
       {"for a CI server", "para un servidor de CI"}},
      {"check scenarios/arena/3-2.json --answers --seed 4",
       {"the answers for a lesson with seed 4", "las respuestas para una clase con la semilla 4"}}};
  command.least_words = 1;
  command.most_words = kAnyNumber;
  command.act = check;
  return command;
}

}  // namespace netsplit::cli
