// From the results of a batch to a run of it.

#include <QFileDialog>
#include <QStackedWidget>

#include <memory>

#include "gui/model/builder/faults.hpp"
#include "gui/model/catalogue/results.hpp"
#include "gui/window/cluster/cluster_view.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "gui/window/main_window/header.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "gui/window/results/results_window.hpp"
#include "gui/window/sentences.hpp"

namespace netsplit::gui {

ResultsWindow* MainWindow::results_window() {
  auto* results = new ResultsWindow(desk_);
  results->setAttribute(Qt::WA_DeleteOnClose);
  const auto open_stored = [this, results](const Draft& run, bool plays) {
    const Problems problems =
        batch::check_programs(results->view().results()->prepared().plan, desk_.programs());
    if (!problems.has_errors()) open_run(run, plays);
    if (problems.empty()) return;
    show();
    show_program_trouble(QString::fromStdString(problems.to_text(desk_.language())));
  };
  connect(&results->view(), &ResultsView::run_chosen, this,
          [=](const Draft& run) { open_stored(run, false); });
  connect(&results->view(), &ResultsView::run_to_play, this,
          [=](const Draft& run) { open_stored(run, true); });
  // It has no parent, so that it does not stay in front of this window; it looks at the same desk.
  connect(this, &QObject::destroyed, results, [results] { delete results; });
  return results;
}

ClusterView* MainWindow::open_cluster(std::vector<std::string> paths) {
  static constexpr Text kBackToReport{"Report", "Informe"};
  if (cluster_ == nullptr) {
    QPushButton* back = styled_button();
    back->setObjectName(QStringLiteral("cluster-back"));
    back->setText(desk_.text(kBackToReport));
    header_->add_tools(Header::Mode::watch, back);
    connect(&desk_, &Desk::changed, back, [this, back] { back->setText(desk_.text(kBackToReport)); });
    connect(back, &QPushButton::clicked, this, [this] { show_view(View::cluster); });
  }
  delete cluster_;
  cluster_ = new ClusterView(desk_, std::move(paths));
  cluster_->watched = [this](const Draft& run) { open_run(run, true); };
  cluster_->edited = [this](const Draft& cluster) {
    if (!cluster_->examines(desk_.blueprint()) && (!may_drop_edits() || desk_.open(cluster).has_errors()))
      return;
    show_builder();
  };
  views_->addWidget(cluster_);
  show_view(View::cluster);
  views_->setCurrentWidget(cluster_);
  show();
  cluster_->setFocus();
  return cluster_;
}

void MainWindow::ask_open_results() {
  const QString path =
      QFileDialog::getOpenFileName(this, QString(), QString(), desk_.text(sentence::results_filter));
  if (!path.isEmpty()) open_results(path.toStdString());
}

void MainWindow::open_results(const std::string& path) {
  ResultsWindow* results = results_window();
  results->show();
  results->view().read(path);
}

void MainWindow::open_run(const Draft& run, bool plays) {
  if (!may_drop_edits()) return;
  const Problems problems = desk_.open(run);
  show();
  raise();
  activateWindow();
  if (problems.has_errors()) return show_problems(problems);
  if (covers_run()) show_view(View::lesson);
  if (plays) {
    constexpr Duration kLead = std::chrono::seconds{3};
    if (const std::vector<FaultId> faults = builder::faults_of(*desk_.blueprint()); !faults.empty())
      desk_.seek(desk_.blueprint()->steps[faults.front().index()].at - kLead);
    return desk_.play(true);
  }
  // Where it failed is known when the run is on record. Who has moved the playhead by then wants to be there.
  auto link = std::make_shared<QMetaObject::Connection>();
  *link = connect(&desk_, &Desk::changed, this, [this, link, opened = desk_.blueprint()](Change) {
    const auto recording = desk_.recording();
    const bool is_it = desk_.blueprint() == opened && desk_.now() == kStart;
    if (is_it && (!recording || !(recording->is_over || recording->failure))) return;
    const auto kept = link;
    disconnect(*kept);
    if (!is_it) return;
    if (const auto at = first_failure(*recording)) desk_.seek(*at);
  });
}

}  // namespace netsplit::gui
