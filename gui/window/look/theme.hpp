#pragma once
// How the window looks: colours that colour-blind people tell apart, sizes for a desk and for a projector.

#include <QColor>
#include <QFont>
#include <QPalette>

#include <cstdint>

#include "sim/pictures/colours.hpp"

namespace netsplit::gui {

struct Theme {
  /// Large and of high contrast, for the back row.
  bool projector = false;
  /// The system's palette is dark.
  bool dark = false;
  /// How much larger than elsewhere: for the picture that a class looks at.
  double zoom = 1;

  /// The application's theme, as `projector` and the system's palette say.
  static Theme of(const QPalette& palette, bool projector);

  /// The palette of all widgets: black on white for the back row, whatever the system's is.
  QPalette palette(const QPalette& system) const;

  /// The colour of nodes that believe in the same group (Moment's view). Eight of them, then they repeat.
  QColor view(std::uint32_t number) const;
  /// The same, pale: for areas with text on them.
  QColor view_area(std::uint32_t number) const;

  /// The colour of messages of one name, by its position among a recording's names. Eight of them, then they
  /// repeat.
  QColor message(std::uint32_t number) const;
  /// Black or white: what can be read on a colour.
  static QColor ink_on(const QColor& area);

  QColor colour(Paint paint) const;
  QColor background() const, text() const, dim_text() const, line() const, grid() const;
  /// Something is cut, lost or failed; it is held or waits; it went well.
  QColor bad() const, held() const, good() const;
  /// The playhead, and what is selected.
  QColor playhead() const, selected() const;
  QColor down() const;
  /// A colour made pale: for areas with text on them.
  QColor pale(const QColor& own) const;

  /// The size of a pane's text, in pixels.
  int text_size() const { return static_cast<int>((projector ? 20 : 12) * zoom); }
  int small_text_size() const { return static_cast<int>((projector ? 16 : 10) * zoom); }
  double line_width() const { return (projector ? 2.5 : 1.4) * zoom; }
  /// All sizes of panes in terms of a text's.
  double scale() const { return text_size() / 12.0; }
  QFont font(int pixels, bool bold = false) const;
};

}  // namespace netsplit::gui
