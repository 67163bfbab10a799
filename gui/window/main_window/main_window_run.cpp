// The run that is open: its variant, seed and settings; and the panes that show it.

#include <QAction>
#include <QActionGroup>
#include <QDockWidget>
#include <QMenu>
#include <QSplitter>

#include "gui/model/edit/setup.hpp"
#include "gui/model/scene/scene.hpp"
#include "gui/window/dialogs/run_dialog.hpp"
#include "gui/window/dialogs/slides.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "gui/window/panes/chart_pane.hpp"
#include "gui/window/panes/compare_pane.hpp"
#include "gui/window/sentences.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kMenuRun{"&Run", "E&jecución"};
constexpr Text kMenuVariants{"Variant", "Variante"};
constexpr Text kRunOtherTitle{"Another run of this scenario", "Otra ejecución de este escenario"};

}  // namespace

void MainWindow::build_run_menu() {
  QMenu* menu = add_menu(kMenuRun);
  variants_ = menu->addMenu(QString());
  menus_.emplace_back(variants_, kMenuVariants);
  add(menu, sentence::run_seed_on, Qt::CTRL | Qt::Key_PageDown, [this] { run_seed(true); });
  add(menu, sentence::run_seed_back, Qt::CTRL | Qt::Key_PageUp, [this] { run_seed(false); });
  add(menu, sentence::run_other, Qt::CTRL | Qt::Key_R, [this] { ask_run(); });
  menu->addSeparator();
  add(menu, sentence::rival_keep, {}, [this] {
    show_compared();
    desk_.fork();
  });
  add(menu, sentence::rival_before, {}, [this] {
    if (!desk_.has_before()) return;
    show_compared();
    desk_.compare_with_before();
  });
  add(menu, sentence::rival_other, {}, [this] { ask_rival(); });
  add_program_actions(menu);
}

void MainWindow::fill_variants() {
  const auto made_of = std::pair(desk_.blueprint(), desk_.language());
  if (!made_of.first || made_of == variants_of_) return;
  variants_of_ = made_of;
  variants_->clear();
  delete variants_->findChild<QActionGroup*>();
  auto* group = new QActionGroup(variants_);
  const Setup setup = setup_of(desk_.draft(), *desk_.blueprint());
  const auto add_variant = [&](const QString& words, const std::string& name) {
    // An ampersand would underline what is behind it.
    QAction* action = variants_->addAction(without_mnemonic(words));
    action->setCheckable(true);
    action->setChecked(name == setup.variant);
    group->addAction(action);
    // Queued: the menu is made anew for another run, and what was chosen in it goes.
    connect(
        action, &QAction::triggered, this,
        [this, name] {
          Overrides overrides = desk_.draft().overrides();
          overrides.variant = name;
          if (const Problems problems = run_with(overrides); problems.has_errors()) show_problems(problems);
        },
        Qt::QueuedConnection);
    return action;
  };
  add_variant(desk_.text(sentence::run_base), {});
  for (const Setup::Variant& variant : setup.variants) {
    QAction* action = add_variant(desk_.text(variant.title), variant.name);
    action->setToolTip(desk_.text(variant.about));
  }
  variants_->setToolTipsVisible(true);
  variants_->setEnabled(!setup.variants.empty());
}

Problems MainWindow::run_with(const Overrides& overrides) {
  const SimTime at = desk_.now();
  const Problems problems = desk_.open(desk_.draft().with(overrides));
  if (!problems.has_errors()) desk_.seek(at);
  return problems;
}

void MainWindow::run_seed(bool next) {
  if (!desk_.blueprint()) return;
  const std::uint64_t seed = desk_.blueprint()->seed;
  if (!next && seed == 0) return;
  Overrides overrides = desk_.draft().overrides();
  overrides.seed = next ? seed + 1 : seed - 1;
  if (const Problems problems = run_with(overrides); problems.has_errors()) show_problems(problems);
}

void MainWindow::ask_run() {
  if (!desk_.blueprint()) return;
  auto* dialog = new RunDialog(desk_, desk_.text(kRunOtherTitle), this);
  dialog->asked = [this](const Overrides& overrides) { return run_with(overrides); };
  dialog->open();
}

void MainWindow::show_compared() {
  // A lesson has both runs beside each other.
  if (!desk_.blueprint() || view_ == View::lesson) return;
  show_view(View::panes);
  for (const PaneAction& of : pane_actions_)
    if (of.pane == pane("compare") && of.dock != nullptr) {
      of.dock->show();
      of.dock->raise();
    }
}

void MainWindow::ask_rival() {
  show_compared();
  if (auto* compare = dynamic_cast<ComparePane*>(pane("compare"))) compare->ask_rival();
}

QString MainWindow::title() const {
  constexpr Text kNoFile{"untitled", "sin título"};
  QString file = desk_.draft().path() == kUntitled || has_left_its_file()
                     ? desk_.text(kNoFile)
                     : QString::fromStdString(desk_.draft().path());
  // The settings of a course's run can hold whole questions.
  const std::string run = course_run_
                              ? course_run_->lesson->title.in(desk_.language())
                              : setup_text(setup_of(desk_.draft(), *desk_.blueprint()), desk_.language());
  return QStringLiteral("%1[*] – %2 – netsplit")
      .arg(file.replace(QStringLiteral("[*]"), QStringLiteral("[*][*]")),
           QString::fromStdString(run).replace(QStringLiteral("[*]"), QStringLiteral("[*][*]")));
}

void MainWindow::build_pane_actions(QMenu* view) {
  for (const PaneInfo& info : all_panes()) {
    QWidget* shown = pane(info.name);
    auto* dock = qobject_cast<QDockWidget*>(shown->parentWidget());
    QAction* action = view->addAction(QString());
    action->setCheckable(true);
    const std::size_t which = pane_actions_.size();
    pane_actions_.push_back({action, dock, shown, info.title});
    connect(action, &QAction::triggered, this, [this, which] { toggle_pane(which); });
  }
  connect(view, &QMenu::aboutToShow, this, [this] { check_panes(); });
  view->addSeparator();
  constexpr Text kChartWindow{"Chart in a window", "Gráfica en una ventana"};
  add(view, kChartWindow, Qt::Key_F9, [this] { show_chart(desk_, *this); });
  QAction* const routine = add(view, scenes::kRoutineSwitch, {}, [] {});
  routine->setCheckable(true);
  connect(routine, &QAction::toggled, this, [this](bool on) { desk_.set_shows_routine(on); });
  constexpr Text kSequenceWindow{"Sequence diagram", "Diagrama de secuencia"};
  add(view, kSequenceWindow, Qt::SHIFT | Qt::Key_F9, [this] { show_sequence(desk_, *this); });
  add(view, sentence::panes_back, {}, [this] { restore_panes(); });
}

void MainWindow::bring_what_speaks() {
  const auto moment = desk_.moment();
  if (view_ != View::panes || !moment || spoke_for_ == desk_.draft().path()) return;
  spoke_for_ = desk_.draft().path();
  const Pane* speaks = pane(moment->has_beliefs ? "beliefs" : "meters");
  for (const PaneAction& of : pane_actions_)
    if (of.pane == speaks && of.dock != nullptr && !of.dock->isHidden()) of.dock->raise();
}

bool MainWindow::is_in_front(const PaneAction& of) {
  // Docks behind others in the same place have no part of the window.
  return of.dock == nullptr ? !of.pane->isHidden()
                            : !of.dock->isHidden() && !of.dock->visibleRegion().isEmpty();
}

void MainWindow::check_panes() {
  for (const PaneAction& of : pane_actions_) of.action->setChecked(is_in_front(of));
}

void MainWindow::toggle_pane(std::size_t which) {
  const PaneAction& of = pane_actions_[which];
  // Who asks for a pane elsewhere wants to see it.
  const bool shows = view_ != View::panes || !is_in_front(of);
  show_view(View::panes);
  if (of.dock == nullptr) {
    of.pane->setVisible(shows);
  } else {
    of.dock->setVisible(shows);
    if (shows) of.dock->raise();
  }
  of.action->setChecked(shows);
}

void MainWindow::restore_panes() {
  if (!first_state_.isEmpty()) restoreState(first_state_);
  for (const PaneAction& of : pane_actions_) {
    if (of.dock != nullptr) of.dock->show();
    else of.pane->show();
  }
  docks_scale_ = 0;
  size_docks();
}

}  // namespace netsplit::gui
