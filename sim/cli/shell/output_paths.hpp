#pragma once
// Files that a verb will write are looked at before the work begins: a typing error should not cost a run.

#include <string>

#include "sim/cli/shell/command.hpp"
#include "sim/trace/file_kind.hpp"

namespace netsplit::cli {

inline constexpr Flag kForceFlag{"--force",
                                 "",
                                 "",
                                 {"let an output replace a file that netsplit did not write",
                                  "permite sustituir un archivo que no escribió netsplit"}};

/// Throws BadInput when the file that a flag names cannot be written: a directory, no permission or no such
/// folder.
void check_writable(std::string_view flag, const std::string& path);

/// Throws BadInput when a write would destroy a file, and --force is missing. `is_own`: it is earlier output.
void check_replaceable(const Arguments& arguments, std::string_view flag, const std::string& path,
                       bool is_own);

/// Makes both checks for an output of that kind.
void check_output_path(const Arguments& arguments, std::string_view flag, const std::string& path,
                       FileKind kind);

enum class Input { scenario, other };

/// Throws BadInput when the file that a flag names is the one that is read, under whatever name.
void check_not_input(std::string_view flag, const std::string& path, const std::string& input,
                     Input kind = Input::scenario);

/// --trace, --svg and the exports of a run that reads `input`: each can be written, none is the scenario or
/// another one's file, and standard output is taken at most once. Throws BadInput.
void check_output_paths(const std::string& input, const Arguments& arguments);

/// None of these is `input`, a further file that the run reads. Throws BadInput.
void check_outputs_keep(const std::string& input, const Arguments& arguments);

/// One of these goes to standard output: then the report stays away.
bool takes_stdout(const Arguments& arguments);

}  // namespace netsplit::cli
