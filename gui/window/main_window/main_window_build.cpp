// The builder in the window: the ways into it, and its buttons in the header.

#include <QBoxLayout>
#include <QMenu>
#include <QMessageBox>
#include <QStatusBar>

#include <array>
#include <utility>

#include "gui/model/builder/expectations.hpp"
#include "gui/window/builder/build_view.hpp"
#include "gui/window/main_window/header.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "gui/window/start/shelf_view.hpp"
#include "gui/window/start/start_page.hpp"
#include "gui/window/start/ways_in.hpp"

namespace netsplit::gui {
namespace {

constexpr std::array kBuilderButtons = {Text{"Undo", "Deshacer"}, Text{"Share as a page", "Compartir"},
                                        Text{"Save", "Guardar"}};
constexpr Text kBuilderSwitch{"Watch or build", "Observar o construir"};
constexpr Text kBuilderExample{"Choose an example. It opens in the builder.",
                               "Elija un ejemplo. Se abrirá en «Construir»."};

}  // namespace

void MainWindow::connect_builder() {
  auto* tools = new QWidget;
  auto* row = new QHBoxLayout(tools);
  row->setContentsMargins(0, 0, 8, 0);
  const std::array buttons{styled_button(), styled_button(), styled_button(ButtonKind::primary)};
  for (QPushButton* button : buttons) row->addWidget(button);
  buttons[0]->setObjectName(QStringLiteral("build-undo"));
  buttons[2]->setObjectName(QStringLiteral("build-save"));
  header_->add_tools(Header::Mode::build, tools);
  connect(buttons[0], &QPushButton::clicked, this, [this] { desk_.undo(); });
  connect(buttons[1], &QPushButton::clicked, this, &MainWindow::ask_page);
  connect(buttons[2], &QPushButton::clicked, this, [this] { save(); });
  connect(&builder_->bench(), &builder::Workbench::system_chosen, this,
          [this] { saved_ = {desk_.draft().path(), {}}; });
  connect(&builder_->bench(), &builder::Workbench::edited, tools, [this, buttons] {
    for (std::size_t i = 0; i < buttons.size(); ++i) {
      buttons[i]->setText(desk_.text(kBuilderButtons[i]));
      buttons[i]->setFont(header_->tab(Header::Mode::build).font());
    }
    buttons[0]->setEnabled(desk_.draft().can_undo());
    refresh(Change::moment);
  });
  connect(builder_, &builder::BuildView::check_asked, this, [this] { open_cluster({}); });
  connect(builder_, &builder::BuildView::studied, this,
          [this](const QString& path) { open_results(path.toStdString()); });
  connect(&builder_->bench(), &builder::Workbench::explained, this, [this](const Explanation* answer) {
    show_view(View::lesson);
    if (answer == nullptr) return ask_why();
    desk_.show({*answer});
    desk_.go_to_answer_step(0);
  });
  connect(&start_->ways(), &WaysIn::new_scenario_asked, this, [this] { begin_scenario(); });
  connect(&start_->ways(), &WaysIn::describe_cluster_asked, this, [this] {
    if (begin_scenario()) builder_->offer_check();
  });
  connect(&start_->ways(), &WaysIn::copy_example_asked, this, &MainWindow::ask_example);
}

void MainWindow::add_builder_actions(QMenu* view) {
  add(view, kBuilderSwitch, Qt::Key_F3, [this] {
    if (!desk_.blueprint()) begin_scenario();
    else Q_EMIT header_->mode_asked(view_ == View::build ? Header::Mode::watch : Header::Mode::build);
  });
}

void MainWindow::show_builder() {
  show_view(View::build);
  // The view may have been there already, with another scenario.
  builder_->bench().set_active(true);
  builder_->bench().offer_left_edits();
}

bool MainWindow::begin_scenario() {
  if (!may_drop_edits()) return false;
  // A field takes its text when it loses the focus, and that text belongs to the old scenario.
  builder_->reset();
  const Problems problems =
      desk_.open(Draft(std::string(kUntitled), builder::tree_of(builder::recipes().front()), {}));
  if (problems.has_errors()) return show_problems(problems), false;
  show_builder();
  return true;
}

void MainWindow::ask_example() {
  // The shelves are the list of examples. The next one that is chosen opens in the builder.
  after_start_ = View::build;
  statusBar()->showMessage(desk_.text(kBuilderExample), 10'000);
  start_->shelves().setFocus();
}

bool MainWindow::ask_about_outdated() {
  const auto run = desk_.recording();
  if (!run || !run->is_over || !desk_.draft().is_other_run() || !desk_.draft().is_edited()) return true;
  const std::size_t unmet = builder::unmet_expectations(*run).size(),
                    notes = run->blueprint->scenario.bookmarks.size();
  if (unmet + notes == 0) return true;
  const auto answer =
      QMessageBox::question(this, QStringLiteral("netsplit"), desk_.text(builder::kAskOutdated, unmet, notes),
                            QMessageBox::Yes | QMessageBox::No | QMessageBox::Cancel, QMessageBox::No);
  if (answer == QMessageBox::Yes) desk_.change([&](Json& tree) { builder::drop_outdated(tree, *run); });
  return answer != QMessageBox::Cancel;
}

}  // namespace netsplit::gui
