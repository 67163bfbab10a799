// The window's questions and leaps: files to open and save, and places to go to.

#include <QDropEvent>
#include <QFileDialog>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>
#include <QPointer>
#include <QStatusBar>
#include <QTimer>

#include "gui/model/edit/draft.hpp"
#include "gui/model/edit/setup.hpp"
#include "gui/model/playback/time_text.hpp"
#include "gui/model/recording/words.hpp"
#include "gui/window/cluster/cluster_view.hpp"
#include "gui/window/dialogs/ask_dialog.hpp"
#include "gui/window/lesson/lesson_view.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "gui/window/panes/inspector_pane.hpp"
#include "gui/window/sentences.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/store.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kMenuGo{"&Go", "&Ir"};
constexpr Text kGoNextFault{"Next fault", "Fallo siguiente"};
constexpr Text kGoLastFault{"Previous fault", "Fallo anterior"};
constexpr Text kGoNextMark{"Next mark", "Marca siguiente"};
constexpr Text kGoLastMark{"Previous mark", "Marca anterior"};
constexpr Text kGoNextVerdict{"Next verdict", "Veredicto siguiente"};
constexpr Text kGoLastVerdict{"Previous verdict", "Veredicto anterior"};
constexpr Text kGoNodeOn{"Next event of the node", "Evento siguiente del nodo"};
constexpr Text kGoNodeBack{"Previous event of the node", "Evento anterior del nodo"};
constexpr Text kGoEffect{"To its effect", "A su consecuencia"};
constexpr Text kGoCause{"To its cause", "A su causa"};
constexpr Text kGoLastBookmark{"P&revious bookmark", "Ma&rcador anterior"};
constexpr Text kAskTime{"Time, such as 45s, 1500ms, 2 min 30 s or 1:30 (default unit: seconds):",
                        "Tiempo, como 45s, 1500ms, 2 min 30 s o 1:30 (por defecto, segundos):"};
constexpr Text kTimeBeyond{"The run ends at {}, so the playhead is there.",
                           "La ejecución acaba a los {}: ese es el instante actual."};
constexpr Text kAskClaim{"A condition, such as \"not a.up\". The search starts at the playhead:",
                         "Una condición, como \"not a.up\". La búsqueda empieza en el instante actual:"};
constexpr Text kOpenFilter{
    "Scenarios, courses, settings and logs (*.json *.conf *.hocon *.config *.args *.log);;All files (*)",
    "Escenarios, cursos, ajustes y registros (*.json *.conf *.hocon *.config *.args *.log);;Todos los archivos (*)"};

}  // namespace

void MainWindow::build_go_menu() {
  QMenu* menu = add_menu(kMenuGo);
  const auto event = [this] { return desk_.moment() ? desk_.moment()->event : std::uint64_t{0}; };
  const auto leap = [this, event](std::uint32_t (*next)(const Recording&, std::uint64_t, Direction),
                                  Direction to) {
    return [this, event, next, to] {
      if (desk_.recording()) go(next(*desk_.recording(), event(), to));
    };
  };
  constexpr auto any_mark = [](const Recording& run, std::uint64_t from, Direction to) {
    return next_mark(run, from, to);
  };
  add(menu, kGoNextFault, Qt::Key_F6, leap(next_fault, Direction::on));
  add(menu, kGoLastFault, Qt::SHIFT | Qt::Key_F6, leap(next_fault, Direction::back));
  add(menu, kGoNextMark, Qt::Key_F7, leap(any_mark, Direction::on));
  add(menu, kGoLastMark, Qt::SHIFT | Qt::Key_F7, leap(any_mark, Direction::back));
  add(menu, kGoNextVerdict, Qt::Key_F8, [this] { go_verdict(Direction::on); });
  add(menu, kGoLastVerdict, Qt::SHIFT | Qt::Key_F8, [this] { go_verdict(Direction::back); });
  menu->addSeparator();
  add(menu, kGoNodeOn, Qt::CTRL | Qt::Key_Right, [this] { go_node(Direction::on); });
  add(menu, kGoNodeBack, Qt::CTRL | Qt::Key_Left, [this] { go_node(Direction::back); });
  add(menu, kGoEffect, Qt::ALT | Qt::Key_Right, [this] { go_chain(Direction::on); });
  add(menu, kGoCause, Qt::ALT | Qt::Key_Left, [this] { go_chain(Direction::back); });
  add(menu, sentence::ask_why, Qt::Key_W, [this] { ask_why(); });
  menu->addSeparator();
  // A presenter's clicker sends these keys.
  for_bookmarks_ = {add(menu, sentence::go_next_bookmark, Qt::Key_PageDown, [this] { go_bookmark(1); }),
                    add(menu, kGoLastBookmark, Qt::Key_PageUp, [this] { go_bookmark(-1); })};
  add(menu, sentence::leave_why, Qt::Key_Escape, [this] { leave(); });
  menu->addSeparator();
  add(menu, sentence::go_time, Qt::CTRL | Qt::Key_G, [this] { ask_time(); });
  add(menu, sentence::go_claim, QKeySequence::Find, [this] { ask_claim(); });
}

void MainWindow::go(std::uint32_t entry) {
  if (entry != kNone) desk_.go_to(entry);
}

void MainWindow::go_verdict(Direction to) {
  if (!desk_.recording()) return;
  if (const auto time = next_verdict(*desk_.recording(), desk_.now(), to)) desk_.seek(*time);
}

void MainWindow::go_node(Direction to) {
  if (!desk_.recording() || !desk_.moment() || desk_.selection().node == kNobody) return;
  go(next_at_node(*desk_.recording(), desk_.moment()->event, to, desk_.selection().node));
}

void MainWindow::go_chain(Direction to) {
  if (desk_.recording() && desk_.selection().entry != kNone)
    go(along_chain(*desk_.recording(), desk_.selection().entry, to));
}

void MainWindow::leave() {
  if (is_on_start_page() && desk_.blueprint()) return show_start_page(false);
  if (!desk_.highlighted().empty() || !desk_.explanation().what.en.empty()) desk_.leave_explanation();
  else desk_.select(Selection{});
}

void MainWindow::ask_why() {
  if (shows_lesson()) lesson_->select_current();
  if (auto* inspector = dynamic_cast<InspectorPane*>(pane("inspector"))) inspector->ask_why();
}

void MainWindow::ask_time() {
  if (!desk_.blueprint()) return;
  auto* dialog = new AskDialog(this, desk_.text(kAskTime));
  dialog->answered = [this, dialog](const QString& text) {
    const auto time = read_time(text.toStdString());
    if (!time) return dialog->say(desk_.text(time.error()));
    const SimTime to{time.value()}, end = desk_.blueprint()->end();
    dialog->accept();
    desk_.seek(to);
    if (to > end)
      statusBar()->showMessage(desk_.text(kTimeBeyond, short_time(end.time_since_epoch(), desk_.language())),
                               10'000);
  };
  dialog->open();
}

void MainWindow::ask_claim() {
  if (!desk_.blueprint()) return;
  auto* dialog = new AskDialog(this, desk_.text(kAskClaim));
  dialog->answered = [this, dialog = QPointer<AskDialog>(dialog)](const QString& text) {
    if (text.trimmed().isEmpty()) return;
    struct Answer {
      Problems problems;
      std::optional<SimTime> time;
      SimTime from;
    };
    dialog->say(desk_.text(sentence::claim_looks));
    desk_.ask(
        [draft = desk_.draft(), claim = text.toStdString(), from = desk_.now()](Player&) {
          Answer answer{{}, {}, from};
          answer.time = first_time(draft, claim, from, answer.problems);
          return answer;
        },
        [this, dialog](const Answer& answer) {
          if (!dialog) return;
          if (answer.problems.has_errors())
            return dialog->say(QString::fromStdString(reasons_text(answer.problems, desk_.language())));
          if (!answer.time) return dialog->say(desk_.text(sentence::never_holds));
          if (*answer.time == answer.from)
            return dialog->say(desk_.text(sentence::claim_holds_here,
                                          short_time(answer.from.time_since_epoch(), desk_.language())));
          dialog->accept();
          desk_.seek(*answer.time);
        });
  };
  dialog->open();
}

void MainWindow::ask_open() {
  std::vector<std::string> paths;
  for (const QString& chosen :
       QFileDialog::getOpenFileNames(this, QString(), QStringLiteral("scenarios"), desk_.text(kOpenFilter)))
    paths.push_back(chosen.toStdString());
  if (!paths.empty()) open_paths(paths);
}

void MainWindow::dragEnterEvent(QDragEnterEvent* event) {
  // With another action, the source would delete its files.
  event->setDropAction(Qt::CopyAction);
  event->setAccepted(std::ranges::any_of(event->mimeData()->urls(), &QUrl::isLocalFile));
}

void MainWindow::dropEvent(QDropEvent* event) {
  std::vector<std::string> paths;
  for (const QUrl& url : event->mimeData()->urls())
    if (url.isLocalFile()) paths.push_back(url.toLocalFile().toStdString());
  event->setDropAction(Qt::CopyAction);
  event->accept();
  // A question about unsaved work must not block the source of the drag.
  QTimer::singleShot(0, this, [this, paths] {
    if (!paths.empty()) open_paths(paths);
  });
}

void MainWindow::open_paths(const std::vector<std::string>& paths) {
  if (std::ranges::any_of(paths, is_cluster_path)) return static_cast<void>(open_cluster(paths));
  const std::string& path = paths.front();
  if (batch::is_results_file(path)) return open_results(path);
  const std::string course = course::find_course(path);
  if (course.empty() && !may_drop_edits()) return;
  const Problems problems = course.empty() ? open(path, {}) : open_course(course);
  if (problems.has_errors()) show_problems(problems);
}

}  // namespace netsplit::gui
