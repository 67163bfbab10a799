#include "gui/model/playback/run_result.hpp"

#include <algorithm>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/report/ending_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kResultUnmet{"{0} of {1} {1:expectation|expectations} {0:is|are} not met",
                            "no se {0:cumple|cumplen} {0} de {1} {1:expectativa|expectativas}"};
constexpr Text kResultUntested{"the run could not test {0} {0:expectation|expectations}",
                               "la ejecución no pudo probar {0} {0:expectativa|expectativas}"};
constexpr Text kResultNoneFails{"no request fails", "no falla ninguna petición"};
constexpr Text kResultGone{"this does not happen", "esto no ocurre"};
constexpr Text kResultFrom{"measured from {} on", "medido a partir de {}"};
constexpr Text kResultNothing{"no harm was measured", "no se midió ningún daño"};
constexpr Text kResultUnfinished{"the run stops early, and has no result",
                                 "la ejecución se detiene antes de tiempo y no tiene resultado"};

std::string none_of_measure(const batch::MeasureEntry& entry) {
  if (entry.type == ValueType::flag) return (entry.better == Better::more ? "" : "not ") + entry.name;
  return entry.name + " == " + to_text(Quantity{entry.unit, 0});
}

std::string half_of_measure(const batch::MeasureEntry& entry, std::int64_t value) {
  const std::int64_t half =
      entry.unit == Unit::duration ? to_three_digits(Duration{value / 2}).count() : value / 2;
  return entry.name + " <= " + to_text(Quantity{entry.unit, half});
}

std::string no_failed_request(const RunEnding& run) {
  std::string condition;
  for (const batch::MeasureEntry& entry : *run.measures)
    if (entry.meaning.is(batch::MeasureKind::failed))
      condition += (condition.empty() ? "" : " and ") + entry.meaning.subject + ".not-ok == 0";
  return condition;
}

/// A second primary does no harm if it confirms no write, so either measure may become 0.
std::string none_of_harm(const RunEnding& run, const RunEnding::Amount& worst) {
  std::string condition = none_of_measure(run.entry(worst));
  for (const RunEnding::Amount& harm : run.harms)
    if (harm != worst && run.entry(worst).meaning.role == MetricRole::second_writer &&
        run.entry(harm).meaning.role == MetricRole::second_writer)
      condition += " or " + none_of_measure(run.entry(harm));
  return condition;
}

RunResult harm_result(const RunEnding& run, const Blueprint& blueprint) {
  const RunEnding::Amount& worst = *run.worst_harm();
  UserText others;
  for (const RunEnding::Amount& harm : run.harms)
    if (harm != worst) others = joined(others, "; ", amount_text(run, harm, blueprint));
  return {amount_text(run, worst, blueprint),
          joined(others, "; ", ending_text(run, blueprint)),
          true,
          none_of_harm(run, worst),
          {},
          say(kResultGone)};
}

/// Each branch takes its fact out of `run`, so that the rest does not repeat it.
RunResult measured_result(RunEnding run, const Blueprint& blueprint) {
  if (!run.harms.empty()) return harm_result(run, blueprint);
  const bool has_main = run.main && !run.main->is_only_start && run.main->value.value_or(0) > 0 &&
                        run.main->declared.kind != MainResult::Kind::spread;
  const bool is_main_bad = has_main && run.main->declared.kind == MainResult::Kind::time_in;
  // The requests of a cluster fail because of its state, so that state comes first.
  const bool is_about_cluster =
      (is_main_bad || !run.bad_states.empty()) &&
      std::ranges::any_of(blueprint.protocols, [](const auto& one) { return !one->formed.field.empty(); });
  RunResult result;
  if (run.requests.not_ok > 0 && !is_about_cluster) {
    result = {requests_text(run.requests), {}, true, no_failed_request(run), {}, say(kResultNoneFails)};
    run.requests.not_ok = 0;
    // A response time leaves out the failed requests.
    if (!is_main_bad) run.main.reset();
  } else if (const batch::MeasureEntry* const state = leading_state(run)) {
    result = {bad_state_text(run), {}, true, none_of_measure(*state), {}, say(kResultGone)};
    // A cluster that has shut itself down is explained by that decision, and not by what keeps it down.
    if (run.ends_in(MetricRole::stopped) && run.killed_members)
      result = {result.lead, {}, true, none_of_measure(run.entry(*run.killed_members))};
    run.bad_states.clear();
  } else if (has_main) {
    result = {main_result_text(run, blueprint),
              {},
              is_main_bad,
              half_of_measure((*run.measures)[run.main->measure], *run.main->value)};
    run.main.reset();
  } else if (run.killed_members) {
    result = {amount_text(run, *run.killed_members, blueprint), {}, true,
              none_of_measure(run.entry(*run.killed_members)),  {}, say(kResultGone)};
    run.killed_members.reset();
  } else if (const auto outage = std::exchange(run.outage, {})) {
    result = {
        amount_text(run, *outage, blueprint), {}, true, half_of_measure(run.entry(*outage), outage->value)};
  } else if (const auto trouble = std::exchange(run.longest_trouble, {});
             trouble && run.main && run.main->is_only_start) {
    result = {amount_text(run, *trouble, blueprint),
              {},
              true,
              half_of_measure(run.entry(*trouble), trouble->value)};
  }
  (result.lead.empty() ? result.lead : result.rest) = ending_text(run, blueprint);
  return result;
}

}  // namespace

UserText RunResult::whole() const { return joined(lead, "; ", rest); }

std::vector<std::size_t> failed_expectations(const Simulation& run, std::size_t stated) {
  std::vector<std::size_t> unmet;
  for (std::size_t e = 0; e < stated; ++e)
    if (run.judge().judgements()[e].verdict == Verdict::failed) unmet.push_back(e);
  return unmet;
}

std::size_t untested_expectations(const Simulation& run, std::size_t stated) {
  std::size_t count = 0;
  for (std::size_t e = 0; e < stated; ++e)
    if (run.judge().judgements()[e].verdict == Verdict::not_reached &&
        !run.blueprint().scenario.expectations[e].is_invariant)
      ++count;
  return count;
}

RunResult result_of(const Simulation& run, std::size_t stated) {
  if (run.state() != Simulation::State::finished) return {say(kResultUnfinished), {}, true};
  const RunEnding ending = ending_of(run);
  RunResult result = measured_result(ending, run.blueprint());
  if (const auto& requests = ending.requests; requests.ok > 0 && requests.not_ok + requests.waiting == 0)
    (result.lead.empty() ? result.lead : result.rest) = joined(say(kResultNoneFails), "; ", result.rest);
  if (const auto unmet = failed_expectations(run, stated); !unmet.empty()) {
    // The invariant of a protocol counts only if it fails.
    std::size_t all = 0;
    for (std::size_t e = 0; e < stated; ++e)
      if (!run.blueprint().scenario.expectations[e].is_invariant || std::ranges::count(unmet, e) > 0) ++all;
    const UserText count = say(kResultUnmet, unmet.size(), all);
    if (result.is_bad) result.rest = joined(result.rest, "; ", count);
    else result = {count, result.whole(), true, {}, unmet.front()};
  }
  if (const std::size_t untested = untested_expectations(run, stated); untested > 0)
    (result.lead.empty() ? result.lead : result.rest) =
        joined(result.lead.empty() ? UserText{} : result.rest, "; ", say(kResultUntested, untested));
  if (result.lead.empty()) result.lead = say(kResultNothing);
  if (const Duration from = run.blueprint().scenario.measure_from; from > Duration{0})
    result.rest = joined(result.rest, "; ", say(kResultFrom, both(from)));
  INVARIANT(result.condition.empty() || !result.expectation, "a result has one subject");
  return result;
}

}  // namespace netsplit::gui
