// From what a scenario's author expects to what the judge watches.

#include "sim/base/say.hpp"
#include "sim/check/final_state.hpp"
#include "sim/run/setup/blueprint.hpp"
#include "sim/scenario/reader.hpp"
#include "sim/scenario/systems.hpp"

namespace netsplit {
namespace {

constexpr Text kNeverThatMany{"this is never true: it asks for {0} nodes, and there {1:is|are} {1}",
                              "esto nunca se cumple: pide {0} nodos, y hay {1}"};
constexpr Text kShareOfNodesHint{"write a share as {}%", "escriba una proporción como {}%"};

/// Names the system in which a group's operations take place, for each kind of history.
class HistorySystems {
 public:
  explicit HistorySystems(const Scenario& scenario) : scenario_(scenario) {}

  /// Group::system if that name is unique, and otherwise the name of the system's first group.
  std::string name(const Group& group, const std::string& history) {
    if (history.empty() || scenario_.groups.size() == 1) return {};
    const auto [firsts, is_new] = firsts_.try_emplace(history);
    if (is_new) {
      const std::vector<HistoryKind> kinds = history_kinds();
      const auto kind = std::ranges::find(kinds, history, &HistoryKind::name);
      firsts->second = groups_sharing_history(scenario_, kind == kinds.end() ? HistoryKind{history} : *kind);
    }
    const std::size_t first = firsts->second[static_cast<std::size_t>(&group - scenario_.groups.data())];
    const std::string& system = scenario_.groups[first].system;
    const bool has_system = !system.empty() &&
                            owners_.try_emplace({history, system}, first).first->second == first &&
                            !std::ranges::contains(scenario_.groups, system, &Group::name);
    return has_system ? system : scenario_.groups[first].name;
  }

 private:
  const Scenario& scenario_;
  std::map<std::string, std::vector<std::size_t>> firsts_;
  std::map<std::pair<std::string, std::string>, std::size_t> owners_;
};

/// Numbers the layers as wire() does: group by group, from the bottom up.
std::shared_ptr<const Vocabulary> vocabulary_of(const Scenario& scenario, std::uint64_t seed) {
  auto vocabulary = std::make_shared<Vocabulary>(node_names(scenario), seed);
  std::uint16_t layer = 0;
  HistorySystems systems(scenario);
  for (const Group& group : scenario.groups) {
    std::vector<LayerEntry> layers;
    for (const StackEntry& entry : group.stack)
      layers.push_back(
          {LayerId{layer++}, entry.name, entry.protocol, entry.instance, group.system,
           systems.name(group, entry.protocol->held_values != nullptr || hides_writes(*entry.protocol)
                                   ? "register"
                                   : entry.protocol->history)});
    vocabulary->add_group(group.name, {group.first, group.count}, std::move(layers));
  }
  for (const Step& step : scenario.timeline) vocabulary->add_fault(step.name);
  return vocabulary;
}

/// Where the wrong text of an expectation stands in the file.
const ExpectationSpec::Source* source_of(const ExpectationSpec& spec, ExpectationError::Part part) {
  using Part = ExpectationError::Part;
  if (part == Part::from && spec.from) return &*spec.from;
  if (part == Part::until && spec.until) return &*spec.until;
  if (part == Part::after && spec.after) return &*spec.after;
  return &spec.claim;
}

void report(const Scenario& scenario, const ExpectationError& error, Problems& problems,
            Severity severity = Severity::error) {
  Problem problem;
  problem.severity = severity;
  problem.file = scenario.file;
  if (severity == Severity::mistake) problem.on_purpose = word_of(Mistake::impossible_count);
  problem.message = error.error.message;
  problem.hint = error.error.hint;
  const ExpectationSpec::Source* source = nullptr;
  if (error.part == ExpectationError::Part::sample && scenario.sample)
    source = &scenario.sample->of[error.index];
  else if (error.part != ExpectationError::Part::property && error.index < scenario.expectations.size())
    source = source_of(scenario.expectations[error.index], error.part);
  if (source != nullptr) {
    problem.pointer = source->pointer;
    problem.place = source->place;
    // Point at the character: the text begins after its quotation mark.
    if (problem.place.known()) {
      problem.place.column += static_cast<std::uint32_t>(column_of(source->text, error.error.offset));
      problem.show_column = true;
    }
  }
  problems.add(std::move(problem));
}

/// `at least 70 of all` with five nodes can be read, and often lacks its %.
void find_impossible_counts(const Scenario& scenario, const Expectations& expectations, Problems& problems) {
  if (scenario.on_purpose.contains(Mistake::impossible_count)) return;
  using Count = facts::Quantified::Count;
  for (std::size_t i = 0; i < scenario.expectations.size(); ++i) {
    const auto nothing = [](const Operand&, const facts::Quantified*) {};
    walk(expectations.watches[expectations.expectations[i].watch].claim, nothing,
         [&](const facts::Quantified& q) {
           const std::uint32_t there = size_of(q.nodes);
           if ((q.count != Count::at_least && q.count != Count::exactly) || q.number <= there) return;
           const std::size_t at = scenario.expectations[i].claim.text.find(fmt::format(" {} of", q.number));
           const bool may_be_share = q.number >= 10 && q.number <= 100;
           report(scenario,
                  {i,
                   ExpectationError::Part::claim,
                   {at == std::string::npos ? 0 : at + 1, say(kNeverThatMany, q.number, there),
                    may_be_share ? say(kShareOfNodesHint, q.number) : UserText{}}},
                  problems, Severity::mistake);
         });
  }
}

}  // namespace

std::shared_ptr<const Expectations> compile_expectations(const Blueprint& blueprint, Problems& problems) {
  const Scenario& scenario = blueprint.scenario;
  ExpectationsSetup setup;
  setup.vocabulary = vocabulary_of(scenario, blueprint.seed);
  setup.expectations = scenario.expectations;
  if (scenario.sample) {
    setup.sample_every = scenario.sample->every;
    for (const auto& source : scenario.sample->of) setup.sample_of.push_back(source.text);
  }
  setup.measure_from = SimTime{scenario.measure_from};
  setup.end = blueprint.end();
  auto made = make_expectations(std::move(setup));
  if (made) {
    find_impossible_counts(scenario, **made, problems);
    return *made;
  }
  for (const ExpectationError& error : made.error()) report(scenario, error, problems);
  return nullptr;
}

void check_conditions(const Scenario& scenario, Problems& problems) {
  if (problems.full()) return;
  ExpectationsSetup setup;
  setup.vocabulary = vocabulary_of(scenario, scenario.seed);
  setup.expectations = scenario.expectations;
  // The length may be among the errors.
  setup.end =
      SimTime{scenario.length > Duration{0} && !scenario.settles ? scenario.length : Duration::max() / 2};
  const auto made = make_expectations(std::move(setup));
  if (!made)
    for (const ExpectationError& error : made.error()) {
      if (error.part == ExpectationError::Part::property || error.index >= scenario.expectations.size())
        continue;
      // The reader has reported a missing text and an unknown param.
      const ExpectationSpec::Source& source = *source_of(scenario.expectations[error.index], error.part);
      if (!source.text.empty() && source.place != kUnresolved) report(scenario, error, problems);
    }
}

}  // namespace netsplit
