#include "sim/grading/lab_marks.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <variant>

#include "sim/base/say.hpp"
#include "sim/grading/packed_marks.hpp"
#include "sim/labs/limits.hpp"
#include "sim/labs/result.hpp"
#include "sim/words/words.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kLabInDoubt{
    "not marked, because the lab may be at fault. Try it with a known solution: {}",
    "sin calificar, porque el error puede ser de la práctica. Pruébela con una solución conocida: {}"};
constexpr Text kLabMisfit{"not marked, because the program does not fit the lab: {}",
                          "sin calificar, porque el programa no encaja en la práctica: {}"};
constexpr Text kWhichProgram{
    "not marked: several files are whole programs: {}. Keep one, or put it at the top as {}",
    "sin calificar: varios archivos son programas completos: {}. Deje solo uno, o póngalo en la raíz con el nombre {}"};
constexpr Text kOtherPrograms{"several files are whole programs: {}. The marked one is {}",
                              "varios archivos son programas completos: {}. Se ha calificado {}"};
constexpr Text kOtherProgram{"the marked program is {}, because {} does not start by itself",
                             "se ha calificado {}, porque {} no arranca por sí solo"};
constexpr Text kOtherBelow{"several files can be the second program. The marked one is {}",
                           "varios archivos pueden ser el segundo programa. Se ha calificado {}"};
constexpr Text kSeeFirstStage{"see stage 1", "véase la fase 1"};

/// Each start can take 30 s.
constexpr std::size_t kMostStartedFiles = 20;

struct StageMarks {
  /// One for each stage.
  std::vector<Mark> marks;
  /// "Passed 2 of 5 stages."
  UserText score;
};
/// The result of one submission. A single mark says why no stage counts.
using LabMarks = std::variant<StageMarks, Mark>;

/// The files that declare a protocol.
struct WholePrograms {
  /// Those with the name that a stage puts below, and the others. The likeliest file comes first.
  std::vector<std::string> below, main;
  /// The errors of the files that do not start.
  Problems errors;
};

Mark unmarked(const UserText& why) { return {0, why, Mark::State::unmarked, why}; }

bool has_skeleton_name(const std::string& file, const labs::Lab& lab) {
  const std::filesystem::path path(file);
  return path.filename() == labs::skeleton_file(lab.name, path.extension().string());
}

/// A file with the skeleton's name comes first. Throws BadInput if no main program starts.
WholePrograms whole_programs(const labs::Lab& lab, const std::vector<SourceFile>& files,
                             const Sandbox& sandbox) {
  std::vector<const SourceFile*> candidates;
  for (const SourceFile& file : files)
    if (programs::language_of(std::filesystem::path(file.path).extension().string()) != nullptr)
      candidates.push_back(&file);
  std::ranges::sort(candidates, std::greater(), [&](const SourceFile* file) {
    return std::tuple(has_skeleton_name(file->path, lab), file->text.size(), std::string_view(file->path));
  });
  // A student may hand in a file, and a ZIP file with its copy.
  const auto is_copy = [](const SourceFile* one, const SourceFile* other) {
    return one->text == other->text;
  };
  candidates.erase(std::unique(candidates.begin(), candidates.end(), is_copy), candidates.end());
  candidates.resize(std::min(candidates.size(), kMostStartedFiles));
  WholePrograms whole;
  for (const SourceFile* const file : candidates) try {
      const LoadedPrograms started = programs::start_programs({sandbox.command(file->path)}, {});
      (lab.has_below(started.front().name) ? whole.below : whole.main).push_back(file->path);
    } catch (const BadInput& error) {
      const UserText why = error.problems().sorted().front().message;
      whole.errors.add(
          {.message = candidates.size() == 1 ? why : joined(both(printable(file->path)), ": ", why)});
    }
  INVARIANT(!candidates.empty(), "a submission has a program");
  if (whole.main.empty() && whole.errors.has_errors()) throw BadInput(std::move(whole.errors));
  // The attempt then says that it does not fit.
  if (whole.main.empty()) whole.main.swap(whole.below);
  return whole;
}

LabMarks stage_marks(const labs::Lab& lab, const labs::AttemptOptions& options) try {
  const labs::Attempt attempt = labs::attempt(lab, options);
  if (attempt.feedback && attempt.feedback->has_check_crashed) {
    UserText verdict;
    for (const UserText& sentence : attempt.feedback->verdict) verdict = joined(verdict, " ", sentence);
    return unmarked(say(kLabInDoubt, short_failure(packed(verdict))));
  }
  StageMarks result{{}, attempt.score};
  for (const labs::StageResult& stage : attempt.stages)
    result.marks.push_back(
        {stage.status == labs::StageResult::Status::passed ? 1.0 : 0.0, stage_feedback(stage, attempt, lab)});
  result.marks.front().remark = attempt.obstacle;
  Json& files = result.marks.front().feedback;
  files[kResultEnding] = to_report_json(result_json(lab, attempt, options.language));
  if (attempt.feedback)
    for (const auto& [ending, text] : files_of(*attempt.feedback, options.language))
      if (!text.empty()) files[ending] = text;
  return result;
} catch (const BadInput& error) {
  UserText all;
  for (const Problem& problem : error.problems().sorted()) all = joined(all, "; ", problem.message);
  return unmarked(say(kLabMisfit, short_failure(packed(all))));
}

/// Throws BadInput if no file starts.
LabMarks marks_in_sandbox(const labs::Lab& lab, const std::vector<SourceFile>& files, const Sandbox& sandbox,
                          labs::AttemptOptions options) {
  const WholePrograms found = whole_programs(lab, files, sandbox);
  const std::vector<std::string>& whole = found.main;
  std::vector<std::string> names;
  names.reserve(whole.size());
  for (const std::string& file : whole) names.push_back(shown(file, 80));
  const std::string listed = fmt::to_string(fmt::join(names, ", "));
  const auto is_named = [&](const std::string& file) { return has_skeleton_name(file, lab); };
  // A file in a deeper folder may be a backup.
  const auto is_higher = [&](const std::string& file) {
    return std::ranges::count(file, '/') < std::ranges::count(whole.front(), '/');
  };
  if (whole.size() > 1 &&
      (std::ranges::count_if(whole, is_named) != 1 || std::ranges::any_of(whole, is_higher)))
    return unmarked(say(kWhichProgram, listed,
                        labs::skeleton_file(lab.name, std::filesystem::path(whole[0]).extension().string())));
  options.program = sandbox.command(whole.front());
  if (!found.below.empty()) options.below = sandbox.command(found.below.front());
  else if (found.errors.has_errors())
    options.below_error = short_failure(packed(found.errors.sorted().front().message));
  LabMarks result = stage_marks(lab, options);
  auto* const stages = std::get_if<StageMarks>(&result);
  UserText& remark = (stages != nullptr ? stages->marks.front() : std::get<Mark>(result)).remark;
  if (found.below.size() > 1) remark = joined(remark, "; ", say(kOtherBelow, shown(found.below.front(), 80)));
  if (whole.size() > 1) remark = joined(remark, "; ", say(kOtherPrograms, listed, names.front()));
  if (!is_named(whole.front()) && std::ranges::any_of(files, is_named, &SourceFile::path))
    remark = joined(remark, "; ",
                    say(kOtherProgram, names.front(),
                        shown(std::ranges::find_if(files, is_named, &SourceFile::path)->path, 80)));
  return result;
}

LabMarks lab_marks(const labs::Lab& lab, const std::vector<SourceFile>& files, std::uint64_t seed,
                   const ProgramRules& rules) {
  const Sandbox sandbox(files, rules, labs::allowed_seconds(lab));
  const auto done = sandbox.run([&] {
    const LabMarks result = marks_in_sandbox(lab, files, sandbox, {.seed = seed, .language = rules.language});
    const auto* const stages = std::get_if<StageMarks>(&result);
    if (stages == nullptr) return Json{{"marks", packed_marks({std::get<Mark>(result)})}};
    return Json{{"marks", packed_marks(stages->marks)}, {"score", packed(stages->score)}};
  });
  if (const auto* const failure = std::get_if<Mark>(&done)) return *failure;
  const Json &json = std::get<Json>(done), &marks = *json.find("marks");
  if (json.find("score") == nullptr) return unpacked_mark(marks, 0);
  StageMarks result{{}, unpacked(*json.find("score"))};
  for (std::size_t m = 0; m < marks.items().size(); ++m) result.marks.push_back(unpacked_mark(marks, m));
  return result;
}

/// The mark of a program without stages stands for all of them.
std::vector<Mark> for_all_stages(Mark mark, const labs::Lab& lab, Language language) {
  const auto points = mark.state == Mark::State::marked ? std::optional<std::int64_t>(0) : std::nullopt;
  mark.feedback[kResultEnding] = to_report_json(result_without_runs(lab, points, mark.reason, language));
  mark.remark = mark.reason;
  std::vector<Mark> marks(lab.stages.size(), {0, say(kSeeFirstStage), mark.state});
  marks.front() = std::move(mark);
  return marks;
}

void check_interpreters(const std::vector<LabSubmission>& submissions, const ProgramRules& rules) {
  std::set<std::string> extensions;
  for (const LabSubmission& submission : submissions)
    for (const SourceFile& file : submission.files)
      extensions.insert(std::filesystem::path(file.path).extension().string());
  for (const std::string& extension : extensions) check_interpreter(extension, rules);
}

}  // namespace

Mark whole_lab_mark(const std::string& lab_file, const std::vector<SourceFile>& files, std::uint64_t seed,
                    const ProgramRules& rules) {
  const labs::Lab lab = labs::read_lab(lab_file);
  const LabMarks marked = lab_marks(lab, files, seed, rules);
  if (const auto* const only = std::get_if<Mark>(&marked)) return *only;
  const auto& result = std::get<StageMarks>(marked);
  double earned = 0;
  for (std::size_t s = 0; s < lab.stages.size(); ++s)
    earned += result.marks[s].share * static_cast<double>(lab.stages[s].points);
  Mark whole{.share = earned / std::max(static_cast<double>(lab.points()), 1.0), .reason = result.score};
  const auto failed = std::ranges::find(result.marks, 0.0, &Mark::share);
  if (failed == result.marks.end()) return whole;
  const auto stage = static_cast<std::size_t>(failed - result.marks.begin());
  whole.reason = joined(whole.reason, fmt::format(" ✘ {} ", stage + 1),
                        joined(lab.stages[stage].title, ". ", failed->reason));
  whole.feedback = result.marks.front().feedback;
  return whole;
}

Marks mark_lab(const labs::Lab& lab, const std::vector<LabSubmission>& submissions, std::uint64_t seed,
               const ProgramRules& rules, const Crew& crew, std::optional<std::size_t> only) {
  check_interpreters(submissions, rules);
  const std::size_t first = only.value_or(0), count = only ? 1 : submissions.size();
  const std::vector<Json> results = crew.map(count, [&](std::size_t task) {
    const LabSubmission& own = submissions[first + task];
    const LabMarks result =
        own.files.empty() ? LabMarks{unmarked(own.defect)} : lab_marks(lab, own.files, seed, rules);
    const auto* const stages = std::get_if<StageMarks>(&result);
    return packed_marks(stages != nullptr ? stages->marks
                                          : for_all_stages(std::get<Mark>(result), lab, rules.language));
  });
  Marks marks{.name = lab.name, .is_lab = true};
  for (const labs::Stage& stage : lab.stages)
    marks.items.push_back({marks.items.size() + 1, stage.title, static_cast<double>(stage.points)});
  for (std::size_t i = 0; i < count; ++i) {
    const LabSubmission& own = submissions[first + i];
    Marks::Student student{.number = first + i + 1, .person = own.person, .remarks = own.remarks};
    const auto is_namesake = [&](const LabSubmission& other) { return other.person.name == own.person.name; };
    if (!own.person.participant.empty() && std::ranges::count_if(submissions, is_namesake) > 1)
      student.person.name += " (" + own.person.participant + ")";
    for (std::size_t s = 0; s < lab.stages.size(); ++s) {
      student.marks.push_back(unpacked_mark(results[i], s));
      student.points += student.marks.back().share * marks.items[s].points;
    }
    if (const UserText& remark = student.marks.front().remark; !remark.empty())
      student.remarks.push_back(remark);
    marks.students.push_back(std::move(student));
  }
  return marks;
}

}  // namespace netsplit::grading
