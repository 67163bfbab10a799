// netsplit lab: prints a lab's task, or runs its stages with the user's program.

#include <algorithm>
#include <filesystem>

#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/cli/batch/batch_flags.hpp"
#include "sim/cli/course/course_parts.hpp"
#include "sim/cli/shell/progress_bar.hpp"
#include "sim/labs/attempt.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kNoLab{"there is no such lab", "no existe esa práctica"};
constexpr Text kNoLabHint{"name a folder with a lab.json, or a shipped lab: netsplit lab",
                          "indique una carpeta con un lab.json o una práctica incluida: netsplit lab"};
constexpr Text kLabHasCheck{"this lab has a check, {}, which would run with your rights",
                            "esta práctica tiene una comprobación, {}, que se ejecutaría con sus permisos"};
constexpr Text kLabHasCheckHint{"if you trust its author, add --with-check",
                                "si se fía de quien la escribió, añada --with-check"};
constexpr Text kNoLabStage{"write the name of a stage, or a number from 1 to {}",
                           "escriba el nombre de una fase o un número del 1 al {}"};
constexpr Text kLabStages{"Stages", "Fases"}, kLabRead{"To read a task:", "Para leer un enunciado:"};
constexpr Text kLabBegin{"To write the skeleton (or use --language elixir):",
                         "Para generar el esqueleto (o use --language elixir):"};
constexpr Text kLabFiles{"The whole run is in {}. To repeat it:",
                         "La ejecución completa está en {}. Para repetirla:"};

labs::Lab lab_called(const std::string& word) {
  if (const std::string shipped = labs::shipped_lab(word); !shipped.empty()) return labs::read_lab(shipped);
  for (const std::string& file : {word, (std::filesystem::path(word) / "lab.json").string()})
    if (std::error_code none; std::filesystem::is_regular_file(file, none)) return labs::read_lab(file);
  throw BadInput(printable(word), say(kNoLab), say(kNoLabHint));
}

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
  dialogue.markup(labs::basics());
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

void print_failure(const labs::Feedback& feedback, const labs::Lab& lab, const Arguments& arguments,
                   const Dialogue& dialogue) {
  if (!arguments.has("--quiet")) print(dialogue.terminal(), "\n" + feedback.events + "\n");
  for (const UserText& sentence : feedback.verdict)
    dialogue.write(sentence, &sentence == feedback.verdict.data() ? Ink::bold : Ink::plain);
  if (arguments.has("--quiet")) return;
  const std::filesystem::path folder = arguments.value("--output").value_or("");
  const std::string stem = (folder / (lab.name + ".failure")).string();
  std::error_code ignored;
  std::filesystem::create_directories(folder, ignored);
  std::string files, again = "run " + shell_file(stem + ".json");
  for (const auto& [ending, text] : files_of(feedback, dialogue.terminal().language)) {
    // The diagram of an earlier failure would mislead.
    if (text.empty()) {
      std::filesystem::remove(stem + ending, ignored);
      continue;
    }
    write_file(stem + ending, text);
    files += fmt::format("{}{}{}", files.empty() ? "" : ", ", stem, ending);
  }
  for (const std::string& command : labs::commands_of(lab, arguments.value("--program").value()))
    again += " --program " + shell_word(command);
  print_lab_command(say(kLabFiles, files), again, dialogue);
}

int act_on_lab(const Arguments& arguments, const Terminal& terminal) {
  const Dialogue dialogue(terminal);
  if (arguments.words().empty() && arguments.has("--program")) throw BadInput("lab", say(kNoLabHint));
  if (arguments.words().empty()) return list_labs(dialogue), exit_code::as_stated;
  const std::string& word = arguments.words()[0];
  const labs::Lab lab = lab_called(word);
  const bool is_shipped = !labs::shipped_lab(word).empty();
  const auto program = arguments.value("--program");
  if (!program) return print_task(lab, is_shipped, dialogue), exit_code::as_stated;
  if (!is_shipped && !lab.check.empty() && !arguments.has("--with-check"))
    throw BadInput(printable(word), say(kLabHasCheck, shown(lab.check, 200)), say(kLabHasCheckHint));
  ProgressBar bar(terminal, arguments.has("--quiet"));
  const auto tell = [&](const labs::Progress& progress) {
    using Phase = labs::Progress::Phase;
    if (progress.phase == Phase::running || progress.phase == Phase::reducing)
      return bar.show_line(dialogue.in(line_of(progress, lab)));
    bar.clear();
    dialogue.write(line_of(progress, lab), progress.phase == Phase::passed ? Ink::green : Ink::red);
  };
  const labs::Attempt attempt =
      labs::attempt(lab, {.program = *program,
                          .seed = whole_number("--seed", arguments.value("--seed").value_or("1")),
                          .jobs = jobs_of(arguments),
                          .language = terminal.language,
                          .only_stage = chosen_stage(arguments, lab),
                          .reduces = !arguments.has("--quiet"),
                          .tell = tell});
  bar.clear();
  if (attempt.feedback) print_failure(*attempt.feedback, lab, arguments, dialogue);
  dialogue.paragraph(attempt.score, Ink::bold);
  return attempt.feedback ? exit_code::not_as_stated : exit_code::as_stated;
}

}  // namespace

Command lab_command() {
  Command command;
  command.word = "lab";
  command.about = {"Test your own protocol in the stages of a lab.",
                   "Prueba su propio protocolo con las fases de una práctica."};
  command.usage = "[NAME] [flags]";
  command.choices = "broadcast cart tsae primary-backup raft";
  command.more = {
      "NAME is a shipped lab, or a folder with a lab.json. Without --program, this prints the task. docs/teaching/labs.md is the guide.",
      "NAME es una práctica incluida o una carpeta con un lab.json. Sin --program, imprime el enunciado. La guía está en docs/es/practicas.md."};
  command.flags = {
      {"--program", "", "CMD", {"your program: 'python3 mine.py'", "su programa: 'python3 mine.py'"}},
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
      kProcessesFlag};
  command.exit = {"0 all stages passed, 1 a stage failed, 2 wrong input",
                  "0 todas las fases superadas, 1 falló una fase, 2 entrada errónea"};
  command.examples = {{"lab", {"the shipped labs", "las prácticas incluidas"}},
                      {"lab broadcast", {"the task of one", "el enunciado de una"}}};
  command.most_words = 1;
  command.act = act_on_lab;
  command.starts_programs = true;
  return command;
}

}  // namespace netsplit::cli
