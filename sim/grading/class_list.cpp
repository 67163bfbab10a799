#include "sim/grading/class_list.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kEmptyClass{"this file lists no students", "este archivo no contiene ningún estudiante"};
constexpr Text kNoNameColumn{"{} is not a name, and no column has a known title",
                             "{} no es un nombre, y ninguna columna tiene un título conocido"};
constexpr Text kNoNameColumnHint{
    "write one name per line and nothing else, or give a table's column of names the title Name",
    "escriba solo un nombre por línea o, en una tabla, titule Nombre la columna de los nombres"};
constexpr Text kClassListHint{"save one name per line, or Moodle's grading worksheet as CSV",
                              "guarde un nombre por línea, o la hoja de calificaciones de Moodle como CSV"};
constexpr Text kLargeClass{"a class has at most {} students", "una clase tiene como máximo {} estudiantes"};
constexpr Text kNameTwice{"two students have the name {}", "dos estudiantes se llaman {}"};
constexpr Text kNameTwiceHint{"add a number to one of them, or use Moodle's grading worksheet",
                              "añada un número a uno de ellos, o use la hoja de calificaciones de Moodle"};
constexpr Text kNotAStudent{"{} does not look like the name of one student",
                            "{} no parece el nombre de un estudiante"};
constexpr Text kNotAStudentHint{
    "delete headings and sums, and remove student numbers and remarks from the names",
    "borre los encabezados y los totales, y quite de los nombres las matrículas y las observaciones"};
constexpr Text kMayBeHeading{"{} could be a heading or a name", "{} podría ser un encabezado o un nombre"};
constexpr Text kMayBeHeadingHint{
    "delete it if it is a heading; otherwise add a first line with the word Name",
    "bórrelo si es un encabezado; si no, añada una primera línea con la palabra Nombre"};
constexpr Text kMayBeColumns{"{} could be one name or two columns", "{} podría ser un nombre o dos columnas"};
constexpr Text kMayBeColumnsHint{"add a first line with titles, such as Surname,Name or Name,Group",
                                 "añada una primera línea con títulos, como Apellidos,Nombre o Nombre,Grupo"};
constexpr Text kTooManyCells{"the row {} has more cells than there are titles",
                             "la fila {} tiene más celdas que títulos"};
constexpr Text kTooManyCellsHint{
    "give each column a title, and put a name with a comma in quotes",
    "ponga un título a cada columna, y escriba entre comillas los nombres con coma"};
constexpr Text kRowWithoutName{"the row {} has no name", "la fila {} no tiene nombre"};
constexpr Text kRowWithoutNameHint{"fill in the name, or delete the row",
                                   "escriba el nombre o borre la fila"};
constexpr Text kWithdrawn{"the list says that {} is not enrolled", "según la lista, {} no tiene matrícula"};
constexpr Text kWithdrawnHint{"delete that row, or its status", "borre esa fila o su estado"};
constexpr Text kUnknownNames{"the column {} seems to have names, but its title is not known",
                             "la columna {} parece contener nombres, pero su título es desconocido"};
constexpr Text kUnknownNamesHint{"call it Full name, First name or Surname, or delete it",
                                 "llámela Nombre completo, Nombre o Apellidos, o bórrela"};
constexpr Text kSeveralRoles{"the column {} has several roles, so the list may include teachers",
                             "la columna {} tiene varios roles, así que la lista puede incluir docentes"};
constexpr Text kSeveralRolesHint{"delete their rows, or that column", "borre sus filas o esa columna"};
constexpr Text kGarbledName{"the letters of {} are garbled", "{} tiene caracteres mal codificados"};
constexpr Text kGarbledNameHint{"export the list again, as CSV in UTF-8",
                                "vuelva a exportar la lista como CSV en UTF-8"};

/// Words of headings, sums and remarks. Each has a blank on both sides.
constexpr std::string_view kHeadingWords =
    " group grupo grup total class clase course curso lista listado roster section seccion semester semestre cuatrimestre asignatura turno "
    "students alumnos alumnas estudiantes matriculados profesor profesora professor teacher instructor lab laboratorio practicas pagina "
    "name nombre surname apellidos average promedio and dropped withdrawn ";

bool looks_like_name(const std::string& text) {
  constexpr std::size_t kMostWords = 12, kMostBytes = 500;
  if (text.size() > kMostBytes) return false;
  const std::vector<std::string> words = course::name_words(text);
  const auto is_heading = [](const std::string& word) {
    return kHeadingWords.find(" " + word + " ") != std::string_view::npos;
  };
  return text.find_first_of(";@:|{[\\") == std::string::npos && std::ranges::count(text, ',') <= 1 &&
         std::ranges::count_if(text, is_digit) <= 4 && words.size() <= kMostWords && !words.empty() &&
         !is_digit(words[0][0]) && std::ranges::none_of(words, is_heading);
}

/// These signs appear if UTF-8, Mac Roman or a DOS code page is read as Windows-1252.
bool is_garbled(const std::string& name) {
  constexpr std::string_view kSigns[] = {"Ã\xC2", "\uFFFD", "?", "–", "—", "‡", "¤", "‚", "¢", "¡"};
  return std::ranges::any_of(kSigns, [&](std::string_view sign) {
    return name.find(sign) < name.find(" " + std::string(sign) + " ");
  });
}

/// Canvas and Blackboard add such rows to their gradebooks.
bool is_platform_row(const std::string& plain_name, const course::Cells& row) {
  return plain_name == "points-possible" || plain_name == "student-test" ||
         plain_name.ends_with("-previewuser") ||
         (plain_name.empty() && std::ranges::count(row, "Manual Posting") != 0);
}

bool says_withdrawn(const std::string& cell) {
  constexpr std::string_view kWords[] = {"dropped", "withdrawn", "waitlisted", "baja", "anulada", "retirado"};
  return std::ranges::count(kWords, lower_case(cell)) != 0;
}

/// Removes "12. ", "3) " or a bullet.
std::string without_list_sign(const std::string& line) {
  const std::size_t blank = line.find(' ');
  const std::string sign = line.substr(0, blank);
  const bool is_sign = sign == "•" || sign == "·" || sign == "\uF0B7" || sign == "–" ||
                       (sign.size() <= 5 && sign.find_first_not_of("0123456789.)-*") == std::string::npos);
  return is_sign && blank != std::string::npos ? without_list_sign(line.substr(blank + 1, 1000)) : line;
}

class ListReader {
 public:
  explicit ListReader(const std::string& file) : file_(file), table_(file) {}

  std::vector<Person> read() const {
    std::vector<Person> people = table_.rows().empty() ? read_lines() : read_rows();
    if (people.empty()) throw BadInput(printable(file_), say(kEmptyClass), say(kClassListHint));
    // An identifier such as "A1" and "B1" is not Moodle's.
    std::set<std::string> numbers;
    if (!std::ranges::all_of(people, [&](const Person& one) {
          return one.participant.empty() || numbers.insert(one.participant).second;
        }))
      for (Person& one : people) one.participant.clear();
    std::set<std::pair<std::string, std::string>> seen;
    for (const Person& one : people) {
      if (is_garbled(one.name) && one.participant.empty()) refuse(kGarbledName, one.name, kGarbledNameHint);
      if (!seen.emplace(course::identity_name(one.name), one.participant).second)
        refuse(kNameTwice, one.name, kNameTwiceHint);
    }
    return people;
  }

 private:
  [[noreturn]] void refuse(const Text& message, const std::string& text, const Text& hint) const {
    throw BadInput(printable(file_), say(message, shown(text, 80)), say(hint));
  }

  void add(Person person, std::vector<Person>& people) const {
    if (people.size() == kMostStudents) throw BadInput(printable(file_), say(kLargeClass, kMostStudents));
    people.push_back(std::move(person));
  }

  /// Refuses a table, because its other columns would become part of the sheets' public names.
  std::vector<Person> read_lines() const {
    std::vector<Person> people;
    std::vector<std::size_t> gaps;
    for (std::string_view rest = table_.text(); !rest.empty();) {
      std::string line(take_line(rest));
      line.erase(line.find_last_not_of(",; \t") + 1).erase(0, line.find_first_not_of(",; \t"));
      std::erase(line, '"');
      const std::string name = without_list_sign(course::plain_cell(course::tidy_spaces(line)));
      if (name == "sep=" || name.starts_with('#')) continue;
      if (course::plain_name(name).empty()) {
        gaps.push_back(people.size());
        continue;
      }
      if (line.find_first_of(";@\t|", line.find_first_not_of("0123456789.)-*•·\t")) != std::string::npos ||
          std::ranges::count(name, ',') > 1)
        refuse(kNoNameColumn, name, kNoNameColumnHint);
      add({name}, people);
    }
    check_commas(people);
    for (const Person& one : people)
      if (!looks_like_name(one.name)) refuse(kNotAStudent, one.name, kNotAStudentHint);
    if (people.size() > 2 && stands_apart(people, gaps))
      refuse(kMayBeHeading, people[0].name, kMayBeHeadingHint);
    return people;
  }

  /// Whether the first line differs from all others. `gaps` are the numbers of people above each empty line.
  static bool stands_apart(const std::vector<Person>& people, const std::vector<std::size_t>& gaps) {
    const auto is_unique = [&](auto has) {
      return has(people[0].name) && std::ranges::count_if(people, has, &Person::name) == 1;
    };
    return (std::ranges::count(gaps, 1U) != 0 && std::ranges::count(gaps, 2U) == 0) ||
           is_unique([](const std::string& name) { return name.find(' ') == std::string::npos; }) ||
           is_unique([](const std::string& name) { return name.find(',') == std::string::npos; }) ||
           is_unique([](const std::string& name) { return std::ranges::count_if(name, is_digit) > 2; });
  }

  /// A comma may only separate the surnames from the given name: "Muñoz, Ana".
  void check_commas(const std::vector<Person>& people) const {
    std::multiset<std::string> seconds;
    for (const Person& one : people) {
      const std::size_t comma = one.name.find(',');
      if (comma == std::string::npos) continue;
      const std::string second = one.name.substr(comma + 1),
                        first_word = second.substr(0, second.find(' ', 1));
      seconds.insert(second);
      const bool repeats = seconds.count(second) > 2 && 3 * seconds.count(second) >= people.size();
      if (!second.starts_with(' ') || second.size() < 3 || std::ranges::any_of(first_word, is_digit) ||
          repeats)
        refuse(kMayBeColumns, one.name, kMayBeColumnsHint);
    }
  }

  std::vector<Person> read_rows() const {
    const std::vector<course::Cells>& rows = table_.rows();
    std::vector<Person> people;
    for (const course::Cells& row : rows) {
      const std::string whole = fmt::to_string(fmt::join(row, " | "));
      Person one = table_.person_in(row);
      const std::string plain = course::plain_name(one.name);
      if (row == rows[0] || whole.starts_with("# ") || course::plain_name(whole).empty() ||
          is_platform_row(plain, row))
        continue;
      if (row.size() > rows[0].size()) refuse(kTooManyCells, whole, kTooManyCellsHint);
      if (plain.empty()) refuse(kRowWithoutName, whole, kRowWithoutNameHint);
      if (std::ranges::any_of(row, says_withdrawn)) refuse(kWithdrawn, one.name, kWithdrawnHint);
      one.name = without_list_sign(one.name);
      if (one.participant.empty() && !looks_like_name(one.name))
        refuse(kNotAStudent, one.name, kNotAStudentHint);
      add(std::move(one), people);
    }
    if (rows[0].size() == 1) check_commas(people);
    check_other_columns(people);
    return people;
  }

  std::set<std::string> values_in(std::size_t column) const {
    std::set<std::string> values;
    for (const course::Cells& row : table_.rows())
      if (row != table_.rows()[0] && !row[column].empty()) values.insert(course::tidy_spaces(row[column]));
    return values;
  }

  void check_other_columns(const std::vector<Person>& people) const {
    const course::Cells& titles = table_.rows()[0];
    if (const auto role = table_.column({"role", "roles", "rol"}); role && values_in(*role).size() > 1)
      refuse(kSeveralRoles, titles[*role], kSeveralRolesHint);
    const std::size_t own = table_.name_columns()[0];
    const auto is_one_word = [](const Person& one) { return one.name.find(' ') == std::string::npos; };
    const bool lacks_names = own == table_.identifier_column() ||
                             2 * std::ranges::count_if(people, is_one_word) > std::ssize(people);
    const auto is_name = [](const std::string& cell) {
      return cell.size() > 1 && (cell[0] < 'a' || cell[0] > 'z') && std::ranges::none_of(cell, is_digit) &&
             looks_like_name(cell);
    };
    const auto status = table_.column({"status", "estado"});
    for (std::size_t column = 0; column < titles.size() && lacks_names; ++column)
      if (const std::set<std::string> values = values_in(column);
          column != own && column != status && values.size() > std::max<std::size_t>(people.size() / 2, 1) &&
          std::ranges::all_of(values, is_name))
        refuse(kUnknownNames, titles[column], kUnknownNamesHint);
  }

  std::string file_;
  ClassTable table_;
};

}  // namespace

std::vector<Person> read_class_list(const std::string& file) { return ListReader(file).read(); }

}  // namespace netsplit::grading
