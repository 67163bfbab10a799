// Writes the advice as JSON, and its rows as CSV.

#include <fmt/ranges.h>

#include <cmath>
#include <ranges>

#include "sim/base/escape.hpp"
#include "sim/clusters/advice/checks.hpp"
#include "sim/clusters/advice/page/fix.hpp"
#include "sim/clusters/advice/page/study.hpp"
#include "sim/clusters/advice/report.hpp"
#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

// By Finding, Availability and Check.
constexpr std::string_view kFindingKeys[] = {
    "recommended", "incomplete", "untested", "unavailable", "unsafe", "single-point-of-failure", "conflict"};
constexpr std::string_view kAvailabilityKeys[] = {"available", "needs-lease", "historical", "needs-operator",
                                                  "own"};

constexpr std::string_view kCheckKeys[] = {"availability", "safety",   "single-point-of-failure",
                                           "goal",         "restarts", "outage"};

Json rounded(std::optional<double> value) { return value ? Json(std::round(*value * 1e4) / 1e4) : Json(); }

std::string_view ending_key(const Cell& cell, const Advice& advice) {
  return subject_of(advice.study.system).ending_key(cell.worst.value_or(Outcome{}));
}

/// A repaired winner takes the place and the label of the row that it repairs.
bool is_listed(const Advice& advice, RowIndex row) {
  return row == advice.focus || (!advice.rows[row].candidate.is_variation && row != advice.unrepaired);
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

Json mean_of(const std::optional<batch::Estimate>& estimate) {
  return estimate ? rounded(estimate->mean) : Json();
}

Json half_width_of(const std::optional<batch::Estimate>& estimate) {
  return estimate && estimate->count > 1 ? rounded(estimate->half_width) : Json();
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
                 {"equal-runs", cell.equal.count},
                 {"mean-outage-seconds", rounded(cell.equal.outage)},
                 {"replay", command_for(program + " run", *cell.worst, advice, prepared)}});
  Json missed = Json::array();
  for (const Demand demand : row.missed) missed.push(kDemandFlags[static_cast<std::size_t>(demand)]);
  const auto outage = yearly_outage(row), difference = further_outage(row, advice.rows[advice.focus]);
  const bool is_winner = r == advice.focus && advice.is_recommended();
  Json by_seed = Json::array();
  for (const std::optional<double>& minutes : row.minutes) by_seed.push(rounded(minutes));
  return {{"label", row.candidate.label},
          {"strategy", row.candidate.strategy},
          {"recommended", is_winner},
          {"deciding-check",
           is_winner ? Json() : Json(kCheckKeys[static_cast<std::size_t>(deciding_check(advice, r))])},
          {"settings", settings},
          {"availability", kAvailabilityKeys[static_cast<std::size_t>(row.candidate.availability)]},
          {"unsafe-in", fault_of(row.unsafe)},
          {"single-point-of-failure", fault_of(row.single_point)},
          {"why-not", words.objection(r)},
          {"minutes-a-year", row.has_cost ? rounded(row.minutes_a_year) : Json()},
          {"minutes-half-width", half_width_of(outage)},
          {"minutes-by-seed", by_seed},
          {"minutes-more", mean_of(difference)},
          {"minutes-more-half-width", half_width_of(difference)},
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
    if (is_listed(advice, r)) rows.push(row_json(advice, r, prepared, program, words));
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
  const StudyView view = study_view(advice, language);
  return {{"recommended", advice.is_recommended() ? Json(focus.candidate.label) : Json()},
          {"best", focus.candidate.label},
          {"answer", words.headline() + " " + words.explanation()},
          {"why", view.why},
          {"price", view.price},
          {"seeds", advice.study.seeds},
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

std::string advice_csv(const Advice& advice, const batch::Prepared& prepared, Language language) {
  constexpr std::string_view kKeys[] = {"label",
                                        "strategy",
                                        "timeouts",
                                        "recommended",
                                        "minutes-a-year",
                                        "minutes-half-width",
                                        "minutes-more",
                                        "minutes-more-half-width",
                                        "full-stops-a-year",
                                        "failover-seconds",
                                        "safe-pause-seconds",
                                        "lost-seconds",
                                        "deciding-check",
                                        "why-not"};
  const Wording words(advice, language);
  std::string text = fmt::format("{}\n", fmt::join(kKeys, ","));
  for (const RowIndex r : advice.rows.ids()) {
    if (!is_listed(advice, r)) continue;
    Json row = row_json(advice, r, prepared, "", words);
    const Assessment& own = advice.rows[r];
    row["timeouts"] = fmt::to_string(fmt::join(own.candidate.timeouts | std::views::values, " "));
    // These have their margins, as in the tables.
    row["failover-seconds"] = own.failover ? Json(promised_seconds(*own.failover, advice.study)) : Json();
    row["safe-pause-seconds"] =
        own.limits.doubling && own.pause_doubling ? Json(with_margin(*own.pause_doubling)) : Json();
    row["lost-seconds"] = own.lost ? Json(promised_loss(*own.lost, advice.study)) : Json();
    // The figures of a row that dropped out early come from fewer runs.
    if (!yearly_outage(own))
      for (const char* key : {"minutes-a-year", "full-stops-a-year", "failover-seconds", "lost-seconds"})
        row[key] = Json();
    std::vector<std::string> fields;
    for (const std::string_view key : kKeys) {
      const Json& value = *row.find(key);
      fields.push_back(value.is_null()     ? ""
                       : value.is_string() ? csv_field(printable(value.text()))
                                           : to_json_text(value));
    }
    text += fmt::format("{}\n", fmt::join(fields, ","));
  }
  return text;
}

}  // namespace netsplit::advice
