// The user's programs in the window.

#include <QFileDialog>
#include <QMenu>
#include <QMessageBox>
#include <QStatusBar>

#include "gui/window/course/student.hpp"
#include "gui/window/desk/program_watcher.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "sim/programs/load.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kUseProgram{"Use my program…", "Usar mi programa…"},
    kDropPrograms{"Stop using my program", "Dejar de usar mi programa"};
constexpr Text kChooseProgram{"Choose a program. It runs with your rights",
                              "Elija un programa. Se ejecutará con sus permisos"};
constexpr Text kProgramFilter{"Python, Elixir and Java (*.py *.exs *.java);;Executable files (*)",
                              "Python, Elixir y Java (*.py *.exs *.java);;Archivos ejecutables (*)"};
constexpr Text kProgramInUse{"Your program provides {}. Save its file to run it again.",
                             "Su programa aporta {}. Guarde el archivo para volver a ejecutarlo."};
constexpr Text kEarlierRun{"The window still shows the earlier run.",
                           "La ventana sigue mostrando la ejecución anterior."};

}  // namespace

void MainWindow::add_program_actions(QMenu* menu) {
  programs_ = new ProgramWatcher(this);
  programs_->saved = [this] { use_programs(programs_->commands()); };
  programs_->warned = [this](const UserText& warning) { show_program_trouble(desk_.text(warning)); };
  menu->addSeparator();
  add(menu, kUseProgram, {}, [this] {
    std::vector<std::string> commands;
    for (const QString& path : QFileDialog::getOpenFileNames(this, desk_.text(kChooseProgram), QString(),
                                                             desk_.text(kProgramFilter)))
      commands.push_back(programs::command_for(path.toStdString()));
    if (!commands.empty()) use_programs(commands);
  });
  add(menu, kDropPrograms, {}, [this] { use_programs({}); });
}

void MainWindow::show_program_trouble(const QString& text) {
  if (program_box_ == nullptr) {
    program_box_ =
        new QMessageBox(QMessageBox::Warning, QStringLiteral("netsplit"), {}, QMessageBox::Close, this);
    program_box_->setTextFormat(Qt::PlainText);
    // The user is typing in an editor.
    program_box_->setModal(false);
    program_box_->setAttribute(Qt::WA_ShowWithoutActivating);
  }
  program_box_->setText(text);
  program_box_->show();
}

Problems MainWindow::use_programs(const std::vector<std::string>& commands) {
  if (program_box_ != nullptr) program_box_->hide();
  Problems problems = programs_->load(commands, desk_.language());
  desk_.use_programs(programs_->programs());
  student_->use_programs(desk_.programs());
  if (!problems.has_errors() && desk_.blueprint()) {
    const SimTime at = desk_.now();
    problems = desk_.open(desk_.draft());
    if (!problems.has_errors()) desk_.seek(at);
  }
  if (!problems.has_errors()) {
    statusBar()->clearMessage();
    name_programs();
    return problems;
  }
  show_program_trouble(QString::fromStdString(problems.to_text(desk_.language())));
  if (desk_.blueprint()) statusBar()->showMessage(desk_.text(kEarlierRun));
  return problems;
}

void MainWindow::name_programs() {
  std::string names;
  for (const LoadedProgram& program : desk_.programs()) names += (names.empty() ? "" : ", ") + program.name;
  if (names.empty()) return;
  // The bar appears only when its message changes.
  statusBar()->clearMessage();
  const std::vector<UserText> unused = programs::unused_programs(desk_.programs());
  statusBar()->showMessage(unused.empty() || !desk_.blueprint() ? desk_.text(kProgramInUse, names)
                                                                : desk_.text(unused.front()));
}

}  // namespace netsplit::gui
