#pragma once
// One incident in the logs: its members, and the observations that a run must repeat.

#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/incident/fault.hpp"
#include "sim/clusters/logs/event.hpp"

namespace netsplit::incident {

using logs::Kind;

/// system.hpp defines it.
struct System;
/// The system of a product. The result lives as long as the program.
const System& system_of(const config::Product& product);

/// One fact of a log or of a run. A line that names several peers gives several.
struct Observation {
  Kind kind = Kind::unreachable;
  double time = 0;
  /// `node` is kNobody if the writer is unknown.
  NodeId node = kNobody, peer = kNobody;
  /// For a decision.
  std::optional<Decision> decision{};
  NodeSet down{};
  /// Another node's line reports it, so it happened at any time before `time`.
  bool is_record = false;
  /// Position in Incident::events.
  std::size_t event = 0;
  /// Below 1 if a race decides whether it happens. Its absence then counts for less.
  double certainty = 1;

  bool is_suspicion() const {
    return kind == Kind::unreachable || kind == Kind::timeout || kind == Kind::closed;
  }
};

/// Whether a decision at `downed_at` has downed the node and others, shortly before a line at `time`.
bool is_downed_with_others(NodeId node, double time, const NodeSet& downed, double downed_at);

/// Removes what members log while they shut down, and sets the certainty. Requires the order of time.
void sift(std::vector<Observation>& observations);

struct IncidentMember {
  std::string address;
  /// Its log has lines of the level INFO.
  bool has_log = false, has_info = false;
  /// The seconds in which it logged anything, from the last one before the incident to the first one after
  /// it.
  std::vector<double> active{};
  /// Set if it was no member when the incident began.
  std::optional<double> joins{};
};

struct Period {
  double from = 0, until = 0;
};

/// A connection from `node` to `peer` that was refused or reset, before anything else explains that `peer`
/// has ended. Something has answered, so neither a pause nor a silent cut explains it.
struct Refusal {
  double time = 0;
  NodeId node = kNobody, peer = kNobody;
  bool is_reset = false;
  /// The log of `peer` goes on, so a firewall has answered for it.
  bool is_peer_running = false;
};

struct Incident {
  /// By NodeId, in the order of the addresses.
  std::vector<IncidentMember> members;
  std::vector<std::string> names;
  /// The events of the period, with these NodeIds.
  std::vector<logs::Event> events;
  std::vector<Observation> seen;
  /// In the order of time.
  std::vector<Refusal> refusals{};
  /// Pauses and leaves that lines state.
  Faults logged;
  std::optional<NodeId> oldest;
  /// From the first sign of trouble to the last event, or to the last line shortly after it.
  Period period;
  /// The last time before the period at which a member connected to another one. No fault is older.
  double last_contact = 0;
  /// The system that has written the logs. Never null.
  const System* system = &system_of(config::Product{});
  /// Lines may be missing, so a missing line is no evidence.
  bool is_excerpt = false;
  /// Lines or the user have given the number of members.
  bool knows_size = false;

  bool has(Kind kind) const;
  /// Whether the cluster is so small that each member watches all others.
  bool watches_all() const;
  /// The members that have joined by then, and have not finished a planned leave.
  NodeSet present(double time) const;
};

/// Only so much of an incident is compared with runs. Unit: seconds.
inline constexpr double kLongestIncident = 3600, kQuietBetween = 300;

/// Returns the periods of trouble. A new one begins after the cluster was healthy, or after kQuietBetween
/// without events.
std::vector<Period> troubled_periods(const std::vector<logs::Event>& events);
std::vector<logs::Event> events_in(const std::vector<logs::Event>& events, const Period& period);

/// `least_members` adds members that no line names.
Incident incident_in(const logs::Logs& logs, Period period, std::size_t least_members);

/// Returns the time of the first line after `time` that shows a message in a direction of this cut.
std::optional<double> first_crossing(const Fault& cut, double time, const Incident& incident);

}  // namespace netsplit::incident
