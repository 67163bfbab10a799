#pragma once
// Turns logs into the answer of `replay`: a timeline, the faults that fit it, and the effect of other
// settings.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sim/clusters/incident/end_state.hpp"
#include "sim/clusters/incident/outline.hpp"
#include "sim/clusters/incident/what_if.hpp"
#include "sim/clusters/logs/read_logs.hpp"
#include "sim/clusters/logs/timestamp.hpp"

namespace netsplit::incident {

using config::Field;

struct ReplayRequest {
  config::FieldNames names{};
  std::optional<config::Settings> settings{};
  /// The number of members, or 0.
  std::size_t nodes = 0;
  bool is_excerpt = false, has_details = false;
  /// The logs give the date of a time that has none.
  std::optional<logs::Timestamp> from{}, until{}, ended{};
  /// Names of nodes, with the seconds by which their clocks are ahead.
  std::vector<std::pair<std::string, double>> clocks{};

  /// Reads one value as a user types it. Requires `nodes` or a field of logs. Throws BadInput.
  void set(Field field, const std::string& text);
};

enum class Finding : std::uint8_t { fits, ties, nothing_fits, no_fault, too_little, too_large };

/// Why the logs are not enough for a search.
enum class Shortfall : std::uint8_t {
  few_lines,
  calm_but_incomplete,      ///< the lines show no trouble, but a log is damaged, missing or an excerpt
  only_failed_connections,  ///< all members have a log, and none is suspected
};

struct Replay {
  Finding finding = Finding::no_fault;
  std::vector<TimelineRow> timeline{};
  bool has_dates = false, is_utc = false;
  std::vector<UserText> outcome{};
  Outline outline{};
  Incident incident{};
  Explanations explanations{};
  std::vector<WhatIfTable> what_if{};
  /// The other incidents in the logs.
  std::vector<Period> others{};
  std::vector<UserText> assumed{};
  /// The files that have events.
  std::vector<std::string> sources{};
  std::uint64_t lines = 0, runs = 0;
  /// If nothing fits: the best of the poor explanations.
  std::optional<Explanation> closest{};
  /// `what_if` is empty, because the unchanged settings do not repeat the logged outcome.
  bool withholds_advice = false;
  /// With `too_little`.
  Shortfall shortfall = Shortfall::few_lines;
  /// The sentences that explain it. May be empty.
  std::vector<UserText> gaps{};
  /// The end that the user gave.
  std::optional<double> ended{};
  std::vector<SingletonRun> singletons{};
  /// The file and line of each of Incident::events.
  std::vector<std::string> places{};
  /// The warnings and errors that are no known message, and the place of the first one.
  std::uint64_t unknown_warnings = 0;
  std::string first_unknown{};
  config::FieldNames names{};
  /// The state at the end of the logs, whichever incident was chosen.
  EndState state{};
  StateText state_text{};
  /// The stalls, foundings and decisions that single lines prove. `outcome` ends with them.
  std::vector<UserText> facts{};
  std::optional<BetterChange> better{};

  /// The first explanation, the closest one, or null.
  const Explanation* best() const {
    return !explanations.all.empty() ? &explanations.all.front() : closest ? &*closest : nullptr;
  }
};

/// Adds the source of the settings to the assumptions. Throws BadInput if no line is known.
void check_logs(logs::Logs& logs, const logs::LogFiles& files, const ReplayRequest& request);

/// Requires logs whose clocks are not aligned yet. Throws BadInput for a wrong time or node in the request.
/// Without `compare`, a change has no table.
Replay replay(logs::Logs logs, const ReplayRequest& request, Runner& runner,
              const ChangeComparer& compare = {});

/// Without details, it has the outline and the best other setting. With them, it has every row and setting.
std::string replay_text(const Replay& replay, bool has_details, Language language, bool colour);
/// docs/reference/replay.md lists the keys.
Json replay_json(const Replay& replay, Language language);

}  // namespace netsplit::incident
