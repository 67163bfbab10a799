// The settings of failover managers that compete in a study, and the changes that may remove a risk.

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <chrono>
#include <cmath>

#include "sim/clusters/advice/database/database.hpp"
#include "sim/clusters/advice/rule.hpp"
#include "sim/clusters/config/database_settings.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/protocols/patroni/patroni.hpp"

namespace netsplit::advice {
namespace {

using config::Values;

constexpr const char *kSync = config::kSynchronousMode, *kStrictSync = "patroni.synchronous-mode-strict",
                     *kFailsafeMode = "patroni.failsafe-mode", *kWatchdog = "patroni.watchdog",
                     *kRewind = "patroni.use-pg-rewind", *kNodeCount = "patroni.synchronous-node-count",
                     *kAutomatic = "repmgr.failover", *kConsensus = "repmgr.primary-visibility-consensus",
                     *kMinReplicas = "primary-replica.min-replicas-to-write",
                     *kMaxLag = "primary-replica.min-replicas-max-lag",
                     *kAppendOnly = "primary-replica.appendonly",
                     *kDownAfter = "sentinel.down-after-milliseconds", *kQuorum = "sentinel.quorum",
                     *kParallelSyncs = "sentinel.parallel-syncs",
                     *kFailsafeAllowed = "patroni.failsafe-allowed",
                     *kCheckTimeline = "patroni.check-timeline";

/// These settings are a part of a candidate's name. The gap is the value.
constexpr std::pair<std::string_view, std::string_view> kNameParts[] = {{kSync, "sync"},
                                                                        {config::kQuorumCommit, "quorum"},
                                                                        {kStrictSync, "strict"},
                                                                        {kFailsafeMode, "failsafe"},
                                                                        {kWatchdog, "watchdog"},
                                                                        {kRewind, ""},
                                                                        {kAutomatic, "{}"},
                                                                        {kConsensus, "consensus"},
                                                                        {kMinReplicas, "min-replicas {}"}};

Values changed(const Values& base, Values changes) {
  changes.insert(base.begin(), base.end());
  return config::without_defaults(std::move(changes));
}

config::Family manager_of(const Values& settings, const Study& study) {
  if (study.system == kRedis) return config::Family::redis;
  const auto named = settings.find(kManagerParam);
  return study.system == kRepmgr || (named != settings.end() && named->second == "repmgr")
             ? config::Family::repmgr
             : config::Family::patroni;
}

config::Product product_of(const Values& settings, const Study& study) {
  const config::Product manager{manager_of(settings, study)};
  const config::Product named = study.product.empty() ? manager : config::read_product(study.product);
  return named.family == manager.family ? named : manager;
}

std::string whole_seconds(double seconds) { return fmt::format("{}s", std::floor(seconds)); }
std::string majority_of_arbiters(const Study& study) { return fmt::to_string(study.arbiters.size() / 2 + 1); }

/// Returns the defaults of the protocol, with the three timers that the settings give.
patroni::Patroni::Config patroni_agent(const Values& settings) {
  const config::Parameters now{.values = settings};
  const auto read = [&](std::string_view parameter, Duration& timer) {
    timer = std::chrono::round<Duration>(
        std::chrono::duration<double>{now.seconds(parameter, in_seconds(timer))});
  };
  patroni::Patroni::Config agent;
  read("patroni.ttl", agent.ttl);
  read("patroni.loop-wait", agent.loop_wait);
  read("patroni.retry-timeout", agent.retry_timeout);
  return agent;
}

Values patroni_timers(double loop, double retry) {
  return {{"patroni.ttl", whole_seconds(std::max(loop + 2 * retry, 20.0))},
          {"patroni.loop-wait", whole_seconds(loop)},
          {"patroni.retry-timeout", whole_seconds(retry)}};
}

/// The timers that Patroni puts in the place of illegal ones.
Values least_legal_timers(const Values& own) {
  const auto used = patroni_agent(own).timers();
  return {{"patroni.ttl", whole_seconds(in_seconds(used.ttl))},
          {"patroni.loop-wait", whole_seconds(in_seconds(used.loop_wait))},
          {"patroni.retry-timeout", whole_seconds(in_seconds(used.retry_timeout))}};
}

/// Lets Sentinel repoint all replicas at once, so that a silent one holds up no other. Empty if a failover
/// leaves at most one replica to repoint.
Values repointing_at_once(std::size_t servers) {
  return servers > 3 ? Values{{kParallelSyncs, fmt::to_string(servers - 1)}} : Values{};
}

/// So many synchronous replicas that one of them is outside of the primary's zone.
Values beyond_own_zone(const Study& study) {
  return changed({{kSync, "true"}},
                 {{kNodeCount, fmt::to_string(study.zones.size() > 1 ? std::ranges::max(study.zones) : 1)}});
}

/// Timers that may meet the goal. These are estimates, and only the runs decide.
std::vector<Values> timers_for_goal(const Study& study) {
  std::vector<Values> all;
  for (const auto& [demand, time] : study.goal) {
    const double seconds = in_seconds(time) / (demand == Demand::failover ? 1 : kLimitShare);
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
std::string manager_value(const std::string& protocol, const Values& settings) {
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
    // A synchronous primary confirms nothing without its replica, so it needs no watchdog.
    const Values failsafe{{kFailsafeMode, "true"}}, guarded = changed(failsafe, {{kWatchdog, "true"}}),
                                                    synchronous = changed(failsafe, {{kSync, "true"}}),
                                                    spread = changed(failsafe, beyond_own_zone(study));
    const Values quorum{{config::kQuorumCommit, "true"}};
    std::vector<Values> all{
        {}, guarded, {{kSync, "true"}}, synchronous, changed(synchronous, {{kStrictSync, "true"}}), spread};
    // With one replica, quorum commit waits for the same server.
    if (study.members() > 2) all.insert(all.end(), {changed(synchronous, quorum), changed(spread, quorum)});
    const Values last = all.back();
    for (const Values& timers : timers_for_goal(study))
      for (const Values& base : {guarded, synchronous, spread, last}) all.push_back(changed(base, timers));
    const config::Product product = product_of({}, study);
    for (Values& settings : all) {
      if (!config::can_recommend(config::database_changes_to(settings, {}), product)) continue;
      settings[kRewind] = "true";
      if (product.version < config::kAdjustingPatroni) settings[config::kAdjustsTimers] = "false";
      values.push_back(manager_value("patroni", settings));
    }
  }
  if (!sets_protocol(plan, "patroni.")) values.insert(values.end(), {"repmgr(failover=automatic)", "repmgr"});
  if (study.system == kRepmgr)
    values.push_back(manager_value("repmgr", {{kAutomatic, "automatic"}, {kConsensus, "true"}}));
  return values;
}

/// The default lag, or less, so that a primary that is cut off stops before its successor starts. Unit:
/// seconds.
double longest_lag(const Values& own, const Study& study) {
  std::vector<Values> timers = timers_for_goal(study);
  timers.push_back(own);
  double lag = 10;
  for (const Values& one : timers)
    lag = std::clamp(config::Parameters{.values = one}.seconds(kDownAfter) - 2, 2.0, lag);
  return lag;
}

/// A lag that keeps the loss within the goal. Replicas report once a second.
std::string lag_for_goal(const Values& own, const Study& study) {
  const double seconds = in_seconds(study.may_lose.value_or(Duration{0})), longest = longest_lag(own, study);
  return whole_seconds(seconds < 4 ? longest : std::min(seconds - 2, longest));
}

/// The preferred one first. A watchdog is last, because many hosts have none.
std::vector<Values> single_changes(const Values& own, const Study& study) {
  const auto one = [](const char* parameter, const std::string& value) { return Values{{parameter, value}}; };
  if (study.system == kRedis) {
    std::vector<Values> all{one(kAppendOnly, "true"), one(kMinReplicas, "1"),
                            one(kMinReplicas, fmt::to_string(study.members() / 2)),
                            one(kMaxLag, lag_for_goal(own, study))};
    if (const Values at_once = repointing_at_once(study.members()); !at_once.empty())
      all.insert(all.end(),
                 {at_once, changed(at_once, one(kMinReplicas, fmt::to_string(study.members() / 2)))});
    all.push_back(one(kMinReplicas, "0"));
    return all;
  }
  if (manager_of(own, study) == config::Family::repmgr)
    return {one(kConsensus, "true"), one(kAutomatic, "manual"), one(config::kRepmgrFence, "0")};
  // The failsafe mode does nothing while an allowlist denies its calls.
  std::vector<Values> all{{{kFailsafeMode, "true"}, {kFailsafeAllowed, "true"}},
                          one(config::kSynchronousCommit, "true")};
  // Neither of the next two keys prevents the loss of an asynchronous failover.
  const bool may_win_again =
      own.contains(kSync) ? own.contains(config::kQuorumCommit) : study.may_lose > Duration{0};
  if (may_win_again || own.contains(kSync)) all.push_back(one(kRewind, "true"));
  if (may_win_again) all.push_back(one(kCheckTimeline, "true"));
  all.insert(all.end(), {one(kSync, "true"), one(kStrictSync, "false"), one(config::kQuorumCommit, "false"),
                         one(kWatchdog, "true")});
  return all;
}

/// The settings, and those of a cluster that needs all their lines. The defaults of Redis differ from the
/// model's.
std::pair<Values, Values> from_unknown(Values settings, const Study& study) {
  if (study.system != kRedis) return {settings, {}};
  settings.emplace(kQuorum, majority_of_arbiters(study));
  return {settings, {{kAppendOnly, "false"}}};
}

/// Returns each part of the settings, the smaller ones first. Requires few settings.
std::vector<Values> parts_of(const Values& whole) {
  std::vector<Values> parts(1);
  for (const auto& setting : whole)
    for (std::size_t p = 0, before = parts.size(); p < before; ++p) {
      parts.push_back(Values(parts[p]));
      parts.back().insert(setting);
    }
  std::ranges::stable_sort(parts, {}, [](const Values& part) { return part.size(); });
  return parts;
}

}  // namespace

void Database::add_axes(const Cluster& cluster, Study& study, batch::Plan& plan) const {
  study.may_lose = cluster.may_lose;
  study.product = cluster.product;
  study.are_arbiters_assumed = cluster.are_arbiters_assumed;
  for (const Arbiter& arbiter : cluster.arbiters) study.arbiters.push_back(arbiter.zone);
  const auto add = [&](const std::string& parameter, const std::vector<std::string>& values) {
    batch::Axis axis{parameter, {}};
    for (const std::string& value : values)
      if (!std::ranges::contains(axis.values, value)) axis.values.push_back(value);
    if (axis.values.size() > 1 && !mentions(plan, parameter)) plan.axes.push_back(std::move(axis));
  };
  if (study.system != kRedis) return add(kManagerParam, manager_values(study, plan));
  std::vector<std::string> times{"30s"};
  for (const Values& timers : timers_for_goal(study)) times.push_back(timers.at(kDownAfter));
  add(kMinReplicas, {"0", "1", fmt::to_string(cluster.size() / 2)});
  if (longest_lag({}, study) < 10 && !mentions(plan, kMaxLag))
    plan.axes.push_back({kMaxLag, {lag_for_goal({}, study)}});
  else add(kMaxLag, {"10s", lag_for_goal({}, study)});
  add(kDownAfter, times);
  for (const auto& [parameter, value] : repointing_at_once(cluster.size())) add(parameter, {"1", value});
}

Candidate Database::candidate(const batch::Configuration& configuration, const std::vector<std::string>&,
                              const Study& study, const batch::Plan&) const {
  Candidate candidate;
  Values& settings = candidate.settings.values;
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
  Values others = settings;
  for (const auto& [parameter, part] : kNameParts)
    if (const auto own = others.extract(std::string(parameter)); !own.empty() && !part.empty())
      parts.push_back(fmt::format(fmt::runtime(part), own.mapped()));
  if (settings.contains(config::kQuorumCommit)) std::erase(parts, "sync");
  candidate.strategy = candidate.manager = manager == config::Family::patroni  ? "Patroni"
                                           : manager == config::Family::repmgr ? "repmgr"
                                                                               : "Sentinel";
  if (!parts.empty()) candidate.strategy += fmt::format(" ({})", fmt::join(parts, ", "));
  candidate.label = candidate.strategy;
  for (const config::Change& one : config::database_changes_to(others, {})) {
    candidate.timeouts.emplace_back(one.key, one.value);
    candidate.label += fmt::format(" {}={}", one.key, one.value);
  }
  for (const config::Change& one : config::database_changes_to(settings, {}))
    candidate.keys += (candidate.keys.empty() ? "" : ", ") + one.text();
  candidate.changes = settings.size();
  return candidate;
}

std::vector<Variation> Database::variations(const Candidate& candidate, const Study& study) const {
  std::vector<Variation> all;
  const std::vector<Values> changes = single_changes(candidate.settings.values, study);
  all.reserve(2 * changes.size());
  for (const Values& change : changes)
    all.push_back({{.values = changed(candidate.settings.values, change)}});
  // A change that removes another harm can still leave the former primary out.
  if (manager_of(candidate.settings.values, study) == config::Family::patroni &&
      !candidate.settings.values.contains(kRewind))
    for (const Values& change : changes)
      all.push_back({{.values = changed(changed(candidate.settings.values, change), {{kRewind, "true"}})}});
  return all;
}

std::optional<double> Database::tolerated(FaultKind kind, const Candidate& candidate,
                                          const Study& study) const {
  if (manager_of(candidate.settings.values, study) != config::Family::patroni) return {};
  const auto used = patroni_agent(candidate.settings.values).timers();
  // A pause can begin just before the key is renewed.
  return in_seconds(kind == FaultKind::pause ? used.ttl - used.loop_wait : used.retry_timeout);
}

/// A change of several keys comes after all its parts, so the first one that passes has no needless line.
std::vector<config::Parameters> database_changes(const Values& own, const Study& study) {
  std::vector<Values> repairs{{}}, all;
  Values guard;
  if (study.system == kPostgres) {
    const patroni::Patroni::Config agent = patroni_agent(own), usual;
    const double retry = in_seconds(agent.ttl - agent.loop_wait) / 2;
    repairs.push_back(least_legal_timers(own));
    repairs.push_back({{"patroni.retry-timeout", whole_seconds(std::max(retry, 3.0))}});
    repairs.push_back(patroni_timers(in_seconds(usual.loop_wait), in_seconds(usual.retry_timeout)));
    guard = {
        {kSync, "true"}, {kStrictSync, "false"}, {config::kSynchronousCommit, "true"}, {kNodeCount, "1"}};
  } else if (study.system == kRedis) {
    repairs = parts_of({{kQuorum, majority_of_arbiters(study)}, {kDownAfter, "30s"}});
    guard = {{kAppendOnly, "true"}, {kMinReplicas, fmt::to_string(study.members() / 2)}};
    guard.merge(repointing_at_once(study.members()));
  }
  std::ranges::copy(timers_for_goal(study), std::back_inserter(repairs));
  for (const Values& repair : repairs) {
    const Values repaired = changed(own, repair);
    if (study.system == kRedis) guard[kMaxLag] = lag_for_goal(repaired, study);
    std::vector<Values> guards = single_changes(repaired, study);
    guards.emplace(guards.begin());
    std::ranges::copy(parts_of(guard), std::back_inserter(guards));
    if (study.system == kPostgres)
      guards.push_back(changed({{config::kSynchronousCommit, "true"}}, beyond_own_zone(study)));
    for (Values& part : guards) {
      part.insert(repaired.begin(), repaired.end());
      if (Values one = config::without_defaults(part); one != own && !std::ranges::contains(all, one))
        all.push_back(std::move(one));
    }
  }
  std::ranges::stable_sort(all, {},
                           [&](const Values& one) { return config::database_changes_to(one, own).size(); });
  std::vector<config::Parameters> changes;
  changes.reserve(all.size());
  for (Values& one : all) changes.push_back({.values = std::move(one)});
  return changes;
}

std::vector<std::string> Database::lines(const Candidate& candidate, const Study& study) const {
  const auto [to, from] = from_unknown(candidate.settings.values, study);
  return config::database_lines(to, from);
}

KeyChanges Database::key_changes(const config::Parameters& to, const config::Parameters* from,
                                 const Study& study) const {
  const bool is_known = from != nullptr && manager_of(to.values, study) == manager_of(from->values, study);
  const auto [after, before] = is_known ? std::pair(to.values, from->values) : from_unknown(to.values, study);
  return {config::database_changes_to(after, before), product_of(to.values, study)};
}

std::vector<std::string> Database::changed_lines(const Candidate& to, const Candidate& from,
                                                 const Study& study) const {
  if (manager_of(to.settings.values, study) != manager_of(from.settings.values, study))
    return lines(to, study);
  return config::database_lines(to.settings.values, from.settings.values);
}

std::string Database::change(const Candidate& to, const Candidate& from, const Study& study) const {
  if (manager_of(to.settings.values, study) != manager_of(from.settings.values, study)) return to.label;
  std::vector<std::string> parts;
  for (const config::Change& one : config::database_changes_to(to.settings.values, from.settings.values))
    parts.push_back(one.text());
  return fmt::to_string(fmt::join(parts, ", "));
}

}  // namespace netsplit::advice
