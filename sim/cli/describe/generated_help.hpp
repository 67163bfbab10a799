#pragma once
// What other programs read of the verbs' declarations: the man page, and the shells' completion.

#include <string>

#include "sim/base/text.hpp"

namespace netsplit::cli {

/// netsplit.1, in troff's man macros.
std::string man_page(Language language);
/// Scripts for the completion of bash and zsh: verbs, their flags and words, files, and the names of shipped
/// scenarios.
std::string bash_completion();
std::string zsh_completion(Language language);

}  // namespace netsplit::cli
