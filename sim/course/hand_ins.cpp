#include "sim/course/hand_ins.hpp"

#include <algorithm>
#include <tuple>

#include "sim/course/stored_files.hpp"

namespace netsplit::course {

std::vector<HandIn> read_hand_ins(const std::vector<std::string>& places) {
  std::vector<HandIn> files;
  const auto add = [&](const StoredFile& stored) {
    HandIn file{stored.path, stored.inner_path, stored.modified};
    if (!stored.error) {
      file.rows = read_answer_text(stored.text, file.path, file.problems);
      file.is_blank = stored.text.find_first_not_of(",;\" \t\r\n") == std::string::npos;
    } else if (stored.error->kind == ReadError::Kind::too_large) {
      read_answer_text(std::nullopt, file.path, file.problems);
    } else {
      file.error = stored.error;
      file.legible = stored.text;
      std::erase(file.legible, '\0');
      file.problems.add(problem_of(file.path, *stored.error, Severity::warning));
    }
    files.push_back(std::move(file));
  };
  for (const std::string& place : places) visit_files(place, {}, add);
  std::ranges::sort(files, {}, [](const HandIn& file) {
    return std::tuple(file.modified, file.path.size() - file.path.rfind('/'), std::string_view(file.path));
  });
  const auto is_same = [](const HandIn& a, const HandIn& b) { return a.path == b.path; };
  files.erase(std::unique(files.begin(), files.end(), is_same), files.end());
  return files;
}

}  // namespace netsplit::course
