// The sentences about remedies. The best one belongs to the short answer, and the others to its details.

#include <fmt/format.h>

#include <algorithm>

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/base/shell_word.hpp"
#include "sim/explain/remedies.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kNoRemedy{"netsplit found no remedy among the settings that it tried.",
                         "netsplit no encontró ningún remedio entre los ajustes que probó."};
constexpr Text kNoHarmlessRemedy{"netsplit found no harmless remedy.",
                                 "netsplit no encontró ningún remedio inocuo."};
constexpr Text kSeeReview{"To test settings against all usual faults, give your {} to `review`.",
                          "Para probar los ajustes con todos los fallos habituales, pase su {} a `review`."};
constexpr Text kOnlyThisScenario{"Other faults were not tested.", "No se probaron otros fallos."};

/// Such a value of --set begins with a JSON pointer, and contains JSON.
bool adds_a_step(const std::string& set) { return set.starts_with('/'); }

}  // namespace

std::string set_flags(const Remedy& remedy) {
  std::string flags;
  for (const std::string& set : remedy.sets)
    flags += fmt::format("{}--set {}", flags.empty() ? "" : " ", shell_word(set));
  return flags;
}

UserText price_text(const Remedy& remedy) {
  return joined(joined(remedy.price, " ", remedy.tested), " ", say(kOnlyThisScenario));
}

void add_remedy_lines(Explanation& answer) {
  using Kind = ExplanationLine::Kind;
  const bool has_one = std::ranges::any_of(answer.remedies, &Remedy::holds);
  INVARIANT(!has_one || answer.remedies.front().holds, "the best remedy is the first");
  const bool is_harmless = has_one && !answer.remedies.front().does_harm;
  if (!is_harmless) answer.lines.push_back({Kind::text, say(has_one ? kNoHarmlessRemedy : kNoRemedy), true});
  const auto rejected = std::ranges::find(answer.remedies, true, &Remedy::only_fits_this_run);
  const Remedy* const first_rejected = rejected == answer.remedies.end() ? nullptr : &*rejected;
  for (const Remedy& remedy : answer.remedies) {
    INVARIANT(!remedy.holds || !remedy.sets.empty(), "a remedy that holds has its flags");
    const bool is_best = has_one && &remedy == answer.remedies.data();
    const std::size_t first = answer.lines.size();
    answer.lines.push_back({is_best && is_harmless ? Kind::finding : Kind::text, remedy.says,
                            is_best ? is_harmless : &remedy != first_rejected});
    // A new step of the timeline is too long for a sentence, and must not be wrapped.
    if (remedy.holds && adds_a_step(remedy.sets.front()))
      answer.lines.push_back({Kind::status, both("  " + set_flags(remedy))});
    if (is_best) answer.lines.push_back({Kind::text, price_text(remedy)});
    else if (!remedy.price.empty()) answer.lines.push_back({Kind::text, remedy.price});
    for (std::size_t i = first; i < answer.lines.size(); ++i) {
      answer.lines[i].is_minor = !is_best && &remedy != first_rejected;
      answer.lines[i].is_remedy = is_best;
    }
  }
}

void add_review_line(Explanation& answer, const Blueprint& blueprint) {
  if (const std::string_view file = reviewed_file(blueprint); !file.empty())
    answer.lines.push_back({.text = say(kSeeReview, file), .begins_paragraph = true});
}

}  // namespace netsplit
