#include "sim/course/progress_file.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iterator>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/base/typed_time.hpp"
#include "sim/trace/output_file.hpp"
#include "sim/words/words.hpp"

namespace netsplit::course {
namespace {

constexpr Text kProgressUnsaved{"your progress is not saved: {}", "no se guarda su progreso: {}"};
constexpr Text kProgressUnreadable{"{} cannot be read. Check its permissions, or move it away",
                                   "no se puede leer {}. Revise sus permisos o cámbielo de sitio"};
constexpr Text kProgressNewer{"a newer netsplit wrote {}. Use that version",
                              "{} es de un netsplit más reciente. Use esa versión"};
constexpr Text kProgressDamaged{
    "your progress file was damaged. netsplit recovered {0} {0:answer|answers}, and kept the old file as {1}",
    "su archivo de progreso estaba dañado. netsplit ha recuperado {0} {0:respuesta|respuestas} y ha guardado el archivo anterior como {1}"};

constexpr std::int64_t kProgressFormat = 2;

/// Empty unless the variable has an absolute path, as the XDG Base Directory Specification demands.
std::filesystem::path folder_in(const char* variable) {
  const char* value = std::getenv(variable);
  return value != nullptr && value[0] == '/' ? value : "";
}

/// Locks the folder, because writing replaces the file. Does nothing on a file system without locks.
class FolderLock {
 public:
  explicit FolderLock(const std::string& file)
      : folder_(open(std::filesystem::path(file).parent_path().c_str(), O_RDONLY | O_CLOEXEC)) {
    if (folder_ >= 0) flock(folder_, LOCK_EX);
  }
  ~FolderLock() {
    if (folder_ >= 0) close(folder_);
  }
  FolderLock(const FolderLock&) = delete;
  FolderLock& operator=(const FolderLock&) = delete;

 private:
  int folder_;
};

/// The longest beginning of a broken JSON text that is valid once its brackets are closed. Null if there is
/// none. O(n log n).
Json readable_beginning(const std::string& text) {
  std::vector<std::pair<std::size_t, std::string>> ends;
  std::string closers;
  bool is_quoted = false;
  for (std::size_t i = 0; i < text.size() && closers.size() < Json::kDeepest; ++i) {
    const char c = text[i];
    if (c == '"') is_quoted = !is_quoted;
    if (is_quoted && c == '\\') ++i;
    if (is_quoted) continue;
    if (c == '{' || c == '[') closers.insert(0, 1, c == '{' ? '}' : ']');
    if (c == ',') ends.emplace_back(i, closers);
    if (c == '}' || c == ']') ends.emplace_back(i + 1, closers.erase(0, 1));
  }
  const auto read = [&](const auto& end) {
    Problems ignored;
    return read_json(text.substr(0, end.first) + end.second, "", ignored).value_or(Json());
  };
  const auto broken =
      std::partition_point(ends.begin(), ends.end(), [&](const auto& end) { return read(end).is_object(); });
  return broken == ends.begin() ? Json() : read(*std::prev(broken));
}

/// Reads formats 1 and 2, and notes whether it had to leave anything out.
class ProgressReader {
 public:
  Progress read(const Json& root) {
    Progress progress;
    if (!has_keys(root, {"format", "done", "lesson", "at-ns", "answers", "attempts"})) return progress;
    if (const Json* done = find(root, "done", JsonKind::array))
      for (const Json& lesson : done->items())
        if (expect(lesson.is_string())) progress.done.insert(lesson.text());
    progress.lesson = word(root, "lesson");
    progress.at = time_in(root);
    if (const Json* attempts = find(root, "attempts", JsonKind::object))
      for (const JsonMember& lesson : attempts->members())
        progress.attempts[lesson.key] = answers_in(lesson.value);
    if (const Json* answers = find(root, "answers", JsonKind::object))
      for (const JsonMember& lesson : answers->members()) {
        // Format 1 has the answers of unfinished lessons here too.
        const bool is_attempt = lesson.value.is_object() &&
                                (!progress.done.contains(lesson.key) || progress.lesson == lesson.key);
        (is_attempt ? progress.attempts : progress.answers)[lesson.key] = answers_in(lesson.value);
      }
    return progress;
  }
  bool is_whole() const { return is_whole_; }
  std::size_t answers() const { return answers_; }

 private:
  bool expect(bool condition) {
    is_whole_ = is_whole_ && condition;
    return condition;
  }
  /// Whether it is an object. An unknown key counts as damage, because the next write would drop it.
  bool has_keys(const Json& object, std::initializer_list<std::string_view> keys) {
    if (!expect(object.is_object())) return false;
    for (const JsonMember& member : object.members()) expect(std::ranges::contains(keys, member.key));
    return true;
  }
  const Json* find(const Json& object, std::string_view key, JsonKind kind) {
    const Json* value = object.find(key);
    return value != nullptr && expect(value->kind() == kind) ? value : nullptr;
  }
  std::string word(const Json& object, std::string_view key) {
    const Json* value = find(object, key, JsonKind::string);
    return value == nullptr ? std::string() : value->text();
  }
  UserText text(const Json& object, std::string_view key) {
    const Json* value = object.find(key);
    return value != nullptr && value->is_object() ? UserText{word(*value, "en"), word(*value, "es")}
                                                  : both(word(object, key));
  }
  Duration time_in(const Json& object) {
    const Json* at = find(object, "at-ns", JsonKind::number);
    return Duration{at != nullptr && expect(at->is_integer() && at->integer() >= 0) ? at->integer() : 0};
  }

  Answers answers_in(const Json& lesson) {
    Answers answers;
    if (lesson.is_object()) {
      for (const JsonMember& member : lesson.members())
        if (expect(member.value.is_string())) answers.push_back(first_format_answer(member));
    } else if (expect(lesson.is_array())) {
      for (const Json& item : lesson.items())
        if (GivenAnswer given = answer(item); expect(!given.answer.empty()))
          answers.push_back(std::move(given));
    }
    answers_ += answers.size();
    return answers;
  }
  /// "10s Is the server up?": "yes"
  GivenAnswer first_format_answer(const JsonMember& member) {
    const std::size_t space = member.key.find(' ');
    const auto at = read_time(member.key.substr(0, space));
    return {.at = expect(at.has_value()) ? at.value() : Duration{0},
            .question = both(member.key.substr(space + 1)),
            .answer = both(member.value.text())};
  }
  GivenAnswer answer(const Json& item) {
    has_keys(item, {"id", "option", "at-ns", "question", "answer", "run", "right-answer", "is-right"});
    const Json* verdict = find(item, "is-right", JsonKind::boolean);
    return {.question_id = word(item, "id"),
            .option_id = word(item, "option"),
            .at = time_in(item),
            .question = text(item, "question"),
            .answer = text(item, "answer"),
            .run = read_fingerprint(word(item, "run")),
            .right_answer = text(item, "right-answer"),
            .is_right = verdict == nullptr ? std::nullopt : std::optional(verdict->boolean())};
  }

  bool is_whole_ = true;
  std::size_t answers_ = 0;
};

Json answers_json(const std::map<std::string, Answers>& by_lesson) {
  Json all = Json::object();
  for (const auto& [lesson, answers] : by_lesson)
    for (const GivenAnswer& given : answers) {
      Json item{{"at-ns", given.at.count()}};
      const auto add = [&item](const char* key, const UserText& text) {
        const std::string &en = text.in(Language::english), &es = text.in(Language::spanish);
        if (!text.empty()) item.add(key, en == es ? Json(en) : Json{{"en", en}, {"es", es}});
      };
      add("id", both(given.question_id));
      add("option", both(given.option_id));
      if (given.run) item.add("run", hex_groups(*given.run));
      if (given.is_right) item.add("is-right", *given.is_right);
      add("question", given.question);
      add("answer", given.answer);
      add("right-answer", given.right_answer);
      all[lesson].push(std::move(item));
    }
  return all;
}

void write_progress(const std::string& path, const Progress& progress) {
  const Json tree{{"format", kProgressFormat},
                  {"done", std::vector<std::string>(progress.done.begin(), progress.done.end())},
                  {"lesson", progress.lesson},
                  {"at-ns", progress.at.count()},
                  {"answers", answers_json(progress.answers)},
                  {"attempts", answers_json(progress.attempts)}};
  write_file(path, to_pretty_json(tree) + "\n");
}

std::string unused_copy_path(const std::string& path) {
  std::string copy = path + ".damaged";
  std::error_code none;
  for (int n = 2; std::filesystem::exists(copy, none); ++n) copy = fmt::format("{}.damaged-{}", path, n);
  return copy;
}

}  // namespace

std::string progress_path(const Course& course) {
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

ProgressFile::ProgressFile(std::string path, Warn warn) : path_(std::move(path)), warn_(std::move(warn)) {
  const FolderLock lock(path_);
  read();
}

void ProgressFile::update(const std::function<void(Progress&)>& change) {
  // write_file() reports a folder that could not be made.
  std::error_code ignored;
  std::filesystem::create_directories(std::filesystem::path(path_).parent_path(), ignored);
  const FolderLock lock(path_);
  read();
  change(progress_);
  try {
    if (!path_.empty()) write_progress(path_, progress_);
  } catch (const OutputError& error) {
    stop_saving(error.message());
  }
}

void ProgressFile::read() {
  std::error_code none;
  if (!std::filesystem::exists(path_, none)) return;
  const auto bytes = read_file(path_, {kLargestFile});
  if (!bytes) return stop_saving(say(kProgressUnreadable, printable(path_)));
  const std::string text = decode_damaged_text(*bytes);
  Problems problems;
  auto root = read_json(text, path_, problems);
  if (!root) root = readable_beginning(text);
  ProgressReader reader;
  progress_ = reader.read(*root);
  if (const Json* format = root->find("format");
      format != nullptr && format->is_integer() && format->integer() > kProgressFormat)
    return stop_saving(say(kProgressNewer, printable(path_)));
  if (reader.is_whole() && !problems.has_errors() && decode_text(*bytes)) return;
  try {
    const std::string copy = unused_copy_path(path_);
    write_file(copy, *bytes);
    warn_(say(kProgressDamaged, reader.answers(), printable(copy)));
    write_progress(path_, progress_);
  } catch (const OutputError& error) {
    stop_saving(error.message());
  }
}

void ProgressFile::stop_saving(const UserText& why) {
  path_.clear();
  warn_(say(kProgressUnsaved, why));
}

}  // namespace netsplit::course
