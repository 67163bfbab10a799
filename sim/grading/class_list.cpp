#include "sim/grading/class_list.hpp"

#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "sim/base/ascii.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/grading/odd_rows.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kEmptyClass{"this file lists no students", "este archivo no contiene ningún estudiante"};
constexpr Text kNoNameColumn{"no column has a known title", "ninguna columna tiene un título conocido"};
constexpr Text kClassListHint{"save one name per line, or Moodle's grading worksheet as CSV",
                              "guarde un nombre por línea, o la hoja de calificaciones de Moodle como CSV"};
constexpr Text kLargeClass{"a class has at most {} students", "una clase tiene como máximo {} estudiantes"};
constexpr Text kNameTwice{"two students have the name {}", "dos estudiantes se llaman {}"};
constexpr Text kNameTwiceHint{"add a number to one of them, or use Moodle's grading worksheet",
                              "añada un número a uno de ellos, o use la hoja de calificaciones de Moodle"};
/// By Oddity.
constexpr Text kOddRows[] = {
    {},
    {"{0} counts as a student. Delete it if it is a sum or a remark.",
     "{0} cuenta como estudiante. Bórrelo si es un total o una observación."},
    {"{0} is no student, because it has no name.", "{0} no cuenta como estudiante, porque no tiene nombre."},
    {"{0} is no student, because it lacks cells that identify the others. To count it, fill them in, or leave only the name.",
     "{0} no cuenta como estudiante, porque le faltan celdas que identifican a los demás. Para que cuente, rellénelas o deje solo el nombre."},
    {"{0} is no student, because it has the form of a heading or a remark. To count every such line, add --name-column {1}.",
     "{0} no cuenta como estudiante, porque tiene forma de encabezado o de observación. Para que cuenten todas las líneas así, añada --name-column {1}."}};
constexpr Text kOtherNames{
    "Column {} has other names, such as {}. They are not read. If they are students, move them below the others.",
    "La columna {} contiene otros nombres, como {}. No se leen. Si son estudiantes, póngalos debajo de los demás."};
constexpr Text kOneRow{
    "The list has only one row. If its other cells are students too, write one name per line.",
    "La lista solo tiene una fila. Si sus demás celdas también son estudiantes, escriba un nombre por línea."};
constexpr Text kFewNames{"many cells of the column {} are no names",
                         "muchas celdas de la columna {} no son nombres"};
constexpr Text kProfileNames{
    "This is a roster of GitHub Classroom. Students choose its column name themselves, so the sheets show the column identifier. To show another one, add --name-column.",
    "Esta es una lista de GitHub Classroom. Cada estudiante elige lo que pone en la columna name, así que las hojas muestran la columna identifier. Para mostrar otra, añada --name-column."};
constexpr Text kMayBeColumns{"{} could be one name or two columns", "{} podría ser un nombre o dos columnas"};
constexpr Text kTooManyCells{"the row {} has more cells than there are titles",
                             "la fila {} tiene más celdas que títulos"};
constexpr Text kTooManyCellsHint{
    "give each column a title, and put a name with a comma in quotes",
    "ponga un título a cada columna, y escriba entre comillas los nombres con coma"};
constexpr Text kSeveralStates{
    "The column {} has several values: {}. All these rows count as students.",
    "La columna {} tiene varios valores: {}. Todas esas filas cuentan como estudiantes."};
constexpr Text kUnknownNames{"the column {} seems to have names, but its title is not known",
                             "la columna {} parece contener nombres, pero su título es desconocido"};
constexpr Text kSeveralRoles{"the column {} has several roles, so the list may include teachers",
                             "la columna {} tiene varios roles, así que la lista puede incluir docentes"};
constexpr Text kSeveralRolesHint{"delete their rows, or that column", "borre sus filas o esa columna"};
constexpr Text kGarbledName{"the letters of {} are garbled", "{} tiene caracteres mal codificados"};
constexpr Text kGarbledNameHint{"export the list again, as CSV in UTF-8",
                                "vuelva a exportar la lista como CSV en UTF-8"};

/// These signs appear if a spreadsheet has opened the list in a wrong encoding, and saved it again.
bool is_garbled(const std::string& name) {
  constexpr std::string_view kSigns[] = {"Ã\xC2", "\uFFFD", "?", "–", "—", "‡", "¤", "‚", "¢", "¡"};
  return std::ranges::any_of(kSigns, [&](std::string_view sign) {
    return name.find(sign) < name.find(" " + std::string(sign) + " ");
  });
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
  ListReader(const std::string& file, ListOptions options)
      : file_(file), options_(std::move(options)), table_(file, options_.name_column) {
    if (trusts_names() || !table_.identifier_column() || !table_.column({"github-username"})) return;
    options_.name_column = "identifier";
    table_ = ClassTable(file, options_.name_column);
    tell(say(kProfileNames));
  }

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

  void tell(const UserText& remark) const {
    if (options_.tell) options_.tell(remark);
  }
  /// With --name-column, the form of a name does not count.
  bool trusts_names() const { return !options_.name_column.empty(); }

  /// Reports the odd rows, and returns the people of the others.
  std::vector<Person> students_among(const std::vector<ListedRow>& rows) const {
    constexpr std::size_t kMostOddRows = 100;
    if (rows.size() > kMostStudents + kMostOddRows)
      throw BadInput(printable(file_), say(kLargeClass, kMostStudents));
    const std::vector<Oddity> oddities = find_oddities(rows, trusts_names());
    std::string columns;
    for (const std::size_t column : table_.name_columns())
      columns += fmt::format("{}{}", columns.empty() ? "" : ",", column + 1);
    std::vector<Person> people;
    for (std::size_t row = 0; row < rows.size(); ++row) {
      if (oddities[row] <= Oddity::doubtful_name) people.push_back(rows[row].person);
      if (oddities[row] != Oddity::none)
        tell(say(kOddRows[static_cast<std::size_t>(oddities[row])], shown(rows[row].text, 60),
                 columns.empty() ? "1" : columns));
    }
    if (people.size() > kMostStudents) throw BadInput(printable(file_), say(kLargeClass, kMostStudents));
    return people;
  }

  /// Refuses a table, because its other columns would become part of the sheets' public names.
  std::vector<Person> read_lines() const {
    std::vector<ListedRow> rows;
    bool follows_gap = false;
    for (std::string_view rest = table_.text(); !rest.empty();) {
      std::string line(take_line(rest));
      line = std::string(trimmed(line, ",; \t"));
      std::erase(line, '"');
      const std::string name = without_list_sign(course::plain_cell(course::tidy_spaces(line)));
      if (name == "sep=" || name.starts_with('#')) continue;
      const bool is_gap = course::plain_name(name).empty();
      if (!is_gap) rows.push_back({{name}, name, follows_gap});
      follows_gap = is_gap;
      if (!is_gap &&
          (line.find_first_of(";@\t|", line.find_first_not_of("0123456789.)-*•·\t")) != std::string::npos ||
           (std::ranges::count(name, ',') > 1 && !looks_like_name(name))))
        table_.ask_for_column(say(kNoNameColumn));
    }
    check_commas(rows);
    return students_among(rows);
  }

  /// A comma may only separate the surnames from the given name: "Muñoz, Ana". A few names may have a second
  /// one: "King, Jr., Martin".
  void check_commas(const std::vector<ListedRow>& rows) const {
    std::multiset<std::string> seconds;
    std::size_t with_several = 0;
    for (const ListedRow& row : rows) {
      const std::string& name = row.person.name;
      const std::size_t comma = name.rfind(',');
      if (comma == std::string::npos) continue;
      const std::string second = name.substr(comma + 1), first_word = second.substr(0, second.find(' ', 1));
      seconds.insert(second);
      with_several += comma == name.find(',') ? 0U : 1U;
      const bool repeats = seconds.count(second) > 2 && 3 * seconds.count(second) >= rows.size();
      if (!second.starts_with(' ') || second.size() < 3 || std::ranges::any_of(first_word, is_digit) ||
          repeats || 3 * with_several > rows.size())
        table_.ask_for_column(say(kMayBeColumns, shown(name, 80)));
    }
  }

  ListedRow listed_row(const course::Cells& row) const {
    ListedRow listed{table_.person_in(row)};
    listed.person.name = without_list_sign(listed.person.name);
    const std::vector<std::size_t>& names = table_.name_columns();
    const auto is_filled = [&](std::size_t column) { return !course::tidy_spaces(row[column]).empty(); };
    listed.lacks_part_of_name =
        names.size() > 1 && (!is_filled(names[0]) || std::none_of(names.begin() + 1, names.end(), is_filled));
    for (std::size_t column = 0; column < row.size(); ++column) {
      if (is_filled(column))
        listed.text += (listed.text.empty() ? "" : ", ") + course::tidy_spaces(row[column]);
      if (!std::ranges::contains(names, column)) listed.others.push_back(course::tidy_spaces(row[column]));
    }
    return listed;
  }

  std::vector<Person> read_rows() const {
    const course::Cells& titles = table_.rows()[0];
    std::vector<ListedRow> rows;
    for (const course::Cells& row : table_.rows()) {
      const std::string whole = fmt::to_string(fmt::join(row, " | "));
      if (row == titles || whole.starts_with("# ") || course::plain_name(whole).empty()) continue;
      if (row.size() > titles.size()) refuse(kTooManyCells, whole, kTooManyCellsHint);
      rows.push_back(listed_row(row));
    }
    if (!trusts_names()) check_name_column(rows);
    std::vector<Person> people = students_among(rows);
    check_roles_and_states(people);
    report_other_names(rows);
    if (trusts_names() && rows.size() == 1 && titles.size() > 1) tell(say(kOneRow));
    return people;
  }

  /// A list in two blocks, or a list of teams, has a second column in which each row has another full name.
  void report_other_names(const std::vector<ListedRow>& rows) const {
    const std::vector<std::size_t>& own = table_.name_columns();
    std::set<std::string> words;
    for (const ListedRow& row : rows)
      for (std::string& word : course::name_words(row.person.name)) words.insert(std::move(word));
    const auto is_other_name = [&](const std::string& cell) {
      const std::vector<std::string> its = course::name_words(cell);
      return looks_like_name(cell) && std::ranges::none_of(cell, is_digit) && its.size() > 1 &&
             its.back().size() > 1 &&
             !std::ranges::all_of(its, [&](const std::string& word) { return words.contains(word); });
    };
    for (std::size_t column = 0; column < table_.rows()[0].size(); ++column)
      if (const std::set<std::string> values = values_in(column);
          !std::ranges::contains(own, column) && column != status_column() && values.size() > 1 &&
          values.size() + 1 >= rows.size() && std::ranges::all_of(values, is_other_name))
        tell(say(kOtherNames, column + 1, shown(*values.begin())));
  }

  std::set<std::string> values_in(std::size_t column) const {
    std::set<std::string> values;
    for (const course::Cells& row : table_.rows())
      if (row != table_.rows()[0] && !row[column].empty()) values.insert(course::tidy_spaces(row[column]));
    return values;
  }

  std::optional<std::size_t> status_column() const {
    return table_.column({"status", "registration-status", "enrollment-status", "enrolment-status", "estado",
                          "estado-de-matricula"});
  }

  void check_roles_and_states(const std::vector<Person>& people) const {
    constexpr std::size_t kMostShownStates = 5;
    const course::Cells& titles = table_.rows()[0];
    if (const auto role = table_.column({"role", "roles", "rol"}); role && values_in(*role).size() > 1)
      refuse(kSeveralRoles, titles[*role], kSeveralRolesHint);
    // In Moodle's worksheet, it is the status of a submission.
    const auto status = status_column();
    if (!status || people.empty() || !people.front().participant.empty()) return;
    std::vector<std::string> states;
    for (const std::string& state : values_in(*status))
      if (states.size() < kMostShownStates) states.push_back(shown(state));
    if (states.size() > 1)
      tell(say(kSeveralStates, shown(titles[*status]), fmt::to_string(fmt::join(states, ", "))));
  }

  /// Asks for the column if the one that the titles name may be the wrong one.
  void check_name_column(const std::vector<ListedRow>& rows) const {
    const course::Cells& titles = table_.rows()[0];
    const std::size_t own = table_.name_columns()[0];
    if (titles.size() == 1) return check_commas(rows);
    const auto is_no_name = [](const ListedRow& row) {
      return row.person.participant.empty() && !row.person.name.empty() && !looks_like_name(row.person.name);
    };
    if (2 * std::ranges::count_if(rows, is_no_name) > std::ssize(rows))
      table_.ask_for_column(say(kFewNames, shown(titles[own])));
    const auto is_one_word = [](const ListedRow& row) { return !row.person.name.contains(' '); };
    if (own != table_.identifier_column() && 2 * std::ranges::count_if(rows, is_one_word) <= std::ssize(rows))
      return;
    const auto is_name = [](const std::string& cell) {
      return cell.size() > 1 && (cell[0] < 'a' || cell[0] > 'z') && std::ranges::none_of(cell, is_digit) &&
             looks_like_name(cell);
    };
    const auto status = status_column();
    for (std::size_t column = 0; column < titles.size(); ++column)
      if (const std::set<std::string> values = values_in(column);
          column != own && column != status && values.size() > std::max<std::size_t>(rows.size() / 2, 1) &&
          std::ranges::all_of(values, is_name))
        table_.ask_for_column(say(kUnknownNames, shown(titles[column])));
  }

  std::string file_;
  ListOptions options_;
  ClassTable table_;
};

}  // namespace

std::vector<Person> read_class_list(const std::string& file, const ListOptions& options) {
  return ListReader(file, options).read();
}

}  // namespace netsplit::grading
