#pragma once
// Generates the man page and the shell completion scripts from the declarations of the verbs.

#include <string>

#include "sim/base/text.hpp"

namespace netsplit::cli {

/// netsplit.1, in troff's man macros.
std::string man_page(Language language);
/// Completion scripts for bash and zsh. They complete verbs, flags, arguments, files and the names of shipped
/// scenarios.
std::string bash_completion();
std::string zsh_completion(Language language);

}  // namespace netsplit::cli
