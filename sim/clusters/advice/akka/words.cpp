// The terms of Akka, and the lines of its settings files.

#include <fmt/format.h>

#include <algorithm>

#include "sim/batch/ranking.hpp"
#include "sim/clusters/advice/akka/akka.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/clusters/config/system_keys.hpp"

namespace netsplit::advice {
namespace {

/// By Ending.
constexpr Text kEndingWords[] = {{"all stay", "siguen todos"},
                                 {"{0} left", "{0:queda|quedan} {0}"},
                                 {"{0} of {1} left", "{0:queda|quedan} {0} de {1}"},
                                 {"{0} left, cut off", "{0} {0:aislado|aislados}"},
                                 {"undecided", "sin decidir"},
                                 {"all stop", "paran todos"},
                                 {"two singletons", "dos instancias"},
                                 {"two clusters", "dos clústeres"}};

constexpr Text kUnavailableWords[] = {
    {},
    {"needs a lease service (--lease)", "falta el servicio (--lease)"},
    {"historical: not in Akka or Pekko", "histórica: no está en Akka ni en Pekko"},
    {"needs an operator", "necesita un operador"},
    {"not in Akka or Pekko", "no está en Akka ni en Pekko"}};

constexpr Terms kAkkaTerms{
    .endings = kEndingWords,
    .no_holder = {"no singleton", "sin instancia"},
    .failover = {"failover of the singleton", "relevo de la instancia única"},
    .minutes_a_year = {"Minutes a year without the singleton", "Minutos al año sin la instancia única"},
    .untested = {"other sizes, sharding, your data", "otros tamaños, sharding, sus datos"},
    .unavailable = kUnavailableWords,
    .needs_operator =
        {"No resolver is turned on. The singleton of a crashed member does not move until an operator downs that member, or until it restarts at the same address.",
         "No hay ningún resolutor activado. La instancia única de un miembro caído no se traslada hasta que un operador lo da de baja o se reinicia en la misma dirección."},
    .try_longer = {"Try a longer stable-after: --over stable-after=20s,45s,90s.",
                   "Pruebe un stable-after más largo: --over stable-after=20s,45s,90s."},
    .lease_passes =
        {" With a lease service at a site of its own, lease-majority passes. If you have one, add --lease.",
         " Con un servicio de concesiones en una sede aparte, lease-majority cumple. Si lo tiene, añada --lease."},
    .default_strategy = "keep-majority",
    .timeout = "stable-after",
    .settings_file = "application.conf"};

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

config::Settings as_file(const Candidate& candidate, const Study& study) {
  config::Settings file{config::read_product(study.system), parameters_of(candidate.settings)};
  file.discovery = study.restarts.discovery;
  return file;
}

}  // namespace

const Terms& Akka::terms() const { return kAkkaTerms; }

config::Parameters parameters_of(const Settings& settings) {
  config::Parameters parameters = config::split_choice(settings.find(kStrategyParameter)->second);
  for (const auto& [parameter, value] : settings)
    if (parameter != kStrategyParameter)
      parameters = config::with_value(std::move(parameters), parameter, value);
  return parameters;
}

Settings settings_of(const config::Parameters& parameters) {
  Settings settings;
  for (const std::string& set : parameters.sets(""))
    settings[parameter_of(set)] = set.substr(set.find('=') + 1);
  return settings;
}

std::vector<std::string> Akka::lines(const Candidate& candidate, const Study& study) const {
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
  Candidate plain = candidate;
  if (plain.settings.erase(config::kDiscovery) + plain.settings.erase(config::kMinReady) > 0)
    std::ranges::copy(changed_lines(candidate, plain, study), std::back_inserter(lines));
  return lines;
}

std::vector<std::string> Akka::changed_lines(const Candidate& to, const Candidate& from,
                                             const Study& study) const {
  const config::Settings file = as_file(from, study);
  std::vector<std::string> lines;
  for (config::Change& change : config::changes_to(parameters_of(to.settings), file)) {
    if (batch::time_of_label(change.value) > Duration{0})
      change.value = hocon_value(change.key, change.value);
    lines.push_back(change.line(file.product.root()));
  }
  return lines;
}

std::string Akka::change(const Candidate& to, const Candidate& from, const Study& study) const {
  return config::changes_text(parameters_of(to.settings), as_file(from, study));
}

std::string Akka::slowing_key(const Candidate& candidate) const {
  const config::Parameters own = parameters_of(candidate.settings);
  if (own.values.contains(config::kUseLease))
    return fmt::format("{} (heartbeat-timeout = {}s)", config::kUseLease,
                       own.seconds("singleton.lease-heartbeat-timeout", 120));
  const std::pair<const char*, double> usual[] = {
      {"split-brain.down-removal-margin", own.seconds(config::kStableAfter, 20)},
      {"phi-accrual.acceptable-heartbeat-pause", 3}};
  for (const auto& [parameter, seconds] : usual)
    if (own.seconds(parameter, 0) > seconds)
      return config::Change{parameter, own.values.at(parameter)}.text();
  return "";
}

}  // namespace netsplit::advice
