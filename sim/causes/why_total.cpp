#include "sim/causes/why_total.hpp"

#include <algorithm>

#include "sim/run/simulation.hpp"

namespace netsplit {

SimTime last_failure(const Simulation& simulation, const Story&, const Witness& witness) {
  SimTime last = kForever;
  simulation.judge().measured().operations().for_each([&](const Operation& o) {
    if (!o.acknowledged() && o.ended <= witness.time && (last == kForever || o.ended > last)) last = o.ended;
  });
  return last;
}

WhyChain why_slow(const Simulation& simulation, const Story& story, const Witness& witness,
                  const std::vector<FaultId>* to_blame) {
  const std::vector<Judgement>& all = simulation.judge().judgements();
  for (std::size_t e = 0; e < all.size(); ++e)
    if (all[e].witness.get() == &witness) return why_expectation(simulation, story, e, to_blame);
  return {};
}

WhyChain what_happened(const Simulation& simulation, const Story& story, const NodeSet& nodes, SimTime since,
                       SimTime until, const std::vector<LayerId>&, const std::vector<FaultId>* to_blame) {
  WhyChain chain = why_mark(simulation, story, mark_behind(story, until, kNoEvent, kNobody, nodes));
  chain.is_only_meanwhile = true;
  const bool is_wanted =
      !chain.steps.empty() && chain.steps.front().time >= since &&
      std::ranges::all_of(chain.faults_besides, [&](FaultId fault) { return may_blame(fault, to_blame); });
  return is_wanted ? chain : WhyChain{};
}

}  // namespace netsplit
