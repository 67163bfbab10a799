#include "gui/model/recording/sides_text.hpp"

#include <fmt/ranges.h>

#include <variant>

#include "sim/base/say.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/scenario/verbs.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kSeparates{"separates {0} from {1}", "separa {0} de {1}"},
    kOneWaySides{"from {0} to {1}", "de {0} hacia {1}"},
    kLinksOfSides{"the links of {0} with {1}", "los enlaces de {0} con {1}"},
    kAmongSide{"between {}", "entre {}"}, kSeveralSides{"{0} sides: {1}", "{0} lados: {1}"};

/// Requires a verb with pairs, and a side.
std::string sides_in_words(const std::vector<NodeSet>& sides, const Verb& verb, const Blueprint& blueprint,
                           Language language) {
  std::vector<std::string> names;
  names.reserve(sides.size());
  for (const NodeSet& side : sides)
    names.push_back(side.size() <= 6 ? list_names(side, blueprint, language)
                                     : list_in_sentence(side, blueprint, language, 3));
  if (sides.size() > 2)
    return format(language, kSeveralSides, sides.size(), fmt::format("{}", fmt::join(names, "; ")));
  if (sides.front() == sides.back()) return format(language, kAmongSide, names[0]);
  const Text& sentence = pairs_of(verb)->kind == Pairs::Kind::one_way ? kOneWaySides
                         : std::holds_alternative<verbs::Split>(verb) ? kSeparates
                                                                      : kLinksOfSides;
  return format(language, sentence, names[0], names[1]);
}

}  // namespace

UserText with_sides_in_words(UserText text, FaultId fault, const Blueprint& blueprint,
                             std::uint32_t occurrence) {
  if (fault.index() >= blueprint.scenario.timeline.size()) return text;
  const Verb& verb = blueprint.step(fault).verb;
  const auto sides = pairs_of(verb) == nullptr ? std::nullopt : named_sides(fault, occurrence, blueprint);
  if (!sides || sides->empty()) return text;
  for (const Language language : {Language::english, Language::spanish}) {
    std::string& said = language == Language::english ? text.en : text.es;
    const std::size_t begin = said.find('{'), end = said.rfind('}');
    if (begin < end && end != std::string::npos)
      said.replace(begin, end + 1 - begin, sides_in_words(*sides, verb, blueprint, language));
  }
  return text;
}

}  // namespace netsplit::gui
