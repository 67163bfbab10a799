#pragma once
// The labels, buttons and cards that the pages of a course are made of.

#include <QFrame>

#include <cstdint>
#include <functional>
#include <optional>

#include "gui/window/desk/desk.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "sim/course/course.hpp"

class QBoxLayout;
class QLabel;
class QPushButton;

namespace netsplit::gui {

/// Adds widgets to a layout, in the window's language and theme.
class Sheet {
 public:
  enum class Style : std::uint8_t { title, heading, question, body, remark };

  Sheet(const Desk& desk, QBoxLayout* layout) : desk_(&desk), layout_(layout) {}

  const Desk& desk() const { return *desk_; }
  QBoxLayout& layout() const { return *layout_; }
  QFont font(Style style) const;

  /// A paragraph. An empty one is hidden.
  QLabel* text(const UserText& words, Style style = Style::body) const;
  /// The same for a text with the markup of courses.
  QLabel* markup(const UserText& words, Style style = Style::body) const;
  /// A title, and one line of markup for each item. Nothing without items.
  void list(const Text& title, const std::vector<UserText>& items) const;
  /// The first row has the titles.
  void table(const std::vector<std::vector<UserText>>& rows) const;
  /// A remark in one line. Its tool tip has the whole text.
  QLabel* line(const UserText& words) const;
  /// The page's main button is blue.
  QPushButton* button(const UserText& words, const std::function<void()>& act, bool is_main = false) const;
  /// A layout inside this one.
  Sheet row(int stretch = 0) const;
  Sheet column(int stretch = 0) const;
  /// A column with a frame.
  Sheet card() const;
  /// Fills the page with the picture at the right, and returns the column at its left.
  Sheet beside(const course::Picture& picture) const;
  void stretch() const;

  /// A question with the given and the true answer. Two numbers are also drawn as bars on one scale.
  struct Comparison {
    UserText asked, said, truth;
    /// Nothing without an answer or a verdict.
    std::optional<bool> is_right;
    std::optional<std::pair<double, double>> numbers{};
  };
  void compare(const Comparison& answers) const;

 private:
  Sheet nested(QBoxLayout* inner, int stretch) const;

  const Desk* desk_;
  QBoxLayout* layout_;
};

}  // namespace netsplit::gui
