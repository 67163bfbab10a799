// Settings files and logs in the window.

#include <QFileInfo>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QSpinBox>

#include "gui/cluster/cluster_window.hpp"
#include "tests/cli/program.hpp"
#include "tests/gui/window/window.hpp"
#include "tests/support/catch.hpp"

namespace cluster_test {

using namespace netsplit;
using namespace netsplit::gui;

/// Opens the path, watches its first run if it has one, and returns the report.
QString open_and_watch(Desk& desk, const std::string& path) {
  qputenv("PATH", QByteArray::fromStdString(netsplit::tests::build_dir()) + ":" + qgetenv("PATH"));
  REQUIRE(is_cluster_path(path));
  MainWindow window(desk);
  const ClusterWindow* shown = window.open_cluster({path});
  if (!QFileInfo(QString::fromStdString(path)).isDir()) {
    // The review waits for the number of members.
    CHECK(!shown->is_busy());
    shown->findChild<QSpinBox*>()->setValue(3);
  }
  REQUIRE(QTest::qWaitFor([&] { return !shown->is_busy(); }, netsplit::tests::kHangMs));
  QTest::keyClick(shown->findChild<QListWidget*>(), Qt::Key_Return);
  return shown->findChild<QPlainTextEdit*>()->toPlainText();
}

TEST_CASE("a folder of logs opens with its timeline, and its fault plays") {
  Desk desk(Language::english);
  CHECK(open_and_watch(desk, netsplit::tests::source_dir() + "/tests/data/night")
            .contains(u"(inferred) cart-1 stands still"));
  REQUIRE(desk.blueprint());
  CHECK(desk.blueprint()->scenario.node_names.at(1) == "cart-1");
}

TEST_CASE("a settings file opens with its risks, and a wrong one with its error") {
  const netsplit::tests::Folder folder;
  Desk desk(Language::spanish);
  CHECK(open_and_watch(desk, folder.file("<b>.conf", "akka {")).contains(u"<b>.conf:1"));
  CHECK(!desk.blueprint());
  CHECK(open_and_watch(desk, folder.file("vm.args", "-kernel net_ticktime 8"))
            .contains(u"  net_ticktime = 60\n"));
  REQUIRE(desk.blueprint());
  CHECK(desk.blueprint()->scenario.name == "pause");
  CHECK(is_cluster_path(folder.file("jvm.options", "-Dpekko.cluster.gossip-interval=2s")));
  CHECK(!is_cluster_path(folder.file("small.json", netsplit::tests::small_scenario())));
}

}  // namespace cluster_test
