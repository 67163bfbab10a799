#pragma once
// The teacher's secret file of an assignment: the lessons, and each student's version of their exercises.

#include <string>
#include <vector>

#include "sim/course/course.hpp"
#include "sim/grading/class_list.hpp"

namespace netsplit::grading {

struct Key {
  struct Lesson {
    std::string id;
    /// The ids of its questions when it was assigned.
    std::vector<std::string> questions{};
    /// From digest_of(). Empty if it has no exercise.
    std::string digest{};
    /// Whether its exercise was a lab when it was assigned.
    bool has_stages = false;
  };
  struct Version {
    /// All settings of the exercise's run.
    std::vector<std::string> sets{};
    /// The seed of a mystery, or the first seed of a program.
    std::optional<std::uint64_t> seed{};
    /// For a puzzle with "smallest": no value before this position solves it.
    std::size_t least = 0;
  };
  struct Student {
    Person person;
    std::uint64_t code = 0;
    /// One for each lesson.
    std::vector<Version> versions{};
  };
  std::string name;
  /// The name of a shipped course, or a path from the key's folder.
  std::string course;
  std::vector<Lesson> lessons{};
  std::vector<Student> students{};

  std::vector<Person> people() const;
};

/// Throws BadInput.
Key read_key(const std::string& file);
std::string key_text(const Key& key);

/// Empty unless the exercise is a lab.
std::string lab_file_of(const course::Exercise& exercise);
std::string lab_file_of(const course::Lesson& lesson);
/// Changes with the exercise's scenario, options and goal, and with the version of netsplit.
std::string digest_of(const course::Lesson& lesson);
/// Throws BadInput if the course has lost the lesson or its exercise.
const course::Lesson& lesson_of(const Key::Lesson& assigned, const course::Course& course);

}  // namespace netsplit::grading
