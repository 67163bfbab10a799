#pragma once
// Infers the settings of an Akka or Pekko cluster from its logs.

#include "sim/clusters/incident/model.hpp"

namespace netsplit::incident {

/// Adds the settings that lines state to `known`, and guesses the strategy, its waiting time and the oldest
/// member where they are open. Each result has a strategy.
std::vector<Model> akka_models(Model known, const Incident& incident, const logs::Logs& logs,
                               const std::optional<config::Settings>& settings);

}  // namespace netsplit::incident
