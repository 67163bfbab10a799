#pragma once
// A course as a value: lessons in order, with their runs, texts, claims and exercises.
// docs/reference/course-format.md describes the files.

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "sim/base/quantity.hpp"
#include "sim/base/text.hpp"
#include "sim/base/time.hpp"
#include "sim/run/library.hpp"
#include "sim/scenario/overrides.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::course {

/// A scenario with its variant, settings and seed.
struct Run {
  /// As the course names it.
  std::string scenario;
  /// Empty if there is no such file.
  std::string path;
  Overrides overrides;
  /// Where the course names the run. Its message is the owner: `lesson 3 "shards"`.
  Problem origin;
  /// False if the key "stops" has replaced the bookmarks. They are too long for a command.
  bool shows_stops = true;
  LoadedPrograms programs{};
};

/// Begins the setting that replaces the bookmarks of a scenario.
inline constexpr std::string_view kStopsSetting = "/bookmarks=";

/// An optional run after a lesson.
struct Try {
  UserText says;
  Run run;
};

/// An exercise in which the student picks one value for each setting.
struct Puzzle {
  enum class Goal : std::uint8_t { all_hold, one_fails };
  struct Setting {
    struct Option {
      UserText title;
      /// As `--set` takes it.
      std::string value;
    };
    std::string name;
    UserText title;
    std::vector<Option> options;
  };
  Goal goal = Goal::all_hold;
  std::vector<Setting> settings;
  /// Names of the scenario's expectations. Empty: all of them.
  std::vector<std::string> expectations;
  /// The position of the setting whose options go from small to large. The best solution has the first one
  /// that works.
  std::optional<std::size_t> smallest;
};

/// An exercise in which the student sees curves of a run and names its hidden fault.
struct Mystery {
  struct Watch {
    UserText title;
    std::string measure;
    /// Draws the increase in each interval instead of the value.
    bool is_change = false;
  };
  std::vector<Watch> watches;
  /// How far the guessed start of the fault may be off.
  Duration within = std::chrono::seconds{5};
};

/// An exercise in which the student writes a protocol or a strategy.
struct Programming {
  /// The word for `new exercise`. Empty if the teacher hands out the files.
  std::string skeleton;
  /// The expectations without which a program earns no points.
  std::vector<std::string> needs;
  /// The lab whose stages earn the points, as the course names it, and its file. Both are empty without one.
  std::string lab{}, lab_file{};
  bool is_shipped_lab = false;
};

/// Holds the scenarios of the skeletons. It is relative to netsplit's own folder.
inline constexpr std::string_view kSkeletonFolder = "sim/programs/exercises/";

struct Exercise {
  /// Markup.
  UserText task;
  Run run;
  std::variant<Puzzle, Mystery, Programming> kind;

  /// The settings that differ between students. The last settings of `run` have their values.
  std::vector<Puzzle::Setting> varied{};
  /// The task, with a gap for each varied setting.
  UserText pattern{};
  std::int64_t points = 3;
};

/// The exercise with one option of each varied setting.
Exercise version_of(Exercise exercise, const std::vector<std::size_t>& options);
/// The commands with which a student begins and tries a program, as markup.
UserText programming_steps(const Exercise& exercise);

/// A statement that the course makes about distributed systems.
struct Claim {
  enum class Verdict : std::uint8_t { is_true, with_conditions, outdated, is_false };
  /// A number of the figure, and how to measure it again.
  struct Measurement {
    Run run;
    /// A measure, or with `is_wait` a claim: the value is the time until it is true.
    std::string text;
    bool is_wait = false;
    /// Default: the end of the run.
    std::optional<Duration> at;
    /// The moment from which a wait counts. Empty: the start.
    std::string after;
    Quantity value;
  };
  std::int64_t number = 0;
  UserText says;
  Verdict verdict = Verdict::is_true;
  UserText note;
  std::optional<Run> run;
  /// With the values of `measurements` in its gaps. May be empty.
  UserText figure;
  std::vector<Measurement> measurements;
};

struct Picture {
  struct Image {
    static constexpr std::string_view kSvg = "image/svg+xml";
    std::string path;
    /// The bytes of the file. The gaps of an SVG file are filled.
    std::string content;
    /// "image/png", "image/jpeg" or kSvg.
    std::string_view media_type{};
    /// The error for --check, if browsers cannot draw it.
    std::optional<Problem> defect{};
  };
  /// The caption, which is also the text for a screen reader.
  UserText says;
  Image english, spanish;
  std::vector<Claim::Measurement> measurements;

  const Image& in(Language language) const { return language == Language::spanish ? spanish : english; }
};

/// One run on the path of a lesson.
struct LessonRun {
  /// The same run without the cause that its first question asks about.
  struct Control {
    Run run;
    /// The step to disable. May be empty.
    std::string step;
  };
  /// Identifies it in progress: the lesson's id, and then a slash and the run's own id, if it has one.
  std::string id;
  Run run;
  /// Markup.
  UserText after{};
  UserText title{}, says{};
  std::optional<Control> control{};
  /// One cell for each of Lesson::columns, and the values among them.
  std::vector<UserText> row{};
  std::vector<Claim::Measurement> measurements{};
};

struct Lesson {
  std::string name;
  /// Identifies it in progress. Default: the name.
  std::string id;
  /// Its position in the course, from 1.
  std::size_t number = 1;
  /// A position in Course::chapters.
  std::size_t chapter = 0;
  UserText title;
  /// Markup.
  UserText before, takeaway;
  std::vector<UserText> objectives, reading;
  /// The lesson's place in its file, and the default scenario of its runs.
  Run run;
  /// Not empty.
  std::vector<LessonRun> runs;
  std::vector<UserText> columns;
  std::int64_t minutes = 30;
  /// Positions of earlier lessons, and positions in Course::claims.
  std::vector<std::size_t> builds_on, claims;
  std::vector<Try> tries;
  std::optional<Exercise> exercise;
  /// Beside the introduction, and after the last further run.
  std::optional<Picture> picture, summary;
};

struct Course {
  std::string file, name;
  /// Empty if it has no claims.
  std::string claims_file;
  std::vector<std::string> lesson_files;
  UserText title, about;
  /// Titles. A course without chapters has one with an empty title.
  std::vector<UserText> chapters;
  /// Not empty.
  std::vector<Lesson> lessons;
  std::vector<Claim> claims;

  /// Null if no lesson has this name. O(lessons).
  const Lesson* find(std::string_view lesson) const;
  /// Null after the last lesson.
  const Lesson* after(const Lesson& lesson) const;
};

/// The file of the course that a word names: a file, a folder with a course.json, or a shipped course. Empty
/// if it names none. A scenario's file is no course.
std::string find_course(const std::string& word);

/// course.json of the current folder, or else the first shipped course. Empty if there is neither.
std::string default_course();

/// The names of the shipped courses, sorted.
std::vector<std::string> shipped_courses();

/// Reads a course and its claims, but no scenario. Nothing if there was an error. A missing scenario is only
/// a warning, so that the other lessons still work.
std::optional<Course> read_course(const std::string& file, Problems& problems);
/// Gives these programs to every run of the course.
void use_programs(Course& course, const LoadedPrograms& programs);

/// An error at the place of the run, which begins with its lesson or claim.
Problem problem_of(const Run& run, const UserText& message, const UserText& hint = {});

/// The error for a run without a path.
Problem missing_scenario(const Run& run);

/// Reads the scenario. Throws BadInput that names the lesson.
std::shared_ptr<const Blueprint> prepare(const Run& run);

/// Throws BadInput with problem_of().
[[noreturn]] void refuse(const Run& run, const UserText& message, const UserText& hint = {});

/// The blueprint with a changed scenario. Throws BadInput with `refusal` and the scenario's own errors.
std::shared_ptr<const Blueprint> remake(const Blueprint& blueprint, Scenario changed, const Problem& refusal);

/// Runs to the end and judges. Throws RunFailed.
void play(Simulation& simulation);

/// "3 Split the data"
UserText heading_of(const Lesson& lesson);
/// "Run 2 of 3: Four servers". Empty if the lesson has one run.
UserText heading_of(const Lesson& lesson, std::size_t run);
/// The table of all runs, with the titles as its first row. Empty if the lesson has no columns.
std::vector<std::vector<UserText>> table_of(const Lesson& lesson);

/// "Builds on: 1 One server; 2 Replicas". Empty if the lesson builds on none.
UserText bases_of(const Lesson& lesson, const Course& course);

/// The run as the words after `netsplit run`: "lessons/slow --variant patient".
std::string run_words(const Run& run);

/// The runs of all lessons, exercises, claims and figures.
std::vector<const Run*> all_runs(const Course& course);

/// The paths of all pictures. May have duplicates.
std::vector<std::string> picture_files(const Course& course);

/// The number of claims that have a measured figure.
std::size_t figures_in(const Course& course);

/// "true", "true with conditions", "outdated" or "false".
Text name_of(Claim::Verdict verdict);

/// "45 min", "7 h", "7 h 30 min"
std::string minutes_text(std::int64_t minutes);

/// "4283", "47.1 ms", "259 kB"
UserText quantity_words(Quantity quantity);

/// The files of its labs that are not shipped.
std::vector<std::string> own_labs(const Course& course);

}  // namespace netsplit::course
