#include "sim/explain/overdue.hpp"

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/causes/why.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/problem.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kCameTooLate{"came true only at {0}, which is {1} too late",
                            "no se cumplió hasta los {0}, con {1} de retraso"};

bool has_deadline(const ExpectationSpec& spec) {
  return spec.mode == ExpectationSpec::Mode::eventually && (spec.within || spec.by || spec.until);
}

}  // namespace

bool missed_deadline(const Simulation& simulation, std::size_t expectation) {
  const Judgement& judgement = simulation.judge().judgements()[expectation];
  return has_deadline(simulation.blueprint().scenario.expectations[expectation]) &&
         judgement.verdict == Verdict::failed && judgement.witness != nullptr;
}

std::shared_ptr<const Blueprint> without_deadlines(const Blueprint& blueprint) {
  auto changed = std::make_shared<Blueprint>(blueprint);
  for (ExpectationSpec& spec : changed->scenario.expectations) {
    if (!has_deadline(spec)) continue;
    spec.within.reset();
    spec.by.reset();
    spec.until.reset();
    // The longer window may contain a fault that has no effect.
    spec.whatever_faults_did = true;
  }
  Problems problems;
  changed->expectations = compile_expectations(*changed, problems);
  INVARIANT(changed->expectations != nullptr, "an expectation needs its deadline");
  return changed;
}

std::optional<Duration> lateness(const Simulation& simulation, const Simulation& patient,
                                 std::size_t expectation) {
  const Judgement& later = patient.judge().judgements()[expectation];
  if (later.verdict != Verdict::held || !later.decided) return {};
  const SimTime deadline = simulation.judge().judgements()[expectation].witness->time;
  if (*later.decided <= deadline) return {};
  return *later.decided - deadline;
}

UserText overdue_text(const Simulation& simulation, const Simulation& patient, std::size_t expectation) {
  const auto late_by = lateness(simulation, patient, expectation);
  if (!late_by) return {};
  return say(kCameTooLate,
             time_text(*patient.judge().judgements()[expectation].decided, simulation.blueprint()),
             both(to_three_digits(*late_by)));
}

}  // namespace netsplit
