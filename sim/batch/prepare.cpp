#include "sim/batch/prepare.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/say.hpp"
#include "sim/base/suggest.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/alternatives.hpp"
#include "sim/batch/scenario_names.hpp"
#include "sim/batch/sentences.hpp"
#include "sim/run/library.hpp"
#include "sim/run/model/model_check.hpp"
#include "sim/run/untested.hpp"
#include "sim/run/version.hpp"

namespace netsplit::batch {
namespace {

constexpr Text kPlanNoScenario{"the plan has no scenario", "el plan no tiene ningún escenario"};
constexpr Text kAxisNoName{"the name of the setting is missing", "falta el nombre del ajuste"};
constexpr Text kAxisTwice{"{} is varied twice", "{} se varía dos veces"};
constexpr Text kPlanTooMany{"the plan has {0} runs, but the limit is {1}",
                            "el plan tiene {0} ejecuciones, pero el límite es {1}"};
constexpr Text kPlanEdited{
    "this file was changed after the plan was written, so the results may differ",
    "este archivo se cambió después de escribir el plan, así que los resultados pueden ser distintos"};
constexpr Text kPlanMeasureUnknown{"no scenario of the plan has the metric {}",
                                   "ningún escenario del plan tiene la métrica {}"};

Problem problem_of(std::string where, UserText message, UserText hint = {}) {
  Problem problem;
  problem.file = std::move(where);
  problem.message = std::move(message);
  problem.hint = std::move(hint);
  return problem;
}

std::string_view word_of_mode(ExpectationSpec::Mode mode) {
  switch (mode) {
    case ExpectationSpec::Mode::always: return "always";
    case ExpectationSpec::Mode::never: return "never";
    case ExpectationSpec::Mode::eventually: return "eventually";
    case ExpectationSpec::Mode::finally: return "finally";
    case ExpectationSpec::Mode::at: return "at";
  }
  return "";
}

/// Advice on a blueprint's settings. Groups whose stacks are alike have one and the same, which names none of
/// them. The user has not named the groups of a study, so its advice names no group at all.
std::vector<UserText> advice_on(const Problems& problems, bool is_of_study) {
  std::vector<UserText> advice;
  std::map<std::string, std::size_t> known;
  for (const Problem& problem : problems.sorted()) {
    const UserText& of_all = problem.for_any_group.empty() ? problem.message : problem.for_any_group;
    const auto [first, is_new] = known.emplace(of_all.en, advice.size());
    if (is_new) advice.push_back(is_of_study ? of_all : problem.message);
    else advice[first->second] = of_all;
  }
  return advice;
}

bool has_layer_left_to_operator(const Blueprint& blueprint) {
  for (const Group& group : blueprint.scenario.groups)
    for (const StackEntry& entry : group.stack)
      if (const auto reaction = reaction_of(entry, group, blueprint.seed);
          reaction && reaction->shown.empty() && reaction->within == Duration{0} &&
          reaction->afterwards == Duration{0})
        return true;
  return false;
}

bool differs_in(const Prepared& prepared, std::string Contestant::* fact) {
  const auto differ = [&](const Configuration& a, const Configuration& b) {
    return a.scenario == b.scenario && a.contestant.*fact != b.contestant.*fact;
  };
  return std::ranges::adjacent_find(prepared.configurations, differ) != prepared.configurations.end();
}

class Preparation {
 public:
  Preparation(Plan plan, const Registry& registry, Problems& problems)
      : registry_(registry), problems_(problems) {
    prepared_.version = version();
    prepared_.commit = commit();
    prepared_.plan = std::move(plan);
  }

  std::optional<Prepared> prepare() {
    const std::size_t errors = problems_.errors();
    problems_.add(check_programs(plan(), registry_.programs()));
    if (problems_.errors() != errors) return {};
    for (const LoadedProgram& program : registry_.programs()) plan().programs[program.name] = program.hash;
    read_scenarios();
    examples_ = examples_of(plan(), prepared_.scenarios, registry_);
    expand_alternatives(plan(), prepared_.scenarios, examples_, registry_, problems_);
    check_axes();
    if (problems_.errors() != errors || !fits()) return {};
    configure_all();
    if (is_cut_short_ && problems_.errors() == errors && is_new_plan()) {
      plan().sets.emplace_back("/settle=true");
      configure_all();
    }
    tell_scenarios_apart(prepared_);
    add_false_suspicions();
    for (std::uint32_t m = 0; m < prepared_.measures.size(); ++m)
      prepared_.measure_by_name[prepared_.measures[m].name] = m;
    check_measures();
    if (problems_.errors() != errors) return {};
    return std::move(prepared_);
  }

 private:
  Plan& plan() { return prepared_.plan; }

  /// Each problem once, however many configurations have it; what an axis sets is the axis' fault.
  void take_over(const Problems& problems) {
    for (Problem problem : problems.sorted()) {
      for (const Axis& axis : plan().axes)
        if (problem.file.rfind("--set " + axis.name + "=", 0) == 0) problem.file.replace(0, 5, "--over");
      const auto equals = problem.file.find('=');
      Problem of_name = problem;
      if (problem.file.rfind("--over ", 0) == 0 && equals != std::string::npos) of_name.file.resize(equals);
      if (said_.insert(of_name.to_text(Language::english)).second) problems_.add(std::move(problem));
    }
  }

  void read_scenarios() {
    if (plan().scenarios.empty()) problems_.add(problem_of("plan", say(kPlanNoScenario)));
    for (const PlannedScenario& planned : plan().scenarios) {
      Problems of_file;
      auto tree = read_planned_tree(plan(), planned, of_file);
      take_over(of_file);
      if (!tree || of_file.has_errors()) continue;
      prepared_.scenarios.push_back({"", {}, {}, std::move(*tree)});
      tell_if_edited(planned);
    }
  }

  /// Says that a plan was written for something else.
  void tell_if_edited(const PlannedScenario& planned) {
    const auto then = plan().written_for.find(planned.path);
    if (then == plan().written_for.end() || is_hash_of(then->second, planned)) return;
    // Where the file of its topology is missing, the reader says so.
    const Json& tree = prepared_.scenarios.back().tree;
    if (tree.at("/network/topology/graphml") != nullptr && topology_beside(tree, planned.path).empty())
      return;
    Problem problem = problem_of(planned.path, say(kPlanEdited));
    problem.severity = Severity::warning;
    problems_.add(std::move(problem));
  }

  const Plan& plan() const { return prepared_.plan; }

  void check_axes() {
    std::set<std::string> names;
    for (const Axis& axis : plan().axes) {
      if (axis.name.empty()) problems_.add(problem_of("--over", say(kAxisNoName), say(sentence::axis_hint)));
      if (axis.values.empty())
        problems_.add(
            problem_of("--over " + axis.name, say(sentence::axis_no_values), say(sentence::axis_hint)));
      if (!names.insert(axis.name).second)
        problems_.add(problem_of("--over " + axis.name, say(kAxisTwice, shown(axis.name))));
    }
  }

  bool fits() {
    // The product may be larger than any whole number; below the limit a double is exact.
    double rows = static_cast<double>(plan().seeds.count());
    const auto times = [&](std::size_t by) { rows *= static_cast<double>(std::max<std::size_t>(by, 1)); };
    times(plan().scenarios.size());
    times(plan().variants.size());
    for (const Axis& axis : plan().axes) times(axis.values.size());
    if (rows <= static_cast<double>(kMostRows)) return true;
    const int digits = rows < 1e15 ? 15 : 2;
    const UserText number{number_text(rows, digits, Language::english),
                          number_text(rows, digits, Language::spanish)};
    problems_.add(problem_of("plan", say(kPlanTooMany, number, count_text(kMostRows))));
    return false;
  }

  void configure_all() {
    prepared_.hash = hash_with_topologies(prepared_.plan);
    prepared_.configurations.clear();
    for (std::size_t s = 0; s < prepared_.scenarios.size(); ++s) configure(s);
  }

  /// A stored plan must keep its runs.
  bool is_new_plan() const {
    return plan().written_for.empty() && plan().study.is_null() &&
           std::ranges::none_of(plan().scenarios, &PlannedScenario::is_stored);
  }

  /// All configurations of one scenario: the last axis changes fastest.
  void configure(std::size_t s) {
    for (const std::string& variant : plan().variants) {
      std::vector<std::size_t> at(plan().axes.size(), 0);
      for (bool more = true; more; more = advance(at)) add_configuration(s, variant, at);
    }
  }

  bool advance(std::vector<std::size_t>& at) const {
    for (std::size_t a = at.size(); a-- > 0;) {
      if (++at[a] < plan().axes[a].values.size()) return true;
      at[a] = 0;
    }
    return false;
  }

  void add_configuration(std::size_t s, const std::string& variant, const std::vector<std::size_t>& at) {
    Configuration c;
    c.scenario = s;
    c.variant = variant;
    c.overrides.variant = variant;
    c.overrides.sets = plan().sets;
    for (std::size_t a = 0; a < at.size(); ++a) {
      const Axis& axis = plan().axes[a];
      c.values.push_back(axis.values[at[a]]);
      c.settings.emplace_back(named_value(c.values.back()).value);
      if (examples_[s])
        if (const auto parameter = find_parameter(*examples_[s], axis.name))
          c.settings.back() = completed(c.settings.back(), *parameter, s, prepared_.filled);
      c.overrides.sets.push_back(axis.name + "=" + c.settings.back());
    }
    describe(c);
    prepared_.configurations.push_back(std::move(c));
  }

  /// Reads it, as its first run will be.
  void describe(Configuration& c) {
    ScenarioEntry& entry = prepared_.scenarios[c.scenario];
    Problems problems;
    // The first configuration of a scenario reports what is wrong with any of its variants.
    const bool is_first =
        prepared_.configurations.empty() || prepared_.configurations.back().scenario != c.scenario;
    const auto blueprint =
        blueprint_of(is_first ? entry.tree : with_one_variant(entry.tree, c.overrides.variant),
                     plan().scenarios[c.scenario].path, registry_, c.overrides, plan().limits, problems,
                     plan().seeds.first);
    take_over(problems);
    if (!blueprint) return;
    const Scenario& read = blueprint->scenario;
    entry.name = read.name;
    entry.title = read.called();
    entry.about = read.about;
    c.scenario_hash = read.hash;
    const bool names_settle = entry.tree.find("settle") != nullptr ||
                              std::ranges::any_of(c.overrides.sets, [](const std::string& set) {
                                return set.starts_with("/settle=");
                              });
    is_cut_short_ = is_cut_short_ || (!names_settle && may_end_before_reaction(*blueprint));
    for (const ExpectationSpec& e : read.expectations)
      c.expectations.push_back(
          {e.name, std::string(word_of_mode(e.mode)), e.claim.text, e.points, !e.fails.empty()});
    c.advice = advice_on(risky_settings(*blueprint), !prepared_.plan.study.is_null());
    c.is_left_to_operator = has_layer_left_to_operator(*blueprint);
    c.contestant = contestant_of(read, blueprint->seed);
    if (read.sample)
      for (const auto& source : read.sample->of) c.sampled.push_back(source.text);
    for (const MeasureSource& source : measure_sources(*blueprint, plan().measures)) {
      const auto id = static_cast<std::uint32_t>(prepared_.measures.size());
      const auto [known, is_new] = prepared_.measure_by_name.emplace(source.entry.name, id);
      if (is_new) prepared_.measures.push_back(source.entry);
      else if (source.entry.meaning.main)
        prepared_.measures[known->second].meaning.main = source.entry.meaning.main;
    }
  }

  /// It follows the older measures, so that they keep their numbers.
  void add_false_suspicions() {
    if (!differs_in(prepared_, &Contestant::detectors) &&
        std::ranges::count(plan().measures, kFalseSuspicions) == 0)
      return;

    prepared_.measures.push_back(false_suspicions_source().entry);
  }

  void check_measures() {
    std::vector<std::string> known;
    for (const MeasureEntry& entry : prepared_.measures) known.push_back(entry.name);
    for (const std::string& name : plan().measures) {
      const bool found = std::any_of(known.begin(), known.end(), [&](const std::string& k) {
        return k == name || k.find("(" + name + ")") != std::string::npos;
      });
      if (found || known.empty()) continue;
      const auto near = nearest(name, known);
      problems_.add(problem_of("measures", say(kPlanMeasureUnknown, shown(name)),
                               near ? say(sentence::did_you_mean, *near) : UserText{}));
    }
  }

  const Registry& registry_;
  Problems& problems_;
  Prepared prepared_;
  /// By scenario; nothing for one that does not read.
  std::vector<std::optional<Scenario>> examples_;
  std::set<std::string> said_;
  /// Some run would end before its protocols have reacted, which favours long timeouts.
  bool is_cut_short_ = false;
};

}  // namespace

Overrides Prepared::overrides_of(std::uint64_t row) const {
  Overrides overrides = configuration_of(row).overrides;
  overrides.seed = seed_of(row);
  return overrides;
}

bool compares_strategies(const Prepared& prepared) { return differs_in(prepared, &Contestant::strategy); }

bool is_strategy_axis(const Prepared& prepared, std::size_t axis) {
  const std::vector<Axis>& axes = prepared.plan.axes;
  if (axes[axis].name == kStrategiesAxis) return true;
  std::size_t stride = 1;
  for (std::size_t a = axis + 1; a < axes.size(); ++a) stride *= axes[a].values.size();
  const auto& all = prepared.configurations;
  for (std::size_t value = 1; value < axes[axis].values.size(); ++value)
    if (all[value * stride].contestant.strategy_setting != all.front().contestant.strategy_setting)
      return true;
  return false;
}

bool is_constraint(const ExpectationEntry& expectation, const ScenarioEntry& scenario) {
  const Json* const names = scenario.tree.at("/compare/constraints");
  return names == nullptr || !names->is_array() ||
         std::ranges::count(names->items(), Json(expectation.name)) > 0;
}

std::optional<Prepared> prepare(Plan plan, const Registry& registry, Problems& problems) {
  return Preparation(std::move(plan), registry, problems).prepare();
}

}  // namespace netsplit::batch
