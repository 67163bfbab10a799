#pragma once
// The faults that can explain an incident. Times are those of the logs, in seconds.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/node_set.hpp"
#include "sim/base/text.hpp"
#include "sim/clusters/logs/event_text.hpp"

namespace netsplit::incident {

/// Among ties, earlier kinds are listed first. `crash` is silent, and `kill` closes connections. `link`
/// leaves some nodes in contact with both sides. `overload` is a series of pauses. `reset` ends the open
/// connections between two sides once.
enum class FaultKind : std::uint8_t {
  crash,
  kill,
  split,
  pause,
  link,
  one_way,
  overload,
  loss,
  leave,
  reset
};
inline constexpr std::string_view kFaultKeys[] = {"crash",   "kill",     "split", "pause", "link",
                                                  "one-way", "overload", "loss",  "leave", "reset"};

struct Span {
  double start = 0;
  /// Nothing if no line shows it.
  std::optional<double> end{};
  /// It has ended by then, but no line shows for how long it lasted.
  bool is_end_guessed = false;
  /// Set if the span hits only one of the fault's nodes.
  NodeId node = kNobody;
  /// For the last span of a cut: no run with an earlier end fits, and a line shows a message at the latest
  /// end.
  std::optional<double> earliest_end{}, latest_end{};
  friend auto operator<=>(const Span&, const Span&) = default;
};

struct Fault {
  FaultKind kind = FaultKind::crash;
  /// `those` is the other side of a network fault. A one-way cut loses the messages to them.
  NodeSet these{}, those{};
  /// At least one, in the order of their starts.
  std::vector<Span> spans{};
  int loss_percent = 0;
  /// For a cut: a firewall rejects the packets.
  bool rejects = false;

  bool is_cut() const {
    return kind == FaultKind::split || kind == FaultKind::link || kind == FaultKind::one_way;
  }
  bool is_crash() const { return kind == FaultKind::crash || kind == FaultKind::kill; }
  /// It may have healed at a time that no line shows.
  bool has_open_end() const {
    return !spans.back().end && !is_crash() && kind != FaultKind::leave && kind != FaultKind::reset;
  }
  /// Whether it acts on the messages from one node to another.
  bool hits(NodeId from, NodeId to) const;
  friend auto operator<=>(const Fault&, const Fault&) = default;
};
using Faults = std::vector<Fault>;

/// Returns the sides into which the first cuts divide the members, if they begin together and leave at least
/// three sides. Otherwise it is empty.
std::vector<NodeSet> many_sides_of(const Faults& faults);
/// Whether the fault is one of those cuts.
bool is_among_first_cuts(const Fault& fault, const Faults& faults);

/// "c pauses". `has_direction` is false if a cut in another direction fits too.
UserText fault_text(const Fault& fault, const std::vector<std::string>& names, bool has_direction = true,
                    const logs::Sides& sides = {});
/// "at 02:10:38 for 27 s".
UserText spans_text(const Fault& fault);

}  // namespace netsplit::incident
