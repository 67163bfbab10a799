#include "gui/window/results/advice_matrix.hpp"

#include <QKeyEvent>
#include <QMouseEvent>
#include <QScrollBar>
#include <QSvgRenderer>
#include <QSvgWidget>

#include <algorithm>
#include <utility>

namespace netsplit::gui {

AdviceMatrix::AdviceMatrix() : drawing_(new QSvgWidget), cursor_(new QFrame(drawing_)) {
  // A scroll area filters the events of its widget.
  setWidget(drawing_);
  setAlignment(Qt::AlignHCenter);
  setBackgroundRole(QPalette::Light);
  drawing_->setMouseTracking(true);
  cursor_->setAttribute(Qt::WA_TransparentForMouseEvents);
  cursor_->setStyleSheet(QStringLiteral("border: 2px solid #e08600; border-radius: 4px"));
}

void AdviceMatrix::show_picture(advice::MatrixPicture picture) {
  picture_ = std::move(picture);
  if (cell_ >= picture_.cells.size()) cell_ = 0;
  drawing_->setFont(QFont());
  drawing_->load(QByteArray::fromStdString(picture_.svg));
  fit();
}

std::optional<std::uint64_t> AdviceMatrix::run() const {
  return picture_.cells.empty() ? std::nullopt : picture_.cells[cell_].run;
}

QRect AdviceMatrix::place_of(std::size_t cell) const {
  const advice::PictureCell& at = picture_.cells[cell];
  return QRectF(at.x * scale_, at.y * scale_, at.width * scale_, at.height * scale_).toAlignedRect();
}

void AdviceMatrix::fit() {
  constexpr double kSmallestLegible = 0.7, kLargest = 1.5;
  const QSize own = drawing_->renderer()->defaultSize();
  if (picture_.cells.empty() || own.isEmpty()) return;
  scale_ = std::clamp((width() - verticalScrollBar()->sizeHint().width() - 4.0) / own.width(),
                      kSmallestLegible, kLargest);
  drawing_->setFixedSize(own * scale_);
  cursor_->setGeometry(place_of(cell_));
}

void AdviceMatrix::choose(std::size_t cell) {
  if (cell >= picture_.cells.size()) return;
  cell_ = cell;
  const QRect place = place_of(cell);
  cursor_->setGeometry(place);
  ensureVisible(place.center().x(), place.center().y(), place.width(), place.height());
  setAccessibleName(QString::fromStdString(picture_.cells[cell].description));
  if (chosen) chosen();
}

void AdviceMatrix::open() const {
  if (const auto worst = run(); worst && opened) opened(*worst);
}

std::optional<std::size_t> AdviceMatrix::cell_at(QPoint point) const {
  for (std::size_t cell = 0; cell < picture_.cells.size(); ++cell)
    if (place_of(cell).contains(point)) return cell;
  return {};
}

bool AdviceMatrix::eventFilter(QObject* watched, QEvent* event) {
  if (watched != drawing_ ||
      (event->type() != QEvent::MouseMove && event->type() != QEvent::MouseButtonPress))
    return QScrollArea::eventFilter(watched, event);
  const auto* mouse = static_cast<QMouseEvent*>(event);
  const auto cell = cell_at(mouse->position().toPoint());
  drawing_->setCursor(cell ? Qt::PointingHandCursor : Qt::ArrowCursor);
  if (cell && mouse->button() == Qt::LeftButton) {
    choose(*cell);
    open();
  }
  return false;
}

void AdviceMatrix::keyPressEvent(QKeyEvent* event) {
  switch (event->key()) {
    case Qt::Key_Left: return choose(cell_ - 1);
    case Qt::Key_Right: return choose(cell_ + 1);
    case Qt::Key_Up: return choose(cell_ - picture_.columns);
    case Qt::Key_Down: return choose(cell_ + picture_.columns);
    case Qt::Key_Return:
    case Qt::Key_Enter: return open();
    default: QScrollArea::keyPressEvent(event);
  }
}

void AdviceMatrix::resizeEvent(QResizeEvent* event) {
  QScrollArea::resizeEvent(event);
  fit();
}

}  // namespace netsplit::gui
