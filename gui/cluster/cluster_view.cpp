#include "gui/cluster/cluster_view.hpp"

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QDirIterator>
#include <QFileDialog>
#include <QFileInfo>
#include <QLineEdit>
#include <QMessageBox>
#include <QProgressBar>
#include <QScrollArea>
#include <QSpinBox>

#include <unistd.h>

#include <algorithm>
#include <csignal>

#include "gui/cluster/report_widgets.hpp"
#include "gui/model/edit/read_draft.hpp"
#include "gui/page_dialog.hpp"
#include "gui/style_sheet.hpp"
#include "sim/base/installed.hpp"
#include "sim/clusters/config/settings.hpp"
#include "sim/scenario/json_source.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kEditCluster{"Edit the cluster", "Editar el clúster"},
    kReadAgain{"Read again", "Volver a leer"}, kWatchChosen{"Watch this run", "Ver esta ejecución"},
    kRisksList{"Risks", "Riesgos"}, kFitsList{"Faults that fit", "Fallos que encajan"},
    kSaveReport{"Save report…", "Guardar el informe…"},
    kClusterBusy{"netsplit is running faults…", "netsplit está probando fallos…"},
    kNoCommandLine{"The program {} gave no answer.", "El programa {} no dio ninguna respuesta."};

/// In a checkout, ./netsplit first builds the command line. Otherwise it lies beside the window, or in PATH.
QString command_line_program() {
  const std::filesystem::path own = program_file();
  if (own.parent_path().filename() == "release" && !script_of_checkout().empty())
    return QString::fromStdString(script_of_checkout());
  const std::string name = own.string();
  return QString::fromStdString(name.ends_with("-gui") ? name.substr(0, name.rfind('-')) : "netsplit");
}

/// The command reports the errors of the files.
ClusterInput input_in(const std::vector<std::string>& paths) try {
  return paths.empty() ? ClusterInput::akka
                       : input_of(config::read_settings({.paths = paths, .reads_databases = true}).product);
} catch (const BadInput&) {
  return ClusterInput::akka;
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

ClusterView::ClusterView(Desk& desk, std::vector<std::string> paths)
    : Pane(desk),
      paths_(std::move(paths)),
      is_review_(std::ranges::all_of(paths_, config::is_settings_file)),
      language_(desk.language()),
      nodes_(new QSpinBox),
      area_(new QScrollArea),
      runs_(new QComboBox),
      actions_(new QWidget) {
  nodes_->setRange(1, static_cast<int>(clusters::kMostModelled));
  nodes_->setSpecialValueText(QStringLiteral("?"));
  nodes_->setKeyboardTracking(false);
  if (paths_.empty()) {
    tree_ = desk.draft().settled_tree();
    blueprint_ = desk.blueprint();
  }
  fields_ = cluster_fields(is_review_ ? input_in(paths_) : ClusterInput::logs);
  lay_out();
  setFocusProxy(is_review_ && !blueprint_ ? static_cast<QWidget*>(nodes_) : area_);
  // A group of its own, so that its workers end with it.
  process_.setChildProcessModifier([] { setpgid(0, 0); });
  connect(&process_, &QProcess::finished, this, [this] { take_output(); });
  connect(&process_, &QProcess::errorOccurred, this, [this] { take_output(); });
  connect(nodes_, &QSpinBox::valueChanged, this, [this] { start(); });
  start();
}

ClusterView::~ClusterView() {
  // A field that loses the focus must not start another process.
  for (const QWidget* child : findChildren<QWidget*>()) child->disconnect(this);
  stop();
}

void ClusterView::assume_members(int members) {
  if (is_review_) nodes_->setValue(members);
}

void ClusterView::refresh(Change change) {
  if (change != Change::look) return;
  if (std::exchange(language_, desk().language()) != desk().language()) start();
  else if (answer_.find("page") != nullptr && look() != shown_look_) show_page();
}

void ClusterView::lay_out() {
  auto* fields = new QHBoxLayout;
  if (blueprint_) {
    nodes_->setParent(this);
    nodes_->hide();
  } else {
    add_field(*fields, fields_.front().label, nodes_);
  }
  for (const ClusterField& field : std::span(fields_).subspan(1))
    if (field.is_switch) add_switch(*fields, field.label, field.flag, field.value);
    else if (!blueprint_ || field.flag != "zones")
      add_text(*fields, field.label, field.flag, QString::fromStdString(field.value));
  fields->addStretch(1);
  if (blueprint_)
    add_button(*fields, kEditCluster, [this] {
      edited(Draft(std::string(kUntitled), tree_, {}));
    })->setObjectName(QStringLiteral("cluster-edit"));
  else add_button(*fields, kReadAgain, [this] { start(); });
  auto* actions = new QHBoxLayout(actions_);
  add_field(*actions, is_review_ ? kRisksList : kFitsList, runs_);
  runs_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  actions->setStretchFactor(runs_, 1);
  QPushButton* play = add_button(*actions, kWatchChosen, [this] {
    watch(report::list_at(
        answer_, is_review_ ? "risks" : "explanations")[static_cast<std::size_t>(runs_->currentIndex())]);
  });
  play->setObjectName(QStringLiteral("cluster-watch"));
  play->setEnabled(false);
  connect(runs_, &QComboBox::currentIndexChanged, play, [play](int row) { play->setEnabled(row >= 0); });
  add_button(*actions, kSaveReport, [this] { save(); });
  for (QBoxLayout* row : {fields, actions}) {
    row->setContentsMargins(32, 8, 32, 8);
    row->setSpacing(8);
  }
  area_->setWidgetResizable(true);
  area_->setFrameShape(QFrame::NoFrame);
  auto* column = new QVBoxLayout(this);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addLayout(fields);
  column->addWidget(area_, 1);
  column->addWidget(divider_line(Qt::Horizontal));
  column->addWidget(actions_);
}

void ClusterView::add_field(QBoxLayout& row, const Text& name, QWidget* field) {
  auto* label = new QLabel;
  label->setBuddy(field);
  row.addWidget(labels_.emplace_back(label, name).first);
  row.addWidget(field);
}

void ClusterView::add_text(QBoxLayout& row, const Text& name, const std::string& flag,
                           const QString& example) {
  auto* field = new QLineEdit;
  field->setPlaceholderText(example);
  field->setMaximumWidth(100);
  add_field(row, name, field);
  connect(field, &QLineEdit::editingFinished, this, [this, field, flag] {
    const QString value = field->text().trimmed();
    set_flag(flag, value.isEmpty() ? std::nullopt : std::optional(value.toStdString()));
  });
}

void ClusterView::add_switch(QBoxLayout& row, const Text& name, const std::string& flag,
                             const std::string& value) {
  auto* box = new QCheckBox;
  row.addWidget(labels_.emplace_back(box, name).first);
  connect(box, &QCheckBox::toggled, this,
          [this, flag, value](bool is_on) { set_flag(flag, is_on ? std::optional(value) : std::nullopt); });
}

QPushButton* ClusterView::add_button(QBoxLayout& row, const Text& name,
                                     const std::function<void()>& pressed) {
  QPushButton* button = styled_button();
  row.addWidget(labels_.emplace_back(button, name).first);
  connect(button, &QPushButton::clicked, this, pressed);
  return button;
}

void ClusterView::set_flag(const std::string& flag, const std::optional<std::string>& value) {
  const auto before = flags_;
  if (value) flags_[flag] = *value;
  else flags_.erase(flag);
  if (flags_ != before) start();
}

void ClusterView::stop() {
  is_busy_ = false;
  study_.cancel();
  if (process_.state() == QProcess::NotRunning) return;
  process_.waitForStarted();
  if (const auto group = static_cast<pid_t>(process_.processId()); group > 0) kill(-group, SIGTERM);
  process_.waitForFinished();
}

void ClusterView::start() {
  stop();
  for (const auto& [widget, text] : labels_) widget->setProperty("text", desk().text(text));
  answer_ = Json::object();
  runs_->clear();
  actions_->setEnabled(false);
  if (is_review_ && !blueprint_ && nodes_->value() == 1) {
    nodes_->selectAll();
    return show_message(desk().text(kAskMembers));
  }
  is_busy_ = true;
  show_message(desk().text(kClusterBusy));
  blueprint_ ? start_study() : start_command();
}

void ClusterView::start_study() {
  study_.start([this, flags = flags_, language = language_](const builder::LatestTask::Ticket& ticket) {
    const Scenario& scenario = blueprint_->scenario;
    Json answer = Json::object();
    std::string trouble;
    try {
      if (const auto choice = builder::main_choice(tree_, scenario))
        answer = builder::study_report(builder::usual_faults_plan(tree_, choice->layer.tier, scenario, flags),
                                       scenario.programs, language, [&] { return ticket.is_wanted(); });
    } catch (const BadInput& error) {
      trouble = error.problems().to_text(language);
    } catch (const std::exception& error) {
      trouble = error.what();
    }
    ticket.post([this, answer, trouble] { take_answer(answer, QString::fromStdString(trouble)); });
  });
}

void ClusterView::start_command() {
  std::vector<std::string> words{is_review_ ? "review" : "replay", "--json", "--quiet",
                                 language_ == Language::spanish ? "--lang=es" : "--lang=en"};
  if (folder_.isValid()) words.push_back("--out=" + folder_.path().toStdString());
  if (nodes_->value() > 1) words.push_back(fmt::format("--nodes={}", nodes_->value()));
  for (const std::string& path : paths_) words.push_back(path.starts_with('-') ? "./" + path : path);
  for (const auto& [flag, value] : flags_)
    words.push_back(fmt::format("--{}{}{}", flag, value.empty() ? "" : "=", value));
  QStringList arguments;
  for (const std::string& word : words) arguments << QString::fromStdString(word);
  process_.start(command_line_program(), arguments);
}

void ClusterView::show_message(const QString& text) {
  auto* shown = new QWidget;
  auto* column = new QVBoxLayout(shown);
  column->setContentsMargins(32, 20, 32, 20);
  QLabel* label = plain_label();
  label->setText(text);
  label->setFont(desk().theme().font(17));
  label->setTextInteractionFlags(Qt::TextSelectableByMouse);
  column->addWidget(label);
  if (is_busy_) {
    auto* progress = new QProgressBar;
    progress->setRange(0, 0);
    column->addWidget(progress);
  }
  column->addStretch(1);
  area_->setWidget(shown);
}

void ClusterView::take_output() {
  if (is_busy_)
    take_answer(json_or_text(process_.readAllStandardOutput().toStdString()),
                QString::fromUtf8(process_.readAllStandardError()));
}

void ClusterView::take_answer(Json answer, const QString& messages) {
  is_busy_ = false;
  answer_ = std::move(answer);
  if (answer_.find("page") == nullptr)
    return show_message(messages.isEmpty() ? desk().text(kNoCommandLine, process_.program().toStdString())
                                           : QString::fromStdString(with_field_names(messages.toStdString(),
                                                                                     fields_, language_)));
  // Warnings stand below the verdict, because they limit it.
  for (const QString& line : messages.split(u'\n', Qt::SkipEmptyParts))
    answer_["page"]["notes"].push(line.toStdString());
  for (const Json& entry : report::list_at(answer_, is_review_ ? "risks" : "explanations"))
    runs_->addItem(QString::fromStdString(is_review_ ? report::text_at(entry, "harm") + ": " +
                                                           report::text_at(entry, "title")
                                                     : report::text_at(entry, "says")));
  answer_["page"] = json_or_text(with_field_names(to_json_text(answer_["page"]), fields_, language_));
  actions_->setEnabled(true);
  show_page();
}

void ClusterView::show_page() {
  shown_look_ = look();
  // The old page may be in the handler of a click.
  if (QWidget* old = area_->takeWidget()) old->deleteLater();
  area_->setWidget(report::page_widget(answer_["page"], desk(), [this](const Json& run) { watch(run); }));
}

void ClusterView::watch(const Json& run) const {
  const Json& scenario = *run.find("scenario");
  if (!is_review_) return watched(Draft("incident", scenario, {}));
  Overrides overrides{static_cast<std::uint64_t>(run.find("seed")->integer()), {}, ""};
  for (const Json& set : report::list_at(run, "set")) overrides.sets.push_back(set.text());
  Problems problems;
  watched(read_draft(scenario.text(), overrides, problems));
}

void ClusterView::save() {
  const QString name = QStringLiteral("report.html");
  QFile written(folder_.filePath(name));
  const auto warn = [this](const QString& text) {
    QMessageBox box(QMessageBox::Warning, QStringLiteral("netsplit"), text, QMessageBox::Ok, this);
    box.setTextFormat(Qt::PlainText);
    box.exec();
  };
  if (!blueprint_ && !written.open(QIODevice::ReadOnly)) return warn(written.errorString());
  const QString path = QFileDialog::getSaveFileName(this, QString(), name, QStringLiteral("HTML (*.html)"));
  try {
    if (!path.isEmpty())
      write_file(path.toStdString(),
                 blueprint_ ? report::text_at(answer_, "html") : written.readAll().toStdString());
  } catch (const OutputError& error) {
    warn(desk().text(error.message()));
  }
}

}  // namespace netsplit::gui
