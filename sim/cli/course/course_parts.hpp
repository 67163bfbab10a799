#pragma once
// The parts of the command `course` that have a file of their own.

#include <functional>
#include <string>
#include <vector>

#include "sim/cli/course/dialogue.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/course/course.hpp"
#include "sim/course/handout.hpp"
#include "sim/course/progress_file.hpp"

namespace netsplit::cli {

/// The command that repeats a run of the course from the current folder.
std::string run_line(const course::Run& run, const Terminal& terminal, std::string_view verb = "run");

/// Whether that command would fill more than three lines, because the course replaces much of the scenario.
bool has_long_command(const course::Run& run);

/// Asks until the student has solved a puzzle, or has given one diagnosis of a mystery. Throws EndOfInput.
void do_exercise(const course::Exercise& exercise, const Dialogue& dialogue);

/// Asks for each field of the sheet, and keeps the answers in the progress. Calls `on_answer` after each one.
/// Throws EndOfInput.
void do_assignment(const course::Handout& handout, const course::Course& course, course::ProgressFile& file,
                   const Dialogue& dialogue, const std::function<void()>& on_answer);

/// Throws BadInput if the word is a folder. Requires a word that names no course.
void refuse_folder(const std::string& word);
/// The file of the course. A single word that names no course is a lesson of the default course.
std::string course_file_of(const std::vector<std::string>& words);
/// Reads the course that a word names, and gives it the programs of --program. Throws BadInput.
course::Course course_called(const std::string& word, const Terminal& terminal);
/// The same, but it also throws for a mistake, which the course's author must correct first.
course::Course faultless_course_called(const std::string& word, const Terminal& terminal);

/// Returns the exit code. `warnings` are those of reading the course.
int check_whole(const course::Course& course, const Problems& warnings, const Dialogue& dialogue);
/// Measures the values again, so the reader can compare them with the figure.
void print_statement(const course::Course& course, const std::string& number, const Dialogue& dialogue);

/// Prints a class's predictions beside the right answers. `places` are answer files, or folders of them.
void print_tally(const course::Course& course, const std::vector<std::string>& places,
                 const Dialogue& dialogue);

}  // namespace netsplit::cli
