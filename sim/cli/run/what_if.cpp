#include "sim/cli/run/what_if.hpp"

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
#include "sim/cli/shell/scenario_flags.hpp"
#include "sim/explain/mark_index.hpp"
#include "sim/explain/overdue.hpp"
#include "sim/explain/rerun_text.hpp"
#include "sim/report/measures/harm.hpp"
#include "sim/report/measures/measures.hpp"
#include "sim/report/report.hpp"
#include "sim/run/setup/field_text.hpp"
#include "sim/run/setup/without_step.hpp"
#include "sim/words/fault_text.hpp"
#include "sim/words/text_page.hpp"
#include "sim/words/words.hpp"

namespace netsplit::cli {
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
constexpr Text kNotMarked{"this did not happen", "esto no ocurrió"};
constexpr Text kMarkedThen{"Without {0}, this happens at {1} instead.", "Sin {0}, esto ocurre a los {1}."};
constexpr Text kNotLinked{
    "No recorded event links {} to this. It may have changed a node's state, prevented something, or changed random choices.",
    "Ningún evento registrado relaciona {} con esto. Puede que cambiara el estado de un nodo, que impidiera algo o que cambiara decisiones aleatorias."};
constexpr Text kMarkedInPart{"Without {0}, this does not happen: {1}. This still happens: {2}.",
                             "Sin {0}, esto no ocurre: {1}. Esto sí ocurre: {2}."};
constexpr Text kMarkedToo{"Without {}, this happens too.", "Sin {}, esto también ocurre."};

/// Something that is not the same in a run with and without a fault.
struct Difference {
  UserText what, with, without;
};

/// A state and lost writes in words; other measures by the names that claims use.
UserText label_of(const batch::MeasureEntry& entry) {
  if (entry.name == batch::kLostWrites) return say(kRowOfLostWrites);
  if (!batch::stem_of_seconds(entry.name)) return {entry.name, batch::heading_of(entry).es};
  const UserText state = batch::state_name(entry);
  return pictured_name(state.en, state.es);
}

void write_differences(TextPage& page, const std::vector<Difference>& differences, Language language) {
  constexpr std::size_t kLabelWidth = 50;
  Table table;
  table.add({"", std::string(kColumnWith.in(language)), std::string(kColumnWithout.in(language)), ""},
            Ink::plain);
  for (const Difference& row : differences) {
    std::vector<std::string> lines = lines_within(row.what.in(language), kLabelWidth - 2);
    for (std::size_t i = 1; i < lines.size(); ++i) lines[i].insert(0, "  ");
    for (std::size_t i = 0; i + 1 < lines.size(); ++i) table.add({lines[i], ""}, Ink::plain);
    table.add({lines.back(), row.with.in(language), row.without.in(language), ""}, Ink::plain);
  }
  table.write(page);
}

UserText words(const Value& value, const Blueprint& blueprint) {
  return {words_of(value, blueprint, Language::english), words_of(value, blueprint, Language::spanish)};
}

/// The fault as a sentence names it.
UserText named(FaultId fault, const Simulation& simulation) {
  // Several commands without names may have the same time.
  if (const UserText command = command_sentence(fault, simulation.blueprint());
      !command.empty() && !simulation.blueprint().step(fault).named &&
      simulation.blueprint().step(fault).title.empty())
    return say(kQuotedCommand, command);
  return fault_in_sentence(fault, simulation.blueprint(), simulation.receipts()[fault.index()].first_begin);
}

/// Measures that say whether things went well, where they are not the same; those that changed most first.
std::vector<Difference> other_measures(const Simulation& was, const Simulation& is) {
  constexpr std::size_t kMost = 6;
  const Blueprint& blueprint = was.blueprint();
  std::vector<std::pair<double, Difference>> changes;
  std::set<std::pair<std::int64_t, std::int64_t>> known;
  for (const batch::MeasureSource& source : batch::measure_sources(blueprint, {})) {
    if (source.entry.better == Better::neutral || source.entry.type == ValueType::flag) continue;
    const auto before = batch::measure(source, was), now = batch::measure(source, is);
    // "request.call.unknown" says nothing new where there are no other requests.
    if (!before || !now || *before == *now || !known.emplace(*before, *now).second) continue;
    const double larger =
        std::max(std::abs(static_cast<double>(*before)), std::abs(static_cast<double>(*now)));
    const double change = std::abs(static_cast<double>(*before) - static_cast<double>(*now)) / larger;
    const auto shown = [&](std::int64_t number) {
      return words(Value{source.entry.type, source.entry.unit, number, {}, {}}, blueprint);
    };
    if (shown(*now).en == shown(*before).en) continue;
    changes.emplace_back(change, Difference{label_of(source.entry), shown(*before), shown(*now)});
  }
  std::sort(changes.begin(), changes.end(), [](const auto& a, const auto& b) {
    return std::tie(b.first, a.second.what.en) < std::tie(a.first, b.second.what.en);
  });
  std::vector<Difference> told;
  for (std::size_t i = 0; i < std::min(kMost, changes.size()); ++i) told.push_back(changes[i].second);
  return told;
}

}  // namespace

int tell_mark_without_each_fault(const Simulation& simulation, const Story& story, const AskedLine& line,
                                 const Terminal& terminal) {
  const Blueprint& blueprint = simulation.blueprint();
  const ToldMark& told = story.marks()[line.mark];
  std::vector<FaultId> faults;
  for (const Receipt& receipt : simulation.receipts())
    if (receipt.begun != 0 && receipt.touched() && receipt.first_begin <= told.time &&
        receipt.fault.index() < blueprint.steps.size())
      faults.push_back(receipt.fault);
  if (simulation.counters().events * faults.size() > kMostEventsAsked) return 0;
  std::vector<FaultId> causes;
  std::vector<UserText> remarks;
  for (const FaultId fault : faults) {
    Simulation other(without(blueprint, fault, simulation.receipts()[fault.index()].last_end));
    Story other_story(other);
    other.observe(&other_story);
    if (const int signal = run_to_end(other, terminal); signal != 0) return signal;
    other.observe(nullptr);
    const Deeds deeds(other_story, story, blueprint);
    const std::optional<SimTime> then = deeds.nearest(told);
    const UserText name = named(fault, simulation);
    const auto differs = std::find_if(line.others.begin(), line.others.end(), [&](std::uint32_t mark) {
      return deeds.nearest(story.marks()[mark]).has_value() != then.has_value();
    });
    if (differs != line.others.end()) {
      const UserText first = says_of(told, blueprint), second = says_of(story.marks()[*differs], blueprint);
      remarks.push_back(say(kMarkedInPart, name, then ? second : first, then ? first : second));
      continue;
    }
    const bool is_named = std::binary_search(told.faults.begin(), told.faults.end(), fault);
    if (!then && !is_named && !told.faults.empty() && !is_repair(fault, blueprint))
      remarks.push_back(say(kNotLinked, name));
    if (!then) causes.push_back(fault);
    else if (!deeds.has_near(told)) remarks.push_back(say(kMarkedThen, name, time_text(*then, blueprint)));
    else if (is_named) remarks.push_back(say(kMarkedToo, name));
  }
  std::vector<UserText> names;
  for (const FaultId fault : without_repairs(std::move(causes), blueprint))
    names.push_back(named(fault, simulation));
  if (!names.empty()) remarks.insert(remarks.begin(), cause_text(names, kNotMarked));
  TextPage page(terminal.colour);
  for (const UserText& remark : remarks) page.wrapped(remark.in(terminal.language), 0, Ink::bold);
  if (!remarks.empty()) page.line("");
  print(terminal, page.text());
  return 0;
}

int add_what_faults_cost(const Simulation& simulation, const Story& story, RunReport& report,
                         const Terminal& terminal) {
  std::vector<std::size_t> open = open_expectations(simulation, story);
  // With several faults, the recorded events may lead to one that the failure does not need.
  const auto is_in_doubt = [&](const RunReport::Expected& e) {
    return simulation.receipts().size() > 1 && !e.why.empty() && !e.is_explained;
  };
  if (open.empty() && simulation.judge().measured().operations().size() == 0 &&
      std::none_of(report.expected.begin(), report.expected.end(), is_in_doubt))
    return 0;
  OtherRuns others(simulation, std::move(open), kMostEventsBesides);
  const int signal = run_to_end(others, terminal, false);
  add_other_runs(simulation, story, others, report);
  for (RunReport::Expected& e : report.expected)
    if (is_in_doubt(e)) e.further_causes = further_causes(simulation, story, e.number - 1, others);
  return signal;
}

int add_overdue(const Simulation& simulation, RunReport& report, const Terminal& terminal) {
  const auto is_missed = [&](const RunReport::Expected& e) {
    return !e.is_explained && missed_deadline(simulation, e.number - 1);
  };
  if (simulation.counters().events > kMostEventsBesides ||
      std::none_of(report.expected.begin(), report.expected.end(), is_missed))
    return 0;
  Simulation patient(without_deadlines(simulation.blueprint()));
  if (const int signal = run_to_end(patient, terminal, false); signal != 0) return signal;
  for (RunReport::Expected& e : report.expected) {
    if (!is_missed(e)) continue;
    if (UserText late = overdue_text(simulation, patient, e.number - 1); !late.empty())
      e.first = std::move(late);
  }
  return 0;
}

std::string difference_text(const Simulation& simulation, const Simulation& other, FaultId fault,
                            const Terminal& terminal) {
  std::vector<Difference> differences;
  const auto cell = [](Verdict verdict) {
    return say(verdict == Verdict::held     ? kCellHolds
               : verdict == Verdict::failed ? kCellFails
                                            : kCellUntested);
  };
  for (const RunReport::Expected& e : stated_expectations(simulation.blueprint())) {
    const Verdict was = simulation.judge().judgements()[e.number - 1].verdict,
                  is = other.judge().judgements()[e.number - 1].verdict;
    if (was == is || is == Verdict::not_reached) continue;
    const UserText says = e.says.empty() ? joined(e.mode, " ", both(e.claim)) : e.says;
    differences.push_back({say(kRowOfExpectation, e.number, says), cell(was), cell(is)});
  }
  for (Difference& measure : other_measures(simulation, other)) differences.push_back(std::move(measure));
  const Language language = terminal.language;
  TextPage page(terminal.colour);
  if (differences.empty()) {
    const Text& same = simulation.fingerprint() == other.fingerprint() ? kNothingElse : kNothingStated;
    page.wrapped(format(language, same, named(fault, simulation)), 0);
    return page.text();
  }
  page.wrapped(kWithout.in(language), 0);
  page.line("");
  write_differences(page, differences, language);
  return page.text();
}

}  // namespace netsplit::cli
