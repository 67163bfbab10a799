#include "sim/marks/class_list.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <set>
#include <sstream>

#include "sim/base/ascii.hpp"
#include "sim/base/display.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/course/markup.hpp"
#include "sim/scenario/latin_letters.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::marks {
namespace {

constexpr Text kNoClassList{"this is not a text file of at most 4 MB",
                            "esto no es un archivo de texto de hasta 4 MB"};
constexpr Text kEmptyClass{"this file lists no students", "este archivo no contiene ningún estudiante"};
constexpr Text kNoNameColumn{"{} is not a name, and no column has a known title",
                             "{} no es un nombre, y ninguna columna tiene un título conocido"};
constexpr Text kNoNameColumnHint{"give the column of names the title Name",
                                 "ponga el título Nombre a la columna de los nombres"};
constexpr Text kClassListHint{"save one name per line, or Moodle's grading worksheet as CSV",
                              "guarde un nombre por línea, o la hoja de calificaciones de Moodle como CSV"};
constexpr Text kLargeClass{"a class has at most {} students", "una clase tiene como máximo {} estudiantes"};
constexpr Text kNameTwice{"two students have the name {}", "dos estudiantes se llaman {}"};
constexpr Text kNameTwiceHint{"add a number to one of them, or use Moodle's grading worksheet",
                              "añada un número a uno de ellos, o use la hoja de calificaciones de Moodle"};
constexpr Text kNoWorksheet{
    "this table lacks a column Identifier, Grade or Maximum grade",
    "a esta tabla le falta la columna Identificador, Calificación o Calificación máxima"};
constexpr Text kWorksheetHint{
    "give the assignment a grade in points, and download its grading worksheet in English or Spanish",
    "califique la tarea por puntuación y descargue su hoja de calificaciones en español o en inglés"};
constexpr Text kNoMaximum{"row {} has no maximum grade", "la fila {} no tiene calificación máxima"};

constexpr std::size_t kLargestList = 4'000'000;
using Table = std::vector<course::Cells>;

std::string text_of_list(const std::string& file) {
  const auto text = course::saved_text(file, kLargestList);
  if (!text || text->find('\0') != std::string::npos)
    throw BadInput(printable(file), say(kNoClassList), say(kClassListHint));
  if (course::csv_rows(*text).empty()) throw BadInput(printable(file), say(kEmptyClass), say(kClassListHint));
  return *text;
}

Table rectangular(Table rows) {
  for (course::Cells& row : rows) row.resize(rows.front().size());
  return rows;
}

std::optional<std::size_t> column_called(const Table& table, std::initializer_list<std::string_view> titles) {
  for (const std::string_view title : titles)
    for (std::size_t column = 0; column < table.front().size(); ++column)
      if (plain_name(table.front()[column]) == title) return column;
  return {};
}

std::optional<std::size_t> identifier_column(const Table& table) {
  return column_called(table, {"identifier", "identificador"});
}

/// The column of the full name, or else those of the given name and the surnames. With anonymous submissions,
/// the identifier is the name.
std::vector<std::size_t> name_columns(const Table& table) {
  if (const auto full =
          column_called(table, {"full-name", "student-name", "nombre-completo", "nombre-y-apellidos",
                                "apellidos-y-nombre", "apellidos-nombre"}))
    return {*full};
  auto name = column_called(table, {"name", "first-name", "firstname", "given-name", "nombre", "nombres",
                                    "student", "estudiante", "alumno", "alumno-a"});
  if (!name) name = identifier_column(table);
  if (!name) return {};
  std::vector<std::size_t> columns{*name};
  for (std::size_t column = 0; column < table.front().size(); ++column)
    for (const char* word : {"apellido", "surname", "last-name", "lastname", "family-name"})
      if (plain_name(table.front()[column]).find(word) != std::string::npos) columns.push_back(column);
  return columns;
}

/// Drops the lines above the titles of the columns.
Table table_in(std::string_view text) {
  constexpr int kMostLinesAbove = 20;
  std::string_view rest = text;
  for (int line = 0; line < kMostLinesAbove; ++line) {
    const std::string_view from_here = rest;
    if (const Table head = course::csv_rows(take_line(rest)); !head.empty() && !name_columns(head).empty())
      return rectangular(course::csv_rows(from_here));
  }
  return rectangular(course::csv_rows(text));
}

/// Nothing if the first row has no known title.
std::optional<std::vector<Person>> people_in(const Table& table) {
  const auto identifier = identifier_column(table);
  const std::vector<std::size_t> columns = name_columns(table);
  if (columns.empty()) return {};
  std::vector<Person> people;
  for (auto row = table.begin() + 1; row != table.end(); ++row) {
    const std::string id = identifier ? course::plain_cell((*row)[*identifier]) : "";
    std::string name;
    if (*row != table.front())
      for (const std::size_t column : columns) name += " " + (*row)[column];
    people.push_back({course::plain_cell(name), id.substr(id.find_last_not_of("0123456789") + 1)});
  }
  return people;
}

/// Refuses a table, because its other columns would become part of the sheets' public names.
std::vector<Person> people_by_line(std::string text, const std::string& file) {
  std::erase(text, '"');
  std::ranges::replace(text, '\t', ' ');
  std::vector<Person> people;
  for (std::string_view rest = text; !rest.empty();) {
    std::string line(take_line(rest));
    line.erase(line.find_last_not_of(",; ") + 1);
    if (line == "sep=" || line.starts_with('#')) continue;
    if (line.find_first_of(";@") != std::string::npos || std::ranges::count(line, ',') > 1 ||
        std::ranges::count_if(line, is_digit) > 4)
      throw BadInput(printable(file), say(kNoNameColumn, shown(line)), say(kNoNameColumnHint));
    people.push_back({course::plain_cell(line)});
  }
  return people;
}

std::optional<double> decimal_in(const std::string& cell) {
  std::string text = course::plain_cell(cell);
  std::ranges::replace(text, ',', '.');
  double number = 0;
  return std::from_chars(text.data(), text.data() + text.size(), number).ec == std::errc{}
             ? std::optional(number)
             : std::nullopt;
}

std::multiset<std::string> name_words(std::string_view name) {
  std::multiset<std::string> words;
  std::istringstream plain(plain_name(name));
  for (std::string word; std::getline(plain, word, '-');) words.insert(word);
  return words;
}

}  // namespace

std::string plain_name(std::string_view name) {
  const std::string letters = in_plain_letters(name);
  std::string plain;
  for (std::size_t at = 0; at < letters.size(); ++at) {
    const char c = letters[at];
    if (c == '\xCC') ++at;  // macOS writes an accent as a character of its own.
    else if (is_letter(c) || is_digit(c) || static_cast<unsigned char>(c) > 127) plain += c;
    // Moodle drops apostrophes from the names of files.
    else if (c != '\'' && !plain.empty() && plain.back() != '-') plain += '-';
  }
  return plain.substr(0, plain.find_last_not_of('-') + 1);
}

std::optional<std::size_t> find_person(const std::vector<Person>& all, const Person& wanted) {
  for (std::size_t i = 0; i < all.size() && !wanted.participant.empty(); ++i)
    if (all[i].participant == wanted.participant) return i;
  std::optional<std::size_t> found;
  const auto words = name_words(wanted.name);
  for (std::size_t i = 0; i < all.size(); ++i)
    if (name_words(all[i].name) == words && std::exchange(found, i)) return {};
  return found;
}

std::vector<Person> read_class_list(const std::string& file) {
  const std::string text = text_of_list(file);
  auto people = people_in(table_in(text));
  if (!people) people = people_by_line(text, file);
  std::erase_if(*people, [](const Person& one) { return plain_name(one.name).empty(); });
  if (people->empty()) throw BadInput(printable(file), say(kEmptyClass), say(kClassListHint));
  if (people->size() > kMostStudents) throw BadInput(printable(file), say(kLargeClass, kMostStudents));
  std::set<std::pair<std::string, std::string>> seen;
  for (const Person& one : *people)
    if (!seen.emplace(plain_name(one.name), one.participant).second)
      throw BadInput(printable(file), say(kNameTwice, shown(one.name)), say(kNameTwiceHint));
  return *people;
}

std::optional<Person> submitter_of(const std::string& path) {
  // The first such part is Moodle's. A student chooses the later ones.
  for (const std::filesystem::path& part : std::filesystem::path(path)) {
    const std::string word = part.string();
    const std::size_t end = word.find("_assignsubmission_"), begin = word.substr(0, end).rfind('_');
    if (end != std::string::npos && begin != std::string::npos)
      return Person{word.substr(0, begin), word.substr(begin + 1, end - begin - 1)};
  }
  return {};
}

Worksheet::Worksheet(const std::string& file)
    : rows_(table_in(text_of_list(file))),
      people_(people_in(rows_).value_or(std::vector<Person>{})),
      feedback_(column_called(rows_, {"feedback-comments", "comentarios-de-retroalimentacion"})) {
  const auto grade = column_called(rows_, {"grade", "calificacion"}),
             maximum = column_called(rows_, {"maximum-grade", "calificacion-maxima"});
  if (!grade || !maximum || !identifier_column(rows_))
    throw BadInput(printable(file), say(kNoWorksheet), say(kWorksheetHint));
  grade_ = *grade;
  for (std::size_t row = 1; row < rows_.size(); ++row) {
    const auto number = decimal_in(rows_[row][*maximum]);
    if (!number) throw BadInput(printable(file), say(kNoMaximum, row + 1), say(kWorksheetHint));
    maxima_.push_back(*number);
  }
}

bool Worksheet::fill(std::size_t person, double share, const std::vector<std::string>& feedback) {
  course::Cells& row = rows_[person + 1];
  // Moodle reads a decimal point in every language, and reads a comment as HTML.
  const std::string grade = fmt::format("{:.2f}", share * maxima_[person]);
  if (!course::plain_cell(row[grade_]).empty()) return decimal_in(row[grade_]) == decimal_in(grade);
  row[grade_] = grade;
  if (feedback_ && course::plain_cell(row[*feedback_]).empty())
    for (const std::string& line : feedback) row[*feedback_] += "<p>" + course::html_escaped(line) + "</p>";
  return true;
}

std::string Worksheet::text() const {
  std::string text = course::kByteOrderMark;
  // Moodle's own cells stay as they are. Its "-" for a missing date must not get an apostrophe.
  for (const course::Cells& row : rows_)
    for (const std::string& cell : row) {
      text += '"';
      for (const char c : cell) text.append(c == '"' ? 2 : 1, c);
      text += &cell == &row.back() ? "\"\r\n" : "\",";
    }
  return text;
}

}  // namespace netsplit::marks
