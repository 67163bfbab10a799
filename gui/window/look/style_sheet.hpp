#pragma once
// The one style sheet of all widgets, over Qt's style Fusion.

#include <QLabel>
#include <QPushButton>

#include <cstdint>

#include "gui/window/look/theme.hpp"

namespace netsplit::gui {

/// Styles the whole application. The sheet sets no fonts. Cheap if the theme has not changed.
void apply_style(const Theme& theme);

/// A view has one `primary` button. A `quiet` one has no frame, and a `tab` is one of a row of choices.
enum class ButtonKind : std::uint8_t { plain, primary, link, quiet, tab };
/// Enter presses the button. A click leaves the focus where it is, so that the keys of a view keep working.
QPushButton* styled_button(ButtonKind kind = ButtonKind::plain);

/// A label that wraps its text and never reads it as markup.
QLabel* plain_label();
void set_ink(QLabel* label, const QColor& ink);

/// A line of one pixel between two parts of a view.
QWidget* divider_line(Qt::Orientation orientation);

}  // namespace netsplit::gui
