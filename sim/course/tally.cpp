#include "sim/course/tally.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "sim/base/say.hpp"
#include "sim/course/answer_file.hpp"
#include "sim/course/display_names.hpp"
#include "sim/course/hand_ins.hpp"
#include "sim/course/person.hpp"
#include "sim/words/words.hpp"

namespace netsplit::course {
namespace {

constexpr Text kReplacedFile{
    "{0} has a newer file for this run, so this one was left out: {1}",
    "{0} tiene un archivo más reciente para esta ejecución, así que este no se cuenta: {1}"};

/// The rows of one file that name the same scenario and run.
using RunRows = std::vector<SavedAnswer>;

/// Tells namesakes apart, by Moodle's number and by the code of their sheet. Each may be unknown.
struct Author {
  std::string file;
  Person submitter;
  std::optional<std::uint64_t> sheet;

  bool may_be(const Author& other) const {
    return !have_other_numbers(submitter, other.submitter) &&
           (!sheet || !other.sheet || sheet == other.sheet);
  }
};

Author author_of(const HandIn& file) {
  Author author{file.path, submitter_of(file.path).value_or(Person{})};
  for (const SavedAnswer& row : file.rows)
    if (row.is_exercise()) author.sheet = row.given.run;
  return author;
}

/// Returns the first file of that person. Adds the author if there is none.
std::string first_file_of(const Author& author, std::vector<Author>& namesakes) {
  const auto same =
      std::ranges::find_if(namesakes, [&](const Author& other) { return author.may_be(other); });
  return same != namesakes.end() ? same->file : namesakes.emplace_back(author).file;
}

/// The rows of all files, without those that a newer file of the same student replaces.
std::vector<RunRows> counting_rows(std::vector<HandIn> files, Problems& notes) {
  std::ranges::reverse(files);
  std::vector<RunRows> counting;
  std::map<std::tuple<std::string, std::string, std::optional<std::uint64_t>>, std::vector<Author>> newest;
  for (HandIn& handed_in : files) {
    const Author author = author_of(handed_in);
    const std::string& file = handed_in.path;
    std::vector<SavedAnswer>& rows = handed_in.rows;
    notes.add(handed_in.problems);
    std::erase_if(rows, [](const SavedAnswer& row) { return row.is_exercise(); });
    // Pages name the run only in the rows that have an answer.
    std::map<std::string, std::uint64_t> runs;
    for (const SavedAnswer& row : rows)
      if (row.given.run && !row.is_earlier) runs.emplace(row.scenario, *row.given.run);
    bool is_noted = false;
    std::map<std::pair<std::string, std::optional<std::uint64_t>>, RunRows> by_run;
    for (SavedAnswer& row : rows) {
      if (!row.given.run && !row.is_earlier && runs.contains(row.scenario))
        row.given.run = runs[row.scenario];
      const std::string other =
          first_file_of(author, newest[{identity_name(row.who), row.scenario, row.given.run}]);
      if (row.who.empty() || other == file) by_run[{row.scenario, row.given.run}].push_back(row);
      else if (!std::exchange(is_noted, true))
        notes.add(
            {file, {}, {}, say(kReplacedFile, shown(row.who), printable(other)), {}, Severity::warning});
    }
    for (auto& [run, of_run] : by_run) counting.push_back(std::move(of_run));
  }
  return counting;
}

/// Counts a row that gives this answer.
void count(Tally& into, const SavedAnswer& row, const UserText& answer, std::optional<bool> is_right) {
  if (row.given.answer.empty() || row.is_late) {
    ++(row.is_late ? into.late : into.blank);
    return;
  }
  auto same = std::find_if(into.counts.begin(), into.counts.end(),
                           [&](const Tally::Count& c) { return c.answer.en == answer.en; });
  if (same == into.counts.end()) same = into.counts.insert(same, {answer});
  ++same->students;
  if (is_right) same->is_right = is_right;
}

void count_against(const Quiz::Item& item, const Scenario& scenario, const SavedAnswer& row, Tally& into) {
  const Question& question = *item.bookmark.question;
  const auto guess = guess_in(row.given, question, scenario);
  if (!guess) return count(into, row, row.given.answer, row.given.is_right);
  UserText answer = with_display_names(words_of(*guess, question, scenario), scenario.words);
  // "2 s" and "2000ms" are one answer.
  if (const auto number =
          item.answer.value ? number_in(row.given.answer.en, *item.answer.value) : std::nullopt)
    answer = quantity_words({item.answer.value->unit, *number});
  count(into, row, answer, is_right(question, item.answer, *guess));
}

/// Counts the rows that answer a question of this run, and removes them. `tallies` has one for each question.
void take_rows(const Quiz& quiz, RunRows& rows, std::vector<Tally>& tallies) {
  Answers answers;
  for (const SavedAnswer& row : rows) answers.push_back(row.given);
  const auto questions = find_questions(answers, quiz);
  RunRows left;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const bool is_of_run = rows[i].given.run ? rows[i].given.run == quiz.fingerprint : !rows[i].is_earlier;
    if (const auto question = questions[i]; question && is_of_run)
      count_against(quiz.items[*question], quiz.blueprint->scenario, rows[i], tallies[*question]);
    else left.push_back(std::move(rows[i]));
  }
  rows = std::move(left);
}

void add_run(const Run& run, const UserText& heading, std::vector<RunRows>& rows, std::vector<Tally>& tallies,
             Problems& notes) {
  std::shared_ptr<const Blueprint> blueprint;
  try {
    blueprint = prepare(run);
  } catch (const BadInput& error) {
    notes.add(error.problems());
    return;
  }
  const Scenario& scenario = blueprint->scenario;
  const auto is_of_scenario = [&](const RunRows& of_run) { return of_run.front().scenario == scenario.name; };
  if (std::none_of(rows.begin(), rows.end(), is_of_scenario)) return;
  const Quiz quiz = quiz_of(blueprint);
  std::vector<Tally> own;
  own.reserve(quiz.items.size());
  for (const Quiz::Item& item : quiz.items)
    own.push_back({.heading = heading,
                   .question = with_display_names(item.bookmark.question->text, scenario.words),
                   .truth = with_display_names(item.answer.right, scenario.words)});
  for (RunRows& of_run : rows)
    if (is_of_scenario(of_run)) take_rows(quiz, of_run, own);
  std::erase_if(rows, [](const RunRows& of_run) { return of_run.empty(); });
  for (Tally& one : own)
    if (one.answered() + one.blank + one.late > 0) tallies.push_back(std::move(one));
}

void add_foreign(const std::vector<RunRows>& rows, std::vector<Tally>& tallies) {
  std::map<std::tuple<std::string, std::optional<std::uint64_t>, Duration, std::string>, Tally> found;
  for (const RunRows& of_run : rows)
    for (const SavedAnswer& row : of_run) {
      const GivenAnswer& given = row.given;
      const Tally empty{.heading = both(row.scenario), .question = given.question, .is_foreign = true};
      Tally& into =
          found.try_emplace({row.scenario, given.run, given.at, given.question.en}, empty).first->second;
      if (into.truth.empty()) into.truth = given.right_answer;
      count(into, row, given.answer, given.is_right);
    }
  for (auto& [key, one] : found) tallies.push_back(std::move(one));
}

}  // namespace

std::size_t Tally::answered() const {
  std::size_t students = 0;
  for (const Count& one : counts) students += one.students;
  return students;
}

std::size_t Tally::right() const {
  std::size_t students = 0;
  for (const Count& one : counts) students += one.is_right.value_or(false) ? one.students : 0;
  return students;
}

std::vector<Tally> tally(const Course& course, const std::vector<std::string>& places, Problems& notes) {
  std::vector<RunRows> rows = counting_rows(read_hand_ins(places), notes);
  std::vector<Tally> tallies;
  // Lessons first: one lesson's run may be a further run of another.
  std::vector<std::vector<Tally>> by_lesson(course.lessons.size());
  for (const Lesson& lesson : course.lessons)
    for (const LessonRun& part : lesson.runs)
      add_run(part.run, with_remark(heading_of(lesson), part.title), rows, by_lesson[lesson.number - 1],
              notes);
  for (const Lesson& lesson : course.lessons) {
    std::vector<Tally>& own = by_lesson[lesson.number - 1];
    for (const Try& further : lesson.tries)
      if (!rows.empty())
        add_run(further.run, with_remark(heading_of(lesson), both(run_words(further.run))), rows, own, notes);
    tallies.append_range(own);
  }
  add_foreign(rows, tallies);
  for (Tally& one : tallies)
    std::sort(one.counts.begin(), one.counts.end(), [](const Tally::Count& a, const Tally::Count& b) {
      return std::tie(b.students, a.answer.en) < std::tie(a.students, b.answer.en);
    });
  return tallies;
}

}  // namespace netsplit::course
