#include "gui/window/builder/fault_timeline.hpp"

#include <QKeyEvent>
#include <QMouseEvent>

#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/window/builder/controls.hpp"
#include "gui/window/dialogs/step_dialog.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::builder {
namespace {

constexpr Text kLinePeriod{"from {} · lasts {}", "desde {} · dura {}"};
constexpr Text kLineOpen{"from {}", "desde {}"};
/// Unit: pixels.
constexpr int kLineLeft = 132, kLineRight = 28, kLineTop = 10, kLineRow = 29, kLineBar = 23, kLineAxis = 20,
              kLineGrip = 8;
/// Further rows make all rows lower, because a higher timeline would move the scene.
constexpr std::size_t kLineRows = 5, kLineMostRows = 8;

}  // namespace

FaultTimeline::FaultTimeline(Workbench& bench) : Pane(bench.desk()), bench_(bench) {
  setObjectName(QStringLiteral("build-timeline"));
  setFocusPolicy(Qt::StrongFocus);
  setMouseTracking(true);
  setFixedHeight(kLineTop + static_cast<int>(kLineRows) * kLineRow + 2 * kLineAxis);
  connect(&bench, &Workbench::updated, this, &FaultTimeline::fill);
}

void FaultTimeline::refresh(Change change) {
  if (change == Change::run && isVisible()) fill();
  update();
}

void FaultTimeline::fill() {
  if (!bench_.blueprint() || bench_.blueprint() != desk().blueprint()) return;
  const Blueprint& blueprint = *bench_.blueprint();
  const auto run = desk().recording();
  tracks_ = step_tracks(blueprint, run.get());
  tracks_.push_back(endings_track(bench_.spans()));
  if (run)
    for (Track& track : effect_tracks(bench_.tree(), *run, desk().lesson().get()))
      tracks_.push_back(std::move(track));
  tracks_.resize(std::clamp(tracks_.size(), kLineRows, kLineMostRows));
  setAccessibleName(desk().text(kHandleKeys));
  update();
}

double FaultTimeline::x_of(SimTime time) const {
  const Duration length = bench_.blueprint()->scenario.length;
  const double share =
      static_cast<double>(std::min(time - kStart, length).count()) / static_cast<double>(length.count());
  return kLineLeft + share * (width() - kLineLeft - kLineRight);
}

SimTime FaultTimeline::time_at(double x) const {
  const double share = std::clamp((x - kLineLeft) / std::max(1, width() - kLineLeft - kLineRight), -0.5, 1.5);
  const std::int64_t grains = bench_.blueprint()->scenario.length / grain();
  return kStart + grain() * std::llround(share * static_cast<double>(grains));
}

Duration FaultTimeline::grain() const { return grain_of(*bench_.blueprint()); }

Period FaultTimeline::period_of(FaultId step) const {
  if (drag_ && drag_->step == step) return drag_->now;
  for (const Track& track : tracks_)
    if (const auto bar = std::ranges::find(track.bars, step, &Track::Bar::step); bar != track.bars.end())
      return bar->period;
  return {};
}

QRectF FaultTimeline::bar_box(Period period, std::size_t row) const {
  const double left = x_of(period.begin);
  const double pitch =
      double{kLineRows * kLineRow} / static_cast<double>(std::max(kLineRows, tracks_.size()));
  return {left, kLineTop + static_cast<double>(row) * pitch,
          std::max<double>(x_of(period.end) - left - 1, kLineGrip), std::min<double>(kLineBar, pitch - 2)};
}

QRectF FaultTimeline::box_of(FaultId step) const {
  for (std::size_t row = 0; step != kNoFault && row < tracks_.size(); ++row)
    if (std::ranges::contains(tracks_[row].bars, step, &Track::Bar::step))
      return bar_box(period_of(step), row);
  return {};
}

void FaultTimeline::draw_axis(QPainter& painter) const {
  constexpr int kTickRoom = 64;
  const int foot = height() - 2 * kLineAxis;
  const Theme& theme = desk().theme();
  const Duration length = bench_.blueprint()->scenario.length;
  const Duration step = axis_step(length, std::max(1, width() / kTickRoom));
  painter.setFont(theme.font(kSmallText));
  for (Duration tick{0}; tick <= length; tick += step) {
    const double x = x_of(kStart + tick);
    painter.setPen(theme.colour(Paint::sunken));
    painter.drawLine(QLineF(x, kLineTop, x, foot));
    draw_words(painter, QRectF(x - kTickRoom / 2.0, foot, kTickRoom, kLineAxis),
               QString::fromStdString(axis_label(tick, length, desk().language())), theme.colour(Paint::dim),
               Qt::AlignHCenter);
  }
  if (hasFocus())
    draw_words(painter, QRectF(0, foot + kLineAxis - 2, width(), kLineAxis), desk().text(kHandleKeys),
               theme.colour(Paint::accent), Qt::AlignHCenter);
}

void FaultTimeline::draw_selection(QPainter& painter) const {
  const QRectF box = box_of(bench_.fault());
  if (box.isEmpty()) return;
  const Theme& theme = desk().theme();
  if (hasFocus()) draw_focus(painter, theme, box.adjusted(-3, -3, 3, 3));
  painter.setPen(QPen(theme.colour(Paint::surface), 2));
  for (const double x : {box.left() + 5, box.right() - 5})
    painter.drawLine(QLineF(x, box.top() + 7, x, box.bottom() - 7));
  // The times would cover other steps.
  if (!drag_ && bench_.blueprint()->steps.size() > 1) return;
  const Period period = period_of(bench_.fault());
  const UserText begin = both(period.begin - kStart);
  const QString times = period.end == kForever
                            ? desk().text(kLineOpen, begin)
                            : desk().text(kLinePeriod, begin, both(period.end - period.begin));
  QRectF label(box.right() + kLineGrip, box.top(),
               QFontMetrics(theme.font(kSmallText, true)).horizontalAdvance(times) + 2 * kLineGrip, kLineBar);
  if (label.right() > width()) label.moveRight(box.left() - kLineGrip);
  if (label.left() >= kLineLeft || drag_) draw_chip(painter, theme, label, times, Paint::text);
}

void FaultTimeline::paintEvent(QPaintEvent*) {
  if (!bench_.blueprint()) return;
  constexpr int kMargin = 20;
  const Theme& theme = desk().theme();
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  draw_axis(painter);
  for (std::size_t row = 0; row < tracks_.size(); ++row) {
    painter.setFont(theme.font(kLabelText));
    draw_words(painter,
               QRectF(kMargin, bar_box({}, row).top(), kLineLeft - kMargin - 4, bar_box({}, row).height()),
               desk().text(tracks_[row].title), theme.colour(Paint::dim));
    for (const Track::Bar& bar : tracks_[row].bars) {
      const QRectF box = bar_box(drag_ && drag_->step == bar.step ? drag_->now : bar.period, row);
      QString words = desk().text(bar.says);
      // The label of a step stays between its handles.
      if (bar.step != kNoFault)
        words = QFontMetricsF(theme.font(kSmallText, true))
                    .elidedText(words, Qt::ElideRight, box.width() - 2 * (kLineGrip + 2));
      draw_chip(painter, theme, box, words, bar.tone);
    }
  }
  draw_selection(painter);
  if (hasFocus()) draw_focus(painter, theme, rect());
  const double x = x_of(desk().now());
  painter.setPen(QPen(theme.colour(Paint::accent), 2));
  painter.setBrush(theme.colour(Paint::accent));
  painter.drawLine(QLineF(x, 5, x, height() - 2 * kLineAxis));
  painter.drawEllipse(QPointF(x, 5), 4, 4);
}

std::optional<FaultTimeline::Drag> FaultTimeline::grip_at(QPointF point) const {
  for (std::size_t row = 0; row < tracks_.size(); ++row)
    for (const Track::Bar& bar : tracks_[row].bars) {
      const QRectF box = bar_box(bar.period, row);
      if (bar.step == kNoFault || !box.adjusted(-3, -3, kLineGrip, 3).contains(point)) continue;
      const double edge = std::min<double>(kLineGrip, box.width() / 4);
      const Grip grip = point.x() > box.right() - edge  ? Grip::end
                        : point.x() < box.left() + edge ? Grip::begin
                                                        : Grip::body;
      return Drag{bar.step, bar.period.begin == bar.period.end ? Grip::body : grip, point.x(), bar.period,
                  bar.period};
    }
  return {};
}

void FaultTimeline::commit(Period before, Period after) {
  if (before == after) return;
  // A fault that was in the picture stays in it.
  const auto shows = [this](Period period) {
    return period.begin <= desk().now() && desk().now() < period.end;
  };
  if (bench_.apply([&](Json& tree) { set_period(tree, bench_.fault(), before, after); }) && shows(before) &&
      !shows(after))
    desk().seek(after.begin);
}

void FaultTimeline::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  drag_ = grip_at(event->position());
  if (drag_) bench_.select_fault(drag_->step);
  else desk().seek(time_at(event->position().x()));
}

void FaultTimeline::mouseMoveEvent(QMouseEvent* event) {
  const SimTime time = time_at(event->position().x());
  if (drag_) drag_->now = moved(drag_->before, drag_->grip, time - time_at(drag_->from), *bench_.blueprint());
  else if (event->buttons().testFlag(Qt::LeftButton)) desk().seek(time);
  const auto under = drag_ ? drag_ : grip_at(event->position());
  setCursor(!under ? Qt::ArrowCursor : under->grip == Grip::body ? Qt::OpenHandCursor : Qt::SizeHorCursor);
  update();
}

void FaultTimeline::mouseReleaseEvent(QMouseEvent* event) {
  mouseMoveEvent(event);
  if (const auto drag = std::exchange(drag_, std::nullopt); drag && drag->step == bench_.fault())
    commit(drag->before, drag->now);
}

void FaultTimeline::mouseDoubleClickEvent(QMouseEvent* event) {
  if (const auto under = grip_at(event->position())) edit_step(desk(), under->step, window());
}

void FaultTimeline::keyPressEvent(QKeyEvent* event) {
  const FaultId step = bench_.fault();
  if (step == kNoFault) return event->ignore();
  const auto steps = static_cast<std::uint32_t>(bench_.blueprint()->steps.size());
  const Grip grip = event->modifiers().testFlag(Qt::ShiftModifier) ? Grip::end : Grip::body;
  const Period period = period_of(step);
  switch (event->key()) {
    case Qt::Key_Left: return commit(period, moved(period, grip, -grain(), *bench_.blueprint()));
    case Qt::Key_Right: return commit(period, moved(period, grip, grain(), *bench_.blueprint()));
    case Qt::Key_Up: return bench_.select_fault(FaultId{(step.value + steps - 1) % steps});
    case Qt::Key_Down: return bench_.select_fault(FaultId{(step.value + 1) % steps});
    case Qt::Key_Return:
    case Qt::Key_Enter: return edit_step(desk(), step, window());
    case Qt::Key_Backspace:
    case Qt::Key_Delete: return bench_.remove_fault();
    default: event->ignore();
  }
}

}  // namespace netsplit::gui::builder
