#include "gui/cluster/cluster_window.hpp"

#include <QBoxLayout>
#include <QDirIterator>
#include <QFileInfo>
#include <QLabel>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QSpinBox>

#include <unistd.h>

#include <algorithm>
#include <csignal>

#include "gui/model/edit/read_draft.hpp"
#include "gui/page_dialog.hpp"
#include "sim/base/installed.hpp"

#include "sim/clusters/config/settings.hpp"
#include "sim/scenario/json_source.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kClusterMembers{"&Members", "&Miembros"}, kClusterZones{"&Zones", "&Zonas"},
    kFromLogs{"as in the logs", "según los registros"}, kReadAgain{"&Read again", "&Volver a leer"},
    kWatchChosen{"&Watch this run", "Ver esta &ejecución"}, kRisksList{"R&isks", "&Riesgos"},
    kFitsList{"&Faults that fit", "&Fallos que encajan"}, kClusterReport{"Report", "Informe"},
    kClusterBusy{"netsplit is running faults with these files…",
                 "netsplit está probando fallos con estos archivos…"},
    kAskMembers{
        "How many members does your cluster have? Type the number under Members, and press Enter.\n\nThe risks depend on it, and a settings file does not give it.",
        "¿Cuántos miembros tiene su clúster? Escriba el número en Miembros y pulse Intro.\n\nLos riesgos dependen de ese dato, que no figura en un archivo de ajustes."},
    kNoCommandLine{"The program {} gave no answer.", "El programa {} no dio ninguna respuesta."};

/// In a checkout, ./netsplit first builds the command line. Otherwise it lies beside the window, or in PATH.
QString command_line_program() {
  const std::filesystem::path own = program_file();
  if (own.parent_path().filename() == "release" && !script_of_checkout().empty())
    return QString::fromStdString(script_of_checkout());
  const std::string name = own.string();
  return QString::fromStdString(name.ends_with("-gui") ? name.substr(0, name.rfind('-')) : "netsplit");
}

bool is_log_file(const QString& path) {
  constexpr qint64 kHead = 1 << 20;
  QFile file(path);
  if (!QFileInfo(path).isFile()) return false;
  return path.endsWith(u".log") ||
         (file.open(QIODevice::ReadOnly) && is_cluster_log(file.read(kHead).toStdString()));
}

}  // namespace

bool is_cluster_path(const std::string& path) {
  const QString name = QString::fromStdString(path);
  if (!QFileInfo(name).isDir()) return config::is_settings_file(path) || is_log_file(name);
  QDirIterator files(name, QDir::Files, QDirIterator::Subdirectories);
  for (int looked_at = 0; looked_at < 100 && files.hasNext(); ++looked_at)
    if (is_log_file(files.next())) return true;
  return false;
}

ClusterWindow::ClusterWindow(const Desk& desk, std::vector<std::string> paths)
    : desk_(desk),
      paths_(std::move(paths)),
      is_review_(std::ranges::all_of(paths_, config::is_settings_file)),
      nodes_(new QSpinBox(this)),
      zones_(new QSpinBox(this)),
      progress_(new QProgressBar(this)),
      text_(new QPlainTextEdit(this)),
      runs_(new QListWidget(this)),
      watch_(new QPushButton(desk.text(kWatchChosen), this)) {
  setWindowTitle(QString::fromStdString(printable(paths_.front()) + " – netsplit"));
  nodes_->setRange(1, static_cast<int>(clusters::kMostModelled));
  nodes_->setSpecialValueText(is_review_ ? QStringLiteral("?") : desk.text(kFromLogs));
  zones_->setRange(1, nodes_->maximum());
  lay_out();
  // A group of its own, so that its workers end with it.
  process_.setChildProcessModifier([] { setpgid(0, 0); });
  connect(&process_, &QProcess::finished, this, [this] { show_answer(); });
  connect(&process_, &QProcess::errorOccurred, this, [this] { show_answer(); });
  connect(watch_, &QPushButton::clicked, this, [this] { watch(); });
  connect(runs_, &QListWidget::itemActivated, this, [this] { watch(); });
  for (QSpinBox* box : {nodes_, zones_}) {
    box->setKeyboardTracking(false);
    connect(box, &QSpinBox::valueChanged, this, [this] { start(); });
  }
  start();
}

ClusterWindow::~ClusterWindow() { stop(); }

void ClusterWindow::assume_members(int members) {
  if (is_review_) nodes_->setValue(members);
}

void ClusterWindow::lay_out() {
  auto* row = new QHBoxLayout(this);
  auto* side = new QVBoxLayout;
  row->addWidget(text_, 2);
  row->addLayout(side, 1);
  const auto add = [&](const Text& name, QWidget* widget) {
    auto* label = new QLabel(desk_.text(name), this);
    label->setBuddy(widget);
    side->addWidget(label);
    side->addWidget(widget);
  };
  add(kClusterMembers, nodes_);
  if (is_review_) add(kClusterZones, zones_);
  else zones_->hide();
  auto* again = new QPushButton(desk_.text(kReadAgain), this);
  connect(again, &QPushButton::clicked, this, [this] { start(); });
  side->addWidget(again);
  side->addWidget(progress_);
  add(is_review_ ? kRisksList : kFitsList, runs_);
  side->addWidget(watch_);
  progress_->setRange(0, 0);
  runs_->setWordWrap(true);
  runs_->setSpacing(3);
  runs_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
  text_->setReadOnly(true);
  text_->setAccessibleName(desk_.text(kClusterReport));
  text_->setStyleSheet(QStringLiteral("font-family: 'DejaVu Sans Mono', monospace; font-size: 14px"));
}

void ClusterWindow::stop() {
  is_busy_ = false;
  if (process_.state() == QProcess::NotRunning) return;
  process_.waitForStarted();
  if (const auto group = static_cast<pid_t>(process_.processId()); group > 0) kill(-group, SIGTERM);
  process_.waitForFinished();
}

void ClusterWindow::start() {
  stop();
  std::vector<std::string> words{is_review_ ? "review" : "replay", "--json", "--quiet",
                                 desk_.language() == Language::spanish ? "--lang=es" : "--lang=en"};
  if (nodes_->value() > 1) words.push_back(fmt::format("--nodes={}", nodes_->value()));
  if (zones_->value() > 1) words.push_back(fmt::format("--zones={}", zones_->value()));
  for (const std::string& path : paths_) words.push_back(path.starts_with('-') ? "./" + path : path);
  QStringList arguments;
  for (const std::string& word : words) arguments << QString::fromStdString(word);
  runs_->clear();
  watch_->setEnabled(false);
  if (is_review_ && nodes_->value() == 1) {
    progress_->hide();
    nodes_->setFocus();
    nodes_->selectAll();
    return text_->setPlainText(desk_.text(kAskMembers));
  }
  text_->setPlainText(desk_.text(kClusterBusy));
  progress_->show();
  is_busy_ = true;
  process_.start(command_line_program(), arguments);
}

void ClusterWindow::show_answer() {
  if (!std::exchange(is_busy_, false)) return;
  progress_->hide();
  Json answer = json_or_text(process_.readAllStandardOutput().toStdString());
  const QString messages = QString::fromUtf8(process_.readAllStandardError());
  if (answer.find("text") == nullptr)
    return text_->setPlainText(
        messages.isEmpty() ? desk_.text(kNoCommandLine, process_.program().toStdString()) : messages);
  text_->setPlainText(messages + QString::fromStdString(answer["text"].text()));
  entries_ = answer[is_review_ ? "risks" : "explanations"].items();
  for (Json& entry : entries_)
    runs_->addItem(QString::fromStdString(is_review_ ? entry["harm"].text() + ": " + entry["title"].text()
                                                     : entry["says"].text()));
  runs_->setCurrentRow(0);
  watch_->setEnabled(!entries_.empty());
}

void ClusterWindow::watch() {
  if (runs_->currentRow() < 0 || !watched) return;
  Json& entry = entries_[static_cast<std::size_t>(runs_->currentRow())];
  if (!is_review_) return watched(Draft("incident", entry["scenario"], {}));
  Overrides overrides{static_cast<std::uint64_t>(entry["seed"].integer()), {}, ""};
  for (const Json& set : entry["set"].items()) overrides.sets.push_back(set.text());
  Problems problems;
  watched(read_draft(entry["scenario"].text(), overrides, problems));
}

}  // namespace netsplit::gui
