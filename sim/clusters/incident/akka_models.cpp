#include "sim/clusters/incident/akka_models.hpp"

#include <algorithm>
#include <cmath>

#include "sim/base/say.hpp"
#include "sim/clusters/config/akka_keys.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/config/defaults.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kLogsWin{"The logs state {} = {}. That overrides the settings file.",
                        "Los registros indican {} = {}, que prevalece sobre el archivo de ajustes."};
constexpr Text kGuessedStrategy{"The strategy is {}. No line states it",
                                "La estrategia es {}. Ninguna línea la indica"};
constexpr Text kNoDowningLogged{"No resolver downs members. No line shows one",
                                "Ningún resolutor da de baja a los miembros. Ninguna línea muestra uno"};
constexpr Text kGuessedWait{"{} is {}. No line states it, but the times allow it",
                            "{} vale {}. Ninguna línea lo indica, pero las horas lo permiten"};
constexpr Text kGuessedOldest{"{} is the oldest member, or the referee. No line states it.",
                              "«{}» es el miembro más antiguo, o el árbitro. Ninguna línea lo indica."};
constexpr Text kAllHaveRole{"All members have the role of the strategy.",
                            "Todos los miembros tienen el rol de la estrategia."};

constexpr const char* kWatchers = "membership.monitored-by-nr-of-members";

/// Returns the seconds from the last change of reachability to the first downing.
std::optional<double> logged_wait(const Incident& incident) {
  std::optional<double> change;
  for (const Observation& o : incident.seen) {
    if (o.kind == Kind::auto_downs) {
      for (const Observation& earlier : incident.seen)
        if (earlier.kind == Kind::unreachable && earlier.peer == o.peer && !earlier.is_record &&
            earlier.time <= o.time)
          change = earlier.time;
      return change ? std::optional(std::round(o.time - *change)) : std::nullopt;
    }
    if (o.kind == Kind::decision)
      return change && !incident.has(Kind::instability) &&
                     o.decision != Decision::down_self_quarantined_by_remote
                 ? std::optional(std::max(1.0, std::round(o.time - *change - 0.3)))
                 : std::nullopt;
    if ((o.kind == Kind::unreachable && !o.is_record) || o.kind == Kind::reachable) change = o.time;
  }
  return {};
}

/// Applies the settings that lines state. Returns them.
config::Values apply_logged(const Incident& incident, const logs::Logs& logs, bool has_file, Model& model) {
  config::Values stated;
  for (const logs::Event& event : logs.events)
    for (const auto& [parameter, value] : event.settings)
      if (event.time <= incident.period.from ||
          (event.time <= incident.period.until && !stated.contains(parameter)))
        stated[parameter] = value;
  // A line has the time that "on" stands for.
  const config::Parameters logged{.values = stated};
  if (const char* unstable = "split-brain.down-all-when-unstable";
      logged.seconds(unstable, 0) == std::max(4.0, logged.seconds(config::kStableAfter) * 0.75))
    stated[unstable] =
        model.parameters.seconds(unstable, 0) == logged.seconds(unstable, 0) ? stated[unstable] : "on";
  for (const auto& [parameter, value] : stated) {
    const auto changed = parameter.ends_with(".strategy")
                             ? config::with_strategy(model.parameters, value)
                             : config::with_value(model.parameters, parameter, value);
    if (has_file && changed != model.parameters)
      model.assumed.push_back(say(kLogsWin, parameter.substr(parameter.find('.') + 1), value));
    model.parameters = changed;
  }
  return stated;
}

/// Returns the strategies that could have written these lines.
std::vector<std::string> possible_strategies(const Incident& incident, const logs::Logs& logs) {
  if (incident.has(Kind::auto_downs)) return {"auto-down"};
  if (incident.has(Kind::lease_won) || incident.has(Kind::lease_lost) ||
      std::ranges::any_of(incident.seen,
                          [](const Observation& o) { return o.decision && wants_lease(*o.decision); }))
    return {"lease-majority"};
  if (incident.has(Kind::decision) || incident.has(Kind::resolver_waits))
    return {"keep-majority", "keep-oldest", "static-quorum", "down-all"};
  if (std::ranges::any_of(logs.events, [](const logs::Event& e) { return logs::is_of_resolver(e.kind); }))
    return {"keep-majority"};
  return {"none", "keep-majority"};
}

std::vector<Model> with_guessed_strategies(const Model& known, const Incident& incident,
                                           const logs::Logs& logs) {
  std::vector<Model> models;
  for (const std::string& strategy : possible_strategies(incident, logs)) {
    Model& model = models.emplace_back(known);
    model.parameters = config::with_strategy(known.parameters, strategy);
    if (strategy != "auto-down")
      model.guessed.push_back(strategy == "none" ? say(kNoDowningLogged) : say(kGuessedStrategy, strategy));
  }
  return models;
}

/// Adds the model with the waiting time that the lines suggest, and with the default if that may differ.
void add_guessed_waits(Model model, const Incident& incident, std::vector<Model>& models) {
  const auto wait = logged_wait(incident);
  const bool is_auto_down = model.parameters.strategy == "auto-down";
  if (!is_auto_down) models.push_back(model);
  if (!is_auto_down && (!wait || std::abs(*wait - config::default_seconds(config::kStableAfter)) <= 1))
    return;
  const std::string value = fmt::format("{}s", wait.value_or(10));
  (is_auto_down ? model.parameters.of_strategy[std::string(config::kAutoDownKey)]
                : model.parameters.values[config::kStableAfter]) = value;
  model.guessed.push_back(say(kGuessedWait, is_auto_down ? config::kAutoDownKey : "stable-after", value));
  models.push_back(std::move(model));
}

void add_possible_elders(Model model, const Incident& incident, bool has_file, std::vector<Model>& models) {
  const NodeSet first = incident.present(incident.period.from);
  config::Parameters& parameters = model.parameters;
  if (parameters.strategy == "static-quorum")
    parameters.of_strategy.emplace("quorum-size", fmt::to_string(first.size() / 2 + 1));
  const bool is_open = (parameters.strategy == "keep-oldest" && !incident.oldest) ||
                       (parameters.strategy == "keep-referee" && !model.referee);
  for (const NodeId oldest :
       is_open && !first.empty()
           ? first
           : NodeSet{incident.oldest.value_or(first.empty() ? NodeId{0} : first.front())}) {
    models.emplace_back(model).oldest = oldest;
    if (is_open) models.back().assumed.push_back(say(kGuessedOldest, incident.names[oldest.index()]));
    if (has_file || parameters.strategy != "keep-oldest") continue;
    models.push_back(Model(models.back()));
    models.back().parameters.of_strategy["down-if-alone"] = "off";
  }
}

}  // namespace

std::vector<Model> akka_models(Model known, const Incident& incident, const logs::Logs& logs,
                               const std::optional<config::Settings>& settings) {
  if (settings && !settings->role.empty()) known.assumed.push_back(say(kAllHaveRole));
  for (std::uint32_t n = 0; settings && n < incident.members.size(); ++n)
    if (settings->referee.ends_with("@" + incident.members[n].address)) known.referee = NodeId{n};
  const config::Values stated = apply_logged(incident, logs, settings.has_value(), known);
  const config::Parameters& parameters = known.parameters;
  if (parameters.values.contains(kWatchers))
    known.watchers = static_cast<std::size_t>(parameters.number(kWatchers));
  const bool guesses = parameters.strategy.empty() ||
                       (incident.has(Kind::decision) && !parameters.has_resolver()) ||
                       (incident.has(Kind::auto_downs) && parameters.strategy != "auto-down");
  std::vector<Model> timed, models;
  for (const Model& model : guesses ? with_guessed_strategies(known, incident, logs) : std::vector{known})
    if (guesses && (!stated.contains(config::kStableAfter) || !model.parameters.has_resolver()))
      add_guessed_waits(model, incident, timed);
    else timed.push_back(model);
  for (const Model& model : timed) add_possible_elders(model, incident, settings && !guesses, models);
  return models;
}

}  // namespace netsplit::incident
