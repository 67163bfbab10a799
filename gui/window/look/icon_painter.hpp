#pragma once
// Draws the icons with Qt.

#include <QIcon>
#include <QPainter>

#include "sim/pictures/icons.hpp"

namespace netsplit::gui {

void draw_icon(QPainter& painter, Icon icon, const QRectF& box, const QColor& ink);
/// For a button or a menu.
QIcon icon_of(Icon icon, const QColor& ink);

}  // namespace netsplit::gui
