// Tests the commands `course`, `run --predict` and `new course`.

#include "tests/cli/course/small_course.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/paths.hpp"

using namespace netsplit::tests;

namespace course_test {

/// A folder with the small course, and a home of its own.
struct Classroom {
  Classroom() { write_small_course(folder); }
  Ended ask(const std::vector<std::string>& words, const std::string& input = {}) const {
    return call(words, {.input = input,
                        .from = folder.path(),
                        .environment = {"HOME=" + folder.path(), "NETSPLIT_HOME=" + source_dir()}});
  }
  Folder folder;
};

}  // namespace course_test

using namespace course_test;

TEST_CASE("--predict asks each question before it shows what follows, and then prints the report") {
  const Classroom room;
  const Ended ended =
      room.ask({"run", "small/small.json", "--predict", "--answers", "ana.csv", "--name", "Ana"},
               "9\n2\nmany\n 4 \r\n");
  CHECK(ended.code == 0);
  CHECK(ended.out.find("no message passes") < ended.out.find("Question 1 of 2"));
  CHECK(ended.out.find("Question 2 of 2") < ended.out.find(" suspects "));
  CHECK(has(ended.out, "Type the number or letter"));
  CHECK(has(ended.out, "Type one number"));
  CHECK(has(unwrapped(ended.out), "You said: no The answer: yes"));
  CHECK(ended.out.find("1 of 2 right") < ended.out.find("Result:"));
  CHECK(has(ended.out, "Result:"));
  CHECK(has(unwrapped(room.ask({"course", "small", "--collect", "ana.csv"}).out),
            "The answer: yes 0 of 1 right"));
}

TEST_CASE("the truth of a prediction follows the settings") {
  const Ended ended =
      Classroom().ask({"run", "small/small.json", "--predict", "--variant", "patient", "-q"}, "no\n0\n");
  CHECK(has(ended.out, "2 of 2 right"));
}

TEST_CASE("a student stops in a lesson, continues it, and comes to the next one") {
  const Classroom room;
  CHECK(has(room.ask({"course", "small", "next"}, "1\n").out, "You stopped in this lesson"));
  CHECK(has(room.ask({"course", "small"}).out, "You stopped here: 1 The cut"));
  const std::string rest = room.ask({"course", "small", "next"}, "4\n").out;
  CHECK(has(rest, "You answered: yes"));
  CHECK(has(rest, "2 of 2 right"));
  CHECK(has(rest, "./netsplit run small/small.json --variant patient --predict"));
  CHECK(has(rest, "Next: 2 Patience\n  ./netsplit course small 2"));
  CHECK(has(room.ask({"course", "small"}).out, "1 of 2 lessons done"));
  CHECK_FALSE(has(room.ask({"course", "small", "cut"}).out, "You answered"));
  room.ask({"course", "small", "--restart"});
  CHECK(has(room.ask({"course", "small"}).out, "Begin here: 1 The cut"));
}

TEST_CASE("a question in one language has its answers in the other one too") {
  const Ended ended =
      Classroom().ask({"run", "small/small.json", "--predict", "-q", "--lang", "es"}, "2\n\n");
  CHECK(has(unwrapped(ended.out), "Su respuesta: no La correcta: yes"));
}

TEST_CASE("the answers to one lesson do not replace those to another") {
  const Classroom room;
  for (int i = 0; i < 2; ++i)
    CHECK(room.ask({"course", "small", "1", "--answers", "ana.csv"}, "1\n4\n").code == 0);
  CHECK(has(room.ask({"course", "small", "2", "--answers", "ana.csv"}, "1\n4\n").err,
            "one file for each lesson"));
}

TEST_CASE("one file has the answers of all finished lessons, and none of an unfinished one") {
  const Classroom room;
  const std::vector<std::string> save = {"course", "small", "--answers", "all.csv", "--name", "Ana"};
  CHECK(has(room.ask(save).err, "no answers in a finished lesson"));
  room.ask({"course", "small", "1"}, "1\n4\n");
  room.ask({"course", "small", "2"}, "1\n");
  CHECK(room.ask(save).out == "Your answers are in all.csv.\n");
  CHECK_FALSE(has(room.ask({"course", "small", "--collect", "all.csv"}).out, "2 Patience"));
  room.ask({"course", "small", "2"}, "4\n");
  room.ask(save);
  const std::string counted = room.ask({"course", "small", "--collect", "all.csv"}).out;
  CHECK(has(counted, "1 The cut"));
  CHECK(has(counted, "2 Patience"));
}

TEST_CASE("a lesson in the terminal has the display names of nodes") {
  const std::string out = Classroom().ask({"course", "health-checks", "--lang", "es"}, "\n\n").out;
  CHECK(has(unwrapped(out), "balanceador retira"));
  CHECK_FALSE(has(out, "front"));
}

TEST_CASE("a plan may leave a lesson out, but it may not name an unknown one") {
  const Classroom room;
  room.folder.file("small/teacher.json", R"({"plans": [{"title": "Short", "weeks": [["cut"]]}]})");
  CHECK(room.ask({"course", "small", "--check"}).err.empty());
  room.folder.file("small/teacher.json", R"({"plans": [{"title": "Short", "weeks": [["cut", "gone"]]}]})");
  CHECK(room.ask({"course", "small", "--check"}).code == 2);
  CHECK(room.ask({"course", "small"}).code == 0);
}

TEST_CASE("describe lists the params that a lesson can set") {
  CHECK(has(Classroom().ask({"describe", "small/small.json"}).out, "with their defaults\n  timeout  3s\n"));
}

TEST_CASE("the exercises that docs/reference/course-format.md shows pass the check") {
  const Classroom room;
  const std::string page = text_of(source_dir() + "/docs/reference/course-format.md"),
                    begin = "\n\"exercise\": {";
  std::size_t found = 0;
  for (auto at = page.find(begin); at != std::string::npos; at = page.find(begin, at + 1), ++found) {
    room.folder.file("own/course.json", R"({"lessons": [{"scenario": "lessons/scale-out",)" +
                                            page.substr(at, page.find("```", at) - at) + "}]}");
    CHECK(room.ask({"course", "own", "--check"}).out == "ok: 1 lesson, 1 exercise and 0 figures\n");
  }
  CHECK(found == 2);
}

TEST_CASE("exercises are judged in the terminal") {
  const Classroom room;
  const std::string tuned = room.ask({"course", "small", "1", "--exercise"}, "a\nb\n").out;
  CHECK(tuned.find("Not yet") < tuned.find("Solved"));
  CHECK(has(tuned, "Solved"));
  const std::string guessed = room.ask({"course", "small", "2", "--exercise"}, "b\n2\nsoon\n22\n").out;
  CHECK(has(unwrapped(guessed), "You said: it paused The answer: it crashed"));
  CHECK(has(guessed, "2 of 3 right"));
}

TEST_CASE("a wrong course, lesson or flag ends with exit code 2 and the fix") {
  const Classroom room;
  const std::pair<std::vector<std::string>, std::string> mistakes[] = {
      {{"course", "gone/", "1"}, "distributed-systems"},
      {{"course", "."}, "some editors add .txt"},
      {{"course", "small", "3"}, "from 1 to 2"},
      {{"course", "small", "patiense"}, "patience"},
      {{"course", "small", "--exercise"}, "needs a lesson"},
      {{"course", "small", "--name", "Ana"}, "needs --answers"},
      {{"course", "small", "--restart", "--answers", "a.csv"}, "cannot be combined"},
      {{"course", "small", "1", "--check"}, "whole course"},
      {{"course", "small", "--collect", "small"}, "no answers"},
      {{"run", "small/small.json", "--predict", "--json"}, "leave out --json"},
      {{"run", "small/small.json", "--answers", "a.csv"}, "needs --predict"},
      {{"run", "small/small.json", "--predict", "--answers", "small/small.json"}, "--answers"}};
  for (const auto& [words, expected] : mistakes) {
    const Ended ended = room.ask(words);
    INFO(ended.err);
    CHECK(ended.code == 2);
    CHECK(has(ended.err, expected));
  }
}

TEST_CASE("a new course passes its check, and a copy of the shipped one has its own progress") {
  const Classroom room;
  REQUIRE(room.ask({"new", "course", "mine"}).code == 0);
  CHECK(begins(room.ask({"course", "mine", "--check"}).out, "ok: 2 lessons"));
  CHECK(room.ask({"new", "course", "mine"}).code == 2);
  REQUIRE(room.ask({"new", "course", "copy", "--template", "distributed-systems"}).code == 0);
  room.ask({"course", "copy", "1"}, std::string(10, '\n'));
  CHECK(has(room.ask({"course", "copy"}).out, "\n1 of "));
  CHECK(has(room.ask({"course"}).out, "\n0 of "));
}

TEST_CASE(
    "every question, exercise and figure of the shipped course holds, and docs/teaching/statements.md has them",
    "[slow]") {
  const Classroom room;
  const Ended checked = room.ask({"course", "distributed-systems", "--check"});
  CHECK(checked.err.empty());
  CHECK(checked.code == 0);
  INFO(
      "write it again: ./netsplit course distributed-systems --claims --lang en > docs/teaching/statements.md");
  const Ended claims =
      call({"course", "distributed-systems", "--claims"}, {.environment = {"NETSPLIT_HOME=" + source_dir()}});
  CHECK((claims.out == text_of(source_dir() + "/docs/teaching/statements.md")));
  INFO("and with --lang es > docs/es/afirmaciones.md");
  const Ended spanish = call({"course", "distributed-systems", "--claims", "--lang", "es"},
                             {.environment = {"NETSPLIT_HOME=" + source_dir()}});
  CHECK((spanish.out == text_of(source_dir() + "/docs/es/afirmaciones.md")));
}
