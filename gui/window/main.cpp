// netsplit-gui: opens a scenario in a window, or draws a picture of it.

#include <QApplication>
#include <QFileInfo>
#include <QPixmap>
#include <QScreen>

#include <algorithm>
#include <csignal>
#include <cstdio>

#include "gui/model/edit/draft.hpp"
#include "gui/model/edit/read_draft.hpp"
#include "gui/model/playback/time_text.hpp"
#include "gui/web/pages/run_page.hpp"
#include "gui/window/cluster/cluster_view.hpp"
#include "gui/window/dialogs/slides.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "gui/window/options.hpp"
#include "gui/window/results/results_window.hpp"
#include "gui/window/sentences.hpp"
#include "gui/window/start/remembered.hpp"
#include "gui/window/start/start_page.hpp"
#include "sim/base/text.hpp"
#include "sim/batch/store.hpp"
#include "sim/programs/load.hpp"
#include "sim/run/process/crash_handler.hpp"
#include "sim/run/process/crash_message.hpp"
#include "sim/trace/output_file.hpp"

namespace netsplit::gui {
namespace {

constexpr Text kNoScreen{
    "there is no screen here (DISPLAY is not set); --screenshot and --html work without one",
    "aquí no hay pantalla (DISPLAY no está definida); --screenshot y --html no la necesitan"};

constexpr Text kWindowGoes{
    "The window closes too. Open the scenario again to recover unsaved edits.",
    "La ventana también se cierra. Vuelva a abrir el escenario para recuperar los cambios sin guardar."};

constexpr int kGood = 0, kBadInput = 2;

int complain(const std::string& text) {
  // Texts of several problems end their last line themselves.
  const bool is_ended = !text.empty() && text.back() == '\n';
  std::fputs(("netsplit: " + text + (is_ended ? "" : "\n")).c_str(), stderr);
  return kBadInput;
}

/// Until the run is on record and the playhead's state is there; without a scenario, all of the start page.
void settle(const Desk& desk, const MainWindow& window) {
  const auto is_settled = [&] {
    return desk.blueprint() ? desk.is_settled()
                            : !window.start_page().isVisible() || window.start_page().is_complete();
  };
  while (!is_settled()) QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents, 50);
  QCoreApplication::processEvents();
}

/// Without a screen Qt's remarks on what a screen would need are noise.
void errors_only(QtMsgType type, const QMessageLogContext&, const QString& text) {
  if (type == QtCriticalMsg || type == QtFatalMsg) complain(text.toStdString());
}

int write_picture(const Options& options, const PictureFile& file) {
  if (!file.trouble.empty())
    return complain(format(options.language, sentence::not_written, options.screenshot, file.trouble));
  write_file(options.screenshot, file.bytes.toStdString());
  return kGood;
}

int write_picture(const Options& options, QWidget* shown) {
  constexpr Text kSlideOfRun{"a slide needs a scenario", "una diapositiva necesita un escenario"};
  if (options.slide != nullptr) throw BadInput("--slide", say(kSlideOfRun));
  return write_picture(options, picture_of(*shown, QString::fromStdString(options.screenshot)));
}

/// The page of a scenario's run.
void write_page(const Options& options) {
  watch_runs_of_this_thread();
  Problems problems;
  Draft draft = read_draft(options.scenario, options.overrides, problems);
  draft.use_programs(programs::start_programs(
      options.programs, {[language = options.language](programs::Remark, const UserText& text) {
        complain(text.in(language));
      }}));
  const auto blueprint = draft.blueprint(problems);
  if (!blueprint) throw BadInput(problems);
  if (options.at) check_at(*options.at, blueprint->end());
  RunPageOptions run_page;
  run_page.language = options.language;
  run_page.at = options.at;
  write_run_page(options.html, blueprint, run_page);
}

int draw(const Options& options, Desk& desk, MainWindow& window) {
  settle(desk, window);
  if (options.slide != nullptr && desk.blueprint()) {
    std::optional<PictureFile> made;
    make_slide_file(desk, *options.slide, QString::fromStdString(options.screenshot),
                    [&](const PictureFile& file) { made = file; });
    settle(desk, window);
    return made ? write_picture(options, *made) : complain(desk.trouble());
  }
  QWidget* shown =
      options.pane.empty() ? static_cast<QWidget*>(&window) : window.alone(options.pane, options.size);
  settle(desk, window);
  return write_picture(options, shown);
}

/// A results file has a window of its own; the other one comes when a run is chosen.
int run_results(const Options& options, const Desk& desk, MainWindow& window) {
  auto results = Results::read(options.scenario, options.language, desk.programs());
  ResultsWindow* shown = window.results_window();
  shown->resize(options.size);
  shown->view().show_results(std::move(results));
  shown->show();
  QCoreApplication::processEvents();
  return options.screenshot.empty() ? QApplication::exec() : write_picture(options, shown);
}

int run_cluster(const Options& options, MainWindow& window) {
  ClusterView* shown = window.open_cluster({options.scenario});
  if (options.screenshot.empty()) return QApplication::exec();
  shown->assume_members(3);
  while (shown->is_busy()) QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
  QCoreApplication::processEvents();
  QCoreApplication::processEvents();
  return write_picture(options, &window);
}

/// For a window, beside its frame and title.
QSize room_on_screen() {
  constexpr QSize kFrame(8, 40);
  const QScreen* screen = QGuiApplication::primaryScreen();
  return screen == nullptr ? QSize(1366, 768) : screen->availableGeometry().size() - kFrame;
}

/// The same run with other settings, or another variant, beside the open one.
void compare(const Options& options, Desk& desk) {
  if (options.beside.empty()) return;
  Overrides overrides = desk.draft().overrides();
  for (const std::string& other : options.beside) {
    if (other.find('=') == std::string::npos) overrides.variant = other;
    else overrides.sets.push_back(other);
  }
  if (const Problems problems = desk.compare_with(overrides, !options.at); problems.has_errors())
    throw BadInput(problems);
}

int run(const Options& options) {
  Desk desk(options.language);
  MainWindow window(desk);
  const bool draws = !options.screenshot.empty();
  desk.set_asks_first(!draws);
  const QSize size = draws ? options.size : options.size.boundedTo(room_on_screen());
  window.resize(size);
  if (options.projector) desk.set_projector(true);
  if (!options.programs.empty())
    if (const Problems problems = window.use_programs(options.programs); problems.has_errors())
      throw BadInput(problems);
  if (batch::is_results_file(options.scenario)) return run_results(options, desk, window);
  window.show_lesson(!options.panes && options.pane.empty());
  if (is_cluster_path(options.scenario)) return run_cluster(options, window);
  window.show();
  // The panes need more room than the lesson, and are hidden only now.
  if (window.size() != size) {
    QCoreApplication::processEvents();
    window.resize(size);
  }
  if (!options.scenario.empty() || !options.course.empty()) {
    const Problems problems = options.course.empty() ? window.open(options.scenario, options.overrides)
                                                     : window.open_course(options.course);
    if (problems.has_errors() && draws) throw BadInput(problems);
    if (problems.has_errors()) window.show_problems(problems);
    if (desk.blueprint()) {
      const SimTime end = desk.blueprint()->end();
      if (draws && options.at) check_at(*options.at, end);
      if (!options.select.empty()) desk.select({window.node_called(options.select), kNobody, kNone});
      // From the very beginning the lesson goes to the moment that matters, as nobody has chosen one.
      if (options.at) desk.seek(std::max(*options.at, kStart + Duration{1}));
      if (options.event) desk.seek_event(*options.event);
      compare(options, desk);
      window.name_programs();
    }
  }
  return draws ? draw(options, desk, window) : QApplication::exec();
}

}  // namespace
}  // namespace netsplit::gui

int main(int argc, char** argv) {
  using namespace netsplit;
  using namespace netsplit::gui;
  Options options;
  try {
    {
      // Flags are read, and pages written, without asking for a screen.
      QCoreApplication reader(argc, argv);
      options.language = language_of(QCoreApplication::arguments());
      options = read_options(QCoreApplication::arguments());
    }
    if (options.print) {
      std::fputs(options.print->c_str(), stdout);
      return kGood;
    }
    std::signal(SIGXFSZ, SIG_IGN);
    prepare_last_words({options.language, false, std::string(kWindowGoes.in(options.language))});
    leave_runs_to_another_thread();
    if (!options.html.empty()) write_page(options);
    if (!options.html.empty() && options.screenshot.empty()) return kGood;
    if (!options.screenshot.empty()) {
      qInstallMessageHandler(errors_only);
      if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
    }
    const bool has_screen = !qEnvironmentVariableIsEmpty("DISPLAY") ||
                            !qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY") ||
                            !qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM");
    if (!has_screen) return complain(std::string(kNoScreen.in(options.language)));
    QApplication application(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("netsplit"));
    // Who draws a picture leaves no traces, and gets the same one everywhere.
    if (options.screenshot.empty()) QCoreApplication::setOrganizationName(QStringLiteral("netsplit"));
    if (!options.has_language_flag) options.language = remembered_language().value_or(options.language);
    return netsplit::gui::run(options);
  } catch (const BadInput& error) {
    return complain(error.problems().to_text(options.language));
  } catch (const OutputError& error) {
    return complain(error.message().in(options.language));
  }
}
