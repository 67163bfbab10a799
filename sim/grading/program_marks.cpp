// Runs a student's program with hidden seeds, in a sandbox and within limits.

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <set>

#include "sim/base/escape.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/course/handout.hpp"
#include "sim/grading/marking.hpp"
#include "sim/labs/attempt.hpp"
#include "sim/programs/load.hpp"
#include "sim/run/simulation.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/words.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kProgramSkipped{"not marked: add --programs to run it",
                               "sin calificar: añada --programs para ejecutarlo"};
constexpr Text kProgramUnfit{"this is not a program in Python or Elixir of at most 30 kB",
                             "esto no es un programa en Python o Elixir de 30 kB como máximo"};
constexpr Text kProgramSlow{
    "not marked: the program did not finish within {} s. Grade again when the machine is idle, or mark it by hand",
    "sin calificar: el programa no terminó en {} s. Repita la calificación con la máquina desocupada, o califíquelo a mano"};
constexpr Text kLabInDoubt{
    "not marked, because the lab may be at fault. Try it with your own solution: {}",
    "sin calificar, porque el error puede ser de la práctica. Pruébela con su propia solución: {}"};
constexpr Text kProgramFails{"the program fails: {}", "el programa falla: {}"};
constexpr Text kProgramStopped{"the program crashed or exceeded a limit, and earns no points",
                               "el programa falló o superó un límite, y no obtiene puntos"};
constexpr Text kProgramUnused{"the scenario does not use a program of this name",
                              "el escenario no usa un programa con este nombre"};
constexpr Text kSeedsFailed{"fails with {0} of {1} seeds", "falla con {0} de {1} semillas"};
constexpr Text kNeeded{"{}; without it, there are no points", "{}; sin ella no hay puntos"};
constexpr Text kNoInterpreter{"not even a shipped program in {0} starts: {1}",
                              "no arranca ni siquiera un programa incluido en {0}: {1}"};
constexpr Text kNoInterpreterHint{
    "install that language and bubblewrap. Ubuntu 24.04 also needs an AppArmor profile for bwrap: see docs/teaching/grade.md. Use --no-sandbox only on a disposable machine",
    "instale ese lenguaje y bubblewrap. Ubuntu 24.04 necesita además un perfil de AppArmor para bwrap: vea docs/es/calificar.md. Use --no-sandbox solo en una máquina desechable"};
constexpr Text kNoScratchFolder{"no temporary folder can be made here",
                                "no se puede crear una carpeta temporal aquí"};

constexpr int kHiddenSeeds = 5, kProgramSeconds = 120, kLabSeconds = 600;
constexpr std::size_t kLongestFailure = 400;

/// A folder with one program. It is removed with this object.
class ScratchFolder {
 public:
  ScratchFolder() : path_((std::filesystem::temp_directory_path() / "netsplit-XXXXXX").string()) {
    if (mkdtemp(path_.data()) == nullptr) throw BadInput(printable(path_), say(kNoScratchFolder));
  }
  ~ScratchFolder() {
    std::error_code ignored;
    std::filesystem::remove_all(path_, ignored);
  }
  ScratchFolder(const ScratchFolder&) = delete;
  ScratchFolder& operator=(const ScratchFolder&) = delete;
  const std::string& path() const { return path_; }

 private:
  std::string path_;
};

const programs::ProgramLanguage* language_of(const std::string& extension) {
  const auto* const found =
      std::ranges::find(programs::kProgramLanguages, extension, &programs::ProgramLanguage::extension);
  return found == std::end(programs::kProgramLanguages) ? nullptr : found;
}

/// bubblewrap 0.6 of Ubuntu 22.04 cannot limit the size of a folder, so its /tmp is read-only.
constexpr std::string_view kSmallTmp =
    "$(bwrap --help | grep -q -e --size && echo --size 10000000 --tmpfs || echo --dir) /tmp";

/// The sandbox has /usr, the modules and the program, all read-only, and a small /tmp. It has no network.
std::string confined_command(const std::string& file, const programs::ProgramLanguage& language,
                             const ProgramRules& rules, int seconds = kProgramSeconds) {
  // Erlang's JIT compiler needs a memory file of 64 MiB.
  const std::string limits =
      fmt::format("prlimit --data=1000000000 --cpu={} --fsize=100000000 --core=0", seconds / 2);
  if (rules.mode == ProgramRules::Mode::unconfined)
    return fmt::format("cd {} && {} {} {}", shell_word(std::filesystem::path(file).parent_path().string()),
                       limits, language.interpreter, shell_word(file));
  std::string command =
      "bwrap --unshare-all --die-with-parent --new-session --cap-drop ALL --clearenv --ro-bind /usr /usr";
  for (const char* path : {"/bin", "/lib", "/lib64", "/etc/alternatives", "/etc/ld.so.cache"})
    command += fmt::format(" --ro-bind-try {0} {0}", path);
  std::vector<std::string> secrets = rules.secrets;
  secrets.push_back(programs::programs_folder());
  std::set<std::string> hidden;
  for (const std::string& secret : secrets)
    hidden.insert(std::filesystem::weakly_canonical(std::filesystem::absolute(secret)).string());
  // Inner paths come first, because a hidden folder is read-only.
  for (auto path = hidden.rbegin(); path != hidden.rend(); ++path)
    if (path->starts_with("/usr/"))
      command += std::filesystem::is_directory(*path)
                     ? fmt::format(" --tmpfs {0} --remount-ro {0}", shell_word(*path))
                     : " --ro-bind /dev/null " + shell_word(*path);
  return command +
         fmt::format(
             " --dev /dev --remount-ro /dev {4} --ro-bind \"$NETSPLIT_MODULES\" /modules --ro-bind {0} /program{1} --remount-ro / --chdir /tmp"
             " --setenv PATH /usr/local/bin:/usr/bin:/bin --setenv HOME /tmp --setenv LANG C.UTF-8 --setenv NETSPLIT_MODULES /modules"
             " --setenv PYTHONPATH /modules --setenv PYTHONHASHSEED 0 --setenv ERL_FLAGS \"$ERL_FLAGS +SDcpu 1\" {2} --nproc=64 {3} /program{1}",
             shell_word(file), language.extension, limits, language.interpreter, kSmallTmp);
}

/// Returns "earned", "all" and "reason".
Json judge_program(const course::Exercise& exercise, const std::string& command) {
  course::Run run = exercise.run;
  run.programs = programs::start_programs({command}, {});
  const std::vector<ExpectationSpec> stated = course::prepare(run)->scenario.expectations;
  std::vector<int> failures(stated.size());
  for (int seed = 0; seed < kHiddenSeeds; ++seed, run.overrides.seed = run.overrides.seed.value_or(1) + 1) {
    Simulation simulation(course::prepare(run));
    course::play(simulation);
    for (std::size_t e = 0; e < stated.size(); ++e)
      failures[e] += simulation.judge().judgements()[e].is_confirmed() ? 0 : 1;
  }
  if (!programs::unused_programs(run.programs).empty()) throw BadInput("", say(kProgramUnused));
  std::int64_t earned = 0, all = 0;
  bool lacks_needed = false;
  UserText reason;
  for (std::size_t e = 0; e < stated.size() && !stated[e].is_invariant; ++e) {
    const ExpectationSpec& spec = stated[e];
    const UserText says = spec.says.empty()
                              ? both(fmt::format("«{}»", spec.name.empty() ? spec.claim.text : spec.name))
                              : spec.says;
    const bool is_needed =
        std::ranges::count(std::get<course::Programming>(exercise.kind).needs, spec.name) != 0;
    const UserText failed = say(kSeedsFailed, failures[e], kHiddenSeeds);
    all += spec.points;
    earned += failures[e] == 0 ? spec.points : 0;
    lacks_needed = lacks_needed || (is_needed && failures[e] != 0);
    reason = joined(reason, " ",
                    failures[e] == 0 ? joined(both("✔"), " ", says)
                                     : joined(both("✘"), " ",
                                              with_remark(says, is_needed ? say(kNeeded, failed) : failed)));
  }
  return Json{{"earned", lacks_needed ? 0 : earned},
              {"all", std::max<std::int64_t>(all, 1)},
              {"reason", packed(reason)}};
}

/// The same for a lab, and also "feedback". Returns only "doubt" if the lab may be at fault.
Json judge_stages(const labs::Lab& lab, labs::AttemptOptions options) try {
  UserText failed;
  options.tell = [&](const labs::Progress& progress) {
    if (progress.phase == labs::Progress::Phase::failed) failed = line_of(progress, lab);
  };
  const labs::Attempt attempt = labs::attempt(lab, options);
  Json result{{"earned", attempt.points}, {"all", std::max<std::int64_t>(attempt.most_points, 1)}};
  UserText verdict;
  if (attempt.feedback) {
    for (const UserText& sentence : attempt.feedback->verdict) verdict = joined(verdict, " ", sentence);
    if (attempt.feedback->has_check_crashed) return {{"doubt", packed(verdict)}};
    for (const auto& [ending, text] : files_of(*attempt.feedback, options.language))
      if (!text.empty()) result["feedback"][ending] = text;
  }
  return result.add("reason", packed(joined(attempt.score, " ", joined(failed, ". ", verdict))));
} catch (const BadInput& error) {
  return {{"doubt", packed({error.problems().to_text(Language::english),
                            error.problems().to_text(Language::spanish)})}};
}

UserText short_failure(const Json& error) {
  const UserText text = unpacked(error);
  return {shown(one_line(text.en), kLongestFailure), shown(one_line(text.es), kLongestFailure)};
}

}  // namespace

void check_interpreter(const std::string& extension, const ProgramRules& rules) {
  const programs::ProgramLanguage* const language = language_of(extension);
  if (language == nullptr || rules.mode == ProgramRules::Mode::skip) return;
  const auto result = isolated([&] {
    programs::start_programs(
        {confined_command(programs::programs_folder() + "/templates/my_protocol" + extension, *language,
                          rules)},
        {});
    return Json::object();
  });
  if (const Json* error = result.value().find("error"))
    throw BadInput("--programs", say(kNoInterpreter, language->name, short_failure(*error)),
                   say(kNoInterpreterHint));
}

Mark mark_program(const course::Exercise& exercise, const course::GivenAnswer& program,
                  const ProgramRules& rules) {
  const programs::ProgramLanguage* const language = language_of(program.option_id);
  // A spreadsheet may have doubled the line ends.
  if (language == nullptr || program.answer.en.size() > 2 * course::kLargestProgram)
    return {.reason = say(kProgramUnfit), .remark = say(kProgramUnfit)};
  if (rules.mode == ProgramRules::Mode::skip) return {0, say(kProgramSkipped), Mark::State::unmarked};
  const ScratchFolder folder;
  const std::string file = folder.path() + "/program" + program.option_id;
  write_file(file, program.answer.en);
  const std::string lab = lab_file_of(exercise);
  const int seconds = lab.empty() ? kProgramSeconds : kLabSeconds;
  const auto work = [&] {
    const std::string command = confined_command(file, *language, rules, seconds);
    if (lab.empty()) return judge_program(exercise, command);
    // A program that cannot even start alone earns nothing.
    programs::start_programs({command}, {});
    return judge_stages(
        labs::read_lab(lab),
        {.program = command, .seed = exercise.run.overrides.seed.value_or(1), .language = rules.language});
  };
  auto result = isolated(work, [&, end = rules.clock() + seconds] { return rules.clock() < end; });
  if (!result) return {0, say(kProgramSlow, seconds), Mark::State::unmarked, say(kProgramSlow, seconds)};
  if (const Json* error = result->find("error"))
    return {.reason = say(kProgramFails, short_failure(*error)), .remark = say(kProgramStopped)};
  if (const Json* doubt = result->find("doubt")) {
    const UserText why = say(kLabInDoubt, short_failure(*doubt));
    return {0, why, Mark::State::unmarked, why};
  }
  return {.share = static_cast<double>(result->find("earned")->integer()) /
                   static_cast<double>(result->find("all")->integer()),
          .reason = unpacked(*result->find("reason")),
          .feedback = (*result)["feedback"]};
}

}  // namespace netsplit::grading
