#pragma once
// The Markdown documents that are generated from a course.

#include <optional>
#include <string>

#include "sim/course/course.hpp"

namespace netsplit::course {

/// For each lesson, a table of its claims: verdict, run and figure. Runs nothing.
std::string claims_document(const Course& course, Language language);

/// The teacher's notes: the answers and solutions as the runs give them, and the misconceptions, cuts and
/// plans of teacher.json, if that file is beside the course. Nothing if it has an error. Throws BadInput for
/// a lesson that does not run, and RunFailed.
std::optional<std::string> notes_document(const Course& course, Language language, Problems& problems);

/// Only reads teacher.json, and reports its mistakes.
void check_notes(const Course& course, Problems& problems);

}  // namespace netsplit::course
