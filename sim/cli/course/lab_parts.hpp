#pragma once
// The parts of the commands `lab` and `grade --lab` that have a file of their own.

#include <cstdint>
#include <filesystem>
#include <string>

#include "sim/cli/course/dialogue.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/labs/lab.hpp"

namespace netsplit::cli {

/// Reads a shipped lab, or the lab of a folder or a file. Throws BadInput.
labs::Lab lab_called(const std::string& word);

/// `lab --debug`: replaces this process with the user's program. Throws BadInput.
int debug_node(const Arguments& arguments, const Dialogue& dialogue);

/// `lab --gradescope`. Throws BadInput or OutputError.
void write_autograder(const labs::Lab& lab, const std::filesystem::path& folder, const Dialogue& dialogue);

/// Reads seed.txt in the folder. Without that file, it draws a seed and writes it there. Throws BadInput.
std::uint64_t hidden_seed(const std::filesystem::path& folder);
/// A warning, unless this version has drawn the seed of that folder.
UserText remark_on_seed(const std::filesystem::path& folder);

}  // namespace netsplit::cli
