// The settings of Akka that compete in a study, and the changes that may remove a risk.

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "sim/base/parse_number.hpp"
#include "sim/base/say.hpp"
#include "sim/batch/ranking.hpp"
#include "sim/clusters/advice/akka/akka.hpp"
#include "sim/clusters/advice/study_plan.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/config/defaults.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/protocols/split_brain/any_strategy.hpp"

namespace netsplit::advice {
namespace {

/// Source: apache/pekko, cluster/sbr/SplitBrainResolverSettings.scala, allStrategyNames.
constexpr std::string_view kPekkoStrategies[] = {"keep-majority", "lease-majority", "static-quorum",
                                                 "keep-oldest", "down-all"};
/// A stable-after for clusters with long pauses. Unit: seconds.
constexpr std::int64_t kPatientSeconds = 45;

Availability availability_of(const batch::Configuration& c, const Study& study) {
  if (c.contestant.is_historical) return Availability::historical;
  if (c.is_left_to_operator) return Availability::needs_operator;
  if (!std::ranges::contains(kPekkoStrategies, c.contestant.strategy)) return Availability::own;
  return c.contestant.strategy == "lease-majority" && !study.has_lease ? Availability::needs_lease
                                                                       : Availability::available;
}

/// application.conf has "role=core" where a scenario has the node set "role core".
std::string with_role_set(std::string strategy, const Cluster& cluster) {
  constexpr std::string_view kRole = "role=";
  if (!strategy.contains(kRole)) return strategy;
  const std::size_t at = strategy.find(kRole) + kRole.size();
  if (!cluster.model.with_role(strategy.substr(at, strategy.find_first_of(",)", at) - at)).empty())
    strategy.insert(at, "role ");
  return strategy;
}

/// Expands "all" to the strategies that need no further settings, and makes the oldest member the referee.
std::vector<std::string> strategy_values(const Cluster& cluster, const std::vector<std::string>& asked) {
  std::vector<std::string> values;
  for (const std::string& value : asked) {
    if (value != batch::kAllAlternativesWord && value != batch::kAllAlternatives) {
      values.push_back(with_role_set(value, cluster));
      continue;
    }
    for (const std::string& name : clusters::strategy_choices(cluster.programs)) {
      Problems needs;
      if (std::ranges::contains(clusters::strategy_names(cluster.programs), name))
        clusters::choose_strategy(name, {}, cluster.model.live, needs, cluster.programs);
      if (!needs.has_errors()) values.push_back(name);
    }
  }
  std::ranges::replace(
      values, std::string("keep-referee"),
      fmt::format("keep-referee(address={})", cluster.model.members[cluster.model.oldest].name));
  return values;
}

/// Whether every zone has fewer than half of these members.
bool is_spread(const NodeSet& members, const Cluster& cluster) {
  return std::ranges::all_of(cluster.zones, [&](const Zone& zone) {
    return 2 * set_difference(members, zone.members).size() > members.size();
  });
}

/// The strategies of Pekko, and the program's own ones. If a zone is too large, a role may be spread better.
std::vector<std::string> current_strategies(const Cluster& cluster) {
  std::vector<std::string> values = strategy_values(cluster, {"all"});
  for (const AnyStrategy& strategy : resolver_choices(cluster.programs))
    if (strategy.about().is_historical || !strategy.decide())
      std::erase_if(values, [&](const std::string& value) {
        return value.substr(0, value.find('(')) == strategy.name();
      });
  const std::vector<std::string> roles = cluster.model.telling_roles();
  const auto spread = std::ranges::find_if(
      roles, [&](const std::string& role) { return is_spread(cluster.model.with_role(role), cluster); });
  if (spread != roles.end() && !is_spread(cluster.model.everybody(), cluster))
    values.push_back(fmt::format("keep-majority(role=role {})", *spread));
  return values;
}

/// When TCP on Linux first retransmits after a cut of that many seconds.
double retransmission_after(double cut) {
  constexpr double kFirstTimeout = 0.21, kLongestTimeout = 120;
  double at = kFirstTimeout;
  while (at < cut + 1) at += std::min(at + kFirstTimeout, kLongestTimeout);
  return at;
}

void add_discoveries(const config::Parameters& own, const Study& study, std::vector<Variation>& all) {
  const auto changed = own.values.find(config::kDiscovery);
  config::Parameters now =
      config::split_choice(changed == own.values.end() ? study.restarts.discovery : changed->second);
  const auto add = [&](const config::Parameters& discovery, bool is_repair) {
    if (discovery != now)
      all.push_back({config::with_value(own, config::kDiscovery, discovery.strategy_value("")), is_repair});
  };
  if (now.strategy == config::kSeedNodes) return add({config::kBootstrap}, false);
  now.strategy = config::kBootstrap;
  config::Parameters careful = now, other = now;
  careful.of_strategy.erase("contact-with-all-contact-points");
  std::erase_if(careful.of_strategy, [](const auto& setting) {
    return setting.first == "required-contact-point-nr" && parse_number<int>(setting.second) == 1;
  });
  add(careful, true);
  add({config::kBootstrap}, false);
  other.of_strategy["new-cluster-enabled"] = "off";
  add(other, false);
}

/// Adds the axis of the strategies, unless the plan sets one, and expands "all" in it.
void add_strategies(const Cluster& cluster, const std::vector<std::string>& unless_given, batch::Plan& plan) {
  if (!mentions(plan, kStrategyParameter))
    plan.axes.push_back({std::string(kStrategyParameter), unless_given});
  for (batch::Axis& axis : plan.axes)
    if (axis.name == kStrategyParameter) axis.values = strategy_values(cluster, axis.values);
}

}  // namespace

/// These are estimates. Only the runs decide.
std::vector<std::int64_t> stable_after_seconds(const Cluster& cluster) {
  const auto least_for = [](std::size_t members) {
    return least_stable_after(static_cast<std::uint32_t>(members)) / std::chrono::seconds{1};
  };
  // Only a fast failover justifies a value that is too short for a rollout.
  const std::int64_t least =
      least_for(cluster.size() + (cluster.goal.contains(Demand::failover) ? 0 : cluster.surge));
  std::set<std::int64_t> times{least, least_for(cluster.size() + cluster.surge),
                               static_cast<std::int64_t>(config::default_seconds(config::kStableAfter)),
                               kPatientSeconds};
  const auto add = [&](double seconds) { times.insert(std::max(least, static_cast<std::int64_t>(seconds))); };
  const auto add_rounded = [&](double seconds) {
    if (seconds > static_cast<double>(least)) add(5 * std::ceil(seconds / 5));
  };
  for (const auto& [demand, time] : cluster.goal) {
    const double seconds = in_seconds(time);
    if (demand == Demand::pause) add_rounded(seconds);
    // Detection takes 3 s or more.
    if (demand == Demand::cut) add_rounded(retransmission_after(seconds) - 1);
    // A failover takes stable-after, an equal margin, and 6 to 10 s for detection and gossip.
    if (demand == Demand::failover && (seconds < 50 || cluster.goal.size() > 1))
      for (const double rest : {6, 8, 10}) add((seconds - rest) / 2);
  }
  return {times.begin(), times.end()};
}

void Akka::add_axes(const Cluster& cluster, Study& study, batch::Plan& plan) const {
  if (!mentions(plan, kTransportParameter) && !mentions(plan, "membership.lane"))
    study.transport = say(kAssumedTransport);
  study.has_own_timeouts = !mentions(plan, kStableAfterParameter);
  std::vector<std::string> strategies = current_strategies(cluster);
  for (const std::string& role : study.lasting_roles)
    if (const std::string value = fmt::format("keep-majority(role=role {})", role);
        !cluster.expendable.empty() && !std::ranges::contains(strategies, value))
      strategies.push_back(value);
  add_strategies(cluster, strategies, plan);
  // The quorum does not grow in a rollout.
  for (batch::Axis& axis : plan.axes)
    if (parameter_of(axis.name) == kStrategyParameter)
      std::ranges::replace(axis.values, std::string("static-quorum"),
                           fmt::format("static-quorum(quorum-size={})", cluster.size() / 2 + 1));
  if (!study.has_own_timeouts) return;
  plan.axes.push_back({"stable-after", {}});
  for (const std::int64_t seconds : stable_after_seconds(cluster))
    plan.axes.back().values.push_back(fmt::format("{}s", seconds));
}

Candidate Akka::candidate(const batch::Configuration& configuration, const std::vector<std::string>& labels,
                          const Study& study, const batch::Plan& plan) const {
  Candidate candidate;
  candidate.settings = config::split_choice(configuration.contestant.strategy);
  for (const std::string& set : configuration.overrides.sets)
    candidate.settings = with_set(std::move(candidate.settings), set);
  candidate.strategy = batch::label_of_setting(candidate.settings.strategy_value(""));
  candidate.timeouts.emplace_back("stable-after", candidate.settings.text(kStableAfterParameter));
  for (std::size_t a = 0; a < plan.axes.size(); ++a) {
    const std::string parameter = parameter_of(plan.axes[a].name);
    const std::string& label = labels[a];
    if (parameter == kStrategyParameter) candidate.strategy = label;
    if (parameter == kStrategyParameter || label.empty()) continue;
    if (parameter != kStableAfterParameter)
      candidate.timeouts.emplace_back(parameter.substr(parameter.find_last_of("./") + 1), label);
    if (parameter != kStableAfterParameter || !study.has_own_timeouts ||
        label != config::default_of(parameter))
      candidate.label += " " + label;
  }
  candidate.label.insert(0, candidate.strategy);
  candidate.availability = availability_of(configuration, study);
  candidate.changes = configuration.contestant.changes;
  return candidate;
}

/// The manual's table gives stable-after for the usual size of a cluster.
std::size_t Akka::passing_warnings(const Candidate& candidate, const Trial& trial, const Study& study) const {
  const auto time = batch::time_of_label(candidate.settings.text(kStableAfterParameter));
  const auto is_enough_for = [&](std::size_t members) {
    return time >= least_stable_after(static_cast<std::uint32_t>(members));
  };
  return is_enough_for(trial.size > 0 ? trial.size : study.members()) && !is_enough_for(trial.members) ? 1
                                                                                                       : 0;
}

std::vector<Variation> Akka::variations(const Candidate& candidate, const Study& study) const {
  const config::Parameters& own = candidate.settings;
  if (candidate.availability > Availability::needs_lease) return {};
  std::vector<Variation> all;
  const double stable_after =
      in_seconds(batch::time_of_label(own.text(kStableAfterParameter)).value_or(Duration{0}));
  if (study.restarts.keeps_addresses) {
    const double margin = std::max(stable_after, own.seconds("split-brain.down-removal-margin", 0));
    all.push_back({config::with_value(own, config::kPreStop, fmt::format("{}s", std::ceil(margin))), true});
  }
  for (const std::string& role : study.lasting_roles)
    all.push_back({{"keep-majority", {{"role", "role " + role}}, own.values}});
  if (stable_after < kPatientSeconds) {
    const std::string longer = fmt::format("{}s", kPatientSeconds);
    const config::Parameters patient = config::with_value(own, config::kStableAfter, longer);
    all.push_back({patient});
    if (study.restarts.keeps_addresses)
      all.push_back({config::with_value(patient, config::kPreStop, longer)});
  }
  add_discoveries(own, study, all);
  all.push_back({config::with_strategy(own, "lease-majority")});
  return all;
}

}  // namespace netsplit::advice
