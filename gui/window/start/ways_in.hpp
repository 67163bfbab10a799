#pragma once
// The top of the start page: cards for the course, the builder and the check of a cluster, and a row of
// topics.

#include <functional>
#include <vector>

#include "gui/window/look/style_sheet.hpp"
#include "gui/window/panes/pane.hpp"

class QBoxLayout;

namespace netsplit::gui {

class WaysIn final : public Pane {
  Q_OBJECT

 public:
  struct CourseCard {
    /// The number and the title of the next lesson, the progress, and a warning about the progress file.
    UserText place{}, title{}, about{}, warning{};
    /// The label of the main button. Empty if no lesson is left.
    Text go_on{};
    /// `chapter` is that of the next lesson, from 0.
    std::size_t chapters = 0, chapter = 0;
  };

  explicit WaysIn(Desk& desk);
  void set_course(CourseCard card);

 Q_SIGNALS:
  void next_lesson_asked();
  void lessons_asked();
  void new_scenario_asked();
  void copy_example_asked();
  void describe_cluster_asked();
  void results_asked();
  /// The beginning of the name of a scenario on that topic's shelf.
  void topic_asked(const QString& name);

 protected:
  void refresh(Change change) override;
  void resizeEvent(QResizeEvent* event) override;

 private:
  /// A label or a button. Its size is in pixels, for a desk.
  struct Caption {
    QWidget* widget;
    Text text;
    int size;
    bool is_bold;
  };
  using Picture = std::function<void(QPainter&, const QRectF&)>;
  QLabel* label(const Text& text, int size, bool is_bold);
  QPushButton* button(const Text& text, ButtonKind kind, void (WaysIn::*signal)());
  QWidget* card(Picture picture, const Text& title, QLabel* about, const std::vector<QPushButton*>& buttons);
  QBoxLayout* topics();

  CourseCard course_;
  std::vector<Caption> captions_;
  std::vector<QBoxLayout*> button_rows_;
  std::vector<QPushButton*> topics_;
  QLabel *progress_, *watch_;
  QPushButton* go_on_;
};

}  // namespace netsplit::gui
