#pragma once
// The small controls and shapes that the parts of the builder share.

#include <QLabel>
#include <QPainter>
#include <QPushButton>

#include "gui/window/look/theme.hpp"

namespace netsplit::gui::builder {

/// Sizes of text. Unit: pixels.
inline constexpr int kSmallText = 13, kLabelText = 14, kTitleText = 17;

/// Styles the widgets by their property "part".
QString builder_style(const Theme& theme);
/// Shows plain text, and wraps it.
QLabel* make_label(const char* part);
QPushButton* make_button(const char* part, const QString& name);

/// Draws one line of text, shortened to its box.
void draw_words(QPainter& painter, const QRectF& box, const QString& words, const QColor& ink,
                Qt::Alignment alignment = Qt::AlignLeft);
/// A rounded box with text, in one of the tones of an Ending.
void draw_chip(QPainter& painter, const Theme& theme, const QRectF& box, const QString& words, Paint tone);
void draw_focus(QPainter& painter, const Theme& theme, const QRectF& box, Qt::PenStyle style = Qt::SolidLine);

}  // namespace netsplit::gui::builder
