#include "gui/window/start/scenario_button.hpp"

#include <QFontMetrics>
#include <QKeyEvent>
#include <QPainter>
#include <QTextLayout>

#include <algorithm>
#include <utility>

#include "gui/window/start/sketch_painter.hpp"

namespace netsplit::gui {
namespace {

constexpr int kMostButtonLines = 2;
/// Unit: pixels.
constexpr int kStartCardRim = 8, kStartCardIndent = 16, kStartCardPicture = 116;

/// The text broken into lines; the last one of `most` ends in an ellipsis if there is more.
QStringList broken(const QString& text, const QFont& font, int width, int most) {
  QStringList lines;
  QTextLayout layout(text, font);
  layout.beginLayout();
  for (QTextLine line = layout.createLine(); line.isValid(); line = layout.createLine()) {
    line.setLineWidth(width);
    if (lines.size() + 1 == most) {
      lines << QFontMetrics(font).elidedText(text.mid(line.textStart()), Qt::ElideRight, width);
      break;
    }
    lines << text.mid(line.textStart(), line.textLength());
  }
  layout.endLayout();
  return lines;
}

QFont headline_font(const Theme& theme) { return theme.font(theme.projector ? 22 : 16, true); }
QFont name_font(const Theme& theme) { return theme.font(theme.projector ? 18 : 14); }

}  // namespace

ScenarioButton::ScenarioButton(const Desk& desk, ScenarioCard card, QWidget* parent)
    : QAbstractButton(parent), desk_(desk), card_(std::move(card)) {
  setFocusPolicy(Qt::ClickFocus);
  setCursor(Qt::PointingHandCursor);
  setAttribute(Qt::WA_Hover);
}

void ScenarioButton::fit(int width) {
  const Theme& theme = desk_.theme();
  const int room = std::max(40, width - 2 * kStartCardIndent);
  // A file of one's own is known by its path.
  const QString path = QString::fromStdString(card_.name), about = desk_.text(card_.about);
  const QString title = card_.title.empty() ? path : desk_.text(card_.title);
  const QString headline = card_.headline.empty() ? title : desk_.text(card_.headline);
  const bool is_file = path.endsWith(QStringLiteral(".json"));
  const QFontMetrics large(headline_font(theme)), small(name_font(theme));
  lines_ = broken(headline, headline_font(theme), room, kMostButtonLines);
  name_ = card_.headline.empty() || is_file ? small.elidedText(path, Qt::ElideMiddle, room)
                                            : small.elidedText(title, Qt::ElideRight, room);
  wanted_height_ = kStartCardPicture + 4 * kStartCardRim + 4 +
                   static_cast<int>(lines_.size()) * large.lineSpacing() + small.lineSpacing();
  setAccessibleName(headline);
  setAccessibleDescription(about + QLatin1Char(' ') + path);
  setToolTip(QStringLiteral("<p><b>%1</b></p><p>%2</p><p>%3</p>")
                 .arg(title.toHtmlEscaped(), about.toHtmlEscaped(), path.toHtmlEscaped()));
  update();
}

void ScenarioButton::set_next(bool is_next) {
  is_next_ = is_next;
  // Tab comes to one of them, arrows to the others.
  setFocusPolicy(is_next ? Qt::StrongFocus : Qt::ClickFocus);
  update();
}

bool ScenarioButton::event(QEvent* event) {
  // The window has commands on bare keys, as on arrows: here they mean what they mean on a page.
  if (event->type() == QEvent::ShortcutOverride) {
    const auto* key = static_cast<QKeyEvent*>(event);
    const bool is_bare = (key->modifiers() & ~(Qt::ShiftModifier | Qt::KeypadModifier)) == Qt::NoModifier;
    const bool is_command = key->key() >= Qt::Key_F1 && key->key() <= Qt::Key_F35;
    if (is_bare && !is_command && key->key() != Qt::Key_Escape) event->accept();
  }
  return QAbstractButton::event(event);
}

QRectF ScenarioButton::sketch_box() const {
  return QRect(kStartCardRim, kStartCardRim, width() - 2 * kStartCardRim, kStartCardPicture);
}

void ScenarioButton::paintEvent(QPaintEvent*) {
  const Theme& theme = desk_.theme();
  QPainter painter(this);
  painter.setRenderHint(QPainter::Antialiasing);
  const double half = hasFocus() ? 1.5 : 0.5;
  painter.setPen(QPen(hasFocus() || is_next_ || underMouse() ? theme.selected() : theme.grid(), 2 * half));
  painter.setBrush(theme.background());
  painter.drawRoundedRect(QRectF(rect()).adjusted(half, half, -half, -half), 12, 12);
  painter.setPen(Qt::NoPen);
  painter.setBrush(theme.colour(Paint::canvas));
  painter.drawRoundedRect(sketch_box(), 8, 8);
  paint_sketch(painter, sketch_box(), card_.sketch, theme);

  int top = kStartCardPicture + 2 * kStartCardRim + 3;
  painter.setFont(headline_font(theme));
  painter.setPen(theme.text());
  for (const QString& text : lines_) {
    painter.drawText(kStartCardIndent, top + painter.fontMetrics().ascent(), text);
    top += painter.fontMetrics().lineSpacing();
  }
  painter.setFont(name_font(theme));
  painter.setPen(theme.dim_text());
  painter.drawText(kStartCardIndent, top + 4 + painter.fontMetrics().ascent(), name_);
}

}  // namespace netsplit::gui
