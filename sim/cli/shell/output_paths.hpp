#pragma once
// Files that a verb will write are looked at before the work begins: a typing error should not cost a run.

#include <string>

#include "sim/cli/shell/command.hpp"
#include "sim/trace/file_kind.hpp"

namespace netsplit::cli {

/// Throws BadInput when the file that a flag names cannot be written: a directory, no permission, no such
/// folder, or a file of another kind.
void check_output_path(std::string_view flag, const std::string& path, const FileKind& kind);

/// Throws BadInput when a file of another kind is there.
void check_output_kind(std::string_view flag, const std::string& path, const FileKind& kind);

inline constexpr FileKind kScenarioFile{"json", "\"nodes\""}, kPlanFile{"json", "\"scenarios\""},
    kPageFile{"html htm", "<html"}, kResultsFile{"sqlite sqlite3 db", "SQLite format 3"};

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
