// Writes the advice as JSON.

#include <fmt/ranges.h>

#include <cmath>

#include "sim/clusters/advice/page/fix.hpp"
#include "sim/clusters/advice/report.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

// By Finding and Availability.
constexpr std::string_view kFindingKeys[] = {
    "recommended", "incomplete", "untested", "unavailable", "unsafe", "single-point-of-failure", "conflict"};
constexpr std::string_view kAvailabilityKeys[] = {"available", "needs-lease", "historical", "needs-operator",
                                                  "own"};

Json rounded(std::optional<double> value) { return value ? Json(std::round(*value * 1e4) / 1e4) : Json(); }

std::string_view ending_key(const Cell& cell, const Advice& advice) {
  return subject_of(advice.study.system).ending_key(cell.worst.value_or(Outcome{}));
}

Json cut_survived(const Assessment& row) {
  return row.limits.cut && row.limits.cut->failure ? Json(row.limits.cut->passes) : Json();
}

Json remedy_json(const Advice& advice, const Risk& risk, const Wording& words, Language language) {
  if (!risk.remedy) return {};
  const Assessment& by = advice.rows[*risk.remedy];
  return {{"lines", subject_of(advice.study.system)
                        .changed_lines(by.candidate, advice.rows[advice.focus].candidate, advice.study)},
          {"steps", to_json(subject_of(advice.study.system)
                                .key_changes(by.candidate.settings,
                                             &advice.rows[advice.focus].candidate.settings, advice.study)
                                .procedure(),
                            language)},
          {"runs", by.cells[risk.fault].runs},
          {"worst", ending_key(by.cells[risk.fault], advice)},
          {"price", words.price(advice.focus, *risk.remedy, advice.study.faults.size())}};
}

Json row_json(const Advice& advice, RowIndex r, const batch::Prepared& prepared, const std::string& program,
              const Wording& words) {
  const Assessment& row = advice.rows[r];
  const auto fault_of = [&](const std::optional<Evidence>& evidence) {
    return evidence ? Json(advice.study.faults[evidence->fault].name) : Json();
  };
  Json settings = Json::object(), cells = Json::object();
  for (const auto& [parameter, value] : row.candidate.settings.by_parameter())
    if (!parameter.starts_with('/')) settings.add(parameter, value);
  for (const FaultIndex f : row.cells.ids())
    if (const Cell& cell = row.cells[f]; cell.worst)
      cells.add(advice.study.faults[f].name,
                {{"worst", ending_key(cell, advice)},
                 {"share", rounded(cell.share)},
                 {"runs", cell.runs},
                 {"runs-like-worst", cell.like_worst},
                 {"unsafe", cell.is_unsafe},
                 {"all-stay", rounded(cell.all_stay)},
                 {"members-left", cell.worst->left},
                 {"lost-seconds", rounded(cell.worst->lost)},
                 {"two-writers", cell.worst->has_two_writers},
                 {"failover-seconds", rounded(cell.worst->failover)},
                 {"mean-outage-seconds", rounded(cell.outage)},
                 {"replay", command_for(program + " run", *cell.worst, advice, prepared)}});
  Json missed = Json::array();
  for (const Demand demand : row.missed) missed.push(kDemandFlags[static_cast<std::size_t>(demand)]);
  return {{"label", row.candidate.label},
          {"settings", settings},
          {"availability", kAvailabilityKeys[static_cast<std::size_t>(row.candidate.availability)]},
          {"unsafe-in", fault_of(row.unsafe)},
          {"single-point-of-failure", fault_of(row.single_point)},
          {"why-not", words.objection(r)},
          {"minutes-a-year", row.has_cost ? rounded(row.minutes_a_year) : Json()},
          {"full-stops-a-year", row.has_cost ? rounded(row.stops_a_year) : Json()},
          {"failover-seconds", rounded(row.failover)},
          {"pause-survived-seconds", rounded(row.pause_survived)},
          {"two-singletons-pause-seconds", rounded(row.pause_doubling)},
          {"cut-survived-seconds", cut_survived(row)},
          {"lost-seconds", rounded(row.lost)},
          {"write-seconds", rounded(row.latency)},
          {"missed", missed},
          {"wins", advice.wins.empty() ? Json() : rounded(advice.wins[r])},
          {"faults", cells}};
}

}  // namespace

Json advice_json(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
                 Language language) {
  const Wording words(advice, language);
  const Assessment& focus = advice.rows[advice.focus];
  const auto label_of = [&](RowIndex r) {
    return advice.rows[r].candidate.is_variation ? words.difference(r) : advice.rows[r].candidate.label;
  };
  Json rows = Json::array(), faults = Json::array(), risks = Json::array();
  for (const RowIndex r : advice.rows.ids())
    if (!advice.rows[r].candidate.is_variation || r == advice.focus)
      rows.push(row_json(advice, r, prepared, program, words));
  for (const Fault& fault : advice.study.faults)
    faults.push({{"name", fault.name},
                 {"title", fault.title.in(language)},
                 {"kind", kFaultKinds[static_cast<std::size_t>(fault.kind)]},
                 {"per-year", rounded(fault.per_year)},
                 {"rate-is-assumed", !fault.has_own_rate},
                 {"must-survive", fault.must_survive}});
  for (const Risk& risk : risks_of(advice))
    risks.push({{"fault", advice.study.faults[risk.fault].name},
                {"worst", ending_key(focus.cells[risk.fault], advice)},
                {"per-year", rounded(risk.per_year)},
                {"helps", risk.remedy ? Json(label_of(*risk.remedy)) : Json()},
                {"remedy", remedy_json(advice, risk, words, language)},
                {"without-remedy", risk.remedy || !advice.is_searched
                                       ? Json()
                                       : Json(words.without_remedy(advice.focus, risk.fault))}});
  const std::string conf =
      fmt::format("{}\n", fmt::join(configuration_lines(focus.candidate, advice.study), "\n"));
  return {{"recommended", advice.is_recommended() ? Json(focus.candidate.label) : Json()},
          {"best", focus.candidate.label},
          {"answer", words.headline() + " " + words.explanation()},
          {"finding", kFindingKeys[static_cast<std::size_t>(advice.finding)]},
          {"cluster", advice.study.title.in(language)},
          {"failover-seconds", rounded(focus.failover)},
          {"pause-survived-seconds", rounded(focus.pause_survived)},
          {"cut-survived-seconds", cut_survived(focus)},
          {"two-singletons-pause-seconds", rounded(focus.pause_doubling)},
          {"minutes-a-year", rounded(focus.minutes_a_year)},
          {std::string(terms_of(advice.study).settings_key), advice.is_recommended() ? Json(conf) : Json()},
          {"steps", advice.is_recommended() ? to_json(procedure_of_focus(advice), language) : Json()},
          {"longest-outage-seconds",
           focus.longest_outage ? rounded(focus.longest_outage->outcome.outage) : Json()},
          {"risks", risks},
          {"full-stop-seconds", rounded(in_seconds(advice.study.times.full_restart))},
          {"discovery", words.discovery_advice()},
          {"assumed", words.assumed()},
          {"not-tested", words.not_tested()},
          {"faults", faults},
          {"rows", rows}};
}

}  // namespace netsplit::advice
