// Writes the advice as JSON.

#include <fmt/ranges.h>

#include <cmath>

#include "sim/batch/replay.hpp"
#include "sim/clusters/advice/report.hpp"
#include "sim/clusters/advice/wording.hpp"

namespace netsplit::advice {
namespace {

// By Ending, Finding and Availability.
constexpr std::string_view kEndingKeys[] = {"all-stay",  "some-left", "few-left",       "cut-off",
                                            "undecided", "all-stop",  "two-singletons", "two-clusters"};
constexpr std::string_view kFindingKeys[] = {"recommended", "incomplete", "untested",
                                             "unavailable", "unsafe",     "single-point-of-failure"};
constexpr std::string_view kAvailabilityKeys[] = {"available", "needs-lease", "historical", "needs-operator",
                                                  "own"};

Json rounded(std::optional<double> value) { return value ? Json(std::round(*value * 1e4) / 1e4) : Json(); }

Json row_json(const Advice& advice, std::size_t r, const batch::Prepared& prepared,
              const std::string& program, const Wording& words) {
  const Assessment& row = advice.rows[r];
  const auto fault_of = [&](const std::optional<Evidence>& evidence) {
    return evidence ? Json(advice.study.faults[evidence->fault].name) : Json();
  };
  Json settings = Json::object(), cells = Json::object();
  for (const auto& [parameter, value] : row.candidate.settings)
    if (!parameter.starts_with('/')) settings.add(parameter, value);
  for (std::size_t f = 0; f < row.cells.size(); ++f)
    if (const Cell& cell = row.cells[f]; cell.worst)
      cells.add(advice.study.faults[f].name,
                {{"worst", kEndingKeys[static_cast<std::size_t>(cell.worst->ending)]},
                 {"share", rounded(cell.share)},
                 {"all-stay", rounded(cell.all_stay)},
                 {"members-left", cell.worst->left},
                 {"failover-seconds", rounded(cell.worst->failover)},
                 {"mean-outage-seconds", rounded(cell.outage)},
                 {"replay", batch::replay_line(program, prepared, cell.worst->run)}});
  return {{"label", row.candidate.label},
          {"settings", settings},
          {"availability", kAvailabilityKeys[static_cast<std::size_t>(row.candidate.availability)]},
          {"unsafe-in", fault_of(row.unsafe)},
          {"single-point-of-failure", fault_of(row.single_point)},
          {"why-not", words.objection(r)},
          {"minutes-a-year", rounded(row.minutes_a_year)},
          {"full-stops-a-year", rounded(row.stops_a_year)},
          {"failover-seconds", rounded(row.failover)},
          {"pause-survived-seconds", rounded(row.pause_survived)},
          {"two-singletons-pause-seconds", rounded(row.pause_doubling)},
          {"wins", advice.wins.empty() ? Json() : rounded(advice.wins[r])},
          {"faults", cells}};
}

}  // namespace

Json advice_json(const Advice& advice, const batch::Prepared& prepared, const std::string& program,
                 Language language) {
  const Wording words(advice, language);
  const Assessment& focus = advice.rows[advice.focus];
  Json rows = Json::array(), faults = Json::array(), risks = Json::array();
  for (std::size_t r = 0; r < advice.rows.size(); ++r)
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
                {"worst", kEndingKeys[static_cast<std::size_t>(focus.cells[risk.fault].worst->ending)]},
                {"per-year", rounded(risk.per_year)},
                {"helps", risk.remedy ? Json(advice.rows[*risk.remedy].candidate.label) : Json()}});
  const std::string conf =
      fmt::format("{}\n", fmt::join(configuration_lines(focus.candidate, advice.study), "\n"));
  return {{"recommended", advice.is_recommended() ? Json(focus.candidate.label) : Json()},
          {"best", focus.candidate.label},
          {"answer", words.headline() + " " + words.explanation()},
          {"finding", kFindingKeys[static_cast<std::size_t>(advice.finding)]},
          {"cluster", advice.study.title.in(language)},
          {"failover-seconds", rounded(focus.failover)},
          {"pause-survived-seconds", rounded(focus.pause_survived)},
          {"minutes-a-year", rounded(focus.minutes_a_year)},
          {"application.conf", advice.is_recommended() ? Json(conf) : Json()},
          {"risks", risks},
          {"full-stop-seconds", rounded(in_seconds(advice.study.times.full_restart))},
          {"discovery", words.discovery_advice()},
          {"assumed", words.assumed()},
          {"not-tested", words.not_tested()},
          {"faults", faults},
          {"rows", rows}};
}

}  // namespace netsplit::advice
