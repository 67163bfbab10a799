#include "gui/window/course/save_answers.hpp"

#include <QDir>
#include <QFileDialog>
#include <QMessageBox>

#include <QLineEdit>
#include <memory>
#include <utility>

#include "gui/window/course/background.hpp"
#include "gui/window/dialogs/ask_dialog.hpp"
#include "sim/base/say.hpp"
#include "sim/course/words.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {
namespace {

/// Empty if the student cancels.
QString ask_answer_file(QWidget* parent, const std::string& stem, const QString& who) {
  QString proposed = QString::fromStdString(stem) + (who.isEmpty() ? QString() : QLatin1Char('-') + who);
  proposed.replace(QLatin1Char('/'), QLatin1Char('-'));
  return QFileDialog::getSaveFileName(parent, QString(), proposed + QStringLiteral(".csv"),
                                      QStringLiteral("CSV (*.csv)"));
}

/// An error stays in the dialog, so that the student can choose another file.
void write_answer_file(AskDialog* dialog, const Desk& desk, const QString& path, const std::string& table) {
  try {
    write_file(path.toStdString(), table);
  } catch (const OutputError& error) {
    dialog->say(desk.text(error.message()));
    return;
  }
  const std::string saved =
      format(desk.language(), course::words::answers_saved, QDir::toNativeSeparators(path).toStdString());
  auto* box = new QMessageBox(QMessageBox::Information, QStringLiteral("netsplit"),
                              QString::fromStdString(saved), QMessageBox::Ok, dialog->parentWidget());
  box->setTextFormat(Qt::PlainText);
  box->setAttribute(Qt::WA_DeleteOnClose);
  dialog->accept();
  box->open();
}

}  // namespace

void ask_to_save_answers(QWidget* parent, const Desk& desk, const std::string& stem,
                         AnswerTableMaker make_table, const std::string& student) {
  auto* dialog = new AskDialog(parent, desk.text(course::words::ask_name));
  dialog->line().setText(QString::fromStdString(student));
  dialog->line().setReadOnly(!student.empty());
  dialog->answered = [dialog, &desk, stem, make_table = std::move(make_table),
                      background = std::make_shared<Background>()](const QString& typed) {
    if (background->is_busy()) return;
    const QString who = typed.trimmed(), path = ask_answer_file(dialog, stem, who);
    if (path.isEmpty()) return;
    dialog->say(desk.text(course::words::running));
    background->run(
        [make_table, name = who.toStdString(), language = desk.language()] {
          return make_table(name, language);
        },
        [dialog, &desk, path](const std::string& table) { write_answer_file(dialog, desk, path, table); },
        [dialog, &desk](const UserText& why) { dialog->say(desk.text(why)); });
  };
  dialog->open();
}

}  // namespace netsplit::gui
