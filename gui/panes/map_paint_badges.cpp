// Draws the badge of each node: what its protocol declares about its state.

#include <QFontMetricsF>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <vector>

#include "gui/model/map/badge_layout.hpp"
#include "gui/panes/map_painter.hpp"

namespace netsplit::gui {
namespace {

/// Up to this many places of a bar can be counted.
constexpr std::uint64_t kMostUnits = 50;
/// In units of a value's letters.
constexpr double kLabelLetters = 0.75, kEntryGap = 0.25, kLeastEntry = 1.9;
/// Labels have at least this size, or that of their values. Unit: pixels.
constexpr double kLeastLabel = 12, kLeastProjectedLabel = 16;
/// Words that lack room get narrower letters, down to this percentage, before they shrink or are cut.
constexpr int kNarrowestLetters = 66;

/// Draws the lines of one badge, each into its rectangle.
class BadgePen {
 public:
  BadgePen(QPainter& painter, const MapScene& scene, double letters, const QColor& ink)
      : painter_(painter),
        scene_(scene),
        theme_(scene.theme()),
        letters_(letters),
        ink_(ink),
        bold_(theme_.font(static_cast<int>(letters), true)),
        small_(theme_.font(static_cast<int>(letters * kLabelLetters))),
        label_(theme_.font(static_cast<int>(std::clamp(theme_.projector ? kLeastProjectedLabel : kLeastLabel,
                                                       letters * kLabelLetters, letters)))) {}

  void draw(const BadgeLine& line, QRectF room, BadgeForm form) {
    using Kind = BadgeLine::Kind;
    const QColor ink = line.kind == Kind::harm || line.kind == Kind::lost_bar ? theme_.bad() : ink_;
    if (line.is_bar()) {
      if (form == BadgeForm::bar)
        room.setRight(
            room.right() -
            std::max(write(scene_.text(line.value), room, Qt::AlignRight, bold_, ink), 1.6 * letters_));
      return draw_bar(line,
                      room.adjusted(0, main_values(form) != 0 ? 0 : 0.2 * letters_, 0, -0.2 * letters_));
    }
    const QString label =
        (line.kind == Kind::harm ? QStringLiteral("✕ ") : QString()) + scene_.text(line.label);
    const double label_width = width_of(label, small_) + kEntryGap * letters_;
    room.setRight(room.right() - draw_value(line, room, std::min(label_width, 0.6 * room.width()), ink));
    const QRectF left(room.topLeft(),
                      QSizeF(room.width() * (line.entries.empty() ? 1 : 0.35), room.height()));
    room.setLeft(room.left() + write(label, left, Qt::AlignLeft, narrowed(label_, label, left.width()),
                                     line.kind == Kind::harm ? ink : theme_.dim_text()));
    if (line.earlier > 0)
      room.setLeft(room.left() + write(QStringLiteral("+%1").arg(line.earlier), room, Qt::AlignLeft, small_,
                                       theme_.dim_text()));
    if (!line.was.empty() && width_of(scene_.text(line.was), small_) <= room.width())
      write(scene_.text(line.was), room, Qt::AlignRight, struck(small_), theme_.dim_text());
    draw_entries(line, room);
  }

 private:
  static double width_of(const QString& words, const QFont& font) {
    return QFontMetricsF(font).horizontalAdvance(words);
  }
  static QFont narrowed(QFont font, const QString& words, double room) {
    // Few widths keep the cache of fonts small.
    for (const int percent : {88, 76, kNarrowestLetters})
      if (width_of(words, font) > room) font.setStretch(percent);
    return font;
  }
  static QFont struck(QFont font) {
    font.setStrikeOut(true);
    return font;
  }

  /// Draws the value at the right, in smaller letters if the label would lack room. Returns the width that it
  /// took.
  double draw_value(const BadgeLine& line, QRectF room, double label_width, const QColor& ink) {
    using Kind = BadgeLine::Kind;
    const QString value = scene_.text(line.value);
    const double gap = kEntryGap * letters_;
    const bool is_main = line.kind == Kind::value || line.kind == Kind::count || line.kind == Kind::harm;
    QFont font = narrowed(bold_, value, room.width() - label_width);
    if (!is_main || width_of(value, font) > room.width() - label_width) font = small_;
    font.setBold(is_main);
    room.setLeft(room.left() + std::min(label_width, 0.3 * room.width()));
    const double width = std::min(width_of(value, font), room.width());
    if (line.is_new)
      draw_change_mark(painter_, theme_,
                       QRectF(room.right() - width - 1.5 * gap, room.top() + gap / 2, width + 2 * gap,
                              room.height() - gap));
    return write(value, room, Qt::AlignRight, font, line.kind == Kind::heading ? theme_.dim_text() : ink) +
           (line.is_new ? 1.5 * gap : 0);
  }

  /// Returns the width that it took, with a gap.
  double write(const QString& words, const QRectF& room, Qt::Alignment side, const QFont& font,
               const QColor& ink) {
    if (words.isEmpty()) return 0;
    const QFontMetricsF metrics(font);
    const QString shown = metrics.elidedText(words, Qt::ElideRight, room.width() + 1);
    painter_.setFont(font);
    painter_.setPen(ink);
    painter_.drawText(room, static_cast<int>(side | Qt::AlignVCenter) | Qt::TextSingleLine | Qt::TextDontClip,
                      shown);
    return metrics.horizontalAdvance(shown) + kEntryGap * letters_;
  }

  /// A log begins at the left, so that the logs of all nodes align. A set ends at the right, as a value does.
  void draw_entries(const BadgeLine& line, const QRectF& room) {
    const double gap = kEntryGap * letters_;
    const auto widths_in = [&](const QFont& font) {
      std::vector<double> widths;
      widths.reserve(line.entries.size());
      for (const BadgeItem& entry : line.entries)
        widths.push_back(
            std::max(kLeastEntry * letters_, width_of(scene_.text({entry.text, {}}), font) + 2 * gap) + gap);
      return widths;
    };
    const auto sum = [](const std::vector<double>& widths) {
      return std::accumulate(widths.begin(), widths.end(), 0.0);
    };
    const QFont& font = sum(widths_in(bold_)) <= room.width() ? bold_ : small_;
    const std::vector<double> widths = widths_in(font);
    const double all = sum(widths), share = all > room.width() ? room.width() / all : 1;
    double left = line.kind == BadgeLine::Kind::log ? room.left() : room.right() + gap - all * share;
    for (std::size_t i = 0; i < widths.size(); ++i) {
      const QRectF box(left, room.top() + gap / 2, widths[i] * share - gap, room.height() - gap);
      const BadgeItem& entry = line.entries[i];
      const bool is_gap = entry.text.empty(), is_removed = entry.change == BadgeItem::Change::removed;
      if (entry.change != BadgeItem::Change::none) draw_change_mark(painter_, theme_, box);
      painter_.setPen(QPen(is_gap ? theme_.dim_text() : ink_, 1.5, is_gap ? Qt::DashLine : Qt::SolidLine));
      painter_.setBrush(Qt::NoBrush);
      if (!is_removed) painter_.drawRoundedRect(box, 3, 3);
      write(scene_.text({entry.text, {}}), box, Qt::AlignHCenter, font, ink_);
      if (is_removed) {
        painter_.setPen(QPen(ink_, 0.08 * letters_));
        painter_.drawLine(box.bottomLeft() + QPointF(gap, -gap), box.topRight() + QPointF(-gap, gap));
      }
      left += widths[i] * share;
    }
  }

  void draw_bar(const BadgeLine& line, const QRectF& room) {
    const auto places = static_cast<double>(std::max<std::uint64_t>(line.places, 1));
    const double unit = room.width() / places, taken = std::min(static_cast<double>(line.count), places);
    if (line.kind == BadgeLine::Kind::lost_bar) {
      painter_.setPen(QPen(theme_.bad(), 1.5, Qt::DashLine));
      painter_.setBrush(Qt::NoBrush);
      return painter_.drawRect(QRectF(room.topLeft(), QSizeF(taken * unit, room.height())));
    }
    painter_.setPen(QPen(theme_.dim_text(), 1));
    painter_.setBrush(Qt::NoBrush);
    painter_.drawRect(room);
    painter_.fillRect(QRectF(room.topLeft(), QSizeF(taken * unit, room.height())), ink_);
    if (line.places > kMostUnits || unit < 3) return;
    for (std::uint64_t place = 1; place < std::min(line.count, line.places); ++place)
      painter_.fillRect(
          QRectF(room.left() + static_cast<double>(place) * unit - 0.5, room.top(), 1, room.height()),
          theme_.background());
  }

  QPainter& painter_;
  const MapScene& scene_;
  const Theme& theme_;
  double letters_;
  QColor ink_;
  QFont bold_, small_, label_;
};

/// The main values of a badge, with its bar below the value that has the bar's label.
std::vector<BadgeLine> shortened(const std::vector<BadgeLine>& whole, BadgeForm form) {
  std::vector<BadgeLine> lines = main_lines(whole, main_values(form));
  const auto bar = std::ranges::find_if(whole, &BadgeLine::is_bar);
  if (bar == whole.end()) return lines;
  const auto labelled =
      std::ranges::find(lines, bar->label.en, [](const BadgeLine& line) { return line.label.en; });
  if (labelled != lines.end()) lines.insert(labelled + 1, *bar);
  else if (lines.empty()) lines.push_back(*bar);
  return lines;
}

}  // namespace

void draw_change_mark(QPainter& painter, const Theme& theme, const QRectF& box) {
  painter.fillRect(box, theme.pale(theme.playhead()));
  painter.fillRect(QRectF(box.topLeft(), QSizeF(std::max(3.0, box.height() / 8), box.height())),
                   theme.playhead());
}

void MapPainter::draw_bar_as_dot(NodeId node) {
  const BadgeLine* const bar = scene_.has_dots() ? scene_.moment().state_badges[node.index()].bar() : nullptr;
  if (bar == nullptr || bar->count == 0) return;
  const double share =
      static_cast<double>(bar->count) / static_cast<double>(std::max(bar->places, bar->count));
  draw_dot(scene_.at(node), scene_.radius() * std::sqrt(share));
}

void MapPainter::draw_state_badge(NodeId node, const QRectF& room, double letters, BadgeForm form) {
  const bool is_whole = form == BadgeForm::whole;
  std::vector<BadgeLine> lines = scene_.badge_lines(node);
  if (!is_whole) lines = shortened(lines, form);
  if (lines.empty() || room.isEmpty()) return;
  const double margin = badge_size::margin * letters / (is_whole ? 1 : 2);
  const auto height_of = [&](const BadgeLine& line) {
    return (line.is_bar() && main_values(form) != 0 ? badge_size::thin_bar : badge_size::line) * letters;
  };
  double height = 2 * margin;
  for (const BadgeLine& line : lines) height += height_of(line);
  // The badge is as high as its lines, and stays at its node.
  const QPointF at = scene_.at(node);
  QRectF box(room.topLeft(), QSizeF(room.width(), height));
  if (room.top() < at.y()) box.moveTop(room.center().y() - box.height() / 2);
  const QPointF end(std::clamp(at.x(), box.left(), box.right()), std::clamp(at.y(), box.top(), box.bottom()));
  QLineF tie(end, at);
  tie.setLength(std::max(0.0, tie.length() - 0.9 * scene_.radius()));
  painter_.setPen(QPen(theme_.dim_text(), 0.16 * letters, Qt::SolidLine, Qt::FlatCap));
  painter_.drawLine(tie);
  // A node that is down shows its last state: grey, in a dashed frame.
  const bool is_up = scene_.moment().nodes[node.index()].status == NodeStatus::up;
  painter_.setPen(QPen(theme_.dim_text(), 1.5, is_up ? Qt::SolidLine : Qt::DashLine));
  painter_.setBrush(theme_.background());
  painter_.drawRoundedRect(box, 6, 6);
  taken_.push_back(box);
  BadgePen pen(painter_, scene_, letters, is_up ? theme_.text() : theme_.dim_text());
  QRectF row(box.left() + margin, box.top() + margin, box.width() - 2 * margin, 0);
  for (const BadgeLine& line : lines) {
    row.setHeight(height_of(line));
    pen.draw(line, row, form);
    row.translate(0, row.height());
  }
}

void MapPainter::draw_state_badges() {
  const BadgeLayout* const layout = scene_.badge_layout();
  for (std::uint32_t n = 0; layout != nullptr && n < scene_.moment().state_badges.size(); ++n)
    draw_state_badge(NodeId{n}, scene_.badge_room(NodeId{n}), layout->letters, layout->form);
  const QRectF& room = scene_.scene_line_room();
  if (room.isEmpty()) return;
  painter_.setFont(theme_.font(static_cast<int>(0.75 * room.height()), true));
  painter_.setPen(theme_.text());
  const QString line = scene_.text(scene_line(scene_.moment().state_badges, scene_.blueprint()));
  const QRectF box = painter_.boundingRect(room, Qt::AlignCenter, line);
  // The line of a cut does not cross it out.
  painter_.fillRect(box, theme_.background());
  painter_.drawText(room, Qt::AlignCenter, line);
  taken_.push_back(box);
}

void MapPainter::draw_opened_badge(NodeId node) {
  const BadgeLayout* const layout = scene_.badge_layout();
  const std::vector<StateBadge>& badges = scene_.moment().state_badges;
  if (node.index() >= badges.size() || (layout != nullptr && layout->form == BadgeForm::whole)) return;
  const double letters = theme_.text_size();
  const Point extent = badge_extent(badges[node.index()].shape, BadgeForm::whole);
  QRectF room(0, 0, extent.x * letters, extent.y * letters);
  const QPointF at = scene_.at(node);
  const double apart = scene_.radius() + badge_size::tie * letters;
  room.moveCenter(at);
  if (at.x() + apart + room.width() <= painter_.viewport().width()) room.moveLeft(at.x() + apart);
  else room.moveRight(at.x() - apart);
  room.moveTop(std::max(0.0, std::min(room.top(), scene_.legend().top() - room.height())));
  draw_state_badge(node, room, letters, BadgeForm::whole);
}

}  // namespace netsplit::gui
