#pragma once
// Merges the events of all logs and the inferred faults into rows.

#include <limits>
#include <optional>
#include <string>
#include <vector>

#include "sim/clusters/incident/search.hpp"

namespace netsplit::incident {

struct TimelineRow {
  /// Nothing for a line without a time.
  std::optional<double> time;
  /// The kind of event, or "inferred".
  std::string_view kind;
  UserText text;
  /// "shop-0.log:13". Empty if the row is inferred.
  std::vector<std::string> places{};
  NodeSet writers{}, peers{};
};

/// By NodeId.
std::vector<std::string> names_in(const logs::Logs& logs);
/// Returns the path without the folders that all files share.
std::string short_path(const std::string& path, const logs::Logs& logs);
/// Returns a line's place, with such a path.
std::string place_of(const logs::Event& event, const logs::Logs& logs);

/// The names for the NodeIds of some events.
struct Naming {
  std::vector<std::string> names;
  logs::Sides sides{};
};

/// With `merges`, equal events within two seconds share a row, and so do lines that only repeat.
std::vector<TimelineRow> timeline_of(const std::vector<logs::Event>& events, const logs::Logs& logs,
                                     const Naming& naming, bool merges);

/// Returns the downings and the signs of a split brain that the lines state.
std::vector<UserText> logged_outcome(const std::vector<logs::Event>& events, const Naming& naming);

/// The time in which a node ran a singleton. Without a line for its end, singleton_runs() ends it with the
/// node's last line.
struct SingletonRun {
  std::uint64_t singleton = 0;
  std::string node;
  Period period;
  bool has_stopped = false;
  /// The node in the logs. `is_open`: no line shows a stop of the singleton, or a new start of the node.
  NodeId host = kNobody;
  bool is_open = false;
};

/// In the order of their starts. It reads no line after `until`.
std::vector<SingletonRun> singleton_runs(const logs::Logs& logs,
                                         double until = std::numeric_limits<double>::max());
/// The last time up to `until` at which the node wrote any line. Nothing if there is none.
std::optional<double> last_line_of(const logs::LogNode& node, double until);
/// Names the longest overlap of two runs in the period. Without one, it returns `doubt`, or else names the
/// longest gap. May be empty.
UserText singleton_harm(const std::vector<SingletonRun>& runs, const Period& period,
                        const UserText& doubt = {});

}  // namespace netsplit::incident
