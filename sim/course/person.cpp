#include "sim/course/person.hpp"

#include <fmt/ranges.h>
#include <utf8proc.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <memory>
#include <sstream>

#include "sim/base/ascii.hpp"
#include "sim/scenario/latin_letters.hpp"

namespace netsplit::course {
namespace {

utf8proc_int32_t plain_space(utf8proc_int32_t code, void*) {
  return utf8proc_category(code) == UTF8PROC_CATEGORY_ZS ? ' ' : code;
}

utf8proc_int32_t plain_apostrophe(utf8proc_int32_t code, void*) { return code == U'’' ? '\'' : code; }

/// Returns the composed form without invisible characters. It does not change invalid UTF-8.
std::string composed(std::string_view text, utf8proc_custom_func replace, int further_options = 0) {
  const std::vector<utf8proc_uint8_t> bytes(text.begin(), text.end());
  utf8proc_uint8_t* result = nullptr;
  // NOLINTNEXTLINE(clang-analyzer-optin.core.EnumCastOutOfRange): the options are flags.
  const auto options = static_cast<utf8proc_option_t>(UTF8PROC_COMPOSE | UTF8PROC_IGNORE | further_options);
  const utf8proc_ssize_t size =
      utf8proc_map_custom(bytes.data(), std::ssize(bytes), &result, options, replace, nullptr);
  const std::unique_ptr<void, void (*)(void*)> owner(result, std::free);
  return size < 0 ? std::string(text) : std::string(result, result + size);
}

/// By Likeness.
std::vector<std::string> spellings_of(const std::string& name) {
  constexpr std::size_t kMostRotations = 20;
  std::vector<std::string> words = name_words(name), least = words;
  for (std::size_t turn = 1; turn < std::min(words.size(), kMostRotations); ++turn) {
    std::rotate(words.begin(), words.begin() + 1, words.end());
    least = std::min(least, words);
  }
  std::ranges::sort(words);
  return {identity_name(name), plain_name(name), fmt::to_string(fmt::join(least, "-")),
          fmt::to_string(fmt::join(words, "-"))};
}

}  // namespace

std::string tidy_spaces(std::string_view text) {
  std::istringstream words(composed(text, plain_space));
  std::string tidy;
  for (std::string word; words >> word;) tidy += (tidy.empty() ? "" : " ") + word;
  return tidy;
}

std::string strict_name(std::string_view name) {
  return composed(tidy_spaces(name), plain_apostrophe, UTF8PROC_CASEFOLD);
}

std::string identity_name(std::string_view name) {
  const std::size_t comma = name.find(',');
  if (comma == std::string_view::npos) return strict_name(name);
  return strict_name(fmt::format("{} {}", name.substr(comma + 1), name.substr(0, comma)));
}

std::string plain_name(std::string_view name) {
  const std::string letters = in_plain_letters(strict_name(name));
  std::string plain;
  for (std::size_t at = 0; at < letters.size(); ++at) {
    const char c = letters[at];
    if (c == '\xCC') ++at;  // An accent that has no composed form.
    else if (is_letter(c) || is_digit(c) || static_cast<unsigned char>(c) > 127) plain += c;
    // Moodle drops apostrophes from the names of files.
    else if (c != '\'' && !plain.empty() && plain.back() != '-') plain += '-';
  }
  return plain.substr(0, plain.find_last_not_of('-') + 1);
}

std::vector<std::string> name_words(std::string_view name) {
  std::vector<std::string> words;
  std::istringstream plain(plain_name(name));
  for (std::string word; std::getline(plain, word, '-');) words.push_back(word);
  return words;
}

bool have_other_numbers(const Person& a, const Person& b) {
  return !a.participant.empty() && !b.participant.empty() && a.participant != b.participant;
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

Roster::Roster(const std::vector<Person>& people) : people_(people) {
  spellings_.reserve(people.size());
  for (const Person& one : people) spellings_.push_back(spellings_of(one.name));
}

std::optional<std::size_t> Roster::with_number(const std::string& participant) const {
  for (std::size_t i = 0; i < people_.size() && !participant.empty(); ++i)
    if (people_[i].participant == participant) return i;
  return {};
}

std::vector<std::size_t> Roster::with_name(const Person& wanted, Likeness loosest) const {
  const std::vector<std::string> own = spellings_of(wanted.name);
  std::vector<std::size_t> found;
  for (std::size_t level = 0; level <= static_cast<std::size_t>(loosest) && found.empty(); ++level)
    for (std::size_t i = 0; i < people_.size(); ++i)
      if (spellings_[i][level] == own[level] && !have_other_numbers(people_[i], wanted)) found.push_back(i);
  return found;
}

std::optional<std::size_t> Roster::find(const Person& wanted, Likeness loosest) const {
  if (const auto numbered = with_number(wanted.participant)) return numbered;
  const std::vector<std::size_t> found = with_name(wanted, loosest);
  return found.size() == 1 ? std::optional(found.front()) : std::nullopt;
}

}  // namespace netsplit::course
