#include "sim/course/tally.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "sim/base/ascii.hpp"
#include "sim/base/say.hpp"
#include "sim/course/answer_file.hpp"
#include "sim/course/display_names.hpp"
#include "sim/story/words.hpp"

namespace netsplit::course {
namespace {

constexpr Text kReplacedFile{
    "{0} has a newer file for this run, so this one was left out: {1}",
    "{0} tiene un archivo más reciente para esta ejecución, así que este no se cuenta: {1}"};

/// The rows of all files, without those that a newer file of the same student replaces.
std::vector<SavedAnswer> counting_rows(std::vector<std::string> files, Problems& notes) {
  std::map<std::string, std::filesystem::file_time_type> written;
  std::error_code none;
  for (const std::string& file : files) written[file] = std::filesystem::last_write_time(file, none);
  std::sort(files.begin(), files.end(), [&](const std::string& a, const std::string& b) {
    return std::tie(written[a], a) > std::tie(written[b], b);
  });
  files.erase(std::unique(files.begin(), files.end()), files.end());
  std::vector<SavedAnswer> counting;
  std::map<std::tuple<std::string, std::string, std::optional<std::uint64_t>>, std::string> newest;
  for (const std::string& file : files) {
    std::vector<SavedAnswer> rows = read_answer_table(file, notes);
    // Pages name the run only in the rows that have an answer.
    std::map<std::string, std::uint64_t> runs;
    for (const SavedAnswer& row : rows)
      if (row.fingerprint) runs.emplace(row.scenario, *row.fingerprint);
    bool is_noted = false;
    for (SavedAnswer& row : rows) {
      if (!row.fingerprint && runs.contains(row.scenario)) row.fingerprint = runs[row.scenario];
      const std::string& other =
          newest.try_emplace({lower_case(row.who), row.scenario, row.fingerprint}, file).first->second;
      if (row.who.empty() || other == file) counting.push_back(std::move(row));
      else if (!std::exchange(is_noted, true))
        notes.add(
            {file, {}, {}, say(kReplacedFile, shown(row.who), printable(other)), {}, Severity::warning});
    }
  }
  return counting;
}

/// Counts a row that gives this answer.
void count(Tally& into, const SavedAnswer& row, const UserText& answer, std::optional<bool> is_right) {
  if (row.answer.empty() || row.is_late) {
    ++(row.is_late ? into.late : into.blank);
    return;
  }
  auto same = std::find_if(into.counts.begin(), into.counts.end(),
                           [&](const Tally::Count& c) { return c.answer.en == answer.en; });
  if (same == into.counts.end()) same = into.counts.insert(same, {answer});
  ++same->students;
  if (is_right) same->is_right = is_right;
}

/// Counts the rows that answer this question, and removes them.
Tally take_rows(const Quiz& quiz, const Quiz::Item& item, std::vector<SavedAnswer>& rows) {
  const Scenario& scenario = quiz.blueprint->scenario;
  const Question& question = *item.bookmark.question;
  Tally result{.question = with_display_names(question.text, scenario.words),
               .truth = with_display_names(item.answer.right, scenario.words)};
  std::erase_if(rows, [&](const SavedAnswer& row) {
    const bool is_of_run =
        row.scenario == scenario.name && row.fingerprint.value_or(quiz.fingerprint) == quiz.fingerprint;
    if (!is_of_run || !is_text_of(row.question, question.text, scenario)) return false;
    const auto guess = read_guess(row.answer, question, scenario);
    UserText answer =
        guess ? with_display_names(words_of(*guess, question, scenario), scenario.words) : both(row.answer);
    // "2 s" and "2000ms" are one answer.
    if (const auto number = item.answer.value ? number_in(row.answer, *item.answer.value) : std::nullopt)
      answer = quantity_words({item.answer.value->unit, *number});
    count(result, row, answer, guess ? is_right(question, item.answer, *guess) : row.is_right);
    return true;
  });
  return result;
}

void add_run(const Run& run, const UserText& heading, std::vector<SavedAnswer>& rows,
             std::vector<Tally>& tallies, Problems& notes) {
  std::shared_ptr<const Blueprint> blueprint;
  try {
    blueprint = prepare(run);
  } catch (const BadInput& error) {
    notes.add(error.problems());
    return;
  }
  const auto is_of_scenario = [&](const SavedAnswer& row) {
    return row.scenario == blueprint->scenario.name;
  };
  if (std::none_of(rows.begin(), rows.end(), is_of_scenario)) return;
  const Quiz quiz = quiz_of(blueprint);
  for (const Quiz::Item& item : quiz.items) {
    Tally one = take_rows(quiz, item, rows);
    one.heading = heading;
    if (one.answered() + one.blank + one.late > 0) tallies.push_back(std::move(one));
  }
}

void add_foreign(const std::vector<SavedAnswer>& rows, std::vector<Tally>& tallies) {
  std::map<std::tuple<std::string, std::optional<std::uint64_t>, std::string>, Tally> found;
  for (const SavedAnswer& row : rows) {
    const Tally empty{.heading = both(row.scenario), .question = both(row.question), .is_foreign = true};
    Tally& into = found.try_emplace({row.scenario, row.fingerprint, row.question}, empty).first->second;
    if (into.truth.empty()) into.truth = both(row.right_answer);
    count(into, row, both(row.answer), row.is_right);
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

std::vector<Tally> tally(const Course& course, const std::vector<std::string>& files, Problems& notes) {
  std::vector<SavedAnswer> rows = counting_rows(files, notes);
  std::vector<Tally> tallies;
  // Lessons first: one lesson's run may be a further run of another.
  std::vector<std::vector<Tally>> by_lesson(course.lessons.size());
  for (const Lesson& lesson : course.lessons)
    add_run(lesson.run, heading_of(lesson), rows, by_lesson[lesson.number - 1], notes);
  for (const Lesson& lesson : course.lessons) {
    std::vector<Tally>& own = by_lesson[lesson.number - 1];
    for (const Try& further : lesson.tries)
      if (!rows.empty())
        add_run(further.run, with_remark(heading_of(lesson), both(run_words(further.run))), rows, own, notes);
    tallies.insert(tallies.end(), own.begin(), own.end());
  }
  add_foreign(rows, tallies);
  for (Tally& one : tallies)
    std::sort(one.counts.begin(), one.counts.end(), [](const Tally::Count& a, const Tally::Count& b) {
      return std::tie(b.students, a.answer.en) < std::tie(a.students, b.answer.en);
    });
  return tallies;
}

}  // namespace netsplit::course
