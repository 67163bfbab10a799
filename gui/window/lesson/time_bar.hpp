#pragma once
// The whole run in one line for a class: when faults acted, when something was as it should not be, where a
// question waits, and where the playhead is. Of two runs it has both; what only one of them has bears its
// sign.

#include <memory>
#include <vector>

#include "gui/model/diagram/strip.hpp"
#include "gui/model/diagram/time_view.hpp"
#include "gui/model/recording/step_kind.hpp"
#include "gui/window/panes/pane.hpp"

namespace netsplit::gui {

class TimeBar final : public Pane {
 public:
  explicit TimeBar(Desk& desk);
  /// Where there is little height: lower rows, and fewer of them.
  void set_close(bool is_close);
  /// The size of its rows' names, in pixels.
  int letters() const { return theme().text_size(); }
  /// As they can be read at the playhead, one for each row; empty while it would answer a question.
  QStringList names() const;

 protected:
  void refresh(Change change) override;
  void paintEvent(QPaintEvent*) override;
  void mousePressEvent(QMouseEvent* event) override;
  void mouseMoveEvent(QMouseEvent* event) override;

 private:
  struct Span {
    SimTime begin, end;
    /// Of a step: not every one is trouble.
    StepNature nature = StepNature::fault;
    friend bool operator==(const Span&, const Span&) = default;
  };
  /// A row with its name at the left: a step, several of them, or a condition.
  struct Row {
    QString name;
    std::vector<Span> spans;
    bool is_step = false;
    friend bool operator==(const Row&, const Row&) = default;
  };
  /// Whoever looks is asked what comes next, or wants to guess.
  bool hides_ahead() const;
  std::vector<Row> rows() const;
  std::vector<Row> rows_of(const Recording& recording, const Lesson* lesson) const;
  std::vector<Row> rows_of_steps(const Recording& recording) const;
  /// In letters for a class, where they have room.
  Theme theme() const;
  int row_height() const { return theme().text_size() + (is_close_ ? 3 : rows_.size() > 3 ? 5 : 10); }
  int axis_height() const { return theme().small_text_size() + 10; }
  TimeView view() const;
  double x(SimTime t) const;
  void go_to(double x);
  void draw_axis(QPainter& painter, double top, double bottom) const;
  void draw_stops(QPainter& painter) const;
  /// Where each stop is drawn: side by side where they would cover each other.
  std::vector<double> stop_places() const;

  std::unique_ptr<Strip> strip_;
  std::vector<Row> rows_;
  double left_ = 0;
  bool is_close_ = false;
};

}  // namespace netsplit::gui
