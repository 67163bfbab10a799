#pragma once
// The lines that `verify` prints about a file that another build of netsplit wrote.

#include <string>

#include "sim/base/text.hpp"

namespace netsplit::cli {

/// The build that wrote a file. The commit may be empty.
struct FileWriter {
  std::string version, commit;
};

/// A line that names both builds. Empty if they are the same.
std::string other_build_line(const FileWriter& writer, Language language);

/// A line that says where to find the cause of a different run. Empty if the same build wrote the file.
std::string changes_line(const FileWriter& writer, Language language);

}  // namespace netsplit::cli
