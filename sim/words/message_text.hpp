#pragma once
// Phrases that name and count messages in sentences.

#include <cstddef>
#include <cstdint>
#include <string>

#include "sim/base/ids.hpp"
#include "sim/base/text.hpp"

namespace netsplit {

struct Blueprint;
struct MessageInfo;

/// The message's name.
std::string name_of_message(PortId port, std::uint8_t index, const Blueprint& blueprint);
/// Whether its protocol declares it as the answer to another message.
bool is_answer(PortId port, std::uint8_t index, const Blueprint& blueprint);
/// Names one message: "the message “heartbeat”", "un latido".
UserText one_message(PortId port, std::uint8_t index, const Blueprint& blueprint);
/// The same for a declaration. Null: "a message".
UserText one_message(const MessageInfo* message);
/// "4 “heartbeat” messages", "4 latidos".
UserText so_many_messages(std::uint64_t count, PortId port, std::uint8_t index, const Blueprint& blueprint);
/// Returns 1 if the message's Spanish noun is feminine, otherwise 2. This selects a form in
/// `{0:todas|todos}`.
int gender_of_messages(PortId port, std::uint8_t index, const Blueprint& blueprint);

}  // namespace netsplit
