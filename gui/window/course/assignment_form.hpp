#pragma once
// A student's sheet of an assignment as a form. Each answer goes into the progress at once.

#include <functional>

#include "gui/window/course/sheet.hpp"
#include "gui/window/course/student.hpp"
#include "sim/course/handout.hpp"

namespace netsplit::gui {

/// The handout and the student must outlive the widgets. `watch` opens the run of a puzzle.
void add_assignment(const Sheet& sheet, const course::Handout& handout, Student& student,
                    const std::function<void(const course::Handout::Task&, const course::Run&)>& watch);

}  // namespace netsplit::gui
