#include "sim/clusters/advice/candidates.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "sim/batch/conditions.hpp"
#include "sim/batch/ranking.hpp"
#include "sim/clusters/config/product.hpp"
#include "sim/clusters/config/system_keys.hpp"

namespace netsplit::advice {
namespace {

/// Source: apache/pekko, cluster/sbr/SplitBrainResolverSettings.scala, allStrategyNames.
constexpr std::string_view kPekkoStrategies[] = {"keep-majority", "lease-majority", "static-quorum",
                                                 "keep-oldest", "down-all"};
constexpr std::string_view kDefaultStableAfter = "20s";

Availability availability_of(const batch::Configuration& c, const Study& study) {
  if (c.contestant.is_historical) return Availability::historical;
  if (c.is_left_to_operator) return Availability::needs_operator;
  if (std::ranges::count(kPekkoStrategies, c.contestant.strategy) == 0) return Availability::own;
  return c.contestant.strategy == "lease-majority" && !study.has_lease ? Availability::needs_lease
                                                                       : Availability::available;
}

/// `labels` and `conditions` end with an entry for each axis.
Candidate candidate_of(const batch::Configuration& c, const std::vector<std::string>& labels,
                       const std::vector<bool>& conditions, const Study& study, const batch::Plan& plan) {
  Candidate candidate;
  candidate.settings = {{std::string(kStrategyParameter), c.contestant.strategy},
                        {std::string(kStableAfterParameter), std::string(kDefaultStableAfter)}};
  for (const std::string& set : c.overrides.sets)
    candidate.settings[parameter_of(set)] = set.substr(set.find('=') + 1);
  candidate.strategy = batch::label_of_setting(candidate.settings.find(kStrategyParameter)->second);
  candidate.timeouts.emplace_back("stable-after", candidate.settings.find(kStableAfterParameter)->second);
  for (std::size_t a = 0; a < plan.axes.size(); ++a) {
    const std::string parameter = parameter_of(plan.axes[a].name);
    const std::string& label = labels[labels.size() - plan.axes.size() + a];
    if (parameter == kStrategyParameter) candidate.strategy = label;
    if (parameter == kStrategyParameter || conditions[conditions.size() - plan.axes.size() + a]) continue;
    if (parameter != kStableAfterParameter)
      candidate.timeouts.emplace_back(parameter.substr(parameter.find_last_of("./") + 1), label);
    if (parameter != kStableAfterParameter || !study.has_own_timeouts || label != kDefaultStableAfter)
      candidate.label += " " + label;
  }
  candidate.label.insert(0, candidate.strategy);
  candidate.availability = availability_of(c, study);
  candidate.changes = c.contestant.changes;
  return candidate;
}

std::string hocon_value(std::string_view key, const Json& value) {
  // "after(margin=6s)" is "6s" there.
  if (value.is_object() && !value.members().empty()) return hocon_value(key, value.members().front().value);
  if (value.is_boolean()) return value.boolean() ? "on" : "off";
  if (!value.is_string()) return to_json_text(value);
  if (key == "role")
    return json_quoted(value.text().starts_with("role ") ? value.text().substr(5)
                                                         : "<a role that only " + value.text() + " have>");
  const auto time = batch::time_of_label(value.text());
  if (!time) return value.text();
  if (time == Duration{0} && (key == "down-removal-margin" || key == "allow-weakly-up-members")) return "off";
  // HOCON has no unit "min".
  const std::int64_t ms = *time / std::chrono::milliseconds{1};
  return ms % 1000 == 0 ? fmt::format("{}s", ms / 1000) : fmt::format("{}ms", ms);
}

}  // namespace

std::string parameter_of(std::string_view setting) {
  const std::string_view name = setting.substr(0, setting.find('='));
  const std::string_view last = name.substr(name.find_last_of("./") + 1);
  if (last == "strategy" || last == "stable-after") return fmt::format("split-brain.{}", last);
  return std::string(name);
}

std::vector<Candidate> candidates_of(const Study& study, const batch::Prepared& prepared) {
  const auto labels = batch::row_labels(prepared, 0, Language::english);
  const std::vector<bool> conditions = batch::conditions_of(prepared);
  std::vector<Candidate> candidates;
  for (std::size_t i = 0; i < labels.size(); ++i) {
    Candidate made = candidate_of(prepared.configurations[i], labels[i], conditions, study, prepared.plan);
    auto known = std::ranges::find(candidates, made.label, &Candidate::label);
    if (known == candidates.end()) known = candidates.insert(known, std::move(made));
    known->configurations.push_back(i);
    for (std::size_t c = i; c < prepared.configurations.size() && known->warning.empty(); c += labels.size())
      // The spare nodes of a restart would count as members.
      if (!prepared.configurations[c].advice.empty() &&
          study.faults[study.trials[prepared.configurations[c].scenario].fault].kind != FaultKind::restart)
        known->warning = prepared.configurations[c].advice.front();
  }
  return candidates;
}

std::vector<std::string> configuration_lines(const Candidate& candidate, const Study& study) {
  const Json strategy = value_of_setting(candidate.settings.find(kStrategyParameter)->second);
  const bool has_settings =
      strategy.is_object() && strategy.members().size() == 1 && strategy.members().front().value.is_object();
  const std::string name = has_settings ? strategy.members().front().key : hocon_value("", strategy);
  const config::Product product = config::read_product(study.system);
  std::vector<std::string> lines{fmt::format("{}.cluster {{", product.root()), "  downing-provider-class =",
                                 fmt::format("    \"{}\"", product.resolver_class()),
                                 "  split-brain-resolver.active-strategy = " + name};
  if (has_settings)
    for (const JsonMember& setting : strategy.members().front().value.members())
      lines.push_back(fmt::format("  split-brain-resolver.{}.{} = {}", name, setting.key,
                                  hocon_value(setting.key, setting.value)));
  if (name == "lease-majority") {
    lines.emplace_back("  split-brain-resolver.lease-majority.lease-implementation =");
    lines.push_back(fmt::format("    \"{}.coordination.lease.kubernetes\"", product.root()));
  }
  for (const auto& [parameter, value] : candidate.settings)
    if (const auto key = cluster_key_of(parameter); key && parameter != kStrategyParameter)
      lines.push_back(fmt::format("  {} = {}", *key, hocon_value(*key, value_of_setting(value))));
  lines.emplace_back("}");
  return lines;
}

}  // namespace netsplit::advice
