// netsplit lab: prints a lab's task, or runs its stages with the user's program.

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/escape.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/check/junit.hpp"
#include "sim/cli/course/lab_parts.hpp"
#include "sim/cli/shell/output_paths.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/course/reader.hpp"
#include "sim/labs/limits.hpp"
#include "sim/labs/result.hpp"
#include "sim/programs/load.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNoLab{"there is no such lab", "no existe esa práctica"};
constexpr Text kTwoLabs{"a shipped lab and a folder here have this name",
                        "una práctica incluida y una carpeta de aquí tienen este nombre"};
constexpr Text kTwoLabsHint{
    "write ./{} for the folder. For the shipped lab, rename the folder",
    "escriba ./{} para usar la carpeta. Para usar la práctica incluida, cambie el nombre de la carpeta"};
constexpr Text kNoLabHint{"name a folder with a lab.json, or a shipped lab: netsplit lab",
                          "indique una carpeta con un lab.json o una práctica incluida: netsplit lab"};
constexpr Text kLabHasCheck{"this lab has a check, {}, which would run with your rights",
                            "esta práctica tiene una comprobación, {}, que se ejecutaría con sus permisos"};
constexpr Text kLabHasCheckHint{"if you trust its author, add --with-check",
                                "si se fía de quien la escribió, añada --with-check"};
constexpr Text kNoLabStage{"write the name of a stage, or a number from 1 to {}",
                           "escriba el nombre de una fase o un número del 1 al {}"};
constexpr Text kLabStages{"Stages", "Fases"}, kLabRead{"To read a task:", "Para leer un enunciado:"};
constexpr Text kLabBegin{"To write the skeleton (the other languages are elixir and java):",
                         "Para generar el esqueleto (los otros lenguajes son elixir y java):"};
constexpr Text kLabFiles{"The whole run is in {}. To repeat it:",
                         "La ejecución completa está en {}. Para repetirla:"};
constexpr Text kLabDebug{
    "To step through the events of node {} in a debugger (--at TIME chooses another event):",
    "Para recorrer los eventos del nodo {} con un depurador (--at TIEMPO elige otro evento):"};
constexpr Text kLabNeedsProgram{"this flag needs --program", "esta opción necesita --program"};
constexpr Text kLabNeedsDebug{"this flag needs --debug", "esta opción necesita --debug"};
constexpr Text kOneLabProgram{"this takes only one program", "aquí solo se admite un programa"};
constexpr Text kTwoLabPrograms{"this lab takes your program, and a second one with the name {}",
                               "esta práctica admite su programa y un segundo programa con el nombre {}"};
constexpr Text kAutograderAlone{
    "the autograder runs the programs that students hand in. Remove --program",
    "el corrector ejecuta los programas que entregan los estudiantes. Quite --program"};

void print_lab_command(const UserText& purpose, const std::string& words, const Dialogue& dialogue) {
  const Terminal& terminal = dialogue.terminal();
  dialogue.paragraph(purpose);
  print(terminal, fmt::format("  {} {}{}\n", terminal.program, printable(words), terminal.language_flag));
}

void list_labs(const Dialogue& dialogue) {
  for (const std::string_view name : labs::kShippedLabs)
    dialogue.write(lab_called(std::string(name)).title, Ink::plain, fmt::format("{:16}", name));
  print_lab_command(say(kLabRead), fmt::format("lab {}", labs::kShippedLabs[0]), dialogue);
}

void print_task(const labs::Lab& lab, bool is_shipped, const Dialogue& dialogue) {
  dialogue.write(lab.title, Ink::bold);
  dialogue.markup(lab.task);
  dialogue.markup(labs::basics(lab));
  dialogue.paragraph(say(kLabStages), Ink::bold);
  for (std::size_t s = 0; s < lab.stages.size(); ++s)
    dialogue.write(lab.stages[s].title, Ink::plain, fmt::format("  {} ", s + 1));
  if (is_shipped) print_lab_command(say(kLabBegin), "new lab " + lab.name + " --language python", dialogue);
}

std::optional<std::size_t> chosen_stage(const Arguments& arguments, const labs::Lab& lab) {
  const auto word = arguments.value("--stage");
  if (!word) return {};
  for (std::size_t s = 0; s < lab.stages.size(); ++s)
    if (*word == lab.stages[s].name || *word == fmt::to_string(s + 1)) return s;
  throw BadInput("--stage", say(kNoLabStage, lab.stages.size()));
}

/// Writes the files of the failing run. Returns their paths.
std::vector<std::string> write_failure(const labs::Feedback& feedback, const std::string& stem,
                                       Language language) {
  std::error_code ignored;
  std::filesystem::create_directories(std::filesystem::path(stem).parent_path(), ignored);
  std::vector<std::string> paths;
  for (const auto& [ending, text] : files_of(feedback, language))
    // The diagram of an earlier failure would mislead.
    if (text.empty()) std::filesystem::remove(stem + ending, ignored);
    else write_file(paths.emplace_back(stem + ending), text);
  return paths;
}

std::string failure_stem(const labs::Lab& lab, const Arguments& arguments) {
  return (std::filesystem::path(arguments.value("--output").value_or("")) / (lab.name + ".failure")).string();
}

void print_failure(const labs::Feedback& feedback, const labs::Lab& lab, const Arguments& arguments,
                   const Dialogue& dialogue) {
  if (!arguments.has("--quiet")) print(dialogue.terminal(), "\n" + feedback.events + "\n");
  for (const UserText& sentence : feedback.verdict)
    dialogue.write(sentence, &sentence == feedback.verdict.data() ? Ink::bold : Ink::plain);
  if (arguments.has("--quiet")) return;
  const std::string stem = failure_stem(lab, arguments);
  const std::vector<std::string> files = write_failure(feedback, stem, dialogue.terminal().language);
  std::string again = "run " + shell_file(stem + ".json");
  for (const std::string& command : feedback.commands) again += " --program " + shell_word(command);
  print_lab_command(say(kLabFiles, fmt::to_string(fmt::join(files, ", "))), again, dialogue);
  if (feedback.replay.empty()) return;
  print_lab_command(
      say(kLabDebug, feedback.last_node),
      fmt::format("lab --debug {} --node {} --program {}", shell_file(stem + labs::kReplayEnding),
                  feedback.last_node, shell_word(feedback.last_command)),
      dialogue);
}

std::string junit_of(const labs::Attempt& attempt, const labs::Lab& lab, Language language) {
  using Status = labs::StageResult::Status;
  JUnit junit;
  for (const labs::StageResult& result : attempt.stages) {
    const std::string name = fmt::format("{} {}", result.stage + 1, lab.stages[result.stage].name),
                      words = stage_feedback(result, attempt, lab).in(language);
    if (result.status == Status::not_run) junit.skip(lab.name, name, words);
    else junit.add(lab.name, name, result.status == Status::passed, words);
    if (result.status == Status::failed) junit.add_details(attempt.feedback.value().events + "\n" + words);
  }
  return junit.xml();
}

/// Sorts the programs by their declared names, so their order does not matter.
void add_programs(const labs::Lab& lab, const std::vector<std::string>& commands,
                  labs::AttemptOptions& options) {
  options.program = commands.front();
  if (commands.size() == 1) return;
  const LoadedPrograms started = programs::start_programs(commands, {});
  const auto is_below = [&](const LoadedProgram& program) { return lab.has_below(program.name); };
  if (started.size() != 2 || std::ranges::count_if(started, is_below) != 1) {
    const auto stage =
        std::ranges::find_if(lab.stages, [](const labs::Stage& one) { return !one.below.empty(); });
    throw BadInput("--program", stage == lab.stages.end() ? say(kOneLabProgram)
                                                          : say(kTwoLabPrograms, shown(stage->below)));
  }
  for (const LoadedProgram& program : started)
    (is_below(program) ? options.below : options.program) = program.command;
}

labs::Attempt attempt_with_progress(const labs::Lab& lab, const Arguments& arguments,
                                    const Dialogue& dialogue) {
  ProgressBar bar(dialogue.terminal(), arguments.has("--quiet"));
  const auto tell = [&](const labs::Progress& progress) {
    using Phase = labs::Progress::Phase;
    if (progress.phase == Phase::running || progress.phase == Phase::reducing)
      return bar.show_line(dialogue.in(line_of(progress, lab)));
    bar.clear();
    if (!arguments.has("--json"))
      dialogue.write(line_of(progress, lab), progress.phase == Phase::passed ? Ink::green : Ink::red);
  };
  labs::AttemptOptions options{.program = {},
                               .seed = whole_number("--seed", arguments.value("--seed").value_or("1")),
                               .jobs = jobs_of(arguments),
                               .language = dialogue.terminal().language,
                               .only_stage = chosen_stage(arguments, lab),
                               .reduces = !arguments.has("--quiet"),
                               .tell = tell};
  add_programs(lab, arguments.values("--program"), options);
  return labs::attempt(lab, options);
}

int run_stages(const labs::Lab& lab, const Arguments& arguments, const Dialogue& dialogue) {
  const Language language = dialogue.terminal().language;
  const auto junit = arguments.value("--junit");
  if (junit) check_output_path(arguments, "--junit", *junit, FileKind::junit);
  labs::Attempt attempt;
  try {
    attempt = attempt_with_progress(lab, arguments, dialogue);
  } catch (const BadInput& error) {
    // A CI server would show the file of an earlier pass.
    JUnit failed;
    failed.add(lab.name, "start", false, one_line(error.problems().to_text(language)));
    if (junit) write_file(*junit, failed.xml());
    throw;
  }
  if (junit) write_file(*junit, junit_of(attempt, lab, language));
  if (arguments.has("--json")) {
    if (attempt.feedback && arguments.has("--output"))
      write_failure(*attempt.feedback, failure_stem(lab, arguments), language);
    print_bytes(to_report_json(result_json(lab, attempt, language)));
  } else {
    if (attempt.feedback) print_failure(*attempt.feedback, lab, arguments, dialogue);
    dialogue.paragraph(attempt.score, Ink::bold);
  }
  return attempt.has_passed() ? exit_code::as_stated : exit_code::not_as_stated;
}

void check_lab_flags(const Arguments& arguments) {
  for (const char* flag : {"--json", "--junit", "--debug"})
    if (arguments.has(flag) && !arguments.has("--program")) throw BadInput(flag, say(kLabNeedsProgram));
  if (arguments.has("--debug") && arguments.values("--program").size() > 1)
    throw BadInput("--debug", say(kOneLabProgram));
  for (const char* flag : {"--node", "--at"})
    if (arguments.has(flag) && !arguments.has("--debug")) throw BadInput(flag, say(kLabNeedsDebug));
  if (arguments.has("--gradescope") && arguments.has("--program"))
    throw BadInput("--gradescope", say(kAutograderAlone));
}

int act_on_lab(const Arguments& arguments, const Terminal& terminal) {
  check_lab_flags(arguments);
  const Dialogue dialogue(terminal);
  if (arguments.has("--debug")) return debug_node(arguments, dialogue);
  if (arguments.words().empty() && (arguments.has("--program") || arguments.has("--gradescope")))
    throw BadInput("lab", say(kNoLabHint));
  if (arguments.words().empty()) return list_labs(dialogue), exit_code::as_stated;
  const std::string& word = arguments.words()[0];
  const labs::Lab lab = lab_called(word);
  const bool is_shipped = lab.file == labs::shipped_lab(word);
  if (const auto folder = arguments.value("--gradescope"))
    return write_autograder(lab, *folder, dialogue), exit_code::as_stated;
  if (!arguments.has("--program")) return print_task(lab, is_shipped, dialogue), exit_code::as_stated;
  if (const auto checks = lab.checks(); !is_shipped && !checks.empty() && !arguments.has("--with-check"))
    throw BadInput(printable(word), say(kLabHasCheck, shown(fmt::to_string(fmt::join(checks, ", ")), 200)),
                   say(kLabHasCheckHint));
  return run_stages(lab, arguments, dialogue);
}

}  // namespace

labs::Lab lab_called(const std::string& word) {
  const std::string shipped = labs::shipped_lab(word);
  const std::filesystem::path own = std::filesystem::path(word) / "lab.json";
  std::error_code none;
  if (!shipped.empty()) {
    // The current folder may hold students' files, so its lab must not silently replace the shipped one.
    if (std::filesystem::is_regular_file(own, none) && !std::filesystem::equivalent(own, shipped, none))
      throw BadInput(printable(word), say(kTwoLabs), say(kTwoLabsHint, word));
    return labs::read_lab(shipped);
  }
  for (const std::string& file : {word, own.string()})
    if (std::filesystem::is_regular_file(file, none)) return labs::read_lab(file);
  throw BadInput(printable(word), say(kNoLab), say(kNoLabHint));
}

Command lab_command() {
  Command command;
  command.word = "lab";
  command.about = {"Test your own protocol in the stages of a lab.",
                   "Prueba su propio protocolo con las fases de una práctica."};
  command.usage = "[NAME] [flags]";
  command.choices = "broadcast cart tsae primary-backup commit paxos raft store snapshots shards";
  command.more = {
      "NAME is a shipped lab, or a folder with a lab.json. Without --program, this prints the task. docs/teaching/labs.md is the guide.",
      "NAME es una práctica incluida o una carpeta con un lab.json. Sin --program, imprime el enunciado. La guía está en docs/es/practicas.md."};
  command.flags = {
      {"--program",
       "",
       "CMD",
       {"your program: 'python3 mine.py'. Repeat the flag to put your Raft below it",
        "su programa: 'python3 mine.py'. Repita la opción para poner debajo su Raft"},
       true},
      {"--stage", "", "N", {"run only this stage", "ejecuta solo esta fase"}},
      {"--seed", "", "N", {"draw other runs. Default: 1", "sortea otras ejecuciones. Por defecto, 1"}},
      {"--with-check",
       "",
       "",
       {"start the check of a lab that is not shipped",
        "inicia la comprobación de una práctica no incluida"}},
      {"--output",
       "-o",
       "FOLDER",
       {"the folder for the failing run. Default: this one",
        "la carpeta de la ejecución que falla. Por defecto, esta"}},
      {"--quiet",
       "-q",
       "",
       {"print only the verdicts, and write no file", "imprime solo los veredictos y no escribe archivos"}},
      {"--debug",
       "",
       "FILE",
       {"repeat one node's events of a failing run in a plain process, for a debugger",
        "repite los eventos de un nodo de la ejecución que falla en un proceso normal, para un depurador"}},
      {"--node",
       "",
       "NODE",
       {"the node for --debug. Default: the one that gave the last answer of the verdict, or had the last event",
        "el nodo de --debug. Por defecto, el que dio la última respuesta del veredicto o tuvo el último evento"}},
      {"--at",
       "",
       "TIME",
       {"stop --debug at the node's events of this time. Default: at the operations of the verdict, or else at the last event",
        "detiene --debug en los eventos del nodo en ese instante. Por defecto, en las operaciones del veredicto o, si no hay, en el último evento"}},
      {"--json",
       "",
       "",
       {"print the points and the feedback of each stage as JSON",
        "imprime como JSON los puntos y los comentarios de cada fase"}},
      {"--junit",
       "",
       "FILE",
       {"write the stages as JUnit XML, for a CI server",
        "escribe las fases como XML de JUnit, para un servidor de CI"}},
      {"--gradescope",
       "",
       "FOLDER",
       {"write an autograder for Gradescope", "escribe un corrector automático para Gradescope"}},
      kProcessesFlag};
  command.exit = {"0 all stages passed, 1 a stage failed or lacks a program, 2 wrong input",
                  "0 todas las fases superadas, 1 una fase falló o le falta un programa, 2 entrada errónea"};
  command.examples = {{"lab", {"the shipped labs", "las prácticas incluidas"}},
                      {"lab broadcast", {"the task of one", "el enunciado de una"}}};
  command.most_words = 1;
  command.act = act_on_lab;
  command.starts_programs = true;
  return command;
}

}  // namespace netsplit::cli
