// Marks the program of an exercise with hidden seeds.

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/course/handout.hpp"
#include "sim/grading/lab_marks.hpp"
#include "sim/grading/marking.hpp"
#include "sim/grading/sandbox.hpp"
#include "sim/programs/load.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/words.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kProgramSkipped{"not marked: add --programs to run it",
                               "sin calificar: añada --programs para ejecutarlo"};
constexpr Text kProgramUnfit{"this is not a program in Python, Elixir or Java of at most 30 kB",
                             "esto no es un programa en Python, Elixir o Java de 30 kB como máximo"};
constexpr Text kProgramUnused{"the scenario does not use a program of this name",
                              "el escenario no usa un programa con este nombre"};
constexpr Text kSeedsFailed{"fails with {0} of {1} seeds", "falla con {0} de {1} semillas"};
constexpr Text kNeeded{"{}; without it, there are no points", "{}; sin ella no hay puntos"};

constexpr int kHiddenSeeds = 5, kProgramSeconds = 120;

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
      failures[e] += simulation.judge().judgements()[e].as_stated ? 0 : 1;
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
        std::ranges::contains(std::get<course::Programming>(exercise.kind).needs, spec.name);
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

}  // namespace

Mark mark_program(const course::Exercise& exercise, const course::GivenAnswer& program,
                  const ProgramRules& rules) {
  // A spreadsheet may have doubled the line ends.
  if (programs::language_of(program.option_id) == nullptr ||
      program.answer.en.size() > 2 * course::kLargestProgram)
    return {.reason = say(kProgramUnfit), .remark = say(kProgramUnfit)};
  if (rules.mode == ProgramRules::Mode::skip) return {0, say(kProgramSkipped), Mark::State::unmarked};
  const std::vector<SourceFile> files{{"program" + program.option_id, program.answer.en}};
  if (const std::string lab = lab_file_of(exercise); !lab.empty())
    return whole_lab_mark(lab, files, exercise.run.overrides.seed.value_or(1), rules);
  const Sandbox sandbox(files, rules, kProgramSeconds);
  const auto result = sandbox.run([&] { return judge_program(exercise, sandbox.command(files[0].path)); });
  if (const auto* const failure = std::get_if<Mark>(&result)) return *failure;
  const Json& judged = std::get<Json>(result);
  return {.share = static_cast<double>(judged.find("earned")->integer()) /
                   static_cast<double>(judged.find("all")->integer()),
          .reason = unpacked(*judged.find("reason"))};
}

}  // namespace netsplit::grading
