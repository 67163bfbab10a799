// The settings of failover managers that compete in a study, and the changes that may remove a risk.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "sim/clusters/advice/database/database.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/discovery.hpp"

namespace netsplit::advice {
namespace {

constexpr const char *kSync = "patroni.synchronous-mode", *kStrictSync = "patroni.synchronous-mode-strict",
                     *kFailsafeMode = "patroni.failsafe-mode", *kWatchdog = "patroni.watchdog",
                     *kRewind = "patroni.use-pg-rewind", *kAutomatic = "repmgr.failover",
                     *kConsensus = "repmgr.primary-visibility-consensus",
                     *kMinReplicas = "primary-replica.min-replicas-to-write",
                     *kMaxLag = "primary-replica.min-replicas-max-lag",
                     *kAppendOnly = "primary-replica.appendonly",
                     *kDownAfter = "sentinel.down-after-milliseconds", *kQuorum = "sentinel.quorum";

/// These settings are a part of a candidate's name. The gap is the value.
constexpr std::pair<std::string_view, std::string_view> kNameParts[] = {
    {kSync, "sync"}, {kStrictSync, "strict"}, {kFailsafeMode, "failsafe"}, {kWatchdog, "watchdog"},
    {kRewind, ""},   {kAutomatic, "{}"},      {kConsensus, "consensus"},   {kMinReplicas, "min-replicas {}"}};

Settings changed(const Settings& base, Settings changes) {
  changes.insert(base.begin(), base.end());
  return config::without_defaults(std::move(changes));
}

config::Family manager_of(const Settings& settings, const Study& study) {
  if (study.system == kRedis) return config::Family::redis;
  const auto named = settings.find(kManagerParam);
  return study.system == kRepmgr || (named != settings.end() && named->second == "repmgr")
             ? config::Family::repmgr
             : config::Family::patroni;
}

std::string whole_seconds(double seconds) { return fmt::format("{}s", std::floor(seconds)); }
std::string majority_of_arbiters(const Study& study) { return fmt::to_string(study.arbiters.size() / 2 + 1); }

Settings patroni_timers(double loop, double retry) {
  return {{"patroni.ttl", whole_seconds(std::max(loop + 2 * retry, 20.0))},
          {"patroni.loop-wait", whole_seconds(loop)},
          {"patroni.retry-timeout", whole_seconds(retry)}};
}

/// So many synchronous replicas that one of them is outside of the primary's zone.
Settings beyond_own_zone(const Study& study) {
  return changed({{kSync, "true"}},
                 {{"patroni.synchronous-node-count",
                   fmt::to_string(study.zones.size() > 1 ? std::ranges::max(study.zones) : 1)}});
}

/// Timers that may meet the goal. These are estimates, and only the runs decide.
std::vector<Settings> timers_for_goal(const Study& study) {
  std::vector<Settings> all;
  for (const auto& [demand, time] : study.goal) {
    const double seconds = in_seconds(time);
    if (study.system == kRedis && (demand == Demand::failover ? seconds < 38 : seconds > 25))
      all.push_back({{kDownAfter,
                      whole_seconds(demand == Demand::failover ? std::max(seconds - 7, 1.0) : seconds + 5)}});
    if (study.system == kPostgres && (demand == Demand::failover ? seconds < 45 : seconds > 10))
      all.push_back(demand == Demand::failover ? patroni_timers(2, 5)
                                               : patroni_timers(10, std::ceil(0.7 * seconds) + 5));
  }
  return all;
}

/// "patroni(ttl=20s)"
std::string manager_value(const std::string& protocol, const Settings& settings) {
  config::Parameters choice{protocol};
  for (const auto& [parameter, value] : settings)
    choice.of_strategy[parameter.substr(protocol.size() + 1)] = value;
  return choice.strategy_value("");
}

bool sets_protocol(const batch::Plan& plan, std::string_view protocol) {
  const auto names = [&](const std::string& text) { return text.find(protocol) < text.find('='); };
  return std::ranges::any_of(plan.sets, names) || std::ranges::any_of(plan.axes, names, &batch::Axis::name);
}

std::vector<std::string> manager_values(const Study& study, const batch::Plan& plan) {
  std::vector<std::string> values;
  if (study.system == kPostgres && !sets_protocol(plan, "repmgr.")) {
    const Settings guarded{{kFailsafeMode, "true"}, {kWatchdog, "true"}, {kRewind, "true"}},
        synchronous = changed(guarded, {{kSync, "true"}});
    for (const Settings& settings : {Settings{}, guarded, Settings{{kSync, "true"}, {kRewind, "true"}},
                                     synchronous, changed(synchronous, {{kStrictSync, "true"}})})
      values.push_back(manager_value("patroni", settings));
    if (const Settings spread = beyond_own_zone(study); spread.size() > 1)
      values.push_back(manager_value("patroni", changed(guarded, spread)));
    for (const Settings& timers : timers_for_goal(study))
      for (const Settings& base : {guarded, synchronous, changed(guarded, beyond_own_zone(study))})
        values.push_back(manager_value("patroni", changed(base, timers)));
  }
  if (!sets_protocol(plan, "patroni.")) values.insert(values.end(), {"repmgr(failover=automatic)", "repmgr"});
  if (study.system == kRepmgr)
    values.push_back(manager_value("repmgr", {{kAutomatic, "automatic"}, {kConsensus, "true"}}));
  return values;
}

/// The default lag, or less, so that a primary that is cut off stops before its successor starts. Unit:
/// seconds.
double longest_lag(const Study& study) {
  double lag = 10;
  for (const Settings& timers : timers_for_goal(study))
    lag = std::clamp(config::Parameters{.values = timers}.seconds(kDownAfter, 30) - 2, 2.0, lag);
  return lag;
}

/// A lag that keeps the loss within the goal. Replicas report once a second.
std::string lag_for_goal(const Study& study) {
  const double seconds = in_seconds(study.may_lose.value_or(Duration{0}));
  return whole_seconds(seconds < 4 ? longest_lag(study) : std::min(seconds - 2, longest_lag(study)));
}

std::vector<Settings> single_changes(const Settings& own, const Study& study) {
  const auto one = [](const char* parameter, const std::string& value) {
    return Settings{{parameter, value}};
  };
  if (study.system == kRedis)
    return {one(kAppendOnly, "true"), one(kMinReplicas, "1"),
            one(kMinReplicas, fmt::to_string(study.members() / 2)), one(kMinReplicas, "0")};
  if (manager_of(own, study) == config::Family::repmgr)
    return {one(kConsensus, "true"), one(kAutomatic, "manual"),
            one("repmgr.child-nodes-connected-min-count", "0")};
  return {one(kFailsafeMode, "true"), one(kWatchdog, "true"), one(kSync, "true"), one(kStrictSync, "false")};
}

}  // namespace

void Database::add_axes(const Cluster& cluster, Study& study, batch::Plan& plan) const {
  study.may_lose = cluster.may_lose;
  study.are_arbiters_assumed = cluster.are_arbiters_assumed;
  for (const Arbiter& arbiter : cluster.arbiters) study.arbiters.push_back(arbiter.zone);
  const auto add = [&](const std::string& parameter, const std::vector<std::string>& values) {
    batch::Axis axis{parameter, {}};
    for (const std::string& value : values)
      if (std::ranges::count(axis.values, value) == 0) axis.values.push_back(value);
    if (axis.values.size() > 1 && !mentions(plan, parameter)) plan.axes.push_back(std::move(axis));
  };
  if (study.system != kRedis) return add(kManagerParam, manager_values(study, plan));
  std::vector<std::string> times{"30s"};
  for (const Settings& timers : timers_for_goal(study)) times.push_back(timers.at(kDownAfter));
  add(kMinReplicas, {"0", "1", fmt::to_string(cluster.size() / 2)});
  if (longest_lag(study) < 10 && !mentions(plan, kMaxLag))
    plan.axes.push_back({kMaxLag, {lag_for_goal(study)}});
  else add(kMaxLag, {"10s", lag_for_goal(study)});
  add(kDownAfter, times);
}

Candidate Database::candidate(const batch::Configuration& configuration, const std::vector<std::string>&,
                              const Study& study, const batch::Plan&) const {
  Candidate candidate;
  Settings& settings = candidate.settings;
  for (const std::string& set : configuration.overrides.sets)
    settings[parameter_of(set)] = set.substr(set.find('=') + 1);
  if (settings.contains(kManagerParam)) {
    const config::Parameters choice = config::split_choice(settings[kManagerParam]);
    settings[kManagerParam] = choice.strategy;
    for (const auto& [name, value] : choice.of_strategy)
      settings.emplace(choice.strategy + "." + name, value);
  }
  settings = config::without_defaults(settings);
  const config::Family manager = manager_of(settings, study);
  std::vector<std::string> parts;
  if (manager == config::Family::patroni && !settings.contains(kSync)) parts.emplace_back("async");
  if (manager == config::Family::repmgr && !settings.contains(kAutomatic)) parts.emplace_back("manual");
  Settings others = settings;
  for (const auto& [parameter, part] : kNameParts)
    if (const auto own = others.extract(std::string(parameter)); !own.empty() && !part.empty())
      parts.push_back(fmt::format(fmt::runtime(part), own.mapped()));
  candidate.strategy = manager == config::Family::patroni  ? "Patroni"
                       : manager == config::Family::repmgr ? "repmgr"
                                                           : "Sentinel";
  if (!parts.empty()) candidate.strategy += fmt::format(" ({})", fmt::join(parts, ", "));
  candidate.label = candidate.strategy;
  for (const config::Change& one : config::database_changes_to(others, {})) {
    candidate.timeouts.emplace_back(one.key, one.value);
    candidate.label += fmt::format(" {}={}", one.key, one.value);
  }
  candidate.changes = settings.size();
  return candidate;
}

std::vector<Variation> Database::variations(const Candidate& candidate, const Study& study) const {
  std::vector<Variation> all;
  for (const Settings& change : single_changes(candidate.settings, study))
    all.push_back({changed(candidate.settings, change)});
  return all;
}

std::vector<Settings> database_changes(const Settings& own, const Study& study) {
  std::vector<Settings> repairs, guards = single_changes(own, study), all;
  if (study.system == kPostgres) {
    const config::Parameters now{.values = own};
    const double retry = (now.seconds("patroni.ttl", 30) - now.seconds("patroni.loop-wait", 10)) / 2;
    repairs = {Settings{{"patroni.retry-timeout", whole_seconds(std::max(retry, 3.0))}},
               patroni_timers(10, 10)};
    guards.push_back({{kSync, "true"}, {kStrictSync, "false"}, {"patroni.synchronous-node-count", "1"}});
    guards.push_back(beyond_own_zone(study));
  } else if (study.system == kRedis) {
    repairs.push_back({{kQuorum, majority_of_arbiters(study)}});
    repairs.push_back({{kQuorum, majority_of_arbiters(study)}, {kDownAfter, "30s"}});
    guards.push_back({{kAppendOnly, "true"},
                      {kMinReplicas, fmt::to_string(study.members() / 2)},
                      {kMaxLag, lag_for_goal(study)}});
  }
  std::ranges::copy(timers_for_goal(study), std::back_inserter(repairs));
  repairs.emplace(repairs.begin());
  guards.emplace(guards.begin());
  for (const Settings& repair : repairs)
    for (const Settings& guard : guards)
      if (Settings one = changed(changed(own, repair), guard);
          one != own && std::ranges::count(all, one) == 0)
        all.push_back(std::move(one));
  return all;
}

std::vector<std::string> Database::sets_for(const Settings& settings, const Fault&, const Trial&,
                                            const Json&) const {
  return config::Parameters{.values = settings}.sets("");
}

std::vector<std::string> Database::lines(const Candidate& candidate, const Study& study) const {
  if (study.system != kRedis) return config::database_lines(candidate.settings, {});
  Settings all = candidate.settings;
  all.emplace(kQuorum, majority_of_arbiters(study));
  return config::database_lines(all, {{kAppendOnly, "false"}});
}

std::vector<std::string> Database::changed_lines(const Candidate& to, const Candidate& from,
                                                 const Study& study) const {
  if (manager_of(to.settings, study) != manager_of(from.settings, study)) return lines(to, study);
  return config::database_lines(to.settings, from.settings);
}

std::string Database::change(const Candidate& to, const Candidate& from, const Study& study) const {
  if (manager_of(to.settings, study) != manager_of(from.settings, study)) return to.label;
  std::vector<std::string> parts;
  for (const config::Change& one : config::database_changes_to(to.settings, from.settings))
    parts.push_back(one.text());
  return fmt::to_string(fmt::join(parts, ", "));
}

}  // namespace netsplit::advice
