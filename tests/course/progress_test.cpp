// A student's progress, and its file.

#include "sim/course/progress.hpp"

#include "tests/course/written.hpp"

using namespace netsplit;
using namespace netsplit::tests;

TEST_CASE("the lesson to continue with is the unfinished one, then the next, then a skipped one") {
  const WrittenCourse written(
      R"({"lessons": [{"name": "a", "scenario": "small"}, {"name": "b", "scenario": "small"},
                                              {"name": "c", "scenario": "small", "minutes": 45}]})");
  const course::Course course = written.read();
  course::Progress progress;
  const auto next = [&] { return progress.next_in(course) == nullptr ? "" : progress.next_in(course)->name; };
  CHECK(next() == "a");
  progress.begin(course.lessons[1]);
  CHECK(next() == "b");
  progress.finish(course.lessons[1]);
  CHECK(next() == "c");
  CHECK(progress.minutes_left_in(course) == 75);
  progress.finish(course.lessons[2]);
  CHECK(next() == "a");
  progress.finish(course.lessons[0]);
  CHECK(next().empty());
  progress.done.insert("dropped");
  CHECK(progress.done_in(course) == 3);
}

TEST_CASE("a stored file of progress opens whole, and a broken one is no progress") {
  const Folder folder;
  const std::string stored =
      folder.file("one.json", R"({"format": 1, "done": ["cut"], "lesson": "patience", "at-ns": 11000000000,
                                                         "answers": {"patience": {"11s Will b suspect a?": "no"}}})");
  course::write_progress(folder / "new/again.json", course::read_progress(stored));
  const course::Progress progress = course::read_progress(folder / "new/again.json");
  CHECK(progress.done == std::set<std::string>{"cut"});
  CHECK(progress.lesson == "patience");
  CHECK(progress.at == std::chrono::seconds{11});
  CHECK(progress.guesses.at("patience").at("11s Will b suspect a?") == "no");
  for (const char* broken : {"", "[1]", R"({"done": 3, "answers": {"a": [1]}})"})
    CHECK(course::read_progress(folder.file("broken.json", broken)).done.empty());
}
