#include "sim/explain/why_text.hpp"

#include <optional>

#include "sim/explain/explanation_lines.hpp"
#include "sim/run/simulation.hpp"
#include "sim/scenario/problem.hpp"

namespace netsplit {

std::string why_text(const Simulation& simulation, const Story& story, std::size_t number, Language language,
                     bool colour, const std::vector<FaultId>* to_blame, const std::vector<UserText>& answer) {
  constexpr Text kNoExpectation{"there is no expectation {0}; the scenario has {1}",
                                "no hay expectativa {0}; el escenario tiene {1}"};
  const std::size_t count = simulation.judge().is_finished() ? simulation.judge().judgements().size() : 0;
  if (number == 0 || number > count) throw BadInput("why", say(kNoExpectation, number, count));
  const Explanation whole =
      describe_expectation(simulation, story, number - 1,
                           causes::analyse(simulation, story, number - 1, {.to_blame = to_blame}), answer);
  return to_text(whole, language, colour);
}

std::string why_mark_text(const Simulation& simulation, const Story& story, std::uint32_t mark,
                          const std::vector<SimTime>& also_at, Language language, bool colour) {
  Explanation answer;
  add_mark_events(answer, {{mark}, also_at}, simulation, story);
  return to_text(answer, language, colour);
}

std::string why_chain_text(const WhyChain& chain, const Story& story, const Blueprint& blueprint,
                           Language language, bool colour) {
  return to_text(describe_chain(chain, story, blueprint), language, colour);
}

std::string why_fault_text(const Simulation& simulation, const Story& story, FaultId fault, Language language,
                           const Story* without, bool colour, const std::string& difference) {
  std::optional<Deeds> anyway;
  if (without != nullptr) anyway.emplace(*without, story, simulation.blueprint());
  Explanation consequences;
  add_consequences(consequences, fault, anyway ? &*anyway : nullptr, simulation, story);
  return to_text(describe_fault(simulation, story, fault), language, colour) + difference +
         to_text(consequences, language, colour);
}

}  // namespace netsplit
