// Edits a scenario from the window's menus: the selected message, to a step, to bookmarks.

#include <QLineEdit>
#include <QMenu>
#include <QStatusBar>

#include "gui/model/edit/message_edits.hpp"
#include "gui/model/playback/time_text.hpp"
#include "gui/window/course/course_view.hpp"
#include "gui/window/dialogs/ask_dialog.hpp"
#include "gui/window/dialogs/question_dialog.hpp"
#include "gui/window/dialogs/step_dialog.hpp"
#include "gui/window/lesson/lesson_view.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "gui/window/sentences.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kMenuEdit{"&Edit", "&Editar"};
constexpr Text kUndo{"Undo", "Deshacer"};
constexpr Text kRedo{"Redo", "Rehacer"};
constexpr Text kEditStep{"Edit the &step…", "Editar el &paso…"};
constexpr Text kMessageDelay{"De&lay the selected message…", "Re&trasar el mensaje elegido…"};
constexpr Text kMessageDouble{"D&uplicate the selected message", "D&uplicar el mensaje elegido"};
constexpr Text kBookmarkNote{"&Note at the bookmark…", "&Nota en el marcador…"};
constexpr Text kBookmarkQuestion{"&Question at this moment…", "Pre&gunta en este instante…"};
constexpr Text kMessageUntouchable{
    "This message cannot be changed individually: it crosses no link, or other nodes forward it.",
    "Este mensaje no se puede modificar por separado: no cruza ningún enlace o lo reenvían otros nodos."};
constexpr Text kAskDelay{"Extra delay, for example 500ms:", "Retraso adicional, por ejemplo 500ms:"};
constexpr Text kNoStepHere{"No timeline step starts before this point.",
                           "Ningún paso de la línea de tiempo empieza antes de este instante."};
constexpr Text kQuestionStays{
    "This bookmark has a question, so it was kept. To remove it, press Delete in the \"Scenario\" pane.",
    "Este marcador tiene una pregunta y se conserva. Para quitarlo, pulse Supr en el panel «Escenario»."};
constexpr Text kAskNote{"Note for the bookmark at {}:", "Nota del marcador a los {}:"};

}  // namespace

void MainWindow::build_edit_menu() {
  QMenu* edit = add_menu(kMenuEdit);
  undo_ = add(edit, kUndo, QKeySequence::Undo, [this] { desk_.undo(); });
  redo_ = add(edit, kRedo, QKeySequence::Redo, [this] { desk_.redo(); });
  edit->addSeparator();
  add(edit, kEditStep, QKeySequence(Qt::CTRL | Qt::Key_E), [this] { edit_selected_step(); });
  edit->addSeparator();
  for_message_ = {
      add(edit, sentence::message_lose, QKeySequence(Qt::CTRL | Qt::Key_D),
          [this] { do_to_message(MessageDeed::lose); }),
      add(edit, kMessageDelay, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_D), [this] { ask_delay(); }),
      add(edit, kMessageDouble, QKeySequence(Qt::CTRL | Qt::ALT | Qt::Key_D),
          [this] { do_to_message(MessageDeed::duplicate); })};
  edit->addSeparator();
  add(edit, sentence::bookmark_here, Qt::Key_B, [this] { toggle_bookmark_here(); });
  add(edit, kBookmarkNote, QKeySequence(Qt::CTRL | Qt::Key_B), [this] { ask_note(); });
  add(edit, kBookmarkQuestion, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_B), [this] { ask_question(); });
}

std::uint32_t MainWindow::selected_flight() const {
  const auto run = desk_.recording();
  const std::uint32_t entry = desk_.selection().entry;
  if (!run || entry >= run->entries.size()) return kNone;
  const Entry& selected = run->entries[entry];
  return selected.record.kind == RecordKind::mark ? kNone : selected.detail;
}

void MainWindow::do_to_message(MessageDeed deed, Duration by) {
  const auto run = desk_.recording();
  const std::uint32_t flight = selected_flight();
  if (flight == kNone || run->blueprint != desk_.blueprint()) return;
  const auto step = message_step(*run, flight, deed, by);
  if (!step) return statusBar()->showMessage(desk_.text(kMessageUntouchable), 10'000);
  const SimTime sent = run->flights[flight].sent;
  const Problems problems =
      desk_.change([&](Json& tree) { add_step(tree, *step, desk_.blueprint()->scenario); });
  if (problems.has_errors()) return show_problems(problems);
  // To where it sets out, or it may be far from what is seen.
  desk_.seek(sent);
}

void MainWindow::ask_delay() {
  if (selected_flight() == kNone) return;
  auto* dialog = new AskDialog(this, desk_.text(kAskDelay));
  dialog->answered = [this, dialog](const QString& text) {
    const auto by = read_time(text.toStdString());
    if (!by) return dialog->say(desk_.text(by.error()));
    dialog->accept();
    do_to_message(MessageDeed::delay, by.value());
  };
  dialog->open();
}

void MainWindow::edit_selected_step() {
  const auto run = desk_.recording();
  const std::uint32_t entry = desk_.selection().entry;
  FaultId step = kNoFault;
  if (run && entry < run->entries.size()) step = run->entries[entry].record.fault;
  if (step == kNoFault && run) {
    // The one that began last.
    for (const Band& band : run->bands)
      if (band.kind == Band::Kind::fault && band.begin <= desk_.now()) step = band.fault;
  }
  if (step == kNoFault) return statusBar()->showMessage(desk_.text(kNoStepHere), 10'000);
  edit_step(desk_, step, this);
}

void MainWindow::toggle_bookmark_here() {
  const Bookmark* there = desk_.bookmark_here();
  // A lesson halts at its questions, and a key is soon pressed.
  if (there != nullptr && there->question)
    return statusBar()->showMessage(desk_.text(kQuestionStays), 10'000);
  const std::size_t nth = there == nullptr ? 0 : nth_of(desk_.bookmarks(), *there);
  desk_.annotate([now = desk_.now(), nth](Json& tree) { toggle_bookmark(tree, now, nth); });
}

void MainWindow::ask_note() {
  if (!desk_.blueprint()) return;
  const SimTime now = desk_.now();
  auto* dialog = new AskDialog(this, desk_.text(kAskNote, desk_.time_text(now).toStdString()));
  const Bookmark* there = desk_.bookmark_here();
  const std::size_t nth = there == nullptr ? 0 : nth_of(desk_.bookmarks(), *there);
  if (there != nullptr) dialog->line().setText(desk_.text(there->says));
  dialog->answered = [this, dialog, now, nth](const QString& text) {
    const Problems problems = desk_.annotate(
        [&](Json& tree) { note_bookmark(tree, now, text.trimmed().toStdString(), desk_.language(), nth); });
    if (problems.has_errors()) return dialog->say(QString::fromStdString(problems.to_text(desk_.language())));
    dialog->accept();
  };
  dialog->open();
}

void MainWindow::ask_question() {
  if (!desk_.blueprint()) return;
  desk_.play(false);
  auto* dialog = new QuestionDialog(desk_, this);
  // Only a new run finds the answer.
  connect(dialog, &QDialog::accepted, this, [this] { run_with(desk_.draft().overrides()); });
  dialog->open();
}

void MainWindow::go_bookmark(int by) {
  if (view_ == View::course) return course_->turn(by);
  if (by > 0 && view_ == View::lesson && lesson_->leads_to_course()) return leave_course_run();
  desk_.play(false);
  if (const Bookmark* to = desk_.next_stop(by)) desk_.seek(*to);
  else if (by > 0 && desk_.blueprint()) desk_.seek(desk_.blueprint()->end());
  else if (by < 0 && view_ == View::lesson && course_run_) go_before_course_run();
}

}  // namespace netsplit::gui
