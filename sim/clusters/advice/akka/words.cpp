// The terms of Akka, and the lines of its settings files.

#include <fmt/format.h>

#include <fmt/ranges.h>
#include <algorithm>

#include "sim/base/say.hpp"
#include "sim/batch/ranking.hpp"
#include "sim/clusters/advice/akka/akka.hpp"
#include "sim/clusters/advice/rule.hpp"
#include "sim/clusters/advice/wording.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/config/defaults.hpp"
#include "sim/clusters/config/discovery.hpp"
#include "sim/clusters/config/system_keys.hpp"

namespace netsplit::advice {
namespace {

/// By Ending. The gaps are the members that are left, and all members.
constexpr Text kEndingWords[] = {{"all stay", "siguen todos"},
                                 {"{0} left", "{0:queda|quedan} {0}"},
                                 {"{0} of {1} left", "{0:queda|quedan} {0} de {1}"},
                                 {"{0} left, cut off", "{0} {0:aislado|aislados}"},
                                 {"undecided", "sin decidir"},
                                 {"all stop", "paran todos"},
                                 {"two singletons", "dos instancias"},
                                 {"two clusters", "dos clústeres"}};

/// The same as clauses. The third gap says whether it is certain.
constexpr Text kAkkaConsequences[] = {
    {"all members stay", "siguen todos los miembros"},
    {"{0} of the {1} members {0:continues|continue}", "{0:sigue|siguen} {0} de los {1} miembros"},
    {"the cluster {2:shrinks|can shrink} to {0} of its {1} members",
     "el clúster {2:se reduce|puede reducirse} a {0} de sus {1} miembros"},
    {"the surviving members {2:are|can be} out of the clients' reach",
     "los miembros que sobreviven {2:quedan|pueden quedar} fuera del alcance de los clientes"},
    {"the cluster {2:waits|can wait} until an operator acts",
     "el clúster {2:se queda|puede quedarse} esperando a que intervenga un operador"},
    {"the whole cluster {2:stops|can stop}", "{2:se detiene|puede detenerse} todo el clúster"},
    {"two singletons {2:run|can run} at once",
     "{2:se ejecutan|pueden ejecutarse} dos copias de la instancia única a la vez"},
    {"the cluster {2:splits|can split} into two clusters",
     "el clúster {2:se divide|puede dividirse} en dos clústeres"}};
constexpr Text kStaysOneCluster{"the members remain one cluster",
                                "los miembros siguen formando un solo clúster"},
    kHolderIsMissing{"the singleton {2:does|may} not start again",
                     "la instancia única {2:no vuelve|puede no volver} a arrancar"};

constexpr Text kUnavailableWords[] = {{},
                                      {"it needs a lease service", "necesita un servicio de concesiones"},
                                      {"Akka and Pekko no longer have it", "Akka y Pekko ya no lo incluyen"},
                                      {"it needs an operator", "necesita un operador"},
                                      {"Akka and Pekko do not have it", "Akka y Pekko no lo incluyen"}};

constexpr Text kNeedsStrategies{"Try the other strategies: leave out --strategies.",
                                "Pruebe las demás estrategias: quite --strategies."};
constexpr Text kNeedsSize{
    "That happens with {0} members, and with no other tested size. Keep at least {1}: {2}.",
    "Ocurre con {0} miembros, y con ningún otro tamaño probado. Mantenga al menos {1}: {2}."};
constexpr Text kNeedsRole{"The cluster needs a role with at least three members that stay.",
                          "El clúster necesita un rol con al menos tres miembros que permanezcan."};
constexpr Text kNeedsMember{"The cluster needs a third node.", "El clúster necesita un tercer nodo."};
constexpr Text kNeedsSite{
    "The cluster needs a third site, so that every site has fewer than half of the members.",
    "El clúster necesita una tercera sede, de modo que cada una tenga menos de la mitad de los miembros."};
constexpr Text kNeedsSpread{"Move members until every zone has fewer than half of them.",
                            "Traslade miembros hasta que cada zona tenga menos de la mitad."};
constexpr Text kNeedsMore{
    "The cluster needs another member or zone, so that every zone can have fewer than half of the members.",
    "El clúster necesita otro miembro u otra zona, para que cada zona pueda tener menos de la mitad de los miembros."};
constexpr Text kMoveLease{
    " The lease service fails with its zone. To try it at a site of its own, use --lease instead of --lease-zone.",
    " El servicio de concesiones cae con su zona. Para probarlo en una sede aparte, use --lease en vez de --lease-zone."};

constexpr Text kEntityTwice{"an entity twice", "una entidad duplicada"},
    kEntityRunsTwice{"an entity {2:runs|can run} on two members at once",
                     "una entidad {2:se ejecuta|puede ejecutarse} en dos miembros a la vez"},
    kSplitFor{"{} for {} in the worst run", "{} durante {} en la peor ejecución"},
    kSplitStays{"{} for good", "{} de forma permanente"};
constexpr Text kUntestedData{"Other sizes, and your application's data.",
                             "Otros tamaños y los datos de su aplicación."};
constexpr Text kOneCluster{"one cluster", "un clúster"};
constexpr Text kUntestedRestarts{
    "Restarts during a partition. A restarted seed node can found a second cluster.",
    "Reinicios durante una partición. Un nodo semilla reiniciado puede fundar otro clúster."};
constexpr Text kUntestedRest{"Other sizes, sharding, and your application's data.",
                             "Otros tamaños, sharding y los datos de su aplicación."};
constexpr Text kUntestedDefault{"{}, which is the default strategy.",
                                "{}, que es la estrategia por defecto."};
constexpr Text kNoHolder{"no singleton", "sin instancia"},
    kTryLonger{"Try a longer stable-after{}.", "Pruebe un stable-after más largo{}."},
    kLeasePasses{
        " With a lease service at a site of its own, lease-majority passes. If you have one, {}.",
        " Con un servicio de concesiones en una sede aparte, lease-majority cumple. Si lo tiene, {}."};
constexpr std::string_view kDefaultStrategy = "keep-majority";
constexpr std::string_view kEndingKeys[] = {"all-stay",  "some-left", "few-left",       "cut-off",
                                            "undecided", "all-stop",  "two-singletons", "two-clusters"};
constexpr Text kRankWords[] = {{"no member is lost", "no se pierde ningún miembro"},
                               {"members left · failover time", "miembros que quedan · tiempo de relevo"},
                               {"few are left, cut off or undecided", "quedan pocos, aislados o sin decidir"},
                               {"the whole cluster stops", "se detiene todo el clúster"},
                               {"split brain", "cerebro dividido"}};
constexpr Text kMissed[] = {{"a failover takes up to {}", "un relevo tarda hasta {}"},
                            {"a pause of {} can cost a member", "una pausa de {} puede costar un miembro"},
                            {"a cut of {} can cost members", "un corte de {} puede costar miembros"}};

constexpr Text kAkkaSplitKinds[] = {
    {}, {"two singletons", "dos instancias"}, {"two clusters", "dos clústeres"}};

constexpr Terms kAkkaTerms{
    .ending_keys = kEndingKeys,
    .ranks = kRankWords,
    .trial = {"{0}. The fault hits {1}. The oldest member is {2}.",
              "{0}. El fallo afecta a «{1}». El miembro más antiguo es «{2}»."},
    .keeps_in_pause = {"all members survive a pause of {}", "ningún miembro se pierde con una pausa de {}"},
    .keeps_in_cut = {"all members survive a cut of {}", "ningún miembro se pierde con un corte de {}"},
    .pause_kept = {"a pause that all members survive", "una pausa que resisten todos los miembros"},
    .cut_kept = {"a cut that all members survive", "un corte que resisten todos los miembros"},
    .beyond_limit = {"members can be lost", "pueden perderse miembros"},
    .interrupts = {"{}, but the singleton can be out of reach for {}",
                   "{}, pero la instancia única puede quedar inaccesible durante {}"},
    .outage = {"outage of {}", "parada de {}"},
    .endless_outage = {"outage until repaired", "parada hasta la reparación"},
    .split_kinds = kAkkaSplitKinds,
    .missed = kMissed,
    .repairs = {"Stopped members are restarted. A full stop lasts {0}, and a partition {1}",
                "Los miembros parados se reinician. Una parada total dura {0}, y una partición, {1}"},
    .minutes_a_year = {"Minutes a year without the singleton", "Minutos al año sin la instancia única"},
    .untested = {"other sizes, sharding and your data", "otros tamaños, el sharding y sus datos"},
    .unavailable = kUnavailableWords,
    .needs_operator =
        {"No resolver is turned on. The singleton of a crashed member does not move until an operator downs that member, or until it restarts at the same address.",
         "No hay ningún resolutor activado. La instancia única de un miembro caído no se traslada hasta que un operador dé de baja a ese miembro, o hasta que este se reinicie en la misma dirección."},
    .settings_file = {"application.conf", "application.conf"},
    .timeout = "stable-after",
    .settings_key = "application.conf"};

constexpr Terms kShardedTerms = [] {
  Terms terms = kAkkaTerms;
  terms.interrupts = {"{}, but {} of requests can fail", "{}, pero pueden fallar {} de peticiones"};
  terms.minutes_a_year = {"Minutes a year of failed requests", "Minutos al año de peticiones fallidas"};
  terms.untested = {"other sizes and your data", "otros tamaños y sus datos"};
  return terms;
}();

constexpr Rules kAkkaRules{.has_pause_limit = true,
                           .excuses_defaults = true,
                           .has_one_timeout = true,
                           .has_endless_faults = true,
                           .expects_no_stop = R"(/expect/-={"finally":"not nobody-serves"})",
                           .has_membership = true,
                           .refused_fields = kStorageFields,
                           .refusal = kNeedsDatabase};

UserText with_split_time(const UserText& harm, const Outcome& outcome) {
  if (outcome.split == SplitTime{}) return harm;
  return say(outcome.split.is_lasting ? kSplitStays : kSplitFor, harm,
             Wording::split_time(outcome.split.seconds));
}

bool has_default_strategy(const Advice& advice) {
  return std::ranges::any_of(advice.rows, [&](const Assessment& row) {
    return !row.candidate.is_variation && row.candidate.strategy == kDefaultStrategy;
  });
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

config::Settings as_file(const Candidate& candidate, const Study& study) {
  config::Settings file{config::read_product(study.system), candidate.settings};
  file.discovery = study.restarts.discovery;
  file.has_workload = !study.restarts.is_workload_assumed;
  return file;
}

}  // namespace

Akka::Akka() : Subject({kAkkaTerms, kAkkaRules, shipped_faults(), kNodePlaceholders}) {}
const Terms& Akka::terms_for(const Study& study) const {
  return study.has_sharding ? kShardedTerms : kAkkaTerms;
}

std::vector<std::string> Akka::lines(const Candidate& candidate, const Study& study) const {
  const Json strategy = value_of_setting(candidate.settings.strategy_value(""));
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
  for (const auto& [parameter, value] : candidate.settings.by_parameter())
    if (const auto key = cluster_key_of(parameter); key && parameter != kStrategyParameter)
      lines.push_back(fmt::format("  {} = {}", *key, hocon_value(*key, value_of_setting(value))));
  lines.emplace_back("}");
  Candidate plain = candidate;
  if (plain.settings.values.erase(config::kDiscovery) + plain.settings.values.erase(config::kPreStop) > 0)
    std::ranges::copy(changed_lines(candidate, plain, study), std::back_inserter(lines));
  return lines;
}

std::vector<std::string> Akka::changed_lines(const Candidate& to, const Candidate& from,
                                             const Study& study) const {
  const config::Settings file = as_file(from, study);
  std::vector<std::string> lines;
  for (config::Change& change : config::changes_to(to.settings, file)) {
    if (batch::time_of_label(change.value) > Duration{0})
      change.value = hocon_value(change.key, change.value);
    lines.push_back(change.line(file.product.root()));
  }
  return lines;
}

KeyChanges Akka::key_changes(const config::Parameters& to, const config::Parameters* from,
                             const Study& study) const {
  Candidate present;
  present.settings = from != nullptr ? *from : config::Parameters{"none"};
  const config::Settings file = as_file(present, study);
  return {config::changes_to(to, file), file.product};
}

std::string Akka::change(const Candidate& to, const Candidate& from, const Study& study) const {
  return config::changes_text(to.settings, as_file(from, study));
}

std::string Akka::slowing_key(const Candidate& candidate) const {
  const config::Parameters& own = candidate.settings;
  if (own.values.contains(config::kUseLease))
    return fmt::format("{} (heartbeat-timeout = {}s)", config::kUseLease,
                       own.seconds("singleton.lease-heartbeat-timeout"));
  constexpr const char* kPause = "phi-accrual.acceptable-heartbeat-pause";
  const std::pair<const char*, double> usual[] = {
      {"split-brain.down-removal-margin", own.seconds(config::kStableAfter)},
      {kPause, config::default_seconds(kPause)}};
  for (const auto& [parameter, seconds] : usual)
    if (own.seconds(parameter, 0) > seconds)
      return config::Change{parameter, own.values.at(parameter)}.text();
  return "";
}

UserText Akka::ending(const Outcome& outcome, const Study& study) const {
  if (outcome.is_in_pods && outcome.ending == Ending::unharmed) return say(kOneCluster);
  if (outcome.ending == Ending::stalled && outcome.lacks_only_holder) return say(kNoHolder);
  if (outcome.doubles_entity) return say(kEntityTwice);
  // In a range of sizes, the number that is left needs the size.
  const bool needs_size =
      outcome.ending == Ending::recovered && !study.trials.empty() && study.trials.front().size > 0;
  return say(kEndingWords[static_cast<std::size_t>(needs_size ? Ending::degraded : outcome.ending)],
             outcome.left, outcome.members);
}

UserText Akka::consequence(const Outcome& outcome, bool is_certain, const Study&) const {
  Text clause = kAkkaConsequences[static_cast<std::size_t>(outcome.ending)];
  if (outcome.is_in_pods && outcome.ending == Ending::unharmed) clause = kStaysOneCluster;
  if (outcome.ending == Ending::stalled && outcome.lacks_only_holder) clause = kHolderIsMissing;
  if (outcome.doubles_entity) clause = kEntityRunsTwice;
  return with_split_time(say(clause, outcome.left, outcome.members, is_certain), outcome);
}

UserText Akka::harm(const Outcome& outcome, const Study& study) const {
  constexpr Text kNeedsOperator{"needs an operator", "hace falta un operador"},
      kOutOfReach{"the survivors are out of reach", "los supervivientes quedan inaccesibles"};
  if (outcome.ending == Ending::stalled && !outcome.lacks_only_holder) return say(kNeedsOperator);
  if (outcome.ending == Ending::impaired) return say(kOutOfReach);
  if (outcome.ending != Ending::recovered) return with_split_time(ending(outcome, study), outcome);
  return say(kEndingWords[static_cast<std::size_t>(Ending::degraded)], outcome.left, outcome.members);
}

std::string Akka::needs(const Advice& advice, Language language) const {
  const Assessment& focus = advice.rows[advice.focus];
  const std::vector<std::size_t>& zones = advice.study.zones;
  const std::size_t members = advice.study.members();
  const config::FieldNames& names = advice.study.names;
  const bool can_vary = names.has(Field::over) && !advice.is_review();
  std::string text;
  if (!has_default_strategy(advice)) text = kNeedsStrategies.in(language);
  else if (advice.finding == Finding::unsafe)
    text = format(language, kTryLonger, can_vary ? ": --over stable-after=20s,45s,90s" : "");
  else if (const std::size_t size = focus.fragile_sizes.empty() ? 0 : *focus.fragile_sizes.rbegin();
           size > 0 && size < members)
    text = format(language, kNeedsSize, fmt::to_string(fmt::join(focus.fragile_sizes, ", ")), size + 1,
                  names.with_value(Field::nodes, fmt::format("{}..{}", size + 1, members)));
  else if (focus.single_point && !advice.study.faults[focus.single_point->fault].role.empty())
    text = kNeedsRole.in(language);
  else if (members == 2 && zones.size() == 1) text = kNeedsMember.in(language);
  else if (zones.size() == 2) text = kNeedsSite.in(language);
  else if (zones.size() > 2 && 2 * std::ranges::max(zones) >= members)
    text = (zones.size() * ((members - 1) / 2) < members ? kNeedsMore : kNeedsSpread).in(language);
  const auto passes_with_lease = [](const Assessment& row) {
    return row.has_cost && row.passes() && row.candidate.availability == Availability::needs_lease;
  };
  if (std::ranges::any_of(advice.rows, passes_with_lease))
    text += format(language, kLeasePasses, names.instruction(Field::lease));
  if (advice.study.is_lease_in_zone && advice.finding == Finding::single_point)
    text += kMoveLease.in(language);
  return text;
}

std::vector<UserText> Akka::untested(const Advice& advice) const {
  std::vector<UserText> lines{say(advice.study.has_sharding ? kUntestedData : kUntestedRest)};
  if (!std::ranges::contains(advice.study.faults, FaultKind::restart, &Fault::kind))
    lines.insert(lines.begin(), say(kUntestedRestarts));
  if (!has_default_strategy(advice)) lines.push_back(say(kUntestedDefault, kDefaultStrategy));
  return lines;
}

}  // namespace netsplit::advice
