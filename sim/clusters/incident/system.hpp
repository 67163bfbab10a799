#pragma once
// Everything in which `replay` differs between Akka and Erlang. akka_system.cpp and erlang_system.cpp fill it
// in, and system.cpp selects one. The other files of this folder read it, and never ask which system it is.

#include <cstddef>
#include <set>
#include <string_view>
#include <vector>

#include "sim/clusters/incident/end_state.hpp"
#include "sim/clusters/incident/scenario.hpp"
#include "sim/clusters/incident/what_if.hpp"

namespace netsplit::incident {

/// Settings with which an incident is repeated.
struct OtherSettings {
  config::Parameters parameters;
  /// See WhatIf::price.
  UserText price{};
};

/// The facts that the logs of a system show.
struct SystemLogs {
  /// In a cluster of up to so many members, each member watches all others.
  std::size_t most_fully_watched;
  /// A member logs a pause of its own when it wakes up.
  bool shows_pauses;
  /// Lines show when a process starts. Otherwise a new connection is the only sign of a restart.
  bool shows_starts;
  /// A member logs a connection that its peer has closed, so a killed process differs from a dead host.
  bool shows_closed_connections;
  /// A line of the level INFO follows soon after the end of a fault. Otherwise it may follow much later.
  bool shows_end_of_fault;
  /// Heavy packet loss leaves lines like those of a cut.
  bool shows_packet_loss;
  /// Suspicions follow a fault so regularly that they can reveal a wrong clock.
  bool shows_clock_skew;
};

/// How the search and the runs with other settings treat a system.
struct SystemRules {
  /// Each model gets a search for one fault, even if an earlier model fits plainly.
  bool searches_all_models;
  /// The harm is a downed member, so other settings are tried only if the downing provider is known.
  /// Otherwise each lost connection is a harm.
  bool downs_members;
  /// The runs with other settings have a singleton.
  bool has_singleton;
  /// The runs with other settings tell a member that another one has quarantined it.
  bool sends_quarantine_notice;
  /// The runs with other settings end a cut at several times, because a retransmission can decide the result.
  bool varies_end_of_cut;
};

/// The sentences of a system. An empty one is left out of the answer.
struct SystemWords {
  /// What a setting without any loss keeps: "all members". Never empty.
  Text all_kept;
  /// Explains why no member has a log. If it is empty, the search runs without any writer.
  Text without_writers{};
  /// The part of the product that the runs leave out.
  Text left_out{};
  /// The doubt about the time of a fault that a timeout shows. The gap is the size of the error.
  Text doubt_of_timeout{};
  /// An assumption of the runs with other settings.
  Text below_tables{};
};

/// No function is null.
struct System {
  /// The family whose keys spell a change. It is the same for all products that share their settings.
  config::Family family;
  /// The name for advice::subject_of().
  std::string_view subject;
  SystemLogs logs;
  SystemRules rules;
  SystemWords words;

  /// See Model::detection() and Model::slack().
  double (*detection)(const config::Parameters& parameters);
  double (*slack)(const config::Parameters& parameters);
  /// Follows the nodes through `events`, which have a time up to `until` and a writer. It fills the clusters,
  /// the nodes outside of them, and the notes.
  EndState (*end_state)(const std::vector<logs::Event>& events, const logs::Logs& logs, double until);
  /// Completes `known` from the logs, as models_for() describes.
  std::vector<Model> (*models)(Model known, const Incident& incident, const logs::Logs& logs,
                               const std::optional<config::Settings>& settings);
  /// Returns a member's protocols from the bottom up, as an object with the parameters of each.
  Json (*layers)(const ScenarioWriter& writer, const Incident& incident, const Model& model);
  /// Returns the settings that may have helped, the preferred ones first. They may repeat. `longest` is the
  /// longest fault that has ended, in seconds.
  std::vector<OtherSettings> (*other_settings)(const Incident& incident, const Model& model, double longest);
  /// Judges a run of a cluster with so many members.
  Outcome (*outcome)(const Run& run, const RunEnding& ending, std::size_t members);
  /// "2 members are downed"
  UserText (*outcome_text)(const Outcome& outcome, std::size_t members);
};

/// Akka, Pekko and Akka.NET, with Artery or with classic remoting.
const System& akka_system();
const System& classic_akka_system();
/// Erlang's distribution, alone or below RabbitMQ.
const System& erlang_system();
const System& rabbitmq_system();

/// The system that has written these logs.
const System& system_of(const logs::Logs& logs);

/// Times are in seconds.
struct LongerTimeout {
  const char* parameter;
  double now;
  std::set<double> wanted;
};
inline constexpr double kLongestTimeout = 180;  // seconds

/// Returns `own` with each wanted time that is above the present one and at most kLongestTimeout. It rounds
/// the times up to 5 s.
std::vector<OtherSettings> with_longer(const config::Parameters& own, const LongerTimeout& timeout);

}  // namespace netsplit::incident
