#include "sim/explain/run_difference.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "sim/base/say.hpp"
#include "sim/base/shown_name.hpp"
#include "sim/causes/why.hpp"
#include "sim/explain/mark_index.hpp"
#include "sim/explain/rerun_text.hpp"
#include "sim/report/measures/harm.hpp"
#include "sim/report/measures/measures.hpp"
#include "sim/report/report.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/words.hpp"

namespace netsplit {
namespace {

constexpr Text kWithout{"netsplit repeated the run without it. The differences:",
                        "netsplit repitió la ejecución sin ese fallo. Las diferencias:"};
constexpr Text kNothingElse{"Without {} the run is the same.", "Sin {} la ejecución es la misma."};
constexpr Text kNothingStated{"Without {} the verdicts and the main measures are the same.",
                              "Sin {} los veredictos y las medidas principales son los mismos."};
constexpr Text kColumnWith{"with it", "con él"}, kColumnWithout{"without it", "sin él"};
constexpr Text kRowOfExpectation{"expectation {0}: {1}", "expectativa {0}: {1}"};
constexpr Text kCellHolds{"holds", "se cumple"}, kCellFails{"fails", "no se cumple"};
constexpr Text kCellUntested{"not tested", "sin probar"};
constexpr Text kRowOfLostWrites{"confirmed writes lost", "escrituras confirmadas perdidas"};

constexpr Text kQuotedCommand{"the step “{}”", "el paso “{}”"};
constexpr Text kNotMarked{"this does not happen", "esto no ocurre"};
constexpr Text kMarkedThen{"Without {0}, this happens at {1} instead.", "Sin {0}, esto ocurre a los {1}."};
constexpr Text kNotLinked{
    "No recorded event links {} to this. It may have changed a node's state, prevented something, or changed random choices.",
    "Ningún evento registrado relaciona {} con esto. Puede que cambiara el estado de un nodo, que impidiera algo o que cambiara decisiones aleatorias."};
constexpr Text kMarkedInPart{"Without {0}, this does not happen: {1}. This still happens: {2}.",
                             "Sin {0}, esto no ocurre: {1}. Esto sí ocurre: {2}."};
constexpr Text kMarkedToo{"Without {}, this happens too.", "Sin {}, esto también ocurre."};

constexpr Text kRerunUnfinished{
    "The run without {} did not reach its end, so netsplit cannot compare it.",
    "La ejecución sin {} no llegó a su fin, así que netsplit no puede compararla."};

ExplanationLine difference_row(UserText what, UserText with, UserText without) {
  return {.kind = ExplanationLine::Kind::difference,
          .text = std::move(what),
          .cells = {std::move(with), std::move(without)}};
}

/// A state and lost writes in words; other measures by the names that claims use.
UserText label_of(const batch::MeasureEntry& entry) {
  if (entry.meaning.role == MetricRole::lost_writes) return say(kRowOfLostWrites);
  if (entry.meaning.kind != batch::MeasureKind::state_time) return {entry.name, batch::heading_of(entry).es};
  const UserText state = batch::state_name(entry);
  return pictured_name(state.en, state.es);
}

UserText measured_words(const Value& value, const Blueprint& blueprint) {
  return {words_of(value, blueprint, Language::english), words_of(value, blueprint, Language::spanish)};
}

/// The fault as a sentence names it.
UserText removed_fault(FaultId fault, const Simulation& simulation) {
  // Several commands without names may have the same time.
  if (const UserText command = command_sentence(fault, simulation.blueprint());
      !command.empty() && !simulation.blueprint().step(fault).named &&
      simulation.blueprint().step(fault).title.empty())
    return say(kQuotedCommand, command);
  return fault_in_sentence(fault, simulation.blueprint(), simulation.receipts()[fault.index()].first_begin);
}

/// Measures that say whether things went well, where they are not the same; those that changed most first.
std::vector<ExplanationLine> other_measures(const Simulation& was, const Simulation& is) {
  constexpr std::size_t kMost = 6;
  const Blueprint& blueprint = was.blueprint();
  std::vector<std::pair<double, ExplanationLine>> changes;
  std::set<std::pair<std::int64_t, std::int64_t>> known;
  for (const batch::MeasureSource& source : batch::measure_sources(blueprint, {})) {
    if ((source.entry.better == Better::neutral && !source.entry.meaning.main) ||
        source.entry.type == ValueType::flag)
      continue;
    const auto before = batch::measure(source, was), now = batch::measure(source, is);
    // "request.call.unknown" says nothing new where there are no other requests.
    if (!before || !now || *before == *now || !known.emplace(*before, *now).second) continue;
    const double larger =
        std::max(std::abs(static_cast<double>(*before)), std::abs(static_cast<double>(*now)));
    const double change = std::abs(static_cast<double>(*before) - static_cast<double>(*now)) / larger;
    const auto shown = [&](std::int64_t number) {
      return measured_words(Value{source.entry.type, source.entry.unit, number, {}, {}}, blueprint);
    };
    if (shown(*now).en == shown(*before).en) continue;
    changes.emplace_back(change, difference_row(label_of(source.entry), shown(*before), shown(*now)));
  }
  std::sort(changes.begin(), changes.end(), [](const auto& a, const auto& b) {
    return std::tie(b.first, a.second.text.en) < std::tie(a.first, b.second.text.en);
  });
  std::vector<ExplanationLine> told;
  for (std::size_t i = 0; i < std::min(kMost, changes.size()); ++i) told.push_back(changes[i].second);
  return told;
}

/// Looks for a line in the run without a fault. Returns the outcome, and a sentence that may be empty.
std::pair<RerunResult::Outcome, UserText> line_without_fault(const MarkLine& line,
                                                             const RunDifference& difference,
                                                             const Simulation& simulation,
                                                             const Story& story) {
  using Found = RerunResult::Outcome;
  const Blueprint& blueprint = simulation.blueprint();
  const ToldMark& told = story.marks()[line.marks.front()];
  const std::optional<SimTime> then = difference.marks->nearest(told);
  const UserText name = removed_fault(difference.fault, simulation);
  for (const std::uint32_t mark : line.marks) {
    if (difference.marks->nearest(story.marks()[mark]).has_value() == then.has_value()) continue;
    const UserText first = says_of(told, blueprint), second = says_of(story.marks()[mark], blueprint);
    return {Found::partly, say(kMarkedInPart, name, then ? second : first, then ? first : second)};
  }
  const bool is_named = std::binary_search(told.faults.begin(), told.faults.end(), difference.fault);
  if (!then) {
    const bool lacks_link = !is_named && !told.faults.empty() && !is_repair(difference.fault, blueprint);
    return {Found::absent, lacks_link ? say(kNotLinked, name) : UserText{}};
  }
  if (!difference.marks->has_near(told))
    return {Found::moves, say(kMarkedThen, name, time_text(*then, blueprint))};
  return {Found::happens, is_named ? say(kMarkedToo, name) : UserText{}};
}

}  // namespace

RunDifference difference_between(const WatchedRun& run, const WatchedRun& other, FaultId fault,
                                 std::size_t expectations) {
  const Simulation &with = run.simulation(), &without = other.simulation();
  if (with.state() == Simulation::State::finished && without.state() != with.state()) return {fault};
  RunDifference difference{fault,
                           Deeds(other.story(), run.story(), with.blueprint()),
                           {},
                           with.fingerprint() == without.fingerprint()};
  const auto cell = [](Verdict verdict) {
    return say(verdict == Verdict::held     ? kCellHolds
               : verdict == Verdict::failed ? kCellFails
                                            : kCellUntested);
  };
  for (const RunReport::Expected& e : stated_expectations(with.blueprint())) {
    const Verdict was = with.judge().judgements()[e.number - 1].verdict,
                  is = without.judge().judgements()[e.number - 1].verdict;
    if (e.number > expectations || was == is || is == Verdict::not_reached) continue;
    const UserText says = e.says.empty() ? joined(e.mode, " ", both(e.claim)) : e.says;
    difference.rows.push_back(difference_row(say(kRowOfExpectation, e.number, says), cell(was), cell(is)));
  }
  for (ExplanationLine& row : other_measures(with, without)) difference.rows.push_back(std::move(row));
  return difference;
}

void add_difference(Explanation& answer, const RunDifference& difference, const Simulation& simulation) {
  if (difference.rows.empty()) {
    const Text& same = difference.is_same_run ? kNothingElse : kNothingStated;
    answer.lines.push_back({.text = say(difference.marks ? same : kRerunUnfinished,
                                        removed_fault(difference.fault, simulation))});
    return;
  }
  answer.lines.push_back({.text = say(kWithout)});
  answer.lines.emplace_back(difference_row({}, say(kColumnWith), say(kColumnWithout))).begins_paragraph =
      true;
  answer.lines.append_range(difference.rows);
}

void add_mark_findings(Explanation& answer, const MarkLine& line,
                       const std::vector<const RunDifference*>& differences, const Simulation& simulation,
                       const Story& story) {
  const Blueprint& blueprint = simulation.blueprint();
  std::vector<FaultId> causes;
  std::vector<UserText> remarks;
  for (const RunDifference* const difference : differences) {
    if (!difference->marks) {
      remarks.push_back(say(kRerunUnfinished, removed_fault(difference->fault, simulation)));
      continue;
    }
    const auto [outcome, remark] = line_without_fault(line, *difference, simulation, story);
    answer.reruns.push_back({blueprint.step(difference->fault).name, outcome});
    if (outcome == RerunResult::Outcome::absent) causes.push_back(difference->fault);
    if (!remark.empty()) remarks.push_back(remark);
  }
  std::vector<UserText> names;
  answer.causes = without_repairs(std::move(causes), blueprint);
  names.reserve(answer.causes.size());
  for (const FaultId fault : answer.causes) names.push_back(removed_fault(fault, simulation));
  if (!names.empty()) remarks.insert(remarks.begin(), cause_text(names, say(kNotMarked)));
  for (UserText& remark : remarks)
    answer.lines.push_back({ExplanationLine::Kind::finding, std::move(remark)});
}

}  // namespace netsplit
