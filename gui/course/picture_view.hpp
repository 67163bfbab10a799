#pragma once
// The picture of a lesson, as large as its room allows.

#include <QPixmap>
#include <QSvgRenderer>
#include <QWidget>

#include "sim/course/course.hpp"

namespace netsplit::gui {

class PictureView final : public QWidget {
 public:
  PictureView(const course::Picture& picture, Language language);

 protected:
  void paintEvent(QPaintEvent* event) override;

 private:
  /// At most one of the two is valid. Neither is if the file is damaged.
  QSvgRenderer svg_;
  QPixmap pixels_;
  QString damaged_;
};

}  // namespace netsplit::gui
