#pragma once
// The bar above every view: the title, the params, the choice of view, a view's own buttons and the menus.

#include <array>
#include <cstdint>
#include <utility>
#include <vector>

#include "gui/window/panes/pane.hpp"

class QBoxLayout;
class QLabel;
class QMenu;
class QPushButton;

namespace netsplit::gui {

class ParamChips;

class Header final : public Pane {
  Q_OBJECT

 public:
  /// The first four have a tab, and show the open scenario.
  enum class Mode : std::uint8_t { watch, build, compare, inspect, start, course, cluster };

  explicit Header(Desk& desk);
  void set_mode(Mode mode);
  /// Takes a view's own buttons. They appear only in that mode.
  void add_tools(Mode mode, QWidget* tools);
  /// Names a lesson of a course in place of the scenario. Both are empty outside a course.
  void set_lesson(UserText place, UserText title);
  /// Requires one of the first four modes.
  QPushButton& tab(Mode mode) const { return *tabs_.at(static_cast<std::size_t>(mode)); }
  ParamChips& params() const { return *params_; }
  /// Holds all menus of the window.
  QMenu& menu() const { return *menu_; }
  /// Opens menu(), or one of its menus, below the button.
  void open_menu(QMenu& menu) const;

 Q_SIGNALS:
  /// A tab was pressed. Only set_mode() changes the marked tab.
  void mode_asked(netsplit::gui::Header::Mode mode);
  void home_asked();

 protected:
  void refresh(Change change) override;
  void resizeEvent(QResizeEvent* event) override;
  void paintEvent(QPaintEvent* event) override;

 private:
  bool shows_scenario() const { return mode_ < Mode::start && desk().blueprint(); }
  void build_tabs();
  void fill();
  void fill_title(int letters);

  Mode mode_ = Mode::start;
  UserText lesson_place_, lesson_title_;
  QBoxLayout* row_;
  QPushButton *home_, *menus_;
  QLabel *place_, *title_;
  ParamChips* params_;
  QWidget* tab_row_;
  QMenu* menu_;
  std::array<QPushButton*, 4> tabs_{};
  std::vector<std::pair<Mode, QWidget*>> tools_;
};

}  // namespace netsplit::gui
