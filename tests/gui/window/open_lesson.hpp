#pragma once
// A lesson of a scenario, for tests: what it says, and its buttons.

#include <QLabel>
#include <QPushButton>
#include <QTextBrowser>

#include <algorithm>
#include <string>

#include "gui/window/lesson/lesson_view.hpp"
#include "gui/window/lesson/time_bar.hpp"
#include "tests/gui/window/window.hpp"

namespace netsplit::gui::tests {

struct OpenLesson {
  explicit OpenLesson(const std::string& scenario, Language language = Language::english,
                      const Overrides& overrides = {})
      : w(scenario, language, overrides) {
    w.window.show_lesson(true);
    settled = w.settle();
    view = w.window.findChild<LessonView*>();
  }
  bool says(const QString& words) const {
    const auto labels = view->findChildren<QLabel*>();
    return std::any_of(labels.begin(), labels.end(),
                       [&](const QLabel* l) { return l->isVisible() && l->text().contains(words); });
  }
  QPushButton* button(const QString& words) const {
    for (QPushButton* button : w.window.findChildren<QPushButton*>())
      if (button->isVisible() &&
          (button->text().simplified().contains(words) || button->accessibleName().contains(words)))
        return button;
    return nullptr;
  }
  TimeBar* bar() const {
    for (QWidget* part : view->findChildren<QWidget*>())
      if (auto* bar = dynamic_cast<TimeBar*>(part)) return bar;
    return nullptr;
  }
  QString story() const { return view->findChild<QTextBrowser*>()->toPlainText(); }
  OpenWindow w;
  LessonView* view = nullptr;
  bool settled = false;
};

}  // namespace netsplit::gui::tests
