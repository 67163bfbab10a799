#include "sim/report/mistake_text.hpp"

#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/words/fault_text.hpp"

namespace netsplit {
namespace {

constexpr Text kMistakeIdleRule{"not tested: a link rule carried no message",
                                "sin probar: por una regla de enlaces no pasó ningún mensaje"};
constexpr Text kMistakeUnformed{"not tested: the cluster never formed",
                                "sin probar: el clúster no llegó a formarse"};
constexpr Text kMistakeEarlyFault{"not tested: «{}» began before the cluster had formed",
                                  "sin probar: «{}» empezó antes de formarse el clúster"};
constexpr Text kMistakeUndeliverable{"not tested: messages could not be delivered",
                                     "sin probar: hubo mensajes que no se pudieron entregar"};
constexpr Text kMistakeLimit{"not tested: the run met a limit of the model",
                             "sin probar: la ejecución llegó a un límite del modelo"};
constexpr Text kMistakeShortRun{
    R"(not tested: the run ends before the protocols' timeouts for «{}» expire. Add "settle": true)",
    R"(sin probar: la ejecución termina antes de que venzan los plazos de los protocolos tras «{}». Añada "settle": true)"};
constexpr Text kMistakeNoMark{R"(not tested: no node set the mark "{}")",
                              R"(sin probar: ningún nodo puso la marca "{}")"};
constexpr Text kMistakeFewMarks{R"(not tested: some node never set the mark "{}")",
                                R"(sin probar: algún nodo no llegó a poner la marca "{}")"};

UserText idle_invariant_text(const ExpectationSpec& spec, const Blueprint& blueprint) {
  const Invariant& invariant =
      *std::ranges::find(blueprint.protocols[spec.instance.index()]->invariants, spec.name, &Invariant::name);
  return say(invariant.needs_all_nodes ? kMistakeFewMarks : kMistakeNoMark, invariant.tested_by);
}

}  // namespace

UserText mistake_text(const Simulation& simulation, std::size_t expectation) {
  const Blueprint& blueprint = simulation.blueprint();
  const Judgement& judgement = simulation.judge().judgements()[expectation];
  const auto title = [&] {
    return judgement.fault.index() < blueprint.steps.size() ? fault_title(judgement.fault, blueprint)
                                                            : both(simulation.step_of(judgement.fault).name);
  };
  switch (static_cast<Mistake>(judgement.mistake)) {
    case Mistake::idle_link_rule: return say(kMistakeIdleRule);
    case Mistake::unformed_cluster: return say(kMistakeUnformed);
    case Mistake::early_fault: return say(kMistakeEarlyFault, title());
    case Mistake::undeliverable: return say(kMistakeUndeliverable);
    case Mistake::model_limit: return say(kMistakeLimit);
    case Mistake::short_run: return say(kMistakeShortRun, title());
    case Mistake::idle_invariant:
      return idle_invariant_text(blueprint.scenario.expectations[expectation], blueprint);
  }
  return {};
}

}  // namespace netsplit
