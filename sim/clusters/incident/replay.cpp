#include "sim/clusters/incident/replay.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>

#include "sim/base/say.hpp"
#include "sim/clusters/incident/evidence.hpp"
#include "sim/clusters/incident/system.hpp"
#include "sim/clusters/logs/clocks.hpp"
#include "sim/clusters/logs/event_text.hpp"
#include "sim/clusters/logs/timestamp.hpp"
#include "sim/clusters/modelled_cluster.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kNoSuchLog{"there is no log of {}. The nodes with a log are {}",
                          "no hay ningún registro de {}. Los nodos con registro son {}"};
constexpr Text kEndedEarly{"the incident begins only at {}", "el incidente no empieza hasta las {}"};
constexpr Text kOtherSystem{"these settings are for another product than the logs",
                            "estos ajustes son de un producto distinto al de los registros"};
constexpr Text kSkewed{
    "The clock of {} is {} {}. Simpler faults fit then, so its times were corrected",
    "El reloj de «{}» va {} {}. Así encajan fallos más sencillos, y sus horas se han corregido"};
constexpr Text kFast{"ahead", "adelantado"}, kSlow{"behind", "atrasado"};
constexpr Text kIsExcerpt{"The logs are excerpts, so a missing line proves nothing.",
                          "Los registros son extractos, así que la falta de una línea no prueba nada."};
constexpr Text kIsComplete{"Each given log is complete. If lines are missing, {}.",
                           "Cada registro aportado está completo. Si faltan líneas, {}."};
constexpr Text kLinesState{"The logs show that {} {}.", "Los registros muestran que {} {}."};
constexpr Text kOnlyNamed{"At the start, the cluster had only these {} members: {}",
                          "Al principio, el clúster solo tenía estos {} miembros: {}"};
constexpr Text kOnlyUntil{"The incident is long, so only the lines until {} were compared",
                          "El incidente es largo, así que solo se compararon las líneas hasta las {}"};
constexpr Text kCutShort{
    "The search reached its limit, so it may have missed faults that fit.",
    "La búsqueda alcanzó su límite, así que puede haber pasado por alto fallos que encajan."};

constexpr Text kMembersWithoutLog{"There is no log of {}.", "Falta el registro de {}."};
constexpr Text kFewerLogs{"Only {0} of the {1} members {0:has|have} a log.",
                          "Solo {0} de los {1} miembros {0:tiene|tienen} registro."};
constexpr Text kLogIsEmpty{"{} is empty.", "{} está vacío."};

/// Says which logs are missing. `members` is the size that the user gave, or 0.
std::vector<UserText> missing_logs(const logs::Logs& logs, std::size_t members) {
  constexpr std::size_t kMostEmpty = 3;
  std::vector<UserText> gaps;
  std::vector<std::string> names;
  NodeSet silent;
  for (const logs::LogNode& node : logs.nodes) {
    if (!node.has_log) silent.emplace_back(static_cast<std::uint32_t>(names.size()));
    names.push_back(node.name);
  }
  if (!silent.empty()) gaps.push_back(say(kMembersWithoutLog, logs::nodes_text(silent, names)));
  else if (members > names.size()) gaps.push_back(say(kFewerLogs, names.size(), members));
  for (std::size_t f = 0; f < std::min(logs.empty_files.size(), kMostEmpty); ++f)
    gaps.push_back(say(kLogIsEmpty, printable(logs.empty_files[f])));
  return gaps;
}

/// A time without a date is the nearest one to `near`.
std::optional<double> time_in_logs(const std::optional<logs::Timestamp>& stamp, double near, bool has_dates) {
  if (!stamp) return {};
  const double time = stamp->seconds - stamp->zone.value_or(0);
  return time + logs::kDay * (stamp->day && has_dates ? *stamp->day : std::round((near - time) / logs::kDay));
}

logs::ClockOffsets given_clocks(const ReplayRequest& request, const logs::Logs& logs) {
  logs::ClockOffsets offsets;
  for (const auto& [name, ahead] : request.clocks) {
    std::string known;
    std::optional<NodeId> found;
    for (std::uint32_t n = 0; n < logs.nodes.size(); ++n) {
      if (!logs.nodes[n].has_log) continue;
      known += (known.empty() ? "" : ", ") + printable(logs.nodes[n].name);
      if (logs.nodes[n].name == name || logs.nodes[n].address == name) found = NodeId{n};
    }
    if (!found) throw request.names.error(Field::clock, say(kNoSuchLog, shown(name), known));
    offsets[*found] = ahead;
  }
  return offsets;
}

class Replayer {
 public:
  Replayer(logs::Logs logs, const ReplayRequest& request, Runner& runner, const ChangeComparer& compare)
      : logs_(std::move(logs)), request_(request), runner_(runner), compare_(compare) {}

  Replay run() {
    if (request_.settings && system_of(request_.settings->product).family != system_of(logs_).family &&
        !logs_.events.empty())
      throw request_.names.error(Field::config, say(kOtherSystem));
    replay_.names = request_.names;
    logs::align_zones(given_clocks(request_, logs_), logs_, request_.names);
    // Times without a date lie in the first years after 1970.
    replay_.has_dates = !logs_.events.empty() && logs_.events.back().time > 3000 * logs::kDay;
    replay_.is_utc = std::ranges::any_of(logs_.nodes, &logs::LogNode::has_zone);
    replay_.assumed = logs_.assumed;
    for (const logs::Event& event : logs_.events) insert(replay_.sources, logs_.files[event.file]);
    const auto period = choose_period();
    const auto ended = replay_.ended =
        time_in_logs(request_.ended, period.value_or(Period{}).until, replay_.has_dates);
    // Members can notice a fault after its end.
    if (period && ended && *ended < period->from - kQuietBetween)
      throw request_.names.error(Field::ended, say(kEndedEarly, logs::clock_text(period->from)));
    if (period) infer(*period, ended);
    else judge_calm_logs();
    add_state();
    add_harm(period);
    std::ranges::copy(source_sentences(logs_, request_.has_details, request_.names),
                      std::back_inserter(replay_.assumed));
    for (const logs::Event& event : replay_.incident.events) replay_.places.push_back(place_of(event, logs_));
    replay_.unknown_warnings = logs_.unknown_warnings;
    if (logs_.unknown_warnings > 0) replay_.first_unknown = place_of(logs_.first_unknown, logs_);
    write_timeline();
    write_outline(period);
    replay_.outcome.append_range(replay_.facts);
    replay_.lines = logs_.lines;
    replay_.runs = runner_.runs();
    return std::move(replay_);
  }

 private:
  /// Logs without an incident show no fault only if they are whole, and have no sign of one.
  void judge_calm_logs() {
    std::vector<UserText> missing = missing_logs(logs_, request_.nodes);
    const bool is_whole = !logs_.lacks_lines && !request_.is_excerpt && missing.empty();
    const auto has = [&](Kind kind) { return std::ranges::contains(logs_.events, kind, &logs::Event::kind); };
    const bool has_signs = has_signs_of_trouble(logs_);
    if (!has_signs && is_whole) return;
    replay_.finding = Finding::too_little;
    if (!has_signs) {
      replay_.shortfall = Shortfall::calm_but_incomplete;
      replay_.gaps = std::move(missing);
    } else if (is_whole && std::ranges::all_of(logs_.events, &logs::Event::has_time) &&
               !has(Kind::unreachable) && (has(Kind::refused) || has(Kind::reset))) {
      replay_.shortfall = Shortfall::only_failed_connections;
    }
  }

  void add_state() {
    replay_.singletons = request_.until ? singleton_runs(logs_, shown_.until) : singleton_runs(logs_);
    const EndState& state = replay_.state =
        end_state(logs_, replay_.singletons, request_.until ? std::optional(shown_.until) : std::nullopt);
    replay_.state_text =
        state_text(state, logs_,
                   request_.is_excerpt || logs_.lacks_lines || !missing_logs(logs_, request_.nodes).empty());
    // A healthy member logs nothing, so its singleton outlasts its last line.
    for (SingletonRun& run : replay_.singletons)
      if (run.is_open && state.runs(run.host))
        run.period.until = std::max(run.period.until, logs_.events.back().time) + kQuietBetween;
  }

  void add_harm(const std::optional<Period>& period) {
    if (period) replay_.facts = proven_facts(events_in(logs_.events, *period), replay_.state, logs_);
    if (UserText harm = period ? singleton_harm(replay_.singletons, *period, singleton_doubt(logs_, *period))
                               : UserText{};
        !harm.empty())
      replay_.outcome.push_back(std::move(harm));
    if (replay_.finding == Finding::no_fault) return;
    // The application can suffer before the first suspicion, and long after the last event of the cluster.
    constexpr double kBeforeSuspicion = 10;  // seconds
    const Period felt = period ? Period{period->from - kBeforeSuspicion,
                                        std::min(period->until + kQuietBetween, shown_.until)}
                               : shown_;
    std::ranges::copy(sharding_harm(events_in(logs_.events, felt), logs_),
                      std::back_inserter(replay_.outcome));
  }

  /// Chooses the last incident in which a member was lost, or else the last one. --from chooses the first
  /// one.
  std::optional<Period> choose_period() {
    const double last = logs_.events.empty() ? 0 : logs_.events.back().time;
    const auto from = time_in_logs(request_.from, last - logs::kDay / 3, replay_.has_dates);
    const auto until = time_in_logs(request_.until, from ? *from + logs::kDay / 2 : last, replay_.has_dates);
    shown_ = {from.value_or(1), until ? *until + 1 : last + kQuietBetween};
    std::vector<Period> periods = troubled_periods(events_in(logs_.events, shown_));
    if (periods.empty()) return {};
    const auto chosen = from ? periods.begin() : std::ranges::max_element(periods, {}, [&](const Period& p) {
      const std::vector<logs::Event> events = events_in(logs_.events, p);
      return std::tuple(!logged_outcome(events, {names_in(logs_)}).empty(),
                        std::ranges::any_of(events,
                                            [](const logs::Event& e) {
                                              return e.kind == Kind::unreachable || e.kind == Kind::timeout;
                                            }),
                        p.from);
    });
    const Period period = *chosen;
    if (!request_.has_details)
      shown_ = {std::max(shown_.from, period.from - kQuietBetween),
                std::min(shown_.until, period.until + kQuietBetween)};
    replay_.outcome = logged_outcome(events_in(logs_.events, period), {names_in(logs_)});
    logged_harms_ = replay_.outcome.size();
    if (std::next(chosen) != periods.end()) next_incident_ = std::next(chosen)->from;
    periods.erase(chosen);
    replay_.others = std::move(periods);
    return period;
  }

  Incident incident_for(const Period& period) const {
    Incident incident = incident_in(logs_, period, request_.nodes);
    incident.is_excerpt = incident.is_excerpt || request_.is_excerpt || logs_.lacks_lines;
    incident.period.until = std::min(incident.period.until, shown_.until);
    // The fault of the next incident begins some seconds before its first line.
    constexpr double kUnnoticed = 10;
    if (next_incident_)
      incident.period.until = std::clamp(
          *next_incident_ - kUnnoticed, std::min(period.until, incident.period.until), incident.period.until);
    return incident;
  }
  Found search_in(const Incident& incident) {
    return search(incident, models_for(incident, logs_, request_.settings), runner_);
  }

  void infer(Period period, std::optional<double> ended) {
    constexpr std::size_t kMostComparedEvents = 2000;
    const std::vector<logs::Event> events =
        events_in(logs_.events, {period.from, std::min(period.until, period.from + kLongestIncident)});
    if (const double until =
            events.empty() ? period.from : events[std::min(events.size(), kMostComparedEvents) - 1].time;
        until < period.until) {
      period.until = until;
      is_whole_ = false;
      replay_.assumed.push_back(
          request_.names.sentence(say(kOnlyUntil, logs::clock_text(until)), Field::from));
    }
    replay_.finding = Finding::too_large;
    if (events_in(events, period).size() > 2 * kMostComparedEvents) return;
    Incident& incident = replay_.incident = incident_for(period);
    if (incident.members.size() > clusters::kMostModelled) return;
    replay_.finding = Finding::too_little;
    const System& system = *incident.system;
    if (!system.words.without_writers.empty() &&
        std::ranges::none_of(incident.members, &IncidentMember::has_log))
      return replay_.gaps.push_back(say(system.words.without_writers));
    if (incident.logged.empty() && std::ranges::all_of(incident.seen, [](const Observation& o) {
          return o.kind == Kind::shuts_down || o.kind == Kind::expels || o.kind == Kind::removes;
        }))
      return;
    Found found = search_in(incident);
    if (!found.is_plain() && system.logs.shows_clock_skew) try_skewed_clocks(period, found);
    replay_.explanations = explain_ties(found.ties, incident, logs_, runner_, ended);
    replay_.finding = found.ties.empty()                     ? Finding::nothing_fits
                      : replay_.explanations.all.size() == 1 ? Finding::fits
                                                             : Finding::ties;
    const bool has_harm =
        !system.rules.downs_members || !replay_.outcome.empty() || incident.has(Kind::stuck);
    // If neither a file nor a line shows who downs members, there are no settings to compare with.
    const bool knows_downing =
        !system.rules.downs_members || (request_.settings && !request_.settings->unsupported) ||
        incident.has(Kind::decision) || incident.has(Kind::auto_downs) || incident.has(Kind::resolver_waits);
    if (!found.ties.empty() && knows_downing &&
        (has_harm || std::ranges::any_of(incident.seen, &Observation::is_suspicion))) {
      replay_.what_if = what_if(incident, found.ties, ended, runner_);
      replay_.withholds_advice = replay_.what_if.empty();
      replay_.better = best_change(replay_.what_if, incident, compare_);
    }
    if (found.ties.empty() && found.closest)
      replay_.closest = explain_ties({*found.closest}, incident, logs_, runner_).all.front();
    for (const Fault& fault : incident.logged)
      if (found.ties.empty() && fault.kind == FaultKind::leave)
        replay_.outcome.push_back(say(kLinesState, fault_text(fault, incident.names), spans_text(fault)));
    add_assumptions(found);
  }

  /// Keeps corrected clocks if they give a clearly simpler answer.
  void try_skewed_clocks(const Period& period, Found& found) {
    logs::ClockOffsets skews = logs::suspected_skews(events_in(logs_.events, period));
    for (const auto& given : given_clocks(request_, logs_)) skews.erase(given.first);
    if (skews.empty()) return;
    logs::shift_clocks(skews, logs_);
    const auto periods = troubled_periods(
        events_in(logs_.events, {period.from - kQuietBetween / 2, period.until + kQuietBetween / 2}));
    Incident incident = incident_for(periods.empty() ? period : periods.front());
    Found other = search_in(incident);
    if (other.ties.empty() || other.ties.front().fit.is_loose || other.ties.front().fit.cost > 2 ||
        (!found.ties.empty() && other.ties.front().cost + 2 > found.ties.front().cost)) {
      for (auto& skew : skews) skew.second = -skew.second;
      return logs::shift_clocks(skews, logs_);
    }
    for (const auto& [node, ahead] : skews)
      replay_.assumed.push_back(
          request_.names.sentence(say(kSkewed, logs_.nodes[node.index()].name,
                                      logs::span_text(std::abs(ahead)), ahead > 0 ? kFast : kSlow),
                                  Field::clock));
    replay_.incident = std::move(incident);
    found = std::move(other);
  }

  void add_assumptions(const Found& found) {
    const Incident& incident = replay_.incident;
    std::vector<UserText>& assumed = replay_.assumed;
    assumed.push_back(
        say(incident.is_excerpt ? kIsExcerpt : kIsComplete, request_.names.instruction(Field::excerpt)));
    if (const NodeSet first = incident.present(incident.period.from); !incident.knows_size)
      assumed.push_back(request_.names.sentence(
          say(kOnlyNamed, first.size(), logs::nodes_text(first, incident.names)), Field::nodes));
    if (found.is_cut_short) assumed.push_back(say(kCutShort));
    const SystemWords& words = incident.system->words;
    if (!words.left_out.empty()) assumed.push_back(say(words.left_out));
    if (replay_.best() == nullptr) return;
    const Model& model = replay_.best()->ties.front().model;
    for (const UserText& guess : model.guessed)
      assumed.push_back(request_.names.sentence(guess, Field::config));
    assumed.append_range(model.assumed);
    if (!words.doubt_of_timeout.empty() && incident.has(Kind::timeout))
      assumed.push_back(say(words.doubt_of_timeout, logs::span_text(model.slack() - 1)));
  }

  void write_timeline() {
    std::erase_if(logs_.events, [&](const logs::Event& e) {
      return e.has_time && (e.time < shown_.from || e.time > shown_.until);
    });
    replay_.timeline = timeline_of(logs_.events, logs_, {names_in(logs_)}, !request_.has_details);
    replay_.timeline.insert(replay_.timeline.begin(), replay_.explanations.inferred.begin(),
                            replay_.explanations.inferred.end());
    std::ranges::stable_sort(replay_.timeline, {}, &TimelineRow::time);
  }

  void write_outline(const std::optional<Period>& period) {
    Outline& outline = replay_.outline;
    outline.harms = replay_.outcome;
    const Explanation* const best = replay_.best();
    if (best == nullptr) {
      outline.events = key_events(period ? events_in(logs_.events, *period) : logs_.events, logs_,
                                  {names_in(logs_)}, replay_.finding == Finding::too_little);
      return;
    }
    const Incident& incident = replay_.incident;
    outline.sides = sides_of(*best, incident);
    const Naming naming{incident.names, outline.sides};
    outline.events = key_events(incident.events, logs_, naming, !incident.refusals.empty());
    // Of a long incident, only the first events were compared.
    if (const std::vector<UserText> harms = logged_outcome(incident.events, naming);
        is_whole_ && harms.size() == logged_harms_)
      std::ranges::copy(harms, outline.harms.begin());
  }

  logs::Logs logs_;
  const ReplayRequest& request_;
  Runner& runner_;
  const ChangeComparer& compare_;
  Replay replay_;
  Period shown_;
  std::optional<double> next_incident_;
  /// So many sentences at the start of Replay::outcome come from logged_outcome().
  std::size_t logged_harms_ = 0;
  bool is_whole_ = true;
};

}  // namespace

Replay replay(logs::Logs logs, const ReplayRequest& request, Runner& runner, const ChangeComparer& compare) {
  return Replayer(std::move(logs), request, runner, compare).run();
}

}  // namespace netsplit::incident
