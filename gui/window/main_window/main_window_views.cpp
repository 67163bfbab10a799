// What the middle of the window shows: the start page, the pages of a course, the lesson, or the panes with
// their docks.

#include <QAction>
#include <QDockWidget>
#include <QGridLayout>
#include <QLabel>
#include <QMenu>
#include <QShortcut>
#include <QStackedWidget>
#include <QStatusBar>
#include <QToolBar>
#include <QVBoxLayout>

#include <utility>

#include "gui/model/recording/words.hpp"
#include "gui/window/builder/build_view.hpp"
#include "gui/window/course/course_view.hpp"
#include "gui/window/lesson/lesson_view.hpp"
#include "gui/window/main_window/header.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "gui/window/main_window/pace_bar.hpp"
#include "gui/window/main_window/param_chips.hpp"
#include "gui/window/panes/chart_pane.hpp"
#include "gui/window/panes/map_pane.hpp"
#include "gui/window/sentences.hpp"
#include "gui/window/start/remembered.hpp"
#include "gui/window/start/start_page.hpp"

namespace netsplit::gui::sentence {

constexpr Text looking_failed{"A protocol failed while being inspected: {}",
                              "Un protocolo falló al inspeccionarlo: {}"};
constexpr Text run_failed_at{", at node {}", ", en el nodo {}"};
constexpr Text run_failed{"The run ended at {} in event {}{}: {}",
                          "La ejecución terminó a los {} en el evento {}{}: {}"};
constexpr Text record_full{
    "The recording is full at {}: later events run but are not listed.",
    "El registro se llenó a los {}: los eventos posteriores se ejecutan, pero no se listan."};

}  // namespace netsplit::gui::sentence

namespace netsplit::gui {

void MainWindow::build_views(QWidget* panes) {
  views_ = new QStackedWidget;
  auto* centre = new QWidget;
  auto* column = new QVBoxLayout(centre);
  column->setContentsMargins(0, 0, 0, 0);
  column->setSpacing(0);
  column->addWidget(banner_);
  // The progress lies over the view, so that no control moves when it appears.
  auto* layers = new QGridLayout;
  column->addLayout(layers, 1);
  layers->addWidget(views_, 0, 0);
  layers->addWidget(new PaceBar(desk_), 0, 0, Qt::AlignBottom | Qt::AlignHCenter);
  setCentralWidget(centre);
  setAcceptDrops(true);
  lesson_ = new LessonView(desk_);
  start_ = new StartPage(desk_);
  student_ = new Student(this);
  course_ = new CourseView(desk_, *student_);
  builder_ = new builder::BuildView(desk_);
  for (QWidget* view : std::initializer_list<QWidget*>{panes, lesson_, start_, course_, builder_})
    views_->addWidget(view);
  build_header();
  connect_course();
  connect_builder();
  connect(lesson_, &LessonView::why_asked, this, [this] { ask_why(); });
  connect(lesson_, &LessonView::rival_asked, this, [this] { ask_rival(); });
  connect(start_, &StartPage::language_asked, this, &MainWindow::switch_language);
  connect(start_, &StartPage::open_asked, this, &MainWindow::ask_open);
  connect(start_, &StartPage::results_asked, this, &MainWindow::ask_open_results);
  connect(start_, &StartPage::chosen, this, [this](const QString& path) {
    if (!may_drop_edits()) return;
    const Problems problems = open(path.toStdString(), {});
    if (problems.has_errors()) show_problems(problems);
  });
}

void MainWindow::build_header() {
  header_ = new Header(desk_);
  setMenuWidget(header_);
  header_->add_tools(Header::Mode::start, start_->tools());
  for (const auto mode : {Header::Mode::watch, Header::Mode::build})
    header_->add_tools(mode, chart_button(desk_));
  header_->add_tools(Header::Mode::watch, lesson_->tools());
  connect(new QShortcut(Qt::Key_F10, this), &QShortcut::activated, this,
          [this] { header_->open_menu(header_->menu()); });
  connect(header_, &Header::home_asked, this, [this] { show_start_page(true); });
  connect(header_, &Header::mode_asked, this, [this](Header::Mode mode) {
    if (mode == Header::Mode::build) return show_builder();
    const bool returns_to_rival = desk_.rival() && view_ != View::lesson;
    if (mode == Header::Mode::watch && desk_.rival()) desk_.drop_rival();
    show_view(mode == Header::Mode::inspect ? View::panes : View::lesson);
    if (mode == Header::Mode::compare && !returns_to_rival)
      lesson_->offer_rivals(header_->mapToGlobal(header_->rect().bottomRight()));
  });
  connect(&header_->params(), &ParamChips::dialog_asked, this, &MainWindow::ask_run);
  connect(&header_->params(), &ParamChips::run_asked, this, [this](const Overrides& overrides) {
    if (const Problems problems = run_with(overrides); problems.has_errors()) show_problems(problems);
  });
}

QMenu* MainWindow::add_menu(const Text& text) {
  QMenu* menu = header_->menu().addMenu(QString());
  menus_.emplace_back(menu, text);
  auto* key = new QShortcut(this);
  connect(key, &QShortcut::activated, this, [this, menu] { header_->open_menu(*menu); });
  connect(menu->menuAction(), &QAction::changed, key,
          [key, menu] { key->setKey(QKeySequence::mnemonic(menu->title())); });
  return menu;
}

void MainWindow::mark_view() {
  switch (view_) {
    case View::panes: return header_->set_mode(Header::Mode::inspect);
    case View::lesson: return header_->set_mode(desk_.rival() ? Header::Mode::compare : Header::Mode::watch);
    case View::build: return header_->set_mode(Header::Mode::build);
    case View::start: return header_->set_mode(Header::Mode::start);
    case View::cluster: return header_->set_mode(Header::Mode::cluster);
    case View::course: return header_->set_mode(Header::Mode::course);
  }
}

void MainWindow::switch_language() {
  desk_.set_language(desk_.language() == Language::english ? Language::spanish : Language::english);
  remember_language(desk_.language());
}

void MainWindow::show_view(View view) {
  if (view == view_) return;
  if (view_ == View::panes) {
    panes_state_ = saveState();
    for (const auto& [dock, title] : docks_) dock->hide();
    transport_->hide();
  }
  view_ = view;
  mark_view();
  // What is not in sight needs no room. Before it changes: layouts do not ask again for what is hidden, and
  // the window would grow to have room for both.
  for (int i = 0; i < views_->count(); ++i) {
    const auto policy = i == static_cast<int>(view) ? QSizePolicy::Preferred : QSizePolicy::Ignored;
    views_->widget(i)->setSizePolicy(policy, policy);
  }
  desk_.set_lesson_mode(view == View::lesson);
  views_->setCurrentIndex(static_cast<int>(view));
  if (view == View::panes) {
    // Bare keys move the playhead again: no field of a pane gets them.
    views_->setFocus();
    restoreState(std::exchange(panes_state_, {}));
    // Letters may have another size than before.
    docks_scale_ = 0;
    size_docks();
  }
  builder_->bench().set_active(view == View::build);
  if (view == View::build) builder_->setFocus();
  if (view == View::lesson) lesson_->map().setFocus();
  if (view == View::start) {
    fill_course_card();
    start_->setFocus();
  }
  if (covers_run()) desk_.play(false);
  if (view == View::course) {
    course_->setFocus();
    for (QAction* action : for_bookmarks_) action->setEnabled(true);
  }
  statusBar()->setVisible(view == View::panes);
  refresh_banner();
  lesson_action_->setChecked(view == View::lesson);
  bring_what_speaks();
}

void MainWindow::show_lesson(bool on) {
  const View view = on ? View::lesson : View::panes;
  if (is_on_start_page()) after_start_ = view;
  else if (!covers_run() || desk_.blueprint()) show_view(view);
}

void MainWindow::show_start_page(bool on) {
  if (on == is_on_start_page()) return;
  if (on) {
    behind_start_ = desk_.blueprint();
    after_start_ = view_ == View::build || view_ == View::cluster ? View::lesson : view_;
  }
  show_view(on ? View::start : after_start_);
}

void MainWindow::project(bool on) {
  if (on) came_from_panes_ = view_ == View::panes;
  if (on && !covers_run()) show_lesson(true);
  desk_.set_projector(on);
  if (!on && std::exchange(came_from_panes_, false)) show_lesson(false);
}

void MainWindow::refresh_banner() {
  const auto run = desk_.recording();
  QString text;
  if (!desk_.trouble().empty()) {
    text = desk_.text(sentence::looking_failed, desk_.trouble());
  } else if (run && !run->blueprint->scenario.refusals.empty()) {
    text = desk_.text(refusal_text(run->blueprint->scenario));
  } else if (run && run->failure) {
    const RunFailure& failure = *run->failure;
    const std::string node = failure.node.empty()
                                 ? std::string()
                                 : format(desk_.language(), sentence::run_failed_at, failure.node);
    text = desk_.text(sentence::run_failed, short_time(failure.time.time_since_epoch(), desk_.language()),
                      failure.events, node, failure.says(desk_.language()));
  } else if (shows_lesson()) {
    text = desk_.text(warning_line(desk_.lesson().get()));
  } else if (const Bookmark* here = desk_.bookmark_here(); here != nullptr && !here->words().empty()) {
    text = desk_.text(here->words());
  } else if (run && run->is_cut_short && !run->entries.empty()) {
    text = desk_.text(sentence::record_full,
                      short_time(run->entries.back().record.time.time_since_epoch(), desk_.language()));
  }
  const Theme& theme = desk_.theme();
  banner_->setTextFormat(Qt::PlainText);
  banner_->setText(text);
  banner_->setFont(theme.font(theme.text_size(), true));
  QPalette palette = banner_->palette();
  const bool is_bad = !desk_.trouble().empty() || (run && run->failure);
  palette.setColor(QPalette::WindowText, is_bad ? theme.bad() : theme.text());
  banner_->setPalette(palette);
  banner_->setVisible(!text.isEmpty() && (view_ == View::panes || shows_lesson()));
}

}  // namespace netsplit::gui
