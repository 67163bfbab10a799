#include "sim/check/expectation_spec.hpp"

namespace netsplit {

ExpectationText::operator ExpectationSpec() const {
  ExpectationSpec spec;
  spec.mode = mode;
  spec.claim = claim;
  spec.at = at.time_since_epoch();
  spec.from = from;
  spec.until = until;
  spec.after = after;
  if (by) spec.by = by->time_since_epoch();
  spec.within = within;
  spec.despite = despite;
  spec.points = points;
  if (meant_to_fail) spec.fails = {"meant to fail", "debía fallar"};
  return spec;
}

}  // namespace netsplit
