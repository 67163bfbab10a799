#pragma once
// Reads a time as people type it into a field or at a prompt.

#include <expected>
#include <string_view>

#include "sim/base/text.hpp"
#include "sim/base/time.hpp"

namespace netsplit {

/// Reads "45" (seconds), "45s", "1500 ms", "2 min 30 s", "1,5 s", "1:30" (minutes and seconds) or
/// "1:02:03.5". For any other text, returns a message.
std::expected<Duration, UserText> read_time(std::string_view written);

}  // namespace netsplit
