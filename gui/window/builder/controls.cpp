#include "gui/window/builder/controls.hpp"

#include <iterator>
#include <utility>

#include "gui/window/look/style_sheet.hpp"

namespace netsplit::gui::builder {
namespace {

/// "@name;" stands for a colour.
constexpr const char* kBuilderSheet = R"css(
QWidget { font-size: 14px; }
[part=panel] { background: @surface; border: none; border-radius: 0; }
[part=canvas] { background: @canvas; }
[part=lines] { background: @border; }
[part=box] { background: @surface; border: 1px solid @border; border-radius: 8px; }
QLabel { color: @text; background: transparent; }
QLabel[part=title] { font-size: 17px; font-weight: 600; }
QLabel[part=heading] { font-size: 15px; font-weight: 600; }
QLabel[part=note] { color: @dim; font-size: 13px; }
QLabel[part=error] { color: @harm; font-size: 13px; }
QLineEdit[part=value] { color: @text; background: transparent; border: 2px solid transparent; border-radius: 7px;
  padding: 0; min-height: 26px; font-weight: 600; }
QPushButton[part=plain], QToolButton[part=tile] { color: @text; background: @surface; border: 1px solid @border;
  border-radius: 8px; padding: 0 10px; min-height: 32px; font-weight: 600; }
QToolButton[part=tile] { color: @dim; font-size: 13px; font-weight: 400; padding: 6px 0 0 0; min-height: 52px; }
QPushButton[part=tool], QPushButton[part=step], QPushButton[part=link], QPushButton[part=section] {
  color: @dim; background: transparent; border: 2px solid transparent; border-radius: 7px; padding: 0 5px;
  min-height: 28px; min-width: 0; font-weight: 600; }
QPushButton[part=tool]::menu-indicator { width: 0; }
QPushButton[part=step] { padding: 0; min-height: 26px; min-width: 22px; max-width: 22px; }
QPushButton[part=link] { color: @accent; }
QPushButton[part=section] { color: @text; text-align: left; padding: 0; min-height: 32px; border-radius: 0;
  border-top: 1px solid @border; }
QPushButton[part=tool]:hover, QPushButton[part=step]:hover, QPushButton[part=plain]:hover { background: @sunken; }
QPushButton[part=tool]:checked, QToolButton[part=tile]:checked { color: @accent; background: @accent-soft; }
QToolButton[part=tile]:checked { border-color: @accent; font-weight: 600; }
QPushButton[part=play] { background: @text; border: 2px solid @text; border-radius: 16px; padding: 0;
  min-width: 28px; max-width: 28px; min-height: 28px; max-height: 28px; }
QComboBox { color: @text; background: @surface; border: 1px solid @border; border-radius: 8px; padding: 0 10px;
  min-height: 30px; font-weight: 600; combobox-popup: 0; selection-color: @text; selection-background-color: @accent-soft; }
QComboBox::drop-down { border: none; }
QComboBox:focus, QPushButton[part]:focus, QToolButton[part]:focus, QLineEdit[part]:focus { border: 2px solid @accent; }
QPushButton[part]:checked:focus, QToolButton[part]:checked:focus { border: 2px solid @text; }
QPushButton[part=play]:focus { background: @accent; border-color: @text; }
QCheckBox:focus { background: @accent; }
)css";

/// The ground and the ink.
std::pair<Paint, Paint> chip_paints(Paint tone) {
  switch (tone) {
    case Paint::accent: return {Paint::accent_soft, tone};
    case Paint::wait: return {Paint::wait_soft, tone};
    case Paint::dim: return {Paint::sunken, tone};
    case Paint::none: return {Paint::surface, Paint::dim};
    default: return {tone, Paint::surface};
  }
}

}  // namespace

QString builder_style(const Theme& theme) {
  QString sheet = QString::fromUtf8(kBuilderSheet);
  for (std::size_t i = 0; i < std::size(kPaints); ++i)
    sheet.replace(QString::fromStdString("@" + std::string(kPaints[i].name) + ";"),
                  theme.colour(static_cast<Paint>(i)).name() + QLatin1Char(';'));
  return sheet;
}

QLabel* make_label(const char* part) {
  QLabel* label = plain_label();
  label->setProperty("part", QString::fromUtf8(part));
  label->setMinimumWidth(1);
  return label;
}

QPushButton* make_button(const char* part, const QString& name) {
  auto* button = new QPushButton;
  button->setProperty("part", QString::fromUtf8(part));
  button->setObjectName(name);
  button->setFocusPolicy(Qt::TabFocus);
  button->setAutoDefault(false);
  return button;
}

void draw_words(QPainter& painter, const QRectF& box, const QString& words, const QColor& ink,
                Qt::Alignment alignment) {
  painter.setPen(ink);
  painter.drawText(box, static_cast<int>(alignment | Qt::AlignVCenter),
                   painter.fontMetrics().elidedText(words, Qt::ElideRight, static_cast<int>(box.width())));
}

void draw_chip(QPainter& painter, const Theme& theme, const QRectF& box, const QString& words, Paint tone) {
  const auto [ground, ink] = chip_paints(tone);
  painter.setPen(tone == Paint::none ? QPen(theme.colour(Paint::line), 1, Qt::DashLine) : QPen(Qt::NoPen));
  painter.setBrush(theme.colour(ground));
  painter.drawRoundedRect(box, 6, 6);
  painter.setFont(theme.font(kSmallText, true));
  if (box.width() > 2 * kSmallText)
    draw_words(painter, box.adjusted(2, 0, -2, 0), words, theme.colour(ink), Qt::AlignHCenter);
}

void draw_focus(QPainter& painter, const Theme& theme, const QRectF& box, Qt::PenStyle style) {
  painter.setPen(QPen(theme.colour(Paint::accent), 2, style));
  painter.setBrush(Qt::NoBrush);
  painter.drawRoundedRect(box.adjusted(1, 1, -1, -1), 8, 8);
}

}  // namespace netsplit::gui::builder
