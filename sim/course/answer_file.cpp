#include "sim/course/answer_file.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <iterator>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/course/csv.hpp"
#include "sim/course/words.hpp"
#include "sim/scenario/saved_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::course {
namespace {

constexpr Text kNoAnswerTable{"this is not a table of answers, so it was left out",
                              "esto no es una tabla de respuestas, así que no se cuenta"};
constexpr Text kNoAnswerTableHint{"ask for the .csv file that \"Save my answers\" writes",
                                  "pida el archivo .csv que escribe «Guardar mis respuestas»"};
constexpr Text kLargeTable{"this file is larger than 4 MB, so it was left out",
                           "este archivo ocupa más de 4 MB, así que no se cuenta"};
constexpr Text kLargeTableHint{"split it into files that each begin with the row of titles",
                               "divídalo en archivos que empiecen con la fila de títulos"};
constexpr Text kBrokenRows{
    "{0} {0:row is|rows are} incomplete and {0:was|were} left out",
    "{0} {0:fila está incompleta y no se cuenta|filas están incompletas y no se cuentan}"};

constexpr auto kAnswerColumns = answer_words::columns;
/// Version 0.1.0 wrote no ids.
constexpr std::size_t kRequiredColumns = 8;

bool begins_with(const std::string& cell, const Text& words) {
  return cell.starts_with(words.en) || cell.starts_with(words.es);
}

/// For each of kAnswerColumns, its position in a row. A missing id column has the position npos.
using ColumnPlaces = std::array<std::size_t, kAnswerColumns.size()>;

/// Nothing if the row is no head.
std::optional<ColumnPlaces> column_places(const Cells& row) {
  ColumnPlaces places{};
  places.fill(std::string::npos);
  for (std::size_t place = 0; place < row.size(); ++place) {
    // Tables that were joined have a byte order mark before each head.
    std::string title = lower_case(decode_damaged_text(row[place]));
    std::erase(title, '"');
    // Backwards, because "question id" begins with "question".
    for (std::size_t column = kAnswerColumns.size(); column-- > 0;) {
      if (!begins_with(title, kAnswerColumns[column])) continue;
      places[column] = std::min(places[column], place);
      break;
    }
  }
  if (std::count(places.begin(), places.begin() + kRequiredColumns, std::string::npos) > 0) return {};
  return places;
}

/// Nothing if the row is too short.
std::optional<SavedAnswer> saved_answer(const Cells& cells, const ColumnPlaces& places) {
  std::array<std::string, kAnswerColumns.size()> row;
  for (std::size_t column = 0; column < row.size(); ++column) {
    if (places[column] < cells.size()) row[column] = cells[places[column]];
    else if (column < kRequiredColumns) return {};
  }
  const auto& [who, scenario, at, question, answer, verdict, right_answer, run, question_id, option_id] = row;
  GivenAnswer given{.question_id = question_id,
                    .option_id = option_id,
                    .at = time_in(at, Duration::max()).value_or(Duration::max()),
                    .question = both(question),
                    .answer = both(answer),
                    .run = read_fingerprint(run),
                    .right_answer = both(right_answer)};
  if (begins_with(verdict, answer_words::right)) given.is_right = true;
  if (begins_with(verdict, answer_words::wrong)) given.is_right = false;
  const auto has_remark = [&verdict = verdict](const Text& remark) {
    return verdict.contains(remark.en) || verdict.contains(remark.es);
  };
  return SavedAnswer{who, scenario, given, has_remark(answer_words::afterwards),
                     has_remark(answer_words::earlier)};
}

std::string answer_head(Language language) {
  Cells head;
  for (const Text& column : kAnswerColumns) head.emplace_back(column.in(language));
  return kByteOrderMark + csv_line(head, language);
}

UserText verdict_words(const Prediction& prediction) {
  const GivenAnswer& given = prediction.given;
  if (given.answer.empty()) return say(answer_words::unanswered);
  UserText remark = prediction.is_earlier ? say(answer_words::earlier) : UserText{};
  if (!given.is_right) return remark;
  return with_remark(say(*given.is_right ? answer_words::right : answer_words::wrong), remark);
}

std::string answer_row(const std::string& who, const std::string& scenario, const Prediction& prediction,
                       Language language, const UserText& remark = {}) {
  const GivenAnswer& given = prediction.given;
  return csv_line({who, scenario, duration_text(given.at, language), given.question.in(language),
                   given.answer.in(language), with_remark(verdict_words(prediction), remark).in(language),
                   given.right_answer.in(language), given.run ? hex_groups(*given.run) : "",
                   given.question_id, given.option_id},
                  language);
}

/// The oldest tables have no ids.
bool is_same_question(const SavedAnswer& a, const SavedAnswer& b) {
  const bool has_ids = !a.given.question_id.empty() && !b.given.question_id.empty();
  // A table has the question in one language.
  const auto has_text_in = [&](Language language) {
    return a.given.question.in(language) == b.given.question.in(language);
  };
  return a.scenario == b.scenario && a.given.run == b.given.run &&
         (has_ids ? a.given.question_id == b.given.question_id
                  : has_text_in(Language::english) || has_text_in(Language::spanish));
}

std::string answer_rows(const std::string& who, const Quiz& quiz, const Answers& answers, Language language) {
  std::string rows;
  for (const Prediction& prediction : predictions_of(quiz, answers))
    rows += answer_row(who, quiz.blueprint->scenario.name, prediction, language);
  return rows;
}

}  // namespace

std::string answer_table(const std::string& who, const Quiz& quiz, const Answers& answers,
                         Language language) {
  return answer_head(language) + answer_rows(who, quiz, answers, language);
}

bool has_answers(const Progress& progress) {
  return std::ranges::any_of(progress.answers, [](const auto& of_run) { return !of_run.second.empty(); });
}

Progress part_of(const Progress& progress, const Lesson& lesson) {
  Progress part = progress;
  std::erase_if(part.answers,
                [&](const auto& of_run) { return !(of_run.first + "/").starts_with(lesson.id + "/"); });
  return part;
}

std::string answer_table(const std::string& who, const Course& course, const Progress& progress,
                         Language language) {
  std::string table = answer_head(language);
  std::map<std::string, Answers> left = progress.answers;
  for (const Lesson& lesson : course.lessons)
    for (const LessonRun& part : lesson.runs)
      if (const auto own = left.extract(part.id); own && !own.mapped().empty())
        table += answer_rows(who, quiz_of(prepare(part.run)), own.mapped(), language);
  for (const auto& [id, answers] : left)
    for (const GivenAnswer& given : answers)
      table += answer_row(who, id, {given, !id.starts_with(kAssignmentPrefix)}, language);
  return table;
}

bool is_answer_table(std::string_view text) {
  return std::ranges::any_of(csv_rows(text), [](const Cells& row) { return column_places(row).has_value(); });
}

std::string with_earlier_answers(const std::string& table, const std::vector<SavedAnswer>& earlier,
                                 Language language) {
  Problems ignored;
  std::vector<SavedAnswer> rows = read_answer_text(table, "", ignored);
  const std::string who = rows.empty() ? "" : rows.front().who;
  bool has_added = false;
  for (const SavedAnswer& old : earlier) {
    if (old.given.answer.empty()) continue;
    const auto same =
        std::ranges::find_if(rows, [&](const SavedAnswer& row) { return is_same_question(row, old); });
    if (same != rows.end() && !same->given.answer.empty()) continue;
    SavedAnswer& kept = same == rows.end() ? rows.emplace_back() : *same;
    kept = old;
    if (!who.empty()) kept.who = who;
    has_added = true;
  }
  if (!has_added) return table;
  std::string text = answer_head(language);
  for (const SavedAnswer& row : rows)
    text += answer_row(row.who, row.scenario, {row.given, row.is_earlier}, language,
                       row.is_late ? say(answer_words::afterwards) : UserText{});
  return text;
}

std::vector<SavedAnswer> read_answer_table(const std::string& file, Problems& problems) {
  std::error_code unreadable;
  return read_answer_text(
      std::filesystem::is_regular_file(file, unreadable) ? saved_text(file, kLargestTable) : "", file,
      problems);
}

std::vector<SavedAnswer> read_answer_text(const std::optional<std::string>& text, const std::string& file,
                                          Problems& problems) {
  if (!text) {
    problems.add({file, {}, {}, say(kLargeTable), say(kLargeTableHint), Severity::warning});
    return {};
  }
  std::vector<Cells> rows = csv_rows(*text);
  std::optional<ColumnPlaces> places;
  std::vector<SavedAnswer> answers;
  std::size_t broken = 0;
  for (Cells& row : rows) {
    std::transform(row.begin(), row.end(), row.begin(), plain_cell);
    // Several tables in one file each have a head.
    if (const auto head = column_places(row)) places = head;
    else if (auto saved = places ? saved_answer(row, *places) : std::nullopt)
      answers.push_back(std::move(*saved));
    else ++broken;
  }
  if (!places) {
    problems.add({file, {}, {}, say(kNoAnswerTable), say(kNoAnswerTableHint), Severity::warning});
    return {};
  }
  if (broken > 0) problems.add({file, {}, {}, say(kBrokenRows, broken), {}, Severity::warning});
  return answers;
}

}  // namespace netsplit::course
