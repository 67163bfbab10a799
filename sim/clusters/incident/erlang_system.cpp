// Erlang's distribution and RabbitMQ as systems of `replay`.

#include <algorithm>
#include <limits>
#include <set>

#include "sim/base/say.hpp"
#include "sim/clusters/advice/erlang/erlang.hpp"
#include "sim/clusters/config/changes.hpp"
#include "sim/clusters/incident/erlang_state.hpp"
#include "sim/clusters/incident/system.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kOverlapOff{"prevent_overlapping_partitions is false.",
                           "prevent_overlapping_partitions vale false."};
constexpr Text kNamesDiffer{"The names of global can then differ between nodes.",
                            "Entonces los nombres de global pueden diferir entre nodos."};
constexpr Text kLinksLost{"{0} {0:connection is|connections are} lost",
                          "se {0:pierde|pierden} {0} {0:conexión|conexiones}"},
    kAllConnections{"all connections", "todas las conexiones"};
constexpr Text kTickUncertain{
    "A silent fault may have begun up to {} earlier or later, because of the ticks. It may have ended long before the nodes connected again.",
    "Un fallo silencioso pudo empezar hasta {} antes o después, debido a los ticks. Pudo terminar mucho antes de que los nodos se reconectaran."};
constexpr Text kNoRabbit{
    "The runs have only Erlang's connections, without RabbitMQ's reaction.",
    "Las ejecuciones solo incluyen las conexiones de Erlang, sin la reacción de RabbitMQ."};
constexpr Text kSeveralWriters{
    "Several nodes wrote these lines, and Erlang does not name the writer. Export the name of the pod, or one file for each node.",
    "Varios nodos escribieron estas líneas, y Erlang no nombra al autor. Exporte el nombre del pod, o un archivo por nodo."};

double erlang_detection(const config::Parameters& parameters) {
  return parameters.seconds(config::kTickTime);
}

double erlang_slack(const config::Parameters& parameters) {
  return 1 + erlang_detection(parameters) / parameters.number("beam.net-tickintensity");
}

/// Whether `global` has closed a connection to prevent overlapping partitions.
bool has_expulsion(const Incident& incident) {
  return incident.has(Kind::expels) || incident.has(Kind::disconnects);
}

std::vector<Model> erlang_models(Model model, const Incident& incident, const logs::Logs& logs,
                                 const std::optional<config::Settings>& /*settings*/) {
  config::Values& values = model.parameters.values;
  if (has_expulsion(incident)) values[config::kPreventOverlap] = "true";
  if (logs.family == config::Family::rabbitmq) values.emplace(config::kPreventOverlap, "false");
  if (values.contains(config::kPreventOverlap)) return {model};
  Model old = model;
  old.parameters.values[config::kPreventOverlap] = "false";
  old.assumed.push_back(say(kOverlapOff));
  return {model, old};
}

Json erlang_layers(const ScenarioWriter& writer, const Incident& /*incident*/, const Model& /*model*/) {
  return writer.with_parameters(Json{{"beam", {{"sync-nodes-optional", writer.set({kNobody})}}}});
}

std::vector<OtherSettings> other_erlang_settings(const Incident& incident, const Model& model,
                                                 double longest) {
  const double now = model.detection();
  std::vector<OtherSettings> all = with_longer(
      model.parameters, {config::kTickTime, now, {2 * now, std::min(2.5 * longest, kLongestTimeout)}});
  if (has_expulsion(incident))
    all.push_back(
        {config::with_value(model.parameters, config::kPreventOverlap, "false"), say(kNamesDiffer)});
  return all;
}

Outcome erlang_outcome(const Run& run, const RunEnding& /*ending*/, std::size_t /*members*/) {
  std::set<std::pair<NodeId, NodeId>> lost;
  for (const Observation& event : run.events)
    if (event.kind == Kind::timeout || event.kind == Kind::closed)
      lost.insert(std::minmax(event.node, event.peer));
  return {lost.empty() ? advice::Ending::unharmed : advice::kLostConnection, lost.size()};
}

UserText erlang_outcome_text(const Outcome& outcome, std::size_t /*members*/) {
  return say(kLinksLost, outcome.lost);
}

constexpr System kErlangSystem{.family = config::Family::erlang,
                               .subject = advice::kErlang,
                               .logs = {.most_fully_watched = std::numeric_limits<std::size_t>::max(),
                                        .shows_pauses = false,
                                        .shows_starts = false,
                                        .shows_closed_connections = true,
                                        .shows_end_of_fault = false,
                                        .shows_packet_loss = false,
                                        .shows_clock_skew = false},
                               .rules = {.searches_all_models = true,
                                         .downs_members = false,
                                         .has_singleton = false,
                                         .sends_quarantine_notice = false,
                                         .varies_end_of_cut = false},
                               .words = {.all_kept = kAllConnections,
                                         .without_writers = kSeveralWriters,
                                         .doubt_of_timeout = kTickUncertain},
                               .detection = erlang_detection,
                               .slack = erlang_slack,
                               .end_state = erlang_end_state,
                               .models = erlang_models,
                               .layers = erlang_layers,
                               .other_settings = other_erlang_settings,
                               .outcome = erlang_outcome,
                               .outcome_text = erlang_outcome_text};

constexpr System kRabbitSystem = [] {
  System rabbit = kErlangSystem;
  rabbit.words.left_out = kNoRabbit;
  return rabbit;
}();

}  // namespace

const System& erlang_system() { return kErlangSystem; }
const System& rabbitmq_system() { return kRabbitSystem; }

}  // namespace netsplit::incident
