// Saves the scenario, and decides when to ask for the name of its file.

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QLineEdit>
#include <QMenu>
#include <QMessageBox>

#include "gui/window/builder/build_view.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "sim/scenario/shipped.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kSaveAgain{"Save", "Guardar"};
constexpr Text kSaveUnderName{"Save the scenario as…", "Guardar el escenario como…"};
constexpr Text kLosesComments{"{} has comments, and saving will remove them. Replace it?",
                              "{} tiene comentarios que se perderán al guardar. ¿Reemplazarlo?"};
constexpr Text kScenariosFilter{"Scenarios (*.json)", "Escenarios (*.json)"};

bool is_shipped_draft(const Draft& draft) {
  return name_below(shipped_scenarios().value_or(""), draft.path()).has_value();
}

QString unused_scenario_path(const QDir& folder, const QString& stem) {
  QString name = stem + QStringLiteral(".json");
  for (int number = 2; folder.exists(name); ++number) name = stem + QStringLiteral("-%1.json").arg(number);
  return folder.filePath(name);
}

}  // namespace

void MainWindow::add_save_actions(QMenu* file) {
  add(file, kSaveAgain, QKeySequence::Save, [this] { save(); });
  add(file, kSaveUnderName, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_S),
      [this] { save(Saving::new_name); });
}

bool MainWindow::has_left_its_file() const {
  return saved_.path == desk_.draft().path() && saved_.scenario != desk_.blueprint()->scenario.name;
}

QString MainWindow::ask_save_path() {
  const Draft& draft = desk_.draft();
  const QFileInfo open(QString::fromStdString(draft.path()));
  const QDir folder = is_shipped_draft(draft) ? QDir::current() : open.absoluteDir();
  QString proposed = open.filePath();
  if (draft.path() == kUntitled || has_left_its_file())
    proposed = unused_scenario_path(folder, QString::fromStdString(desk_.blueprint()->scenario.name));
  else if (is_shipped_draft(draft))
    proposed = unused_scenario_path(folder, open.completeBaseName() + QStringLiteral("-2"));
  QFileDialog dialog(this, desk_.text(kSaveUnderName), proposed, desk_.text(kScenariosFilter));
  dialog.setAcceptMode(QFileDialog::AcceptSave);
  dialog.setDefaultSuffix(QStringLiteral("json"));
  if (dialog.exec() != QDialog::Accepted) return {};
  QString path = dialog.selectedFiles().value(0);
  if (QFileInfo(path) != open && has_comments_in(path.toStdString()) &&
      QMessageBox::question(this, QStringLiteral("netsplit"),
                            desk_.text(kLosesComments, path.toStdString())) != QMessageBox::Yes)
    return {};
  return path;
}

bool MainWindow::save(Saving how) {
  // A field takes its text when it loses the focus.
  if (view_ == View::build && qobject_cast<QLineEdit*>(focusWidget()) != nullptr) focusWidget()->clearFocus();
  if (!desk_.blueprint() || !ask_about_outdated()) return false;
  const Draft& draft = desk_.draft();
  // A variant would replace the file's base and its other variants.
  const bool knows_file = how == Saving::same_file && saved_.path == draft.path() && !has_left_its_file() &&
                          !is_shipped_draft(draft) && draft.made_with().variant.empty();
  const std::string path = knows_file ? saved_.path : ask_save_path().toStdString();
  if (path.empty()) return false;
  try {
    desk_.save(path);
  } catch (const OutputError& error) {
    QMessageBox::critical(this, QStringLiteral("netsplit"), desk_.text(error.message()));
    return false;
  }
  saved_ = {path, desk_.blueprint()->scenario.name};
  if (view_ == View::build) builder_->bench().tell({});
  return true;
}

}  // namespace netsplit::gui
