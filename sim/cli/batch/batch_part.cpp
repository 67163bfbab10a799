#include "sim/cli/batch/batch_part.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "sim/base/say.hpp"
#include "sim/base/text.hpp"
#include "sim/cli/batch/batch_flags.hpp"

namespace netsplit::cli {
namespace {

constexpr Text kPartHint{"for four machines write --part 0/4, 1/4, 2/4 and 3/4",
                         "para cuatro máquinas escriba --part 0/4, 1/4, 2/4 y 3/4"};
constexpr Text kPartUnclear{"{} is not a part of a plan", "{} no es una parte de un plan"};
constexpr Text kPartBeyond{"there is no part {0} of {1}: parts are numbered from 0 to {2}",
                           "no hay parte {0} de {1}: las partes se numeran de 0 a {2}"};
constexpr Text kPartNoFlag{"batch {} does not take this flag", "batch {} no admite esta opción"};
constexpr Text kPartNeedsOutput{"each part needs its own results file",
                                "cada parte necesita su propio archivo de resultados"};
constexpr Text kPartNeedsOutputHint{"write -o part-{}.sqlite", "escriba -o part-{}.sqlite"};
constexpr Text kPartReplacesPlan{
    "this file contains the plan, which the results of the part would replace",
    "este archivo contiene el plan, y los resultados de la parte lo reemplazarían"};

batch::Part read_part(const std::string& text) {
  const auto slash = text.find('/');
  if (slash == std::string::npos) throw BadInput("--part", say(kPartUnclear, shown(text)), say(kPartHint));
  const std::uint64_t number = whole_number("--part", text.substr(0, slash), batch::kMostParts);
  const std::uint64_t of = whole_number("--part", text.substr(slash + 1), batch::kMostParts);
  if (of == 0) throw BadInput("--part", say(kPartUnclear, shown(text)), say(kPartHint));
  if (number >= of) throw BadInput("--part", say(kPartBeyond, number, of, of - 1));
  return {number, of};
}

}  // namespace

std::optional<batch::Part> part_of(const Arguments& arguments) {
  const auto results = results_word(arguments);
  const auto output = arguments.value("--output");
  std::error_code none;
  const bool goes_on = results && (!output || std::filesystem::equivalent(*results, *output, none));
  if (const auto text = arguments.value("--part")) {
    const batch::Part part = read_part(*text);
    const UserText hint = say(kPartNeedsOutputHint, part.number);
    if (!output) throw BadInput("--part", say(kPartNeedsOutput), hint);
    // The other parts need it.
    if (goes_on && !batch::stored_part(*results))
      throw BadInput("--output " + printable(*output), say(kPartReplacesPlan), hint);
    return part;
  }
  if (goes_on) return batch::stored_part(*results);
  return {};
}

bool is_about_parts(const Arguments& arguments, std::string_view word) {
  const std::vector<std::string>& words = arguments.words();
  if (words.empty() || words.front() != word) return false;
  std::error_code none;
  return !std::filesystem::exists(words.front(), none) ||
         std::any_of(words.begin() + 1, words.end(), batch::is_results_file);
}

void check_only_flags(const Arguments& arguments, const std::vector<std::string_view>& flags) {
  for (const Flag& flag : batch_command().flags)
    if (arguments.has(flag.name) && !std::ranges::contains(flags, flag.name))
      throw BadInput(std::string(flag.name), say(kPartNoFlag, arguments.words().front()));
}

std::string ranges_text(const std::vector<std::uint64_t>& numbers) {
  std::string text;
  for (std::size_t i = 0; i < numbers.size();) {
    std::size_t last = i;
    while (last + 1 < numbers.size() && numbers[last + 1] == numbers[last] + 1) ++last;
    if (!text.empty()) text += ",";
    text += fmt::format("{}", numbers[i]);
    if (last > i) text += fmt::format("{}{}", last == i + 1 ? "," : "-", numbers[last]);
    i = last + 1;
  }
  return text;
}

}  // namespace netsplit::cli
