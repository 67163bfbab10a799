#include "sim/protocols/split_brain/any_strategy.hpp"

#include <algorithm>

#include "sim/protocols/split_brain/split_brain.hpp"

namespace netsplit {
namespace {

std::vector<AnyStrategy> with_strategies_of(const LoadedPrograms& programs, std::vector<AnyStrategy> all) {
  for (const LoadedProgram& program : programs)
    if (program.strategy) all.push_back(*program.strategy);
  return all;
}

ChoiceInfo settable_choice(const AnyStrategy& strategy) {
  ChoiceInfo choice = strategy.about();
  choice.setter = std::make_shared<const ChoiceSetter>(
      [strategy, fields = choice.fields](void* config, const ChosenValue& chosen, std::uint64_t seed) {
        AnyStrategy& own = static_cast<SplitBrain::Config*>(config)->strategy;
        own = strategy;
        set_fields(own.settings(), fields, chosen.fields, seed);
      });
  return choice;
}

FieldValue chosen_strategy(const AnyStrategy& strategy, const std::vector<ChoiceInfo>& choices) {
  const auto choice = std::ranges::find(choices, strategy.name(), &ChoiceInfo::name);
  INVARIANT(choice != choices.end(), "the resolver has a strategy of another registry");
  ChosenValue chosen{static_cast<std::size_t>(choice - choices.begin()), {}, choice->setter};
  for (const FieldInfo& field : choice->fields)
    chosen.fields.emplace_back(chosen.fields.size(), field.get(strategy.settings()));
  return std::make_shared<const ChosenValue>(std::move(chosen));
}

}  // namespace

std::vector<AnyStrategy> strategies_with(const LoadedPrograms& programs) {
  return with_strategies_of(programs, make_strategies());
}

std::vector<AnyStrategy> resolver_choices(const LoadedPrograms& programs) {
  std::vector<AnyStrategy> all = strategies_with(programs);
  all.insert(all.end(), {AutoDown{}, Manual{}, NoResolver{}});
  return all;
}

std::vector<AnyStrategy> AnyStrategy::alternatives() { return resolver_choices({}); }

ProtocolInfo resolver_with(const LoadedPrograms& programs) {
  ProtocolInfo resolver = describe<SplitBrain>();
  FieldInfo& field = *std::ranges::find(resolver.parameters, "strategy", &FieldInfo::name);
  field.choices.clear();
  for (const AnyStrategy& strategy : resolver_choices(programs))
    field.choices.push_back(settable_choice(strategy));
  field.get = [choices = field.choices](const void* config) {
    return chosen_strategy(static_cast<const SplitBrain::Config*>(config)->strategy, choices);
  };
  return resolver;
}

}  // namespace netsplit
