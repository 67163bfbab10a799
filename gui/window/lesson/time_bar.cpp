#include "gui/window/lesson/time_bar.hpp"

#include <QFontMetricsF>
#include <QMouseEvent>
#include <QPainter>

#include <algorithm>
#include <iterator>
#include <utility>

#include "gui/model/diagram/axis.hpp"
#include "gui/window/lesson/sides.hpp"
#include "gui/window/look/elided.hpp"
#include "gui/window/look/icon_painter.hpp"
#include "sim/words/fault_text.hpp"

namespace netsplit::gui {
namespace {

/// Rows of steps; the last one is of all others, if there are more.
constexpr std::size_t kMostSteps = 4, kMostStepsClose = 2;
constexpr Text kOtherFaults{"other faults", "otros fallos"};
constexpr Text kOtherSteps{"other steps", "otros pasos"};
constexpr Text kTimeBarStops{"stops", "paradas"};
constexpr Text kActions{"actions", "acciones"};
constexpr double kMargin = 24;

/// Those that have a row of their own, in their order: the first ones, but before them what was made by hand
/// last, which is what everybody looks at.
std::vector<FaultId> with_own_row(const std::vector<FaultId>& steps, std::size_t most,
                                  const Blueprint& blueprint) {
  if (steps.size() <= most) return steps;
  std::vector<FaultId> ranked = steps;
  const auto rank = [&](FaultId step) { return is_by_hand(step, blueprint) ? step.index() + 1 : 0; };
  std::sort(ranked.begin(), ranked.end(),
            [&](FaultId a, FaultId b) { return std::pair(rank(b), a) < std::pair(rank(a), b); });
  ranked.resize(most - 1);
  std::vector<FaultId> own;
  std::copy_if(steps.begin(), steps.end(), std::back_inserter(own),
               [&](FaultId step) { return std::ranges::contains(ranked, step); });
  return own;
}

}  // namespace

TimeBar::TimeBar(Desk& desk) : Pane(desk) {
  setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
  refresh(Change::run);
}

Theme TimeBar::theme() const {
  constexpr double kForClass = 1.2;
  Theme theme = desk().theme();
  if (!theme.projector && !is_close_) theme.zoom = kForClass;
  return theme;
}

void TimeBar::set_close(bool is_close) {
  if (std::exchange(is_close_, is_close) != is_close) refresh(Change::look);
}

std::vector<TimeBar::Row> TimeBar::rows_of_steps(const Recording& recording) const {
  const Blueprint& blueprint = *recording.blueprint;
  std::vector<FaultId> steps;
  for (const Band& band : recording.bands)
    if (band.kind == Band::Kind::fault && !std::ranges::contains(steps, band.fault))
      steps.push_back(band.fault);
  // Commands and settings share a row if one of them has no name, or if they are many.
  const auto is_action = [&](FaultId step) {
    return nature_of(step, blueprint) == StepNature::deed && !is_by_hand(step, blueprint);
  };
  const auto is_nameless = [&](FaultId step) {
    return is_action(step) && !blueprint.step(step).named && blueprint.step(step).title.empty();
  };
  const std::size_t most = is_close_ ? kMostStepsClose : kMostSteps;
  const bool has_actions_row = std::ranges::any_of(steps, is_nameless) ||
                               (steps.size() > most && std::ranges::any_of(steps, is_action));
  if (has_actions_row) std::erase_if(steps, is_action);
  const std::vector<FaultId> own =
      with_own_row(steps, has_actions_row && !is_close_ ? most - 1 : most, blueprint);
  std::vector<Row> rows;
  rows.reserve(own.size() + 1);
  for (const FaultId step : own) rows.push_back({desk().text(fault_title(step, blueprint)), {}, true});
  Row others{desk().text(kOtherFaults), {}, true}, actions{desk().text(kActions), {}, true};
  for (const Band& band : recording.bands) {
    if (band.kind != Band::Kind::fault) continue;
    const auto place = std::find(own.begin(), own.end(), band.fault);
    const Span span{band.begin, std::min(band.end, recording.end()), nature_of(band.fault, blueprint)};
    // A low bar has no room for both shared rows.
    if (has_actions_row && is_action(band.fault) && !(is_close_ && own.size() < steps.size())) {
      actions.spans.push_back(span);
      continue;
    }
    if (place == own.end() && span.nature != StepNature::fault) others.name = desk().text(kOtherSteps);
    (place == own.end() ? others : rows[static_cast<std::size_t>(place - own.begin())]).spans.push_back(span);
  }
  if (!others.spans.empty()) rows.push_back(std::move(others));
  if (!actions.spans.empty()) rows.push_back(std::move(actions));
  return rows;
}

std::vector<TimeBar::Row> TimeBar::rows_of(const Recording& recording, const Lesson* lesson) const {
  std::vector<Row> rows = rows_of_steps(recording);
  if (lesson == nullptr) return rows;
  for (const Lesson::Condition& condition : lesson->conditions) {
    Row& row = rows.emplace_back(Row{desk().text(condition.name), {}, false});
    for (const auto& [begin, end] : condition.spans) row.spans.push_back({begin, end});
  }
  return rows;
}

std::vector<TimeBar::Row> TimeBar::rows() const {
  if (!strip_) return {};
  std::vector<Row> own = rows_of(strip_->recording(), desk().lesson().get());
  const auto& rival = desk().rival();
  if (!rival || !rival->other.recording) return own;
  const std::vector<Row> other = rows_of(*rival->other.recording, rival->lesson.get());
  std::vector<Row> both;
  const auto add = [&](const Row& row, Which run) {
    both.push_back(row);
    both.back().name = sign_of_side(run) + QLatin1Char(' ') + row.name;
  };
  const auto is_in = [](const std::vector<Row>& rows, const QString& name) {
    return std::any_of(rows.begin(), rows.end(), [&](const Row& row) { return row.name == name; });
  };
  // Steps first; what both have at the same times in one row, else one below the other.
  for (const bool steps : {true, false}) {
    for (const Row& row : own) {
      if (row.is_step != steps) continue;
      const auto same =
          std::find_if(other.begin(), other.end(), [&](const Row& r) { return r.name == row.name; });
      if (same != other.end() && *same == row) {
        both.push_back(row);
        continue;
      }
      add(row, Which::own);
      if (same != other.end()) add(*same, Which::rival);
    }
    for (const Row& row : other)
      if (row.is_step == steps && !is_in(own, row.name)) add(row, Which::rival);
  }
  return both;
}

bool TimeBar::hides_ahead() const {
  const auto& stops = desk().bookmarks();
  // Of two runs it is told at once what they came to.
  return desk().hides_future() ||
         (!desk().rival() && std::any_of(stops.begin(), stops.end(),
                                         [](const Bookmark& stop) { return stop.question.has_value(); }));
}

QStringList TimeBar::names() const {
  QStringList names;
  const bool hides = hides_ahead();
  for (const Row& row : rows_) {
    const bool is_ahead = !row.is_step && (row.spans.empty() || row.spans.front().begin > desk().now());
    names << (hides && is_ahead ? QString() : row.name);
  }
  return names;
}

void TimeBar::refresh(Change change) {
  if (change == Change::run) {
    const auto recording = desk().recording();
    if (!recording) strip_.reset();
    else if (!strip_ || strip_->shared_recording() != recording) strip_ = std::make_unique<Strip>(recording);
  }
  if (change == Change::run || change == Change::look) {
    rows_ = rows();
    setFixedHeight(static_cast<int>(rows_.size()) * row_height() + axis_height() + row_height());
  }
  update();
}

TimeView TimeBar::view() const {
  const SimTime end = strip_->recording().end(), early = desk().rival() ? end : axis_end(desk().stops(), end);
  return {TimeScale::linear(desk().now() < early ? early : end), width() - left_ - kMargin};
}

double TimeBar::x(SimTime t) const { return left_ + view().x(t); }

void TimeBar::paintEvent(QPaintEvent*) {
  QPainter painter(this);
  const Theme theme = this->theme();
  painter.fillRect(rect(), theme.background());
  if (!strip_) return;
  // Bold while it holds.
  const QFontMetricsF metrics(theme.font(theme.text_size(), true));
  const QString stops = desk().stops().empty() ? QString() : desk().text(kTimeBarStops);
  left_ = metrics.horizontalAdvance(stops) + 32;
  for (const Row& row : rows_) left_ = std::max(left_, metrics.horizontalAdvance(row.name) + 32);
  left_ = std::min(left_, width() * 0.32);
  const double top = row_height(), bottom = height() - axis_height();
  draw_axis(painter, top, bottom);
  painter.setFont(theme.font(theme.text_size()));
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setPen(theme.dim_text());
  painter.drawText(QRectF(16, 0, left_, top), Qt::AlignVCenter, stops);
  const QStringList names = this->names();
  for (std::size_t r = 0; r < rows_.size(); ++r) {
    const Row& row = rows_[r];
    const double y = top + static_cast<double>(r) * row_height();
    QColor ink = theme.dim_text();
    bool is_now = false;
    for (const auto& [begin, end, nature] : row.spans) {
      // What is wrong is seen when it comes about: the class is asked about it before.
      if (begin > (row.is_step ? view().scale().end() : desk().now())) continue;
      const SimTime until = row.is_step ? end : std::min(end, desk().now());
      const bool is_harm = nature == StepNature::fault;
      const QColor edge = is_harm ? theme.bad() : theme.selected();
      if (begin <= desk().now() && desk().now() < end) is_now = true, ink = edge;
      painter.setPen(QPen(edge, 1));
      painter.setBrush(row.is_step ? theme.colour(is_harm ? Paint::harm_soft : Paint::accent_soft) : edge);
      const double inset = row.is_step ? 2.5 : 5.5;
      painter.drawRoundedRect(
          QRectF(x(begin), y + inset, std::max(2.0, x(until) - x(begin)), row_height() - 2 * inset), 4, 4);
    }
    painter.setPen(ink);
    painter.setFont(theme.font(theme.text_size(), is_now));
    painter.drawText(QRectF(16, y, left_ - 24, row_height()), Qt::AlignVCenter,
                     elided(names[static_cast<qsizetype>(r)], QFontMetricsF(painter.font()), left_ - 24));
  }
  painter.setPen(QPen(theme.playhead(), theme.line_width() * 1.25));
  const double now = x(desk().now());
  painter.drawLine(QPointF(now, top / 2), QPointF(now, bottom + 2));
  draw_stops(painter);
}

void TimeBar::draw_axis(QPainter& painter, double top, double bottom) const {
  const Theme theme = this->theme();
  painter.setFont(theme.font(theme.small_text_size()));
  const QFontMetricsF metrics(painter.font());
  const auto wide_of = [&](const std::string& text) {
    return metrics.horizontalAdvance(QString::fromStdString(text));
  };
  for (const AxisTick& tick : fitting_ticks(view(), wide_of, 4 * wide_of("0"), desk().language())) {
    const double at = left_ + tick.x, wide = wide_of(tick.label) + 2;
    painter.setPen(QPen(theme.colour(theme.projector ? Paint::border : Paint::sunken), 1));
    painter.drawLine(QPointF(at, top), QPointF(at, bottom + 2));
    painter.setPen(theme.dim_text());
    painter.drawText(QRectF(std::min(at - wide / 2, width() - wide), bottom + 2, wide, axis_height() - 2),
                     Qt::AlignCenter, QString::fromStdString(tick.label));
  }
}

/// Where something is to be seen or answered: a question has its mark.
void TimeBar::draw_stops(QPainter& painter) const {
  const Theme theme = this->theme();
  painter.setRenderHint(QPainter::Antialiasing);
  painter.setFont(theme.font(theme.small_text_size(), true));
  const double r = row_height() / 2.0 - 1;
  const std::vector<double> places = stop_places();
  const std::size_t reached = desk().reached(desk().stops());
  bool follows_question = false;
  for (std::size_t i = 0; i < places.size(); ++i) {
    const Bookmark& bookmark = desk().stops()[i];
    // The place of a later note could answer a question about a time.
    if (follows_question && !bookmark.question) continue;
    follows_question = bookmark.question && i + 1 >= reached;
    const QPointF at(places[i], r + 1);
    const bool is_current = i + 1 == reached, is_past = i + 1 < reached;
    painter.setPen(i < reached ? QPen(Qt::NoPen) : QPen(theme.line(), 1));
    painter.setBrush(theme.colour(is_current ? Paint::accent
                                  : is_past  ? Paint::accent_soft
                                             : Paint::surface));
    painter.drawEllipse(at, r, r);
    if (is_past) {
      draw_icon(painter, Icon::check, QRectF(at - QPointF(r, r) * 0.65, at + QPointF(r, r) * 0.65),
                theme.selected());
      continue;
    }
    const QString sign = desk().rival()      ? QStringLiteral("≠")
                         : bookmark.question ? QStringLiteral("?")
                                             : QStringLiteral("i");
    painter.setPen(is_current ? theme.background() : theme.dim_text());
    painter.drawText(QRectF(at.x() - r, at.y() - r, 2 * r, 2 * r), Qt::AlignCenter, sign);
  }
}

std::vector<double> TimeBar::stop_places() const {
  std::vector<double> places;
  const double wide = row_height();
  for (const Bookmark& stop : desk().stops()) {
    const double place = x(kStart + stop.at);
    places.push_back(places.empty() ? place : std::max(place, places.back() + wide));
  }
  double most = width() - kMargin;
  for (std::size_t i = places.size(); i-- > 0; most -= wide) places[i] = std::min(places[i], most);
  return places;
}

void TimeBar::go_to(double x) {
  if (strip_) desk().seek(view().time(x - left_));
}

void TimeBar::mousePressEvent(QMouseEvent* event) {
  if (event->button() != Qt::LeftButton) return;
  // A click on a stop goes exactly there.
  const bool is_on_stops = strip_ && event->position().y() < row_height();
  const std::vector<double> places = is_on_stops ? stop_places() : std::vector<double>();
  for (std::size_t i = 0; i < places.size(); ++i)
    if (std::abs(event->position().x() - places[i]) < row_height() / 2.0)
      return desk().seek(desk().stops()[i]);
  go_to(event->position().x());
}

void TimeBar::mouseMoveEvent(QMouseEvent* event) {
  if (event->buttons() & Qt::LeftButton) go_to(event->position().x());
}

}  // namespace netsplit::gui
