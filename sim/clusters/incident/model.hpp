#pragma once
// The settings under which an incident is replayed. They come from a file, from the logs, or are guessed.

#include <optional>
#include <vector>

#include "sim/clusters/config/settings.hpp"
#include "sim/clusters/incident/incident.hpp"

namespace netsplit::incident {

struct Model {
  config::Parameters parameters;
  /// It is also the referee, unless that is known.
  NodeId oldest{0};
  std::optional<NodeId> referee{};
  std::vector<UserText> assumed{};
  /// The assumptions that a settings file would settle, without their full stops.
  std::vector<UserText> guessed{};
  /// The runs with other settings have one, as those of `review` do.
  bool has_singleton = false;
  /// The system of its incident. Never null.
  const System* system = &system_of(config::Product{});
  /// The members that each member watches, if the settings give their number.
  std::optional<std::size_t> watchers{};

  /// Whether each member watches all others. Otherwise random ids decide who watches whom.
  bool watches_all(const Incident& incident) const;
  /// The usual time from a fault to its first line, and by how much a line may be earlier or later. Unit:
  /// seconds.
  double detection() const;
  double slack() const;
  /// The time from a suspicion to the decision.
  double patience() const;
};

/// Returns the models that agree with what is known, the most usual first. Never empty.
std::vector<Model> models_for(const Incident& incident, const logs::Logs& logs,
                              const std::optional<config::Settings>& settings);

}  // namespace netsplit::incident
