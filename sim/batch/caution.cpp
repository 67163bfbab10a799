#include "sim/batch/caution.hpp"

#include <algorithm>

namespace netsplit::batch {
namespace {

/// As a scenario says that nobody has to go: {"finally": "members.killed == 0"}.
constexpr std::string_view kKilled = "members.killed";
constexpr std::string_view kNobodyKilled = "members.killed == 0";

bool says_nobody_goes(const Configuration& configuration) {
  return std::any_of(
      configuration.expectations.begin(), configuration.expectations.end(),
      [](const ExpectationEntry& e) { return e.mode == "finally" && e.claim == kNobodyKilled; });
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
    for (const StoredVerdict& verdict : verdicts) {
      const std::size_t row = verdict.run / seeds % each, seed = verdict.run % seeds;
      Caution& caution = cautions[row];
      if (verdict.entry.verdict != Verdict::failed || seed >= caution.met_constraints.size() ||
          e >= rows[row].expectations.size() ||
          !is_constraint(rows[row].expectations[e], prepared.scenarios[scenario]))
        continue;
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
      if (e.claim.find(kLostWrites) != std::string::npos && is_constraint(e, prepared.scenarios[c.scenario]))
        return true;
  return false;
}

std::size_t Caution::bad_ends() const {
  return static_cast<std::size_t>(std::count(ended_well.begin(), ended_well.end(), std::optional<double>(0)));
}

bool Caution::has_harm(std::uint32_t measure) const {
  return std::find(harms.begin(), harms.end(), measure) != harms.end();
}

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
  }
  for (const RunFacts& run : runs) {
    const std::uint64_t configuration = run.id / seeds;
    if (!tells(run.ending) || configuration / each != scenario) continue;
    cautions[configuration % each].went_well[run.id % seeds] = 1;
    ++cautions[configuration % each].runs;
  }
  for (Caution& caution : cautions) caution.met_constraints = caution.ended_well = caution.went_well;
  add_constraints(prepared, store, scenario, cautions);
  for (std::uint32_t m = 0; m < prepared.measures.size(); ++m) {
    const MeasureEntry& entry = prepared.measures[m];
    if (entry.name == kLostWrites && !counts_lost_writes(prepared)) continue;
    const Failing failing = failing_of(entry, prepared.measure_by_name.contains(entry.name + ".seconds"));
    const bool harm = failing == Failing::harm || failing == Failing::lost_writes;
    const bool needless = entry.name == kKilled && says_nobody_goes(prepared.configurations[scenario * each]);
    if (!needless && failing == Failing::none) continue;
    std::vector<std::size_t> times(each);
    wherever(prepared, store, scenario, entry.name, [&](std::size_t i, std::size_t seed, double) {
      if (seed >= seeds_so_far) return;  // A running batch has stored it in the meantime.
      cautions[i].went_well[seed] = 0;
      if (!harm) cautions[i].ended_well[seed] = 0;
      ++times[i];
    });
    for (std::size_t i = 0; i < each; ++i)
      if (harm && times[i] > 0) cautions[i].harms.push_back(m);
      else if (times[i] > 0) cautions[i].ends.push_back({m, times[i]});
  }
  for (Caution& caution : cautions)
    std::sort(caution.ends.begin(), caution.ends.end(), [](const BadEnd& a, const BadEnd& b) {
      return a.runs != b.runs ? a.runs > b.runs : a.measure < b.measure;
    });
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
