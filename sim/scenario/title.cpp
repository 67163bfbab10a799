#include "sim/scenario/title.hpp"

#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/scenario/sentences.hpp"

#include <algorithm>

namespace netsplit {
namespace {

bool is_ascii_digit(char c) { return c >= '0' && c <= '9'; }

/// The length of the letter at the beginning of a text, in bytes; 0 if it is a sign or a space.
std::size_t letter_length(std::string_view text) {
  if (text.empty()) return 0;
  const char c = text.front();
  if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || is_ascii_digit(c) || c == '-' || c == '_') return 1;
  // In UTF-8, C2 begins signs such as « and ¿, and E2 begins dashes, quotes and arrows.
  const auto byte = static_cast<unsigned char>(c);
  if (byte < 0xc3 || byte == 0xe2) return 0;
  return std::min<std::size_t>(byte < 0xe0 ? 2 : byte < 0xf0 ? 3 : 4, text.size());
}

std::size_t word_length(std::string_view text) {
  std::size_t length = 0;
  while (const std::size_t letter = letter_length(text.substr(length))) length += letter;
  return length;
}

std::string display_word(std::string_view word, const DisplayWords& words, Language language) {
  std::size_t stem = word.size();
  while (stem > 0 && is_ascii_digit(word[stem - 1])) --stem;
  for (const std::size_t length : {word.size(), stem}) {
    const auto found = words.find(word.substr(0, length));
    if (found == words.end()) continue;
    const std::string& name = language == Language::spanish ? found->second.es : found->second.en;
    if (!name.empty()) return name + std::string(word.substr(length));
  }
  return std::string(word);
}

}  // namespace

bool is_one_word(std::string_view text) { return !text.empty() && word_length(text) == text.size(); }

std::string with_display_words(std::string_view text, const DisplayWords& words, Language language) {
  if (words.empty()) return std::string(text);
  std::string result;
  while (!text.empty()) {
    const std::size_t first = word_length(text);
    std::size_t length = std::max<std::size_t>(first, 1);
    while (first > 0 && length < text.size() && (text[length] == '.' || text[length] == '=') &&
           word_length(text.substr(length + 1)) > 0)
      length += 1 + word_length(text.substr(length + 1));
    if (length == first) result += display_word(text.substr(0, length), words, language);
    else result += text.substr(0, length);
    text.remove_prefix(length);
  }
  return result;
}

UserText text_in(const Json* said) {
  if (said == nullptr) return {};
  if (said->is_string()) return {said->text(), {}};
  const auto in = [&](const char* language) {
    const Json* words = said->find(language);
    return words != nullptr && words->is_string() ? words->text() : std::string();
  };
  return {in("en"), in("es")};
}

UserText title_in(const Json& object, const std::string& name) {
  const Json* said = object.find("title");
  if (said != nullptr && said->is_string()) return {said->text(), said->text()};
  UserText title = text_in(said);
  if (title.en.empty()) title.en = name;
  if (title.es.empty()) title.es = name;
  return title;
}

UserText name_and_title(const Called& called) {
  const auto with = [&](const std::string& title) {
    return shown(called.name) + (title == called.name ? "" : " (" + title + ")");
  };
  return {with(called.title.en), with(called.title.es)};
}

UserText names_to_choose(std::string_view typed, const std::vector<Called>& known) {
  constexpr std::size_t kMost = 12;
  if (known.empty()) return {};
  std::vector<std::string> words;
  for (const Called& called : known)
    for (const std::string& word : {called.name, called.title.en, called.title.es}) words.push_back(word);
  if (const auto near = nearest(typed, words)) {
    const auto position = std::find(words.begin(), words.end(), *near) - words.begin();
    return say(sentence::read_did_you_mean, name_and_title(known[static_cast<std::size_t>(position) / 3]));
  }
  UserText all;
  for (std::size_t i = 0; i < std::min(known.size(), kMost); ++i) {
    const UserText one = name_and_title(known[i]);
    all = {all.en + (i == 0 ? "" : ", ") + one.en, all.es + (i == 0 ? "" : ", ") + one.es};
  }
  const std::string more = known.size() > kMost ? " …" : "";
  return say(sentence::read_known_are, UserText{all.en + more, all.es + more});
}

}  // namespace netsplit
