// Finds the titles, the separator and the columns of names in a class list.

#include <algorithm>
#include <filesystem>
#include <map>

#include "sim/base/display.hpp"
#include "sim/base/encoding.hpp"
#include "sim/base/parse_number.hpp"
#include "sim/base/read_file.hpp"
#include "sim/base/say.hpp"
#include "sim/grading/class_list.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/saved_text.hpp"
#include "sim/scenario/sentences.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kNoClassList{"this is not a text file of at most 4 MB",
                            "esto no es un archivo de texto de hasta 4 MB"};
constexpr Text kNoClassListHint{"save the list as CSV, or with one name per line",
                                "guarde la lista como CSV, o con un nombre por línea"};
constexpr Text kLargeTable{"this table has more than 4 million cells",
                           "esta tabla tiene más de 4 millones de celdas"};
constexpr Text kNoSuchColumn{"there is no column {}", "no existe la columna {}"};
constexpr Text kNameTheColumn{
    "write one name per line, or add --name-column with the title of the column of names, or with its number if the table has no titles. If the given name and the surname are apart, write both, as in --name-column 2,1",
    "escriba un nombre por línea, o añada --name-column con el título de la columna de los nombres, o con su número si la tabla no tiene títulos. Si el nombre y los apellidos van por separado, indique las dos, como en --name-column 2,1"};
constexpr std::size_t kLargestList = 4'000'000;

enum class ColumnKind : std::uint8_t { other, identifier, person, name, given_name, surname, full_name };

/// Each word has a blank on both sides.
constexpr std::string_view
    kPersonWords =
        " student students participant participants alumno alumna alumnos alumnas alumnado estudiante estudiantes participante participantes alumne alumnes estudiant aluno ",
    kNameWords = " name names nombre nombres nom nome ",
    kGivenWords = " first given firstname givenname forename forenames prenom vorname pila ",
    kSurnameWords =
        " lastname familyname surname surnames apellido apellidos paterno materno cognom cognoms apelido apelidos sobrenome cognome nachname ",
    kFullWords = " full fullname studentname completo complet ",
    kFillerWords =
        "  s a as y i e and of the what is your tu su de del la el los primer segundo segon second ap er o ";

ColumnKind kind_of_column(const std::string& title) {
  std::vector<std::string> words = course::name_words(title);
  if (words.size() == 1 && (words[0] == "identifier" || words[0] == "identificador"))
    return ColumnKind::identifier;
  const auto take = [&](std::string_view list) {
    return std::erase_if(words, [&](const std::string& word) { return list.contains(" " + word + " "); }) !=
           0;
  };
  // "Apellido1", "2º apellido"
  std::size_t ordinals = 0;
  for (std::string& word : words) ordinals += std::erase_if(word, [](char c) { return c < 'a' || c > 'z'; });
  const bool is_compound = take(" last family famille "), is_surname = take(kSurnameWords) || is_compound,
             is_given = take(kGivenWords), is_name = take(kNameWords), is_full = take(kFullWords),
             is_person = take(kPersonWords);
  take(kFillerWords);
  if (!words.empty() || (ordinals != 0 && !is_surname)) return ColumnKind::other;
  if (is_full || (is_surname && (is_compound ? is_given : is_name))) return ColumnKind::full_name;
  if (is_surname) return ColumnKind::surname;
  if (is_given) return ColumnKind::given_name;
  if (is_name) return ColumnKind::name;
  return is_person ? ColumnKind::person : ColumnKind::other;
}

struct NameColumns {
  /// Higher kinds are surer signs of a row of titles.
  ColumnKind kind = ColumnKind::other;
  std::vector<std::size_t> columns;
};

NameColumns name_columns_in(const course::Cells& titles) {
  std::map<ColumnKind, std::vector<std::size_t>> found;
  for (std::size_t i = 0; i < titles.size(); ++i)
    // "Name:" beside a value belongs to a letterhead.
    if (titles.size() == 1 || !titles[i].ends_with(':')) found[kind_of_column(titles[i])].push_back(i);
  std::vector<std::size_t> given = found[ColumnKind::given_name], surnames = found[ColumnKind::surname];
  // "Nombre" is the given name beside "Apellidos", and "Nom" is the surname beside "Prénom".
  if (given.empty()) given = found[ColumnKind::name];
  else if (surnames.empty()) surnames = found[ColumnKind::name];
  if (found[ColumnKind::full_name].empty() && !surnames.empty()) {
    if (given.empty()) return {};
    surnames.insert(surnames.begin(), given.front());
    return {ColumnKind::full_name, surnames};
  }
  for (const ColumnKind kind : {ColumnKind::full_name, ColumnKind::given_name, ColumnKind::name,
                                ColumnKind::person, ColumnKind::identifier})
    if (!found[kind].empty()) return {kind, {found[kind].front()}};
  return {};
}

/// The positions of the titles in a row. Empty unless the row has them all.
std::vector<std::size_t> columns_titled(const std::vector<std::string>& wanted, const course::Cells& titles) {
  std::vector<std::size_t> columns;
  for (const std::string& one : wanted) {
    const auto found = std::ranges::find(titles, course::plain_name(one),
                                         [](const std::string& title) { return course::plain_name(title); });
    if (found == titles.end() || course::plain_name(one).empty()) return {};
    columns.push_back(static_cast<std::size_t>(found - titles.begin()));
  }
  return columns;
}

constexpr std::string_view kSeparators = "\t;|,";

bool has_bare_comma(std::string_view text) {
  for (std::size_t at = text.find(','); at != std::string_view::npos; at = text.find(',', at + 1))
    if (text.substr(at + 1, 1) != " ") return true;
  return false;
}

/// Splits a table without known titles, at the separator that gives most rows the same number of cells.
std::vector<course::Cells> untitled_rows(std::string_view text, std::string_view separators = kSeparators) {
  std::vector<course::Cells> best = course::split_rows(text, '\t');
  std::size_t most = 0;
  for (const char separator : separators) {
    std::vector<course::Cells> rows = course::split_rows(text, separator);
    std::map<std::size_t, std::size_t> by_width;
    for (const course::Cells& row : rows)
      if (row.size() > 1) ++by_width[row.size()];
    std::size_t alike = 0;
    for (const auto& [width, count] : by_width) alike = std::max(alike, count);
    if (alike > most) best = std::move(rows);
    most = std::max(most, alike);
  }
  return best;
}

}  // namespace

ClassTable::ClassTable(const std::string& file, const std::string& name_column) : file_(file) {
  if (std::error_code error; !std::filesystem::exists(file, error) && !error)
    throw BadInput(printable(file), say(kFileMissing));
  auto text = saved_text(file, kLargestList);
  if (!text) throw BadInput(printable(file), say(kNoClassList), say(kNoClassListHint));
  text_ = std::move(*text);
  find_titles([](const course::Cells& titles) {
    NameColumns found = name_columns_in(titles);
    return std::pair(static_cast<int>(found.kind), std::move(found.columns));
  });
  if (!name_column.empty()) choose_columns(name_column);
  // Short rows get empty cells, so the size of the file does not limit the table.
  if (!rows_.empty() && rows_.size() * rows_[0].size() > kLargestList)
    throw BadInput(printable(file), say(kLargeTable), say(kNoClassListHint));
  for (course::Cells& row : rows_) {
    while (row.size() > rows_[0].size() && course::tidy_spaces(row.back()).empty()) row.pop_back();
    row.resize(std::max(row.size(), rows_[0].size()));
  }
}

void ClassTable::find_titles(
    const std::function<std::pair<int, std::vector<std::size_t>>(const course::Cells&)>& columns_in) {
  constexpr int kMostLinesAbove = 20;
  constexpr std::size_t kLongestTitles = 100'000;
  std::pair<int, std::ptrdiff_t> best{};
  std::string_view rest = text_;
  for (int number = 0; number < kMostLinesAbove; ++number) {
    const std::string_view from_here = rest, line = take_line(rest).substr(0, kLongestTitles);
    // The last one stands for a table that a spreadsheet has put into its first column.
    for (const char separator : {';', '\t', ',', '|', '\0'}) {
      const auto rows_of = [&](std::string_view part) {
        return separator == '\0' ? course::csv_rows(part) : course::split_rows(part, separator);
      };
      const std::vector<course::Cells> head = rows_of(line);
      if (head.empty() || (line.starts_with('#') && head[0].size() == 1)) continue;
      const auto [sureness, columns] = columns_in(head[0]);
      const std::pair rank(sureness, std::ssize(head[0]) - std::ranges::count(head[0], ""));
      if (columns.empty() || rank <= best) continue;
      best = rank;
      name_columns_ = columns;
      rows_ = rows_of(from_here);
    }
  }
}

void ClassTable::choose_columns(const std::string& wish) {
  const std::vector<course::Cells> parts = course::split_rows(wish, ',');
  const course::Cells words = parts.empty() ? course::Cells{wish} : parts.front();
  name_columns_.clear();
  if (wish.find_first_not_of("0123456789, ") != std::string::npos) {
    // A title can have a comma itself: "Apellidos, Nombre".
    find_titles([&](const course::Cells& titles) {
      const std::vector<std::size_t> whole = columns_titled({wish}, titles);
      return std::pair(1, whole.empty() ? columns_titled(words, titles) : whole);
    });
    if (name_columns_.empty()) ask_for_column(say(kNoSuchColumn, shown(wish)));
    return;
  }
  if (rows_.empty()) {
    // "Muñoz, Ana" is one name, unless the teacher names two columns.
    const bool has_only_names = wish == "1" && !has_bare_comma(text_);
    rows_ = untitled_rows(text_, has_only_names ? "\t;|" : kSeparators);
    const std::size_t width =
        rows_.empty() ? 0 : std::ranges::max_element(rows_, {}, &course::Cells::size)->size();
    rows_.insert(rows_.begin(), course::Cells(width));
  }
  for (const std::string& word : words) {
    const auto number = parse_number<std::size_t>(course::tidy_spaces(word));
    if (!number || *number == 0 || *number > rows_[0].size()) ask_for_column(say(kNoSuchColumn, shown(word)));
    name_columns_.push_back(*number - 1);
  }
}

void ClassTable::ask_for_column(const UserText& cause) const {
  constexpr std::size_t kShownRows = 4, kShownColumns = 8, kCellWidth = 24;
  std::vector<course::Cells> rows = rows_.empty() ? untitled_rows(text_) : rows_;
  std::erase_if(rows,
                [](const course::Cells& row) { return std::ranges::count(row, "") == std::ssize(row); });
  rows.resize(std::min(rows.size(), kShownRows));
  std::vector<std::string> lines(rows.size() + 1);
  for (std::size_t column = 0; column < kShownColumns; ++column) {
    std::vector<std::string> cells{fmt::to_string(column + 1)};
    for (const course::Cells& row : rows)
      cells.push_back(column < row.size() ? cut_short(printable(row[column]), kCellWidth) : "");
    if (std::ranges::count(cells, "") == std::ssize(rows)) continue;
    std::size_t width = 0;
    for (const std::string& cell : cells) width = std::max(width, display_width(cell));
    for (std::size_t line = 0; line < lines.size(); ++line)
      lines[line] += "  " + pad_right(cells[line], width);
  }
  std::string table;
  for (const std::string& line : lines) table += line.substr(0, line.find_last_not_of(' ') + 1) + "\n";
  throw UncertainColumn(printable(file_), cause, say(kNameTheColumn), table);
}

std::optional<std::size_t> ClassTable::column(std::initializer_list<std::string_view> titles) const {
  for (std::size_t i = 0; !rows_.empty() && i < rows_[0].size(); ++i)
    if (std::ranges::contains(titles, course::plain_name(rows_[0][i]))) return i;
  return {};
}

Person ClassTable::person_in(const course::Cells& row) const {
  std::string name;
  for (const std::size_t i : name_columns_) name += " " + course::plain_cell(row[i]);
  const auto identifier = identifier_column();
  const std::string id = identifier ? course::tidy_spaces(row[*identifier]) : "";
  return {course::tidy_spaces(name), id.substr(id.find_last_not_of("0123456789") + 1)};
}

}  // namespace netsplit::grading
