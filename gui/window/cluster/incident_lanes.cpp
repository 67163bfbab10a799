// Draws a lane for each member of an incident, on the clock of the logs.

#include <QKeyEvent>
#include <QMouseEvent>

#include <algorithm>
#include <cmath>

#include "gui/window/cluster/report_widgets.hpp"
#include "gui/window/panes/shape_painter.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui::report {
namespace {

constexpr double kLaneHeight = 40, kLaneNames = 130, kAboveLanes = 46, kBelowLanes = 42, kLaneDot = 14;

scenes::Shape band_shape(const std::string& look, const scenes::Box& box) {
  using scenes::Depth;
  if (look == "logged") return box_shape(Depth::fill, box, kLaneDot, Paint::text);
  if (look == "calm")
    return box_shape(Depth::fill, scenes::Box::around(box.middle(), {box.width, 7}), 3, Paint::accent_soft,
                     {Paint::accent, 0.5});
  if (look == "suspects")
    return box_shape(Depth::fill, scenes::Box::around(box.middle(), {box.width, 8}), 3, Paint::wait_soft,
                     {Paint::wait});
  if (look == "singleton") return box_shape(Depth::fill, box, 4, Paint::accent_soft);
  if (look == "harm") return box_shape(Depth::fill, box, 4, Paint::harm_soft);
  return box_shape(Depth::fill, box, 4, look == "uncertain" ? Paint::surface : Paint::harm_soft,
                   {Paint::harm, 1, scenes::Stroke::dashed});
}

class IncidentLanes final : public QWidget {
 public:
  IncidentLanes(Json panel, const Desk& desk) : panel_(std::move(panel)), desk_(desk) {
    double y = kAboveLanes;
    for (const Json& lane : list_at(panel_, "lanes")) {
      y += kLaneHeight;
      for (const Json& dot : list_at(lane, "dots")) dots_.push_back({&dot, y - 12});
    }
    setFixedHeight(static_cast<int>(y + kBelowLanes));
    setFocusPolicy(Qt::StrongFocus);
    setObjectName(QStringLiteral("incident-lanes"));
    setAccessibleName(QString::fromStdString(text_at(panel_, "hint")));
  }

 protected:
  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    ShapePainter shapes(painter, desk_.theme(), {});
    Box room{0, 0, static_cast<double>(width()), static_cast<double>(height())};
    paint_head(room.take_top(kAboveLanes), shapes);
    for (const Json& lane : list_at(panel_, "lanes")) paint_lane(lane, room.take_top(kLaneHeight), shapes);
    for (std::size_t d = 0; d < dots_.size(); ++d) paint_dot(d, shapes);
    room.take_top(10);
    shapes.paint(box_shape(Depth::fill, room, 8, Paint::accent_soft));
    shapes.paint(text_shape(both(accessibleName().toStdString()), room.grown(-8), {14}));
  }

  void mousePressEvent(QMouseEvent* event) override {
    const auto distance = [&](const Dot& dot) {
      return QLineF({place_of(dot).x, dot.y}, event->position()).length();
    };
    const auto nearest = std::ranges::min_element(dots_, {}, distance);
    if (nearest != dots_.end() && distance(*nearest) < kLaneDot)
      choose(static_cast<std::size_t>(nearest - dots_.begin()));
  }

  void keyPressEvent(QKeyEvent* event) override {
    if (event->key() == Qt::Key_Right) choose(chosen_ ? *chosen_ + 1 : 0);
    else if (event->key() == Qt::Key_Left) choose(chosen_.value_or(dots_.size()) - 1);
    else QWidget::keyPressEvent(event);
  }

 private:
  using Box = scenes::Box;
  using Depth = scenes::Depth;
  using Align = scenes::Align;
  struct Dot {
    const Json* json;
    double y;
  };

  double x_of(double percent) const { return kLaneNames + (width() - kLaneNames - kLaneDot) * percent / 100; }
  Point place_of(const Dot& dot) const { return {x_of(number_at(*dot.json, "at")), dot.y}; }

  void choose(std::size_t dot) {
    if (dot >= dots_.size()) return;
    chosen_ = dot;
    setAccessibleName(QString::fromStdString(text_at(*dots_[dot].json, "text")));
    update();
  }

  void paint_head(Box room, ShapePainter& shapes) const {
    Box legend = room.take_top(20);
    legend.take_left(kLaneNames);
    for (const Json& entry : list_at(panel_, "legend")) {
      const UserText words = both(text_at(entry, "text"));
      shapes.paint(band_shape(text_at(entry, "look"), legend.take_left(20).grown(-4)));
      shapes.paint(
          text_shape(words, legend.take_left(scenes::text_width(words, {13}) + 16), {13, Paint::dim}));
    }
    for (const Json& tick : list_at(panel_, "ticks")) {
      const double x = x_of(number_at(tick, "at"));
      shapes.paint(scenes::path_shape({{x, kAboveLanes}, {x, height() - kBelowLanes}}, {Paint::sunken}));
      shapes.paint(text_shape(both(text_at(tick, "text")), Box::around({x, room.middle().y}, {80, 20}),
                              {13, Paint::dim, false, Align::centre}));
    }
  }

  void paint_lane(const Json& lane, Box room, ShapePainter& shapes) const {
    const double y = room.bottom() - 12;
    Box names = room.take_left(kLaneNames - 8);
    names.take_top(text_at(lane, "text").empty() ? 19 : 7);
    shapes.paint(text_shape(both(text_at(lane, "title")), names.take_top(18), {15, Paint::text, true}));
    shapes.paint(text_shape(both(text_at(lane, "text")), names, {13, Paint::dim}));
    shapes.paint(
        scenes::path_shape({{x_of(0), y}, {x_of(100), y}}, {Paint::border, 1, scenes::Stroke::dashed}));
    for (const Json& band : list_at(lane, "bands")) {
      const double from = x_of(number_at(band, "from"));
      const Box box{from, y - 12, x_of(number_at(band, "until")) - from, 24};
      if (box.width <= 0) continue;
      const std::string look = text_at(band, "look");
      shapes.paint(band_shape(look, box));
      shapes.paint(text_shape(both(text_at(band, "text")), box,
                              {13, look == "singleton" ? Paint::accent : Paint::harm, true, Align::centre}));
    }
  }

  void paint_dot(std::size_t number, ShapePainter& shapes) const {
    const Json& dot = *dots_[number].json;
    const Point at = place_of(dots_[number]);
    const Paint ink = chosen_ == number ? Paint::accent : flag_at(dot, "harm") ? Paint::harm : Paint::text;
    shapes.paint(box_shape(Depth::mark, Box::around(at, {kLaneDot, kLaneDot}), kLaneDot, ink,
                           {chosen_ == number ? ink : Paint::surface, 2}));
    if (const double extent = x_of(number_at(dot, "extent")) - kLaneNames; extent != 0)
      shapes.paint(text_shape(both(text_at(dot, "title")),
                              Box::around({at.x + extent / 2, at.y - 15}, {std::abs(extent) - 6, 16}),
                              {13, ink, false, extent > 0 ? Align::left : Align::right}));
  }

  Json panel_;
  const Desk& desk_;
  /// They point into `panel_`.
  std::vector<Dot> dots_;
  std::optional<std::size_t> chosen_;
};

}  // namespace

QWidget* lanes_widget(const Json& panel, const Desk& desk) { return new IncidentLanes(panel, desk); }

}  // namespace netsplit::gui::report
