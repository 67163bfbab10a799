#include "gui/window/course/syllabus.hpp"

#include <QAbstractButton>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>

#include <algorithm>

#include "sim/course/words.hpp"
#include "sim/words/words.hpp"

namespace netsplit::gui {
namespace {

/// Lessons in one row. In large letters fewer fit.
constexpr int kStopsInRow = 5, kProjectedStopsInRow = 3;

/// A circle on the chapter's line, with the lesson's minutes beside it and its title below.
class LessonStop final : public QAbstractButton {
 public:
  struct State {
    bool is_done = false, is_next = false;
  };
  LessonStop(const Sheet& sheet, const course::Lesson& lesson, State state)
      : theme_(sheet.desk().theme()),
        state_(state),
        number_(QString::number(lesson.number)),
        minutes_(QString::fromStdString(course::minutes_text(lesson.minutes))),
        title_(QString::fromStdString(lesson.title.in(sheet.desk().language()))) {
    setFont(sheet.font(Sheet::Style::remark));
    setFocusPolicy(Qt::StrongFocus);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    setObjectName(QString::fromStdString(lesson.name));
    const QString done =
        state.is_done ? QStringLiteral(", ") + sheet.desk().text(course::words::done) : QString();
    setAccessibleName(QStringLiteral("%1 %2, %3%4").arg(number_, title_, minutes_, done));
    setToolTip(QStringLiteral("<p>%1</p>").arg(accessibleName().toHtmlEscaped()));
    setFixedHeight(fontMetrics().lineSpacing() * 4 + 4);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  }

 protected:
  void keyPressEvent(QKeyEvent* event) override {
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter) click();
    else QAbstractButton::keyPressEvent(event);
  }

  void paintEvent(QPaintEvent*) override {
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    if (hasFocus() || underMouse()) painter.fillRect(rect(), theme_.pale(theme_.selected()));
    const double line = fontMetrics().lineSpacing(), radius = line * 0.72;
    const QPointF centre(line + 2, line + 1);
    const QRectF minutes(centre.x() + line + 3, 0, fontMetrics().horizontalAdvance(minutes_) + 6,
                         2 * centre.y());
    painter.setPen(QPen(state_.is_done ? theme_.selected() : theme_.line(), 2));
    painter.drawLine(QPointF(minutes.right(), centre.y()), QPointF(width(), centre.y()));
    if (state_.is_next) {
      painter.setPen(QPen(theme_.playhead(), 2.5));
      painter.drawEllipse(centre, radius + 4, radius + 4);
    }
    painter.setPen(QPen(theme_.selected(), 2));
    painter.setBrush(state_.is_done ? theme_.selected() : theme_.background());
    painter.drawEllipse(centre, radius, radius);
    painter.setPen(theme_.dim_text());
    painter.drawText(minutes, Qt::AlignVCenter, minutes_);
    QFont bold = font();
    bold.setBold(true);
    painter.setFont(bold);
    painter.setPen(state_.is_done ? Theme::ink_on(theme_.selected()) : theme_.selected());
    painter.drawText(QRectF(0, 0, 2 * centre.x(), 2 * centre.y()), Qt::AlignCenter,
                     state_.is_done ? QStringLiteral("✔") : number_);
    painter.setFont(state_.is_next ? bold : font());
    painter.setPen(theme_.text());
    painter.drawText(QRectF(4, 2 * centre.y(), width() - 8, 2 * line + 2), Qt::TextWordWrap, title_);
  }

 private:
  Theme theme_;
  State state_;
  QString number_, minutes_, title_;
};

}  // namespace

Sheet add_next_lesson(const Sheet& sheet, const Student& student, const LessonAction& go_on) {
  const course::Course& course = *student.course();
  const course::Progress& progress = student.progress();
  const course::Lesson* next = progress.next_in(course);
  const Sheet card = sheet.card().row();
  const Sheet left = card.column(1), right = card.column();
  left.layout().setSpacing(2);
  right.layout().setSpacing(2);
  left.text(next == nullptr ? course.title : joined(course.title, " · ", say(progress.heading_for(*next))),
            Sheet::Style::remark);
  left.text(next == nullptr ? say(course::words::all_done) : course::heading_of(*next), Sheet::Style::title);
  if (!student.warning().empty()) left.text(joined(both("⚠"), " ", student.warning()));
  const Sheet buttons = right.row();
  if (next != nullptr)
    buttons.button(
        say(progress.run_in(*next) ? course::words::go_on : course::words::start),
        [go_on, next] { go_on(*next); }, true);
  UserText done = say(course::words::lessons_done, progress.done_in(course), course.lessons.size());
  if (next != nullptr)
    done = joined(done, " · ",
                  say(course::words::time_left, course::minutes_text(progress.minutes_left_in(course))));
  right.text(done, Sheet::Style::remark)->setWordWrap(false);
  return buttons;
}

void add_chapters(const Sheet& sheet, const Student& student, const LessonAction& choose) {
  const course::Course& course = *student.course();
  const course::Lesson* next = student.progress().next_in(course);
  const int in_row = sheet.desk().theme().projector ? kProjectedStopsInRow : kStopsInRow;
  auto* grid = new QGridLayout;
  sheet.layout().addLayout(grid);
  grid->setHorizontalSpacing(0);
  grid->setVerticalSpacing(2);
  const bool has_chapters = !course.chapters.front().empty();
  for (int column = has_chapters ? 0 : 1; column <= in_row; ++column) grid->setColumnStretch(column, 1);
  int row = -1, column = 0;
  for (const course::Lesson& lesson : course.lessons) {
    const bool begins_chapter =
        lesson.number == 1 || course.lessons[lesson.number - 2].chapter != lesson.chapter;
    if (begins_chapter || column == in_row) ++row, column = 0;
    if (begins_chapter) {
      QLabel* title = sheet.text(course.chapters[lesson.chapter], Sheet::Style::heading);
      sheet.layout().removeWidget(title);
      title->setContentsMargins(0, 8, 8, 0);
      grid->addWidget(title, row, 0, Qt::AlignTop);
    }
    auto* stop =
        new LessonStop(sheet, lesson, {student.progress().done.contains(lesson.id), &lesson == next});
    QObject::connect(
        stop, &QAbstractButton::clicked, stop, [choose, &lesson] { choose(lesson); }, Qt::QueuedConnection);
    grid->addWidget(stop, row, ++column);
  }
}

}  // namespace netsplit::gui
