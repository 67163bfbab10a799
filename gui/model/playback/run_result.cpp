#include "gui/model/playback/run_result.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/report/ending_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kResultUnmet{"the expectation “{}” is not met", "no se cumple la expectativa «{}»"},
    kResultManyUnmet{"{1} expectations are not met, among them “{0}”",
                     "no se cumplen {1} expectativas, entre ellas «{0}»"};
constexpr Text kResultUntested{"the run could not test {0} {0:expectation|expectations}",
                               "la ejecución no pudo probar {0} {0:expectativa|expectativas}"};
constexpr Text kResultLasted{"for {1}, {0}", "durante {1}, {0}"},
    kResultStillLasts{"for {1} and until the end, {0}", "durante {1} y hasta el final, {0}"},
    kResultAtEnd{"at the end, {}", "al final, {}"};
constexpr Text kResultLostWrites{"{} confirmed {0:write is|writes are} lost",
                                 "se {0:pierde|pierden} {0} {0:escritura confirmada|escrituras confirmadas}"};
constexpr Text kResultMissingWrites{
    "{} confirmed {0:write is|writes are} missing at the end",
    "al final {0:falta|faltan} {0} {0:escritura confirmada|escrituras confirmadas}"};
constexpr Text kResultNoneFails{"no request fails", "no falla ninguna petición"};
constexpr Text kResultGone{"this does not happen", "esto no ocurre"};
constexpr Text kResultFrom{"the measurement begins at {}", "la medición empieza a los {}"};
constexpr Text kResultSuspected{"a running node is suspected by mistake {0} {0:time|times}",
                                "se sospecha por error de un nodo en marcha {0} {0:vez|veces}"};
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
std::string none_of_harm(const RunEnding& run, const RunEnding::Amount& asked) {
  std::string condition = none_of_measure(run.entry(asked));
  for (const RunEnding::Amount& harm : run.harms)
    if (harm != asked && run.entry(asked).meaning.role == MetricRole::second_writer &&
        run.entry(harm).meaning.role == MetricRole::second_writer)
      condition += " or " + none_of_measure(run.entry(harm));
  return condition;
}

/// Lists what a run's measures say, the gravest fact first. Each fact is a result with only a `lead`.
class ResultFacts {
 public:
  ResultFacts(RunEnding run, const Blueprint& blueprint) : run_(std::move(run)), blueprint_(blueprint) {}

  std::vector<RunResult> list() {
    add_harms();
    // The requests of a cluster fail because of its state, so that state comes first.
    const bool is_about_cluster =
        std::ranges::any_of(blueprint_.protocols, [](const auto& one) { return !one->formed.field.empty(); });
    const bool is_main_first = is_about_cluster && is_main_bad();
    if (is_about_cluster || run_.ends_in(MetricRole::stopped)) add_last_state();
    for (const RunEnding::Amount& anomaly : run_.anomalies)
      add_gone(anomaly, none_of_measure(run_.entry(anomaly)));
    if (is_main_first) add_main();
    if (run_.requests.not_ok > 0)
      facts_.push_back(
          {requests_text(run_.requests), {}, true, no_failed_request(run_), {}, say(kResultNoneFails)});
    if (run_.requests.waiting > 0) facts_.push_back({waiting_text(run_.requests), {}, true});
    add_last_state();
    if (!is_main_first) add_main();
    if (const auto& killed = run_.killed_members) add_gone(*killed, none_of_measure(run_.entry(*killed)));
    if (run_.outage) add_time(*run_.outage);
    // Beside failed requests, the time in another state would be read as the length of the outage.
    if (run_.longest_trouble && run_.main && run_.main->is_only_start && run_.requests.not_ok == 0)
      add_time(*run_.longest_trouble);
    return std::move(facts_);
  }

 private:
  /// The sentence that the protocol has declared for a state. Null for another measure.
  const Text* state_words(const batch::MeasureEntry& entry) const {
    const auto& properties = blueprint_.expectations->vocabulary->properties();
    const auto found = std::ranges::find(properties, entry.meaning.subject, &PropertyInfo::name);
    return found == properties.end() || found->says.empty() ? nullptr : &found->says;
  }

  /// Takes the state of a time out of those at the end, so that no later fact repeats it.
  bool take_state_of(const batch::MeasureEntry& time) {
    return std::erase_if(run_.bad_states, [&](const RunEnding::Amount& state) {
             const batch::MeasureMeaning& meaning = run_.entry(state).meaning;
             return meaning.subject == time.meaning.subject ||
                    (meaning.is_outage() && meaning.role == time.meaning.role);
           }) > 0;
  }

  UserText words_of(const RunEnding::Amount& amount) {
    const batch::MeasureEntry& entry = run_.entry(amount);
    if (entry.meaning.role == MetricRole::lost_writes)
      return say(kResultLostWrites, count_text(amount.value));
    if (entry.meaning.role == MetricRole::missing_writes)
      return say(kResultMissingWrites, count_text(amount.value));
    const Text* const state =
        entry.meaning.kind == batch::MeasureKind::state_time ? state_words(entry) : nullptr;
    if (state == nullptr) return amount_text(run_, amount, blueprint_);
    said_states_.push_back(entry.meaning.subject);
    return say(take_state_of(entry) ? kResultStillLasts : kResultLasted, say(*state),
               both(to_three_digits(Duration{amount.value})));
  }

  void add_gone(const RunEnding::Amount& amount, std::string condition) {
    facts_.push_back({words_of(amount), {}, true, std::move(condition), {}, say(kResultGone)});
  }

  void add_time(const RunEnding::Amount& time) {
    facts_.push_back({words_of(time), {}, true, half_of_measure(run_.entry(time), time.value)});
  }

  /// A loss stays when the state that caused it has ended.
  void add_harms() {
    std::vector<RunEnding::Amount> harms = run_.harms;
    std::ranges::stable_sort(harms, {}, [&](const RunEnding::Amount& harm) {
      const batch::MeasureMeaning& meaning = run_.entry(harm).meaning;
      const bool is_state = meaning.kind == batch::MeasureKind::state_time;
      return std::tuple(!is_state && meaning.role == MetricRole::second_writer, is_state,
                        harm != *run_.worst_harm());
    });
    for (const RunEnding::Amount& harm : harms) add_gone(harm, none_of_harm(run_, harm));
  }

  void add_last_state() {
    const batch::MeasureEntry* const state = leading_state(run_);
    if (state == nullptr) return;
    const Text* const words = state_words(*state);
    RunResult fact{words == nullptr ? bad_state_text(run_) : say(kResultAtEnd, say(*words)),
                   {},
                   true,
                   none_of_measure(*state),
                   {},
                   say(kResultGone)};
    if (state->meaning.is_outage() && run_.outage)
      fact.lead = until_end_text(amount_text(run_, *std::exchange(run_.outage, {}), blueprint_));
    // A cluster that has shut itself down is explained by that decision, and not by what keeps it down.
    if (run_.ends_in(MetricRole::stopped) && run_.killed_members)
      fact = {fact.lead, {}, true, none_of_measure(run_.entry(*run_.killed_members))};
    said_states_.push_back(state->meaning.subject);
    facts_.push_back(std::move(fact));
    run_.bad_states.clear();
  }

  bool has_main() const { return run_.main && !run_.main->is_only_start && run_.main->value.value_or(0) > 0; }
  bool is_main_bad() const { return has_main() && run_.main->declared.kind == MainResult::Kind::time_in; }

  void add_main() {
    if (!run_.main || run_.main->is_only_start) return;
    const RunEnding::Main& main = *run_.main;
    const batch::MeasureEntry& entry = (*run_.measures)[main.measure];
    const bool is_time_in = main.declared.kind == MainResult::Kind::time_in;
    // A response time leaves out the failed requests.
    if (entry.meaning.role == MetricRole::response_time && run_.requests.not_ok > 0) return;
    if (is_time_in &&
        ((!has_main() && !main.beside) || std::ranges::contains(said_states_, entry.meaning.subject)))
      return;
    // A routine state has words of its own.
    if (is_main_bad() && entry.meaning.role != MetricRole::routine) {
      add_time({main.measure, main.value.value_or(0)});
      if (main.beside) facts_.push_back({amount_text(run_, *main.beside, blueprint_), {}, true});
      return;
    }
    RunResult fact{main_result_text(run_, blueprint_), {}, is_main_bad()};
    if (has_main() && main.declared.kind != MainResult::Kind::spread)
      fact.condition = half_of_measure(entry, main.value.value_or(0));
    if (!fact.lead.empty()) facts_.push_back(std::move(fact));
  }

  RunEnding run_;
  const Blueprint& blueprint_;
  std::vector<RunResult> facts_;
  std::vector<std::string> said_states_;
};

/// Requires an unmet expectation.
RunResult unmet_fact(const std::vector<std::size_t>& unmet, const Scenario& scenario) {
  const ExpectationSpec& first = scenario.expectations[unmet.front()];
  const UserText words =
      first.says.empty() ? both(first.name.empty() ? first.claim.text : first.name) : first.says;
  return {unmet.size() == 1 ? say(kResultUnmet, words) : say(kResultManyUnmet, words, unmet.size()),
          {},
          true,
          {},
          unmet.front()};
}

}  // namespace

UserText RunResult::whole() const {
  UserText all = joined(lead, "; ", rest);
  for (const UserText& other : others) all = joined(all, "; ", other);
  return all;
}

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
  const Scenario& scenario = run.blueprint().scenario;
  const RunEnding ending = ending_of(run);
  std::vector<RunResult> facts = ResultFacts(ending, run.blueprint()).list();
  // Requests that wait have no condition, so the fact that counts their cause takes the lead and *Why?*.
  if (facts.size() > 1 && facts[0].is_bad && !facts[0].has_reason() && facts[1].has_reason()) {
    std::swap(facts[0], facts[1]);
    facts[0].is_bad = true;
  }
  const auto after_bad_ones = [&] { return std::ranges::find(facts, false, &RunResult::is_bad); };
  if (const auto unmet = failed_expectations(run, stated); !unmet.empty())
    facts.insert(after_bad_ones(), unmet_fact(unmet, scenario));
  if (const std::size_t untested = untested_expectations(run, stated); untested > 0)
    facts.insert(std::max(after_bad_ones(), facts.begin() + (facts.empty() ? 0 : 1)),
                 {say(kResultUntested, untested)});
  if (const auto& requests = ending.requests; requests.ok > 0 && requests.not_ok + requests.waiting == 0)
    facts.push_back({say(kResultNoneFails)});
  if (facts.empty()) {
    const std::int64_t mistakes = batch::measure(batch::false_suspicions_source(), run).value_or(0);
    facts.push_back({mistakes > 0 ? say(kResultSuspected, mistakes) : say(kResultNothing), {}, mistakes > 0});
  }
  if (scenario.measure_from > Duration{0}) facts.push_back({say(kResultFrom, both(scenario.measure_from))});
  RunResult result = facts.front();
  if (facts.size() > 1) result.rest = facts[1].lead;
  for (std::size_t i = 2; i < facts.size(); ++i) result.others.push_back(facts[i].lead);
  INVARIANT(result.condition.empty() || !result.expectation, "a result has one subject");
  return result;
}

}  // namespace netsplit::gui
