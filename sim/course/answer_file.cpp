#include "sim/course/answer_file.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <iterator>

#include "sim/base/ascii.hpp"
#include "sim/base/characters.hpp"
#include "sim/base/display.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/escape.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/course/words.hpp"

namespace netsplit::course {
namespace {

constexpr Text kNoAnswerTable{"this is not a table of answers, so it was left out",
                              "esto no es una tabla de respuestas, así que no se cuenta"};
constexpr Text kNoAnswerTableHint{"ask for the .csv file that \"Save my answers\" writes",
                                  "pida el archivo .csv que escribe «Guardar mis respuestas»"};
constexpr Text kBrokenRows{
    "{0} {0:row is|rows are} incomplete and {0:was|were} left out",
    "{0} {0:fila está incompleta y no se cuenta|filas están incompletas y no se cuentan}"};

constexpr std::array kAnswerColumns = {
    answer_words::who,    answer_words::scenario, answer_words::asked_at,     answer_words::question,
    answer_words::answer, answer_words::verdict,  answer_words::right_answer, answer_words::run};
/// A lesson's table has about 1 kB.
constexpr std::uintmax_t kLargestTable = 4'000'000;

using Cells = std::vector<std::string>;

/// Always in quotes, because the separator varies.
std::string quoted_cell(std::string_view text) {
  const std::string field = csv_field(text);
  return field.starts_with('"') ? field : '"' + field + '"';
}

/// Spreadsheets on Windows save CSV as Windows-1252, whose Spanish letters are those of Latin-1.
std::string with_latin1_converted(std::string_view bytes) {
  std::string text;
  while (!bytes.empty()) {
    const std::size_t length = character_length(bytes);
    const auto byte = static_cast<unsigned char>(bytes.front());
    if (length > 0) text += bytes.substr(0, length);
    else text += {static_cast<char>(0xC0U | (byte >> 6U)), static_cast<char>(0x80U | (byte & 0x3FU))};
    bytes.remove_prefix(std::max<std::size_t>(length, 1));
  }
  return text;
}

/// RFC 4180, with any line end. The first comma, semicolon or tab of the text is the separator.
std::vector<Cells> csv_rows(std::string_view text) {
  const std::size_t first = text.find_first_of(",;\t");
  const char separator = first == std::string_view::npos ? ',' : text[first];
  std::vector<Cells> rows(1, Cells(1));
  bool is_quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    if (c == '"' && is_quoted && text.substr(i + 1).starts_with('"')) rows.back().back() += text[i++];
    else if (c == '"' && (is_quoted || rows.back().back().empty())) is_quoted = !is_quoted;
    else if (!is_quoted && c == separator) rows.back().emplace_back();
    else if (!is_quoted && (c == '\n' || c == '\r')) rows.emplace_back(1);
    else rows.back().back() += c;
  }
  std::erase_if(rows, [](const Cells& row) {
    return row[0] == "sep=" ||
           std::all_of(row.begin(), row.end(), [](const std::string& cell) { return cell.empty(); });
  });
  return rows;
}

/// Without blanks around it, and without the apostrophe that keeps a spreadsheet from computing it.
std::string plain_cell(const std::string& cell) {
  const std::size_t begin = cell.find_first_not_of(' ');
  if (begin == std::string::npos) return {};
  const std::string text = cell.substr(begin, cell.find_last_not_of(' ') + 1 - begin);
  return text[0] == '\'' && text.find_first_of("=+-@", 1) == 1 ? text.substr(1) : text;
}

bool begins_with(const std::string& cell, const Text& words) {
  return cell.starts_with(words.en) || cell.starts_with(words.es);
}

bool is_head(const Cells& row) {
  if (row.size() < kAnswerColumns.size()) return false;
  for (std::size_t i = 0; i < kAnswerColumns.size(); ++i)
    if (!begins_with(lower_case(row[i]), kAnswerColumns[i])) return false;
  return true;
}

SavedAnswer saved_answer(const Cells& row) {
  SavedAnswer saved{
      .who = row[0], .scenario = row[1], .question = row[3], .answer = row[4], .right_answer = row[6]};
  const std::string& verdict = row[5];
  if (begins_with(verdict, answer_words::right)) saved.is_right = true;
  if (begins_with(verdict, answer_words::wrong)) saved.is_right = false;
  saved.is_late = verdict.find(answer_words::afterwards.en) != std::string::npos ||
                  verdict.find(answer_words::afterwards.es) != std::string::npos;
  saved.fingerprint = read_fingerprint(row[7]);
  return saved;
}

std::string csv_line(Cells row, Language language) {
  for (std::string& cell : row) cell = quoted_cell(cell);
  return fmt::format("{}\r\n", fmt::join(row, language == Language::spanish ? ";" : ","));
}

std::string answer_head(Language language) {
  Cells head;
  for (const Text& column : kAnswerColumns) head.emplace_back(column.in(language));
  return "\xEF\xBB\xBF" + csv_line(head, language);
}

std::string answer_rows(const std::string& who, const Quiz& quiz, const Guesses& guesses, Language language) {
  std::string rows;
  for (const Quiz::Item& item : quiz.items) {
    const Prediction prediction = prediction_of(quiz, item, guesses);
    const Text verdict = prediction.said.empty() ? answer_words::unanswered
                         : !prediction.is_right  ? Text{}
                         : *prediction.is_right  ? answer_words::right
                                                 : answer_words::wrong;
    rows += csv_line(
        {who, quiz.blueprint->scenario.name, duration_text(item.bookmark.at, language),
         item.bookmark.question->text.in(language), prediction.said.in(language),
         std::string(verdict.in(language)), item.answer.right.in(language), hex_groups(quiz.fingerprint)},
        language);
  }
  return rows;
}

}  // namespace

std::string answer_table(const std::string& who, const Quiz& quiz, const Guesses& guesses,
                         Language language) {
  return answer_head(language) + answer_rows(who, quiz, guesses, language);
}

std::vector<const Lesson*> answered_lessons(const Course& course, const Progress& progress) {
  std::vector<const Lesson*> lessons;
  for (const Lesson& lesson : course.lessons) {
    const auto guesses = progress.guesses.find(lesson.name);
    const bool is_finished = progress.done.contains(lesson.name) && progress.lesson != lesson.name;
    if (is_finished && guesses != progress.guesses.end() && !guesses->second.empty())
      lessons.push_back(&lesson);
  }
  return lessons;
}

std::string answer_table(const std::string& who, const Course& course, const Progress& progress,
                         Language language) {
  std::string table = answer_head(language);
  for (const Lesson* lesson : answered_lessons(course, progress))
    table += answer_rows(who, quiz_of(prepare(lesson->run)), progress.guesses.at(lesson->name), language);
  return table;
}

std::vector<SavedAnswer> read_answer_table(const std::string& file, Problems& problems) {
  std::error_code unreadable;
  std::vector<Cells> rows;
  if (std::filesystem::file_size(file, unreadable) <= kLargestTable) {
    std::ifstream in(file, std::ios::binary);
    rows = csv_rows(with_latin1_converted(as_utf8({std::istreambuf_iterator<char>(in), {}})));
  }
  if (rows.empty() || !is_head(rows.front())) {
    problems.add({file, {}, {}, say(kNoAnswerTable), say(kNoAnswerTableHint), Severity::warning});
    return {};
  }
  std::vector<SavedAnswer> answers;
  std::size_t broken = 0;
  for (Cells& row : rows) {
    std::transform(row.begin(), row.end(), row.begin(), plain_cell);
    // Several tables in one file each have a head.
    if (row.size() < kAnswerColumns.size()) ++broken;
    else if (!is_head(row)) answers.push_back(saved_answer(row));
  }
  if (broken > 0) problems.add({file, {}, {}, say(kBrokenRows, broken), {}, Severity::warning});
  return answers;
}

}  // namespace netsplit::course
