#pragma once
// What `grade` does alike for the sheets of an assignment and for the plain programs of a lab.

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "sim/cli/course/dialogue.hpp"
#include "sim/cli/shell/command.hpp"
#include "sim/grading/marking.hpp"
#include "sim/grading/worksheet.hpp"

namespace netsplit::cli {

inline constexpr Text kGradeFeedback{
    "The feedback on the labs is in {}. Give each student their own.",
    "Los comentarios sobre las prácticas están en {}. Dé a cada estudiante los suyos."};

/// The position of the person that --student names. Throws BadInput.
std::optional<std::size_t> chosen_student(const Arguments& arguments,
                                          const std::vector<grading::Person>& people);
/// A program sees neither the submissions nor the folder `secrets`.
grading::ProgramRules program_rules(const Arguments& arguments, const std::filesystem::path& secrets,
                                    Language language);
/// Reads the file of --moodle. Throws BadInput, also if a result in `output` would replace it.
std::optional<grading::Worksheet> worksheet_of(const Arguments& arguments,
                                               const std::filesystem::path& output);
/// Gives the student's grade to these rows, and adds what the teacher should know to the student's remarks.
void fill_rows(grading::Worksheet& worksheet, const std::vector<std::size_t>& rows, const grading::Marks& all,
               grading::Marks::Student& student, Language language);
/// Writes the mark's feedback into files that begin with `stem`, and removes the earlier ones.
void write_feedback(const grading::Mark& mark, const std::filesystem::path& stem);
/// Writes and prints the tables, or prints the reasons of --student. `flags` select the same assignment
/// again.
void report_marks(grading::Marks& all, const std::optional<grading::Worksheet>& worksheet,
                  const std::filesystem::path& output, const std::string& flags, const Arguments& arguments,
                  const Dialogue& dialogue);

/// `grade --lab`. Returns the exit code.
int grade_lab(const Arguments& arguments, const Terminal& terminal);

}  // namespace netsplit::cli
