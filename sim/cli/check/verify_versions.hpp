#pragma once
// Texts that `verify` prints about a file written by another build of netsplit.

#include <string>
#include <vector>

#include "sim/run/changed_results.hpp"
#include "sim/scenario/scenario.hpp"

namespace netsplit::cli {

/// The build that wrote a file. The commit may be empty.
struct FileWriter {
  std::string version, commit;
};

/// A line that names both builds. Empty if they are the same.
std::string other_build_line(const FileWriter& writer, Language language);

/// Lines that name the changes behind a different fingerprint. They call a change the cause only if undoing
/// it restores the run. Empty if the same build wrote the file.
std::string changes_text(const FileWriter& writer, const Scenario& scenario, const SettingsTest& restores,
                         Language language);

}  // namespace netsplit::cli
