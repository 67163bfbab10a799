// The lanes of a report as people see them: columns of a round time, and equal rows joined.

#include <algorithm>
#include <chrono>
#include <utility>

#include "sim/base/text.hpp"
#include "sim/report/report.hpp"
#include "sim/run/simulation.hpp"
#include "sim/words/words.hpp"

namespace netsplit {

using namespace std::chrono_literals;

namespace {

using Lane = RunReport::Lane;

/// Round times: a column, or the distance between two marks of the axis.
constexpr Duration kRound[] = {1ns,   2ns,   5ns,  10ns, 20ns,  50ns,  100ns, 200ns, 500ns, 1us,   2us,
                               5us,   10us,  20us, 50us, 100us, 200us, 500us, 1ms,   2ms,   3ms,   5ms,
                               10ms,  20ms,  30ms, 50ms, 100ms, 200ms, 300ms, 500ms, 1s,    2s,    3s,
                               5s,    10s,   15s,  20s,  30s,   1min,  2min,  3min,  5min,  10min, 15min,
                               20min, 30min, 1h,   2h,   3h,    6h,    12h,   24h,   48h,   120h,  240h};

/// The shortest round time from `least` on that `part` divides.
Duration round_from(Duration least, Duration part) {
  for (const Duration round : kRound)
    if (round >= least && round % part == Duration{0}) return round;
  return part * ((least + part - Duration{1}) / part);
}

/// Nodes of which the same is shown share a row: "b, d, e".
std::vector<Lane> with_equal_rows_joined(std::vector<Lane> lanes) {
  std::vector<Lane> rows;
  for (Lane& lane : lanes) {
    const auto same = std::find_if(rows.begin(), rows.end(), [&](const Lane& row) {
      return lane.kind == Lane::Kind::node && row.kind == lane.kind && row.cells == lane.cells &&
             row.words.en == lane.words.en;
    });
    if (same == rows.end()) rows.push_back(std::move(lane));
    else same->name = joined(same->name, ", ", lane.name);
  }
  return rows;
}

}  // namespace

RunReport::Picture make_picture(const Simulation& simulation, const Story& story, std::size_t most_columns) {
  // Wide enough for "120 s" and a space.
  constexpr std::int64_t kLabel = 8;
  const Duration length = simulation.blueprint().scenario.length;
  const auto columns = static_cast<std::int64_t>(most_columns);
  RunReport::Picture picture;
  picture.column = round_from((length + Duration{columns - 1}) / columns, Duration{1});
  picture.tick = round_from(picture.column * kLabel, picture.column);
  picture.columns = static_cast<std::size_t>((length + picture.column - Duration{1}) / picture.column);
  picture.lanes = with_equal_rows_joined(make_lanes(simulation, story, picture.column, picture.columns));
  return picture;
}

}  // namespace netsplit
