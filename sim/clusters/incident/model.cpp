#include "sim/clusters/incident/model.hpp"

#include "sim/base/invariant.hpp"
#include "sim/base/say.hpp"
#include "sim/clusters/config/akka_keys.hpp"
#include "sim/clusters/incident/system.hpp"

namespace netsplit::incident {
namespace {

constexpr Text kDefaultSettings{
    "Settings that the logs do not show have their defaults. The inferred times depend on them",
    "Los ajustes que no aparecen en los registros tienen su valor por defecto. Las horas deducidas dependen de ellos"};
constexpr Text kNoSingletonLease{
    "The singleton has no lease. Its use-lease can prevent the two singletons of these runs.",
    "La instancia única no usa concesión. Su use-lease puede evitar las dos instancias de estas ejecuciones."};

}  // namespace

bool Model::watches_all(const Incident& incident) const {
  return watchers ? incident.members.size() <= *watchers + 1 : incident.watches_all();
}

double Model::detection() const { return system->detection(parameters); }

double Model::slack() const { return system->slack(parameters); }

double Model::patience() const {
  return parameters.seconds(config::kAutoDownKey, parameters.seconds(config::kStableAfter));
}

std::vector<Model> models_for(const Incident& incident, const logs::Logs& logs,
                              const std::optional<config::Settings>& settings) {
  Model known{settings ? settings->parameters : config::Parameters{}};
  if (!settings) known.guessed.push_back(say(kDefaultSettings));
  if (known.parameters.values.erase(config::kUseLease) > 0) known.assumed.push_back(say(kNoSingletonLease));
  known.system = incident.system;
  std::vector<Model> models = incident.system->models(std::move(known), incident, logs, settings);
  INVARIANT(!models.empty(), "some settings agree with the logs");
  return models;
}

}  // namespace netsplit::incident
