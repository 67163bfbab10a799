#include "gui/window/results/results_window.hpp"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QFile>
#include <QFileDialog>
#include <QLabel>
#include <QMenu>
#include <QMenuBar>
#include <QMessageBox>
#include <QStatusBar>
#include <QTableView>

#include "gui/window/sentences.hpp"
#include "sim/base/display.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/text.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kResultsSave{"Save the results as…", "Guardar los resultados como…"};
constexpr Text kResultsAgain{"Reload", "Recargar"};
constexpr Text kResultsOpenRun{"Open this run", "Abrir esta ejecución"};
constexpr Text kResultsClose{"Close", "Cerrar"};
constexpr Text kResultsKeysText{
    "<table>"
    "<tr><td><b>Enter</b>&nbsp;&nbsp;</td><td>in a table: its runs; in the list of runs: open one</td></tr>"
    "<tr><td><b>Ctrl&nbsp;Enter</b>&nbsp;&nbsp;</td><td>open the run that is chosen</td></tr>"
    "<tr><td><b>Ctrl&nbsp;Shift&nbsp;C</b>&nbsp;&nbsp;</td><td>copy the command that repeats it</td></tr>"
    "<tr><td><b>F5</b>&nbsp;&nbsp;</td><td>read the file again</td></tr>"
    "<tr><td><b>Ctrl&nbsp;O</b>&nbsp;&nbsp;</td><td>open other results</td></tr>"
    "<tr><td><b>Shift&nbsp;F5,&nbsp;Ctrl&nbsp;L</b>&nbsp;&nbsp;</td><td>projector mode, the other language</td></tr>"
    "<tr><td><b>Tab</b>&nbsp;&nbsp;</td><td>the next part of the window</td></tr>"
    "<tr><td><b>Ctrl&nbsp;W</b>&nbsp;&nbsp;</td><td>close</td></tr>"
    "</table>",
    "<table>"
    "<tr><td><b>Intro</b>&nbsp;&nbsp;</td><td>en una tabla: sus ejecuciones; en la lista de ejecuciones: abrir una</td></tr>"
    "<tr><td><b>Ctrl&nbsp;Intro</b>&nbsp;&nbsp;</td><td>abrir la ejecución elegida</td></tr>"
    "<tr><td><b>Ctrl&nbsp;Mayús&nbsp;C</b>&nbsp;&nbsp;</td><td>copiar la orden que la repite</td></tr>"
    "<tr><td><b>F5</b>&nbsp;&nbsp;</td><td>leer el archivo de nuevo</td></tr>"
    "<tr><td><b>Ctrl&nbsp;O</b>&nbsp;&nbsp;</td><td>abrir otros resultados</td></tr>"
    "<tr><td><b>Mayús&nbsp;F5,&nbsp;Ctrl&nbsp;L</b>&nbsp;&nbsp;</td><td>modo proyector, el otro idioma</td></tr>"
    "<tr><td><b>Tab</b>&nbsp;&nbsp;</td><td>la parte siguiente de la ventana</td></tr>"
    "<tr><td><b>Ctrl&nbsp;W</b>&nbsp;&nbsp;</td><td>cerrar</td></tr>"
    "</table>"};
constexpr Text kResultsDone{"{} of {} {1:run|runs}   plan {}",
                            "{} de {} {1:ejecución|ejecuciones}   plan {}"};
constexpr Text kResultsNotOver{"the batch has not finished: F5 reloads",
                               "el lote no ha terminado: F5 recarga"};

}  // namespace

ResultsWindow::ResultsWindow(Desk& desk) : desk_(desk), view_(new ResultsView(desk)) {
  setCentralWidget(view_);
  build_menus();
  connect(view_, &ResultsView::shown, this, [this] { retranslate(); });
  connect(view_, &ResultsView::failed, this, [this](const Problems& problems) { show_problems(problems); });
  connect(&desk_, &Desk::changed, this, [this](Change change) {
    if (change == Change::look) retranslate();
  });
  resize(1366, 768);
  retranslate();
}

QAction* ResultsWindow::add(QMenu* to, const Text& text, const QKeySequence& key, std::function<void()> act) {
  QAction* action = to->addAction(QString());
  action->setShortcut(key);
  connect(action, &QAction::triggered, this, act);
  actions_.emplace_back(action, text);
  return action;
}

void ResultsWindow::build_menus() {
  QMenu* file = menuBar()->addMenu(QString());
  menus_.emplace_back(file, sentence::menu_file);
  add(file, sentence::results_open, QKeySequence::Open, [this] { ask_open(); });
  add(file, kResultsSave, QKeySequence::Save, [this] { ask_save(); });
  add(file, kResultsAgain, QKeySequence::Refresh, [this] { view_->read_again(); });
  QAction* copy = add(file, sentence::copy_command, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_C),
                      [this] { copy_command(); });
  QAction* open = add(file, kResultsOpenRun, QKeySequence(Qt::CTRL | Qt::Key_Return),
                      [this] { view_->open_chosen_run(); });
  view_->runs().addActions({open, copy});
  file->addSeparator();
  add(file, kResultsClose, QKeySequence::Close, [this] { close(); });
  QMenu* look = menuBar()->addMenu(QString());
  menus_.emplace_back(look, sentence::menu_view);
  add(look, sentence::projector, QKeySequence(Qt::SHIFT | Qt::Key_F5),
      [this] { desk_.set_projector(!desk_.theme().projector); });
  add(look, sentence::other_language, QKeySequence(Qt::CTRL | Qt::Key_L), [this] {
    desk_.set_language(desk_.language() == Language::english ? Language::spanish : Language::english);
  });
  build_help_menu();
}

void ResultsWindow::build_help_menu() {
  QMenu* help = menuBar()->addMenu(QString());
  menus_.emplace_back(help, sentence::menu_help);
  add(help, sentence::keys, Qt::Key_F1, [this] {
    auto* box = new QMessageBox(QMessageBox::Information, desk_.text(sentence::keys),
                                desk_.text(kResultsKeysText), QMessageBox::Ok, this);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
  });
}

void ResultsWindow::ask_open() {
  const QString path =
      QFileDialog::getOpenFileName(this, QString(), QString(), desk_.text(sentence::results_filter));
  if (!path.isEmpty()) view_->read(path.toStdString());
}

void ResultsWindow::ask_save() {
  const auto results = view_->results();
  // A file that is still being written cannot be copied safely.
  if (!results || results->done() < results->planned())
    return statusBar()->showMessage(desk_.text(kResultsNotOver));
  const QString path = QFileDialog::getSaveFileName(this, QString(), QStringLiteral("results.sqlite"),
                                                    desk_.text(sentence::results_filter));
  if (path.isEmpty()) return;
  QFile source(QString::fromStdString(results->path()));
  if (!source.open(QIODevice::ReadOnly)) return statusBar()->showMessage(source.errorString());
  try {
    write_file(path.toStdString(), source.readAll().toStdString());
    statusBar()->showMessage(path);
  } catch (const OutputError& error) {
    statusBar()->showMessage(desk_.text(error.message()));
  }
}

void ResultsWindow::copy_command() {
  const auto row = view_->chosen_run();
  if (!row) return;
  const QString command = QString::fromStdString(view_->results()->command_of(*row));
  QApplication::clipboard()->setText(command);
  statusBar()->showMessage(command, 10'000);
}

void ResultsWindow::show_problems(const Problems& problems) {
  auto* box = new QMessageBox(QMessageBox::Critical, QStringLiteral("netsplit"),
                              desk_.text(sentence::not_opened), QMessageBox::Close, this);
  box->setAttribute(Qt::WA_DeleteOnClose);
  box->setInformativeText(QString::fromStdString(problems.to_text(desk_.language())));
  connect(box, &QMessageBox::finished, this, [this] {
    if (!view_->results()) close();
  });
  box->open();
}

void ResultsWindow::retranslate() {
  const Theme& theme = desk_.theme();
  setFont(theme.font(theme.text_size()));
  menuBar()->setFont(font());
  statusBar()->setFont(font());
  for (const auto& [action, text] : actions_) action->setText(desk_.text(text));
  for (const auto& [menu, text] : menus_) menu->setTitle(desk_.text(text));
  const auto& results = view_->results();
  if (!results) return;
  setWindowTitle(QStringLiteral("%1 – netsplit").arg(QString::fromStdString(results->path())));
  const auto count = [](std::uint64_t n) { return count_text(static_cast<std::int64_t>(n)); };
  QString line = desk_.text(kResultsDone, count(results->done()), count(results->planned()),
                            hex_groups(results->prepared().hash));
  if (results->done() < results->planned()) line += QStringLiteral("   ") + desk_.text(kResultsNotOver);
  // A message of its own, so that hints for a while do not take it away for good.
  auto* shown = findChild<QLabel*>(QStringLiteral("results-line"));
  if (shown == nullptr) {
    shown = new QLabel;
    shown->setObjectName(QStringLiteral("results-line"));
    statusBar()->addPermanentWidget(shown);
  }
  shown->setText(line);
}

}  // namespace netsplit::gui
