#pragma once
// Why messages were lost: the one list of words for it.

#include <cstddef>

#include "sim/base/text.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

/// Follows "3 heartbeats" or "all": "lost on the link", "dropped by «cut»", "lost because b was down". In
/// Spanish it begins with the verb, which agrees with `count`. `fault`: what cut or degraded the link;
/// `target`: where the messages were going, "the target" if empty.
UserText drop_text(Drop drop, std::uint64_t count, const UserText& fault = {}, const UserText& target = {});

}  // namespace netsplit
