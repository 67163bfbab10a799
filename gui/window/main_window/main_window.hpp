#pragma once
// The window: panes in docks around the network and the space-time diagram, a bar to move the playhead, and
// menus.

#include <QByteArray>
#include <QMainWindow>

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "gui/model/edit/message_edits.hpp"
#include "gui/model/playback/find.hpp"
#include "gui/window/desk/desk.hpp"
#include "gui/window/panes/pane.hpp"
#include "sim/course/course.hpp"

class QAction;
class QDockWidget;
class QLabel;
class QMenu;
class QMessageBox;
class QSlider;
class QSplitter;
class QStackedWidget;
class QToolBar;
class QTranslator;

namespace netsplit {
struct ExportFormat;
}

namespace netsplit::gui {

namespace builder {
class BuildView;
}

class CourseView;
class Header;
class LessonView;
class ClusterView;
struct SlideKind;
class ProgramWatcher;
class ResultsWindow;
class StartPage;
class Student;

class MainWindow final : public QMainWindow {
  Q_OBJECT

 public:
  explicit MainWindow(Desk& desk);

  /// Null if there is none of that name.
  Pane* pane(const std::string& name) const;
  /// That pane taken out of the window, in its own, at that size.
  Pane* alone(const std::string& name, QSize size);
  /// The lesson, or all panes.
  void show_lesson(bool on);
  bool shows_lesson() const { return view_ == View::lesson; }
  /// Says nothing by itself.
  Problems open(const std::string& path, const Overrides& overrides);
  /// Shows the lessons of a course. With errors nothing has changed, and nothing is shown.
  Problems open_course(const std::string& file);
  CourseView& course_view() const { return *course_; }
  void show_problems(const Problems& problems);
  /// Another window, for the results of a batch, still without any; the runs that are chosen in it are opened
  /// here. It goes when it is closed, or with this one.
  ResultsWindow* results_window();
  /// Opens settings files or logs in a window of their own.
  ClusterView* open_cluster(std::vector<std::string> paths);
  Header& header() const { return *header_; }
  /// Shown until a scenario is open.
  StartPage& start_page() const { return *start_; }
  /// Opens a run, with the playhead where it first failed, or plays it from its start.
  void open_run(const Draft& run, bool plays = false);
  /// Throws BadInput if the open scenario has no such node.
  NodeId node_called(const std::string& name) const;
  /// The status bar names the file when it is written. A dialog says why it is not.
  void export_slides(const SlideKind& kind, const QString& path);
  /// Writes the run as a web page; when it is done, or why not, is said on the status bar.
  void export_page(const QString& path);
  /// Runs it once more and writes that for another program: as much as the diagram shows. Says so likewise.
  void export_run(const ExportFormat& format, const QString& path);

  /// Opens a new cluster in the builder. False if the user keeps the open scenario.
  bool begin_scenario();
  /// Starts commands that the user has chosen, and runs the open scenario with them. Shows its errors.
  Problems use_programs(const std::vector<std::string>& commands);
  /// Says on the status bar which programs are in use, if there are any.
  void name_programs();

 protected:
  void closeEvent(QCloseEvent* event) override;
  void resizeEvent(QResizeEvent* event) override;
  void showEvent(QShowEvent* event) override;
  void dragEnterEvent(QDragEnterEvent* event) override;
  void dropEvent(QDropEvent* event) override;
  bool eventFilter(QObject* watched, QEvent* event) override;

 private:
  using Act = std::function<void()>;
  /// A pane with the dock it is in; null for those in the middle.
  struct PaneAction {
    QAction* action;
    QDockWidget* dock;
    QWidget* pane;
    Text title;
  };
  QAction* add(QWidget* to, const Text& text, const QKeySequence& key, Act act);
  QMenu* add_menu(const Text& text);
  void build_panes();
  void build_transport();
  void build_menus();
  void build_view_menu();
  // main_window_views.cpp
  /// In the order in which views_ has them.
  enum class View { panes, lesson, start, course, build, cluster };
  void build_views(QWidget* panes);
  void build_header();
  /// Marks the tab of the current view.
  void mark_view();
  void switch_language();
  void show_view(View view);
  bool is_on_start_page() const { return view_ == View::start; }
  /// The view has pages of its own, and does not show the open run.
  bool covers_run() const { return view_ == View::course || view_ == View::cluster; }
  void show_start_page(bool on);
  /// For the back row: the lesson in large letters; afterwards what was there before.
  void project(bool on);
  // main_window_build.cpp
  void connect_builder();
  /// Requires an open scenario.
  void show_builder();
  void ask_example();
  /// Offers to remove the expectations and questions that edits have outdated. False if the user cancels.
  bool ask_about_outdated();
  void add_builder_actions(QMenu* view);
  // main_window_programs.cpp
  void add_program_actions(QMenu* menu);
  void show_program_trouble(const QString& text);
  // main_window_save.cpp
  enum class Saving : std::uint8_t { same_file, new_name };
  void add_save_actions(QMenu* file);
  /// Asks for a name, unless the user has saved this system in this window. False if nothing was saved.
  bool save(Saving how = Saving::same_file);
  /// The draft's file holds another system than the one that is shown.
  bool has_left_its_file() const;
  /// Empty if the user cancels.
  QString ask_save_path();
  // main_window_course.cpp
  /// A run that was opened from a lesson of the course.
  struct CourseRun {
    const course::Lesson* lesson = nullptr;
    course::Run run;
    /// A run on the lesson's path, whose answers count.
    bool is_own = false;
    /// Answers are stored. False once the run is finished, and in a review.
    bool is_attempt = false;
    /// With `is_own`: its position among the runs of the lesson.
    std::size_t position = 0;
  };
  void connect_course();
  void fill_course_card();
  /// Without a course, asks for a file.
  void show_course();
  /// Shows its errors, and then returns false.
  bool open_course_run(CourseRun opened);
  void open_lesson_run(const course::Lesson& lesson, std::size_t position, bool is_review);
  void forget_course_run();
  /// Saves the student's place and answers in the lesson's own run.
  void note_progress();
  /// The lesson whose answers are being stored. Null in a review, a further run or a changed run.
  const course::LessonRun* attempted_run() const;
  /// Goes from the end of the run to the page of the course that comes after it.
  void leave_course_run();
  /// Shows the page that leads to the run. Requires a run of a course.
  void go_before_course_run();
  /// Asks about unsaved edits, if there are any. False if the user cancels.
  bool may_drop_edits();
  void build_edit_menu();
  void build_go_menu();
  void build_export_menu(QMenu* file);
  void ask_page();
  bool is_scenario(const QString& path);
  void build_run_menu();
  void build_pane_actions(QMenu* view);
  /// Of two panes in one place that which has something to say of a scenario, when its panes are first seen.
  void bring_what_speaks();
  /// The flight of the selected entry; kNone if it is no message.
  std::uint32_t selected_flight() const;
  void do_to_message(MessageDeed deed, Duration by = {});
  void ask_delay();
  /// Edits the step of the selected entry's fault, else of the fault that began last.
  void edit_selected_step();
  void toggle_bookmark_here();
  void ask_note();
  void ask_question();
  void go_bookmark(int by);
  void go(std::uint32_t entry);
  void go_verdict(Direction to);
  void go_node(Direction to);
  void go_chain(Direction to);
  /// Leaves "Why?"; without an answer to leave, what is selected.
  void leave();
  /// The open scenario with another variant, seed or settings; the playhead stays where it is.
  Problems run_with(const Overrides& overrides);
  void run_seed(bool next);
  void ask_run();
  void ask_rival();
  /// The pane of two runs in front, unless the lesson shows both.
  void show_compared();
  void fill_variants();
  /// Shows a pane that is not there, brings one to the front that is behind others, and closes the one in
  /// front.
  void toggle_pane(std::size_t which);
  static bool is_in_front(const PaneAction& of);
  void check_panes();
  void restore_panes();
  QString title() const;
  void ask_why();
  void ask_time();
  void ask_claim();
  void ask_open();
  /// Their content decides what opens. Requires at least one path.
  void open_paths(const std::vector<std::string>& paths);
  void ask_open_results();
  void open_results(const std::string& path);
  void copy_command();
  void refresh(Change change);
  void refresh_banner();
  void retranslate();
  /// Docks as wide as their text is large, within a share of the window; at a change of size only.
  void size_docks();
  /// In large letters on a low screen the docks of a side are tabs of one; afterwards they stand as before.
  void stack_docks();
  void show_answer();
  /// The run's fingerprint stands on the bar as far as there is room, and in its tool tip.
  void fit_transport();

  Desk& desk_;
  std::map<std::string, Pane*> panes_;
  std::vector<std::pair<QDockWidget*, Text>> docks_;
  std::vector<std::pair<QAction*, Text>> actions_;
  std::vector<std::pair<QMenu*, Text>> menus_;
  QMenu *export_ = nullptr, *variants_ = nullptr;
  /// The blueprint and the language of the variants in the menu.
  std::pair<std::shared_ptr<const Blueprint>, Language> variants_of_;
  std::vector<PaneAction> pane_actions_;
  /// As the window came up.
  QByteArray first_state_;
  QAction *play_ = nullptr, *undo_ = nullptr, *redo_ = nullptr;
  /// Actions on the selected message, and between bookmarks: off while there are none.
  std::vector<QAction*> for_message_, for_bookmarks_;
  QLabel *time_ = nullptr, *run_ = nullptr, *banner_ = nullptr, *speed_text_ = nullptr;
  QSlider* speed_ = nullptr;
  QSplitter* centre_ = nullptr;
  QToolBar* transport_ = nullptr;
  /// Docks of the left and of the right side: every other one in its upper half.
  std::array<std::vector<QDockWidget*>, 2> sides_;
  /// Where docks stood; empty while they are not stacked.
  QByteArray before_stack_;
  /// Where they stood when another view took their place.
  QByteArray panes_state_;
  View view_ = View::panes, after_start_ = View::panes;
  QStackedWidget* views_ = nullptr;
  Header* header_ = nullptr;
  LessonView* lesson_ = nullptr;
  StartPage* start_ = nullptr;
  builder::BuildView* builder_ = nullptr;
  /// Null until settings or logs were opened.
  ClusterView* cluster_ = nullptr;
  Student* student_ = nullptr;
  ProgramWatcher* programs_ = nullptr;
  QMessageBox* program_box_ = nullptr;
  CourseView* course_ = nullptr;
  std::optional<CourseRun> course_run_;
  /// What was open when the start page came: another scenario takes its place.
  std::shared_ptr<const Blueprint> behind_start_;
  QAction *lesson_action_ = nullptr, *projector_ = nullptr;
  /// Projector mode was asked for from there.
  bool came_from_panes_ = false;
  /// The file that was last saved or left, and its scenario's name. The name is empty once a recipe has
  /// replaced the scenario.
  struct {
    std::string path, scenario;
  } saved_;
  std::string answered_;
  double docks_scale_ = 0;
  /// Another run is beside this one, and has the room.
  bool compares_ = false;
  /// The scenario whose panes have been seen.
  std::string spoke_for_;
  QTranslator* qt_words_ = nullptr;
};

}  // namespace netsplit::gui
