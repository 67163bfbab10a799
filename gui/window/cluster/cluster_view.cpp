#include "gui/window/cluster/cluster_view.hpp"

#include <fmt/format.h>

#include <QBoxLayout>
#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QLineEdit>
#include <QMessageBox>
#include <QProgressBar>
#include <QScrollArea>
#include <QSpinBox>

#include <algorithm>

#include "gui/model/catalogue/studies.hpp"
#include "gui/model/edit/read_draft.hpp"
#include "gui/window/cluster/report_widgets.hpp"
#include "gui/window/dialogs/page_dialog.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "sim/course/course.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kEditCluster{"Edit the cluster", "Editar el clúster"},
    kReadAgain{"Read again", "Volver a leer"}, kWatchChosen{"Watch this run", "Ver esta ejecución"},
    kRisksList{"Risks", "Riesgos"}, kFitsList{"Faults that fit", "Fallos que encajan"},
    kSaveReport{"Save report…", "Guardar el informe…"},
    kClusterBusy{"netsplit is running faults…", "netsplit está probando fallos…"};

/// Reads the files only to choose the form. The answer reports their errors.
inquiry::Input input_for_form(const std::vector<std::string>& paths) {
  inquiry::Input input;
  try {
    if (!paths.empty()) input.job = inquiry::job_for(paths);
    if (input.job == inquiry::Job::review) input = inquiry::read_input(input.job, paths, {});
  } catch (const BadInput&) {
    input.settings.reset();
  }
  return input;
}

/// A cell of the page has its run as JSON.
inquiry::ShownRun run_in_cell(const Json& cell) {
  inquiry::ShownRun run{"",
                        report::text_at(cell, "scenario"),
                        {static_cast<std::uint64_t>(report::number_at(cell, "seed")), {}, ""}};
  for (const Json& set : report::list_at(cell, "set")) run.overrides.sets.push_back(set.text());
  return run;
}

}  // namespace

bool is_cluster_path(const std::string& path) {
  return inquiry::is_cluster_path(path) && course::find_course(path).empty();
}

ClusterView::ClusterView(Desk& desk, std::vector<std::string> paths)
    : Pane(desk),
      paths_(std::move(paths)),
      language_(desk.language()),
      nodes_(new QSpinBox),
      area_(new QScrollArea),
      runs_(new QComboBox),
      actions_(new QWidget) {
  nodes_->setRange(1, static_cast<int>(clusters::kMostModelled));
  nodes_->setKeyboardTracking(false);
  if (paths_.empty()) {
    tree_ = desk.draft().settled_tree();
    blueprint_ = desk.blueprint();
  }
  const inquiry::Input input = input_for_form(paths_);
  is_replay_ = input.job == inquiry::Job::replay;
  fields_ = cluster_fields(input);
  // The builder gives the members and their zones.
  std::erase_if(fields_, [&](const ClusterField& one) {
    return blueprint_ && (one.field == config::Field::nodes || one.field == config::Field::zones);
  });
  lay_out();
  setFocusProxy(input.job == inquiry::Job::review ? static_cast<QWidget*>(nodes_) : area_);
  connect(nodes_, &QSpinBox::valueChanged, this, [this](int members) {
    set_field(config::Field::nodes, members > 1 ? std::optional(fmt::format("{}", members)) : std::nullopt);
  });
  start();
}

ClusterView::~ClusterView() {
  // A field that loses the focus must not start another task.
  for (const QWidget* child : findChildren<QWidget*>()) child->disconnect(this);
}

void ClusterView::assume_members(int members) {
  if (!is_replay_) nodes_->setValue(members);
}

void ClusterView::refresh(Change change) {
  if (change != Change::look) return;
  if (std::exchange(language_, desk().language()) != desk().language()) start();
  else if (!answer_.page.is_null() && look() != shown_look_) show_page();
}

void ClusterView::lay_out() {
  auto* fields = new QHBoxLayout;
  nodes_->setParent(this);
  nodes_->setHidden(blueprint_ != nullptr);
  for (const ClusterField& one : fields_)
    if (one.field == config::Field::nodes) add_field(*fields, one.label, nodes_);
    else if (one.is_switch) add_switch(*fields, one);
    else add_text(*fields, one);
  fields->addStretch(1);
  if (blueprint_)
    add_button(*fields, kEditCluster, [this] {
      edited(Draft(std::string(kUntitled), tree_, {}));
    })->setObjectName(QStringLiteral("cluster-edit"));
  else add_button(*fields, kReadAgain, [this] { start(); });
  auto* actions = new QHBoxLayout(actions_);
  add_field(*actions, is_replay_ ? kFitsList : kRisksList, runs_);
  runs_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
  actions->setStretchFactor(runs_, 1);
  QPushButton* play = add_button(*actions, kWatchChosen, [this] {
    watch(answer_.runs[static_cast<std::size_t>(runs_->currentIndex())]);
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

void ClusterView::add_text(QBoxLayout& row, const ClusterField& field) {
  auto* edit = edits_[field.field] = new QLineEdit;
  edit->setMaximumWidth(170);
  add_field(row, field.label, edit);
  connect(edit, &QLineEdit::editingFinished, this, [this, edit, field] {
    const QString value = edit->text().trimmed();
    set_field(field.field, value.isEmpty() ? std::nullopt : std::optional(value.toStdString()));
  });
}

void ClusterView::add_switch(QBoxLayout& row, const ClusterField& field) {
  auto* box = new QCheckBox;
  row.addWidget(labels_.emplace_back(box, field.label).first);
  connect(box, &QCheckBox::toggled, this, [this, field](bool is_on) {
    set_field(field.field, is_on ? std::optional<std::string>(field.value) : std::nullopt);
  });
}

QPushButton* ClusterView::add_button(QBoxLayout& row, const Text& name,
                                     const std::function<void()>& pressed) {
  QPushButton* button = styled_button();
  row.addWidget(labels_.emplace_back(button, name).first);
  connect(button, &QPushButton::clicked, this, pressed);
  return button;
}

void ClusterView::set_field(config::Field field, const std::optional<std::string>& value) {
  const auto before = typed_;
  if (value) typed_[field] = *value;
  else typed_.erase(field);
  if (typed_ != before) start();
}

void ClusterView::start() {
  for (const auto& [widget, text] : labels_) widget->setProperty("text", desk().text(text));
  is_busy_ = true;
  take_answer({.message = std::string(kClusterBusy.in(language_))});
  ClusterTask task{{typed_.begin(), typed_.end()}, fields_in(fields_), language_};
  task_.start([this, task](const builder::LatestTask::Ticket& ticket) mutable {
    task.go_on = [&] { return ticket.is_wanted(); };
    const auto built_plan = [this](const advice::ClusterRequest& request) {
      const Scenario& scenario = blueprint_->scenario;
      return builder::usual_faults_plan(tree_, builder::main_choice(tree_, scenario).value().layer.tier,
                                        scenario, request);
    };
    ClusterAnswer answer;
    try {
      answer = blueprint_ ? answer_plan(built_plan, blueprint_->scenario.programs, task)
                          : answer_files(paths_, task);
    } catch (const std::exception& error) {
      answer.message = error.what();
    }
    ticket.post([this, answer] {
      is_busy_ = false;
      take_answer(answer);
    });
  });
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

void ClusterView::take_answer(ClusterAnswer answer) {
  runs_->clear();
  answer_ = std::move(answer);
  for (const inquiry::ShownRun& run : answer_.runs) runs_->addItem(QString::fromStdString(run.says));
  for (const ClusterField& one : fields_) {
    if (!edits_.contains(one.field)) continue;
    const auto assumed = answer_.assumed.find(one.field);
    QLineEdit& edit = *edits_[one.field];
    edit.setPlaceholderText(assumed == answer_.assumed.end() ? QString::fromStdString(std::string(one.value))
                                                             : desk().text(kAssumedInField, assumed->second));
    edit.setMinimumWidth(
        std::min(edit.maximumWidth(), edit.fontMetrics().horizontalAdvance(edit.placeholderText()) + 30));
  }
  const auto members = answer_.assumed.find(config::Field::nodes);
  nodes_->setSpecialValueText(members == answer_.assumed.end() ? QStringLiteral("?")
                                                               : QString::fromStdString(members->second));
  if (nodes_->value() == 1) nodes_->selectAll();
  actions_->setEnabled(!answer_.page.is_null());
  if (answer_.page.is_null()) show_message(QString::fromStdString(answer_.message));
  else show_page();
}

void ClusterView::show_page() {
  shown_look_ = look();
  // The old page may be in the handler of a click.
  if (QWidget* old = area_->takeWidget()) old->deleteLater();
  area_->setWidget(
      report::page_widget(answer_.page, desk(), [this](const Json& run) { watch(run_in_cell(run)); }));
}

void ClusterView::watch(const inquiry::ShownRun& run) const {
  Problems problems;
  watched(run.scenario.empty() ? Draft("incident", run.tree, {})
                               : read_draft(run.scenario, run.overrides, problems));
}

void ClusterView::save() {
  const QString path = QFileDialog::getSaveFileName(this, QString(), QStringLiteral("report.html"),
                                                    QStringLiteral("HTML (*.html)"));
  try {
    if (!path.isEmpty()) write_file(path.toStdString(), answer_.html);
  } catch (const OutputError& error) {
    QMessageBox box(QMessageBox::Warning, QStringLiteral("netsplit"), desk().text(error.message()),
                    QMessageBox::Ok, this);
    box.setTextFormat(Qt::PlainText);
    box.exec();
  }
}

}  // namespace netsplit::gui
