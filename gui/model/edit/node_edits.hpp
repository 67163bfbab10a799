#pragma once
// Turns the user's actions on nodes into timeline steps. Each step acts just after the playhead, so the part
// of the run already shown does not change.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/recording/moment.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::gui {

/// The time of a step added with the playhead at `now`: one nanosecond later, at most the end of the run.
SimTime hand_time(SimTime now, const Blueprint& blueprint);

/// {"at": …, "split": "a, b | c..e"}: the group against all others. Nothing when one of the sides is empty.
std::optional<Json> split_step(const NodeSet& group, SimTime now, const Blueprint& blueprint);
/// {"at": …, "cut": "a -> b"}. Requires two different nodes.
Json one_way_cut_step(NodeId from, NodeId to, SimTime now, const Blueprint& blueprint);
/// {"at": …, "heal": "all"}
Json heal_step(SimTime now, const Blueprint& blueprint);

/// An action that the user can apply to some of the nodes.
struct Deed {
  enum class Kind : std::uint8_t { crash, restart, pause, resume, slow, skew, join, leave, command };
  Kind kind = Kind::crash;
  /// Only for Kind::command: its name, such as "register-client.put", and its description.
  std::string command{};
  Text help{};
  Json step{};
};
/// How much slower nodes become, and how far their clocks jump.
inline constexpr int kSlowFactor = 4;
inline constexpr Duration kSkewStep = std::chrono::seconds{2};

/// Lists the actions that fit the current state of these nodes. Each action targets only the nodes that it
/// fits. The list ends with the commands of their protocols that have no required fields.
std::vector<Deed> deeds_for(const NodeSet& nodes, const Moment& moment, SimTime now);

}  // namespace netsplit::gui
