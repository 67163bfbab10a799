#include "gui/window/dialogs/page_dialog.hpp"

#include <QDialogButtonBox>
#include <QLabel>
#include <QProgressBar>
#include <QPushButton>
#include <QRegularExpression>
#include <QVBoxLayout>

#include <signal.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>

#include "sim/base/shell_word.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kWillBeRecorded{
    "This page will play the recorded run: its readers can watch it but not change it.\n\nIn a live "
    "page they can cut links, crash nodes and ask why. A live page needs the browser simulator, "
    "which is built once, in about five minutes.",
    "Esta página reproducirá la ejecución grabada: quien la lea podrá verla, pero no "
    "cambiarla.\n\nEn una página interactiva se puede cortar la red, hacer caer nodos y preguntar "
    "por qué. Necesita el simulador para navegadores, que se compila una sola vez, en unos cinco minutos."};
constexpr Text kCommandForLive{
    "In a live page they can cut links, crash nodes and ask why. To write one, run this in "
    "netsplit's source folder:\n{}",
    "En una página interactiva se puede cortar la red, hacer caer nodos y preguntar por qué. Para "
    "crearla, ejecute esto en la carpeta del código de netsplit:\n{}"};
constexpr Text kWillBeRecordedOnly{
    "This page will play the recorded run: its readers can watch it but not change it.",
    "Esta página reproducirá la ejecución grabada: quien la lea podrá verla, pero no cambiarla."};
constexpr Text kBuildSimulator{"Build the simulator", "Compilar el simulador"};
constexpr Text kWriteRecorded{"Write the recorded page…", "Escribir la página grabada…"};
constexpr Text kBuildingSimulator{"The simulator is being built. You can keep using the window.",
                                  "Se está compilando el simulador. Puede seguir usando la ventana."};
constexpr Text kSimulatorNotBuilt{"The simulator could not be built:\n{0}\nIn a terminal: {1}",
                                  "No se pudo compilar el simulador:\n{0}\nEn una terminal: {1}"};

constexpr int kDialogWidth = 480;  // pixels

}  // namespace

std::string script_of_checkout() {
  const char* home = std::getenv("NETSPLIT_HOME");
  if (home == nullptr) return {};
  const std::string script = std::string(home) + "/netsplit";
  std::error_code none;
  const bool is_there = std::filesystem::is_regular_file(script, none) && access(script.c_str(), X_OK) == 0;
  return is_there ? script : std::string();
}

PageDialog::PageDialog(const Desk& desk, std::string script, QWidget* parent)
    : QDialog(parent),
      desk_(desk),
      script_(std::move(script)),
      said_(new QLabel),
      progress_(new QProgressBar),
      build_(new QPushButton(desk.text(kBuildSimulator))),
      recorded_(new QPushButton(desk.text(kWriteRecorded))) {
  setWindowTitle(QStringLiteral("netsplit"));
  setAttribute(Qt::WA_DeleteOnClose);
  said_->setWordWrap(true);
  said_->setMinimumWidth(kDialogWidth);
  said_->setTextFormat(Qt::PlainText);
  said_->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
  if (script_.empty())
    said_->setText(desk.text(kWillBeRecordedOnly) + QStringLiteral("\n\n") +
                   desk.text(kCommandForLive, "./netsplit page " + shell_word(desk.draft().path())));
  else said_->setText(desk.text(kWillBeRecorded));
  progress_->hide();
  auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel);
  // The box shows all its buttons again when its style changes.
  build_->setParent(this);
  if (!script_.empty()) buttons->addButton(build_, QDialogButtonBox::ActionRole);
  buttons->addButton(recorded_, QDialogButtonBox::ActionRole);
  build_->setVisible(!script_.empty());
  auto* column = new QVBoxLayout(this);
  for (QWidget* part :
       {static_cast<QWidget*>(said_), static_cast<QWidget*>(progress_), static_cast<QWidget*>(buttons)})
    column->addWidget(part);
  connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
  connect(build_, &QPushButton::clicked, this, [this] { start(); });
  connect(recorded_, &QPushButton::clicked, this, [this] { go_on(); });
  process_.setProcessChannelMode(QProcess::MergedChannels);
  // A group of its own, so that all that it has started ends with it.
  process_.setChildProcessModifier([] { setpgid(0, 0); });
  connect(&process_, &QProcess::readyRead, this, [this] { hear(); });
  connect(&process_, &QProcess::finished, this, [this](int code) { ended(code); });
}

PageDialog::~PageDialog() { stop(); }

QString PageDialog::said() const { return said_->text(); }

void PageDialog::go_on() {
  // The dialog goes when it is closed.
  const std::function<void()> then = chosen;
  accept();
  if (then) then();
}

void PageDialog::start() {
  said_->setText(desk_.text(kBuildingSimulator));
  heard_.clear();
  progress_->setRange(0, 0);
  progress_->show();
  build_->setEnabled(false);
  process_.start(QString::fromStdString(script_),
                 {QStringLiteral("build"), QStringLiteral("web"), QStringLiteral("netsplit_engine")});
}

void PageDialog::hear() {
  static const QRegularExpression step(QStringLiteral("[^\\n]*\\((\\d+) %[^\\n]*\\n?"));
  heard_ += QString::fromUtf8(process_.readAll());
  for (auto found = step.match(heard_); found.hasMatch(); found = step.match(heard_)) {
    progress_->setRange(0, 100);
    progress_->setValue(found.captured(1).toInt());
    heard_.remove(0, found.capturedEnd());
  }
}

void PageDialog::ended(int code) {
  hear();
  if (code == 0 && process_.exitStatus() == QProcess::NormalExit) return go_on();
  progress_->hide();
  build_->setEnabled(true);
  const std::string again = shell_word(script_) + " build web netsplit_engine";
  constexpr qsizetype kMostSaid = 600;
  said_->setText(desk_.text(kSimulatorNotBuilt, heard_.right(kMostSaid).trimmed().toStdString(), again));
  adjustSize();
}

void PageDialog::stop() {
  process_.disconnect(this);
  if (process_.state() == QProcess::NotRunning) return;
  if (const auto group = static_cast<pid_t>(process_.processId()); group > 0) kill(-group, SIGTERM);
  constexpr int kPatience = 3'000;  // milliseconds
  process_.waitForFinished(kPatience);
}

}  // namespace netsplit::gui
