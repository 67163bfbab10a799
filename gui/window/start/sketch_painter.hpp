#pragma once
// Draws the small picture of a scenario in a rectangle of any size.

#include <QPainter>
#include <QRectF>

#include "gui/model/catalogue/thumbnail.hpp"
#include "gui/window/look/theme.hpp"

namespace netsplit::gui {

/// Leaves the painter as it was.
void paint_sketch(QPainter& painter, const QRectF& box, const Sketch& sketch, const Theme& theme);

}  // namespace netsplit::gui
