#include "gui/window/look/icon_painter.hpp"

#include <fmt/format.h>

#include <QPixmapCache>
#include <QSvgRenderer>

#include <algorithm>

namespace netsplit::gui {
namespace {

void render_icon(QPainter& painter, Icon icon, const QRectF& box, const QColor& ink) {
  const IconPaths paths = paths_of(icon);
  QSvgRenderer(
      QByteArray::fromStdString(fmt::format(
          R"(<svg viewBox="0 0 24 24"><g stroke="{0}" stroke-width="1.8" stroke-linecap="round" stroke-linejoin="round">)"
          R"(<path fill="none" d="{1}"/><path fill="{0}" d="{2}"/></g></svg>)",
          ink.name().toStdString(), paths.outline, paths.filled)))
      .render(&painter, box);
}

QPixmap icon_pixmap(Icon icon, const QColor& ink, int pixels) {
  const QString key = QString::asprintf("icon %d %x %d", static_cast<int>(icon), ink.rgb(), pixels);
  QPixmap pixmap;
  if (QPixmapCache::find(key, &pixmap)) return pixmap;
  pixmap = QPixmap(pixels, pixels);
  pixmap.fill(Qt::transparent);
  QPainter painter(&pixmap);
  render_icon(painter, icon, pixmap.rect(), ink);
  painter.end();
  QPixmapCache::insert(key, pixmap);
  return pixmap;
}

}  // namespace

void draw_icon(QPainter& painter, Icon icon, const QRectF& box, const QColor& ink) {
  // Exports keep vectors.
  if (painter.device()->devType() != QInternal::Widget) return render_icon(painter, icon, box, ink);
  const QPixmap pixmap =
      icon_pixmap(icon, ink, std::max(1, qRound(painter.deviceTransform().mapRect(box).width())));
  painter.drawPixmap(box, pixmap, pixmap.rect());
}

QIcon icon_of(Icon icon, const QColor& ink) {
  QIcon made;
  for (const int pixels : {16, 20, 24, 48}) made.addPixmap(icon_pixmap(icon, ink, pixels));
  return made;
}

}  // namespace netsplit::gui
