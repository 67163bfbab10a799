#pragma once
// A course that a test writes into a folder, beside a small scenario with two questions.

#include <string>

#include "sim/course/course.hpp"
#include "tests/cli/course/small_course.hpp"
#include "tests/support/catch.hpp"

namespace netsplit::tests {

struct WrittenCourse {
  explicit WrittenCourse(const std::string& text = small_course()) : file(write_small_course(folder, text)) {}

  /// Requires a course without errors.
  course::Course read() const {
    Problems problems;
    auto course = course::read_course(file, problems);
    INFO(problems.to_text(Language::english));
    REQUIRE(course.has_value());
    return course.value_or(course::Course{});
  }
  /// Errors and warnings.
  std::string problems() const {
    Problems all;
    course::read_course(file, all);
    return all.to_text(Language::english);
  }

  Folder folder;
  std::string file;
};

/// A course of one lesson on the small scenario, with these further keys.
inline std::string one_lesson(const std::string& keys) {
  return R"({"lessons": [{"name": "cut", "scenario": "small", )" + keys + "}]}";
}

}  // namespace netsplit::tests
