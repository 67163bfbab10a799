#include "gui/model/scene/short_names.hpp"

#include <algorithm>
#include <set>
#include <string_view>

namespace netsplit::gui::scenes {
namespace {

constexpr std::string_view kNameSeparators = "-_.@: ";

/// Removes the words with which all names begin.
void drop_common_words(std::vector<std::string>& names) {
  std::string common = names.front();
  for (const std::string& name : names)
    while (!common.empty() && (!name.starts_with(common) || name == common)) common.pop_back();
  for (std::string& name : names) name.erase(0, common.find_last_of(kNameSeparators) + 1);
}

/// The first letters of a word, and its number. With 0 letters, a number of two digits stands alone.
std::string abbreviated_word(const std::string& word, std::size_t letters) {
  const std::size_t digits = word.find_last_not_of("0123456789") + 1;
  if (letters == 0 && digits + 2 > word.size()) letters = 1;
  while (letters < digits && (static_cast<unsigned char>(word[letters]) & 0xc0U) == 0x80) ++letters;
  return word.substr(0, std::min(letters, digits)) + word.substr(digits);
}

std::string initials_of(const std::string& name) {
  std::string initials;
  for (std::size_t begin = 0; begin < name.size();) {
    const std::size_t end = std::min(name.find_first_of(kNameSeparators, begin), name.size());
    initials += abbreviated_word(name.substr(begin, end - begin), 1);
    begin = end + 1;
  }
  return initials;
}

}  // namespace

std::vector<std::string> short_names(std::vector<std::string> names) {
  if (names.empty()) return names;
  for (int end = 0; end < 2; ++end) {
    drop_common_words(names);
    for (std::string& name : names) std::reverse(name.begin(), name.end());
  }
  std::vector<std::string> made(names.size());
  const auto differ_as = [&](const auto& rule) {
    // The initials of an address would read as another number.
    for (std::size_t i = 0; i < names.size(); ++i)
      made[i] = names[i].size() <= 2 || names[i].find_first_of("0123456789") == 0 ? names[i] : rule(names[i]);
    return std::set(made.begin(), made.end()).size() == made.size();
  };
  for (const std::size_t letters : {0U, 1U, 2U, 3U})
    if (differ_as([&](const std::string& name) { return abbreviated_word(name, letters); }) ||
        (letters == 1 && differ_as(initials_of)))
      return made;
  return names;
}

}  // namespace netsplit::gui::scenes
