#include "gui/model/recording/step_kind.hpp"

namespace netsplit::gui {

StepNature nature_of(FaultId fault, const Blueprint& blueprint) {
  if (fault.index() >= blueprint.scenario.timeline.size()) return StepNature::fault;
  const VerbRole role = traits_of(blueprint.step(fault).verb).role;
  if (role == VerbRole::repair) return StepNature::repair;
  if (role == VerbRole::operation) return StepNature::deed;
  return StepNature::fault;
}

}  // namespace netsplit::gui
