#include "gui/course/picture_view.hpp"

#include <QPainter>

#include "sim/base/say.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kPictureDamaged{"The picture {} is damaged. Save it again.",
                               "La imagen {} está dañada. Vuelva a guardarla."};

/// In pixels.
constexpr int kLeastPictureSide = 320;

}  // namespace

PictureView::PictureView(const course::Picture& picture, Language language) {
  const course::Picture::Image& image = picture.in(language);
  const QByteArray content = QByteArray::fromStdString(image.content);
  const bool is_read =
      image.media_type == course::Picture::Image::kSvg ? svg_.load(content) : pixels_.loadFromData(content);
  if (!is_read) damaged_ = QString::fromStdString(say(kPictureDamaged, image.path).in(language));
  setObjectName(QStringLiteral("picture"));
  setAccessibleName(QString::fromStdString(picture.says.in(language)));
  setMinimumSize(kLeastPictureSide, kLeastPictureSide);
  setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
}

void PictureView::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  if (!damaged_.isEmpty()) return painter.drawText(rect(), Qt::AlignCenter | Qt::TextWordWrap, damaged_);
  const QSize own = svg_.isValid() ? svg_.defaultSize() : pixels_.size();
  QRect box(QPoint(), own.scaled(size(), Qt::KeepAspectRatio));
  box.moveCenter(rect().center());
  // Pictures are drawn for white paper, also in a dark window.
  painter.fillRect(box, Qt::white);
  painter.setRenderHints(QPainter::Antialiasing | QPainter::SmoothPixmapTransform);
  if (svg_.isValid()) svg_.render(&painter, box);
  else painter.drawPixmap(box, pixels_);
}

}  // namespace netsplit::gui
