// Finds the titles, the separator and the columns of names in a class list.

#include <algorithm>
#include <filesystem>
#include <map>

#include "sim/base/encoding.hpp"
#include "sim/base/say.hpp"
#include "sim/grading/class_list.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/sentences.hpp"

namespace netsplit::grading {
namespace {

constexpr Text kNoClassList{"this is not a text file of at most 4 MB",
                            "esto no es un archivo de texto de hasta 4 MB"};
constexpr Text kNoClassListHint{"save the list as CSV, or with one name per line",
                                "guarde la lista como CSV, o con un nombre por línea"};
constexpr Text kLargeTable{"this table has more than 4 million cells",
                           "esta tabla tiene más de 4 millones de celdas"};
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
    return std::erase_if(words, [&](const std::string& word) {
             return list.find(" " + word + " ") != std::string_view::npos;
           }) != 0;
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

}  // namespace

ClassTable::ClassTable(const std::string& file) {
  constexpr int kMostLinesAbove = 20;
  constexpr std::size_t kLongestTitles = 100'000;
  if (std::error_code error; !std::filesystem::exists(file, error) && !error)
    throw BadInput(printable(file), say(sentence::file_missing));
  auto text = course::saved_text(file, kLargestList);
  if (!text || text->find('\0') != std::string::npos)
    throw BadInput(printable(file), say(kNoClassList), say(kNoClassListHint));
  text_ = std::move(*text);
  std::pair<ColumnKind, std::ptrdiff_t> best{};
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
      const NameColumns found = name_columns_in(head[0]);
      const std::pair rank(found.kind, std::ssize(head[0]) - std::ranges::count(head[0], ""));
      if (found.columns.empty() || rank <= best) continue;
      best = rank;
      name_columns_ = found.columns;
      rows_ = rows_of(from_here);
    }
  }
  // Short rows get empty cells, so the size of the file does not limit the table.
  if (!rows_.empty() && rows_.size() * rows_[0].size() > kLargestList)
    throw BadInput(printable(file), say(kLargeTable), say(kNoClassListHint));
  for (course::Cells& row : rows_) {
    while (row.size() > rows_[0].size() && course::tidy_spaces(row.back()).empty()) row.pop_back();
    row.resize(std::max(row.size(), rows_[0].size()));
  }
}

std::optional<std::size_t> ClassTable::column(std::initializer_list<std::string_view> titles) const {
  for (std::size_t i = 0; !rows_.empty() && i < rows_[0].size(); ++i)
    if (std::ranges::count(titles, course::plain_name(rows_[0][i])) != 0) return i;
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
