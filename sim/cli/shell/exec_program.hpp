#pragma once
// Runs the verbs that are separate programs in this program's folder: NAME-gui, NAME-page.

#include <string>
#include <vector>

#include "sim/base/text.hpp"

namespace netsplit::cli {

/// Replaces this process with the verb's program. Throws BadInput with `missing` and `hint` if that fails.
[[noreturn]] void hand_on(const std::string& verb, const std::vector<std::string>& words,
                          const UserText& missing, const UserText& hint);

}  // namespace netsplit::cli
