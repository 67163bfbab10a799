#pragma once
// The files of `new … --language`: a program and its scenario.

#include <filesystem>
#include <string>
#include <vector>

#include "sim/cli/shell/command.hpp"

namespace netsplit::cli {

struct NewFile {
  std::filesystem::path path;
  std::string text;
};

struct NewProgram {
  std::vector<NewFile> files;
  /// The words of `run` that try it.
  std::string run_words;
};

/// Requires a valid name. Throws BadInput.
NewProgram new_program(const Arguments& arguments, Language of_comments);

}  // namespace netsplit::cli
