#pragma once
// What the readers of a course's files share: lists, texts and runs.

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/course/course.hpp"
#include "sim/scenario/reading.hpp"

namespace netsplit::course {

/// Reads one JSON file of a course. Each function reports what is wrong, and then returns an empty value.
class FileReader : public Reading {
 public:
  FileReader(const std::string& file, Problems& problems);

  /// Calls `read` for each item of the list with this key, if the object has the key.
  void each(const ObjectReader& object, std::string_view key, const std::function<void(const Spot&)>& read);
  /// Has both languages: a text in one language serves for the other too. Empty if the key is missing.
  UserText text_at(const ObjectReader& object, std::string_view key);
  /// The same for a text that may have markup.
  UserText markup_at(const ObjectReader& object, std::string_view key);
  UserText read_markup(const Spot& spot);
  std::string word_at(const ObjectReader& object, std::string_view key);

  std::vector<std::string> words_at(const ObjectReader& object, std::string_view key);
  /// The path of a file that is named relative to this one.
  std::string beside(std::string name) const;
  /// The file of a scenario. Empty if there is none.
  std::string path_of(const std::string& name);

  /// The keys "scenario", "variant", "set" and "seed". Without "scenario", the run has that of `around`.
  Run read_run(const ObjectReader& object, const Run& around);

  /// Begins each message about the runs that are read from now on: `lesson 3 "shards"`.
  UserText owner;
  /// Ends each of these messages. May be empty.
  UserText advice;
  /// False in format 1, whose texts are all plain.
  bool has_markup = false;
  /// Names of files are relative to it. Default: the file's folder.
  std::string folder;

 private:
  std::string path_;
  Problems& all_;
  std::optional<std::vector<std::string>> shipped_;
};

/// Fills a missing language with the other one, so that the text can be joined with others.
UserText in_both_languages(const UserText& text);

/// These keys, and those of a run.
std::vector<KeyInfo> with_run_keys(std::initializer_list<KeyInfo> keys);

inline constexpr Text kNoLabFolder{"{} is neither a shipped lab nor a folder with a lab.json",
                                   "{} no es una práctica incluida ni una carpeta con un lab.json"};

struct LabFile {
  /// Empty if there is no such lab.
  std::string path;
  bool is_shipped = false;
};
LabFile find_lab(FileReader& reader, const std::string& name);

/// A JSON value as `--set` takes it.
std::string setting_text(const Json& value);

/// Requires the id and the run of the lesson.
void read_runs(FileReader& reader, const ObjectReader& object, Lesson& lesson);
Exercise read_exercise(FileReader& reader, const Spot& spot, const Run& of_lesson);

Picture read_picture(FileReader& reader, const Spot& spot, const Run& of_lesson);

/// A value of a claim or a picture. `around` is its default run.
Claim::Measurement read_measurement(FileReader& reader, const Spot& spot, const Run& around);

/// `advice`: see FileReader.
std::vector<Claim> read_claims(const std::string& file, const UserText& advice, Problems& problems);

}  // namespace netsplit::course
