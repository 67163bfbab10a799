#pragma once
// Verbs that a program of their own does, which lies beside this one: NAME-gui, NAME-page.

#include <string>
#include <vector>

#include "sim/base/text.hpp"

namespace netsplit::cli {

/// Becomes that program. Throws BadInput, with what is wrong and what to do, where there is none.
[[noreturn]] void hand_on(const std::string& verb, const std::vector<std::string>& words,
                          const UserText& missing, const UserText& hint);

}  // namespace netsplit::cli
