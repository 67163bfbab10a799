#include "sim/clusters/incident/explanations.hpp"

#include <algorithm>
#include <set>

#include "sim/base/say.hpp"
#include "sim/clusters/incident/ring.hpp"
#include "sim/clusters/incident/scenario.hpp"
#include "sim/clusters/logs/event_text.hpp"
#include "sim/clusters/logs/timestamp.hpp"
#include "sim/words/words.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kThen{"{}; then {}", "{}; después, {}"}, kAtTime{"{} at {}", "{} a las {}"},
    kBeforeTime{"{} before {}", "{} antes de las {}"};
constexpr Text kManySides{"the network splits into {} sides ({}) {}",
                          "la red se divide en {} partes ({}) {}"};
constexpr Text kLogEnds{"it ends at about {}, or shows a new start",
                        "termina hacia las {}, o muestra un arranque"};
constexpr Text kLogHasGap{"it has a gap from about {}, and then continues",
                          "tiene un hueco desde las {} aproximadamente, y después continúa"};
constexpr Text kLogLoses{"it continues, and reports the loss of {}",
                         "continúa, e informa de la pérdida de {}"};
constexpr Text kLogCalm{"it continues, and reports no lost node",
                        "continúa sin informar de ningún nodo perdido"};
constexpr Text kFaultBegins{"a fault begins", "empieza un fallo"},
    kCutHeals{"the cut has healed, at some time after {}",
              "el corte ya ha terminado, en algún momento desde las {}"};
constexpr Text kScenarioAbout{
    "Inferred from logs: {}. Other faults can give the same lines. The run starts at {}.",
    "Deducido de unos registros: {}. Otros fallos pueden dar las mismas líneas. La ejecución empieza a las {}."};
constexpr Text kNotRepeated{"the logs have this line, but this run does not repeat it",
                            "los registros tienen esta línea, pero esta ejecución no la repite"};

UserText worded(const Fault& fault, const Explanation& explanation, const Incident& incident,
                const logs::Sides& sides = {}) {
  const auto count_hits = [](const Faults& faults, NodeId from, NodeId to) {
    return std::ranges::count_if(faults, [&](const Fault& one) { return one.hits(from, to); });
  };
  bool has_direction = true;
  for (const auto& [kind, from, to] : effects_of({fault}, false)) {
    // An earlier fault may have cut this link already.
    Faults earlier = explanation.ties.front().faults;
    std::erase_if(earlier,
                  [&](const Fault& one) { return one.spans.front().start >= fault.spans.front().start; });
    if (count_hits(earlier, from, to) + count_hits(earlier, to, from) > 0 &&
        fault.these.size() + fault.those.size() > 2)
      continue;
    for (const Hypothesis& other : explanation.ties)
      has_direction = has_direction && (count_hits(other.faults, from, to) > 0) == fault.hits(from, to);
  }
  return fault_text(fault, incident.names, has_direction, sides);
}

UserText sign_in_log(NodeId node, const Faults& faults, const Incident& incident) {
  NodeSet lost;
  for (const Fault& fault : faults) {
    if (fault.kind == FaultKind::leave) continue;
    const bool is_hit = contains(fault.these, node);
    if (fault.those.empty() && is_hit)
      return say(fault.is_crash() ? kLogEnds : kLogHasGap, logs::clock_text(fault.spans.front().start));
    if (is_hit || fault.those.empty() || contains(fault.those, node))
      lost = set_union(lost, is_hit ? fault.those : fault.these);
  }
  erase(lost, node);
  return lost.empty() ? say(kLogCalm) : say(kLogLoses, logs::nodes_text(lost, incident.names));
}

void find_deciding_log(const Incident& incident, Explanations& explanations) {
  std::size_t most = 1;
  for (std::uint32_t n = 0; n < incident.members.size(); ++n) {
    if (incident.members[n].has_log && !incident.is_excerpt) continue;
    std::set<std::string> signs;
    for (const Explanation& one : explanations.all)
      signs.insert(sign_in_log(NodeId{n}, one.ties.front().faults, incident).en);
    if (signs.size() <= most) continue;
    most = signs.size();
    explanations.deciding_log = NodeId{n};
  }
  if (!explanations.deciding_log) return;
  for (Explanation& one : explanations.all)
    one.sign = sign_in_log(*explanations.deciding_log, one.ties.front().faults, incident);
}

/// Returns the condition that an observation makes true.
std::string condition_of(const Observation& o, const ScenarioWriter& writer) {
  const std::string node = writer.set({o.node}), peer = writer.set({o.peer});
  const auto at_node = [&](const std::string& condition) {
    return fmt::format("some of {}: {}", node, condition);
  };
  switch (o.kind) {
    case Kind::unreachable: return at_node(peer + " in suspects");
    case Kind::reachable: return at_node("up and " + peer + " not in suspects");
    case Kind::decision:
    case Kind::auto_downs: return at_node("has-decided");
    case Kind::removes:
    case Kind::removes_leaver: return at_node("up and " + peer + " not in members");
    case Kind::shuts_down:
    case Kind::exits: return at_node("not up");
    case Kind::timeout:
    case Kind::closed:
    case Kind::expels: return at_node(peer + " in lost");
    case Kind::node_up: return at_node(peer + " in connected");
    default: return at_node("up");
  }
}

Json both_languages(const UserText& text) { return {{"en", printable(text.en)}, {"es", printable(text.es)}}; }

Json scenario_of(const Explanation& explanation, const Incident& incident, const logs::Logs& logs,
                 Runner& runner, std::optional<double> ended) {
  Hypothesis best = explanation.ties.front();
  for (Fault& fault : best.faults)
    if (ended && fault.has_open_end())
      fault.spans.back().end = std::max(*ended, fault.spans.back().start + 1);
  const ScenarioWriter writer(incident, best.model, best.faults);
  Json scenario = writer.scenario(
      best.seed, std::clamp(ended.value_or(0) - incident.period.until, 0.0, kLongestIncident));
  scenario.add("about",
               both_languages(say(kScenarioAbout, explanation.text, logs::clock_text(writer.zero()))));
  scenario.add("expect", Json::array());
  const RingMatcher ring(incident, best.model, best.faults);
  for (const Observation& o : incident.seen) {
    // The pause of a delayed heartbeat is a step.
    if (o.kind == Kind::delayed) continue;
    // In a large cluster, other members of the run watch that peer.
    Observation expected = o;
    if (ring.decides(o)) expected.node = kNobody;
    Json expectation{{"says", both_languages(with_remark(observation_text(o, incident),
                                                         both(place_of(incident.events[o.event], logs))))},
                     {"eventually", condition_of(expected, writer)}};
    const double margin = tolerance(o, best.model);
    if (!o.is_record)
      expectation.add("from", writer.moment((best.fit.is_loose ? incident.period.from : o.time) - margin));
    if (!best.fit.is_loose) expectation.add("until", writer.moment(o.time + margin));
    scenario["expect"].push(std::move(expectation));
  }
  if (const auto run = runner.run(scenario, writer.zero()))
    for (std::size_t e = 0; e < run->failed.size(); ++e)
      if (run->failed[e]) scenario["expect"].items()[e].add("fails", both_languages(say(kNotRepeated)));
  return scenario;
}

std::vector<TimelineRow> inferred_rows(const std::vector<Explanation>& all, const Incident& incident) {
  std::vector<TimelineRow> rows;
  for (const Fault& fault : all.front().ties.front().faults) {
    const auto all_have = [&](auto is_alike) {
      return std::ranges::all_of(all, [&](const Explanation& other) {
        return std::ranges::any_of(other.ties.front().faults, is_alike);
      });
    };
    const bool is_shared = all_have(
        [&](const Fault& other) { return effects_of({other}, false) == effects_of({fault}, false); });
    const bool is_timed = all_have([&](const Fault& other) {
      return std::abs(other.spans.front().start - fault.spans.front().start) <=
             2 * all.front().ties.front().model.slack();
    });
    if (!is_shared && is_timed) rows.push_back({fault.spans.front().start, "inferred", say(kFaultBegins)});
    if (!is_shared || fault.kind == FaultKind::leave) continue;
    for (const Span& span : fault.spans) {
      rows.push_back({span.start, "inferred",
                      span.node == kNobody ? worded(fault, all.front(), incident)
                                           : fault_text({FaultKind::pause, {span.node}}, incident.names)});
      if (fault.is_cut() && (span.latest_end || (span.end && !span.is_end_guessed)))
        rows.push_back({span.latest_end ? span.latest_end : span.end, "inferred",
                        say(kCutHeals, logs::clock_text(span.earliest_end.value_or(span.start)))});
    }
  }
  return rows;
}

}  // namespace

UserText sentence_of(const Explanation& explanation, const Incident& incident, const logs::Sides& sides) {
  Faults faults = explanation.ties.front().faults;
  std::ranges::stable_sort(faults, {}, [](const Fault& fault) { return fault.spans.front().start; });
  UserText text;
  if (const std::vector<NodeSet> parts = many_sides_of(faults); !parts.empty()) {
    for (const NodeSet& part : parts)
      text = joined(text, text.empty() ? "" : " | ", logs::nodes_text(part, incident.names, sides));
    text = say(kManySides, parts.size(), text, spans_text(*std::ranges::find_if(faults, &Fault::is_cut)));
    const Faults all = faults;
    std::erase_if(faults, [&](const Fault& fault) { return is_among_first_cuts(fault, all); });
  }
  for (const Fault& fault : faults) {
    const UserText one = joined(worded(fault, explanation, incident, sides),
                                fault.kind == FaultKind::overload ? ", " : " ", spans_text(fault));
    text = text.empty() ? one : say(kThen, text, one);
  }
  return text;
}

UserText observation_text(const Observation& o, const Incident& incident) {
  const logs::Event event{
      .kind = o.kind, .peers = o.peer == kNobody ? o.down : NodeSet{o.peer}, .decision = o.decision};
  return say(o.is_record ? kBeforeTime : kAtTime, logs::event_text(event, {o.node}, incident.names),
             logs::clock_text(o.time));
}

Explanations explain_ties(const std::vector<Hypothesis>& ties, const Incident& incident,
                          const logs::Logs& logs, Runner& runner, std::optional<double> ended) {
  Explanations explanations;
  std::vector<Explanation>& all = explanations.all;
  for (const Hypothesis& one : ties) {
    const auto alike = std::ranges::find(all, effects_of(one.faults, false), [](const Explanation& other) {
      return effects_of(other.ties.front().faults, false);
    });
    (alike == all.end() ? all.emplace_back() : *alike).ties.push_back(one);
  }
  for (Explanation& one : all) {
    if (one.ties.front().fit.is_good) bound_ends(one.ties.front(), incident, runner);
    one.text = sentence_of(one, incident);
    one.scenario = scenario_of(one, incident, logs, runner, ended);
  }
  find_deciding_log(incident, explanations);
  if (!all.empty()) explanations.inferred = inferred_rows(all, incident);
  return explanations;
}

}  // namespace netsplit::incident
