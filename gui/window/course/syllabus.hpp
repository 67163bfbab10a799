#pragma once
// The way through a course: where to continue, and all lessons as stops on the line of their chapter.

#include <functional>

#include "gui/window/course/sheet.hpp"
#include "gui/window/course/student.hpp"

namespace netsplit::gui {

using LessonAction = std::function<void(const course::Lesson&)>;

/// A card with the lesson to continue, its button and the progress. Returns the row of that button.
Sheet add_next_lesson(const Sheet& sheet, const Student& student, const LessonAction& go_on);

/// A row for each chapter.
void add_chapters(const Sheet& sheet, const Student& student, const LessonAction& choose);

}  // namespace netsplit::gui
