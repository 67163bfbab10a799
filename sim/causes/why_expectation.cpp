// The analysis of an expectation as one chain, for reports and for users of the library.

#include "sim/causes/analysis.hpp"

namespace netsplit {

WhyChain causes::Analysis::as_chain() const {
  if (!chain.steps.empty() || reason.empty()) return chain;
  WhyChain whole{.what = reason, .faults_besides = faults};
  for (auto event = groups.front().events.rbegin(); event != groups.front().events.rend(); ++event)
    whole.steps.push_back(
        {.sentence = event->text, .time = event->time, .fault = event->fault, .event = event->text});
  if (whole.steps.empty()) whole.steps.push_back({.sentence = reason});
  whole.steps.front().brief = reason;
  return whole;
}

WhyChain why_expectation(const Simulation& simulation, const Story& story, std::size_t index,
                         const std::vector<FaultId>* to_blame) {
  return causes::analyse(simulation, story, index,
                         {to_blame == nullptr ? std::vector<FaultId>() : *to_blame, to_blame})
      .as_chain();
}

}  // namespace netsplit
