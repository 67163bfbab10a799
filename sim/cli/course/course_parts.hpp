#pragma once
// The parts of the command `course` that have a file of their own.

#include <string>
#include <vector>

#include "sim/cli/course/dialogue.hpp"
#include "sim/course/course.hpp"

namespace netsplit::cli {

/// The command that repeats a run of the course from the current folder.
std::string run_line(const course::Run& run, const Terminal& terminal, std::string_view verb = "run");

/// Asks until the student has solved a puzzle, or has given one diagnosis of a mystery. Throws EndOfInput.
void do_exercise(const course::Exercise& exercise, const Dialogue& dialogue);

/// Prints a class's predictions beside the right answers. `places` are answer files, or folders of them.
void print_tally(const course::Course& course, const std::vector<std::string>& places,
                 const Dialogue& dialogue);

}  // namespace netsplit::cli
