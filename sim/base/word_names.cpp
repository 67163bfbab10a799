#include "sim/base/word_names.hpp"

#include <algorithm>
#include <iterator>

namespace netsplit {

static constexpr std::string_view kSpanishWords[] = {
    "a",  "e",  "o",  "u",  "y",    "al",      "de",      "el",     "en",   "la",
    "ni", "no", "se", "si", "este", "primero", "segundo", "mañana", "tarde"};
static constexpr std::string_view kEnglishWords[] = {"a",  "A",  "i",  "I",  "an", "as", "at", "be", "by",
                                                     "do", "go", "he", "if", "in", "is", "it", "me", "my",
                                                     "no", "of", "on", "or", "so", "to", "up", "us", "we"};

bool reads_as_word(std::string_view name, Language language) {
  const auto is_one_of = [&](const auto& words) { return std::ranges::contains(words, name); };
  return language == Language::spanish ? is_one_of(kSpanishWords) : is_one_of(kEnglishWords);
}

bool have_word_among(const std::vector<std::string>& names, Language language) {
  return std::any_of(names.begin(), names.end(),
                     [&](const std::string& name) { return reads_as_word(name, language); });
}

}  // namespace netsplit
