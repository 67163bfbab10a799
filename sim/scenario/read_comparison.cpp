// Reads the defaults that a scenario gives to `batch` and `compare`.

#include "sim/scenario/parts.hpp"
#include "sim/scenario/sentences.hpp"

namespace netsplit {

void read_comparison(Reading& reading, const Spot& spot) {
  constexpr std::int64_t kMostSeeds = 1'000'000;
  const ObjectReader object(reading, spot, keys_of("compare"));
  ComparisonSpec& spec = reading.scenario.comparison;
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
