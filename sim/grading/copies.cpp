#include "sim/grading/copies.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "sim/base/say.hpp"
#include "sim/course/csv.hpp"
#include "sim/grading/source_shape.hpp"
#include "sim/scenario/saved_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kEqualPrograms{
    "apart from names and comments, {} equals a file of {}. This costs no points",
    "salvo por los nombres y los comentarios, {} es igual a un archivo de {}. Esto no resta puntos"};
constexpr Text kEqualToSolution{
    "apart from names and comments, {} equals the public solution {}. This costs no points",
    "salvo por los nombres y los comentarios, {} es igual a la solución pública {}. Esto no resta puntos"};
constexpr Text kMoreOwners{"{} and {} more", "{} y {} más"};

struct HandedFile {
  /// The position of its submission.
  std::size_t owner = 0;
  std::string path;
  /// It has a part in the mark.
  bool is_used = false;
};

/// An autograder has no such file, and marks a single program.
Json solution_shapes() {
  constexpr std::size_t kLargestShapes = 100'000;
  const auto text = saved_text(programs::programs_folder() + "/" + kSolutionShapes, kLargestShapes);
  const Json shapes = json_or_text(text.value_or("{}"));
  return shapes.is_object() ? shapes : Json::object();
}

/// A submission has at most one file in each list.
std::map<std::uint64_t, std::vector<HandedFile>> files_by_shape(
    const std::vector<LabSubmission>& submissions, const std::vector<std::vector<std::string>>& unused) {
  std::map<std::uint64_t, std::vector<HandedFile>> all;
  for (std::size_t owner = 0; owner < submissions.size(); ++owner)
    for (const SourceFile& file : submissions[owner].files) {
      const auto shape = is_program(file) ? shape_of(file) : std::nullopt;
      if (!shape) continue;
      std::vector<HandedFile>& equal = all[*shape];
      const HandedFile handed{owner, file.path, !std::ranges::contains(unused[owner], file.path)};
      if (equal.empty() || equal.back().owner != owner) equal.push_back(handed);
      else if (!equal.back().is_used) equal.back() = handed;
    }
  return all;
}

/// The owners of the other files. Empty if there are none.
UserText other_owners(std::size_t owner, const std::vector<HandedFile>& files,
                      const std::vector<LabSubmission>& submissions) {
  constexpr std::size_t kMostNames = 5;
  std::vector<std::string> names;
  std::size_t more = 0;
  for (const HandedFile& file : files) {
    // Twins are neighbours, and have their own remark.
    const bool is_twin = submissions[owner].has_twin && submissions[file.owner].has_twin &&
                         (file.owner + 1 == owner || owner + 1 == file.owner);
    if (file.owner == owner || is_twin) continue;
    if (names.size() < kMostNames) names.push_back(printable(submissions[file.owner].person.name));
    else ++more;
  }
  const UserText listed = both(fmt::to_string(fmt::join(names, ", ")));
  return more == 0 ? listed : say(kMoreOwners, listed, more);
}

}  // namespace

std::vector<std::vector<UserText>> remarks_on_copies(const std::vector<LabSubmission>& submissions,
                                                     const std::vector<std::vector<std::string>>& unused) {
  const Json solutions = solution_shapes();
  std::vector<std::vector<UserText>> remarks(submissions.size());
  for (const auto& [shape, files] : files_by_shape(submissions, unused)) {
    const auto solution =
        std::ranges::find(solutions.members(), Json(fmt::format("{:016x}", shape)), &JsonMember::value);
    for (const HandedFile& file : files) {
      if (!file.is_used) continue;
      if (solution != solutions.members().end())
        remarks[file.owner].push_back(say(kEqualToSolution, shown(file.path, 80), printable(solution->key)));
      else if (const UserText others = other_owners(file.owner, files, submissions); !others.empty())
        remarks[file.owner].push_back(say(kEqualPrograms, shown(file.path, 80), others));
    }
  }
  return remarks;
}

}  // namespace netsplit::grading
