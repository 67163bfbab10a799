#include "sim/course/progress.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>

#include "sim/base/ascii.hpp"
#include "sim/course/words.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::course {
namespace {

constexpr std::int64_t kProgressFormat = 1;

/// Empty unless the variable has an absolute path, as the XDG Base Directory Specification demands.
std::filesystem::path folder_in(const char* variable) {
  const char* value = std::getenv(variable);
  return value != nullptr && value[0] == '/' ? value : "";
}

Guesses guesses_in(const Json& object) {
  Guesses guesses;
  if (object.is_object())
    for (const JsonMember& member : object.members())
      if (member.value.is_string()) guesses[member.key] = member.value.text();
  return guesses;
}

}  // namespace

void Progress::begin(const Lesson& next) {
  if (lesson == next.name) return;
  if (done.contains(next.name)) guesses.erase(next.name);
  lesson = next.name;
  at = Duration{0};
}

void Progress::finish(const Lesson& finished) {
  done.insert(finished.name);
  if (lesson != finished.name) return;
  lesson.clear();
  at = Duration{0};
}

const Lesson* Progress::next_in(const Course& course) const {
  if (const Lesson* begun = course.find(lesson)) return begun;
  const auto is_done = [this](const Lesson& one) { return done.contains(one.name); };
  const auto after_last = std::find_if(course.lessons.rbegin(), course.lessons.rend(), is_done).base();
  if (after_last != course.lessons.end()) return &*after_last;
  const auto skipped = std::find_if_not(course.lessons.begin(), course.lessons.end(), is_done);
  return skipped == course.lessons.end() ? nullptr : &*skipped;
}

Text Progress::heading_for(const Lesson& next) const {
  return next.name == lesson ? words::stopped_here : done.empty() ? words::begin_here : words::up_next;
}

std::size_t Progress::done_in(const Course& course) const {
  std::size_t count = 0;
  for (const Lesson& one : course.lessons) count += done.count(one.name);
  return count;
}

std::int64_t Progress::minutes_left_in(const Course& course) const {
  std::int64_t minutes = 0;
  for (const Lesson& one : course.lessons) minutes += done.contains(one.name) ? 0 : one.minutes;
  return minutes;
}

std::string progress_file(const Course& course) {
  std::filesystem::path folder = folder_in("XDG_STATE_HOME");
  if (const auto home = folder_in("HOME"); folder.empty() && !home.empty())
    folder = home / ".local" / "state";
  if (folder.empty()) return {};
  // A file name has at most 255 bytes.
  constexpr std::size_t kLongestName = 80;
  std::string name;
  for (const char c : course.name.substr(0, kLongestName))
    name += is_letter(c) || is_digit(c) || c == '-' ? std::string(1, c)
                                                    : fmt::format("%{:02X}", static_cast<unsigned char>(c));
  return (folder / "netsplit" / "courses" / (name + ".json")).string();
}

Progress read_progress(const std::string& file) {
  Problems ignored;
  const auto tree = file.empty() ? std::nullopt : read_json_file(file, ignored);
  Progress progress;
  if (!tree) return progress;
  if (const Json* done = tree->find("done"); done != nullptr && done->is_array())
    for (const Json& name : done->items())
      if (name.is_string()) progress.done.insert(name.text());
  if (const Json* lesson = tree->find("lesson"); lesson != nullptr && lesson->is_string())
    progress.lesson = lesson->text();
  if (const Json* at = tree->find("at-ns"); at != nullptr && at->is_integer())
    progress.at = Duration{std::max<std::int64_t>(at->integer(), 0)};
  if (const Json* answers = tree->find("answers"); answers != nullptr && answers->is_object())
    for (const JsonMember& lesson : answers->members())
      progress.guesses[lesson.key] = guesses_in(lesson.value);
  return progress;
}

void write_progress(const std::string& file, const Progress& progress) {
  if (file.empty()) return;
  Json done = Json::array(), answers = Json::object();
  for (const std::string& name : progress.done) done.push(name);
  for (const auto& [lesson, guesses] : progress.guesses)
    for (const auto& [question, guess] : guesses) answers[lesson][question] = guess;
  const Json tree{{"format", kProgressFormat},
                  {"done", done},
                  {"lesson", progress.lesson},
                  {"at-ns", progress.at.count()},
                  {"answers", answers}};
  // write_file() reports a folder that could not be made.
  std::error_code ignored;
  std::filesystem::create_directories(std::filesystem::path(file).parent_path(), ignored);
  write_file(file, to_pretty_json(tree) + "\n");
}

}  // namespace netsplit::course
