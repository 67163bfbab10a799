#include "sim/clusters/incident/what_if.hpp"

#include <algorithm>
#include <cmath>
#include <set>

#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/incident/scenario.hpp"
#include "sim/clusters/incident/system.hpp"
#include "sim/report/measures/run_ending.hpp"

namespace netsplit::incident {
namespace {

using config::Parameters;

/// Returns the longest span that has an end, in seconds.
double longest_span(const std::vector<Hypothesis>& ties) {
  double longest = 0;
  for (const Hypothesis& one : ties)
    for (const Fault& fault : one.faults)
      for (const Span& span : fault.spans)
        if (span.end && !fault.is_crash()) longest = std::max(longest, *span.end - span.start);
  return longest;
}

/// The first ones are those of the incident.
std::vector<OtherSettings> settings_to_try(const Incident& incident, const Model& model, double longest) {
  std::vector<OtherSettings> all{{model.parameters}};
  for (OtherSettings& other : incident.system->other_settings(incident, model, longest))
    if (!std::ranges::contains(all, other.parameters, &OtherSettings::parameters))
      all.push_back(std::move(other));
  return all;
}

/// Returns the members that were downed, or the links that timed out, as far as the given logs can show them.
std::set<std::pair<NodeId, NodeId>> reported_losses(const std::vector<Observation>& events,
                                                    const Incident& incident, double until) {
  std::set<std::pair<NodeId, NodeId>> lost;
  for (const Observation& o : events) {
    if (o.time > until || (o.node != kNobody && !incident.members[o.node.index()].has_log)) continue;
    for (const NodeId node : o.down) lost.emplace(node, kNobody);
    if (o.kind == Kind::auto_downs) lost.emplace(o.peer, kNobody);
    if (o.node == kNobody) continue;
    if (o.kind == Kind::timeout) lost.insert(std::minmax(o.node, o.peer));
    if (!incident.members[o.node.index()].has_info) continue;
    if (o.kind == Kind::shuts_down || o.kind == Kind::removes)
      lost.emplace(o.kind == Kind::removes ? o.peer : o.node, kNobody);
  }
  return lost;
}

bool repeats_losses(const Run& run, const Incident& incident, const Model& model) {
  const double until = incident.period.until, margin = tolerance({Kind::shuts_down}, model);
  const auto logged = reported_losses(incident.seen, incident, until + margin);
  return std::ranges::includes(reported_losses(run.events, incident, until + margin), logged) &&
         (incident.is_excerpt || std::ranges::includes(logged, reported_losses(run.events, incident, until)));
}

WhatIf try_settings(const OtherSettings& other, const Incident& incident, const std::vector<Hypothesis>& ties,
                    bool varies_end, Runner& runner) {
  const Parameters& parameters = other.parameters;
  const std::size_t runs = incident.members.size() <= 12 ? std::clamp<std::size_t>(ties.size(), 10, 20) : 4;
  const System& system = *incident.system;
  const config::Product product{system.family};
  const config::Settings present{product, ties.front().model.parameters};
  WhatIf row{config::changes_text(parameters, present), {}};
  if (const auto changes = config::changes_to(parameters, present);
      !changes.empty() && config::can_recommend(changes, product))
    row.rollout = config::procedure_for(changes, product).rollout;
  std::size_t repeating = 0;
  for (std::size_t r = 0; r < runs; ++r) {
    const Hypothesis& one = ties[r % ties.size()];
    Model model = one.model;
    model.parameters = parameters;
    // A node that never resumes keeps its singleton, but that does no harm.
    model.has_singleton =
        system.rules.has_singleton && std::ranges::none_of(one.faults, [](const Fault& fault) {
          return fault.kind == FaultKind::pause && !fault.spans.back().end;
        });
    if (system.rules.sends_quarantine_notice) model.parameters.values.emplace(kQuarantineNotice, "true");
    // Advice must not depend on a retransmission that falls right after the end of a cut.
    Faults faults = one.faults;
    for (Fault& fault : faults)
      if (varies_end && fault.is_cut() && fault.spans.back().end)
        *fault.spans.back().end += 1.5 * static_cast<double>((r / ties.size() + r % ties.size()) % 3);
    const ScenarioWriter writer(incident, model, faults);
    const Json scenario =
        writer.scenario(one.seed + r / ties.size(), 2 * (model.detection() + model.patience()));
    RunEnding ending;
    const auto run = runner.run(scenario, writer.zero(), &ending);
    if (!run) continue;
    const Outcome outcome = system.outcome(*run, ending, incident.members.size());
    ++row.endings[outcome];
    Outcome& worst = row.worst_by_tie[r % ties.size()];
    worst = {std::max(worst.ending, outcome.ending), std::max(worst.lost, outcome.lost)};
    repeating += repeats_losses(*run, incident, model) ? 1U : 0U;
  }
  row.price = other.price;
  row.parameters = parameters;
  row.repeats_logs = 2 * repeating > runs;
  return row;
}

/// A setting that outlasts a fault until its last line also outlasts an earlier end.
double after_last_line(const Incident& incident) {
  double last = incident.period.from;
  for (const Observation& o : incident.seen)
    if (o.is_suspicion() || o.kind == Kind::decision || o.kind == Kind::auto_downs) last = o.time;
  return std::ceil(last) + 1;
}

}  // namespace

std::vector<WhatIfTable> what_if(const Incident& incident, const std::vector<Hypothesis>& ties,
                                 std::optional<double> ended, Runner& runner) {
  using Condition = WhatIfTable::Condition;
  // With other settings, a member that was not downed would not have been restarted or replaced.
  Incident bare = incident;
  const auto downing = std::ranges::find_if(incident.seen, [](const Observation& o) {
    return o.kind == Kind::decision || o.kind == Kind::auto_downs;
  });
  std::erase_if(bare.events, [&](const logs::Event& e) {
    return e.kind == Kind::downs || (downing != incident.seen.end() && e.time > downing->time);
  });
  const auto is_guessed = [](const Fault& fault) {
    return fault.spans.back().is_end_guessed && !fault.is_crash();
  };
  const auto is_open = [&](const Fault& fault) {
    return fault.has_open_end() || is_guessed(fault) || (ended && fault.is_cut());
  };
  const auto guessed = std::ranges::find_if(ties.front().faults, is_guessed);
  const double end = ended.value_or(guessed != ties.front().faults.end() ? *guessed->spans.back().end
                                                                         : after_last_line(incident));
  const bool has_open = std::ranges::any_of(
      ties, [&](const Hypothesis& one) { return std::ranges::any_of(one.faults, is_open); });
  std::vector<Hypothesis> healed, lasting;
  for (Hypothesis one : ties) {
    // Where some ties may have lasted, one that has ended would blur that case.
    const bool has_ended = std::ranges::all_of(one.faults, [](const Fault& fault) {
      return (fault.spans.back().end && !fault.is_crash()) || fault.kind == FaultKind::reset;
    });
    if (std::ranges::none_of(one.faults, is_guessed) && !(has_open && has_ended)) lasting.push_back(one);
    if (std::ranges::none_of(one.faults, is_open)) continue;
    for (Fault& fault : one.faults)
      if (is_open(fault)) fault.spans.back().end = std::max(end, fault.spans.back().start + 1);
    healed.push_back(std::move(one));
  }
  bare.period.until = std::clamp(end, bare.period.until, bare.period.until + kLongestIncident);
  std::vector<WhatIfTable> tables;
  if (!healed.empty()) tables.push_back({Condition::ended, end});
  if (healed.empty() || (!ended && !lasting.empty()))
    tables.push_back({healed.empty() ? Condition::none : Condition::lasted});
  for (const OtherSettings& other :
       settings_to_try(incident, ties.front().model, longest_span(healed.empty() ? ties : healed))) {
    for (WhatIfTable& table : tables)
      table.rows.push_back(try_settings(
          other, bare, table.condition == Condition::ended ? healed : lasting,
          table.condition == Condition::ended && incident.system->rules.varies_end_of_cut, runner));
    std::erase_if(tables, [](const WhatIfTable& table) { return !table.rows.front().repeats_logs; });
  }
  return tables;
}

}  // namespace netsplit::incident
