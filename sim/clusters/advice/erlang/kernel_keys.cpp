// The terms of Erlang, and the keys of its kernel that a review may change.

#include <fmt/ranges.h>

#include <set>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/erlang/erlang.hpp"
#include "sim/clusters/config/defaults.hpp"

namespace netsplit::advice {
namespace {

constexpr const char* kAutoConnect = "beam.dist-auto-connect";

constexpr std::string_view kErlangEndingKeys[] = {"connected", "recovered", "disconnected",
                                                  "others-disconnected", "stays-disconnected"};
/// By Ending. No run of Erlang has a later one.
constexpr Text kErlangEndings[] = {
    {"all stay connected", "todos siguen conectados"},
    {"the node connects again", "el nodo vuelve a conectarse"},
    {"the node is disconnected", "el nodo queda desconectado"},
    {"healthy connections close too", "se cierran también conexiones que funcionaban"},
    {"the node stays disconnected", "el nodo sigue desconectado"}};
/// The same as clauses. The gap says whether it is certain.
constexpr Text kErlangConsequences[] = {
    {"all nodes stay connected", "todos los nodos siguen conectados"},
    {"the nodes connect again", "los nodos vuelven a conectarse"},
    {"that node {0:is|can be} disconnected", "ese nodo {0:queda|puede quedar} desconectado"},
    {"healthy connections {0:close|can close} too",
     "{0:se cierran|pueden cerrarse} también conexiones que funcionaban"},
    {"the nodes {0:stay|can stay} disconnected", "los nodos {0:siguen|pueden seguir} desconectados"}};
constexpr Text kCrashNoticed{"the others notice", "los demás lo notan"},
    kCrashUnnoticed{"nobody notices", "nadie lo nota"};
constexpr Text kErlangMissed[] = {
    {"a crash is noticed after about {}", "una caída tarda unos {} en notarse"},
    {"a pause of {} can disconnect a node", "una pausa de {} puede desconectar un nodo"},
    {"a cut of {} can disconnect a node", "un corte de {} puede desconectar un nodo"}};
constexpr Text kErlangAvailable[1] = {};

constexpr Terms kErlangTerms{
    .ending_keys = kErlangEndingKeys,
    .ranks = {},
    .trial = {"{0}", "{0}"},
    .keeps_in_pause = {"no connection is lost in a pause of {}",
                       "no se pierde ninguna conexión con una pausa de {}"},
    .keeps_in_cut = {"no connection is lost in a cut of {}",
                     "no se pierde ninguna conexión con un corte de {}"},
    .pause_kept = {"a pause that closes no connection", "una pausa que no cierra ninguna conexión"},
    .cut_kept = {"a cut that closes no connection", "un corte que no cierra ninguna conexión"},
    .beyond_limit = {"the node is disconnected", "el nodo queda desconectado"},
    .interrupts = {},
    .outage = {"after {}", "tras {}"},
    .endless_outage = {},
    .split_kinds = {},
    .missed = kErlangMissed,
    .repairs = {},
    .minutes_a_year = {},
    .untested = {"traffic, global names and Mnesia", "el tráfico, los nombres de global y Mnesia"},
    .unavailable = kErlangAvailable,
    .needs_operator =
        {"Erlang has no resolver: after a partition, both sides continue. Your application must handle that.",
         "Erlang no tiene resolutor: tras una partición siguen los dos lados. Su aplicación debe ocuparse de ello."},
    .settings_file = {"vm.args", "vm.args"},
    .timeout = "",
    .settings_key = "lines"};

constexpr Rules kErlangRules{.excuses_defaults = true,
                             .has_endless_faults = true,
                             .has_resolver = false,
                             .names_scenarios = true,
                             .refused_fields = kStorageFields,
                             .refusal = kNeedsDatabase};

}  // namespace

Erlang::Erlang() : Subject({kErlangTerms, kErlangRules, shipped_erlang_faults(), kMeshPlaceholders}) {}

UserText Erlang::ending(const Outcome& outcome, const Study&) const {
  if (outcome.left < outcome.members) return say(outcome.failover ? kCrashNoticed : kCrashUnnoticed);
  return say(kErlangEndings[static_cast<std::size_t>(outcome.ending)]);
}

UserText Erlang::consequence(const Outcome& outcome, bool is_certain, const Study&) const {
  if (outcome.left < outcome.members) return say(outcome.failover ? kCrashNoticed : kCrashUnnoticed);
  return say(kErlangConsequences[static_cast<std::size_t>(outcome.ending)], is_certain);
}

std::vector<UserText> Erlang::untested(const Advice&) const {
  constexpr Text kApplication{"Your application's traffic, its global names, and Mnesia.",
                              "El tráfico de su aplicación, sus nombres de global y Mnesia."};
  return {say(kApplication)};
}

Candidate Erlang::candidate(const batch::Configuration& configuration, const std::vector<std::string>&,
                            const Study&, const batch::Plan&) const {
  Candidate candidate;
  for (const std::string& set : configuration.overrides.sets)
    candidate.settings.values[parameter_of(set)] = set.substr(set.find('=') + 1);
  candidate.label = candidate.strategy = "Erlang";
  candidate.changes = candidate.settings.values.size();
  return candidate;
}

/// Turning prevent_overlapping_partitions off is no remedy: it can make the names of global differ.
std::vector<Variation> Erlang::variations(const Candidate& candidate, const Study& study) const {
  const auto usual = static_cast<std::int64_t>(config::default_seconds(config::kTickTime));
  const config::Parameters& own = candidate.settings;
  std::vector<Variation> all;
  if (own.values.contains(kAutoConnect)) all.push_back({config::with_value(own, kAutoConnect, "always")});
  for (const std::int64_t seconds :
       std::set<std::int64_t>{usual, 3 * (study.longest_pause / std::chrono::seconds{1})})
    if (static_cast<double>(seconds) > own.seconds(config::kTickTime))
      all.push_back({config::with_value(own, config::kTickTime, fmt::format("{}s", seconds))});
  return all;
}

KeyChanges Erlang::key_changes(const config::Parameters& to, const config::Parameters* from,
                               const Study&) const {
  const config::Settings file{{config::Family::erlang}, from != nullptr ? *from : config::Parameters{}};
  return {config::changes_to(to, file), file.product};
}

std::vector<std::string> Erlang::lines(const Candidate& candidate, const Study& study) const {
  return changed_lines(candidate, {}, study);
}

std::vector<std::string> Erlang::changed_lines(const Candidate& to, const Candidate& from,
                                               const Study& study) const {
  std::vector<std::string> flags;
  for (const config::Change& one : key_changes(to.settings, &from.settings, study).changes)
    flags.push_back(one.flag());
  return flags;
}

std::string Erlang::change(const Candidate& to, const Candidate& from, const Study&) const {
  return config::changes_text(to.settings, {{config::Family::erlang}, from.settings});
}

}  // namespace netsplit::advice
