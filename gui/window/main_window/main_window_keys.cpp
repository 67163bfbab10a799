// Decides whether a key belongs to the window's shortcuts or to the widget that has the focus.

#include <QAbstractButton>
#include <QDockWidget>
#include <QKeyEvent>
#include <QLineEdit>
#include <QTabBar>

#include "gui/window/main_window/main_window.hpp"

namespace netsplit::gui {

/// Keys move the playhead wherever the focus is, except in a text field. Keys that a text field does not use
/// work there too, because a presenter's clicker sends Page Down.
bool MainWindow::eventFilter(QObject* watched, QEvent* event) {
  if (event->type() != QEvent::ShortcutOverride) return QMainWindow::eventFilter(watched, event);
  const int key = static_cast<QKeyEvent*>(event)->key();
  const auto* widget = qobject_cast<QWidget*>(watched);
  // Qt parks the tab bars of hidden docks outside the window, where Tab would still stop.
  if (key == Qt::Key_Tab || key == Qt::Key_Backtab)
    for (QTabBar* tabs : findChildren<QTabBar*>(QString(), Qt::FindDirectChildrenOnly))
      tabs->setFocusPolicy(view_ == View::panes ? Qt::TabFocus : Qt::NoFocus);
  if (key == Qt::Key_Space && qobject_cast<QAbstractButton*>(watched) != nullptr) {
    event->accept();
    return true;
  }
  if (view_ == View::build && widget != nullptr && widget->window() == this) {
    const auto* field = qobject_cast<QLineEdit*>(watched);
    const auto* pressed = static_cast<QKeyEvent*>(event);
    // Bare keys belong to the builder. Undo belongs to a field only while the user types in it.
    const bool is_bare =
        (pressed->modifiers() & (Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier)) == 0 &&
        (key < Qt::Key_F1 || key > Qt::Key_F35);
    const bool is_undo = pressed->matches(QKeySequence::Undo) || pressed->matches(QKeySequence::Redo);
    event->setAccepted(is_bare);
    return is_bare || (is_undo && field != nullptr && !field->isModified());
  }
  if (qobject_cast<QLineEdit*>(watched) != nullptr) {
    const bool has_alt = static_cast<QKeyEvent*>(event)->modifiers() == Qt::AltModifier;
    const bool opens_menu = has_alt && key >= Qt::Key_A && key <= Qt::Key_Z;
    const bool is_for_all = key == Qt::Key_Escape || opens_menu ||
                            (has_alt && (key == Qt::Key_End || key == Qt::Key_Home)) ||
                            (key >= Qt::Key_F1 && key <= Qt::Key_F35) ||
                            (!is_on_start_page() && (key == Qt::Key_PageDown || key == Qt::Key_PageUp));
    event->setAccepted(!is_for_all);
    return is_for_all;
  }
  // On the pages of a course or a report, bare keys belong to buttons and lists, not to the run behind them.
  const bool turns_page = view_ == View::course && (key == Qt::Key_PageDown || key == Qt::Key_PageUp);
  if (covers_run() && static_cast<QKeyEvent*>(event)->modifiers() == Qt::NoModifier && !turns_page &&
      (key < Qt::Key_F1 || key > Qt::Key_F35)) {
    event->accept();
    return true;
  }
  // Lists and labels would take these for themselves; docks that float are still of this window.
  const bool is_own = widget != nullptr && (widget->window() == this ||
                                            qobject_cast<const QDockWidget*>(widget->window()) != nullptr);
  if (is_own && !is_on_start_page() && (key == Qt::Key_Home || key == Qt::Key_End)) {
    event->ignore();
    return true;
  }
  return QMainWindow::eventFilter(watched, event);
}

}  // namespace netsplit::gui
