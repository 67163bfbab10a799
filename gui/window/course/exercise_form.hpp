#pragma once
// The exercise of a lesson as a form, with the simulator's verdict below it.

#include <QWidget>

#include <functional>

#include "gui/window/course/sheet.hpp"
#include "sim/course/course.hpp"

namespace netsplit::gui {

/// `watch` opens the run that the student's settings give.
QWidget* make_exercise_form(const Desk& desk, const course::Exercise& exercise,
                            const std::function<void(const course::Run&)>& watch);

}  // namespace netsplit::gui
