#include "gui/window/main_window/main_window.hpp"

#include <QAction>
#include <QApplication>
#include <QClipboard>
#include <QCloseEvent>
#include <QDockWidget>
#include <QLabel>
#include <QLibraryInfo>
#include <QMenu>
#include <QMessageBox>
#include <QSlider>
#include <QSplitter>
#include <QStatusBar>
#include <QTabBar>
#include <QTimer>
#include <QToolBar>
#include <QToolTip>
#include <QTranslator>
#include <QVBoxLayout>

#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/model/recording/words.hpp"
#include "gui/window/dialogs/keys_dialog.hpp"
#include "gui/window/look/style_sheet.hpp"
#include "gui/window/sentences.hpp"
#include "sim/base/display.hpp"
#include "sim/base/fingerprint.hpp"
#include "sim/base/text.hpp"

namespace netsplit::gui::sentence {

constexpr Text run_line{"seed {}   run {}", "semilla {}   ejecución {}"};
constexpr Text to_start{"|◀", "|◀"};
constexpr Text step_back{"◀ event", "◀ evento"};
constexpr Text play{"▶ play", "▶ reproducir"};
constexpr Text step_on{"event ▶", "evento ▶"};
constexpr Text to_end{"▶|", "▶|"};
constexpr Text start_page{"Start page", "Página de inicio"};
constexpr Text course_page{"Course", "Curso"};
constexpr Text new_file{"New", "Nuevo"};
constexpr Text open_file{"Open…", "Abrir…"};
constexpr Text quit{"Quit", "Salir"};
constexpr Text lesson{"Lesson", "Lección"};
constexpr Text hide_future{"Hide future events", "Ocultar eventos futuros"};
constexpr Text flag_nodes{"a node of the scenario", "un nodo del escenario"};
constexpr Text at_time{"t = {}   event {}", "t = {}   evento {}"};
constexpr Text speed_text{"{} × real time", "{} × tiempo real"};
constexpr Text pause{"❚❚ pause", "❚❚ pausa"};
constexpr Text left_edits{"A window crashed with unsaved edits of this scenario. They are in {}",
                          "Una ventana falló con cambios sin guardar de este escenario. Están en {}"};

}  // namespace netsplit::gui::sentence

namespace netsplit::gui {
namespace {

constexpr QSize kLeastPane(120, 70);
/// In a window that is lower, two docks above each other have no room for large letters. Unit: pixels.
constexpr int kLowWindow = 1200;

}  // namespace

MainWindow::MainWindow(Desk& desk) : desk_(desk), qt_words_(new QTranslator(this)) {
  apply_style(desk.theme());
  setDockOptions(QMainWindow::AllowTabbedDocks | QMainWindow::AllowNestedDocks | QMainWindow::AnimatedDocks);
  setCorner(Qt::BottomLeftCorner, Qt::BottomDockWidgetArea);
  setCorner(Qt::BottomRightCorner, Qt::BottomDockWidgetArea);
  build_panes();
  build_transport();
  build_menus();
  // There from the start: it would push everything up when it first has something to say.
  statusBar()->setSizeGripEnabled(false);
  connect(statusBar(), &QStatusBar::messageChanged, this,
          [this](const QString& text) { statusBar()->setVisible(view_ == View::panes || !text.isEmpty()); });
  connect(&desk_, &Desk::changed, this, [this](Change change) { refresh(change); });
  qApp->installEventFilter(this);
  retranslate();
  refresh(Change::moment);
  show_start_page(true);
}

void MainWindow::build_panes() {
  auto* middle = new QWidget;
  auto* column = new QVBoxLayout(middle);
  column->setContentsMargins(0, 0, 0, 0);
  banner_ = new QLabel;
  banner_->setWordWrap(true);
  banner_->setMargin(6);
  banner_->setTextInteractionFlags(Qt::TextSelectableByMouse);
  banner_->setTextFormat(Qt::PlainText);
  auto* centre = new QSplitter(Qt::Vertical);
  centre_ = centre;
  column->addWidget(centre, 1);
  build_views(middle);
  std::map<PaneInfo::Home, std::vector<QDockWidget*>> homes;
  for (const PaneInfo& info : all_panes()) {
    Pane* pane = info.make(desk_);
    pane->setObjectName(QString::fromUtf8(info.name));
    // Whatever a pane would like: all of them together must fit on a low screen, also in large letters.
    if (info.home != PaneInfo::Home::bottom) pane->setMinimumSize(kLeastPane);
    panes_[info.name] = pane;
    if (info.home == PaneInfo::Home::centre) {
      centre->addWidget(pane);
      continue;
    }
    auto* dock = new QDockWidget;
    dock->setObjectName(QString::fromUtf8(info.name) + QStringLiteral("-dock"));
    dock->setWidget(pane);
    const Qt::DockWidgetArea area = info.home == PaneInfo::Home::left    ? Qt::LeftDockWidgetArea
                                    : info.home == PaneInfo::Home::right ? Qt::RightDockWidgetArea
                                                                         : Qt::BottomDockWidgetArea;
    addDockWidget(area, dock);
    homes[info.home].push_back(dock);
    docks_.emplace_back(dock, info.title);
  }
  // Two docks high at the sides; more of them are tabs of these.
  for (const auto home : {PaneInfo::Home::left, PaneInfo::Home::right})
    for (std::size_t i = 2; i < homes[home].size(); ++i) {
      tabifyDockWidget(homes[home][i % 2], homes[home][i]);
      homes[home][i % 2]->raise();
    }
  sides_ = {homes[PaneInfo::Home::left], homes[PaneInfo::Home::right]};
}

void MainWindow::stack_docks() {
  const bool stacks = desk_.theme().projector && height() < kLowWindow;
  if (stacks == !before_stack_.isEmpty()) return;
  if (!stacks) {
    restoreState(std::exchange(before_stack_, {}));
    for (const auto side : {Qt::LeftDockWidgetArea, Qt::RightDockWidgetArea})
      setTabPosition(side, QTabWidget::South);
    return;
  }
  before_stack_ = saveState();
  // Four names have room beside each other in the height, not in the width.
  setTabPosition(Qt::LeftDockWidgetArea, QTabWidget::West);
  setTabPosition(Qt::RightDockWidgetArea, QTabWidget::East);
  for (const auto& side : sides_) {
    // Docks of the upper half that are in sight stay so.
    QDockWidget* shown = nullptr;
    QDockWidget* first = nullptr;
    for (const std::size_t half : {0U, 1U})
      for (std::size_t i = half; i < side.size(); i += 2) {
        if (side[i]->isHidden() || side[i]->isFloating()) continue;
        if (shown == nullptr && !side[i]->visibleRegion().isEmpty()) shown = side[i];
        if (first == nullptr) first = side[i];
        else tabifyDockWidget(first, side[i]);
      }
    if (shown == nullptr) shown = first;
    if (shown != nullptr) shown->raise();
  }
}

void MainWindow::size_docks() {
  const double scale = desk_.theme().scale();
  if (docks_scale_ == scale || view_ != View::panes) return;
  docks_scale_ = scale;
  stack_docks();
  // Qt makes the tabs when docks are laid out.
  QTimer::singleShot(0, this, [this] {
    const Theme& theme = desk_.theme();
    for (QTabBar* tabs : findChildren<QTabBar*>(QString(), Qt::FindDirectChildrenOnly))
      tabs->setFont(theme.font(before_stack_.isEmpty() ? theme.text_size() : theme.small_text_size()));
  });
  // In large letters it is the map that needs the room.
  const int high = std::max(100, centre_->height());
  centre_->setSizes(
      {high * (desk_.theme().projector ? 14 : 12) / 24, high * (desk_.theme().projector ? 10 : 12) / 24});
  constexpr double kLeft = 270, kRight = 380, kLeftShare = 0.24, kRightShare = 0.31, kComparedShare = 0.6;
  const auto wide = [&](double pixels, double share) {
    return static_cast<int>(std::min(pixels * scale, std::max(pixels, share * width())));
  };
  // Two runs beside each other are what is looked at.
  const int right = compares_ ? static_cast<int>(kComparedShare * width()) : wide(kRight, kRightShare);
  resizeDocks({sides_[0].front(), sides_[1].front()}, {wide(kLeft, kLeftShare), right}, Qt::Horizontal);
  // The lower part grows with the number of nodes, and of events.
  constexpr int kUpper = 45, kUpperCompared = 80;
  if (!before_stack_.isEmpty()) return;
  for (const auto& side : sides_) {
    const int upper = compares_ && &side == &sides_[1] ? kUpperCompared : kUpper;
    resizeDocks({side[0], side[1]}, {high * upper / 100, high * (100 - upper) / 100}, Qt::Vertical);
  }
}

void MainWindow::fit_transport() {
  const auto run = desk_.recording();
  if (!run) return;
  const std::string fingerprint = hex_groups(run->fingerprint);
  run_->setText(desk_.text(sentence::run_line, run->blueprint->seed, fingerprint));
  run_->setToolTip(run_->text());
  // The label asks for its room only when the bar is laid out.
  const int over = transport_->sizeHint().width() - width();
  if (over > 0) run_->setText(desk_.text(sentence::rival_of_seed, run->blueprint->seed));
}

void MainWindow::resizeEvent(QResizeEvent* event) {
  QMainWindow::resizeEvent(event);
  fit_transport();
}

QAction* MainWindow::add(QWidget* to, const Text& text, const QKeySequence& key, Act act) {
  auto* action = new QAction(this);
  action->setShortcut(key);
  connect(action, &QAction::triggered, this, act);
  to->addAction(action);
  // Its key works while that menu or bar is hidden, too.
  if (to != this) addAction(action);
  actions_.emplace_back(action, text);
  return action;
}

void MainWindow::build_transport() {
  QToolBar* bar = addToolBar(QString());
  transport_ = bar;
  bar->setObjectName(QStringLiteral("transport"));
  bar->setMovable(false);
  add(bar, sentence::to_start, Qt::Key_Home, [this] { desk_.seek(kStart); });
  add(bar, sentence::step_back, Qt::Key_Left, [this] { desk_.step(-1); });
  play_ = add(bar, sentence::play, Qt::Key_Space, [this] { desk_.play(!desk_.is_playing()); });
  add(bar, sentence::step_on, Qt::Key_Right, [this] { desk_.step(1); });
  add(bar, sentence::to_end, Qt::Key_End, [this] {
    if (desk_.blueprint()) desk_.seek(desk_.blueprint()->end());
  });
  speed_ = new QSlider(Qt::Horizontal);
  speed_->setRange(-30, 30);
  speed_->setFixedWidth(140);
  speed_->setFocusPolicy(Qt::ClickFocus);
  connect(speed_, &QSlider::valueChanged, this, [this](int v) {
    desk_.set_speed(std::pow(10, v / 10.0));
    refresh(Change::moment);
  });
  bar->addWidget(speed_);
  for (QLabel** label : {&speed_text_, &time_, &run_}) {
    *label = new QLabel;
    (*label)->setMargin(6);
    bar->addWidget(*label);
  }
  run_->setTextInteractionFlags(Qt::TextSelectableByMouse);
}

void MainWindow::build_menus() {
  QMenu* file = add_menu(sentence::menu_file);
  add(file, sentence::start_page, Qt::ALT | Qt::Key_Home, [this] { show_start_page(true); });
  add(file, sentence::course_page, Qt::ALT | Qt::Key_End, [this] { show_course(); });
  add(file, sentence::new_file, QKeySequence::New, [this] { begin_scenario(); });
  add(file, sentence::open_file, QKeySequence::Open, [this] { ask_open(); });
  add(file, sentence::results_open, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_O),
      [this] { ask_open_results(); });
  add_save_actions(file);
  build_export_menu(file);
  add(file, sentence::copy_command, QKeySequence(Qt::CTRL | Qt::SHIFT | Qt::Key_C),
      [this] { copy_command(); });
  file->addSeparator();
  add(file, sentence::quit, QKeySequence::Quit, [this] { close(); });
  build_edit_menu();
  build_run_menu();
  build_go_menu();
  build_view_menu();
  QMenu* help = add_menu(sentence::menu_help);
  add(help, sentence::keys, Qt::Key_F1, [this] { show_keys(desk_, this); });
}

void MainWindow::build_view_menu() {
  QMenu* view = add_menu(sentence::menu_view);
  add_builder_actions(view);
  lesson_action_ = add(view, sentence::lesson, Qt::Key_F4, [] {});
  lesson_action_->setCheckable(true);
  connect(lesson_action_, &QAction::triggered, this, [this](bool on) { show_lesson(on); });
  projector_ = add(view, sentence::projector, Qt::Key_F5, [] {});
  projector_->setCheckable(true);
  connect(projector_, &QAction::toggled, this, [this](bool on) { project(on); });
  QAction* hides = add(view, sentence::hide_future, QKeySequence(Qt::CTRL | Qt::Key_H), [] {});
  hides->setCheckable(true);
  connect(hides, &QAction::toggled, this, [this](bool on) { desk_.set_hides_future(on); });
  add(view, sentence::other_language, QKeySequence(Qt::CTRL | Qt::Key_L), [this] { switch_language(); });
  view->addSeparator();
  build_pane_actions(view);
}

Pane* MainWindow::pane(const std::string& name) const {
  const auto found = panes_.find(name);
  return found == panes_.end() ? nullptr : found->second;
}

Pane* MainWindow::alone(const std::string& name, QSize size) {
  Pane* taken = pane(name);
  if (taken == nullptr) return nullptr;
  taken->setParent(nullptr);
  taken->resize(size);
  taken->show();
  return taken;
}

Problems MainWindow::open(const std::string& path, const Overrides& overrides) {
  Problems problems = desk_.open(path, overrides);
  if (!problems.has_errors()) saved_ = {};
  if (!problems.has_errors()) show_start_page(false);
  if (!problems.has_errors() && covers_run()) show_view(View::lesson);
  if (const std::string left = desk_.left_edits(); !problems.has_errors() && !left.empty())
    statusBar()->showMessage(desk_.text(sentence::left_edits, left));
  return problems;
}

void MainWindow::show_problems(const Problems& problems) {
  auto* box = new QMessageBox(QMessageBox::Critical, QStringLiteral("netsplit"),
                              desk_.text(sentence::not_opened), QMessageBox::Close, this);
  box->setAttribute(Qt::WA_DeleteOnClose);
  box->setInformativeText(QString::fromStdString(problems.to_text(desk_.language())));
  box->open();
}

NodeId MainWindow::node_called(const std::string& name) const {
  const auto& names = desk_.blueprint()->scenario.node_names;
  const auto found = std::find(names.begin(), names.end(), name);
  if (found == names.end())
    throw BadInput("--select", say(sentence::flag_wrong, name), say(sentence::flag_nodes));
  return NodeId{static_cast<std::uint32_t>(found - names.begin())};
}

void MainWindow::copy_command() {
  QApplication::clipboard()->setText(QString::fromStdString(desk_.command()));
  statusBar()->showMessage(QString::fromStdString(desk_.command()), 10'000);
}

void MainWindow::refresh(Change change) {
  if (desk_.blueprint() != behind_start_) show_start_page(false);
  if (change == Change::look) retranslate();
  if (change == Change::selection) show_answer();
  if (const bool compares = desk_.rival().has_value(); std::exchange(compares_, compares) != compares) {
    mark_view();
    docks_scale_ = 0;
    size_docks();
  }
  const auto moment = desk_.moment();
  const std::string now = desk_.time_text(desk_.now()).toStdString();
  time_->setText(desk_.text(sentence::at_time, now, moment ? moment->event : 0));
  {
    const QSignalBlocker quiet(speed_);
    speed_->setValue(static_cast<int>(std::lround(10 * std::log10(desk_.speed()))));
  }
  speed_text_->setText(desk_.text(sentence::speed_text, number_text(desk_.speed(), 3, desk_.language())));
  play_->setText(desk_.text(desk_.is_playing() ? sentence::pause : sentence::play));
  for (QAction* action : for_message_) action->setEnabled(selected_flight() != kNone);
  for (QAction* action : for_bookmarks_)
    action->setEnabled(desk_.blueprint() != nullptr || view_ == View::course);
  undo_->setEnabled(desk_.draft().can_undo());
  redo_->setEnabled(desk_.draft().can_redo());
  if (desk_.blueprint()) setWindowTitle(title());
  setWindowModified(desk_.draft().has_tree() && desk_.draft().is_edited());
  fit_transport();
  fill_variants();
  refresh_banner();
  bring_what_speaks();
}

/// An answer that stands behind another tab would not be seen.
void MainWindow::show_answer() {
  const std::string& answered = desk_.explanation().what.en;
  if (answered == answered_) return;
  answered_ = answered;
  if (answered.empty()) return;
  for (QWidget* w = pane("inspector"); w != nullptr; w = w->parentWidget())
    if (auto* dock = qobject_cast<QDockWidget*>(w)) dock->raise();
}

void MainWindow::retranslate() {
  const Theme& theme = desk_.theme();
  apply_style(theme);
  // Qt's own dialogs, as far as its translations are installed.
  qApp->removeTranslator(qt_words_);
  if (desk_.language() == Language::spanish &&
      qt_words_->load(QStringLiteral("qtbase_es"), QLibraryInfo::path(QLibraryInfo::TranslationsPath)))
    qApp->installTranslator(qt_words_);
  setFont(theme.font(theme.text_size()));
  // Also what panes open later, and what floats over them. What has been open has its letters already.
  for (const char* kind : {"QMenu", "QDialog"}) QApplication::setFont(font(), kind);
  for (QMenu* menu : findChildren<QMenu*>()) menu->setFont(font());
  QToolTip::setFont(font());
  speed_->setFixedWidth(theme.projector ? 90 : 140);
  size_docks();
  for (const auto& [action, text] : actions_) action->setText(desk_.text(text));
  for (const auto& [menu, text] : menus_) menu->setTitle(desk_.text(text));
  for (const auto& [dock, text] : docks_) dock->setWindowTitle(desk_.text(text));
  for (const PaneAction& of : pane_actions_) of.action->setText(desk_.text(of.title));
}

void MainWindow::showEvent(QShowEvent* event) {
  QMainWindow::showEvent(event);
  if (first_state_.isEmpty()) first_state_ = view_ == View::panes ? saveState() : panes_state_;
}

bool MainWindow::may_drop_edits() {
  if (!isWindowModified()) return true;
  const auto answer = QMessageBox::question(this, QStringLiteral("netsplit"), desk_.text(sentence::ask_save),
                                            QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel);
  return answer == QMessageBox::Discard || (answer == QMessageBox::Save && save());
}

void MainWindow::closeEvent(QCloseEvent* event) { event->setAccepted(may_drop_edits()); }

}  // namespace netsplit::gui
