// Reads the defaults that a scenario gives to `batch` and `compare`.

#include "sim/base/say.hpp"
#include "sim/scenario/parts.hpp"
#include "sim/scenario/sentences.hpp"

namespace netsplit {
namespace {

void check_constraints(Reading& reading, const Spot& spot, const Json& written) {
  constexpr Text kKindOfNames{"a list of names", "una lista de nombres"};
  constexpr Text kNoSuchExpectation{"there is no expectation {}", "no existe la expectativa {}"};
  constexpr Text kNameAnExpectation{"write the \"name\" of an expectation, or remove this entry",
                                    "escriba el \"name\" de una expectativa, o quite esta entrada"};
  if (!spot->is_array()) return reading.wrong_kind(spot, kKindOfNames);
  std::vector<std::string> known;
  known.reserve(reading.scenario.expectations.size());
  for (const ExpectationSpec& expectation : reading.scenario.expectations) known.push_back(expectation.name);
  if (const Json* const stated = written.find("expect"); stated != nullptr && stated->is_array())
    for (const Json& one : stated->items())
      if (const Json* const name = one.find("name"); name != nullptr && name->is_string())
        known.push_back(name->text());
  for (std::size_t i = 0; i < spot->items().size(); ++i) {
    const Spot item(spot, i);
    if (const auto name = reading.read_text(item); name && !std::ranges::contains(known, *name))
      reading.mistake(Mistake::misleading_name, item, say(kNoSuchExpectation, shown(*name)),
                      say(kNameAnExpectation));
  }
}

}  // namespace

void read_comparison(Reading& reading, const Spot& spot, const Json& written) {
  constexpr std::int64_t kMostSeeds = 1'000'000;
  const ObjectReader object(reading, spot, keys_of("compare"));
  ComparisonSpec& spec = reading.scenario.comparison;
  if (const auto constraints = object.find("constraints")) {
    check_constraints(reading, *constraints, written);
    if (spot->members().size() == 1) return;
  }
  spec.variants.emplace_back();
  for (const VariantSpec& variant : reading.scenario.variants) spec.variants.push_back(variant.name);
  if (const auto base = object.find("base")) spec.base = reading.read_user_text(*base);
  if (const auto seeds = object.find("seeds"))
    spec.seeds = static_cast<std::uint64_t>(reading.read_whole(*seeds, 1, kMostSeeds).value_or(0));
  const auto columns = object.find("columns");
  if (!columns) return;
  if (!(*columns)->is_object()) return reading.wrong_kind(*columns, sentence::kind_of_object);
  for (const JsonMember& member : (*columns)->members())
    spec.columns.emplace_back(member.key, reading.read_user_text(Spot(*columns, member)));
}

}  // namespace netsplit
