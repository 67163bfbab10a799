#pragma once
// Messages on a map: how far each of them has come, and where the lost ones stopped.

#include <cstdint>
#include <functional>
#include <vector>

#include "gui/model/recording/moment.hpp"
#include "gui/model/recording/recording.hpp"

namespace netsplit::gui {

struct Token {
  /// Position among the recording's flights.
  std::uint32_t flight = kNone;
  /// The part of its way that it has behind it. Range [0, 1].
  double share = 0;
  /// It is lost by now, and shown where it ended.
  bool is_lost = false;
};

/// Where on its way a lost message ended.
enum class LostAt : std::uint8_t { frontier, half_way, target };
LostAt lost_at(Drop drop);

/// The part of its way that a message has behind it, at a time between its sending and its end.
double share_of(const Flight& flight, SimTime now);

/// Messages that are under way at `now`, and those that were lost since now - linger; at most `most`, the
/// last ones sent. In the order of their sending. Looks back no further than the longest flight and `linger`.
/// Leaves out the messages that wait. Moment::held counts those that a fault holds.
std::vector<Token> tokens_at(const Recording& recording, SimTime now, Duration linger, std::size_t most);

/// Slows messages that take less than `least`, so that people see them: such a message is shown for `least`
/// after it was sent. Of those that have arrived, about four are shown between two nodes, and at most 40 in
/// all. Changes nothing if more than 10 000 were sent in that time. `tokens` are those of tokens_at().
void slow_down(std::vector<Token>& tokens, const Recording& recording, SimTime now, Duration least,
               const std::function<bool(const Flight&)>& is_shown = {});

/// Takes out those that a transmitter has not begun to send, as it takes them in their order: they stand in
/// its queue, and are not on their way. Queues are of links from node to node that messages take without
/// going through others.
void leave_out_waiting(std::vector<Token>& tokens, const Recording& recording,
                       const std::vector<Network::Queue>& queues);

}  // namespace netsplit::gui
