#include "sim/grading/worksheet.hpp"

#include <algorithm>

#include "sim/base/escape.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/course/markup.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kNoWorksheet{
    "this table lacks a column Identifier, Grade or Maximum grade",
    "a esta tabla le falta la columna Identificador, Calificación o Calificación máxima"};
constexpr Text kWorksheetHint{
    "give the assignment a grade in points, and download its grading worksheet in English or Spanish",
    "califique la tarea por puntuación y descargue su hoja de calificaciones en español o en inglés"};
constexpr Text kNoMaximum{"row {} has no maximum grade", "la fila {} no tiene calificación máxima"};

std::optional<double> decimal_in(const std::string& cell) {
  std::string text = course::plain_cell(cell);
  std::ranges::replace(text, ',', '.');
  return parse_number<double>(text);
}

bool is_formula(const std::string& cell) {
  return cell.find_first_of("=+-@\t\r") == 0 && !parse_number<double>(cell);
}

/// Moodle's clean_param_value_file() removes these characters from the folder of a group.
std::string as_folder_name(std::string name) {
  std::erase_if(name, [](char c) { return std::string_view(R"(&<>"`|':\/)").contains(c); });
  return name;
}

}  // namespace

Worksheet::Worksheet(const std::string& file) {
  const ClassTable table(file);
  const auto grade = table.column({"grade", "calificacion"}),
             maximum = table.column({"maximum-grade", "calificacion-maxima"});
  if (!grade || !maximum || !table.identifier_column())
    throw BadInput(printable(file), say(kNoWorksheet), say(kWorksheetHint));
  rows_ = table.rows();
  grade_ = *grade;
  feedback_ = table.column({"feedback-comments", "comentarios-de-retroalimentacion"});
  status_ = table.column({"status", "estado"});
  group_ = table.column({"group", "grupo"});
  for (std::size_t row = 1; row < rows_.size(); ++row) {
    const auto number = decimal_in(rows_[row][*maximum]);
    if (!number) throw BadInput(printable(file), say(kNoMaximum, row + 1), say(kWorksheetHint));
    maxima_.push_back(*number);
    people_.push_back(table.person_in(rows_[row]));
  }
}

std::vector<std::optional<std::size_t>> Worksheet::rows_of(std::vector<Person> students) const {
  const course::Roster listed(people_);
  // The class list may have been the worksheet of another assignment, which has other numbers.
  if (std::ranges::none_of(
          students, [&](const Person& one) { return listed.with_number(one.participant).has_value(); }))
    for (Person& one : students) one.participant.clear();
  const course::Roster assigned(students);
  std::vector<std::optional<std::size_t>> rows(students.size());
  for (std::size_t i = 0; i < students.size(); ++i)
    if (const auto row = listed.find(students[i], course::Likeness::rotated);
        row && assigned.find(people_[*row], course::Likeness::rotated) == i)
      rows[i] = row;
  return rows;
}

std::vector<std::size_t> Worksheet::members_of(const std::string& group) const {
  std::vector<std::size_t> members;
  for (std::size_t person = 0; group_ && person < people_.size(); ++person) {
    const std::string &name = rows_[person + 1][*group_], wanted = course::plain_name(group);
    if (course::plain_name(name) != wanted && course::plain_name(as_folder_name(name)) != wanted) continue;
    // Two groups have the same folder, so the teacher must decide.
    if (!members.empty() &&
        course::plain_name(rows_[members.front() + 1][*group_]) != course::plain_name(name))
      return {};
    members.push_back(person);
  }
  return members;
}

std::string Worksheet::late_status(std::size_t person) const {
  // The worksheet has no column for it.
  constexpr std::string_view kLate[] = {"late", "tarde", "despues", "retraso"};
  const std::string status = status_ ? rows_[person + 1][*status_] : "";
  const std::vector<std::string> words = course::name_words(status);
  return std::ranges::find_first_of(words, kLate) == words.end() ? "" : status;
}

bool Worksheet::fill(std::size_t person, double share, const std::vector<std::string>& feedback) {
  course::Cells& row = rows_[person + 1];
  // Moodle reads a decimal point in every language, and reads a comment as HTML.
  const std::string grade = fmt::format("{:.2f}", share * maxima_[person]);
  if (!course::plain_cell(row[grade_]).empty()) return decimal_in(row[grade_]) == decimal_in(grade);
  row[grade_] = grade;
  if (feedback_ && course::plain_cell(row[*feedback_]).empty())
    for (const std::string& line : feedback) row[*feedback_] += "<p>" + html_escaped(line) + "</p>";
  return true;
}

std::string Worksheet::text() const {
  std::string text = course::kByteOrderMark;
  for (const course::Cells& row : rows_)
    for (const std::string& cell : row) {
      // Moodle reads only the identifier, the grade, its date and the comment. A missing date is "-".
      const auto column = static_cast<std::size_t>(&cell - row.data());
      const bool is_guarded = column != grade_ && column != feedback_ && cell != "-" && is_formula(cell);
      text += is_guarded ? "\"'" : "\"";
      for (const char c : cell) text.append(c == '"' ? 2 : 1, c);
      text += &cell == &row.back() ? "\"\r\n" : "\",";
    }
  return text;
}

}  // namespace netsplit::grading
