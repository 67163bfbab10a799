// Writes the answer of `replay` as JSON.

#include <fmt/format.h>

#include <cmath>

#include "sim/clusters/advice/subject.hpp"
#include "sim/clusters/config/settings_text.hpp"
#include "sim/clusters/incident/replay.hpp"
#include "sim/clusters/incident/system.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {
namespace {

// By Finding and WhatIfTable::Condition.
constexpr std::string_view kReplayFindings[] = {"fits",     "ties",       "nothing-fits",
                                                "no-fault", "too-little", "too-large"};
constexpr std::string_view kConditions[] = {"none", "lasted", "ended"};

Json time_json(std::optional<double> time, const Replay& replay) {
  if (!time) return {};
  const std::int64_t ms = std::llround(*time * 1000);
  const double whole = std::floor(static_cast<double>(ms) / 1000);
  return fmt::format("{}{}.{:03}{}", replay.has_dates ? logs::date_text(whole) + "T" : "",
                     logs::clock_text(whole), ms % 1000, replay.is_utc ? "Z" : "");
}

Json fault_json(const Fault& fault, const Replay& replay) {
  const auto names = [&](const NodeSet& nodes) {
    Json all = Json::array();
    for (const NodeId node : nodes) all.push(printable(replay.incident.names[node.index()]));
    return all;
  };
  Json json{{"kind", kFaultKeys[static_cast<std::size_t>(fault.kind)]},
            {"nodes", names(fault.these)},
            {"to", names(fault.those)}};
  if (fault.rejects) json.add("rejects", true);
  for (const Span& span : fault.spans)
    json["spans"].push({{"start", time_json(span.start, replay)},
                        {"end", time_json(span.is_end_guessed ? std::nullopt : span.end, replay)},
                        {"earliest-end", time_json(span.earliest_end, replay)},
                        {"latest-end", time_json(span.latest_end, replay)}});
  return json;
}

Json explanation_json(const Explanation& explanation, const Replay& replay, Language language) {
  Json json{{"says", printable(explanation.text.in(language))},
            {"sign", printable(explanation.sign.in(language))}};
  for (const Hypothesis& one : explanation.ties) {
    Json faults = Json::array();
    for (const Fault& fault : one.faults) faults.push(fault_json(fault, replay));
    json["ties"].push({{"faults", faults},
                       {"missed", one.fit.missed.size()},
                       {"extra", one.fit.extra.size()},
                       {"against", one.fit.against.size()},
                       {"compares-times", !one.fit.is_loose}});
  }
  return json.add("scenario", explanation.scenario);
}

Json what_if_json(const Replay& replay) {
  const advice::Terms& terms = advice::subject_of(replay.incident.system->subject).terms();
  Json all = Json::array();
  for (const WhatIfTable& table : replay.what_if)
    for (const WhatIf& row : table.rows) {
      Json endings = Json::array();
      for (const auto& [outcome, runs] : row.endings)
        endings.push({{"two-clusters", outcome.ending == advice::Ending::unsafe_at_end},
                      {"undecided", outcome.ending == advice::Ending::stalled},
                      {"lost", outcome.lost},
                      {"runs", runs},
                      {"ending", terms.ending_keys[static_cast<std::size_t>(outcome.ending)]}});
      all.push({{"condition", kConditions[static_cast<std::size_t>(table.condition)]},
                {"ended", table.ended == 0 ? Json() : time_json(table.ended, replay)},
                {"change", row.change},
                {"endings", endings}});
    }
  return all;
}

Json state_json(const Replay& replay, Language language) {
  const EndState& state = replay.state;
  if (state.empty()) return {};
  const auto names = [&](const NodeSet& nodes) {
    Json all = Json::array();
    for (const NodeId node : nodes) all.push(printable(state.names[node.index()]));
    return all;
  };
  Json clusters = Json::array(), unreachable = Json::array(), unknown = Json::array();
  for (const RunningCluster& cluster : state.clusters) {
    NodeSet hosts;
    for (const auto& singleton : cluster.singletons) hosts = set_union(hosts, singleton.second);
    clusters.push({{"members", names(cluster.members)},
                   {"singletons-on", state.shows_singletons ? names(hosts) : Json()},
                   {"founded", cluster.founding ? time_json(cluster.founding->time, replay) : Json()}});
  }
  for (const OpenSuspicion& one : state.suspicions)
    unreachable.push({{"from", names(one.observers)}, {"nodes", names(one.subjects)}});
  for (const UnknownNode& one : state.unknown)
    unknown.push({{"name", printable(state.names[one.node.index()])},
                  {"is-lost", one.is_lost},
                  {"last-line", time_json(one.last_line, replay)},
                  {"had-singleton", one.had_singleton}});
  return {{"says", printable(replay.state_text.headline.in(language))},
          {"clusters", clusters},
          {"unreachable", unreachable},
          {"stopped", names(state.stopped)},
          {"joining", names(state.joining)},
          {"paused", names(state.paused)},
          {"unknown", unknown}};
}

Json better_json(const Replay& replay) {
  if (!replay.better) return {};
  return {{"change", replay.what_if[replay.better->table].rows[replay.better->row].change},
          {"is-rejected", replay.better->is_rejected}};
}

}  // namespace

Json replay_json(const Replay& replay, Language language) {
  const Incident& incident = replay.incident;
  Json members = Json::array(), timeline = Json::array(), explanations = Json::array(),
       others = Json::array();
  for (std::size_t n = 0; n < incident.members.size(); ++n)
    members.push({{"name", printable(incident.names[n])},
                  {"address", incident.members[n].address},
                  {"has-log", incident.members[n].has_log}});
  for (const TimelineRow& row : replay.timeline)
    timeline.push({{"time", time_json(row.time, replay)},
                   {"kind", row.kind},
                   {"says", printable(row.text.in(language))},
                   {"lines", row.places}});
  for (const Explanation& one : replay.explanations.all)
    explanations.push(explanation_json(one, replay, language));
  for (const Period& other : replay.others) others.push(time_json(other.from, replay));
  const auto deciding = replay.explanations.deciding_log;
  return {{"format", 1},
          {"finding", kReplayFindings[static_cast<std::size_t>(replay.finding)]},
          {"state", state_json(replay, language)},
          {"outcome", config::texts_in(replay.outcome, language)},
          {"members", members},
          {"timeline", timeline},
          {"observations", incident.seen.size()},
          {"explanations", explanations},
          {"closest", replay.closest ? explanation_json(*replay.closest, replay, language) : Json()},
          {"unknown-warnings", replay.unknown_warnings},
          {"deciding-log", deciding ? Json(printable(incident.names[deciding->index()])) : Json()},
          {"what-if", what_if_json(replay)},
          {"better", better_json(replay)},
          {"other-incidents", others},
          {"assumed", config::texts_in(replay.assumed, language)},
          {"lines", replay.lines},
          {"runs", replay.runs}};
}

}  // namespace netsplit::incident
