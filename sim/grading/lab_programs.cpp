#include "sim/grading/lab_programs.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <tuple>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/course/csv.hpp"
#include "sim/grading/source_shape.hpp"
#include "sim/scenario/saved_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kWhichProgram{
    "not marked: several files declare the protocol of this lab: {}. Keep one, or put it at the top as {}",
    "sin calificar: varios archivos declaran el protocolo de esta práctica: {}. Deje solo uno, o póngalo en la raíz con el nombre {}"};
constexpr Text kNoLabProtocol{"not marked: no file declares the protocol of this lab. {}",
                              "sin calificar: ningún archivo declara el protocolo de esta práctica. {}"};
constexpr Text kFileDeclares{"{} declares {}", "{} declara {}"};
constexpr Text kOtherPrograms{
    "several files declare the protocol of this lab: {}. The marked one is {}",
    "varios archivos declaran el protocolo de esta práctica: {}. Se ha calificado {}"};
constexpr Text kOtherProgram{"the marked program is {}, because {} does not start by itself",
                             "se ha calificado {}, porque {} no arranca por sí solo"};
constexpr Text kOnlySkeleton{"the only program for this lab is the untouched skeleton {}",
                             "el único programa de esta práctica es el esqueleto sin tocar, {}"};
constexpr Text kOtherBelow{"several files can be the second program. The marked one is {}",
                           "varios archivos pueden ser el segundo programa. Se ha calificado {}"};

/// Each start can take 30 s.
constexpr std::size_t kMostStartedFiles = 20;
constexpr std::size_t kShownPath = 80;

/// The files of a submission by what they do when they start. In each list, the likeliest file comes first.
struct StartedFiles {
  struct Failure {
    std::string path;
    UserText why;
    /// The lines of a compiler's errors. May be empty.
    std::string output;
  };
  std::vector<std::string> main, below;
  /// Those for other labs.
  std::vector<std::string> foreign;
  /// Lists the name that each file declares.
  UserText declarations;
  std::vector<Failure> failures;
};

std::string extension_of(const std::string& path) { return std::filesystem::path(path).extension().string(); }

/// Whether a folder of the path has the lab's name as a word, as "lab4-cart" has.
bool is_in_labs_folder(const std::string& path, const labs::Lab& lab) {
  std::string folders = "-" + lower_case(std::filesystem::path(path).parent_path().string()) + "-";
  std::ranges::replace_if(folders, [](char c) { return !is_letter(c) && !is_digit(c); }, '-');
  return folders.contains("-" + lab.name + "-");
}

/// How clearly a path names the lab: by a folder, and then by the skeleton's name.
std::pair<bool, bool> naming_of(const std::string& path, const labs::Lab& lab) {
  return {is_in_labs_folder(path, lab),
          std::filesystem::path(path).filename() == labs::skeleton_file(lab.name, extension_of(path))};
}

std::ptrdiff_t depth_of(const std::string& path) { return std::ranges::count(path, '/'); }

/// Whether the file is the skeleton of this lab or of a shipped one, apart from comments.
bool is_untouched(const SourceFile& file, const labs::Lab& lab) {
  const auto is_skeleton_of = [&](std::string_view name, const std::filesystem::path& lab_file) {
    const std::string path =
        (lab_file.parent_path() / labs::skeleton_file(name, extension_of(file.path))).string();
    const auto text = saved_text(path, labs::kLargestLabFile);
    return text && have_same_code(file, {path, *text});
  };
  return is_skeleton_of(lab.name, lab.file) ||
         std::ranges::any_of(labs::kShippedLabs, [&](std::string_view name) {
           return is_skeleton_of(name, labs::shipped_lab(name));
         });
}

/// Sorts the files, and keeps the likeliest ones.
void rank_candidates(std::vector<const SourceFile*>& files, const labs::Lab& lab) {
  const std::vector<std::string> protocols = lab.protocols();
  const auto rank = [&](const SourceFile* file) {
    const auto is_mentioned = [&](const std::string& name) { return file->text.contains(name); };
    return std::tuple(naming_of(file->path, lab), std::ranges::any_of(protocols, is_mentioned),
                      -depth_of(file->path), file->text.size(), std::string_view(file->path));
  };
  std::ranges::sort(files, std::greater(), rank);
  // A student may hand in a file, and a ZIP file with its copy.
  const auto is_copy = [](const SourceFile* one, const SourceFile* other) {
    return one->text == other->text;
  };
  files.erase(std::unique(files.begin(), files.end(), is_copy), files.end());
  files.resize(std::min(files.size(), kMostStartedFiles));
}

StartedFiles start_files(const std::vector<const SourceFile*>& files, const labs::Lab& lab,
                         const Sandbox& sandbox) {
  const std::vector<std::string> protocols = lab.protocols();
  StartedFiles started;
  for (const SourceFile* const file : files) try {
      const LoadedProgram program = programs::start_programs({sandbox.command(file->path)}, {}).front();
      started.declarations =
          joined(started.declarations, ", ", say(kFileDeclares, shown(file->path, kShownPath), program.name));
      if (lab.has_below(program.name)) started.below.push_back(file->path);
      // A strategy is a parameter, so no stack names it.
      else if (program.strategy || std::ranges::contains(protocols, program.name))
        started.main.push_back(file->path);
      else started.foreign.push_back(file->path);
    } catch (const BadInput& error) {
      const UserText why = error.problems().sorted().front().message;
      const auto* const detailed = dynamic_cast<const programs::StartFailed*>(&error);
      started.failures.push_back({file->path,
                                  files.size() == 1 ? why : joined(both(printable(file->path)), ": ", why),
                                  detailed != nullptr ? detailed->output : ""});
    }
  return started;
}

/// Requires that no file is the main program.
Mark lack_of_main(const StartedFiles& started) {
  if (started.failures.empty()) return unmarked(say(kNoLabProtocol, started.declarations));
  UserText reasons;
  std::string output;
  for (const StartedFiles::Failure& failure : started.failures) {
    reasons = joined(reasons, "; ", failure.why);
    output += failure.output;
  }
  Mark mark = mark_of_error(packed(reasons));
  if (!output.empty()) mark.feedback[kErrorsEnding] = output;
  return mark;
}

/// Requires a main program.
std::variant<ChosenPrograms, Mark> choose_among(const StartedFiles& started, const labs::Lab& lab) {
  const std::string& first = started.main.front();
  std::vector<std::string> names;
  names.reserve(started.main.size());
  for (const std::string& path : started.main) names.push_back(shown(path, kShownPath));
  const std::string listed = fmt::to_string(fmt::join(names, ", "));
  const auto is_rival = [&](const std::string& path) {
    // A file in a deeper folder may be a backup.
    const auto own = naming_of(first, lab), other = naming_of(path, lab);
    if (other != own) return other.first == own.first && depth_of(path) < depth_of(first);
    const bool is_below_first =
        path.starts_with(first.substr(0, first.rfind('/') + 1)) && depth_of(path) > depth_of(first);
    return own == std::pair(false, false) || !is_below_first;
  };
  if (std::any_of(started.main.begin() + 1, started.main.end(), is_rival))
    return unmarked(say(kWhichProgram, listed, labs::skeleton_file(lab.name, extension_of(first))));
  ChosenPrograms chosen{first};
  if (!started.below.empty()) chosen.below = started.below.front();
  else if (!started.failures.empty())
    chosen.below_error = short_failure(packed(started.failures.front().why));
  if (started.below.size() > 1) chosen.remark = say(kOtherBelow, shown(chosen.below, kShownPath));
  if (names.size() > 1)
    chosen.remark = joined(chosen.remark, "; ", say(kOtherPrograms, listed, names.front()));
  if (!started.failures.empty() && naming_of(started.failures.front().path, lab).second &&
      !naming_of(first, lab).second)
    chosen.remark =
        joined(chosen.remark, "; ",
               say(kOtherProgram, names.front(), shown(started.failures.front().path, kShownPath)));
  return chosen;
}

}  // namespace

ProgramChoice choose_programs(const labs::Lab& lab, const std::vector<SourceFile>& files,
                              const Sandbox& sandbox) {
  std::vector<const SourceFile*> written, skeletons;
  for (const SourceFile& file : files)
    if (is_program(file)) (is_untouched(file, lab) ? skeletons : written).push_back(&file);
  INVARIANT(!written.empty() || !skeletons.empty(), "a submission has a program");
  rank_candidates(written, lab);
  StartedFiles started = start_files(written, lab, sandbox);
  bool is_bare = false;
  if (started.main.empty() && started.failures.empty()) {
    // A student who has written nothing for this lab gets the mark of its skeleton.
    std::vector<const SourceFile*> candidates = skeletons;
    rank_candidates(candidates, lab);
    const StartedFiles bare = start_files(candidates, lab, sandbox);
    is_bare = !bare.main.empty();
    if (is_bare) started.main = {bare.main.front()};
    else if (written.empty()) started = bare;
  }
  ProgramChoice choice{started.main.empty() ? lack_of_main(started) : choose_among(started, lab)};
  if (auto* const chosen = std::get_if<ChosenPrograms>(&choice.result); chosen != nullptr && is_bare)
    chosen->remark = say(kOnlySkeleton, shown(chosen->main, kShownPath));
  for (const SourceFile* const file : skeletons) choice.unused.push_back(file->path);
  choice.unused.append_range(started.foreign);
  for (const std::vector<std::string>* const paths : {&started.main, &started.below})
    if (!paths->empty()) choice.unused.insert(choice.unused.end(), paths->begin() + 1, paths->end());
  return choice;
}

}  // namespace netsplit::grading
