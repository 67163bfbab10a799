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
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/check/check_result.hpp"
#include "sim/cli/check/junit.hpp"
#include "sim/cli/check/run_verdict.hpp"
#include "sim/cli/describe/question_words.hpp"
#include "sim/cli/scenario_files.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/cli/shell/sentences.hpp"
#include "sim/report/report.hpp"
#include "sim/report/warnings/run_warnings.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/run/process/workers.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/trace/output_file.hpp"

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
constexpr Text kCheckSeeds{"in {0} of {1} {1:seed|seeds}. With seed {2}:\n",
                           "en {0} de {1} {1:semilla|semillas}. Con la semilla {2}:\n"};
constexpr Text kCheckOneOrMany{"give either --seed or --seeds", "indique --seed o bien --seeds"};
constexpr Text kCheckBroken{"crashed", "abortó"};
constexpr Text kCheckAnswersStatic{"--static runs nothing, but only a run has answers",
                                   "--static no ejecuta nada, y solo una ejecución tiene respuestas"};
constexpr Text kCheckAnswersSeed{"answers belong to one seed. Use --seed N",
                                 "las respuestas son de una sola semilla. Use --seed N"};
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
        seeds_(seeds_of(arguments)),
        is_static_(arguments.has("--static")),
        strict_(arguments.has("--strict")),
        shows_answers_(arguments.has("--answers")) {}

  /// Prints the runs of a file that failed, or that have answers to show.
  void check_file(const std::string& path, const std::string& name, std::size_t width, bool several) {
    path_ = path;
    rows_.clear();
    said_.clear();
    for (std::uint64_t s = 0; s < (seeds_ ? seeds_->count() : 1) && signal_ == 0; ++s) {
      if (seeds_) overrides_.seed = seeds_->first + s;
      check_variants(s == 0);
      // Another seed does not make a file readable.
      if (is_static_ ||
          std::ranges::contains(rows_, exit_code::bad_input, [](const Row& row) { return row.checked.code; }))
        break;
    }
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
    /// With --seeds, a row stands for all seeds of its variant. It has the first one that failed.
    std::uint64_t seed = 0, failed_seeds = 0;
  };

  void check_variants(bool is_first_seed) {
    const ScenarioFile file = scenario_file(path_);
    Problems problems;
    const auto base = file.blueprint(registry_, overrides_, limits_, problems);
    if (!problems.empty() && (is_first_seed || !base)) complain(terminal_, problems);
    if (!base) return add(overrides_.variant, unreadable(problems));
    add(overrides_.variant, judge(base, problems.count() + give_advice(*base)));
    if (!overrides_.variant.empty()) return;
    for (const VariantSpec& variant : base->scenario.variants) {
      if (signal_ != 0) return;
      Overrides overrides = overrides_;
      overrides.variant = variant.name;
      Problems of_variant;
      const ScenarioFile only = file.with_only(variant.name);
      const auto blueprint = only.blueprint(registry_, overrides, limits_, of_variant);
      if (!blueprint) complain(terminal_, of_variant);
      add(variant.name, blueprint ? judge(blueprint, of_variant.count() + give_advice(*blueprint))
                                  : unreadable(of_variant));
      if (blueprint && signal_ == 0 && is_first_seed)
        rows_.back().difference =
            expected_difference(base->scenario, blueprint->scenario, terminal_.language);
    }
  }

  Checked unreadable(const Problems& problems) const {
    return failed(exit_code::bad_input, format(terminal_.language, kCheckNotRead, problems.errors()),
                  format(terminal_.language, kCheckBad, problems.errors()));
  }

  /// Prints advice, but not again for a variant what was said of the file already. Returns the number of
  /// warnings.
  std::size_t give_advice(const Blueprint& blueprint) {
    const Problems all = advice_for(blueprint);
    Problems fresh;
    for (const Problem& problem : all.sorted())
      if (said_.insert(problem.to_text(terminal_.language)).second) fresh.add(problem);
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
      return verdict_of_run(simulation, *blueprint, {strict_, shows_answers_}, terminal_.language);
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

  void add(const std::string& variant, Checked checked) {
    if (signal_ != 0) return;
    ++runs_;
    const auto row = std::ranges::find(rows_, variant, &Row::variant);
    // The notes of later seeds would mostly repeat those of the first.
    for (std::string_view notes = checked.notes; !notes.empty() && row == rows_.end();)
      complain(terminal_,
               fmt::format("{}: {}",
                           printable(variant.empty() ? path_ : path_ + " --variant " + shell_word(variant)),
                           take_line(notes)));
    if (!checked.passed) ++failed_;
    code_ = worse(code_, checked.code);
    if (why_.empty() && checked.expectation != 0) why_ = why_line(variant, checked.expectation);
    const std::uint64_t seed = overrides_.seed.value_or(0);
    const std::string name = variant.empty() ? "base" : variant;
    junit_.add(path_, seeds_ ? fmt::format("{} seed {}", name, seed) : name, checked.passed, checked.words);
    Row& own = row == rows_.end() ? rows_.emplace_back(variant, checked) : *row;
    if (checked.passed || own.failed_seeds++ > 0) return;
    own.checked = std::move(checked);
    own.seed = seed;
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
    if (seeds_ && !checked.passed && checked.code != exit_code::bad_input)
      reason.insert(0, format(language, kCheckSeeds, row.failed_seeds, seeds_->count(), row.seed));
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
  std::optional<batch::SeedRange> seeds_;
  /// The advice that this file has had.
  std::set<std::string> said_;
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
  if (arguments.has("--seeds") && arguments.has("--seed")) throw BadInput("--seeds", say(kCheckOneOrMany));
  if (arguments.has("--seeds") && arguments.has("--answers"))
    throw BadInput("--answers", say(kCheckAnswersSeed));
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
                   {"--seeds",
                    "",
                    "A..B",
                    {"run each scenario and variant with all these seeds",
                     "ejecuta cada escenario y variante con todas estas semillas"}},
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
