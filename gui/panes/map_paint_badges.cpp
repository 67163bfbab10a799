// Draws the badge of each node: what its protocol declares about its state.

#include <QFontMetricsF>

#include <algorithm>
#include <numeric>
#include <vector>

#include "gui/model/badge_layout.hpp"
#include "gui/panes/map_painter.hpp"

namespace netsplit::gui {
namespace {

/// Up to this many places of a bar can be counted.
constexpr std::uint64_t kMostUnits = 50;
/// In units of a value's letters.
constexpr double kLabelLetters = 0.75, kEntryGap = 0.25, kLeastEntry = 1.9;

/// Draws the lines of one badge, each into its rectangle.
class BadgePen {
 public:
  BadgePen(QPainter& painter, const Theme& theme, Language language, double letters)
      : painter_(painter),
        theme_(theme),
        language_(language),
        letters_(letters),
        bold_(theme.font(static_cast<int>(letters), true)),
        small_(theme.font(static_cast<int>(letters * kLabelLetters))) {}

  void draw(const BadgeLine& line, QRectF room, bool is_short) {
    using Kind = BadgeLine::Kind;
    const QColor ink = line.kind == Kind::harm ? theme_.bad() : theme_.text();
    if (line.kind == Kind::bar) {
      if (is_short)
        room.setRight(room.right() -
                      std::max(write(text(line.value), room, Qt::AlignRight, bold_, ink), 1.6 * letters_));
      return draw_bar(line, room.adjusted(0, 0.2 * letters_, 0, -0.2 * letters_));
    }
    const QString label = (line.kind == Kind::harm ? QStringLiteral("✕ ") : QString()) + text(line.label);
    const QRectF left(room.topLeft(),
                      QSizeF(room.width() * (line.entries.empty() ? 0.6 : 0.3), room.height()));
    room.setLeft(room.left() + write(label, left, Qt::AlignLeft, small_,
                                     line.kind == Kind::harm ? ink : theme_.dim_text()));
    const bool is_main = line.kind == Kind::value || line.kind == Kind::harm;
    room.setRight(room.right() - write(text(line.value), room, Qt::AlignRight, is_main ? bold_ : small_,
                                       line.kind == Kind::heading ? theme_.dim_text() : ink));
    if (line.earlier > 0)
      room.setLeft(room.left() + write(QStringLiteral("+%1").arg(line.earlier), room, Qt::AlignLeft, small_,
                                       theme_.dim_text()));
    draw_entries(line, room);
  }

 private:
  QString text(const UserText& words) const { return QString::fromStdString(words.in(language_)); }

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
      for (const std::string& entry : line.entries)
        widths.push_back(
            std::max(kLeastEntry * letters_,
                     QFontMetricsF(font).horizontalAdvance(QString::fromStdString(entry)) + 2 * gap) +
            gap);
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
      const bool is_gap = line.entries[i].empty();
      painter_.setPen(
          QPen(is_gap ? theme_.dim_text() : theme_.text(), 1.5, is_gap ? Qt::DashLine : Qt::SolidLine));
      painter_.setBrush(Qt::NoBrush);
      painter_.drawRoundedRect(box, 3, 3);
      write(QString::fromStdString(line.entries[i]), box, Qt::AlignHCenter, font, theme_.text());
      left += widths[i] * share;
    }
  }

  void draw_bar(const BadgeLine& line, const QRectF& room) {
    const auto places = static_cast<double>(std::max<std::uint64_t>(line.places, 1));
    const double unit = room.width() / places, taken = std::min(static_cast<double>(line.count), places);
    painter_.fillRect(room, theme_.grid());
    painter_.fillRect(QRectF(room.topLeft(), QSizeF(taken * unit, room.height())), theme_.text());
    if (line.places > kMostUnits || unit < 3) return;
    for (std::uint64_t place = 1; place < line.places; ++place)
      painter_.fillRect(
          QRectF(room.left() + static_cast<double>(place) * unit - 0.5, room.top(), 1, room.height()),
          theme_.background());
  }

  QPainter& painter_;
  const Theme& theme_;
  Language language_;
  double letters_;
  QFont bold_, small_;
};

}  // namespace

void MapPainter::draw_state_badge(NodeId node, const QRectF& room, double letters, bool is_short) {
  std::vector<BadgeLine> lines = scene_.moment().state_badges[node.index()].lines;
  if (is_short) std::erase_if(lines, [](const BadgeLine& line) { return line.kind != BadgeLine::Kind::bar; });
  if (lines.empty() || room.isEmpty()) return;
  const double margin = badge_size::margin * letters / (is_short ? 2 : 1),
               height = badge_size::line * letters;
  // The badge is as high as its lines, and stays at its node.
  const QPointF at = scene_.at(node);
  QRectF box(room.topLeft(), QSizeF(room.width(), static_cast<double>(lines.size()) * height + 2 * margin));
  if (room.top() < at.y()) box.moveTop(room.center().y() - box.height() / 2);
  const QPointF end(std::clamp(at.x(), box.left(), box.right()), std::clamp(at.y(), box.top(), box.bottom()));
  QLineF tie(end, at);
  tie.setLength(std::max(0.0, tie.length() - 0.9 * scene_.radius()));
  painter_.setPen(QPen(theme_.dim_text(), 0.16 * letters, Qt::SolidLine, Qt::FlatCap));
  painter_.drawLine(tie);
  painter_.setPen(QPen(theme_.dim_text(), 1.5));
  painter_.setBrush(theme_.background());
  painter_.drawRoundedRect(box, 6, 6);
  taken_.push_back(box);
  BadgePen pen(painter_, theme_, desk_.language(), letters);
  QRectF row(box.left() + margin, box.top() + margin, box.width() - 2 * margin, height);
  for (const BadgeLine& line : lines) {
    pen.draw(line, row, is_short);
    row.translate(0, height);
  }
}

void MapPainter::draw_state_badges() {
  const BadgeLayout* const layout = scene_.badge_layout();
  for (std::uint32_t n = 0; layout != nullptr && n < scene_.moment().state_badges.size(); ++n)
    draw_state_badge(NodeId{n}, scene_.badge_room(NodeId{n}), layout->letters, layout->is_short);
}

void MapPainter::draw_opened_badge(NodeId node) {
  const BadgeLayout* const layout = scene_.badge_layout();
  const std::vector<StateBadge>& badges = scene_.moment().state_badges;
  if (node.index() >= badges.size() || (layout != nullptr && !layout->is_short)) return;
  const double letters = theme_.text_size();
  const Point extent = badge_extent(badges[node.index()].shape, false);
  QRectF room(0, 0, extent.x * letters, extent.y * letters);
  const QPointF at = scene_.at(node);
  const double apart = scene_.radius() + badge_size::tie * letters;
  room.moveCenter(at);
  if (at.x() + apart + room.width() <= painter_.viewport().width()) room.moveLeft(at.x() + apart);
  else room.moveRight(at.x() - apart);
  room.moveTop(std::max(0.0, std::min(room.top(), scene_.legend().top() - room.height())));
  draw_state_badge(node, room, letters, false);
}

}  // namespace netsplit::gui
