// What a web page will be is said before it is written, and the simulator that makes it a live one is built
// from the window.

#include <QAction>
#include <QPushButton>

#include <filesystem>

#include "gui/window/dialogs/page_dialog.hpp"
#include "gui/window/sentences.hpp"
#include "tests/cli/program.hpp"
#include "tests/gui/window/window.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/waiting.hpp"

using namespace netsplit;
using namespace netsplit::gui;
using netsplit::gui::tests::OpenWindow;

namespace {

/// A script that stands for ./netsplit.
std::string script(const netsplit::tests::Folder& folder, const std::string& does) {
  std::string file = folder.file("netsplit", "#!/bin/sh\n" + does + "\n");
  std::filesystem::permissions(file, std::filesystem::perms::owner_all);
  return file;
}

}  // namespace

TEST_CASE("a page is said to be a recorded one, and the simulator for a live one is built with progress") {
  const netsplit::tests::Folder folder;
  OpenWindow w("scenarios/netsplits/two-halves.json");
  REQUIRE(w.settle());
  const std::string asked = folder / "asked";
  auto* dialog = new PageDialog(
      w.desk,
      script(folder,
             "echo \"$@\" >'" + asked +
                 "'; echo 'netsplit: building (50 %, about 4 min left)'; echo 'netsplit: building (100 %)'"),
      &w.window);
  bool was_chosen = false;
  dialog->chosen = [&] { was_chosen = true; };
  dialog->show();
  CHECK(dialog->said().contains(QStringLiteral("will play the recorded run")));
  REQUIRE(dialog->build().isVisible());
  dialog->build().click();
  REQUIRE(QTest::qWaitFor([&] { return was_chosen; }, netsplit::tests::kHangMs));
  CHECK(netsplit::tests::text_of(asked) == "build web netsplit_engine\n");
}

TEST_CASE("why the simulator could not be built is said, and the recorded page can still be written") {
  const netsplit::tests::Folder folder;
  OpenWindow w("scenarios/netsplits/two-halves.json", Language::spanish);
  REQUIRE(w.settle());
  auto* dialog = new PageDialog(
      w.desk,
      script(folder, "echo 'netsplit: building (10 %)'; echo 'netsplit: missing: emscripten'; exit 2"),
      &w.window);
  bool was_chosen = false;
  dialog->chosen = [&] { was_chosen = true; };
  dialog->show();
  dialog->build().click();
  REQUIRE(QTest::qWaitFor([&] { return dialog->said().contains(QStringLiteral("missing: emscripten")); },
                          netsplit::tests::kHangMs));
  CHECK_FALSE(dialog->said().contains(QStringLiteral("building")));
  CHECK_FALSE(was_chosen);
  CHECK(dialog->build().isEnabled());
  dialog->recorded().click();
  CHECK(was_chosen);
}

TEST_CASE("a build that is left ends with all that it has started") {
  const netsplit::tests::Folder folder;
  OpenWindow w("scenarios/netsplits/two-halves.json");
  REQUIRE(w.settle());
  const std::string child = folder / "child";
  auto* dialog = new PageDialog(w.desk,
                                script(folder, "sleep 3600 & echo /proc/$!/cmdline >'" + child +
                                                   "'; echo 'netsplit: building (10 %)'; wait"),
                                &w.window);
  dialog->show();
  dialog->build().click();
  REQUIRE(QTest::qWaitFor([&] { return netsplit::tests::text_of(child).ends_with('\n'); },
                          netsplit::tests::kHangMs));
  std::string command_line = netsplit::tests::text_of(child);
  command_line.pop_back();
  // A process that has ended has no command line.
  const auto is_running = [&] { return std::ifstream(command_line).peek() != EOF; };
  REQUIRE(QTest::qWaitFor(is_running, netsplit::tests::kHangMs));
  dialog->reject();
  CHECK(QTest::qWaitFor([&] { return !is_running(); }, netsplit::tests::kHangMs));
}

TEST_CASE("without netsplit's sources the command is told") {
  OpenWindow w("scenarios/netsplits/two-halves.json");
  REQUIRE(w.settle());
  PageDialog* dialog = new PageDialog(w.desk, {}, &w.window);
  dialog->show();
  CHECK(dialog->said().contains(QStringLiteral("./netsplit page ")));
  CHECK_FALSE(dialog->build().isVisible());
  CHECK(dialog->recorded().isVisible());
  dialog->reject();
}
