#pragma once
// The single source of the texts that explain why messages were lost.

#include <cstddef>

#include "sim/base/text.hpp"
#include "sim/trace/record.hpp"

namespace netsplit {

/// Returns a phrase to follow "3 heartbeats" or "all": "lost on the link", "dropped by «cut»", "dropped
/// because b was down". The Spanish phrase begins with the verb, which agrees with `count`. `fault` names the
/// fault that cut or degraded the link. `target` names the destination; default: "the target".
UserText drop_text(Drop drop, std::uint64_t count, const UserText& fault = {}, const UserText& target = {});

}  // namespace netsplit
