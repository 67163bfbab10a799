#include "sim/grading/odd_rows.hpp"

#include <algorithm>
#include <set>

#include "sim/base/ascii.hpp"

namespace netsplit::grading {
namespace {

/// One such difference is common among real students.
constexpr int kOddDifferences = 2;
/// Canvas gives its test student a hash as the login.
constexpr std::size_t kShortestHash = 32;

/// An address, a login or a student number, but not a grade.
bool looks_like_identifier(const std::string& cell) {
  constexpr std::size_t kShortestNumber = 3;
  const bool has_letter = std::ranges::any_of(cell, is_letter);
  return !cell.contains(' ') &&
         (has_letter ? cell.size() > 1
                     : cell.size() >= kShortestNumber && std::ranges::all_of(cell, is_digit));
}

bool looks_like_hash(const std::string& cell) {
  return cell.size() >= kShortestHash && cell.find_first_not_of("0123456789abcdef") == std::string::npos;
}

/// Adds the differences in one of the other columns, if at least half of the rows have their own identifier
/// there.
void add_differences(const std::vector<ListedRow>& rows, std::size_t column, std::vector<int>& differences) {
  std::set<std::string_view> identifiers;
  std::size_t hashes = 0;
  for (const ListedRow& row : rows) {
    const std::string& cell = row.others[column];
    if (looks_like_identifier(cell) && !identifiers.insert(cell).second) return;
    hashes += looks_like_hash(cell) ? 1U : 0U;
  }
  const auto named =
      std::ranges::count_if(rows, [](const ListedRow& row) { return !row.person.name.empty(); });
  if (2 * std::ssize(identifiers) < named) return;
  for (std::size_t row = 0; row < rows.size(); ++row) {
    const std::string& cell = rows[row].others[column];
    differences[row] += cell.empty() ? 1 : hashes == 1 && looks_like_hash(cell) ? kOddDifferences : 0;
  }
}

/// A teacher may add a late student by the name alone.
bool has_only_name(const ListedRow& row) {
  return !row.lacks_part_of_name && std::ranges::all_of(row.others, &std::string::empty);
}

/// Chinese names have no blank.
bool is_one_word(const std::string& name) {
  return name.find_first_of(" ,") == std::string::npos && std::ranges::any_of(name, is_letter);
}

/// "Group A", "Grupo 2"
bool is_word_with_label(const std::string& name) {
  const std::size_t blank = name.find(' ');
  if (blank == std::string::npos) return false;
  const std::string_view label = std::string_view(name).substr(blank + 1);
  return label.size() == 1 || std::ranges::all_of(label, is_digit);
}

/// "Evening class", but not a name that is typed without capitals.
bool is_sentence(const std::string& name) {
  const auto is_small = [](char c) { return c >= 'a' && c <= 'z'; };
  return !is_small(name[0]) && is_small(name[name.rfind(' ') + 1]);
}

bool lacks_comma(const std::string& name) { return !name.contains(','); }
bool has_long_number(const std::string& name) { return std::ranges::count_if(name, is_digit) > 2; }

/// Finds the names whose form is rare in this list, and that stand where headings and sums do.
std::vector<Oddity> headings_among(const std::vector<ListedRow>& rows) {
  std::vector<Oddity> found(rows.size(), Oddity::none);
  if (rows.size() <= 2) return found;
  enum class Where : std::uint8_t { top, edge, anywhere };
  const auto mark = [&](bool (*has_form)(const std::string&), Where where) {
    const auto count =
        std::ranges::count_if(rows, [&](const ListedRow& row) { return has_form(row.person.name); });
    if (3 * count > std::ssize(rows) || (where == Where::top && count > 1)) return;
    for (std::size_t r = 0; r < rows.size(); ++r) {
      const ListedRow& row = rows[r];
      // A row with an identifier of its own is a student with an unusual name.
      if (!has_form(row.person.name) || std::ranges::any_of(row.others, looks_like_identifier)) continue;
      const bool is_last = r + 1 == rows.size();
      // A sum has a figure beside it, and a heading has names below it.
      if (r == 0 || where == Where::anywhere ||
          (where == Where::edge && (is_last ? !has_only_name(row) : row.follows_gap)))
        found[r] = Oddity::odd_name;
      else if (where == Where::edge && is_last) found[r] = std::max(found[r], Oddity::doubtful_name);
    }
  };
  mark(is_word_with_label, Where::anywhere);
  mark(is_one_word, Where::edge);
  mark(is_sentence, Where::edge);
  mark(lacks_comma, Where::top);
  mark(has_long_number, Where::top);
  if (rows[1].follows_gap && !rows[2].follows_gap) found[0] = Oddity::odd_name;
  return found;
}

}  // namespace

bool looks_like_name(const std::string& text) {
  constexpr std::size_t kMostWords = 12, kMostBytes = 500;
  if (text.size() > kMostBytes) return false;
  const std::vector<std::string> words = course::name_words(text);
  const bool is_joined = text.contains('_') && text.contains(' ');
  return text.find_first_of(";@:|{[\\") == std::string::npos && !is_joined &&
         std::ranges::count(text, ',') <= 2 && std::ranges::count_if(text, is_digit) <= 4 &&
         words.size() <= kMostWords && !words.empty() && !is_digit(words[0][0]);
}

std::vector<Oddity> find_oddities(const std::vector<ListedRow>& rows, bool trusts_names) {
  std::vector<int> differences(rows.size());
  for (std::size_t column = 0; !rows.empty() && column < rows[0].others.size(); ++column)
    add_differences(rows, column, differences);
  std::vector<Oddity> oddities = trusts_names ? std::vector(rows.size(), Oddity::none) : headings_among(rows);
  for (std::size_t r = 0; r < rows.size(); ++r) {
    const ListedRow& row = rows[r];
    if (course::plain_name(row.person.name).empty()) oddities[r] = Oddity::no_name;
    else if (!row.person.participant.empty()) oddities[r] = Oddity::none;
    else if (!has_only_name(row) && differences[r] + (row.lacks_part_of_name ? 1 : 0) >= kOddDifferences)
      oddities[r] = Oddity::lacks_cells;
    else if (!trusts_names && !looks_like_name(row.person.name)) oddities[r] = Oddity::odd_name;
  }
  return oddities;
}

}  // namespace netsplit::grading
