#include "gui/window/course/mystery_curves.hpp"

#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <cmath>
#include <utility>

#include "sim/base/display.hpp"
#include "sim/course/words.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

/// Unit: lines of text.
constexpr double kCurveHeight = 2.3;
constexpr double kCurveTitleShare = 0.3;
constexpr int kCurveTicks = 12;

}  // namespace

MysteryCurves::MysteryCurves(const Sheet& sheet, course::Case mystery)
    : case_(std::move(mystery)), theme_(sheet.desk().theme()), language_(sheet.desk().language()) {
  setFont(sheet.font(Sheet::Style::remark));
  setFixedHeight(static_cast<int>((static_cast<double>(case_.curves.size()) * kCurveHeight + 1.5) *
                                  fontMetrics().lineSpacing()));
  setCursor(Qt::CrossCursor);
}

void MysteryCurves::set_guess(std::optional<Duration> time) {
  guess_ = time;
  update();
}

void MysteryCurves::reveal() {
  is_revealed_ = true;
  update();
}

QRectF MysteryCurves::plot() const {
  const double line = fontMetrics().lineSpacing(), left = width() * kCurveTitleShare;
  return {left, 0, width() - left - 2 * line, height() - 1.5 * line};
}

double MysteryCurves::x_of(Duration time) const {
  return plot().left() +
         plot().width() * static_cast<double>(time.count()) / static_cast<double>(case_.length.count());
}

void MysteryCurves::mousePressEvent(QMouseEvent* event) {
  constexpr auto kIntervals = std::int64_t{course::Case::kIntervals};
  const double share = std::clamp((event->position().x() - plot().left()) / plot().width(), 0.0, 1.0);
  if (on_pick) on_pick(case_.length / kIntervals * std::llround(share * kIntervals));
}

void MysteryCurves::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const QRectF area = plot();
  if (is_revealed_)
    painter.fillRect(QRectF(QPointF(x_of(case_.begins), 0), QPointF(x_of(case_.ends), area.bottom())),
                     theme_.pale(theme_.bad()));
  const Duration step = axis_step(case_.length, kCurveTicks);
  for (Duration tick{0}; tick <= case_.length; tick += step) {
    painter.setPen(theme_.grid());
    painter.drawLine(QPointF(x_of(tick), 0), QPointF(x_of(tick), area.bottom()));
    painter.setPen(theme_.dim_text());
    painter.drawText(QRectF(x_of(tick) - 50, area.bottom(), 100, height() - area.bottom()), Qt::AlignCenter,
                     QString::fromStdString(axis_label(tick, case_.length, language_)));
  }
  const double row = area.height() / static_cast<double>(case_.curves.size()),
               bar = area.width() / course::Case::kIntervals;
  double bottom = 0;
  for (const course::Case::Curve& curve : case_.curves) {
    bottom += row;
    painter.setPen(theme_.text());
    painter.drawText(QRectF(0, bottom - row, area.left() - 8, row),
                     Qt::AlignRight | Qt::AlignVCenter | Qt::TextWordWrap,
                     QString::fromStdString(
                         with_remark(curve.title, say(course::words::largest, curve.largest)).in(language_)));
    painter.setPen(theme_.line());
    painter.drawLine(QPointF(area.left(), bottom), QPointF(area.right(), bottom));
    for (std::size_t i = 0; i < curve.shares.size(); ++i) {
      const double high = std::ceil(curve.shares[i] * (row - 6));
      painter.fillRect(QRectF(area.left() + bar * static_cast<double>(i), bottom - high, bar - 1, high),
                       theme_.dim_text());
    }
  }
  if (!guess_) return;
  painter.setPen(QPen(theme_.selected(), 3));
  painter.drawLine(QPointF(x_of(*guess_), 0), QPointF(x_of(*guess_), area.bottom()));
}

}  // namespace netsplit::gui
