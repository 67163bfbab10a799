#pragma once
// The pictures on the three large cards of the start page.

#include <QPainter>

#include "gui/window/start/ways_in.hpp"

namespace netsplit::gui {

/// The next lesson, above a circle for each chapter.
void paint_course_way(QPainter& painter, const QRectF& box, const Desk& desk, const WaysIn::CourseCard& card);
/// An illustration: a split, and its bar on a timeline.
void paint_builder_way(QPainter& painter, const QRectF& box, const Desk& desk);
/// An illustration: the four ways in which a split of six nodes can end.
void paint_cluster_way(QPainter& painter, const QRectF& box, const Desk& desk);

}  // namespace netsplit::gui
