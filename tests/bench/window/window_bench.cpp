// How fast the window is: the start page, the first picture, seeks in a long run, pictures a second while it
// plays, and recording against running alone. Medians of interleaved rounds; times of the wall clock, because
// that is what one waits for.

#include <QApplication>
#include <QElapsedTimer>

#include <fmt/format.h>

#include <algorithm>
#include <ctime>
#include <random>
#include <string>
#include <vector>

#include "gui/model/playback/player.hpp"
#include "gui/window/builder/build_view.hpp"
#include "gui/window/main_window/main_window.hpp"
#include "gui/window/start/shelf_view.hpp"
#include "gui/window/start/start_page.hpp"
#include "sim/story/story.hpp"
#include "tests/support/paths.hpp"

namespace netsplit::gui {
namespace {

double median(std::vector<double> values) {
  std::nth_element(values.begin(), values.begin() + static_cast<std::ptrdiff_t>(values.size() / 2),
                   values.end());
  return values[values.size() / 2];
}

std::string scenario(const char* path) { return netsplit::tests::source_dir() + "/scenarios/" + path; }

std::shared_ptr<const Blueprint> blueprint(const char* path, const std::vector<std::string>& sets = {}) {
  Problems problems;
  Overrides overrides;
  overrides.sets = sets;
  auto made = Draft(scenario(path), overrides, problems).blueprint(problems);
  if (!made) throw BadInput(problems);
  return made;
}

double ms(const QElapsedTimer& timer) { return static_cast<double>(timer.nsecsElapsed()) / 1e6; }

/// From the beginning of main() to a picture of the window with the first shelves of the start page: the
/// first thing that is done here, as in the program.
void start_page(const QElapsedTimer& since_main) {
  if (qEnvironmentVariableIsEmpty("NETSPLIT_HOME"))
    qputenv("NETSPLIT_HOME", netsplit::tests::source_dir().c_str());
  Desk desk(Language::english);
  MainWindow window(desk);
  window.resize(1366, 768);
  window.show();
  constexpr std::size_t kOnScreen = 15;
  const StartPage& page = window.start_page();
  while (page.shelves().shown().size() < kOnScreen)
    QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
  window.grab();
  const double there = ms(since_main);
  // Of all threads, and from before main(): what it takes on a machine that has nothing else to do, or less.
  const double worked = 1000.0 * static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
  while (!page.is_complete()) QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
  fmt::print(
      "from main() to the start page                 {:9.1f} ms   (goal 300), {:.0f} ms of processor time\n",
      there, worked);
  fmt::print("  all {} scenarios {:32.1f} ms\n", page.shelves().shown().size(), ms(since_main));
}

void first_picture(bool lesson) {
  std::vector<double> times;
  for (int round = 0; round < 7; ++round) {
    QElapsedTimer timer;
    timer.start();
    Desk desk(Language::english);
    MainWindow window(desk);
    window.resize(1366, 768);
    window.show_lesson(lesson);
    window.show();
    window.open(scenario("arena/3-2.json"), {});
    while (!desk.recording() || !desk.moment())
      QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    window.grab();
    times.push_back(ms(timer));
  }
  fmt::print("window, scenario and first picture, {:<9} {:9.1f} ms   (goal 1000)\n",
             lesson ? "lesson" : "panes", median(times));
}

/// The length at which the split of five nodes has a million events.
const std::vector<std::string> kMillion = {"/length=3h"};

void seeks() {
  const auto run = blueprint("arena/3-2.json", kMillion);
  Player player(run);
  player.record();
  const std::uint64_t events = player.recording().events;
  std::minstd_rand random(1);
  std::vector<double> times;
  for (int i = 0; i < 200; ++i) {
    QElapsedTimer timer;
    timer.start();
    player.after(random() % events, NodeId{0});
    times.push_back(ms(timer));
  }
  std::sort(times.begin(), times.end());
  fmt::print("seek in {} events, {} snapshots        {:9.1f} ms   (goal 100), 95 % within {:.1f} ms\n",
             events, player.snapshots(), median(times), times[times.size() * 95 / 100]);
}

/// Plays `length` of the run in real time. Returns the processor time of one picture, in milliseconds.
double processor_time_while_playing(Desk& desk, Duration length) {
  int drawn = 0;
  const QObject counter;
  QObject::connect(&desk, &Desk::changed, &counter,
                   [&](Change change) { drawn += change == Change::moment ? 1 : 0; });
  const SimTime end = desk.now() + length;
  const std::clock_t before = std::clock();
  desk.set_speed(1);
  desk.play(true);
  while (desk.is_playing() && desk.now() < end)
    QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
  const double worked = 1000.0 * static_cast<double>(std::clock() - before) / CLOCKS_PER_SEC / drawn;
  desk.play(false);
  return worked;
}

void pictures(bool lesson, const char* file) {
  Desk desk(Language::english);
  MainWindow window(desk);
  window.resize(1366, 768);
  window.show_lesson(lesson);
  window.show();
  const Problems problems = window.open(netsplit::tests::source_dir() + "/tests/bench/window/" + file, {});
  if (problems.has_errors()) throw BadInput(problems);
  while (!desk.is_settled()) QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
  std::vector<double> times;
  constexpr int kFrames = 240;
  const SimTime first = desk.now();
  const std::clock_t before = std::clock();
  for (int frame = 0; frame < kFrames; ++frame) {
    QElapsedTimer timer;
    timer.start();
    desk.seek(desk.now() + std::chrono::milliseconds{16});
    while (!desk.is_settled()) QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    // Paints what the panes asked to be painted anew.
    QCoreApplication::processEvents();
    times.push_back(ms(timer));
  }
  const double worked = 1000.0 * static_cast<double>(std::clock() - before) / CLOCKS_PER_SEC / kFrames;
  fmt::print(
      "stepping {} nodes, a picture of {:<12}  {:9.1f} ms   (goal 16.7: 60 a second), {:.1f} ms of processor "
      "time\n",
      desk.blueprint()->scenario.node_count(), lesson ? "the lesson" : "all panes", median(times), worked);
  const Duration length = desk.now() - first;
  desk.seek(first);
  while (!desk.is_settled()) QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
  fmt::print("  playing, processor time {:29.1f} ms\n", processor_time_while_playing(desk, length));
  if (lesson) return;
  // Each pane by itself, all of it painted anew.
  for (const PaneInfo& info : all_panes()) {
    Pane* pane = window.pane(info.name);
    if (pane->visibleRegion().isEmpty()) continue;
    std::vector<double> taken;
    for (int i = 0; i < 20; ++i) {
      QElapsedTimer timer;
      timer.start();
      pane->grab();
      taken.push_back(ms(timer));
    }
    fmt::print("  {:<43} {:9.1f} ms\n", info.name, median(taken));
  }
}

/// From an edit of a cluster of five until the builder has painted the new run.
void editing() {
  Desk desk(Language::english);
  MainWindow window(desk);
  window.resize(1366, 768);
  window.show();
  window.begin_scenario();
  builder::Workbench& bench = window.findChild<builder::BuildView*>()->bench();
  std::vector<double> edits, runs, strategies;
  for (int round = 0; round < 9; ++round) {
    while (!desk.is_settled() || !bench.is_settled())
      QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    QElapsedTimer timer;
    timer.start();
    Problems problems;
    Simulation simulation(desk.draft().blueprint(problems));
    Story story(simulation);
    simulation.observe(&story);
    simulation.run();
    runs.push_back(ms(timer));
    timer.start();
    bench.apply([&](Json& tree) { tree.set("/timeline/0/for", fmt::format("{}s", 60 + round)); });
    while (!desk.moment()) QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    QCoreApplication::processEvents();
    edits.push_back(ms(timer));
    while (!bench.is_current()) QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
    strategies.push_back(ms(timer));
  }
  fmt::print(
      "an edit of five members, against their run    {:9.2f}      (goal 3), {:.0f} ms against {:.0f} ms\n",
      median(edits) / median(runs), median(edits), median(runs));
  fmt::print("  until all strategies are there {:22.1f} ms   (goal 300)\n", median(strategies));
}

void recording() {
  const auto run = blueprint("arena/3-2.json", kMillion);
  std::vector<double> recorded, told, ratios;
  for (int round = 0; round < 5; ++round) {
    QElapsedTimer timer;
    timer.start();
    Player player(run);
    player.record();
    recorded.push_back(ms(timer));
    // As the command line runs it: with the story of its report.
    timer.start();
    Simulation simulation(run);
    Story story(simulation);
    simulation.observe(&story);
    simulation.run();
    told.push_back(ms(timer));
    ratios.push_back(told.back() / recorded.back());
  }
  fmt::print(
      "recording, speed against the command line's   {:9.2f}      (goal 0.9), {:.0f} ms against {:.0f} ms\n",
      median(ratios), median(recorded), median(told));
}

}  // namespace
}  // namespace netsplit::gui

int main(int argc, char** argv) {
  if (qEnvironmentVariableIsEmpty("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
  QElapsedTimer since_main;
  since_main.start();
  QApplication application(argc, argv);
  try {
    netsplit::gui::start_page(since_main);
    for (const bool lesson : {true, false}) netsplit::gui::first_picture(lesson);
    netsplit::gui::seeks();
    // A hundred servers with queues, and a ring of a hundred that gossips all the time.
    netsplit::gui::pictures(true, "hundred_servers.json");
    for (const bool lesson : {true, false}) netsplit::gui::pictures(lesson, "hundred.json");
    netsplit::gui::editing();
    netsplit::gui::recording();
  } catch (const netsplit::BadInput& error) {
    fmt::print(stderr, "{}\n", error.problems().to_text(netsplit::Language::english));
    return 2;
  }
  return 0;
}
