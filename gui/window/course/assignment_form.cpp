#include "gui/window/course/assignment_form.hpp"

#include <QBoxLayout>
#include <QComboBox>
#include <QFileDialog>
#include <QLabel>
#include <QLineEdit>

#include "gui/window/course/mystery_curves.hpp"
#include "sim/base/say.hpp"
#include "sim/course/puzzle.hpp"
#include "sim/course/words.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kSheetChooseFile{"Choose a file…", "Elegir un archivo…"};
constexpr Text kSheetWatch{"Watch this run", "Ver esta ejecución"};
constexpr Text kSheetChooseAll{"Choose all values first.", "Elija antes todos los valores."};
constexpr Text kSheetTime{"Click a curve, or type a time of the run in seconds.",
                          "Pulse en una curva o escriba un instante de la ejecución en segundos."};

/// One field, and the place of its answer.
struct FieldSlot {
  const course::Handout& handout;
  const course::Handout::Field& field;
  Student& student;

  course::GivenAnswer answer() const { return course::answer_to(field, handout, student.progress()); }
  void keep(const course::GivenAnswer& given) const {
    student.update([&](course::Progress& progress) { course::keep_answer(progress, handout, field, given); });
  }
  template <class Widget>
  Widget* add_to(const Sheet& sheet) const {
    auto* widget = new Widget;
    widget->setFont(sheet.font(Sheet::Style::body));
    widget->setAccessibleName(sheet.desk().text(field.title));
    sheet.layout().addWidget(widget);
    return widget;
  }
};

void add_choice_field(const Sheet& sheet, const FieldSlot& slot) {
  auto* box = slot.add_to<QComboBox>(sheet);
  for (const UserText& option : slot.field.options)
    box->addItem(QString::fromStdString(option.in(sheet.desk().language())));
  const auto chosen = course::option_by_words(slot.field, slot.answer());
  box->setCurrentIndex(chosen ? static_cast<int>(*chosen) : -1);
  QObject::connect(box, &QComboBox::activated, box, [slot](int option) {
    slot.keep(course::option_answer(slot.field, static_cast<std::size_t>(option)));
  });
}

void add_time_field(const Sheet& sheet, const FieldSlot& slot, Duration length, MysteryCurves* curves) {
  auto* line = slot.add_to<QLineEdit>(sheet);
  QLabel* hint = sheet.text(say(kSheetTime), Sheet::Style::remark);
  QObject::connect(line, &QLineEdit::textChanged, line, [=](const QString& typed) {
    const auto time = course::time_in(typed.toStdString(), length);
    slot.keep(time ? course::time_answer(*time) : course::GivenAnswer{});
    hint->setVisible(!time);
    if (curves != nullptr) curves->set_guess(time);
  });
  line->setText(QString::fromStdString(slot.answer().answer.en));
  if (curves != nullptr)
    curves->on_pick = [line](Duration time) {
      line->setText(QString::fromStdString(course::time_answer(time).answer.en));
    };
}

void add_program_field(const Sheet& sheet, const FieldSlot& slot) {
  QLabel* note = sheet.text(course::program_note(slot.answer()), Sheet::Style::remark);
  sheet.button(say(kSheetChooseFile), [slot, note, &desk = sheet.desk()] {
    const QString file = QFileDialog::getOpenFileName(
        note->window(), QString(), QString(), QStringLiteral("Python, Elixir, Java (*.py *.exs *.java)"));
    if (file.isEmpty()) return;
    const auto program = course::program_answer(file.toStdString());
    if (program) slot.keep(*program);
    note->setText(desk.text(program ? course::program_note(*program) : program.error()));
    note->show();
  });
}

}  // namespace

void add_assignment(const Sheet& sheet, const course::Handout& handout, Student& student,
                    const std::function<void(const course::Handout::Task&, const course::Run&)>& watch) {
  using Kind = course::Handout::Field::Kind;
  for (const course::Handout::Task& task : handout.tasks) {
    const Sheet card = sheet.card();
    card.text(task.title, Sheet::Style::question);
    card.text(task.text);
    auto* curves = task.clues.curves.empty() ? nullptr : new MysteryCurves(card, task.clues);
    if (curves != nullptr) card.layout().addWidget(curves);
    const Sheet row = card.row();
    bool is_puzzle = true;
    for (const course::Handout::Field& field : task.fields) {
      const Sheet column = row.column(1);
      const FieldSlot slot{handout, field, student};
      column.text(field.title, Sheet::Style::heading);
      if (field.kind == Kind::choice) add_choice_field(column, slot);
      else if (field.kind == Kind::time) add_time_field(column, slot, task.clues.length, curves);
      else add_program_field(column, slot);
      column.stretch();
      is_puzzle = is_puzzle && field.kind == Kind::choice;
    }
    if (!is_puzzle) continue;
    QLabel* hint = card.text(say(kSheetChooseAll), Sheet::Style::remark);
    hint->hide();
    card.button(say(kSheetWatch), [&task, &handout, &student, watch, hint] {
      const auto run = course::run_of(task, handout, *student.course(), student.progress());
      hint->setVisible(!run);
      if (run) watch(task, course::without_stops(*run));
    });
  }
}

}  // namespace netsplit::gui
