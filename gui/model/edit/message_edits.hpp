#pragma once
// Lets the user lose, delay or duplicate one message, by degrading its link at the instant it is sent.

#include <cstdint>
#include <optional>

#include "gui/model/recording/recording.hpp"
#include "sim/scenario/json.hpp"

namespace netsplit::gui {

enum class MessageDeed : std::uint8_t { lose, delay, duplicate };

/// Returns the step for the flight's message: {"at": …, "degrade": "a -> b", "loss": "100%", "for": "1ns"}.
/// `by` is the extra delay. The step also affects other messages sent on that link at the same instant.
/// Returns nothing for a node's message to itself, and in a topology, where a packet may leave on a link to a
/// third node.
std::optional<Json> message_step(const Recording& recording, std::uint32_t flight, MessageDeed deed,
                                 Duration by = {});

}  // namespace netsplit::gui
