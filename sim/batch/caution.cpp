#include "sim/batch/caution.hpp"
#include "sim/batch/stored_runs.hpp"

#include <algorithm>
#include <set>

namespace netsplit::batch {
namespace {

/// Whether the scenario says that no member has to go: {"finally": "members.killed == 0"}.
bool says_nobody_goes(const Configuration& configuration, const Prepared& prepared) {
  const MeasureEntry* const killed = with_role(prepared.measures, MetricRole::killed_members);
  return killed != nullptr && std::ranges::any_of(configuration.expectations, [&](const ExpectationEntry& e) {
           std::string claim = e.claim;
           std::erase(claim, ' ');
           return e.mode == "finally" && claim == killed->name + "==0";
         });
}

void add_ending(const RunEnding& ending, std::size_t seed, Caution& caution) {
  ++caution.runs;
  caution.met_constraints[seed] = 1;
  caution.ended_well[seed] = ending.bad_states.empty() ? 1 : 0;
  caution.went_well[seed] = ending.kind() <= RunEnding::Kind::degraded ? 1 : 0;
  for (const RunEnding::Amount& harm : ending.harms)
    if (!caution.has_harm(harm.measure)) caution.harms.push_back(harm.measure);
  for (const RunEnding::Amount& state : ending.bad_states) {
    const auto known = std::ranges::find(caution.ends, state.measure, &BadEnd::measure);
    if (known == caution.ends.end()) caution.ends.push_back({state.measure, 1});
    else ++known->runs;
  }
}

void sum_up(const Prepared& prepared, Caution& caution) {
  std::ranges::sort(caution.harms);
  std::ranges::sort(caution.ends, [](const BadEnd& a, const BadEnd& b) {
    return a.runs != b.runs ? a.runs > b.runs : a.measure < b.measure;
  });
  const auto losses = std::ranges::count_if(
      caution.harms, [&](std::uint32_t m) { return prepared.measures[m].meaning.counts_lost_writes(); });
  caution.kinds_of_harm = caution.harms.size() - (losses > 1 ? 1 : 0);
}

/// Calls `at(configuration of the scenario, seed, value)` for each of its runs in which the measure is not 0.
template <class At>
void wherever(const Prepared& prepared, const Store& store, std::size_t scenario, const std::string& measure,
              At at) {
  const std::uint64_t seeds = prepared.plan.seeds.count();
  const std::size_t each = prepared.configurations_each();
  for (const StoredValue& stored : store.measured(measure)) {
    const std::uint64_t configuration = stored.run / seeds;
    if (stored.value.value_or(0) == 0 || configuration / each != scenario) continue;
    at(static_cast<std::size_t>(configuration % each), static_cast<std::size_t>(stored.run % seeds),
       *stored.value);
  }
}

/// Requires cautions whose runs have been counted.
void add_constraints(const Prepared& prepared, const Store& store, std::size_t scenario,
                     std::vector<Caution>& cautions) {
  const std::uint64_t seeds = prepared.plan.seeds.count();
  const std::size_t each = cautions.size();
  const std::span<const Configuration> rows(&prepared.configurations[scenario * each], each);
  std::size_t most = 0;
  for (const Configuration& c : rows) most = std::max(most, c.expectations.size());
  for (std::uint32_t e = 0; e < most; ++e) {
    std::vector<StoredVerdict> verdicts = store.verdicts(e + 1);
    std::erase_if(verdicts, [&](const StoredVerdict& v) { return v.run / seeds / each != scenario; });
    const bool can_hold =
        std::ranges::any_of(verdicts, [](const auto& v) { return v.entry.verdict == Verdict::held; });
    std::set<std::size_t> tested_rows, held_seeds;
    for (const StoredVerdict& verdict : verdicts) {
      if (verdict.entry.verdict != Verdict::not_reached) tested_rows.insert(verdict.run / seeds % each);
      if (verdict.entry.verdict == Verdict::held) held_seeds.insert(verdict.run % seeds);
    }
    for (const StoredVerdict& verdict : verdicts) {
      const std::size_t row = verdict.run / seeds % each, seed = verdict.run % seeds;
      Caution& caution = cautions[row];
      // A seed may leave out a fault in all rows. That speaks against none of them.
      const bool is_missed = verdict.entry.verdict == Verdict::not_reached &&
                             (!tested_rows.contains(row) || held_seeds.contains(seed));
      if ((verdict.entry.verdict != Verdict::failed && !is_missed) ||
          seed >= caution.met_constraints.size() || e >= rows[row].expectations.size() ||
          !is_constraint(rows[row].expectations[e], prepared.scenarios[scenario]))
        continue;
      if (!tested_rows.contains(row) && !caution.untested) caution.untested = e;
      if (can_hold) caution.met_constraints[seed] = 0;
      if (rows[row].expectations[e].meant_to_fail) continue;
      if (caution.unmet.empty() || caution.unmet.back().measure != e) caution.unmet.push_back({e, 0});
      ++caution.unmet.back().runs;
    }
  }
}

}  // namespace

bool counts_lost_writes(const Prepared& prepared) {
  if (prepared.scenarios.size() < 2 || !compares_strategies(prepared)) return true;
  for (const Configuration& c : prepared.configurations)
    for (const ExpectationEntry& e : c.expectations)
      for (const MeasureEntry& entry : prepared.measures)
        if (entry.meaning.counts_lost_writes() && e.claim.contains(entry.name) &&
            is_constraint(e, prepared.scenarios[c.scenario]))
          return true;
  return false;
}

std::size_t Caution::bad_ends() const {
  return static_cast<std::size_t>(std::count(ended_well.begin(), ended_well.end(), std::optional<double>(0)));
}

bool Caution::has_harm(std::uint32_t measure) const { return std::ranges::contains(harms, measure); }

std::vector<Caution> cautions_of(const Prepared& prepared, const Store& store, std::size_t scenario) {
  const std::uint64_t seeds = prepared.plan.seeds.count();
  const std::size_t each = prepared.configurations_each();
  // A plan may have millions of seeds that have not run yet.
  const std::vector<RunFacts> runs = store.runs();
  std::uint64_t seeds_so_far = 0;
  for (const RunFacts& run : runs) seeds_so_far = std::max(seeds_so_far, run.id % seeds + 1);
  std::vector<Caution> cautions(each);
  for (std::size_t i = 0; i < each; ++i) {
    const Configuration& c = prepared.configurations[scenario * each + i];
    cautions[i].is_warned = !c.advice.empty();
    cautions[i].is_left_to_operator = c.is_left_to_operator;
    cautions[i].contestant = c.contestant;
    cautions[i].went_well.resize(static_cast<std::size_t>(seeds_so_far));
    cautions[i].met_constraints = cautions[i].ended_well = cautions[i].went_well;
  }
  const bool counts_writes = counts_lost_writes(prepared);
  const bool must_keep_all = says_nobody_goes(prepared.configurations[scenario * each], prepared);
  StoredRuns stored(prepared, store);
  for (const RunFacts& run : runs) {
    if (!tells(run.ending) || run.id / seeds / each != scenario) continue;
    RunEnding ending = stored.ending(run.id);
    if (!counts_writes)
      std::erase_if(ending.harms,
                    [&](const auto& harm) { return ending.entry(harm).meaning.counts_lost_writes(); });
    if (must_keep_all && ending.killed_members) ending.bad_states.push_back(*ending.killed_members);
    add_ending(ending, run.id % seeds, cautions[run.id / seeds % each]);
  }
  add_constraints(prepared, store, scenario, cautions);
  for (Caution& caution : cautions) sum_up(prepared, caution);
  return cautions;
}

std::optional<GreatestHarm> greatest_harm(const Prepared& prepared, const Store& store,
                                          std::size_t scenario) {
  std::optional<GreatestHarm> greatest;
  for (std::uint32_t m = 0; m < prepared.measures.size() && !greatest; ++m) {
    if (!is_harm(prepared.measures[m])) continue;
    const std::uint64_t first = scenario * prepared.configurations_each();
    wherever(prepared, store, scenario, prepared.measures[m].name,
             [&](std::size_t i, std::size_t seed, double value) {
               if (!greatest || value > greatest->value)
                 greatest = GreatestHarm{m, (first + i) * prepared.plan.seeds.count() + seed, value};
             });
  }
  return greatest;
}

}  // namespace netsplit::batch
