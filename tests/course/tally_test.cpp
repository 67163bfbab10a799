// Answer files, and the count of a class's predictions.

#include "sim/course/tally.hpp"

#include <chrono>

#include "sim/base/fingerprint.hpp"
#include "sim/course/answer_file.hpp"
#include "tests/course/written.hpp"

using namespace netsplit;
using namespace netsplit::tests;

namespace tally_test {

struct Class {
  Class() : lessons(written.read()), quiz(course::quiz_of(course::prepare(lessons.lessons[0].run))) {}

  std::string table(const std::string& who, const std::string& first, const std::string& second,
                    Language language = Language::english) const {
    course::Answers answers;
    for (const course::Quiz::Item& item : quiz.items)
      answers.push_back(
          course::given_answer(quiz, item,
                               course::read_guess(answers.empty() ? first : second, *item.bookmark.question,
                                                  quiz.blueprint->scenario)));
    return course::answer_table(who, quiz, answers, language);
  }
  void hand_in(const std::string& name, const std::string& text) {
    files.push_back(written.folder.file(name, text));
  }
  std::vector<course::Tally> count() { return course::tally(lessons, files, notes); }

  WrittenCourse written;
  course::Course lessons;
  course::Quiz quiz;
  std::vector<std::string> files;
  Problems notes;
};

std::string everywhere(std::string text, const std::string& what, const std::string& by) {
  for (auto at = text.find(what); at != std::string::npos; at = text.find(what, at + by.size()))
    text.replace(at, what.size(), by);
  return text;
}

}  // namespace tally_test

using namespace tally_test;

TEST_CASE("the answers of a class are counted in both languages, the most frequent first") {
  Class c;
  c.hand_in("ana.csv", c.table("Ana", "no", "4", Language::spanish));
  c.hand_in("bo.csv", c.table("Bo", "no", "4.0"));
  c.hand_in("cy.csv", c.table("=Cy, \"jr\"", "yes", ""));
  const auto tallies = c.count();
  REQUIRE(tallies.size() == 2);
  CHECK(c.notes.empty());
  CHECK(tallies[0].heading.en == "1 The cut");
  CHECK(tallies[0].truth.en == "yes");
  CHECK(tallies[0].counts.at(0).answer.en == "no");
  CHECK(tallies[0].counts.at(0).students == 2);
  CHECK(tallies[0].right() == 1);
  CHECK(tallies[1].counts.size() == 1);
  CHECK(tallies[1].right() == 2);
  CHECK(tallies[1].blank == 1);
  CHECK(has(text_of(c.files[2]), R"("'=Cy, ""jr""")"));
  CHECK(course::read_answer_table(c.files[2], c.notes).at(0).who == "=Cy, \"jr\"");
}

TEST_CASE("the truth comes from the run, not from the file") {
  Class c;
  const std::string head = "name,scenario,asked at,question,answer,verdict,right answer,run\n",
                    run = hex_groups(c.quiz.fingerprint);
  c.hand_in("early.csv", head + "Ana,small,11 s,Will b suspect a?,yes,,," + run +
                             "\nAna,small,12 s,How many suspicions will there be?,,not answered,,\n");
  c.hand_in("edited.csv", head + "Bo,small,11 s,Will b suspect a?,no,right,no," + run);
  c.hand_in("late.csv",
            head +
                "Cy,small,11 s,Will b suspect a?,yes,right (answered after the run showed the result),yes," +
                run);
  c.hand_in("older.csv", head + "Di,small,11 s,Will b suspect a?,no,right,no,0000 0000 0000 0001");
  const auto tallies = c.count();
  REQUIRE(tallies.size() == 3);
  CHECK(tallies[0].answered() == 2);
  CHECK(tallies[0].right() == 1);
  CHECK(tallies[0].late == 1);
  CHECK(tallies[1].blank == 1);
  CHECK(tallies[2].is_foreign);
  CHECK(tallies[2].right() == 1);
}

TEST_CASE("a table counts the same after a spreadsheet has saved it") {
  const Class model;
  const std::string clean = model.table("Ana", "yes", "4", Language::spanish).substr(3);
  const std::string latin1 = everywhere(clean, "ó", "\xF3");
  std::string utf16 = "\xFF\xFE";
  for (const char letter : everywhere(latin1, ";", "\t")) utf16 += {letter, '\0'};
  for (const std::string& saved : {everywhere(clean, "\"", ""), everywhere(clean, "\r\n", "\r"), utf16,
                                   "sep=;\r\n" + clean + ";;;;;;;\r\n"}) {
    Class c;
    c.hand_in("ana.csv", saved);
    const auto tallies = c.count();
    INFO(saved);
    CHECK(c.notes.empty());
    REQUIRE(tallies.size() == 2);
    CHECK(tallies[0].right() + tallies[1].right() == 2);
  }
}

TEST_CASE("of a student's two files the newer one counts, and other files are reported") {
  Class c;
  c.hand_in("a.csv", c.table("Ana", "yes", ""));
  c.hand_in("b.csv", c.table("ana", "no", ""));
  std::filesystem::last_write_time(c.files[1],
                                   std::filesystem::last_write_time(c.files[0]) - std::chrono::hours{1});
  c.hand_in("empty.csv", "");
  c.hand_in("essay.docx", "PK\x03\x04");
  const auto tallies = c.count();
  CHECK(tallies.at(0).answered() == 1);
  CHECK(tallies.at(0).right() == 1);
  CHECK(c.notes.warnings() == 3);
}
